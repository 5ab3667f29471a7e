"""A table that failed or is implausibly empty is named, and the state of machines has further sources."""

import pytest

from clustermgr.backends.windows.hyperv.inference import INFERRED
from clustermgr.backends.windows.observing.source_status import SourceStatus
from clustermgr.backends.windows.options import parse_options
from clustermgr.backends.windows.reads import Part, Read
from clustermgr.backends.windows.tables import Malformed, Table
from clusters.contract.backend import VITAL
from clusters.domain.messages import say
from clusters.presenters.words.sentences import sentence
from tests.backends.windows.connecting import until
from tests.backends.windows.lab_reader import LabReader
from tests.backends.windows.observed_lab import observed
from tests.backends.windows.recorded_replies import WEB_1, Observed, calm
from tests.winlab.lab import Lab
from vms.domain.items import Power, VirtualMachine

SETTINGS = parse_options({"nodes": {"N1": {"host": "n1"}}, "user": "console", "endpoint": ""})
OF_CLUSTER = [Read(part) for part in (Part.CLUSTER, Part.STORAGE, Part.MACHINES, Part.ROLES)]
OF_NODE = [Read(part, "N1") for part in (Part.HOST, Part.LOCAL_MACHINES, Part.LOAD)]


@pytest.fixture
def lab():
    return Lab.sized(nodes=2, machines=2)


def shown(lab, rounds=2):
    status = SourceStatus(SETTINGS)
    for read in (OF_CLUSTER + OF_NODE) * rounds:
        status.record_reply(read, LabReader(lab).reply_to(read).tables, "N1")
    return "".join(sentence(source.error) for source in status.sources(None))


def states(reader):
    reader.read_everything()
    machines = sorted(reader.state.all(VirtualMachine), key=lambda machine: machine.name)
    return [(machine.power, INFERRED in machine.warnings) for machine in machines]


@pytest.mark.parametrize("lines", ["", "pause N1 drain", "stop VM-0001\nstop VM-0002"])
def test_a_healthy_node_lacks_nothing(lab, lines):
    lab.run(f"{lines}\nsettle")
    assert shown(lab) == ""


@pytest.mark.parametrize("tables", ["machines", "machines hardware", "host", "volumes", "diskload networkload"])
def test_an_empty_table_is_named(lab, tables):
    lab.set(empty=tables.split())
    assert shown(lab, rounds=1) == ""
    assert "N1 returned an empty list instead of the " in shown(lab)


@pytest.mark.parametrize(
    ("namespace", "right"),
    [
        ("root/cimv2", "Performance Monitor Users"),
        ("root/HyperVCluster/v2", "Hyper-V Administrators"),
        ("root/Microsoft/Windows/SMB", "Remote Enable"),
    ],
)
def test_a_refused_namespace_is_named_with_its_right(lab, namespace, right):
    lab.set(denied_namespaces={namespace})
    text = shown(lab, rounds=1)
    assert all(part in text for part in ("Windows says: Access denied.", namespace.replace("/", "\\"), right))


@pytest.mark.parametrize(("error_id", "is_shown"), [("ObjectNotFound,GetDrive", False), ("Unspecified,GetDrive", True)])
def test_only_a_machine_that_has_left_is_no_fault(error_id, is_shown):
    problems = Table("problems", ("Table", "ErrorId", "Message"), [["drives", error_id, None]])
    assert SourceStatus(SETTINGS).record_reply(Read(Part.HOST, "N1"), {"problems": problems}, "N1") is is_shown


@pytest.mark.parametrize("table", ["groups", "resources"])
def test_an_empty_table_deletes_no_role(lab, table):
    lab.set(empty={table})
    with pytest.raises(Malformed, match="is empty"):
        LabReader(lab).read(Read(Part.CLUSTER))


@pytest.mark.slow
async def test_a_read_is_repeated_until_it_is_complete(winlab):
    lab = winlab(nodes=1, machines=1)
    lab.set(empty={"host"})
    async with observed(lab) as console:
        assert (await until(console.errors))["node N1"].code == "data-missing"
        lab.set(empty=())
        await until(lambda: not console.errors())


def test_without_summaries_the_state_comes_from_get_vm(lab):
    lab.set(has_summaries=False)
    assert (states(LabReader(lab)), shown(lab)) == ([(Power.RUNNING, False)] * 2, "")


@pytest.mark.parametrize("fault", ["empty", "failing"])
def test_without_hyperv_the_state_comes_from_the_cluster(lab, fault):
    lab.run("turn-off VM-0002\nsettle")
    lab.set(**{fault: {"machines"}})
    reader = LabReader(lab)
    assert states(reader) == [(Power.RUNNING, True), (Power.UNKNOWN, False)]
    lab.set(**{fault: ()})
    assert states(reader) == [(Power.RUNNING, False), (Power.OFF, False)]


@pytest.mark.parametrize(
    ("code", "health", "power"),
    [
        (11, 5, "starting"), (32779, 5, "saved"), (32780, 5, "saving"), (32781, 5, "stopping"), (32782, 5, "starting"),
        (32783, 5, "saved"), (32783, 25, "unknown"),
    ],
)  # fmt: skip
def test_rare_states_are_known(code, health, power):
    seen = Observed().take_snapshot(calm().change("machines", "web 1", EnabledState=code, HealthState=health))
    assert seen.find(VirtualMachine, WEB_1).power == power


@pytest.mark.parametrize(
    ("table", "failed", "vital"),
    [
        ("hardware", Part.LOG, ["node N1"]),
        ("volumes", Part.LOAD, ["storage"]),
        ("access", Part.LOG, []),
        ("diskload", Part.LOG, []),
        ("diskload", Part.HOST, ["node N1"]),
    ],
)
def test_only_vital_data_is_marked_for_an_incident(lab, table, failed, vital):
    lab.set(failing={table})
    status = SourceStatus(SETTINGS)
    for read in OF_CLUSTER + OF_NODE:
        status.record_reply(read, LabReader(lab).reply_to(read).tables, "N1")
    status.record(Read(failed, "N1"), say("timeout"))
    assert [source.name for source in status.sources(None) if VITAL in source.error.params] == vital
