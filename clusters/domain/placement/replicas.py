"""What follows from the replication of a role's virtual machine."""

from clusters.domain.items import Role
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.state import State
from clusters.domain.values.replication import IN_FAILOVER, RECEIVING, ReplicationState

FAILED_OVER = (ReplicationState.FAILOVER_WAITS, ReplicationState.FAILED_OVER)


def is_waiting_replica(role: Role) -> bool:
    """Return whether this is a replica that is not known to have taken over. It is off on purpose."""
    return role.replication_mode in RECEIVING and not (role.replication and role.replication.state in FAILED_OVER)


def has_old_copy(role: Role) -> bool:
    """Return whether the last copy is too old. During a real failover, none is expected."""
    replication = role.replication
    return replication is not None and replication.stuck_at is not None and replication.state not in IN_FAILOVER


def drain_refusal(state: State, node: str) -> Message:
    """Return that a test machine cannot leave with its replica, or NOTHING. A node that is unread may be drained."""
    for role in state.roles_on(node):
        own = role.replication
        if own and own.test and not own.test.role and own.state is not ReplicationState.UNKNOWN:
            return say("test-machine-cannot-move", role=role.id)
    return NOTHING
