"""UPS software stops and starts a cluster while servers are silent, and just after the console has started."""

from dataclasses import replace
from datetime import timedelta

import pytest
from django.utils import timezone

from clusters.contract.backend import MAIN_SOURCE, Observation, Source, stopped_partly
from clusters.domain.commands import StartCluster
from clusters.domain.items import key_of
from clusters.domain.limits import refuse_all, with_limits
from clusters.domain.messages import NOTHING, say
from clusters.domain.states import NodeState
from clusters.ledger import lease, ledger, snapshots
from clusters.ledger.pace import Pace
from clusters.models import Operation
from clusters.models import Source as StoredSource
from tests.support import sample_cluster

ACTIONS = "clusters/ams/actions"
STOPPED = {"state": NodeState.DOWN, "information": say("cluster-service-stopped", node="a node")}
DEAD = {"state": NodeState.DOWN, "information": NOTHING}
UNKNOWN = {"state": NodeState.UNKNOWN, "information": NOTHING}


def observe(cluster, *silent, but=(StartCluster,)):
    """Store what real backends report if the first nodes are silent, and the others say that they are stopped."""
    now = timezone.now()
    state = snapshots.current(cluster.pk).state
    changes = [*silent, *[STOPPED] * (len(state.nodes()) - len(silent))]
    nodes = [replace(node, **change) for node, change in zip(state.nodes(), changes, strict=True)]
    state = state.with_changes((key_of(item), item) for item in (replace(state.cluster, has_quorum=None), *nodes))
    names = [node.name for node in nodes]
    error = stopped_partly(names[len(silent) :], names[: len(silent)])
    sources = Source(MAIN_SOURCE, None, error), *(Source(name, now) for name in names[len(silent) :])
    seen = Observation(sample_cluster.NOON, refuse_all(with_limits(state, ()), error, but), sources=sources)
    term = lease.acquire(cluster.pk, "a-test", now)
    ledger.commit(cluster.pk, term, seen, (), now, Pace())
    lease.release(cluster.pk, term)


def console_was_off():
    StoredSource.objects.update(seen_at=timezone.now() - timedelta(hours=1))


def start(api):
    answer = api.post(f"{ACTIONS}/start-cluster", {})
    return answer.status_code, answer.headers.get("Retry-After"), answer.json().get("code")


def test_a_start_is_to_be_repeated_if_the_console_has_last_seen_the_cluster_running(api):
    console_was_off()
    assert start(api) == (503, "10", "state-is-outdated")


def test_a_cluster_that_is_seen_running_is_already_started(api):
    assert start(api) == (200, None, None)


def test_a_start_is_to_be_repeated_until_a_node_responds(api, cluster):
    observe(cluster, DEAD, but=())
    assert start(api) == (503, "10", "stopped-partly")
    observe(cluster, DEAD)
    console_was_off()
    assert (start(api)[0], Operation.objects.count()) == (503, 0)
    observe(cluster, DEAD)
    assert start(api)[0] == 202


def stop(api, cluster):
    answer = api.post(f"{ACTIONS}/stop-cluster", {"confirm": cluster.name})
    return answer.status_code, answer.json().get("code"), Operation.objects.count()


def test_a_cluster_with_a_dead_node_is_already_stopped_while_the_others_say_so(api, cluster):
    observe(cluster, DEAD)
    assert stop(api, cluster) == (200, None, 0)
    console_was_off()
    assert stop(api, cluster) == (409, "stopped-partly", 0)


def test_half_of_the_nodes_are_enough_to_say_so(api, cluster):
    observe(cluster, DEAD, DEAD, DEAD)
    assert stop(api, cluster) == (200, None, 0)


@pytest.mark.parametrize("silent", [(UNKNOWN,), (DEAD,) * 4])
def test_silent_nodes_that_may_run_the_cluster_are_not_taken_for_stopped(api, cluster, silent):
    observe(cluster, *silent)
    assert stop(api, cluster) == (409, "stopped-partly", 0)
