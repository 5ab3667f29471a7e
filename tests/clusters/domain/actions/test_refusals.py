"""Which actions are refused with which reason, and what an action says about its consequences."""

from dataclasses import replace

import pytest

from clusters.domain.actions.registry import ACTIONS, consequences
from clusters.domain.editing.quorum_settings import witness_disk
from clusters.domain.items import ActiveFault, Disk, Node, Resource, Role
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, say
from clusters.domain.state import State
from clusters.domain.states import DiskState, DiskUse, DrainState, NodeState, ResourceState, RoleState
from clusters.domain.values.traits import Trait
from tests.support.small_cluster import FILES, N1, N2, N3, VM, WEB, cluster, node, refusal
from vms.domain.items import Heartbeat, MigrationState, OfflineAction, Power

# --- nodes ---


@pytest.mark.parametrize(
    ("action", "given", "reason"),
    [
        ("pause", node(paused=True), "already-paused"),
        ("pause", node(NodeState.DOWN), "node-down"),
        ("pause-drain", node(NodeState.PAUSED, paused=True), ""),
        ("pause-drain", node(NodeState.PAUSED, paused=True, drain=DrainState.DRAINED), "already-drained"),
        ("pause-drain", node(NodeState.PAUSED, paused=True, drain=DrainState.DRAINING), "drain-running"),
        ("pause-drain", node(NodeState.PAUSED, paused=True, drain=DrainState.FAILED), ""),
        ("resume", node(), "not-paused"),
        ("resume-fail-back", node(NodeState.PAUSED, paused=True), ""),
        ("start-node", node(), "already-started"),
        ("start-node", node(NodeState.DOWN), ""),
        ("start-node", node(NodeState.QUARANTINED), "node-quarantined"),
        ("clear-quarantine", node(NodeState.QUARANTINED), ""),
        ("clear-quarantine", node(), "not-quarantined"),
        ("stop-node", node(), ""),
        ("stop-node", node(NodeState.DOWN), "already-stopped"),
        ("force-quorum", node(), "already-started"),
        ("force-quorum", node(NodeState.DOWN), "already-quorum"),
        ("evict", node(NodeState.DOWN), ""),
    ],
)  # fmt: skip
def test_actions_on_a_node_are_allowed_or_refused_with_a_reason(action: str, given: Node, reason: str) -> None:
    assert refusal(action, cluster(given), "node", "N1").code == reason


def test_quorum_can_be_forced_only_in_a_stopped_cluster() -> None:
    assert refusal("force-quorum", cluster(node(NodeState.DOWN), has_quorum=False), "node", "N1") == NOTHING


@pytest.mark.parametrize("action", ["start-node", "force-quorum"])
def test_actions_on_a_node_without_power_are_refused(action: str) -> None:
    state = cluster(node(NodeState.DOWN), ActiveFault("power:N1", "power", "power", "N1"), has_quorum=False)
    assert refusal(action, state, "node", "N1") == say("node-has-no-power", node="N1")


def test_windows_server_2008_r2_cannot_drain() -> None:
    assert (
        refusal("pause-drain", cluster(profile="2008R2", traits=(Trait.SIMULATED,)), "node", "N1").code
        == "drain-not-in-version"
    )


@pytest.mark.parametrize("action", ["save", "shut-down", "turn-off", "stop-machine", "live-migrate"])
def test_actions_on_machines_need_quorum(action: str) -> None:
    assert refusal(action, cluster(has_quorum=False), "role", "web") == say("no-quorum")


def test_a_role_that_is_starting_or_stopping_cannot_be_moved() -> None:
    state = cluster(replace(FILES, state=RoleState.PENDING, status="starting"))
    assert refusal("move-role", state, "role", "fs") == say("busy", doing="starting")


def test_a_drain_needs_another_node() -> None:
    alone = cluster(replace(N2, state=NodeState.DOWN), replace(N3, paused=True, state=NodeState.PAUSED))
    assert refusal("pause-drain", alone, "node", "N1") == say("no-other-node-up")


def test_the_last_node_cannot_be_evicted() -> None:
    assert refusal("evict", State.of([N1]), "node", "N1") == say("last-node")


def test_a_drain_says_how_many_roles_move() -> None:
    messages = consequences(ACTIONS["pause-drain"], cluster(), [Key("node", "N1")])
    assert say("drain-moves-roles", count=2) in messages


def test_a_drain_of_two_nodes_counts_all_their_roles() -> None:
    stopped = Role("idle", "idle", state=RoleState.OFFLINE, owner="N2")
    state = cluster(stopped)
    messages = consequences(ACTIONS["pause-drain"], state, [Key("node", "N1"), Key("node", "N2")])
    owned = sum(role.owner in ("N1", "N2") for role in state.all(Role))
    assert [message for message in messages if message.code == "drain-moves-roles"] == [
        say("drain-moves-roles", count=owned)
    ]


