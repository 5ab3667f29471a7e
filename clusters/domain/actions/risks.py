"""The effects of an action that fails, for its dialog. A failed stop can lead to fencing of the node, and a failed live
migration to a restart of the virtual machine. Clusters report this for each role (`failing`).
"""

from clusters.domain.items import Disk, Node, Resource, Role
from clusters.domain.keys import Key
from clusters.domain.messages import Message, say
from clusters.domain.state import State
from clusters.domain.states import INTERNAL_ROLES, RoleState
from clusters.domain.values.role_statuses import WARNING

STOP = say("stop-fails-fences")
MIGRATION = say("migration-fails-reboots")


def of_stopping(state: State, key: Key) -> tuple[Message, ...]:
    """Return the effects of a failed stop, once for each node. Only a role that has a problem is likely to fail."""
    nodes = dict.fromkeys(owner for owner, failing in _stopped(state, key) if STOP in failing)
    return tuple(_fencing(state, owner) for owner in nodes)


def of_migrating(state: State, key: Key) -> tuple[Message, ...]:
    """Return the effects of a failed live migration; for a node, with the number of roles."""
    count = sum(1 for role in _roles(state, key) if MIGRATION in role.failing)
    effect = say("failed-migrations-reboot", count=count) if key.kind == Node.kind else MIGRATION
    return (effect,) if count else ()


def of_emptying(state: State, key: Key) -> tuple[Message, ...]:
    """Return the effects of a drain that fails."""
    return (*of_stopping(state, key), *of_migrating(state, key))


def _fencing(state: State, owner: str) -> Message:
    node = state.find(Node, owner)
    if node is None:  # on several nodes, or unknown
        return STOP
    roles = (role for role in state.roles_on(owner) if role.type not in INTERNAL_ROLES)
    running = sum(1 for role in roles if role.state is not RoleState.OFFLINE)
    return say("failed-stop-fences", node=node.name, count=running)


def _stopped(state: State, key: Key) -> list[tuple[str, tuple[Message, ...]]]:
    """Return owner and failure policy of everything with a problem that the action stops."""
    resource = state.find(Resource, key.id) if key.kind == Resource.kind else None
    if resource is not None:
        role = state.find(Role, resource.role)
        if role and not _has_problem(role):
            return []
        return [(role.owner if role else "", resource.failing)]
    return [(role.owner, role.failing) for role in _roles(state, key) if _has_problem(role)]


def _has_problem(role: Role) -> bool:
    return role.severity >= WARNING or bool(role.failed_nodes)


def _roles(state: State, key: Key) -> list[Role]:
    """Return the roles that the action is about: those of a node, a single one, or that of a disk."""
    disk = state.find(Disk, key.id) if key.kind == Disk.kind else None
    role = state.find(Role, disk.role if disk else key.id)
    if key.kind == Node.kind:
        roles = state.roles_on(key.id)
    elif role:
        roles = (role,)
    else:
        roles = ()
    return [role for role in roles if role.state is not RoleState.OFFLINE]
