"""Limited permissions: commands that reach further than their subject do not affect the objects of others."""

from dataclasses import replace

import pytest

from clusters.domain import commands
from clusters.domain.actions.permits import LimitKind, PermitScope
from clusters.domain.actions.registry import ACTIONS
from clusters.domain.affinity import AffinityRule, RuleType
from clusters.domain.items import GroupSet, Role
from clusters.domain.requests.rights import requests
from clusters.domain.requests.rights.action_sets import ActionSet, permit_of, possible_actions
from clusters.domain.states import RoleState, RoleType
from tests.support.small_cluster import VM, WEB, cluster
from vms.domain import commands as machines
from vms.domain.hardware import NetworkAdapter, NewDisk, VirtualDisk
from vms.domain.items import FileType, OfflineAction, StoredFile

OWN, OWN_VM = replace(WEB, tags=("Web",)), replace(VM, tags=("Web",))
DB = replace(WEB, id="db", name="DB-01", owner="N2", state=RoleState.OFFLINE, anti_affinity=("sql",))
DB_VM = replace(VM, id="db", name="DB-01", role="db", owner="N2")
SHARED = (VirtualDisk("a", "shared", path="/v/shared.img"),)
TAG, NODE, WHOLE = PermitScope(LimitKind.TAG, "wEb"), PermitScope(LimitKind.NODE, "N1"), PermitScope(LimitKind.CLUSTER)


def code(command, *items, limit=TAG, action_set=ActionSet.OPERATE, chosen=(), **info):
    state = cluster(OWN, OWN_VM, DB, DB_VM, *items, **{"votes": 3, "votes_present": 3, "votes_needed": 2, **info})
    return requests.refusal(frozenset({permit_of(limit, action_set, chosen)}), command, state, ["WEB", "db"]).code


def setting(**values):
    return machines.SetMachine("web", tuple(values.items()))


def role_setting(**values):
    return commands.SetRole("web", tuple(values.items()))


@pytest.mark.parametrize("tags", ["", "web,db", "Web, DB ", "other"])
@pytest.mark.parametrize("limit", [TAG, WHOLE])
def test_only_operators_add_or_remove_a_tag_that_a_limit_uses(tags, limit):
    assert code(setting(tags=tags), limit=limit, action_set=ActionSet.OPERATE_MACHINES) == "tag-gives-rights"


def test_other_tags_can_be_changed():
    assert not code(setting(tags="WEB, blue"))


@pytest.mark.parametrize(
    "command", [machines.SetOfflineAction("web", OfflineAction.TURN_OFF), setting(offline_action="0")]
)
def test_the_offline_action_is_no_way_to_turn_off(command):
    assert code(command, action_set=ActionSet.OPERATE_MACHINES) == "offline-action-needs-turn-off"
    assert not code(command)


@pytest.mark.parametrize(
    ("command", "refusal"),
    [
        (role_setting(priority="3000"), "priority-needs-cluster"),
        (setting(priority="3000"), "priority-needs-cluster"),
        (role_setting(anti_affinity="own, SQL"), "affects-role-outside-limits"),
        (role_setting(apart_always="sql"), "affects-role-outside-limits"),
        (machines.SetMachine("web", new_disks=(NewDisk("d", path="/v/db.img"),)), "file-needs-cluster"),
        (setting(dvd="/v/db.img"), "file-needs-cluster"),
        (machines.SetMachine("web", macs=(("a", "00:15:5d:00:00:01"),)), "mac-address-needs-cluster"),
        (
            machines.SetMachine("web", new_adapters=(NetworkAdapter("a", mac="00:15:5d:0:0:1"),)),
            "mac-address-needs-cluster",
        ),
    ],
)
def test_settings_that_affect_others_need_the_whole_cluster(command, refusal):
    assert code(command) == refusal
    assert not code(command, limit=WHOLE, action_set=ActionSet.OPERATE_MACHINES)


@pytest.mark.parametrize(
    "command",
    [
        role_setting(priority="2000", anti_affinity="own"),
        machines.SetMachine("web", new_disks=(NewDisk("d", 1024),), new_adapters=(NetworkAdapter("a", "lan"),)),
        setting(dvd="/v/setup.iso"),
        setting(dvd=""),
        machines.CancelMigration("web"),
    ],
)
def test_what_affects_only_the_machine_is_permitted(command):
    assert not code(command, StoredFile("/v/setup.iso", "setup.iso", type=FileType.ISO))


