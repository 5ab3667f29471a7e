"""How long a machine was paused in its last live migration, and how long it has been running."""

from collections.abc import Sequence
from datetime import UTC, datetime

import pytest

from clustermgr.backends.pacemaker.libvirt.backend import Libvirt
from clustermgr.backends.pacemaker.libvirt.domain_stats import read_blackout, read_domstats
from clustermgr.backends.pacemaker.libvirt.host_queries import DOMSTATS
from clustermgr.backends.pacemaker.libvirt.machines import with_blackouts
from clustermgr.backends.pacemaker.libvirt.readings.blackouts import BLACKOUT, LAST_JOB, MAX_TRIES, Blackouts
from clusters.contract.backend import Observation
from clusters.contract.ssh.errors import NotReached
from clusters.contract.ssh.transport import Finished
from clusters.domain.log import Level
from clusters.domain.operations import Phase, Task
from tests.backends.pacemaker.machines.test_libvirt import HEALTHY, cluster, machine, machine_statistics
from tests.backends.pacemaker.recordings import RecordedNode, text

QUESTION = (*LAST_JOB, "vm1")
MIGRATED = machine_statistics("vm1", reason=2)
STARTED_AT = datetime(2026, 11, 22, 21, 42, 57, tzinfo=UTC)  # according to the record of its start


class HangingNode(RecordedNode):
    """A host that receives queries and never answers."""

    async def run(self, argv: Sequence[str], deadline_s: float, stdin: str = "") -> Finished:
        self.calls.append(tuple(argv))
        raise NotReached(self.node, reason="timeout")


def completed_job(downtime: int) -> Finished:
    """Return the statistics of a finished migration, as the target host reports them."""
    return Finished(0, f"operation: 4\ntime_elapsed: 900\ndowntime: {downtime}\n", "")


def set_answers(node: RecordedNode, stats: str, last_job: Finished | None = None) -> None:
    node.answers = {**node.answers, DOMSTATS: Finished(0, stats, ""), **({QUESTION: last_job} if last_job else {})}


async def observe_migration(last_job: Finished) -> tuple[Libvirt, dict[str, RecordedNode], Observation]:
    """Observe a live migration to node1 that ended between two observations."""
    backend, nodes = cluster("healthy", HEALTHY)
    await backend.observe("")
    set_answers(nodes["node1"], MIGRATED, last_job)
    return backend, nodes, await backend.observe("")


async def test_a_migrated_machine_shows_its_downtime() -> None:
    backend, nodes, observation = await observe_migration(completed_job(134))
    assert machine(observation, "vm1").blackout_ms == 134
    set_answers(
        nodes["node1"], machine_statistics("vm1"), completed_job(7)
    )  # after a restart, the downtime of the last migration stays
    assert machine(await backend.observe(""), "vm1").blackout_ms == 134


async def test_the_downtime_is_one_event() -> None:
    backend, _, observation = await observe_migration(completed_job(134))
    (event,) = [entry for entry in observation.log if entry.code == BLACKOUT]
    assert (event.level, event.node, dict(event.params)) == (
        Level.INFORMATION, "1", {"vm": "vm1", "blackout_ms": "134"}
    )  # fmt: skip
    assert BLACKOUT not in {entry.code for entry in (await backend.observe("")).log}


async def test_a_long_downtime_is_a_warning() -> None:
    _, _, observation = await observe_migration(completed_job(10_001))
    assert [entry.level for entry in observation.log if entry.code == BLACKOUT] == [Level.WARNING]


async def test_a_migration_before_the_first_observation_is_no_event() -> None:
    backend, nodes = cluster("healthy", HEALTHY)
    set_answers(nodes["node1"], MIGRATED, completed_job(134))
    observation = await backend.observe("")
    assert machine(observation, "vm1").blackout_ms == 134
    assert BLACKOUT not in {entry.code for entry in observation.log}


async def test_a_host_without_the_downtime_is_queried_a_few_times_only() -> None:
    backend, nodes, _ = await observe_migration(Finished(1, "", "error: Requested operation is not valid"))
    queries = 0
    for _ in range(MAX_TRIES + 3):
        nodes["node1"].answers = {
            question: answer for question, answer in nodes["node1"].answers.items() if question != QUESTION
        }
        nodes["node1"].calls.clear()
        assert machine(await backend.observe(""), "vm1").blackout_ms is None
        queries += nodes["node1"].calls.count(QUESTION)
    assert queries == MAX_TRIES - 1


async def test_a_host_that_hangs_is_queried_for_one_machine_per_observation() -> None:
    stats = read_domstats(MIGRATED + machine_statistics("vm2", reason=2))
    host, blackouts = HangingNode("node1"), Blackouts()
    for observations in range(1, MAX_TRIES + 1):
        assert await blackouts.read(host, stats) == {}
        assert len(host.calls) == observations


async def test_no_downtime_is_queried_for_a_machine_that_was_booted() -> None:
    backend, nodes = cluster("healthy", HEALTHY)
    await backend.observe("")
    assert QUESTION not in nodes["node1"].calls


@pytest.mark.parametrize(("output", "downtime"), [
    (text("move-arrived.domjobinfo-completed.txt"), 244),
    ("operation: 4\ndowntime: 120\n", 120), ("operation: 5\ndowntime: 0\n", 0),
    ("operation: 3\ndowntime: 120\n", None), ("operation: 4\n", None), ("operation: 4\ndowntime: -3\n", None),
    ("", None), ("error: failed", None),
])  # fmt: skip
def test_only_the_downtime_of_a_finished_migration_is_read(output: str, downtime: int | None) -> None:
    assert read_blackout(output) == downtime


def test_the_result_of_a_live_migration_contains_the_downtime() -> None:
    tasks = {"a": Task(Phase.SUCCEEDED), "b": Task(Phase.RUNNING), "c": Task(Phase.SUCCEEDED)}
    results = with_blackouts(tasks, {"a": "vm1", "b": "vm1", "c": "vm2"}, {"vm1": 134})
    assert [result.message.code for result in results.values()] == ["paused-by-move", "", ""]


async def test_the_uptime_of_a_machine_begins_at_its_start() -> None:
    assert machine(await cluster("healthy", HEALTHY)[0].observe(""), "vm1").started_at == STARTED_AT


async def test_a_live_migration_does_not_reset_the_uptime() -> None:
    _, _, observation = await observe_migration(completed_job(134))
    assert machine(observation, "vm1").started_at == STARTED_AT


async def test_the_uptime_is_unknown_after_a_migration_that_was_not_observed() -> None:
    backend, nodes = cluster("healthy", HEALTHY)
    set_answers(nodes["node1"], MIGRATED)
    assert machine(await backend.observe(""), "vm1").started_at is None


@pytest.mark.slow_variants
@pytest.mark.parametrize(("state", "reason", "has_uptime"), [(3, 1, True), (1, 5, True), (1, 3, True), (3, 3, False)])
async def test_a_pause_keeps_the_uptime_and_a_save_ends_it(state: int, reason: int, has_uptime: bool) -> None:
    backend, nodes = cluster("healthy", HEALTHY)
    await backend.observe("")
    set_answers(nodes["node1"], machine_statistics("vm1", state, reason))
    assert (machine(await backend.observe(""), "vm1").started_at == STARTED_AT) is has_uptime


async def test_a_machine_that_is_off_has_no_uptime() -> None:
    assert machine(await cluster("vm-stopped", HEALTHY)[0].observe(""), "vm1").started_at is None
