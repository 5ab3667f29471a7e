"""Lists what `ccon`, the PowerShell module and the Ansible collection offer now, like `offered_by_console`."""

import json
import os
import re
from contextlib import redirect_stdout
from importlib import import_module
from io import BytesIO, TextIOWrapper
from pathlib import Path
from unittest.mock import patch

from clusters.presenters.downloads.module import FORMER_SOURCE
from tests.clients.ansible_collection.control_node import ControlNode
from tests.clients.command_line import PACKAGE
from tests.clients.powershell import programs
from tests.released.offered_by_console import OF, REQUIRED
from tests.support.source_code import ROOT

COLLECTION = "clustermgr.console"


def ccon(served, cluster, folder):
    """Yield the commands and options that `ccon help` shows."""
    variables = {"CCON_URL": served.url, "CCON_TOKEN": served.token}
    variables |= dict.fromkeys(("XDG_CONFIG_HOME", "XDG_CACHE_HOME"), str(folder))

    def help_of(*words):
        """Run it in this process, because there are more than a hundred commands."""
        with patch.dict(os.environ, variables), TextIOWrapper(BytesIO(), "utf-8") as text, redirect_stdout(text):
            import_module("ccon.main").main(["help", *words])
            text.seek(0)
            return text.read()

    for words in _commands(help_of()):
        text = help_of(*words.split())
        if usage := re.match(r"Usage: (ccon(?: [a-z-]+)+)(.*)", text):
            yield f"{usage[1]}{OF}arguments: {len(usage[2].replace('[OPTION...]', '').split())}"
            yield from (f"{usage[1]}{OF}{option}" for option in re.findall(r"(?m)^  (--[a-z][\w-]*)", text))
    for path in Path(PACKAGE).rglob("*.py"):
        yield from (f"variable{OF}{name}" for name in re.findall(r"\bCCON_\w+", path.read_text(encoding="utf-8")))


def _commands(overview):
    for heading, lines in re.findall(r"(?m)^(\S.*)\n((?:  .*\n)+)", overview):
        if heading.startswith("Actions"):  # kinds of objects on the left, names on the right
            yield from re.findall(r"[a-z][a-z-]+", re.sub(r"(?m)^  (?:[a-z-]+, )*[a-z-]+(?= )", "", lines))
        elif heading.startswith("Commands"):
            yield from re.findall(r"(?m)^  ([a-z-]+(?: [a-z-]+)*)", lines)


def powershell(served, cluster, folder):
    """Return the commands of the module with their parameters, and the properties of their results."""
    # The list of a9e6d7ab covers both modules. Only that of 1.2.0 turns the API's field `impact` into a parameter.
    impacts = [entry for entry in former_powershell(served, cluster, folder) if entry.endswith(f"{OF}-Impact")]
    return _offered_by_module("ClusterConsole", served, cluster) + impacts


def former_powershell(served, cluster, folder):
    """Return the same for the module of version 1.2.0, which takes its parameters from today's API."""
    return _offered_by_module(str(ROOT / FORMER_SOURCE), served, cluster)


def _offered_by_module(module, served, cluster):
    paths = programs.call(served, "openapi.json")["paths"]
    actions = [path.rpartition("/")[2] for path, methods in paths.items() if "/actions/" in path and "post" in methods]
    variables = programs.environment(served.url, served.token, CCON_CLUSTER=cluster, ACTIONS=" ".join(actions))
    return programs.powershell(Path(__file__).with_name("offered_commands.ps1"), variables, module).splitlines()


def ansible(served, cluster, folder):
    """Yield the playbooks, and the modules and the inventory as `ansible-doc` shows them."""
    node = ControlNode(folder, served.url, served.token)
    yield from (f"playbook{OF}{COLLECTION}.{path.stem}" for path in ROOT.glob("clients/ansible/playbooks/*.yml"))
    for kind in ("module", "inventory"):
        plugins = json.loads(node.run("ansible-doc", "--type", kind, "--json", "--list", COLLECTION).stdout)
        for plugin, about in json.loads(node.run("ansible-doc", "--type", kind, "--json", *plugins).stdout).items():
            yield from (f"{plugin}{OF}{fact}" for fact in _options(about["doc"]["options"], "option"))
            yield from (f"{plugin}{OF}returns {key}" for key in about.get("return") or ())


def _options(declared, place):
    yield place
    for name, option in declared.items():
        yield from (f"{place}.{one}" for one in (name, *option.get("aliases", ())))
        yield f"{place}.{name}: {option.get('type', 'str')}"
        yield from (f"{place}.{name} = {json.dumps(choice)}" for choice in option.get("choices") or ())
        if option.get("default") is not None:
            yield f"{place}.{name} by default {json.dumps(option['default'])}"
        if option.get("required"):
            yield f"{place}.{name}{REQUIRED}"
        yield from _options(option.get("suboptions") or {}, f"{place}.{name}")


LISTS = {"ccon": ccon, "powershell": powershell, "powershell 1.2.0": former_powershell, "ansible": ansible}
