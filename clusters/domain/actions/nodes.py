"""Actions of nodes, in the order of FCM's Nodes view."""

from collections.abc import Mapping, Sequence
from functools import partial

from clusters.domain import commands
from clusters.domain.actions import conditions as when
from clusters.domain.actions import node_stops, risks
from clusters.domain.actions.definition import Action, ActionContext, AnswerKind, Group, Question, Risk, first, kinds
from clusters.domain.actions.submenus import POWER, PROPERTIES
from clusters.domain.items import Node, Role, key_of
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.placement import backups
from clusters.domain.placement.capacity import node_refusal
from clusters.domain.placement.leaving_nodes import drains_on_shutdown, stops_cluster
from clusters.domain.pools.maintenance_mode import needs_maintenance_step, nodes_in_maintenance
from clusters.domain.pools.resilience import has_direct_storage
from clusters.domain.state import State
from clusters.domain.states import INTERNAL_ROLES, DrainState, RoleState, RoleType
from clusters.domain.values.traits import Trait
from clusters.domain.verdicts.outage import restart
from clusters.domain.verdicts.pools import UNREAD_POOL
from clusters.domain.verdicts.storage import verdict_on_pools

NODE = kinds("node")
TARGET = Question("target", AnswerKind.NODE, optional=True)
OTHER_MACHINES = Question("stop_other_machines", AnswerKind.FLAG, optional=True)


def _owned(state: State, node: str) -> list[Role]:
    return [role for role in state.all(Role) if role.owner == node and role.type not in INTERNAL_ROLES]


def _roles(state: State, node: str) -> list[Role]:
    return [role for role in _owned(state, node) if role.state is not RoleState.OFFLINE]


def drain_effects(state: State, key: Key) -> tuple[Message, ...]:
    """Return the effects of a drain (D05-D07)."""
    moves = say("drain-moves-roles", count=len(_owned(state, key.id)))
    # Without this threshold, a drain live migrates all virtual machines that support it, whatever their priority.
    has_threshold = "MoveTypeThreshold" in dict(state.cluster.properties)
    waits = backups.announced_wait(backups.holding_node(state, key.id))
    has_machines = any(role.type is RoleType.VIRTUAL_MACHINE for role in state.all(Role))
    unseen = (say("drain-may-miss-backups"),) if has_machines and Trait.WINDOWS in state.cluster.traits else ()
    saved = (say("drain-low-priority-saved"),) if has_threshold else ()
    return (*waits, moves, *saved, *unseen)


def one_node_remains(state: State, keys: Sequence[Key]) -> Message:
    """Return why these nodes cannot be drained together: one node must be left for their roles."""
    left = any(not node_refusal(node) and key_of(node) not in keys for node in state.all(Node))
    return NOTHING if left else say("no-node-would-be-left")


def pause_effects(state: State, key: Key) -> tuple[Message, ...]:
    """Return the effects of a pause without a drain (D08)."""
    return (say("roles-stay", count=len(_roles(state, key.id))), say("node-accepts-no-roles"))


def _failing_over(state: State, key: Key) -> tuple[Message, ...]:
    """Return how many roles fail over, if any, or that all stop."""
    if stops_cluster(state, key.id):
        return (say("cluster-stops-with-node", node=key.id),)
    count = len(_roles(state, key.id))
    return (say("roles-fail-over", count=count),) if count else ()


def _storage_risks(state: State, key: Key) -> tuple[Message, ...]:
    """Return running backups and an unread pool. A person can confirm before the forecast has named them."""
    missing = (reason.message for reason in verdict_on_pools(state, restart(key.id)).missing)
    unread = (message for message in missing if message.code in UNREAD_POOL)
    return (*backups.interruption(backups.holding_node(state, key.id)), *unread)


def stop_effects(state: State, key: Key) -> tuple[Message, ...]:
    """Return the effects of stopping the Cluster service (D14)."""
    return (*_storage_risks(state, key), *_failing_over(state, key), say("node-inactive-until-started"))


def shutdown_effects(state: State, key: Key) -> tuple[Message, ...]:
    """Return the effects of a shutdown. With DrainOnShutdown the node is drained first."""
    roles = (say("drain-on-shutdown"),) if drains_on_shutdown(state, key.id) else _failing_over(state, key)
    lacks_mode = needs_maintenance_step(state) and key.id not in nodes_in_maintenance(state)
    warnings = (say("storage-maintenance-is-missing"),) if lacks_mode else ()
    return (*_storage_risks(state, key), *warnings, *roles, say("node-shuts-down"))


def restart_effects(state: State, key: Key) -> tuple[Message, ...]:
    """Return the effects of a restart."""
    return (*shutdown_effects(state, key)[:-1], say("node-restarts-and-joins"))


