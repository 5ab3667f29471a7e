"""Actions of roles and their resources. `vms` adds those of virtual machines."""

from collections.abc import Mapping

from clusters.domain import commands
from clusters.domain.actions import conditions as when
from clusters.domain.actions import risks
from clusters.domain.actions.definition import Action, Answer, Group, Make, Question, Risk, always, first, kinds
from clusters.domain.actions.submenus import MOVES, POWER, PROPERTIES
from clusters.domain.commands import Values
from clusters.domain.editing.dependencies import dependents
from clusters.domain.items import Resource, Role
from clusters.domain.keys import Key
from clusters.domain.messages import Message, say
from clusters.domain.state import State
from clusters.domain.states import RoleType
from clusters.domain.values.priorities import PRIORITIES
from clusters.domain.values.traits import Trait

ROLE = kinds("role", "vm")
RESOURCE = kinds("resource")
TARGET = Question("target", Answer.NODE)
POLICIES = (
    "restart_action", "restart_threshold", "restart_period_s", "restart_delay_ms", "retry_period_s",
    "pending_timeout_s", "looks_alive_ms",
)  # fmt: skip
MAX_FAILOVER_PERIOD_H = 1193
"""Windows stores the period in milliseconds, in 32 bits."""
PRIORITY_CHOICES = tuple(map(str, PRIORITIES))


def is_not_machine(state: State, key: Key) -> bool:
    """Return whether the role is not a virtual machine, which has its own actions."""
    role = state.find(Role, key.id)
    return role is not None and role.type is not RoleType.VIRTUAL_MACHINE


def given(answers: Mapping[str, str], *names: str) -> Values:
    """Return the given answers as values of a command."""
    return tuple((name, answers[name]) for name in names if name in answers)


def set_role(*names: str) -> Make:
    """Return the function that creates a SetRole from these answers."""
    return lambda key, answers: commands.SetRole(key.id, given(answers, *names))


def stop_effects(state: State, key: Key) -> tuple[Message, ...]:
    return (say("role-stops"), say("clients-disconnected"))


def move_effects(state: State, key: Key) -> tuple[Message, ...]:
    return (say("role-offline-while-moving"), say("clients-disconnected"))


def take_offline_effects(state: State, key: Key) -> tuple[Message, ...]:
    """Return the effects of taking a resource offline."""
    resource = state.find(Resource, key.id)
    others = state.resources_of(resource.role) if resource else ()
    names = [dependent.name for dependent in dependents(key.id, others)]
    return (say("dependents-go-offline", names=", ".join(names)),) if names else (say("resource-goes-offline"),)


def counts_failures_per_role(state: State, key: Key) -> bool:
    """Return whether the cluster counts failures per role, as Windows does. `upkeep` has actions for the others."""
    return Trait.COUNTS_FAILURES_PER_NODE not in state.cluster.traits


def anti_affinity_effects(state: State, key: Key) -> tuple[Message, ...]:
    """Return when roles are kept apart: at their next start, or immediately."""
    if Trait.PLACES_CONTINUOUSLY not in state.cluster.traits:
        return (say("anti-affinity-at-next-start"),)
    return say("anti-affinity-preferred"), say("roles-separated-immediately")


