"""The steps of a shutdown and a start, their refusals, and what follows after a restart of the console."""

import re

import pytest

from clustermgr.backends.pacemaker.whole_cluster import refusals, runs
from clusters.contract.backend import Question, Refused
from clusters.domain.commands import StartCluster, StopCluster
from clusters.domain.items import Role
from clusters.domain.messages import from_parameter
from clusters.domain.operations import SUCCEEDED, Phase
from clusters.domain.states import RoleState
from tests.backends.pacemaker.recordings import NODES, chosen_view, recorded_view

KEY = "power"


def on_all(call):
    return [f"{node} {call}" for node in NODES]


async def result(cluster, command, key=KEY):
    await cluster.submit(key, command)
    return (await cluster.end(key))[-1].tasks[key]


async def stop_from_outside(cluster):
    for service in ("pacemaker", "corosync"):
        cluster.services.set_all(service, "inactive")
    await cluster.look()


async def test_all_nodes_are_held_then_pacemaker_stops_and_corosync_comes_last(cluster):
    await cluster.submit(KEY, StopCluster())
    assert (await cluster.look()).tasks[KEY].phase is Phase.RUNNING
    assert cluster.services.calls == ["hold", *on_all("stop pacemaker")]
    assert (await cluster.end(KEY))[-1].tasks[KEY] == SUCCEEDED
    assert cluster.services.calls[4:] == on_all("stop corosync")
    assert set(cluster.services.states.values()) == {"inactive"}


async def test_the_standby_expires_and_is_not_in_the_configuration(cluster):
    await cluster.submit(KEY, StopCluster())
    configuration, _, status = cluster.services.hold.partition("<status>")
    assert "standby" not in configuration
    assert len(re.findall('<date_expression [^>]* /></rule><nvpair [^>]*name="standby"', status)) == len(NODES)


@pytest.mark.parametrize(("marked", "paused"), [(True, False), (False, True)])
def test_the_standby_of_a_shutdown_is_no_pause(marked, paused):
    mark = '<transient_attributes><instance_attributes id="m"><nvpair name="console-shutdown" value="k"/>'
    mark = f"{mark}</instance_attributes></transient_attributes>" if marked else ""
    view = chosen_view(
        "healthy",
        monitor=lambda text: text.replace(' standby="false"', ' standby="true"'),
        cib=lambda text: text.replace("</node_state>", f"{mark}</node_state>"),
    ).view
    assert {node.is_paused for node in view.monitor.nodes} == {paused}


@pytest.mark.slow_variants
@pytest.mark.parametrize("observations", range(3))
async def test_a_restarted_console_continues_the_shutdown(cluster, observations):
    await cluster.submit(KEY, StopCluster())
    for _ in range(observations):
        await cluster.pass_time()
        await cluster.look()
    await cluster.restart()
    await cluster.look()
    assert await result(cluster, StopCluster()) == SUCCEEDED
    assert cluster.services.calls == ["hold", *on_all("stop pacemaker"), *on_all("stop corosync")]


async def test_a_cluster_that_was_started_since_is_not_shut_down_again(cluster):
    await cluster.submit(KEY, StopCluster())
    await cluster.pass_time()
    cluster.services.set_all("pacemaker", "active")
    await cluster.restart()
    await cluster.look()
    assert (await result(cluster, StopCluster())).message.code == "started-after-shutdown"
    assert cluster.services.calls == ["hold", *on_all("stop pacemaker")]


async def test_a_member_that_falls_silent_keeps_corosync_running_and_the_result_says_what_remains(cluster, monkeypatch):
    await cluster.submit(KEY, StopCluster())
    await cluster.pass_time()
    cluster.silence("node3")
    assert (await cluster.look()).tasks[KEY].phase is Phase.RUNNING
    monkeypatch.setattr(runs, "PATIENCE_SECONDS", 0)
    task = (await cluster.look()).tasks[KEY]
    (why,) = from_parameter(dict(task.message.params)["why"])
    assert (task.phase, why.code, why.params) == (Phase.FAILED, "pacemaker-may-still-run", (("nodes", "node3"),))
    assert not [call for call in cluster.services.calls if "corosync" in call]


