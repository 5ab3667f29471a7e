"""Resumes a node, and follows the roles that return to it."""

from collections.abc import Sequence
from functools import partial

from clustermgr.backends.windows import clock
from clustermgr.backends.windows.acting.calls import Call, WsfcKind, pipeline
from clustermgr.backends.windows.acting.checks import Check, View
from clustermgr.backends.windows.acting.endings import Failed
from clustermgr.backends.windows.acting.handlers import handles
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.procedures.cluster_reads import COMPLETE, require, unmet
from clustermgr.backends.windows.procedures.nodes.tested_replicas import fail_back_with_tests
from clustermgr.backends.windows.reads import Read
from clustermgr.backends.windows.state.answers import node_id
from clustermgr.backends.windows.state.nodes import RETURN_FAILED, RETURNING
from clusters.domain.actions import conditions as when
from clusters.domain.commands import Failback, ResumeNode
from clusters.domain.items import Node, Role
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.placement import backups
from clusters.domain.state import State
from clusters.domain.states import DrainState, RoleState
from clusters.domain.values.node_states import IN_SERVICE
from clusters.domain.values.role_statuses import MOVING_STATUSES

FAILBACKS = {Failback.NONE: "NoFailback", Failback.IMMEDIATE: "Immediate", Failback.POLICY: "Policy"}


@handles(ResumeNode)
async def resume_node(run: Run, command: ResumeNode) -> Message:
    return await fail_back_with_tests(run, command.node, partial(_resume_node, run, command))


async def _resume_node(run: Run, command: ResumeNode) -> Message:
    await require(run, lambda state: unmet(state, command.subject, when.node_in_service))
    before = run.original(Node, command.node)
    if not before.paused:
        return NOTHING
    # The state forgets this as soon as the node is up.
    drained = run.remember("drained", lambda: [role.id for role in run.state.all(Role) if role.home == before.id])
    await resume(run, command.node, command.failback, "resume")
    if command.failback is Failback.IMMEDIATE and (drained or before.drain is not DrainState.NONE):
        returning = _Return(run, command.node, drained)
        await run.wait("returned", Check(returning.has_ended, reads=returning.needed_reads))
        return returning.excuse(run.state)
    return NOTHING


async def resume(run: Run, node: str, failback: Failback, name: str) -> None:
    """Resume the node, which also ends its drain. `name` is that of the step."""

    def is_resumed(view: View) -> bool:
        found = require_member(view, node)
        return found.drain is not DrainState.DRAINING and view.expect(not found.paused)

    call = Call(pipeline(WsfcKind.NODE, node, "Resume-ClusterNode", Failback=FAILBACKS[failback]))
    await run.send(name, call, Check(lambda view: not view.item(Node, node).paused, reads=COMPLETE))
    await run.wait(f"{name} ended", Check(is_resumed, reads=COMPLETE))


def require_member(view: View, node: str) -> Node:
    """Return the node. Raises Failed if it has left the cluster, or the cluster has stopped."""
    if view.state.cluster.has_quorum is False:
        raise Failed(say("quorum-lost"))
    if (found := view.item(Node, node)).state not in IN_SERVICE:
        raise Failed(say("node-lost", node=node))
    return found


def is_moving(role: Role) -> bool:
    """Return whether the role moves, or may do so: Windows shows a plain move as a stop and a start."""
    return role.status in MOVING_STATUSES or role.state is RoleState.PENDING


class _Return:
    """The failback of the roles that the console saw leave. Before Server 2022, only they show when it has ended."""

    def __init__(self, run: Run, node: str, roles: Sequence[str]) -> None:
        self._run = run
        self._node = node
        self._roles = roles
        self._has_begun = False
        self._moved_at = clock.monotonic()

    def needed_reads(self, state: State) -> Sequence[Read]:
        """The observer follows roles that move."""
        return () if any(map(is_moving, self._existing(state))) else COMPLETE

    def has_ended(self, view: View) -> bool:
        require_member(view, self._node)
        roles = self._existing(view.state)
        status = self._status(view)
        missing = [role.id for role in roles if role.owner != self._node]
        if status == RETURNING or any(map(is_moving, roles)):
            self._has_begun = True
            self._moved_at = clock.monotonic()
            self._report(len(roles), len(roles) - len(missing))
            return False
        if roles and not missing:
            return True
        is_quiet = clock.monotonic() - self._moved_at >= self._run.timing.unanswered_s
        if not (view.is_late and view.answers) or (missing and status is None and not is_quiet):
            return False
        if self.excuse(view.state):
            return True
        if missing and not view.expect(self._has_begun or len(missing) < len(roles) or status == RETURN_FAILED):
            return False
        if missing or status == RETURN_FAILED:
            raise Failed(
                say("roles-not-returned", roles=",".join(missing)) if missing else say("windows-failback-failed")
            )
        return True

    def excuse(self, state: State) -> Message:
        return backups.excused_from_failback([role for role in self._existing(state) if role.owner != self._node])

    def _existing(self, state: State) -> list[Role]:
        return [role for identity in self._roles if (role := state.find(Role, identity))]

    def _status(self, view: View) -> int | None:
        rows = (row for row in view.records("nodes") if node_id(row) == self._node)
        return next((row.number("NodeFailbackStatus") for row in rows), None)

    def _report(self, total: int, done: int) -> None:
        if total:
            self._run.report(say("roles-return", done=done, total=total), done / total)
        else:
            self._run.report(say("windows-failback-running"))
