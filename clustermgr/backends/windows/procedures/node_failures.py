"""Finds out whether a node has failed during an operation, also if it has returned before the console looked.

A failover can leave the state that the operation wanted: the role is offline, or runs on another node.
"""

from collections.abc import AsyncIterator
from contextlib import asynccontextmanager, suppress
from datetime import datetime, timedelta
from functools import partial

from clustermgr.backends.windows import clock
from clustermgr.backends.windows.acting.calls import Call
from clustermgr.backends.windows.acting.checks import existing
from clustermgr.backends.windows.acting.endings import Failed, Unknown
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.history.records import MAX_RECORDS, OPERATIONAL, parse_records
from clustermgr.backends.windows.procedures.role_progress import lost_node
from clustermgr.backends.windows.reads import Part, Read
from clustermgr.backends.windows.tables import Malformed, parse_tables
from clusters.domain.items import Node, Role
from clusters.domain.messages import NOTHING, Message, say, to_parameter
from clusters.domain.states import RoleState, RoleType
from clusters.domain.values.role_statuses import RoleStatus

JOINS = (1061, 1062)  # events: the node has formed the cluster, or joined it
SHORTEST_RESTART = timedelta(seconds=30)
LOG_PERIOD = timedelta(hours=24)  # Get-WsfcLog returns no older events
Position = tuple[int, bool]
"""The number of the newest event in a log, and whether the node has joined in the part that was read."""


@asynccontextmanager
async def without_node_failure(run: Run, *roles: str) -> AsyncIterator[None]:
    """Raise Unknown after the block if the node of these roles has failed, and one was a running machine."""
    await note_owner(run, *roles)
    yield
    await require_no_failure(run)


async def require_no_failure(run: Run) -> None:
    """Raise Unknown if there is an `owner_failure`: nothing shows whether the work had ended before it."""
    if failure := await owner_failure(run):
        raise unconfirmed(failure)


def unconfirmed(failure: Message) -> Unknown:
    return Unknown(say("windows-guest-may-have-crashed", why=to_parameter([failure])))


async def note_owner(run: Run, *roles: str) -> None:
    """Store what `owner_failure` needs. The roles have the same owner."""

    async def find() -> tuple[str, str, int, datetime] | None:
        found = filter(None, (run.state.find(Role, role) for role in roles))
        machine = next(filter(may_have_guest, found), None)
        if machine is None or lost_node(run.state, machine.owner):
            return None
        reads = await run.log_reads(existing(run.state, Node, machine.owner).name)
        position = next(read.after for read in reads if read.log == OPERATIONAL)
        return machine.owner, machine.id, position, clock.now()

    await run.step("owner of guests", find)


async def owner_failure(run: Run) -> Message:
    """Return that the node has failed since `note_owner`, or may have; otherwise NOTHING."""
    noted: tuple[str, str, int, datetime] | None = run.remember("owner of guests", lambda: None)
    if noted is None:
        return NOTHING
    return await run.step("failure of the owner", partial(_failure, run, *noted))


def may_have_guest(role: Role) -> bool:
    """Return whether the role is a virtual machine that is not known to be off or saved."""
    is_stopped = role.state is RoleState.OFFLINE or role.status in (RoleStatus.OFF, RoleStatus.SAVED)
    return role.type is RoleType.VIRTUAL_MACHINE and not is_stopped


async def _failure(run: Run, node: str, role: str, position: int, noted_at: datetime) -> Message:
    lost = lost_node(run.state, node)
    if lost or clock.now() - noted_at < SHORTEST_RESTART:
        return lost
    # The position can be minutes too old, so the time counts as well. Only an answer has that of the cluster.
    answers = (await run.read(roles=(role,))).answers
    elapsed = clock.now() - noted_at
    since = answers[0].ended - elapsed if answers else None
    joins = await read_joins(run, existing(run.state, Node, node), position, since)
    if joins and joins[1]:
        return say("node-lost", node=node)
    # A console that was running has watched the node, so it does not need the log.
    if run.was_interrupted and (joins is None or elapsed > LOG_PERIOD):
        return say("windows-node-history-unread", node=node)
    return lost_node(run.state, node)


async def read_joins(run: Run, node: Node, after: int, since: datetime | None = None) -> Position | None:
    """Read the events after this number. Joins before `since` do not count. Return None if the log cannot be read."""
    has_joined = False
    with suppress(Failed, Malformed):
        while True:
            outputs = await run.query(Call((Read(Part.LOG, log=OPERATIONAL, after=after).step,), node=node.id))
            records = parse_records(parse_tables((str(output.get("Value")) for output in outputs), "log"))
            joins = [record.time for record in records if record.code in JOINS]
            has_joined |= any(since is None or time >= since for time in joins)
            after = records[-1].number if records else after
            if len(records) < MAX_RECORDS:
                return after, has_joined
    return None