@pytest.mark.parametrize(("command", "verb"), [(StopCluster(), "stop"), (StartCluster(), "start")])
async def test_without_the_right_on_one_node_pacemaker_is_left_alone_on_all(cluster, command, verb):
    if verb == "start":
        await stop_from_outside(cluster)
    cluster.services.denied = {"node2"}
    with pytest.raises(Refused) as refusal:
        await cluster.submit(KEY, command)
    assert dict(refusal.value.message.params) == {
        "nodes": "node2",
        "right": "org.freedesktop.systemd1.manage-units",
        "command": f"pcs cluster {verb} --all",
    }
    assert not [call for call in cluster.services.calls if "corosync" not in call]


@pytest.mark.parametrize("command", [StopCluster(), StartCluster()])
async def test_a_node_that_has_just_fallen_silent_refuses_the_command(cluster, command):
    if command == StartCluster():
        await stop_from_outside(cluster)
    cluster.silence("node3")
    with pytest.raises(Refused, match="unreachable"):
        await cluster.submit(KEY, command)
    assert not [call for call in cluster.services.calls if "corosync" not in call]


@pytest.mark.parametrize(
    ("old", "new", "addressed", "down", "code"),
    [
        ("", "", NODES, (), ""),
        ('managed="true"', 'managed="false"', NODES, (), "shutdown-leaves-roles"),
        ('blocked="false"', 'blocked="true"', NODES, (), "shutdown-leaves-roles"),
        ('unclean="false"', 'unclean="true"', NODES, (), "shutdown-waits-for-fencing"),
        ("", "", NODES[1:], (), "node-address-missing"),
    ],
)
def test_a_shutdown_that_would_leave_something_running_is_refused(old, new, addressed, down, code):
    view = chosen_view("healthy", monitor=lambda text: text.replace(old, new)).view
    assert refusals.shutdown_refusal(view, addressed, down).code == code


def test_a_shutdown_is_refused_while_a_machine_has_no_libvirt():
    assert refusals.shutdown_refusal(recorded_view("healthy"), NODES, ("1",))


def test_a_single_node_is_not_started_without_quorum_while_another_is_missing():
    assert refusals.single_start_refusal("1", recorded_view("partitioned-minority")).code == "start-all-nodes-together"
    assert not refusals.single_start_refusal("1", recorded_view("healthy"))


async def test_corosync_starts_on_all_nodes_before_pacemaker(cluster):
    await stop_from_outside(cluster)
    assert await result(cluster, StartCluster()) == SUCCEEDED
    assert cluster.services.calls == [*on_all("start corosync"), *on_all("start pacemaker")]


def test_a_start_waits_for_its_nodes_and_then_names_the_missing_ones():
    def without_node3(text):
        return re.sub('(<node name="node3"[^>]* online=)"true"', r'\1"false"', text)

    chosen = chosen_view("healthy", monitor=without_node3)
    clock = [0.0]
    start = runs.Start(NODES, lambda: clock[0])
    assert start.in_cluster(chosen).task.phase is Phase.RUNNING
    named = runs.Start(NODES[:2]).in_cluster(chosen).task
    assert (named.phase, named.message.params) == (Phase.SUCCEEDED, (("nodes", "node3"),))
    clock[0] = runs.PATIENCE_SECONDS
    assert start.in_cluster(chosen).task == named
    assert start.in_cluster(chosen_view("partitioned-minority")).task.phase is Phase.FAILED


async def test_the_forecast_stops_every_role(cluster):
    answer = await cluster.backend.ask(Question("forecast", StopCluster()))
    assert {role.state for role in answer.state.all(Role)} == {RoleState.OFFLINE}
    assert (answer.messages, cluster.services.calls) == ((), [])
