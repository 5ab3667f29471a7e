"""What every backend guarantees for the shutdown and the start of the whole cluster."""

import pytest

from clusters.domain.commands import CLUSTER, StartCluster, StopCluster
from clusters.domain.limits import Refusals
from clusters.domain.operations import Phase
from clusters.domain.states import NodeState
from tests.contract.cluster_under_test import ClusterUnderTest
from tests.contract.parameters import for_every_cluster


@pytest.mark.thorough_variants
@for_every_cluster
async def test_a_cluster_that_was_shut_down_is_observed_and_starts_again(cluster: ClusterUnderTest) -> None:
    await cluster.look()
    await cluster.submit("contract-shutdown", StopCluster())
    assert (await cluster.end("contract-shutdown"))[-1].tasks["contract-shutdown"].phase is Phase.SUCCEEDED
    stopped = await cluster.look()
    assert stopped.state.cluster.has_quorum is False
    assert {node.state for node in stopped.state.nodes()} == {NodeState.DOWN}
    assert not stopped.sources[0].error
    assert not Refusals(stopped.state).reason(StartCluster, CLUSTER)

    await cluster.submit("contract-start", StartCluster())
    assert (await cluster.end("contract-start"))[-1].tasks["contract-start"].phase is Phase.SUCCEEDED
    started = await cluster.look()
    assert started.state.cluster.has_quorum
    assert {node.state for node in started.state.nodes()} == {NodeState.UP}
