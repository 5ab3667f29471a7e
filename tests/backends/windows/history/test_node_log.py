"""Why a node failed, from the lab's System log through the backend to the stored incident."""

import asyncio
from types import SimpleNamespace

import pytest

from clustermgr.backends.simulator.nodes import system_log
from clusters.contract.backend import BackendError, Question
from clusters.domain.incidents.node_logs import NODE_LOG, NodeEvent, NodeEventKind
from clusters.domain.items import Node, key_of
from tests.backends.windows.acting.controlled_lab import controlled
from tests.support.jumping_time import tick
from tests.support.watched_cluster import WatchedCluster
from tests.winlab.control import Control
from tests.winlab.lab import Lab
from tests.winlab.tables.columns import ROW

pytestmark = pytest.mark.django_db

STEP_SECONDS = 5
CRASH = "fail power N2 stop_code=0x133", "heal"
CUT = "fail isolate N2", "heal"


async def observe(lab, lines, options):
    """Return the observations, and the answer to the question for the log of N2, or its error."""
    async with controlled(lab, options=options, poll_s=3, retry_s=3) as console:
        since = console.observations[0].at
        for line in lines:
            Control([lab]).carry_out(line)
            for _ in range(100 // STEP_SECONDS):
                await tick(STEP_SECONDS)
                lab.advance(STEP_SECONDS)
                await console.look()
        try:
            answer = await console.backend.ask(
                Question(NODE_LOG, subject=key_of(console.find(Node, "N2")), since=since)
            )
        except BackendError as error:
            answer = error
        return console.observations, answer


def failure_after(lab, *lines, **options):
    observations, answer = asyncio.run(observe(lab, lines, options))

    async def ask(question):
        if isinstance(answer, BackendError):
            raise answer
        return answer

    watched = WatchedCluster(observations[0].at, "windows")
    for observation in observations:
        watched.store(observation)
    watched.read_logs(SimpleNamespace(ask=ask))
    [failure] = watched.failures(name="N2", kind="node")
    return failure


@pytest.mark.thorough_variants
@pytest.mark.parametrize(
    ("lines", "sentence", "event_id"),
    [
        (CRASH, "N2 crashed, with the stop code 0x00000133.", 41),
        (("fail power N2", "heal"), "N2 stopped without a shutdown.", 41),
        ((r"restart-os N2 shutdown.exe CONTOSO\Jürgen",), "N2 was shut down.", 1074),
        (("restart-os N2 MoUsoCoreWorker.exe SYSTEM",), "Windows Update restarted N2.", 1074),
        (CUT, "N2 lost contact with the others.", 1135),
        (("fail isolate N2", "fail power N2", "heal"), "N2 lost contact with the others.", 1135),
        (("crash-service N2", "start-node N2"), "The cluster service of N2 stopped.", 7031),
    ],
)
def test_each_rule_in_german_and_with_a_wrong_clock(lines, sentence, event_id):
    lab = Lab.sized(machines=3, german=True)
    lab.nodes["N2"].clock_offset_s = 240
    failure = failure_after(lab, *lines)
    assert (failure.sentence, failure.diagnosis.event.event_id) == (sentence, event_id)


@pytest.mark.thorough
@pytest.mark.parametrize("fault", [{"shows_shutdowns": False}, {"missing_functions": {"Get-WsfcShutdown"}}])
@pytest.mark.parametrize(("lines", "found"), [(CRASH, "not-known node-log-not-in-endpoint"), (CUT, "lost-contact ")])
def test_an_endpoint_without_the_function_shows_only_a_loss_of_contact(fault, lines, found):
    lab = Lab.sized(machines=3)
    lab.set(**fault)
    diagnosis = failure_after(lab, *lines).diagnosis
    assert (f"{diagnosis.cause} {diagnosis.missing.code}", diagnosis.kept_running) == (found, False)


@pytest.mark.thorough
def test_without_an_endpoint_the_log_is_read_too():
    assert failure_after(Lab.sized("2012R2", machines=3), *CRASH, endpoint="").stop_code == "0x00000133"


@pytest.mark.thorough
def test_a_log_that_cannot_be_read_proves_nothing():
    lab = Lab.sized(machines=3)
    lab.nodes["N2"].denied = ("logs",)
    assert failure_after(lab, *CRASH).diagnosis.missing.code == "node-cause-read-again"


@pytest.mark.thorough
@pytest.mark.parametrize(
    ("event_id", "level", "found"),
    [
        (1006, 1, ("lost-contact", 1006)),
        (1554, 1, ("lost-contact", 1554)),
        (1554, 2, ("service-stopped", 7031)),  # a restore that was refused
        (1073, 1, ("service-stopped", 1073)),
        (5377, 2, ("service-stopped", 5377)),
        (1146, 1, ("service-stopped", 7031)),
    ],
)
def test_the_event_with_which_windows_ends_the_service_decides(event_id, level, found):
    lab = Lab.sized(machines=3)
    lab.advance(600)
    lab.nodes["N2"].write_event("System", ROW["log"](Time=lab.engine.moment(), Id=event_id, Level=level))
    diagnosis = failure_after(lab, "crash-service N2", "start-node N2").diagnosis
    assert (diagnosis.cause, diagnosis.event.event_id) == found


@pytest.mark.slow
def test_a_shutdown_is_found_although_its_drain_took_hours():
    lab = Lab.sized(machines=3)
    lab.advance(60)
    system_log.write(lab.engine, "N2", NodeEvent(lab.engine.moment(), NodeEventKind.SHUTDOWN_REQUEST, 1074, "a.exe"))
    lab.advance(3 * 3600)
    _, answer = asyncio.run(observe(lab, ["heal"], {}))
    assert [event.name for event in answer.node_log.events if event.event_id == 1074] == ["a.exe"]
