"""Actions of clusters that have a maintenance mode, fence nodes or count failures per node, as Pacemaker does."""

from clusters.domain import commands
from clusters.domain.actions import conditions as when
from clusters.domain.actions.cluster import CLUSTER
from clusters.domain.actions.definition import Action, Answer, Group, Make, Question, Risk, always, first
from clusters.domain.actions.nodes import NODE, stop_effects
from clusters.domain.actions.roles import RESOURCE, ROLE, set_role
from clusters.domain.actions.submenus import PACEMAKER, PROPERTIES
from clusters.domain.items import Node, Resource, Role
from clusters.domain.keys import Key
from clusters.domain.messages import Message, say
from clusters.domain.state import State
from clusters.domain.states import NodeState
from clusters.domain.values.traits import Trait


def is_maintained(state: State, key: Key) -> bool:
    node = state.find(Node, key.id)
    return node is not None and node.information.code == "node-maintenance"


def is_lost(state: State, key: Key) -> bool:
    node = state.find(Node, key.id)
    return node is not None and node.state is NodeState.UNKNOWN


def fence_effects(state: State, key: Key) -> tuple[Message, ...]:
    return (*stop_effects(state, key), say("power-is-cut"))


def is_cluster_maintained(state: State, key: Key) -> bool:
    return state.cluster.hint.code == "cluster-maintenance-mode"


def is_unmanaged(state: State, key: Key) -> bool:
    return any(resource.locked for resource in state.resources_of(key.id))


def set_limits(command: type[commands.SetRole | commands.SetResource], threshold: str) -> Make:
    """Create the command for roles or resources. Both have the same questions."""
    fields = {"leaves_after": threshold, "forgets_after_s": "retry_period_s"}
    return lambda key, answers: command(
        key.id, tuple((field, answers[name]) for name, field in fields.items() if name in answers)
    )


def limit_effects(state: State, key: Key) -> tuple[Message, ...]:
    """Return the effect of failures now, and how the new values count."""
    item = state.get(key)
    now = item.failing if isinstance(item, Role | Resource) else ()
    return (*now, say("limits-on-one-node"), say("limits-use-defaults"))


def strict_anti_affinity_effects(state: State, key: Key) -> tuple[Message, ...]:
    return say("anti-affinity-enforced"), say("roles-separated-immediately")


LIMITS = (Question("leaves_after", Answer.NUMBER, clears=True), Question("forgets_after_s", Answer.NUMBER, clears=True))

