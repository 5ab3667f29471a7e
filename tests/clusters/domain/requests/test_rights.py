"""What the ready sets of actions contain, and what a command needs besides its own action."""

from dataclasses import replace

import pytest

from clusters.domain import commands
from clusters.domain.actions.definition import Tier
from clusters.domain.actions.permits import LimitKind, PermitScope
from clusters.domain.affinity import AffinityRule, RuleType
from clusters.domain.commands import MoveRole, SetResource, SetRole, ShutDownNode, StartRole, StopNode
from clusters.domain.items import GroupSet, Resource, Role
from clusters.domain.requests.rights import reach
from clusters.domain.requests.rights.action_sets import ActionSet, actions_of, permit_of, possible_actions
from clusters.domain.requests.rights.requests import refusal
from clusters.domain.states import NodeState, RoleState, RoleType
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
    """An action that leaves a set is taken from the stored rights, too."""
    assert actions_of(ActionSet.USE, LimitKind.MACHINE) == {"open-screen", "start-role", "shut-down", "restart-machine"}
    of_resources = {"bring-online", "take-offline", "set-possible-owners", "set-policies", "set-resource-failures"}
    assert {*of_resources, "acknowledge"} <= possible_actions(LimitKind.MACHINE)
    assert possible_actions(LimitKind.NODE) - possible_actions(LimitKind.MACHINE) == {
        "pause", "pause-drain", "resume", "resume-fail-back", "start-node", "stop-node", "shut-down-node",
        "restart-node", "node-maintenance-on", "node-maintenance-off", "start-storage-maintenance",
        "end-storage-maintenance", "stop-role", "move-role", "move-role-best",
    }  # fmt: skip


def test_a_move_to_a_chosen_node_includes_that_to_the_best_one():
    assert actions_of(ActionSet.CHOSEN, LimitKind.NODE, ["move-role"]) == {"move-role", "move-role-best"}


def test_only_who_may_restart_a_node_may_silence_it():
    assert actions_of(ActionSet.CHOSEN, LimitKind.NODE, ["restart-node"]) == {"restart-node", "silence-alerts"}
    assert actions_of(ActionSet.CHOSEN, LimitKind.NODE, ["silence-alerts"]) == set()
    assert "silence-alerts" not in actions_of(ActionSet.OPERATE, LimitKind.TAG)


def test_the_sets_for_machines_destroy_nothing_and_reach_no_other_roles():
    for action_set in (ActionSet.USE, ActionSet.OPERATE_MACHINES):
        permit = permit_of(MACHINE, action_set)
        assert (permit.only_machines, permit.may_destroy) == (True, False)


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
