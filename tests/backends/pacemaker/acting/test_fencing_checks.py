"""Pacemaker fences a node that has left with an unmanaged resource, as soon as it manages that resource again."""

from dataclasses import replace

import pytest

from clustermgr.backends.pacemaker.acting.maintenance import clean_up, node_start_task, start_refusal
from clustermgr.backends.pacemaker.forecasting import harm_checks
from clustermgr.backends.pacemaker.libvirt.misplaced_machines import MisplacedMachine, last_seen_outside
from clustermgr.backends.pacemaker.observing.queries import NOT_CONNECTED
from clustermgr.backends.pacemaker.state import half_stopped
from clusters.contract.ssh.transport import Finished
from clusters.domain.actions.command_risks import Assessment
from clusters.domain.actions.definition import ActionContext
from clusters.domain.actions.registry import ACTIONS
from clusters.domain.commands import CleanUp, MaintainCluster, MaintainNode, ManageRole, StartNode
from clusters.domain.items import Role
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING
from clusters.domain.operations import SUCCEEDED
from clusters.domain.values.impact import Down
from clusters.domain.verdicts.of_commands import verdict_on
from tests.backends.pacemaker.acting.test_harm_checks import MACHINE, Hosts, being_probed, cib, observed, refused
from tests.backends.pacemaker.pacemaker_programs import (
    JOINED,
    build_cib,
    cluster_state,
    dummy,
    meta,
    needs_pacemaker,
    pairs,
    read_view,
    run_program,
)

pytestmark = needs_pacemaker

LEFT = 'in_ccm="false" crmd="offline" join="down" expected="down"'
ONLY_COROSYNC = 'in_ccm="true" crmd="offline" join="down" expected="down"'
CRASHED = 'in_ccm="true" crmd="offline" join="down" expected="member"'
LOST = 'in_ccm="false" crmd="offline" join="down" expected="member"'
DEVICE = '<primitive id="power" class="stonith" type="fence_dummy"/>'
CLONE = '<clone id="volume-clone">'


def without_node3(state, command):
    """Return a cluster whose volume is still mounted on node3, and which the command makes Pacemaker manage again."""
    is_maintenance = isinstance(command, MaintainCluster)
    options = {"stonith-enabled": "true", "maintenance-mode": str(is_maintenance).lower()}
    unmanaged = "" if is_maintenance else meta("volume-clone", is_managed="false")
    return cib(options=options, states={"node3": state}).replace(CLONE, DEVICE + CLONE + unmanaged)


def hosts(on_node3):
    return Hosts({"node1": {"web"}, "node2": {"db"}, "node3": on_node3}, local=frozenset({"outside"}))


@pytest.mark.slow_variants
@pytest.mark.parametrize("command", [ManageRole("volume-clone", on=True), MaintainCluster(on=False)])
@pytest.mark.parametrize(
    ("on_node3", "reason"),
    [({"outside"}, ("would-fence-machines", "outside")), (None, ("would-fence-unread-node", None)), (set(), None)],
    ids=["a machine runs", "no answer", "empty"],
)
@pytest.mark.parametrize("node3", [ONLY_COROSYNC, LEFT], ids=["only Corosync runs", "both are stopped"])
async def test_a_command_makes_pacemaker_fence_only_an_empty_node(tmp_path, command, node3, on_node3, reason):
    cluster = await observed(without_node3(node3, command), tmp_path, hosts(on_node3))
    assert await refused(cluster, command) == reason


async def test_maintenance_mode_can_end_so_that_a_lost_node_is_fenced(tmp_path):
    command = MaintainCluster(on=False)
    cluster = await observed(without_node3(LOST, command), tmp_path, hosts(None))
    assert await refused(cluster, command) is None


@pytest.mark.slow_variants
@pytest.mark.parametrize("node3", [LOST, CRASHED], ids=["Corosync has crashed", "Pacemaker has crashed"])
async def test_maintenance_mode_does_not_end_while_a_machine_runs_on_an_unclean_node(tmp_path, node3):
    command = MaintainCluster(on=False)
    cluster = await observed(without_node3(node3, command), tmp_path, hosts({"outside"}))
    assert await refused(cluster, command) == ("would-fence-unclean-node", "outside")
    assert not cluster.backend.refusal(StartNode, Key("node", "3"))


@pytest.mark.slow
async def test_a_fencing_that_is_due_anyway_holds_no_command_back(tmp_path):
    command = ManageRole("volume-clone", on=True)
    cluster = await observed(without_node3(LOST, command), tmp_path, hosts({"outside"}))
    assert await refused(cluster, command) is None


