"""What the backend reports while Pacemaker runs nowhere."""

from dataclasses import replace

import pytest

from clustermgr.backends.pacemaker.whole_cluster.departures import MAX_LATE_SECONDS, Departures
from clustermgr.backends.pacemaker.whole_cluster.outage import Outage
from clustermgr.backends.pacemaker.whole_cluster.services import ServiceStates
from clusters.contract.backend import PARTLY, Unreachable
from clusters.contract.ssh.errors import NotReached, TimedOut
from clusters.domain.commands import CLUSTER, StartCluster, StartNode, StartRole
from clusters.domain.events import narration
from clusters.domain.incidents.conditions.problems import find_problems
from clusters.domain.incidents.lost_quorum import counts_as_stopped
from clusters.domain.items import Node, Resource, Role, key_of
from clusters.domain.keys import Key
from clusters.domain.limits import Refusals
from clusters.domain.messages import say
from clusters.domain.observing.changes import ItemChange
from clusters.domain.states import NodeState, RoleState
from tests.backends.pacemaker import recordings
from tests.backends.pacemaker.recordings import NODES
from tests.contract.recorded_cluster import SIZE

STOPPED = "cluster-service-stopped"
ENDED = Outage(dict.fromkeys(NODES, ServiceStates("inactive", "inactive")), {})


def nodes(seen):
    return [(node.state, node.information.code) for node in seen.state.nodes()]


def left(seen):
    return [entry.subject.id for entry in seen.log if entry.code == 1063]


def statuses(seen):
    return [seen.state.find(Role, name).status for name in ("vm1", "vm2", "vm3")]


async def test_a_stop_from_outside_is_observed_with_an_event_for_each_node(cluster):
    cluster.services.set_all("pacemaker", "deactivating")
    assert say("all-nodes-shutting-down") in (await cluster.look()).state.cluster.remarks
    await cluster.pass_time()
    seen = await cluster.look()
    assert seen.state.cluster.has_quorum is False
    assert [remark.code for remark in seen.state.cluster.remarks] == ["corosync-without-pacemaker"]
    assert not any(source.error for source in seen.sources)
    assert nodes(seen) == [(NodeState.DOWN, STOPPED)] * 3
    assert {(role.state, role.persistent_online) for role in seen.state.all(Role)} == {(RoleState.OFFLINE, True)}
    assert left(seen) == ["1", "2", "3"]
    again = await cluster.look()
    assert again.state is seen.state
    assert left(again) == []


@pytest.mark.slow_variants
@pytest.mark.parametrize(("corosync", "vote", "summary"), [
    ("active", 1, "incident-pacemaker-stopped"), ("inactive", 0, "incident-no-quorum"),
])  # fmt: skip
async def test_corosync_votes_without_pacemaker(cluster, corosync, vote, summary):
    before = (await cluster.look()).state.cluster
    cluster.services.set_all("pacemaker", "failed")
    cluster.services.set_all("corosync", corosync)
    seen = await cluster.look()
    assert seen.state.cluster.votes_present == 3 * vote
    assert [node.current_vote for node in seen.state.nodes()] == [vote] * 3
    assert [problem.summary.code for problem in find_problems(seen.state)] == [summary]
    assert not narration.entries([ItemChange(CLUSTER, before, seen.state.cluster)], seen.at)


def test_each_node_with_corosync_has_one_vote_if_none_are_reported():
    stopped = {**ENDED.stopped, "node2": ServiceStates("inactive", "active")}
    assert Outage(stopped, {}).applied_to(recordings.state("healthy")).cluster.votes_present == 1


async def test_one_node_that_shuts_down_is_no_shutdown_of_all(cluster):
    cluster.services.states["node1", "pacemaker"] = "deactivating"
    assert say("all-nodes-shutting-down") not in (await cluster.look()).state.cluster.remarks


async def test_only_the_start_of_all_nodes_is_possible(cluster):
    cluster.services.set_all("pacemaker", "inactive")
    refusals = Refusals((await cluster.look()).state)
    assert refusals.is_exempt(StartCluster)
    assert refusals.reason(StartNode, Key("node", "1")).code == "start-all-nodes-together"
    assert refusals.reason(StartRole, Key("role", "vm1")).code == "pacemaker-stopped-everywhere"