ACTIONS = (
    Action(
        "start-role", ROLE, Group.POWER, 10, Risk.REVERSIBLE, "player-play", commands.StartRole,
        lambda key, answers: commands.StartRole(key.id),
        first(when.has_quorum, when.role_not_running, when.owner_not_paused),
        lambda state, key: (say("role-starts"),), letter="s", submenu=POWER,
    ),
    Action(
        "stop-role", ROLE, Group.POWER, 65, Risk.INTERRUPTS, "player-stop", commands.StopRole,
        lambda key, answers: commands.StopRole(key.id), first(when.has_quorum, when.role_not_offline), stop_effects,
        failing=risks.of_stopping, applies=is_not_machine,
    ),
    Action(
        "move-role-best", ROLE, Group.MOVE, 50, Risk.INTERRUPTS, "star", commands.MoveRole,
        lambda key, answers: commands.MoveRole(key.id),
        first(when.has_quorum, when.role_not_moving, when.another_node_fits), move_effects,
        failing=risks.of_stopping, applies=is_not_machine, submenu=MOVES,
    ),
    Action(
        "move-role", ROLE, Group.MOVE, 60, Risk.INTERRUPTS, "arrow-right", commands.MoveRole,
        lambda key, answers: commands.MoveRole(key.id, answers["target"]),
        first(when.has_quorum, when.role_not_moving, when.another_node_fits), move_effects,
        failing=risks.of_stopping, questions=(TARGET,), letter="m", applies=is_not_machine,
    ),
    # Settings can be changed in every state of the role.
    Action(
        "set-priority", ROLE, Group.CHANGE, 10, Risk.REVERSIBLE, "adjustments", commands.SetRole, set_role("priority"),
        always, lambda state, key: (say("priority-orders-starts"),),
        questions=(Question("priority", Answer.CHOICE, PRIORITY_CHOICES),), submenu=PROPERTIES,
    ),
    Action(
        "set-preferred-owners", ROLE, Group.CHANGE, 20, Risk.REVERSIBLE, "users", commands.SetRole,
        set_role("preferred_owners"),
        always, lambda state, key: (say("preferred-is-not-possible"),),
        questions=(Question("preferred_owners", Answer.NODES, clears=True, ordered=True),), may_move_roles=True,
        submenu=PROPERTIES,
    ),
    Action(
        "set-failover", ROLE, Group.CHANGE, 30, Risk.REVERSIBLE, "settings", commands.SetRole,
        set_role("failover_threshold", "failover_period_h", "failback", "failback_from_h", "failback_to_h"),
        always, lambda state, key: (say("failback-needs-preferred-owner"),),
        questions=(
            Question("failover_threshold", Answer.NUMBER, clears=True),
            Question("failover_period_h", Answer.NUMBER, most=MAX_FAILOVER_PERIOD_H),
            Question("failback", Answer.FLAG, optional=True),
            Question("failback_from_h", Answer.HOUR, clears=True),
            Question("failback_to_h", Answer.HOUR, clears=True),
        ),
        applies=counts_failures_per_role, submenu=PROPERTIES,
    ),
    Action(
        "set-anti-affinity", ROLE, Group.CHANGE, 40, Risk.REVERSIBLE, "affiliate", commands.SetRole,
        set_role("anti_affinity"),
        always, anti_affinity_effects,
        questions=(Question("anti_affinity", Answer.TEXT, clears=True),), may_move_roles=True, submenu=PROPERTIES,
    ),
    Action(
        "bring-online", RESOURCE, Group.POWER, 10, Risk.REVERSIBLE, "player-play", commands.BringOnline,
        lambda key, answers: commands.BringOnline(key.id),
        first(when.has_quorum, when.resource_not_online, when.owner_not_paused, when.owner_starts_resources),
        lambda state, key: (say("dependencies-start-first"),),
    ),
    Action(
        "take-offline", RESOURCE, Group.POWER, 20, Risk.INTERRUPTS, "player-stop", commands.TakeOffline,
        lambda key, answers: commands.TakeOffline(key.id), first(when.has_quorum, when.resource_not_offline),
        take_offline_effects, failing=risks.of_stopping,
    ),
    Action(
        "set-possible-owners", RESOURCE, Group.CHANGE, 10, Risk.REVERSIBLE, "users", commands.SetResource,
        lambda key, answers: commands.SetResource(key.id, given(answers, "possible_owners")),
        always, lambda state, key: (say("possible-owners-restrict"),),
        questions=(Question("possible_owners", Answer.NODES),), may_move_roles=True, submenu=PROPERTIES,
    ),
    Action(
        "set-policies", RESOURCE, Group.CHANGE, 20, Risk.REVERSIBLE, "settings", commands.SetResource,
        lambda key, answers: commands.SetResource(key.id, given(answers, *POLICIES)),
        questions=(
            Question("restart_action", Answer.CHOICE, ("0", "1", "2")),
            *(Question(name, Answer.NUMBER, optional=True, clears=name == "retry_period_s") for name in POLICIES[1:]),
        ),
        applies=counts_failures_per_role, submenu=PROPERTIES,
    ),
    Action(
        "simulate-failure", RESOURCE, Group.MORE, 10, Risk.INTERRUPTS, "bug", commands.SimulateFailure,
        lambda key, answers: commands.SimulateFailure(key.id), when.resource_online,
        lambda state, key: (say("failure-counts-as-real"),),
    ),
)  # fmt: skip
