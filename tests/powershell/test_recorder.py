"""Export-ClusterRecording.ps1 in a real PowerShell, with stubs for the commands of Windows."""

import json
import re
from ipaddress import ip_address, ip_network

import pytest

from clustermgr.backends.windows.reads import Part
from clustermgr.backends.windows.recorder.replay import recorded_state, replies_in
from clustermgr.backends.windows.recorder.script import script_text
from clustermgr.backends.windows.selftest.anonymising.anonymiser import Anonymiser
from clustermgr.backends.windows.tables import rows_of
from clustermgr.server.backend_table.setup_check import checked
from clustermgr.server.backend_table.setups import engine_from_setup
from clusters.domain.items import Role
from tests.clients.powershell.programs import needs_powershell
from tests.powershell import test_runner

pytestmark = [pytest.mark.powershell, needs_powershell, pytest.mark.thorough]
SWITCHES = [
    "LAN", "lan", "PAYROLL INVOICES", "payroll invoices", "Åkesson 給与", 'a"b\\c\n\t$(exit) {0}', "203.0.113.77",
    "2001:db8:77::5", "at 12:30:45", "20481234", "anna@fabrikam.example", "{5C0FFEE1-1234-4ABC-8DEF-0123456789AB}",
    "Count", "Keys", "\u00ad",
]  # fmt: skip
PRIVATE = (
    "web sql prod amsterdam utrecht contoso spooler debian team hall plans n1 n2 n3 c1 volume1 🚀 ü 00155d000001"
    " payroll åkesson 給与 203.0.113 2001:db8 20481234 anna fabrikam 5c0ffee1 4000-8000 10.0.0.1 10.0.0.51"
)
VARYING = re.compile(r"\d{4}-\d\d-\d\dT[\d:.]+Z|\d+(\.\d+){3}|([0-9a-f]{0,4}:){2,7}[0-9a-f]{0,4}")  # times, addresses


def record(folder, cases):
    (folder / "script.ps1").write_text(script_text(), newline="\r\n")
    (folder / "switches.txt").write_text(json.dumps(SWITCHES))
    (folder / "existing.json").write_text("earlier")
    result = test_runner.powershell("recorder/run.ps1", str(folder / "script.ps1"), cases)
    assert result.returncode == 0, result.stdout + result.stderr
    return {path.name: path.read_text(encoding="utf-8-sig") for path in folder.iterdir()}


def private_words_in(text):
    return [word for word in PRIVATE.split() if re.search(rf"(?<![\w:]){re.escape(word)}\b(?!:\w)", text.casefold())]


def test_the_script_records_the_cluster_with_and_without_its_names(tmp_path):
    files = record(tmp_path, "kept,replaced,stopped,existing")
    kept, replaced = (replies_in(json.loads(files[name])) for name in ("kept.json", "replaced.json"))

    hosts = {reply.read.node: reply.tables for reply in kept if reply.read.part is Part.HOST}
    assert list(hosts) == ["N1", "N2"]  # N3 is down
    assert [row["Name"] for row in rows_of(hosts["N2"], "switches")] == SWITCHES
    copy = engine_from_setup(checked((tmp_path / "kept.json").read_bytes()).setup).state()
    assert "SQL [prod] \"x\" 'y' 100% \\ * ü 🚀" in {role.name for role in copy.all(Role)}

    assert "use 7 % of N1 according to ProcessorLoad, and 4 % according to LoadPercentage" in files["kept.txt"]
    assert {Part.POOLS, Part.POOL_DISKS} <= {reply.read.part for reply in replaced}
    assert len(private_words_in(files["kept.json"])) > 20
    assert private_words_in(files["replaced.json"]) == []
    assert files["replaced.json"].isascii()
    assert_replaced_as_by_the_self_test(kept, replaced)
    assert_addresses_stay_in_their_networks(replaced[0].tables)

    assert "error The cluster cannot be read" in files["stopped.txt"]
    assert "stopped.json" not in files
    assert "already exists" in files["existing.txt"]
    assert files["existing.json"] == "earlier"


def assert_replaced_as_by_the_self_test(kept, replaced):
    anonymiser = Anonymiser([])
    anonymiser.pseudonyms.name("N1")
    for original, found in zip(kept, replaced, strict=True):
        assert found.read == anonymiser.read(original.read)
        for name, table in original.tables.items():
            assert VARYING.sub("", repr(found.tables[name])) == VARYING.sub("", repr(anonymiser.table(table)))


def assert_addresses_stay_in_their_networks(tables):
    networks = {row["Name"]: ip_network((row["Address"], row["AddressMask"])) for row in rows_of(tables, "networks")}
    adapters = [row for row in rows_of(tables, "interfaces") if row["Address"]]
    assert [ip_address(row["Address"]) in networks[row["Network"]] for row in adapters] == [True] * 3
    assert all(network.subnet_of(ip_network("10.128.0.0/9")) for network in networks.values())


@pytest.mark.parametrize(
    ("case", "warning", "gap"),
    [
        ("refused", "N2 could not be read.*Access is denied", "recording-lacks-nodes"),
        ("hanging", "N1 has not finished within 3 seconds", "recording-lacks-storage"),
    ],
)
def test_what_cannot_be_read_is_named_by_the_script_and_by_the_copy(tmp_path, case, warning, gap):
    files = record(tmp_path, case)
    assert re.search(warning, files[f"{case}.txt"])
    assert files[f"{case}.txt"].endswith("exit 2\n0 jobs left")
    assert private_words_in(files[f"{case}.json"]) == []
    assert gap in {remark.code for remark in recorded_state(files[f"{case}.json"])[0].cluster.remarks}
