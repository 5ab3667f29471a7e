"""What Hyper-V reports decides the verdict: folders, parent disks, the hosts' memory and processors, and move types."""

import re
from dataclasses import replace
from hashlib import sha256

import pytest

from clustermgr.backends.windows.module_code import CURRENT_VERSION, EXTRA_CODE, module_text
from clusters.contract.backend import Question
from clusters.domain.commands import MoveRole
from clusters.domain.impacts.grades import Treatment, grade_of
from clusters.domain.items import Role
from clusters.domain.placement.host_memory import LEAST_MB, HostShare
from clusters.domain.placement.recovery import MoveMethod
from clusters.domain.values.impact import Down
from clusters.domain.verdicts.loses import loses
from clusters.domain.verdicts.of_commands import verdict_on
from clusters.domain.verdicts.outage import drain, failure, stop
from tests.backends.pacemaker.needs.two_nodes import said
from tests.backends.windows.lab_reader import LabReader
from tests.backends.windows.observed_lab import observed
from tests.winlab.lab import Lab
from vms.domain.commands import QuickMigrate
from vms.domain.items import VirtualMachine

DEFAULT_FOLDER = r"C:\ProgramData\Microsoft\Windows\Hyper-V"
DIGESTS = {3: "66535f67fe9e0432", 4: "78e9f322d6230391", 5: "cdc02eed7fd23c23"}
"""Of the module's code, by version. Replace a digest only if no release has that version; otherwise raise it."""


def lab_with(lines="", nodes="", memory="4g", **fields):
    setup = f"cluster nodes=2 witness=share AutoBalancerMode=0 {nodes}\ncsv vol1\nvm web on=N1 memory={memory}"
    lab = Lab.scenario(f"{setup}\n{lines}\n----\nok\n")
    lab.engine.put(replace(lab.engine.facts.find(VirtualMachine, "web"), **fields))
    lab.publish()
    return lab


def read(lab):
    reader = LabReader(lab)
    reader.read_everything()
    return reader.state


def web(state, kind=Role):
    return next(item for item in state.all(kind) if item.name == "web")


@pytest.mark.parametrize(("folder", "answer"), [
    ("", "yes"), (r"\\files\vms", "yes"), (r"C:\ClusterStorage\Volume1", "yes"), (DEFAULT_FOLDER, "no"),
    (r"\\n1\vms", "unknown"),
])  # fmt: skip
def test_the_configuration_must_be_shared_too(folder, answer):
    state = read(lab_with(folder=folder))
    for verdict in (loses(state, failure("1")), verdict_on(state, [MoveRole(web(state).id, "2")])):
        assert verdict.answer == answer
        assert answer == "yes" or folder in said(verdict)


@pytest.mark.parametrize(
    ("parent", "answer"), [(r"C:\ClusterStorage\Volume1\b.vhdx", "yes"), (r"D:\b.vhdx", "unknown")]
)
def test_the_parent_of_a_differencing_disk_counts(parent, answer):
    lab = lab_with()
    lab.view.parents[web(read(lab), VirtualMachine).disks[0].path] = parent
    assert loses(read(lab), failure("1")).answer == answer


@pytest.mark.parametrize(("memory", "failing", "answer"), [
    ("250g", (), "no"), ("240g", (), "yes"), ("240g", ["freememory"], "unknown"), ("200g", ["freememory"], "yes"),
])  # fmt: skip
def test_the_memory_of_the_host_is_read(memory, failing, answer):
    lab = lab_with(f"vm db on=N2 memory={memory}", "memory=512g host_memory=24g", memory)
    lab.set(failing=failing)
    assert said(loses(read(lab), failure("1"))).split()[0] == answer


def test_a_host_that_stops_reporting_keeps_its_share():
    reader = LabReader(lab_with("vm db on=N2 memory=53g", "memory=128g host_memory=24g", "53g"))
    for failing in ((), ["freememory"]):
        reader.lab.set(failing=failing)
        reader.read_everything()
        assert loses(reader.state, failure("1")).answer == "no"


@pytest.mark.parametrize(("line", "answer"), [("pause N2 drain", "no"), ("live-migrate big to=N3", "unknown")])
def test_a_move_counts_what_another_tool_is_moving(line, answer):
    lab = lab_with("node N3\nvm big on=N2 memory=48g", memory="40g")
    lab.run(f"{line}\nrun 5s")
    state = read(lab)
    assert said(verdict_on(state, [MoveRole(web(state).id, "3")])).split()[0] == answer