@pytest.mark.parametrize("command", [machines.LiveMigrate("web", "N2"), role_setting(preferred_owners="N3")])
def test_a_machine_that_is_kept_together_with_that_of_others_stays(command):
    rule = AffinityRule("r", "r", RuleType.SAME_NODE, members=("web", "db"))
    assert code(command, rule) == "affects-role-outside-limits"
    assert not code(command, rule, replace(DB, tags=("web",)))
    assert not code(command, replace(rule, rule_type=RuleType.DIFFERENT_NODES))


def test_a_start_does_not_start_the_machines_of_others():
    sets = GroupSet("first", "first", ("db",)), GroupSet("then", "then", ("web",), ("first",))
    assert code(commands.StartRole("web"), *sets) == "affects-role-outside-limits"
    assert not code(commands.StartRole("web"), *sets, replace(DB, state=RoleState.ONLINE))


@pytest.mark.parametrize(
    "command",
    [
        machines.DeleteMachine("web"),
        machines.MoveStorage("web", "v"),
        machines.SetMachine("web", sizes_mb=(("a", "9"),)),
    ],
)
def test_a_disk_that_is_shared_with_others_is_not_changed(command):
    assert code(command, replace(OWN_VM, disks=SHARED), replace(DB_VM, disks=SHARED)) == "affects-role-outside-limits"
    assert not code(command, replace(OWN_VM, disks=SHARED))


@pytest.mark.parametrize("limit", [TAG, NODE, WHOLE, PermitScope(LimitKind.MACHINE, "web")])
@pytest.mark.parametrize(
    "command",
    [
        machines.CreateMachine("web", 1024, 1),
        machines.AddMachine("web"),
        commands.FenceNode("N1"),
        commands.PatchNode("N1"),
    ],
)
def test_new_machines_and_all_else_stay_for_operators(command, limit):
    assert code(command, limit=limit, action_set=ActionSet.CHOSEN, chosen=ACTIONS) == "action-not-permitted"


def test_a_node_is_drained_only_with_a_permission_for_it():
    drain, core = commands.PauseNode("N1", drain=True), Role("core", "Cluster Group", RoleType.CORE, owner="N1")
    assert code(drain) == "action-not-permitted"
    assert code(replace(drain, node="N2"), limit=NODE) == "only-on-node"
    assert not code(drain, core, limit=NODE)
    assert code(commands.StopRole("core"), core, limit=NODE) == "only-on-node"


def test_a_node_that_the_quorum_needs_is_not_stopped():
    assert not code(commands.StopNode("N1"), limit=NODE)
    assert code(commands.StopNode("N1"), limit=NODE, votes_present=2) == "quorum-needs-cluster"


def test_one_command_of_the_form_properties_needs_the_action_of_each_value():
    both, chosen = role_setting(priority="1000", preferred_owners="N2"), ActionSet.CHOSEN
    assert code(both, action_set=chosen, chosen=["set-priority"]) == "action-not-permitted"
    assert not code(both, action_set=chosen, chosen=["set-priority", "set-preferred-owners"])
    assert not code(
        setting(cpus="2", monitor_heartbeat="on"), action_set=chosen, chosen=["set-machine", "set-monitoring"]
    )
    assert code(setting(cpus="2", notes="x"), action_set=chosen, chosen=["set-machine"]) == "action-not-permitted"


def test_a_forced_shutdown_is_not_a_shutdown():
    assert not code(machines.ShutDownMachine("web"), action_set=ActionSet.USE)
    assert code(machines.ShutDownMachine("web", forced=True), action_set=ActionSet.USE) == "action-not-permitted"


def test_each_action_of_machines_can_be_permitted():
    """A new one must be added to the list, and to `reach` if it affects other objects."""
    of_machines = {name for name, action in ACTIONS.items() if "vm" in action.kinds and action.group.name != "BREAK"}
    # These belong to making a machine, or affect another cluster.
    only_for_operators = {
        "clone-machine", "remove-answer-file", "pause-replication", "resume-replication", "resynchronize-replication",
        "start-test-failover", "stop-test-failover",
    }  # fmt: skip
    assert of_machines - possible_actions(LimitKind.NODE) == only_for_operators
