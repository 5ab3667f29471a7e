"""What every backend guarantees for events and changes: none is reported twice, and each keeps its id."""

from collections.abc import Iterable

import pytest

from clusters.contract.backend import Observation
from clusters.domain.log import LogEntry
from tests.contract.cluster_under_test import ClusterUnderTest
from tests.contract.parameters import for_every_cluster, keys


async def observe_move(cluster: ClusterUnderTest) -> list[Observation]:
    """Observe from before a move until some time after its end, each observation continuing the one before."""
    observations = [await cluster.look()]
    observations += await cluster.observe_move("contract-move", observations[0].cursor)
    for _ in range(2):
        await cluster.pass_time()
        observations.append(await cluster.look(observations[-1].cursor))
    return observations


def entries(observations: Iterable[Observation]) -> list[LogEntry]:
    return [entry for observation in observations for entry in observation.log]


def identities(found: Iterable[LogEntry]) -> dict[object, set[str]]:
    """Return the ids of each event."""
    by_fact: dict[object, set[str]] = {}
    for entry in found:
        by_fact.setdefault((entry.at, entry.code, entry.subject, entry.node, entry.params), set()).add(entry.native_id)
    return by_fact


@for_every_cluster
async def test_no_event_is_reported_twice(cluster: ClusterUnderTest) -> None:
    found = [entry.native_id for entry in entries(await observe_move(cluster))]
    assert len(found) == len(set(found))
    assert all(found)


@pytest.mark.thorough_variants
@for_every_cluster
async def test_an_event_keeps_its_id_after_a_restart(cluster: ClusterUnderTest) -> None:
    observations = await observe_move(cluster)
    once = identities(entries(observations))
    await cluster.restart()
    again = identities(entries([await cluster.look(observations[0].cursor)]))
    assert not [fact for fact, found in again.items() if fact in once and not found <= once[fact]]


@pytest.mark.thorough_variants
@for_every_cluster
async def test_a_change_is_reported_once_with_its_old_and_new_value(cluster: ClusterUnderTest) -> None:
    observations = await observe_move(cluster)
    found = [transition for observation in observations for transition in observation.transitions]
    assert found
    assert len(
        {(observation.at, observation.key, observation.what, observation.after) for observation in found}
    ) == len(found)
    assert all(observation.before != observation.after for observation in found)
    assert {observation.key for observation in found} <= keys(observations[-1])


@pytest.mark.thorough_variants
@for_every_cluster
async def test_a_move_names_its_operation(cluster: ClusterUnderTest) -> None:
    found = [transition for observation in await observe_move(cluster) for transition in observation.transitions]
    moved = [entry.operation for entry in found if entry.key == cluster.move.subject and entry.what == "owner"]
    assert moved[-1:] == ["contract-move"]
