"""What every backend guarantees for observations (clusters/contract/backend.py)."""

import asyncio

import pytest

from clusters.contract.backend import MAIN_SOURCE, Answer, BackendError, Question
from clusters.domain.items import ClusterInfo, Disk, Interface, Network, Node, Resource, Role, VolumeAccess, key_of
from clusters.domain.observing.changes import diff
from tests.contract.cluster_under_test import ClusterUnderTest
from tests.contract.parameters import for_every_cluster, has_text, keys
from vms.domain.items import VirtualMachine

KINDS = {ClusterInfo.kind, Node.kind, Role.kind, Resource.kind, VirtualMachine.kind}


@for_every_cluster
async def test_every_observation_is_complete(cluster: ClusterUnderTest) -> None:
    first = await cluster.look()
    again = await cluster.look(first.cursor)
    assert keys(first) == keys(again)
    assert {key.kind for key in keys(first)} >= KINDS


@for_every_cluster
async def test_observing_an_unchanged_cluster_gives_no_changes(cluster: ClusterUnderTest) -> None:
    first = await cluster.look_completely()
    again = await cluster.look(first.cursor)
    assert diff(first.state, again.state) == ()
    assert (again.log, again.transitions) == ((), ())


@for_every_cluster
async def test_the_time_of_observations_never_decreases(cluster: ClusterUnderTest) -> None:
    first = await cluster.look()
    await cluster.pass_time()
    again = await cluster.look(first.cursor)
    assert again.at >= first.at
    assert first.at.utcoffset() is not None
    assert 0 < again.interval_s <= 60


@for_every_cluster
async def test_every_object_has_its_own_key(cluster: ClusterUnderTest) -> None:
    observation = await cluster.look()
    assert all(key == key_of(item) for key, item in observation.state.items())
    assert all(key.id for key in observation.state)


@for_every_cluster
async def test_every_referenced_object_exists(cluster: ClusterUnderTest) -> None:
    state = (await cluster.look()).state
    nodes, roles = {node.id for node in state.nodes()}, {role.id for role in state.all(Role)}
    networks, disks = {network.id for network in state.all(Network)}, {disk.id for disk in state.all(Disk)}
    assert {place for role in state.all(Role) for place in (role.owner, role.target, role.home)} <= nodes | {""}
    assert {resource.role for resource in state.all(Resource)} <= roles
    assert {vm.role for vm in state.all(VirtualMachine)} <= roles
    assert {(interface.node in nodes, interface.network in networks) for interface in state.all(Interface)} <= {
        (True, True)
    }
    assert {(access.node in nodes, access.disk in disks) for access in state.all(VolumeAccess)} <= {(True, True)}


@for_every_cluster
async def test_keys_are_the_same_after_a_restart_of_the_console(cluster: ClusterUnderTest) -> None:
    before = await cluster.look()
    await cluster.restart()
    assert keys(await cluster.look(before.cursor)) == keys(before)


@pytest.mark.thorough_variants
@for_every_cluster
async def test_every_object_has_a_known_source(cluster: ClusterUnderTest) -> None:
    observation = await cluster.look()
    sources = {source.name: source for source in observation.sources}
    assert MAIN_SOURCE in sources
    assert set(observation.origin.values()) <= set(sources)
    assert set(observation.origin) <= keys(observation)
    assert not [source for source in observation.sources if source.error or source.seen_at is None]


@for_every_cluster
async def test_observations_and_questions_can_run_in_parallel(cluster: ClusterUnderTest) -> None:
    first, _, again, _ = await asyncio.gather(
        cluster.look(), cluster.backend.ask(Question("reach")), cluster.look(), cluster.backend.cancel("nobody's")
    )
    assert keys(first) == keys(again)


@pytest.mark.thorough_variants
@for_every_cluster
@pytest.mark.parametrize("kind", ["forecast", "reach", "nonsense"])
async def test_every_question_has_an_answer_or_a_reason(cluster: ClusterUnderTest, kind: str) -> None:
    before = await cluster.look_completely()
    try:
        answer = await cluster.backend.ask(Question(kind, cluster.stop))
    except BackendError as error:
        answer = Answer((error.message,))
    assert answer.state is not None or answer.messages
    assert all(has_text(message) for message in answer.messages)
    assert diff(before.state, (await cluster.look(before.cursor)).state) == ()


@for_every_cluster
async def test_a_backend_can_be_closed_at_any_time(cluster: ClusterUnderTest) -> None:
    await cluster.backend.close()
    await cluster.backend.close()
    await cluster.restart()
    await cluster.look()
    await cluster.backend.close()
    await cluster.backend.close()