@pytest.mark.slow
@pytest.mark.parametrize(
    ("command", "node3", "code"),
    [
        (ManageRole("volume-clone", on=True), LEFT, "would-fence-machines"),
        (ManageRole("volume-clone", on=True), ONLY_COROSYNC, "would-fence-machines"),
        (MaintainCluster(on=False), LEFT, "would-fence-machines"),
        (MaintainCluster(on=False), LOST, "would-fence-unclean-node"),
    ],
)
async def test_the_fencing_is_expected_if_the_scheduler_gives_no_plan(tmp_path, monkeypatch, command, node3, code):
    async def too_slow(*_):
        raise TimeoutError

    cluster = await observed(without_node3(node3, command), tmp_path, hosts({"outside"}))
    monkeypatch.setattr(harm_checks, "plan_commands", too_slow)
    assert await refused(cluster, command) == (code, "outside")


RELEASES = {
    "role": ManageRole("web", on=True),
    "node": MaintainNode("1", on=False),
    "cluster": MaintainCluster(on=False),
}
IN_MAINTENANCE = f'<instance_attributes id="held">{pairs("held", {"maintenance": "true"})}</instance_attributes>'


def with_web_left(node1, holds, has_fencing=True):
    """Return a cluster in which only web runs on node1, and which these settings keep from managing it."""
    options = {"stonith-enabled": str(has_fencing).lower(), "maintenance-mode": str("cluster" in holds).lower()}
    web = dummy("web", meta("web", is_managed="false") if "role" in holds else "", MACHINE)
    nodes = {"node1": IN_MAINTENANCE} if "node" in holds else {}
    return build_cib(web + DEVICE, options=options, nodes=nodes, running=[("web", "node1")], states={"node1": node1})


def is_fenced(text, folder):
    return "Fence (reboot) node1" in run_program(text, folder, "crm_simulate", "--live-check", "--run")


@pytest.mark.slow_variants
@pytest.mark.parametrize("node1", [ONLY_COROSYNC, LEFT, JOINED], ids=["only Corosync runs", "stopped", "healthy"])
@pytest.mark.parametrize("holds", ["role", "node", "cluster", "role node", "node cluster", "cluster role"])
def test_the_verdict_is_no_if_the_scheduler_fences_the_node_at_the_latest_without_corosync(tmp_path, holds, node1):
    ended, *remaining = holds.split()
    in_the_end = LEFT if node1 == ONLY_COROSYNC else node1
    expected = is_fenced(with_web_left(in_the_end, remaining), tmp_path)
    assert expected == (node1 != JOINED and not remaining)
    state = cluster_state(with_web_left(node1, holds.split()), tmp_path)
    assert verdict_on(state, [RELEASES[ended]]).answer == ("no" if expected else "yes")
    effects = Assessment([RELEASES[ended]], state)
    assert [one.down for one in effects.interruptions] == ([Down.POWER_CUT] if expected else [])


@pytest.mark.slow_variants
@pytest.mark.parametrize("node1", [LOST, CRASHED], ids=["Corosync has crashed", "Pacemaker has crashed"])
def test_the_end_of_maintenance_mode_gets_no_yes_with_an_unclean_node(tmp_path, node1):
    assert not is_fenced(with_web_left(node1, ["cluster"]), tmp_path)
    assert is_fenced(with_web_left(node1, []), tmp_path)
    assert verdict_on(cluster_state(with_web_left(node1, ["cluster"]), tmp_path), [RELEASES["cluster"]]).answer == "no"
    assert verdict_on(cluster_state(with_web_left(node1, ["role"]), tmp_path), [RELEASES["role"]]).answer == "unknown"


def test_without_fencing_a_role_of_a_stopped_node_may_start_twice(tmp_path):
    state = cluster_state(with_web_left(LEFT, ["role"], has_fencing=False), tmp_path)
    assert [one.message.code for one in verdict_on(state, [RELEASES["role"]]).missing] == ["left-without-fencing"]


@pytest.mark.slow_variants
@pytest.mark.parametrize(("web_runs_on", "forgets"), [("node1", False), ("node2", True)])
def test_a_clean_up_keeps_the_record_of_a_machine_that_was_left_on_a_stopped_node(tmp_path, web_runs_on, forgets):
    web = dummy("web", meta("web", is_managed="false"), MACHINE)
    options = {"stonith-enabled": "true"}
    text = build_cib(web + DEVICE, options=options, running=[("web", web_runs_on)], states={"node1": LEFT})
    view = read_view(text, tmp_path)
    migration = replace(view.cib.operations["web"][0], node="node1", task="migrate_to")
    view = replace(view, cib=replace(view.cib, operations={"web": (migration, *view.cib.operations["web"])}))
    assert any("--delete-all" in program for program in clean_up(CleanUp("web"), view)) is forgets


