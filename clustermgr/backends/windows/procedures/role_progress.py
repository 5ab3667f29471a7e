"""Finds out when a role that starts, stops or moves is waiting, and when it has failed."""

from collections.abc import Sequence
from contextlib import suppress

from clustermgr.backends.windows.acting.checks import View, existing, read_on
from clustermgr.backends.windows.acting.endings import Failed, NoEffect
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.reads import Part
from clustermgr.backends.windows.state.answers import TableAnswer
from clusters.domain.items import Node, Role
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.state import State
from clusters.domain.states import RoleType
from clusters.domain.values.node_states import IN_SERVICE
from clusters.domain.values.role_statuses import RoleStatus

FOR_PROVIDERS = say("waits-for-providers")


class Standstill:
    """Finds out that the cluster has stopped working on a role.

    One read does not show that. Just after a call, the cluster has not begun yet. Between two steps, such as offline on
    one node and starting on the next, the role is at rest for a moment.
    """

    def __init__(self) -> None:
        self.has_begun = False
        self._first_seen: Sequence[TableAnswer] | None = None

    def is_reached(self, view: View, *, is_working: bool, has_proof: bool) -> bool:
        """`has_proof`: the view shows a failure, or work between two reads.

        Raises NoEffect if the cluster has shown neither that nor any work for too long: it may still begin.
        """
        if is_working:
            self.has_begun = True
            self._first_seen = None
        elif self._first_seen is None and (self.has_begun or view.is_overdue or (has_proof and view.is_late)):
            self._first_seen = view.answers
        if self._first_seen is None or self._first_seen is view.answers:
            return False
        if self.has_begun or has_proof:
            return True
        if view.is_overdue:
            raise NoEffect
        self._first_seen = None
        return False


def shows_attempt(state: State, before: Role, *targets: str) -> bool:
    """Return whether the cluster has worked on the role since `before`, or has lost a node that the work needs."""
    role = existing(state, Role, before.id)
    has_changed = (role.owner, role.state) != (before.owner, before.state)
    has_new_reason = role.information not in (NOTHING, before.information)
    return has_changed or has_new_reason or bool(lost_node(state, role.owner, *targets))


def wait_reason(role: Role) -> Message:
    """Return why the cluster starts or moves the role later, or NOTHING. A role without room may wait for ever."""
    if role.status == RoleStatus.QUEUED:
        return say("windows-move-queued")
    if role.status == RoleStatus.WAITING and role.information in (NOTHING, FOR_PROVIDERS):
        return role.information or say("windows-start-queued")
    return NOTHING


def lost_node(state: State, *nodes: str) -> Message:
    """Return that one of these nodes is no longer in service, or NOTHING."""
    found = ((identity, state.find(Node, identity)) for identity in nodes)
    lost = (identity for identity, node in found if node is None or node.state not in IN_SERVICE)
    return next((say("node-lost", node=identity) for identity in lost), NOTHING)


async def read_machine_of(run: Run, identity: str) -> None:
    """Let the state show the power of a role's virtual machine. In some clusters only its owner reports that."""
    role = run.state.find(Role, identity)
    if role and role.type is RoleType.VIRTUAL_MACHINE and not lost_node(run.state, role.owner):
        with suppress(Failed):
            await run.read(read_on(run.state, role.owner, Part.LOCAL_MACHINES))
