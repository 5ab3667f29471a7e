"""The registry of actions: complete, in the order of the menus, with the same refusals for pages, menus and bulk
actions."""

from dataclasses import replace

import pytest

from clusters.domain.actions.definition import Group, Risk, Tier
from clusters.domain.actions.faults import FAULT_DEFINITIONS
from clusters.domain.actions.registry import (
    ACTIONS,
    break_panel,
    by_name,
    check_action,
    command,
    consequences,
    menu,
    spec_of,
)
from clusters.domain.commands import COMMANDS, ClearFault, PatchNode, PauseNode, SetResource, SetRole, SetWitness
from clusters.domain.faults import FaultType
from clusters.domain.items import ActiveFault, Disk, Limits, Resource
from clusters.domain.keys import Key
from clusters.domain.limits import ANY
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.state import State
from clusters.domain.states import RoleState
from tests.support.small_cluster import CLUSTER, VM, WEB, cluster, refusal
from vms.domain import actions as vm_actions
from vms.domain import commands as vm_commands
from vms.domain.items import Power

MACHINE = Key("role", "web")

# --- the registry ---


def test_every_command_has_an_action() -> None:
    commands = {action.command for action in ACTIONS.values()}
    sent_by_patching = {PatchNode}
    assert {*COMMANDS, *vm_commands.COMMANDS} - sent_by_patching <= commands


def test_every_fault_is_in_the_break_panel() -> None:
    assert {fault.type for fault in FAULT_DEFINITIONS} == set(FaultType)


def test_actions_that_send_the_same_command_share_its_row() -> None:
    assert not [action.name for action in ACTIONS.values() if action.sends is not spec_of(action.command)]


def test_two_actions_cannot_have_the_same_name() -> None:
    twin = replace(ACTIONS["pause-drain"], place=99)
    with pytest.raises(ValueError, match="pause-drain"):
        ACTIONS.register_unique(by_name(twin)).install()
    with pytest.raises(ValueError, match="pause-drain"):
        by_name(ACTIONS["pause-drain"], twin)


@pytest.mark.parametrize("kind", ["node", "role", "resource", "disk", "cluster"])
def test_access_keys_are_unique_in_each_menu(kind: str) -> None:
    for is_machine in (True, False):
        key = Key(kind, "web" if is_machine else "fs")
        letters = [entry.action.letter for entry in menu(cluster(), [key], Tier.OPERATOR) if entry.action.letter]
        assert len(letters) == len(set(letters))


def test_destructive_actions_need_the_typed_name_and_a_reason() -> None:
    destroys = {action.name for action in ACTIONS.values() if action.wants_name}
    assert destroys == {
        "turn-off", "reset-machine", "delete-saved-state", "delete-machine",
        "evict", "fence", "confirm-off", "force-quorum", "clear-quarantine", "stop-cluster",
        "remove-role",
    }  # fmt: skip
    assert all(action.wants_reason for action in ACTIONS.values() if action.wants_name)


def test_every_disruptive_action_describes_its_consequences() -> None:
    kinds = {"node": "N1", "role": "web", "vm": "web", "resource": "r", "disk": "d", "cluster": "self"}
    state = cluster(Resource("r", "r", "web"), Disk("d", "d"))
    without_consequences = [
        action.name
        for action in ACTIONS.values()
        if action.risk >= Risk.INTERRUPTS
        and not any(consequences(action, state, [Key(kind, kinds[kind])]) for kind in action.kinds & set(kinds))
    ]
    assert without_consequences == []


GONE = [(action, Key(kind, "gone")) for action in ACTIONS.values() for kind in sorted(action.kinds)]


def test_a_removed_object_cannot_be_started_stopped_or_moved() -> None:
    done = [
        action
        for action in GONE
        if action[0].group in (Group.POWER, Group.MOVE) and action[0].applies(State(), action[1])
        if action[0].name != "create-role"  # starts something new
    ]
    assert done
    assert [
        action.name for action, key in done if not check_action(action, State(), [key], Tier.OPERATOR).refusal
    ] == []


def test_every_action_can_be_described_for_a_removed_object() -> None:
    """A dialog may be open while its object is removed."""
    assert all(isinstance(check_action(action, State(), [key], Tier.OPERATOR).refusal, Message) for action, key in GONE)
    assert all(isinstance(message, Message) for action, key in GONE for message in action.effects(State(), key))
    assert all(action.applies(State(), key) in (True, False) for action, key in GONE)


