"""What the actions of nodes do, for their dialogs."""

from clusters.domain.items import Node, Role
from clusters.domain.keys import Key
from clusters.domain.messages import Message, say
from clusters.domain.placement import backups
from clusters.domain.placement.leaving_nodes import drains_on_shutdown, stops_cluster
from clusters.domain.pools.maintenance_mode import needs_maintenance_step, nodes_in_maintenance
from clusters.domain.pools.resilience import has_direct_storage
from clusters.domain.state import State
from clusters.domain.states import INTERNAL_ROLES, DrainState, RoleState, RoleType
from clusters.domain.values.traits import Trait
from clusters.domain.verdicts.outage import restart
from clusters.domain.verdicts.pools import UNREAD_POOL
from clusters.domain.verdicts.storage import verdict_on_pools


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


def pause_effects(state: State, key: Key) -> tuple[Message, ...]:
    """Return the effects of a pause without a drain (D08)."""
    owned = _owned(state, key.id)
    stay = (say("roles-stay", count=len(owned)),) if owned else ()
    return (*stay, say("node-accepts-no-roles"))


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
    """Return the effects of an eviction. A pool keeps waiting for the disks of the node, and repairs nothing."""
    losses = (*_storage_risks(state, key), *_failing_over(state, key))
    if has_direct_storage(state):
        return say("evict-degrades-pool"), *losses
    return *losses, say("evicted-must-be-added-again")


def end_quarantine_effects(state: State, key: Key) -> tuple[Message, ...]:
    """Return the effects of ending a quarantine: the node may join immediately (R05)."""
    return (say("quarantine-has-a-cause"),)


def vote_effects(state: State, key: Key) -> tuple[Message, ...]:
    """Return the effects of a changed vote, which stays until it is changed again (Q11)."""
    return (say("vote-changes-quorum"),)