def failback_effects(state: State, key: Key) -> tuple[Message, ...]:
    return (*_cancelled_drain(state, key), say("drained-roles-return"))


def resume_effects(state: State, key: Key) -> tuple[Message, ...]:
    return (*_cancelled_drain(state, key), say("nothing-returns"))


def _cancelled_drain(state: State, key: Key) -> tuple[Message, ...]:
    node = state.find(Node, key.id)
    return (say("drain-is-cancelled"),) if node and node.drain is DrainState.DRAINING else ()


def force_quorum_effects(state: State, key: Key) -> tuple[Message, ...]:
    """Return the effects of a forced start: the node's configuration replaces that of the others (Q13)."""
    return (say("force-quorum-authoritative"), say("force-quorum-two-halves"), say("force-quorum-stops-machines"))


def evict_effects(state: State, key: Key) -> tuple[Message, ...]:
    return (*_storage_risks(state, key), *_failing_over(state, key), say("evicted-must-be-added-again"))


def end_quarantine_effects(state: State, key: Key) -> tuple[Message, ...]:
    """Return the effects of ending a quarantine: the node may join immediately (R05)."""
    return (say("quarantine-has-a-cause"),)


def vote_effects(state: State, key: Key) -> tuple[Message, ...]:
    """Return the effects of a changed vote, which stays until it is changed again (Q11)."""
    return (say("vote-changes-quorum"),)


def pool_can_spare_node(context: ActionContext, key: Key) -> Message:
    if key.id in nodes_in_maintenance(context.state):
        return say("storage-maintenance-has-started")
    verdict = verdict_on_pools(context.state, restart(key.id))
    return next((reason.message for reason in (*verdict.reasons, *verdict.missing)), NOTHING)


def only_one_node(state: State, keys: Sequence[Key]) -> Message:
    return say("verdict-pool-one-node-at-a-time") if len(keys) > 1 else NOTHING


def has_pool(context: ActionContext, key: Key) -> Message:
    return NOTHING if has_direct_storage(context.state) else say("no-storage-pool")


def _shutdown(key: Key, answers: Mapping[str, str], *, restart: bool) -> commands.ShutDownNode:
    return commands.ShutDownNode(key.id, restart=restart, stop_other_machines=answers.get(OTHER_MACHINES.name) == "on")