# --- menus ---


def names(state: State, *keys: Key) -> list[str]:
    return [entry.action.name for entry in menu(state, keys, Tier.OPERATOR)]


def test_what_can_interrupt_a_machine_is_at_the_end_of_its_menus() -> None:
    assert names(cluster(), Key("role", "web")) == [
        "start-role", "shut-down", "restart-machine", "save", "pause-machine", "resume-machine", "stop-machine",
        "delete-saved-state",
        "live-migrate-best", "live-migrate", "quick-migrate-best", "quick-migrate",
        "move-machine-best", "move-machine", "move-storage", "clone-machine",
        "configure-machine", "set-priority", "set-preferred-owners", "set-failover", "set-anti-affinity",
        "set-offline-action", "set-machine", "set-monitoring", "cancel-migration", "refresh-configuration",
        "reset-monitored", "create-checkpoint", "apply-checkpoint", "rename-checkpoint", "delete-checkpoint",
        "shut-down-forced", "reset-machine", "turn-off", "remove-machine", "delete-machine",
    ]  # fmt: skip


def test_all_actions_of_a_machine_are_in_submenus() -> None:
    entries = menu(cluster(), [Key("role", "web")], Tier.OPERATOR)
    assert [entry.action.name for entry in entries if entry.action.submenu is None] == []


def test_the_menu_of_a_node_has_the_order_of_fcm() -> None:
    assert names(cluster(), Key("node", "N1")) == [
        "pause-drain", "pause", "resume-fail-back", "resume", "start-node", "start-node-to-join",
        "stop-node", "set-vote", "set-site", "shut-down-node", "restart-node", "force-quorum", "clear-quarantine",
        "evict",
    ]  # fmt: skip


def test_a_file_server_has_no_actions_of_machines() -> None:
    found = names(cluster(), Key("role", "fs"))
    assert {"start-role", "stop-role", "move-role"} <= set(found)
    assert not {"save", "turn-off", "live-migrate"} & set(found)


def test_several_objects_show_their_common_actions() -> None:
    found = names(cluster(), Key("role", "web"), Key("role", "fs"))
    assert "set-priority" in found
    assert "live-migrate" not in found


def test_refused_actions_stay_in_the_menu_with_a_reason() -> None:
    entry = next(entry for entry in menu(cluster(), [Key("role", "web")], Tier.OPERATOR))
    assert (entry.action.name, entry.refusal) == ("start-role", say("already-running"))


def test_a_reader_sees_the_same_menu_with_a_reason() -> None:
    as_reader = menu(cluster(), [Key("node", "N1")], Tier.READER)
    assert [entry.action.name for entry in as_reader] == names(cluster(), Key("node", "N1"))
    assert {entry.refusal for entry in as_reader} == {say("needs-operator")}


def test_an_unsupported_action_shows_the_reason_of_the_cluster() -> None:
    limits = Limits(ANY, refuses=((PauseNode.name, say("not-on-this-cluster")),))
    refused = [e.action.name for e in menu(cluster(limits), [Key("node", "N1")], Tier.OPERATOR)
               if e.refusal == say("not-on-this-cluster")]  # fmt: skip
    assert refused == ["pause-drain", "pause"]


def test_the_menu_counts_the_machines_that_allow_an_action() -> None:
    off = [replace(WEB, id=f"off{n}", state=RoleState.OFFLINE) for n in (1, 2)]
    machines = [replace(VM, id=f"off{n}", power=Power.OFF) for n in (1, 2)]
    keys = [Key("role", "web"), Key("role", "off1"), Key("role", "off2")]
    entry = check_action(ACTIONS["save"], cluster(*off, *machines), keys, Tier.OPERATOR)
    assert entry.accepts == (Key("role", "web"),)
    assert [reason.code for _, reason in entry.refuses] == ["not-running", "not-running"]


def test_without_a_selection_there_is_no_menu() -> None:
    assert menu(cluster(), [], Tier.OPERATOR) == ()


# --- commands and faults ---


def test_a_completed_dialog_gives_a_command() -> None:
    found = command(ACTIONS["pause-drain"], Key("node", "N1"), {"target": "N2"})
    assert found == PauseNode("N1", drain=True, target="N2")


def test_a_missing_value_gives_no_command() -> None:
    with pytest.raises(ValueError, match="target"):
        command(ACTIONS["live-migrate"], Key("role", "web"), {})


