"""Windows writes its own validation report where the endpoint may reach all nodes, and never tests storage."""

import gzip

import pytest

from clustermgr.backends.windows import backend, rights
from clustermgr.backends.windows.procedures import validation_report
from clusters.domain.commands import CLUSTER, CreateWindowsReport
from clusters.domain.limits import Refusals
from clusters.domain.operations import Phase
from clusters.domain.text.original_texts import original_texts
from clusters.presenters.words.sentences import sentence
from tests.backends.windows.acting.controlled_lab import controlled
from tests.backends.windows.connecting import PATIENCE_SECONDS
from tests.winlab import binding
from tests.winlab.lab import Lab

pytestmark = pytest.mark.slow
FUNCTION, COMMAND, ACTS = "Test-WsfcCluster", CreateWindowsReport(), {"acts": True}


def calls(lab):
    return [(node, steps[0][1]) for node in lab.nodes.values() for steps in list(node.calls) if steps[0][0] == FUNCTION]


def saved(console):
    return [(suffix, gzip.decompress(packed)) for suffix, packed in console.store.reports.values()]


def refusal(console):
    return Refusals(console.state).reason(CreateWindowsReport, CLUSTER).code


async def begin_slow_tests(console):
    console.lab.set(hanging={FUNCTION})
    key = await console.begin(COMMAND)
    await console.until(lambda: any(node.temporary_folders for node in console.lab.nodes.values()))
    return key


@pytest.mark.thorough_variants
@pytest.mark.parametrize(("version", "machines", "suffix"), [("2025", 1, ".htm"), ("2012R2", 0, ".mht")])
async def test_the_report_has_all_categories_but_storage(version, machines, suffix):
    async with controlled(Lab.sized(version, machines=machines), options=ACTS) as console:
        assert (await console.carry_out(COMMAND)).phase is Phase.SUCCEEDED
    ((_node, parameters),) = calls(console.lab)
    usual = ["Cluster Configuration", "Inventory", "Network", "System Configuration"]
    assert parameters == {"Category": usual + ["Hyper-V Configuration"] * machines}
    ((kind, page),) = saved(console)
    assert kind == suffix
    assert b"<h2>Network</h2>" in page


@pytest.mark.parametrize("category", ["Storage", "Storage Spaces Direct", "*"])
def test_the_function_itself_refuses_storage(category):
    assert not list(binding.check([[FUNCTION, {"Category": ["Inventory"]}]]))
    assert list(binding.check([[FUNCTION, {"Category": ["Inventory", category]}]]))


@pytest.mark.thorough
async def test_a_report_of_several_parts_arrives_whole_over_the_network():
    lab, page = Lab.sized(machines=0), bytes(range(256)) * 4200
    lab.set(validation_files={"report.xml": b"<x/>", "..\\Report.HTM": page, "report.log": b"x"})
    async with controlled(lab, over_network=True) as console:
        assert (await console.carry_out(COMMAND)).phase is Phase.SUCCEEDED
    assert saved(console) == [(".htm", page)]


@pytest.mark.thorough_variants
@pytest.mark.parametrize(
    ("faults", "code"),
    [
        ({"validation_files": {"report.exe": b"x"}}, "report-not-written"),
        ({"validation_files": {"report.htm": b"x" * (2**20 + 1)}}, "report-too-large"),
        ({"parts_before_end": 1, "validation_files": {"a.xml": b"x" * 2**21}}, "windows-reply-unreadable"),
    ],
)
async def test_an_unusable_report_is_not_kept(monkeypatch, faults, code):
    monkeypatch.setattr(validation_report, "MAX_MB", 1)
    async with controlled(Lab.sized(machines=0)) as console:
        console.lab.set(**faults)
        task = await console.carry_out(COMMAND)
    assert (task.phase, task.message.code, saved(console)) == (Phase.FAILED, code, [])


async def test_a_refusal_of_windows_is_not_repeated_on_other_nodes():
    async with controlled(Lab.sized(machines=0)) as console:
        console.lab.set(failing={FUNCTION})
        task = await console.carry_out(COMMAND)
    assert (task.phase, len(calls(console.lab)), saved(console)) == (Phase.FAILED, 1, [])
    assert "English names of the test categories" in sentence(task.message)
    assert any(original_texts(task.message))


async def test_a_cancellation_stops_the_tests_and_leaves_no_files():
    async with controlled(Lab.sized(machines=0)) as console:
        key = await begin_slow_tests(console)
        await console.look()
        shown = console.tasks[key][-1]
        assert (shown.message.code, bool(shown.against_cancelling)) == ("report-tests-running", False)
        await console.backend.cancel(key)
        assert (await console.end(key)).phase is Phase.CANCELLED
        await console.until(lambda: not any(node.temporary_folders for node in console.lab.nodes.values()))
    assert saved(console) == []


async def test_the_tests_begin_again_after_a_restart_of_the_console():
    async with controlled(Lab.sized(machines=0)) as console:
        key = await begin_slow_tests(console)
        await console.restart()
        console.lab.set(hanging=())
        assert (await console.end(key)).phase is Phase.SUCCEEDED
    assert (len(calls(console.lab)), len(saved(console))) == (2, 1)


async def test_another_node_writes_the_report_if_the_first_one_fails():
    async with controlled(Lab.sized(machines=0)) as console:
        key = await begin_slow_tests(console)
        ((first, _parameters),) = calls(console.lab)
        for node in console.lab.nodes.values():
            node.hanging = node.hanging if node is first else ()
        console.lab.run(f"fail power {first.name}")
        assert (await console.end(key)).phase is Phase.SUCCEEDED
    assert f"{first.full_name}: Failed".encode() in saved(console)[0][1]


@pytest.mark.parametrize(
    ("endpoint", "code"), [("WsfcConsole", "report-needs-service-account"), ("", "report-needs-endpoint")]
)
async def test_nothing_is_sent_without_a_service_account(monkeypatch, endpoint, code):
    monkeypatch.setattr(backend, "RIGHTS_SECONDS", PATIENCE_SECONDS)
    lab = Lab.sized(machines=0)
    lab.set(has_service_account=False)
    async with controlled(lab, options={**ACTS, "endpoint": endpoint}) as console:
        assert refusal(console) == code
        assert (await console.carry_out(COMMAND)).message.code == code
    assert calls(lab) == []


async def test_a_new_endpoint_with_a_service_account_is_noticed(monkeypatch):
    monkeypatch.setattr(rights, "REFRESH_SECONDS", 0)
    lab = Lab.sized(machines=0)
    lab.set(has_service_account=False)
    async with controlled(lab, options=ACTS) as console:
        await console.until(lambda: refusal(console))
        lab.set(has_service_account=True)
        await console.until(lambda: not refusal(console))