async def test_libvirt_tells_which_machines_were_saved_and_a_restarted_console_still_knows(cluster):
    for name, detail in (("vm1", "Saved"), ("vm3", "Shutdown")):
        cluster.backend._read_event(f"event 'lifecycle' for domain '{name}': Stopped {detail}")
    cluster.services.set_all("pacemaker", "inactive")
    assert statuses(await cluster.look()) == ["saved", "offline", "off"]
    await cluster.restart()
    assert statuses(await cluster.look()) == ["saved", "offline", "off"]


async def test_a_machine_that_still_runs_is_not_offline_until_it_ends(cluster):
    cluster.services.set_all("pacemaker", "inactive")
    cluster.services.left_running["node2"] = f"Domain: 'vm2'\n{SIZE}"
    role = (await cluster.look()).state.find(Role, "vm2")
    assert (role.state, role.status, role.owner) == (RoleState.UNKNOWN, "running-outside", "2")
    cluster.services.left_running.clear()
    assert (await cluster.look()).state.find(Role, "vm2").state is RoleState.OFFLINE


async def test_after_a_crash_only_libvirt_proves_a_stop(cluster):
    cluster.services.set_all("pacemaker", "failed")
    seen = await cluster.look()
    assert left(seen) == []
    assert {role.id for role in seen.state.all(Role) if role.state is RoleState.OFFLINE} == {"vm1", "vm2", "vm3"}


def test_an_unmanaged_role_is_not_stopped_by_an_orderly_end():
    before = recordings.state("healthy")
    resource = replace(before.find(Resource, "vm1"), locked=True)
    state = ENDED.applied_to(before.with_changes([(key_of(resource), resource)]))
    assert [role.id for role in state.all(Role) if role.state is RoleState.UNKNOWN] == ["vm1"]


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("was_stopped", "node", "role"),
    [(True, NodeState.DOWN, RoleState.OFFLINE), (False, NodeState.UNKNOWN, RoleState.UNKNOWN)],
)
async def test_a_silent_node_leaves_the_quorum_unknown(cluster, was_stopped, node, role):
    cluster.services.set_all("pacemaker", "inactive")
    if was_stopped:
        await cluster.look()
    cluster.silence("node3")
    seen = await cluster.look()
    assert seen.state.cluster.has_quorum is None
    assert PARTLY in seen.sources[0].error.params
    assert counts_as_stopped(seen.state) is was_stopped
    assert {source.name for source in seen.sources if source.seen_at and not source.error} >= {"node1", "node2"}
    assert nodes(seen) == [(NodeState.DOWN, STOPPED)] * 2 + [(node, "unreachable")]
    assert {one.state for one in seen.state.all(Role)} == {role}
    assert not Refusals(seen.state).reason(StartCluster, CLUSTER)


async def test_nodes_that_were_silent_have_not_left_in_order(cluster):
    cluster.silence(*NODES)
    with pytest.raises(Unreachable):
        await cluster.look()
    cluster.services.set_all("pacemaker", "inactive")
    cluster.mend()
    assert left(await cluster.look()) == []


@pytest.mark.parametrize(("why", "events"), [("node-left", [1063]), (STOPPED, [1063]), ("node-fenced", [])])
def test_the_running_cluster_tells_how_a_silent_node_has_left(why, events):
    departures = Departures()
    before = recordings.state("healthy")
    at = recordings.recorded_view("healthy").monitor.at
    node = replace(before.find(Node, "1"), state=NodeState.DOWN, information=say(why))
    after = before.with_changes([(key_of(node), node)])

    def codes(state):
        departures.notice_silence({"node1": NotReached("node1")})
        return [entry.code for entry in departures.events_of_running_cluster(state, NODES[1:], (), at)]

    assert [codes(before), codes(after), codes(after)] == [[], events, []]


async def test_a_restarted_console_has_not_seen_them_leave(cluster):
    cluster.services.set_all("pacemaker", "inactive")
    await cluster.restart()
    seen = await cluster.look()
    assert (nodes(seen), left(seen)) == ([(NodeState.DOWN, STOPPED)] * 3, [])


@pytest.mark.parametrize(("late_s", "count"), [(MAX_LATE_SECONDS, 3), (MAX_LATE_SECONDS + 1, 2)])
def test_a_late_answer_is_no_silence(late_s, count):
    clock = [0.0]
    departures = Departures(lambda: clock[0])
    state = recordings.state("healthy")
    at = recordings.recorded_view("healthy").monitor.at
    departures.events(state, NODES, (), at)
    departures.notice_silence({"node1": TimedOut("node1", program="", seconds="2")})
    clock[0] = late_s
    departures.notice_silence({})
    assert len(departures.events(ENDED.applied_to(state), (), NODES, at)) == count
