"""What every backend guarantees for commands (clusters/contract/backend.py)."""

import asyncio

import pytest

from clusters.domain.observing.changes import diff
from clusters.domain.operations import ENDINGS, Phase
from tests.contract.cluster_under_test import ClusterUnderTest
from tests.contract.parameters import RESPONSE_TIMEOUT_SECONDS, for_every_cluster


@for_every_cluster
async def test_a_command_is_reported_as_a_task_until_after_its_end(cluster: ClusterUnderTest) -> None:
    await cluster.look()
    await cluster.submit("contract-stop", cluster.stop)
    observations = await cluster.end("contract-stop")
    assert all("contract-stop" in observation.tasks for observation in observations)
    assert observations[-1].tasks["contract-stop"].phase is Phase.SUCCEEDED
    assert (await cluster.look(observations[-1].cursor)).tasks["contract-stop"].phase is Phase.SUCCEEDED


@pytest.mark.thorough_variants
@for_every_cluster
async def test_submitting_does_not_wait_for_the_end(cluster: ClusterUnderTest) -> None:
    await cluster.look()
    async with asyncio.timeout(RESPONSE_TIMEOUT_SECONDS):
        await cluster.submit("contract-move", cluster.move)
        assert (await cluster.look()).tasks["contract-move"].phase not in ENDINGS
    assert (await cluster.end("contract-move"))[-1].tasks["contract-move"].phase is Phase.SUCCEEDED


@pytest.mark.thorough_variants
@for_every_cluster
async def test_progress_is_a_percentage(cluster: ClusterUnderTest) -> None:
    await cluster.look()
    await cluster.submit("contract-move", cluster.move)
    shares = [observation.tasks["contract-move"].progress for observation in await cluster.end("contract-move")]
    assert all(share is None or 0 <= share <= 1 for share in shares)


@pytest.mark.thorough_variants
@for_every_cluster
@pytest.mark.parametrize("which", ["stop", "move"])
async def test_a_command_with_a_known_key_is_not_repeated(cluster: ClusterUnderTest, which: str) -> None:
    command = {"stop": cluster.stop, "move": cluster.move}[which]
    await cluster.look()
    await cluster.submit("contract-twice", command)
    await cluster.look()
    before = cluster.acts()
    await cluster.submit("contract-twice", command)
    await cluster.look()
    assert cluster.acts() == before


@for_every_cluster
async def test_a_finished_command_with_a_known_key_is_not_repeated(cluster: ClusterUnderTest) -> None:
    await cluster.look()
    await cluster.submit("contract-again", cluster.stop)
    await cluster.end("contract-again")
    before = cluster.acts()
    await cluster.submit("contract-again", cluster.stop)
    assert (await cluster.look()).tasks["contract-again"].phase is Phase.SUCCEEDED
    assert cluster.acts() == before


@pytest.mark.thorough_variants
@for_every_cluster
async def test_a_move_continues_after_a_restart_of_the_console(cluster: ClusterUnderTest) -> None:
    await cluster.look()
    await cluster.submit("contract-adopt", cluster.move)
    observation = await cluster.look()
    await cluster.restart()
    assert "contract-adopt" in (await cluster.look(observation.cursor)).tasks
    before = cluster.acts()
    await cluster.submit("contract-adopt", cluster.move)
    await cluster.look()
    assert cluster.acts() == before
    assert (await cluster.end("contract-adopt"))[-1].tasks["contract-adopt"].phase is Phase.SUCCEEDED


@for_every_cluster
async def test_cancelling_an_unknown_key_changes_nothing(cluster: ClusterUnderTest) -> None:
    before = await cluster.look_completely()
    await cluster.backend.cancel("nobody's")
    assert diff(before.state, (await cluster.look(before.cursor)).state) == ()


@for_every_cluster
async def test_cancelling_does_not_wait_for_an_observation(cluster: ClusterUnderTest) -> None:
    await cluster.look()
    cluster.hang()
    running = asyncio.create_task(cluster.look())
    await asyncio.sleep(0)
    async with asyncio.timeout(RESPONSE_TIMEOUT_SECONDS):
        await cluster.backend.cancel("contract-op")
    assert not running.done()
    cluster.mend()
    await asyncio.gather(running, return_exceptions=True)


@for_every_cluster
async def test_a_command_continues_while_somebody_watches_for_changes(cluster: ClusterUnderTest) -> None:
    notifications: list[str] = []
    cluster.backend.watch(lambda: notifications.append("something happened"))
    await cluster.look()
    await cluster.submit("contract-move", cluster.move)
    assert (await cluster.end("contract-move"))[-1].tasks["contract-move"].phase is Phase.SUCCEEDED