# --- roles and machines ---


@pytest.mark.parametrize("action", ["live-migrate", "quick-migrate"])
def test_roles_of_a_failed_node_cannot_be_migrated(action: str) -> None:  # F04, F09
    state = cluster(node(NodeState.DOWN))
    assert refusal(action, state, "role", "web") == say("node-down-planned-only", node="HV01")


@pytest.mark.parametrize("action", ["live-migrate", "quick-migrate", "move-machine"])
def test_a_moving_role_cannot_be_moved(action: str) -> None:
    moving = cluster(replace(WEB, status="live-migrating", target="N2"))
    assert refusal(action, moving, "role", "web") == say("already-moving", target="N2")


def test_a_machine_that_is_off_can_be_moved() -> None:  # P25
    off = cluster(replace(WEB, state=RoleState.OFFLINE, status="off"), replace(VM, power=Power.OFF))
    assert refusal("live-migrate", off, "role", "web") == NOTHING


def test_a_machine_that_is_being_saved_cannot_be_migrated() -> None:
    state = cluster(replace(VM, power=Power.SAVING))
    assert refusal("live-migrate", state, "role", "web") == say("busy", doing="saving")


def test_a_move_without_any_possible_owner_is_refused() -> None:  # P17, P18
    state = cluster(Resource("r", "r", "web", possible_owners=("N1",)))
    assert refusal("live-migrate", state, "role", "web") == say("no-possible-owner")


@pytest.mark.parametrize(
    ("state", "status", "reason"),
    [
        (MigrationState.TRANSFER, "live-migrating", ""), (MigrationState.SETUP, "live-migrating", ""),
        (MigrationState.NONE, "queued", ""), (MigrationState.MOVE, "live-migrating", "too-late-to-cancel"),
        (MigrationState.NONE, "running", "not-migrating"),
    ],
)  # fmt: skip
def test_a_migration_can_be_cancelled_until_its_last_phase(state: MigrationState, status: str, reason: str) -> None:
    given = cluster(replace(WEB, status=status), replace(VM, migration=state))  # D03, D04
    assert refusal("cancel-migration", given, "role", "web").code == reason


def test_a_shutdown_needs_the_integration_service() -> None:
    assert refusal("shut-down", cluster(replace(VM, guest_shutdown=False)), "role", "web") == say(
        "no-shutdown-component"
    )


def test_refreshing_needs_a_changed_configuration() -> None:  # F21
    assert refusal("refresh-configuration", cluster(), "role", "web") == say("configuration-up-to-date")
    changed = cluster(replace(VM, drift=(("memory_mb", "8192"),)))
    assert refusal("refresh-configuration", changed, "role", "web") == NOTHING


def test_only_a_critical_machine_can_be_reset() -> None:
    assert refusal("reset-monitored", cluster(), "role", "web") == say("not-critical")
    critical = cluster(replace(VM, heartbeat=Heartbeat.APPLICATION_CRITICAL))
    assert refusal("reset-monitored", critical, "role", "web") == NOTHING


def test_a_move_names_the_offline_action_and_possible_data_loss() -> None:  # F13
    off = cluster(replace(VM, offline_action=OfflineAction.TURN_OFF))
    messages = consequences(ACTIONS["move-machine"], off, [Key("role", "web")])
    assert messages[0] == say("offline-action-runs", action="turn_off")
    assert say("loses-data-like-power-cut") in messages


def test_a_live_migration_says_if_a_disk_changes_its_owner() -> None:  # F03
    shared = cluster(Disk("d", "d", use=DiskUse.SHARED_VOLUME), replace(VM, disk="d"))
    own = cluster(Disk("d", "d", use=DiskUse.ROLE), replace(VM, disk="d"))
    keys = [Key("role", "web")]
    assert say("connections-stay-open") in consequences(ACTIONS["live-migrate"], shared, keys)
    assert say("disk-changes-owner") in consequences(ACTIONS["live-migrate"], own, keys)


def test_a_start_needs_quorum() -> None:
    stopped = cluster(replace(WEB, state=RoleState.OFFLINE), has_quorum=False)
    assert refusal("start-role", stopped, "role", "web") == say("no-quorum")


def test_nothing_can_be_brought_online_on_a_paused_node() -> None:  # D08
    paused = cluster(
        node(NodeState.PAUSED, paused=True), Resource("r", "r", "fs"), replace(FILES, state=RoleState.OFFLINE)
    )
    for action, kind, name in (("bring-online", "resource", "r"), ("start-role", "role", "fs")):
        assert refusal(action, paused, kind, name) == say("node-paused-no-online", node="HV01")


