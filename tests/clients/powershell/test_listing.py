"""The module's files agree with each other, with the manual and with the console. This needs no PowerShell."""

import re
from collections import Counter

from clusters.domain.versions.properties import PROPERTIES
from tests.clients.powershell import listing

CODE = {path.relative_to(listing.MODULE).as_posix(): path.read_text("ascii") for path in listing.MODULE.rglob("*.ps1")}
FUNCTIONS = [name for code in CODE.values() for name in re.findall(r"^function ([\w-]+)", code, re.MULTILINE)]


def test_the_manifest_and_the_manual_list_all_commands():
    for path, text in listing.files().items():
        assert path.read_text("utf-8") == text, "Run make generate"


def test_each_command_has_an_example():
    assert [name for name, code in listing.commands().items() if ".EXAMPLE" not in code] == []


def test_no_file_replaces_a_definition_of_another():
    pattern = re.compile(r"^(?:function [\w-]+|Register-\w+ [\w'-]+|\$\w+(?= = ))", re.MULTILINE)
    counts = Counter(name.lower() for code in CODE.values() for name in pattern.findall(code))
    assert [name for name, count in counts.items() if count > 1] == []


def test_no_alias_hides_a_function_of_the_module():
    aliases = {name.replace("-Con", "-") for name in listing.commands() if "-Con" in name} | set(listing.refused())
    assert [name for name in FUNCTIONS if name in aliases or re.search("-(VM|VHD|Cau)", name)] == []


def test_a_cluster_has_each_property_that_the_console_knows():
    names = re.search(r"\$ClusterSettings = -split '([^']+)'", CODE["objects/Cluster.ps1"])[1]
    assert set(names.split()) == set(PROPERTIES)