ACTIONS = (
    Action(
        "node-maintenance-on", NODE, Group.POWER, 50, Risk.INTERRUPTS, "settings", commands.MaintainNode,
        lambda key, answers: commands.MaintainNode(key.id, on=True), first(when.node_in_service, when.node_not_paused),
        lambda state, key: (say("node-not-monitored"),),
        applies=lambda state, key: Trait.MAINTENANCE in state.cluster.traits and not is_maintained(state, key),
        submenu=PACEMAKER,
    ),
    Action(
        "node-maintenance-off", NODE, Group.POWER, 51, Risk.REVERSIBLE, "settings", commands.MaintainNode,
        lambda key, answers: commands.MaintainNode(key.id, on=False), when.node_in_service,
        lambda state, key: (say("node-roles-managed-again"),),
        applies=lambda state, key: Trait.MAINTENANCE in state.cluster.traits and is_maintained(state, key),
        submenu=PACEMAKER,
    ),
    Action(
        "cluster-maintenance-on", CLUSTER, Group.MORE, 20, Risk.INTERRUPTS, "settings", commands.MaintainCluster,
        lambda key, answers: commands.MaintainCluster(on=True), when.has_quorum,
        lambda state, key: (say("cluster-not-monitored"),),
        applies=lambda state, key: Trait.MAINTENANCE in state.cluster.traits and not is_cluster_maintained(state, key),
        submenu=PACEMAKER,
    ),
    Action(
        "cluster-maintenance-off", CLUSTER, Group.MORE, 21, Risk.REVERSIBLE, "settings", commands.MaintainCluster,
        lambda key, answers: commands.MaintainCluster(on=False), when.has_quorum,
        lambda state, key: (say("all-roles-managed-again"),),
        applies=lambda state, key: Trait.MAINTENANCE in state.cluster.traits and is_cluster_maintained(state, key),
        submenu=PACEMAKER,
    ),
    Action(
        "unmanage", ROLE, Group.MORE, 90, Risk.INTERRUPTS, "eye-off", commands.ManageRole,
        lambda key, answers: commands.ManageRole(key.id, on=False), when.has_quorum,
        lambda state, key: (say("role-not-managed"),),
        applies=lambda state, key: Trait.MAINTENANCE in state.cluster.traits and not is_unmanaged(state, key),
        submenu=PACEMAKER,
    ),
    Action(
        "manage", ROLE, Group.MORE, 91, Risk.REVERSIBLE, "heartbeat", commands.ManageRole,
        lambda key, answers: commands.ManageRole(key.id, on=True), when.has_quorum,
        lambda state, key: (say("role-managed-again"),),
        applies=lambda state, key: Trait.MAINTENANCE in state.cluster.traits and is_unmanaged(state, key),
        submenu=PACEMAKER,
    ),
    Action(
        "fence", NODE, Group.DANGER, 60, Risk.DESTROYS, "plug-connected-x", commands.FenceNode,
        lambda key, answers: commands.FenceNode(key.id), when.another_member_up, fence_effects,
        applies=when.cluster_has(Trait.FENCING), submenu=PACEMAKER,
    ),
    Action(
        "confirm-off", NODE, Group.DANGER, 61, Risk.DESTROYS, "power", commands.ConfirmNodeOff,
        lambda key, answers: commands.ConfirmNodeOff(key.id), when.another_member_up,
        lambda state, key: (say("roles-run-twice-unless-off"), say("roles-start-elsewhere")),
        applies=lambda state, key: Trait.FENCING in state.cluster.traits and is_lost(state, key), submenu=PACEMAKER,
    ),
    Action(
        "clean-up", ROLE, Group.MORE, 95, Risk.REVERSIBLE, "refresh", commands.CleanUp,
        lambda key, answers: commands.CleanUp(key.id), when.has_quorum,
        lambda state, key: (say("failures-are-cleared"),), applies=when.cluster_has(Trait.COUNTS_FAILURES_PER_NODE),
        submenu=PACEMAKER,
    ),
    Action(
        "set-failures", ROLE, Group.CHANGE, 30, Risk.REVERSIBLE, "settings", commands.SetRole,
        set_limits(commands.SetRole, "failover_threshold"), always, limit_effects, questions=LIMITS,
        applies=when.cluster_has(Trait.COUNTS_FAILURES_PER_NODE), submenu=PROPERTIES,
    ),
    Action(
        "set-resource-failures", RESOURCE, Group.CHANGE, 20, Risk.REVERSIBLE, "settings", commands.SetResource,
        set_limits(commands.SetResource, "restart_threshold"), always, limit_effects, questions=LIMITS,
        applies=when.cluster_has(Trait.COUNTS_FAILURES_PER_NODE), submenu=PROPERTIES,
    ),
    Action(
        # Interrupts: if two of the roles share a node and fit on no other node, one of them stops.
        "set-apart-always", ROLE, Group.CHANGE, 41, Risk.INTERRUPTS, "affiliate", commands.SetRole,
        set_role("apart_always"),
        when.has_quorum, strict_anti_affinity_effects, questions=(Question("apart_always", Answer.TEXT, clears=True),),
        applies=when.cluster_has(Trait.PLACES_CONTINUOUSLY), submenu=PROPERTIES,
    ),
)  # fmt: skip
