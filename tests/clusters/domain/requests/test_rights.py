"""What the ready sets of actions contain, and what a command needs besides its own action."""

from dataclasses import replace

import pytest

from clusters.domain import commands
from clusters.domain.actions.definition import Tier
from clusters.domain.actions.permits import LimitKind, PermitScope
from clusters.domain.actions.registry import ACTIONS
from clusters.domain.affinity import AffinityRule, RuleType
from clusters.domain.commands import MoveRole, SetResource, SetRole, ShutDownNode, StartRole, StopNode
from clusters.domain.items import GroupSet, Resource, Role
from clusters.domain.requests.rights import action_sets, reach
from clusters.domain.requests.rights.action_sets import ActionSet, actions_of, permit_of, possible_actions
from clusters.domain.requests.rights.requests import refusal
from clusters.domain.states import NodeState, RoleState, RoleType
from clusters.domain.values.releases import PRESENT, Release, release_from
from tests.clusters.domain.verdicts.small_cluster import PACEMAKER, WEB, cluster, node
from vms.domain.commands import SetMachine

MACHINE = PermitScope(LimitKind.MACHINE, "web")
DB = replace(WEB, id="db", name="db", owner="N2", state=RoleState.OFFLINE)
PART = Resource("part", "part", "web")
CORE = Role("core", "core", RoleType.CORE, owner="N1")
AFTER_DB = GroupSet("late", "late", ("web",), ("early",)), GroupSet("early", "early", ("db", "gone"))
TOGETHER = AffinityRule("pair", "pair", RuleType.SAME_NODE, members=("web", "db", "gone"))
LAST_VOTES = replace(PACEMAKER, votes_present=2), node("N3", state=NodeState.DOWN, current_vote=0)


def test_the_ready_sets_keep_their_actions():
    """Stored rights name these sets, so a change would give or take powers."""
    assert actions_of(ActionSet.USE, LimitKind.MACHINE, (), Release.V1_5) == {"open-screen", "start-role", "shut-down"}
    of_resources = {"bring-online", "take-offline", "set-possible-owners", "set-policies", "set-resource-failures"}
    assert {*of_resources, "acknowledge"} <= possible_actions(LimitKind.MACHINE)
    assert possible_actions(LimitKind.NODE) - possible_actions(LimitKind.MACHINE) == {
        "pause", "pause-drain", "resume", "resume-fail-back", "start-node", "stop-node", "shut-down-node",
        "restart-node", "node-maintenance-on", "node-maintenance-off", "start-storage-maintenance",
        "end-storage-maintenance", "stop-role", "move-role", "move-role-best",
    }  # fmt: skip


def test_a_move_to_a_chosen_node_includes_that_to_the_best_one():
    assert actions_of(ActionSet.CHOSEN, LimitKind.NODE, ["move-role"]) == {"move-role", "move-role-best"}


def test_a_right_keeps_the_powers_of_the_version_that_gave_it():
    old, new = (permit_of(MACHINE, ActionSet.OPERATE_MACHINES, (), release) for release in (Release.V1_2, PRESENT))
    assert (old.may_destroy, new.may_destroy) == (True, False)
    assert old.actions - new.actions
    assert {ACTIONS[action].since for action in old.actions & ACTIONS.keys()} == {Release.V1_2}
    assert permit_of(MACHINE, ActionSet.USE).only_machines
    assert (release_from(102), release_from(999)) == (Release.V1_2, PRESENT)


@pytest.mark.parametrize("action_set", [ActionSet.OPERATE_MACHINES, ActionSet.OPERATE])
def test_an_older_right_lacks_an_action_that_a_later_version_adds_to_its_set(monkeypatch, action_set):
    monkeypatch.setattr(action_sets, "ACTIONS", ACTIONS | {"clean-up": replace(ACTIONS["clean-up"], since=PRESENT)})
    old, new = (actions_of(action_set, LimitKind.MACHINE, (), release) for release in (Release.V1_3, PRESENT))
    later = {name for name, action in action_sets.ACTIONS.items() if action.since > Release.V1_3}
    assert "clean-up" in new - old
    assert old == new - later