def test_a_role_of_a_paused_node_starts_if_the_cluster_chooses_another_one() -> None:
    items = (node(NodeState.PAUSED, paused=True), replace(FILES, state=RoleState.FAILED))
    assert refusal("start-role", cluster(*items, traits=(Trait.PLACES_CONTINUOUSLY,)), "role", "fs") == NOTHING


# --- resources, disks, cluster ---


def test_a_resource_comes_online_only_on_the_node_of_its_role() -> None:
    items = (Resource("r", "r", "fs"), node(NodeState.DOWN))
    assert refusal("bring-online", cluster(*items), "resource", "r") == say("node-down")
    assert refusal("bring-online", cluster(*items, traits=(Trait.PLACES_CONTINUOUSLY,)), "resource", "r") == NOTHING


def test_taking_a_resource_offline_names_dependent_resources() -> None:
    chain = [Resource("ip", "IP", "fs"), Resource("nn", "Name", "fs", depends_on=("ip",)),
             Resource("sh", "Share", "fs", depends_on=("nn",))]  # fmt: skip
    messages = consequences(ACTIONS["take-offline"], cluster(*chain), [Key("resource", "ip")])
    assert messages == (say("dependents-go-offline", names="Name, Share"),)


@pytest.mark.parametrize(
    ("action", "state", "reason"),
    [
        ("bring-online", ResourceState.ONLINE, "already-online"), ("bring-online", ResourceState.FAILED, ""),
        ("take-offline", ResourceState.OFFLINE, "already-offline"), ("simulate-failure", ResourceState.ONLINE, ""),
        ("simulate-failure", ResourceState.OFFLINE, "not-online"),
    ],
)  # fmt: skip
def test_actions_on_a_resource_are_allowed_or_refused_with_a_reason(
    action: str, state: ResourceState, reason: str
) -> None:
    assert refusal(action, cluster(Resource("r", "r", "fs", state=state)), "resource", "r").code == reason


def test_a_locked_resource_cannot_be_taken_offline() -> None:
    locked = Resource("r", "r", "fs", state=ResourceState.ONLINE, locked=True)
    assert refusal("take-offline", cluster(locked), "resource", "r") == say("resource-locked")


@pytest.mark.parametrize(
    ("action", "disk", "reason"),
    [
        ("maintenance-on", Disk("d", "d", use=DiskUse.WITNESS), "witness-no-maintenance"),
        ("maintenance-on", Disk("d", "d", use=DiskUse.SHARED_VOLUME), ""),
        ("maintenance-off", Disk("d", "d"), "not-in-maintenance"),
        ("share-disk", Disk("d", "d", use=DiskUse.AVAILABLE), ""),
        ("share-disk", Disk("d", "d", use=DiskUse.WITNESS), "disk-is-witness"),
        ("share-disk", Disk("d", "d", use=DiskUse.ROLE, role="fs"), "disk-belongs-to-role"),
        ("move-disk", Disk("d", "d", use=DiskUse.ROLE, role="fs"), "disk-belongs-to-role"),
        ("unshare-disk", Disk("d", "d"), "not-a-shared-volume"),
        ("redirect-on", Disk("d", "d", DiskState.REDIRECTED, DiskUse.SHARED_VOLUME), "already-redirected"),
        ("redirect-off", Disk("d", "d", use=DiskUse.SHARED_VOLUME), "not-redirected"),
    ],
)
def test_actions_on_a_disk_are_allowed_or_refused_with_a_reason(action: str, disk: Disk, reason: str) -> None:  # Q16
    assert refusal(action, cluster(disk), "disk", "d").code == reason


def test_maintenance_of_a_shared_volume_warns_about_its_machines() -> None:  # C03, C04
    shared, plain = Disk("d", "d", use=DiskUse.SHARED_VOLUME), Disk("d", "d", use=DiskUse.ROLE)
    messages = [
        consequences(ACTIONS["maintenance-on"], cluster(disk), [Key("disk", "d")])[0] for disk in (shared, plain)
    ]
    assert messages == [say("maintenance-dependents-offline"), say("maintenance-dependents-stay")]


def test_a_shared_volume_cannot_be_the_witness() -> None:  # Q15
    state = cluster(Disk("d", "CSV 1", use=DiskUse.SHARED_VOLUME), Disk("q", "Q"))
    assert witness_disk(state, "d") == say("csv-cannot-be-witness", disk="CSV 1")
    assert witness_disk(state, "q") == NOTHING


def test_a_running_cluster_cannot_be_started() -> None:
    assert refusal("start-cluster", cluster(), "cluster", "self") == say("all-nodes-started")
    assert refusal("stop-cluster", cluster(), "cluster", "self") == NOTHING
