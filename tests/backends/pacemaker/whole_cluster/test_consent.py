"""A start needs the consent to the fencing of each silent node."""

import pytest

from clusters.contract.backend import Refused
from clusters.domain.actions.command_risks import Assessment
from clusters.domain.commands import StartCluster


async def stopped_state(cluster, *silent):
    for service in ("pacemaker", "corosync"):
        cluster.services.set_all(service, "inactive")
    await cluster.look()
    cluster.silence(*silent)
    return (await cluster.look()).state


async def test_a_node_that_fell_silent_after_the_dialog_refuses_the_start(cluster):
    confirmed = Assessment([StartCluster()], await stopped_state(cluster)).impact
    await stopped_state(cluster, "node3")
    with pytest.raises(Refused, match="more-than-confirmed"):
        await cluster.backend.submit("start", StartCluster(), confirmed)
    assert cluster.services.calls == []


async def test_the_others_start_if_its_fencing_was_confirmed(cluster):
    confirmed = Assessment([StartCluster()], await stopped_state(cluster, "node3")).impact
    await cluster.backend.submit("start", StartCluster(), confirmed)
    assert cluster.services.calls[2:] == ["node1 start pacemaker", "node2 start pacemaker"]