@pytest.mark.parametrize(
    ("parts", "command", "expected"),
    [
        ([CORE], commands.PauseNode("N1"), ["role/web"]),
        ([CORE, replace(PART, role="core")], commands.TakeOffline("part"), ["role/core"]),
        ([], commands.RepairDisk("vol", "web"), ["disk/web"]),
        ([DB, *AFTER_DB], StartRole("web"), ["role/db"]),
        ([DB, PART, *AFTER_DB], commands.BringOnline("part"), ["role/web", "role/db"]),
        ([DB, *AFTER_DB], commands.StopRole("web"), []),
        ([], StartRole("gone"), []),
        ([TOGETHER], MoveRole("gone"), []),
        ([DB, TOGETHER], MoveRole("web"), ["role/db", "role/web"]),
        ([DB, replace(TOGETHER, members=("db",))], MoveRole("web"), []),
        ([DB, PART, TOGETHER], SetResource("part", (("possible_owners", "N1"),)), ["role/web", "role/db", "role/web"]),
        ([DB, TOGETHER], SetRole("web", (("failback", "on"),)), []),
        ([replace(DB, apart_always=("SQL",))], SetRole("web", (("anti_affinity", "sql"),)), ["role/db"]),
        ([], SetRole("web", (("priority", "high"),)), ["cluster/self"]),
        ([], SetRole("gone", (("priority", "3000"),)), []),
        ([replace(WEB, priority=1000)], SetRole("web", (("priority", "2000"),)), []),
        (LAST_VOTES, ShutDownNode("N2"), ["cluster/self"]),
        (LAST_VOTES, commands.PauseNode("N2"), []),
        ([replace(PACEMAKER, votes_present=1, has_quorum=False)], StopNode("N2"), []),
        ([], StopNode("N2", stops_cluster=True), ["cluster/self"]),
        ([], ShutDownNode("N2", stop_other_machines=True), ["cluster/self"]),
        ([], ShutDownNode("N2"), []),
    ],
)
def test_a_command_needs_the_right_for_each_object_that_it_affects(parts, command, expected):
    assert [str(need.key) for need in reach.needs(command, cluster(*parts))] == expected


def test_a_reason_names_the_role_that_is_affected():
    assert [need.why.code for need in reach.needs(commands.PauseNode("N1"), cluster())] == [
        "affects-role-outside-limits"
    ]


def test_a_command_that_changes_more_than_values_needs_the_action_for_all_of_it():
    command = SetMachine("web", (("monitor_heartbeat", "0"),))
    assert not refusal(chosen("set-monitoring"), command, cluster())
    command = replace(command, detached_disks=("d",))
    assert refusal(chosen("set-monitoring"), command, cluster()).code == "action-not-permitted"


def chosen(*actions, limit=MACHINE):
    return frozenset({permit_of(limit, ActionSet.CHOSEN, actions)})


@pytest.mark.parametrize(
    ("rights", "command", "code"),
    [
        (Tier.READER, StartRole("web"), "needs-operator"),
        (Tier.OPERATOR, StartRole("web"), ""),
        (chosen("set-priority"), SetRole("web", (("priority", "1000"),)), ""),
        (chosen("set-priority"), SetRole("web", (("priority", "1000"), ("failback", "on"))), "action-not-permitted"),
        (chosen("set-failures"), SetRole("web", (("failover_threshold", "3"),)), ""),
        (chosen("set-resource-failures"), SetRole("web", (("failover_threshold", "3"),)), "action-not-permitted"),
        (chosen("set-failures"), SetRole("db", (("failover_threshold", "3"),)), "only-for-machine"),
        (
            chosen("set-policies", "set-possible-owners"),
            SetResource("part", (("possible_owners", "N1"), ("restart_action", "0"))),
            "",
        ),
    ],
)
def test_each_changed_value_needs_an_action_of_its_own_kind_of_object(rights, command, code):
    assert refusal(rights, command, cluster(DB, PART)).code == code