def test_a_disk_witness_needs_a_disk() -> None:
    with pytest.raises(ValueError, match="disk"):
        command(ACTIONS["set-witness"], CLUSTER, {"type": "disk"})
    assert command(ACTIONS["set-witness"], CLUSTER, {"type": "none", "disk": "d"}) == SetWitness("none")


def test_failures_are_simulated_only_on_the_break_panel() -> None:
    assert all(entry.action.group is not Group.BREAK for entry in menu(cluster(), [CLUSTER], Tier.OPERATOR))
    assert all(entry.action.group is Group.BREAK for entry in break_panel(cluster(), [CLUSTER], Tier.OPERATOR))


def test_a_failure_cannot_be_simulated_twice() -> None:
    state = cluster(ActiveFault("power:N1", "power", "power", "N1"))
    assert refusal("break-power", state, "node", "N1") == say("already-broken")
    assert refusal("break-power", state, "node", "N2") == NOTHING


@pytest.mark.parametrize(
    ("action", "key", "answers"),
    [
        ("break-flap", Key("node", "N1"), {"seconds": "soon"}), ("set-clock", CLUSTER, {"speed": "nan"}),
        ("set-priority", Key("role", "web"), {"priority": "9000"}), ("set-life", CLUSTER, {"on": "perhaps"}),
        ("set-failover", Key("role", "web"), {"failover_period_h": "6", "failback_from_h": "25"}),
        ("set-policies", Key("resource", "r"), {"restart_action": "2", "restart_threshold": "²"}),
        ("set-policies", Key("resource", "r"), {"restart_action": "2", "restart_period_s": "9" * 5000}),
    ],
)  # fmt: skip
def test_a_value_of_the_wrong_type_gives_no_command(action: str, key: Key, answers: dict[str, str]) -> None:
    with pytest.raises(ValueError, match=action):
        command(ACTIONS[action], key, answers)


@pytest.mark.parametrize(
    ("action", "key", "name", "least", "most"),
    [
        ("set-failover", Key("role", "web"), "failover_period_h", 0, 1193),
        ("break-flap", Key("node", "N1"), "seconds", 1, 2**31 - 1),
        ("break-migration-fails", MACHINE, "percent", 0, 100),
        ("set-machine", MACHINE, "memory_mb", 32, 12 * 1024 * 1024),
    ],
)
def test_a_number_must_be_in_its_range(action: str, key: Key, name: str, least: int, most: int) -> None:
    for valid in (least, most):
        assert command(ACTIONS[action], key, {name: str(valid)})
    for invalid in (least - 1, most + 1):
        with pytest.raises(ValueError, match=name):
            command(ACTIONS[action], key, {name: str(invalid)})


def test_an_empty_value_removes_an_optional_setting() -> None:
    found = command(ACTIONS["set-policies"], Key("resource", "r"),
                   {"restart_action": "2", "restart_threshold": "", "retry_period_s": ""})  # fmt: skip
    assert found == SetResource("r", (("restart_action", "2"), ("retry_period_s", "")))


def test_unknown_fields_of_a_dialog_are_ignored() -> None:
    found = command(ACTIONS["set-priority"], Key("role", "web"), {"priority": "1000", "owner": "N9"})
    assert found == SetRole("web", (("priority", "1000"),))


def test_ending_a_failure_names_the_fault() -> None:
    found = command(ACTIONS["heal"], Key("fault", "power:N1"), {})
    assert isinstance(found, ClearFault)
    assert (found.type, found.target) == ("power", "N1")


def test_the_registry_contains_the_actions_of_machines() -> None:
    assert {action.name for action in vm_actions.ACTIONS} <= set(ACTIONS)


@pytest.mark.parametrize("kind", ["node", "role", "resource", "disk"])
def test_every_action_on_a_removed_object_is_refused(kind: str) -> None:
    actions = [action for action in ACTIONS.values() if kind in action.kinds]
    assert actions
    assert {check_action(action, cluster(), [Key(kind, "gone")], Tier.OPERATOR).refusal for action in actions} == {
        say("no-such-object")
    }


@pytest.mark.parametrize(
    ("action", "expected"), [("shut-down-node", "node-shuts-down"), ("restart-node", "node-restarts-and-joins")]
)
def test_a_restart_is_not_described_as_a_shutdown(action: str, expected: str) -> None:
    assert consequences(ACTIONS[action], cluster(), [Key("node", "N1")])[-1].code == expected