ACTIONS = (
    Action(
        name="pause-drain",
        kinds=NODE,
        group=Group.POWER,
        place=10,
        risk=Risk.INTERRUPTS,
        icon="door-exit",
        command=commands.PauseNode,
        make=lambda key, answers: commands.PauseNode(key.id, drain=True, target=answers.get("target", "")),
        check=first(when.drain_in_version, when.node_in_service, when.node_not_drained, when.another_member_up),
        effects=drain_effects,
        failing=risks.of_emptying,
        together=one_node_remains,
        questions=(TARGET,),
        letter="d",
    ),
    Action(
        name="pause",
        kinds=NODE,
        group=Group.POWER,
        place=20,
        risk=Risk.REVERSIBLE,
        icon="player-pause",
        command=commands.PauseNode,
        make=lambda key, answers: commands.PauseNode(key.id, drain=False),
        check=first(when.can_pause_without_drain, when.node_in_service, when.node_not_paused),
        effects=pause_effects,
        letter="p",
    ),
    Action(
        name="resume-fail-back",
        kinds=NODE,
        group=Group.POWER,
        place=30,
        risk=Risk.REVERSIBLE,
        icon="home-move",
        command=commands.ResumeNode,
        make=lambda key, answers: commands.ResumeNode(key.id, commands.Failback.IMMEDIATE),
        check=first(when.drain_in_version, when.node_in_service, when.node_paused),
        effects=failback_effects,
        letter="r",
    ),
    Action(
        name="resume",
        kinds=NODE,
        group=Group.POWER,
        place=40,
        risk=Risk.REVERSIBLE,
        icon="player-play",
        command=commands.ResumeNode,
        make=lambda key, answers: commands.ResumeNode(key.id, commands.Failback.NONE),
        check=first(when.node_in_service, when.node_paused),
        effects=resume_effects,
    ),
    Action(
        name="start-node",
        kinds=NODE,
        group=Group.MORE,
        place=10,
        risk=Risk.REVERSIBLE,
        icon="plug-connected",
        command=commands.StartNode,
        make=lambda key, answers: commands.StartNode(key.id),
        check=first(when.node_stopped, when.node_has_power),
        effects=lambda state, key: (say("node-joins"),),
        submenu=POWER,
    ),
    Action(
        name="start-node-to-join",
        kinds=NODE,
        group=Group.MORE,
        place=15,
        risk=Risk.REVERSIBLE,
        icon="plug-connected",
        command=commands.StartNode,
        make=lambda key, answers: commands.StartNode(key.id, prevent_quorum=True),
        check=first(when.has_start_options, when.node_stopped, when.node_has_power),
        effects=lambda state, key: (say("node-forms-no-cluster"),),
        submenu=POWER,
    ),
    # Also possible without quorum.
    Action(
        name="stop-node",
        kinds=NODE,
        group=Group.MORE,
        place=20,
        risk=Risk.INTERRUPTS,
        icon="player-stop",
        command=commands.StopNode,
        make=lambda key, answers: commands.StopNode(key.id),
        check=when.node_started,
        effects=stop_effects,
        failing=risks.of_emptying,
        joint_effects=node_stops.joint_effects,
        submenu=POWER,
    ),
    Action(
        name="start-storage-maintenance",
        kinds=NODE,
        group=Group.MORE,
        place=24,
        risk=Risk.REVERSIBLE,
        icon="database",
        command=commands.SetStorageMaintenance,
        make=lambda key, answers: commands.SetStorageMaintenance(key.id, on=True),
        check=first(when.node_in_service, when.node_paused, when.node_not_draining, has_pool, pool_can_spare_node),
        effects=lambda state, key: (say("storage-maintenance-starts"),),
        together=only_one_node,
        applies=lambda state, key: needs_maintenance_step(state),
        submenu=POWER,
    ),
    # Also if no drive is known to be in the mode: drives are read late.
    Action(
        name="end-storage-maintenance",
        kinds=NODE,
        group=Group.MORE,
        place=25,
        risk=Risk.REVERSIBLE,
        icon="database",
        command=commands.SetStorageMaintenance,
        make=lambda key, answers: commands.SetStorageMaintenance(key.id, on=False),
        check=first(when.node_in_service, has_pool),
        effects=lambda state, key: (say("storage-maintenance-ends"),),
        applies=lambda state, key: has_direct_storage(state),
        submenu=POWER,
    ),
    Action(
        name="set-vote",
        kinds=NODE,
        group=Group.MORE,
        place=30,
        risk=Risk.INTERRUPTS,
        icon="scale",
        command=commands.SetNode,
        make=lambda key, answers: commands.SetNode(key.id, (("assigned_vote", answers["assigned_vote"]),)),
        check=when.has_quorum,
        effects=vote_effects,
        questions=(Question("assigned_vote", AnswerKind.CHOICE, ("1", "0")),),
        submenu=PROPERTIES,
    ),
    Action(
        name="shut-down-node",
        kinds=NODE,
        group=Group.DANGER,
        place=10,
        risk=Risk.INTERRUPTS,
        icon="power",
        command=commands.ShutDownNode,
        make=partial(_shutdown, restart=False),
        check=first(when.node_started, when.node_has_power),
        effects=shutdown_effects,
        joint_effects=node_stops.joint_effects,
        questions=(OTHER_MACHINES,),
        refuses=node_stops.against_other_machines,
        submenu=POWER,
    ),
    Action(
        name="restart-node",
        kinds=NODE,
        group=Group.DANGER,
        place=20,
        risk=Risk.INTERRUPTS,
        icon="rotate-clockwise",
        command=commands.ShutDownNode,
        make=partial(_shutdown, restart=True),
        check=first(when.node_started, when.node_has_power),
        effects=restart_effects,
        joint_effects=node_stops.joint_effects,
        questions=(OTHER_MACHINES,),
        refuses=node_stops.against_other_machines,
        submenu=POWER,
    ),
    # Needs the node's name: an old configuration could replace the newer one (Q13).
    Action(
        name="force-quorum",
        kinds=NODE,
        group=Group.DANGER,
        place=30,
        risk=Risk.DESTROYS,
        icon="alert-triangle",
        command=commands.StartNode,
        make=lambda key, answers: commands.StartNode(key.id, force_quorum=True),
        check=first(when.has_start_options, when.node_not_member, when.no_quorum_yet, when.node_has_power),
        effects=force_quorum_effects,
        submenu=POWER,
    ),
    # Needs the node's name: each time an unstable node leaves, its virtual machines fail (R04).
    Action(
        name="clear-quarantine",
        kinds=NODE,
        group=Group.DANGER,
        place=40,
        risk=Risk.DESTROYS,
        icon="lock",
        command=commands.StartNode,
        make=lambda key, answers: commands.StartNode(key.id, clear_quarantine=True),
        check=first(when.has_start_options, when.node_quarantined),
        effects=end_quarantine_effects,
        submenu=POWER,
    ),
    Action(
        name="evict",
        kinds=NODE,
        group=Group.DANGER,
        place=50,
        risk=Risk.DESTROYS,
        icon="trash",
        command=commands.EvictNode,
        make=lambda key, answers: commands.EvictNode(key.id),
        check=when.not_the_last_node,
        effects=evict_effects,
    ),
)
