"""What every backend guarantees if a cluster or a part of it does not respond: no data is lost, and there is a
reason."""

import asyncio

import pytest

from clusters.contract.backend import Answer, BackendError, Question
from tests.contract import pacemaker_cluster
from tests.contract.cluster_under_test import ClusterUnderTest, ClusterWithSources
from tests.contract.parameters import RESPONSE_TIMEOUT_SECONDS, for_every_failure, has_text, keys, with_several_sources


@pytest.mark.thorough_variants
@with_several_sources
async def test_data_of_an_unreachable_source_is_kept(cluster: ClusterWithSources) -> None:
    before = await cluster.look()
    interrupted = cluster.interrupt_source()
    observation = await cluster.look(before.cursor)
    assert keys(observation) == keys(before)
    assert {source.name for source in observation.sources if source.error} == interrupted
    assert all(has_text(source.error) for source in observation.sources if source.error)


@pytest.mark.thorough_variants
@with_several_sources
async def test_an_unreachable_source_has_the_time_of_its_last_response(cluster: ClusterWithSources) -> None:
    ages = {source.name: source.seen_at for source in (await cluster.look()).sources}
    interrupted = cluster.interrupt_source()
    for source in (await cluster.look()).sources:
        assert (source.seen_at == ages[source.name]) is (source.name in interrupted), source.name


@pytest.mark.thorough_variants
@for_every_failure
async def test_an_unreachable_cluster_is_reported_in_time_with_a_reason(
    cluster: ClusterUnderTest, failure: str
) -> None:
    cluster.failures[failure]()
    async with asyncio.timeout(RESPONSE_TIMEOUT_SECONDS):
        with pytest.raises(BackendError) as caught:
            await cluster.look()
    assert has_text(caught.value.message)


@pytest.mark.thorough_variants
@for_every_failure
async def test_observations_continue_when_the_cluster_responds_again(cluster: ClusterUnderTest, failure: str) -> None:
    before = await cluster.look()
    cluster.failures[failure]()
    with pytest.raises(BackendError):
        await cluster.look(before.cursor)
    cluster.mend()
    assert keys(await cluster.recover(before.cursor)) == keys(before)


@pytest.mark.thorough_variants
@for_every_failure
async def test_an_unreachable_cluster_raises_only_backend_errors(
    cluster: ClusterUnderTest, failure: str, monkeypatch: pytest.MonkeyPatch
) -> None:
    monkeypatch.setattr(pacemaker_cluster, "MAX_WAIT_SECONDS", 1.0)
    await cluster.look()
    cluster.failures[failure]()
    calls = (
        cluster.submit("contract-op", cluster.stop), cluster.backend.cancel("contract-op"),
        cluster.backend.ask(Question("reach")), cluster.backend.ask(Question("forecast", cluster.stop)),
    )  # fmt: skip
    for found in await asyncio.gather(*calls, return_exceptions=True):
        assert found is None or isinstance(found, Answer | BackendError), repr(found)