def test_the_share_of_a_host_follows_neither_noise_nor_one_odd_reading():
    share = HostShare()
    seen = []
    for reading in (4100, 4000, 4100, 30_000, 4000, 9000, 9000, None):
        share.take(reading)
        seen.append(share.mb)
    assert seen == [5120] * 5 + [9216, 9216, LEAST_MB]


@pytest.mark.parametrize(("processor", "is_compatible", "answer"), [
    ("Intel Xeon Silver 4314, Intel64 Family 6 Model 106 Stepping 6", False, "yes"),
    ("Intel Xeon Gold 6230, Intel64 Family 6 Model 85 Stepping 7", False, "unknown"),
    ("Intel Xeon Gold 6230, Intel64 Family 6 Model 85 Stepping 7", True, "yes"),
    ("AMD EPYC 7313, AMD64 Family 25 Model 1 Stepping 1", True, "no"),
])  # fmt: skip
def test_servers_of_one_model_can_have_other_processors(processor, is_compatible, answer):
    state = read(lab_with(f'node N2 processor="{processor}"', processor_compatibility=is_compatible))
    assert (said(loses(state, drain("1"))).split()[0], state.cluster.hint.code) == (answer, "nodes-differ")
    assert verdict_on(state, [QuickMigrate(web(state).id, "2")]).answer == loses(state, stop("1")).answer == answer
    assert loses(state, failure("1")).is_yes


@pytest.mark.parametrize(("table", "of_failure", "of_drain"), [
    ("processors", "yes", "unknown .*type of its processors"),
    ("parents", "unknown .*parent disk", "unknown .*parent disk"),
    ("freememory", "yes", "yes"),
    ("monitored", "yes", "yes"),
])  # fmt: skip
def test_a_query_that_fails_makes_only_its_own_fact_unknown(table, of_failure, of_drain):
    lab = lab_with()
    lab.set(failing=[table])
    state = read(lab)
    assert re.match(of_failure, said(loses(state, failure("1"))))
    assert re.match(of_drain, said(loses(state, drain("1"))))
    assert web(state, VirtualMachine).is_hardware_known


@pytest.mark.parametrize(("method", "down"), [
    (None, None), (MoveMethod.QUICK, Down.PAUSED), (MoveMethod.SHUT_DOWN, Down.SHUT_DOWN),
    (MoveMethod.TURN_OFF, Down.POWER_CUT),
])  # fmt: skip
def test_a_drain_follows_the_default_move_type(method, down):
    lab = lab_with(default_move=method)
    state = read(lab)
    grade = grade_of(state, web(state), Treatment.DRAINED)
    assert (grade.down if grade else None) is down
    assert bool(loses(state, drain("1")).remarks) is (down not in (None, Down.PAUSED))
    started_at = web(lab.engine.facts, VirtualMachine).started_at
    lab.run("pause N1 drain\nsettle")
    assert (web(lab.engine.facts, VirtualMachine).started_at == started_at) is (down in (None, Down.PAUSED))


def test_the_guest_is_asked_for_its_monitored_services_only_on_request():
    reader = LabReader(lab_with(monitored_services=("Spooler",)))
    reader.read_everything(asks_guest=False)
    assert web(reader.state, VirtualMachine).monitored_services == ()
    reader.read(*reader.mirror.details(web(reader.state).id, asks_guest=True))
    assert web(reader.state, VirtualMachine).monitored_services == ("Spooler",)


@pytest.mark.slow
async def test_settings_count_as_unread_if_one_of_their_tables_fails():
    with lab_with() as lab:
        async with observed(lab) as console:
            question = Question("settings", roles=(web(console.state).id,))
            assert (await console.backend.ask(question)).state
            lab.set(failing=["adapters"])
            assert (await console.backend.ask(question)).messages[0].code == "windows-table-failed"


def test_a_changed_module_has_a_new_version():
    code = module_text() + "".join(map(module_text, sorted(set(EXTRA_CODE.values()))))
    assert sha256(code.encode()).hexdigest()[:16] == DIGESTS[CURRENT_VERSION]


@pytest.mark.parametrize(("activity", "status"), [("Ok", "off"), ("WaitingToStart", "starting")])
def test_a_machine_in_its_start_delay_is_starting(activity, status, monkeypatch):
    monkeypatch.setattr("tests.winlab.tables.groups.activity_of", lambda view, machine: activity)
    assert web(read(lab_with(memory="4g state=off"))).status == status