@pytest.mark.parametrize("node1", [JOINED, LEFT, ONLY_COROSYNC, LOST, CRASHED])
def test_the_cluster_service_can_be_started_until_the_node_has_joined(tmp_path, node1):
    view = read_view(with_web_left(node1, ["cluster"]), tmp_path)
    has_joined = node1 == JOINED
    assert bool(start_refusal("1", view)) is has_joined
    assert (node_start_task(StartNode("1"), view) is SUCCEEDED) is has_joined


@pytest.mark.slow_variants
@pytest.mark.parametrize(("purpose", "has_ended"), [("stop", False), ("pause", True)])
def test_a_start_waits_until_the_constraint_of_the_stop_is_deleted(tmp_path, purpose, has_ended):
    rule = '<rule id="r" score="-INFINITY"><expression id="e" attribute="#uname" operation="eq" value="node1"/></rule>'
    ban = f'<rsc_location id="console-{purpose}-from-k1" rsc-pattern=".*">{rule}</rsc_location>'
    view = read_view(build_cib(dummy("web"), ban), tmp_path)
    assert (node_start_task(StartNode("1"), view) is SUCCEEDED) is has_ended


@pytest.mark.parametrize(("node1", "has_fencing"), [(LOST, True), (LEFT, False)])
def test_a_node_has_no_warning_while_everything_is_managed(tmp_path, node1, has_fencing):
    view = read_view(with_web_left(node1, [], has_fencing), tmp_path)
    assert not half_stopped.of_node(view.monitor.nodes[0], view)


@pytest.mark.slow_variants
@pytest.mark.parametrize("node1", [ONLY_COROSYNC, LEFT])
def test_the_maintenance_mode_of_a_stopped_node_is_shown_and_its_end_is_refused(tmp_path, node1):
    state = cluster_state(with_web_left(node1, ["node"]), tmp_path)
    action, key = ACTIONS["node-maintenance-off"], Key("node", "1")
    assert action.applies(state, key)
    assert action.check(ActionContext(state), key).code == "fenced-after-node-maintenance"
    assert state.find(Role, "web").information.code == "owner-left-running"


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("command", "is_wanted", "code"),
    [
        (ManageRole("web", on=True), True, "would-start-twice"),
        (MaintainNode("1", on=False), True, "would-start-twice"),
        (MaintainCluster(on=False), True, "would-start-twice"),
        (MaintainNode("2", on=False), True, None),
        (ManageRole("db", on=True), True, None),
        (ManageRole("web", on=True), False, None),
    ],
)
async def test_a_machine_that_was_just_moved_by_hand_is_not_handed_back(tmp_path, command, is_wanted, code):
    web = {"is_managed": "false", "target_role": "Started" if is_wanted else "Stopped"}
    cluster = await observed(cib(web=web), tmp_path, Hosts({"node1": set(), "node2": {"db"}, "node3": {"web"}}))
    assert await refused(cluster, command) == (code and (code, None))


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("on_node3", "reason"), [({"outside"}, ("would-fence-unclean-node", "outside")), (set(), None)]
)
async def test_a_crash_counts_before_the_other_nodes_have_noticed_it(tmp_path, monkeypatch, on_node3, reason):
    command = MaintainCluster(on=False)
    cluster = await observed(without_node3(JOINED, command), tmp_path, hosts(on_node3))
    cluster.nodes[2].answers, cluster.nodes[2].default = {}, Finished(NOT_CONNECTED, "", "")
    monkeypatch.setattr(cluster.nodes[2], "changes", list)  # its query is no change
    assert await refused(cluster, command) == reason


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("node1", "has_fencing", "answering", "is_kept"),
    [(LEFT, True, (), True), (LEFT, True, ("1",), False), (LEFT, False, (), False), (JOINED, True, (), False)],
)
def test_a_machine_is_remembered_on_a_stopped_node_that_falls_silent(tmp_path, node1, has_fencing, answering, is_kept):
    view = read_view(with_web_left(node1, ["role"], has_fencing), tmp_path)
    seen = {name: MisplacedMachine("running-outside", (on,), NOTHING) for name, on in (("web", "1"), ("removed", "1"))}
    assert list(last_seen_outside(seen, answering, view)) == (["web"] if is_kept else [])


async def test_a_machine_that_pacemaker_is_probing_can_be_handed_back(tmp_path):
    cluster = await observed(being_probed(cib(web={"is_managed": "false"})), tmp_path)
    assert await refused(cluster, ManageRole("web", on=True)) is None


async def test_a_stopped_node_probes_nothing_so_its_machine_is_not_handed_back(tmp_path):
    text = being_probed(cib(web={"is_managed": "false"}, states={"node3": LEFT}))
    cluster = await observed(text, tmp_path, Hosts({"node1": set(), "node2": {"db"}, "node3": {"web"}}))
    assert await refused(cluster, ManageRole("web", on=True)) == ("would-start-twice", None)
