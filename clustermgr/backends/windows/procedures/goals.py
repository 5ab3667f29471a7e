"""Steps for calls that change the configuration: each has a goal, which a read shows as soon as the call returns."""

from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, replace
from typing import Any

from clustermgr.backends.windows.acting.calls import Call
from clustermgr.backends.windows.acting.checks import Check, View
from clustermgr.backends.windows.acting.endings import Declined, Failed, Unknown
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.reads import Part, Read
from clustermgr.backends.windows.state.records import NO_RECORD, Record
from clusters.domain.messages import Message, say, to_parameter

CLUSTER = Read(Part.CLUSTER)
ROLES = Read(Part.ROLES)
STORAGE = Read(Part.STORAGE)
NOT_FOUND = frozenset({"WsfcObjectNotFound", "ClusterObjectNotFound"})


async def achieve(run: Run, name: str, call: Call, goal: Check[Any]) -> None:
    """Send a call, and read until its goal is reached. Raises Failed if the call has no effect."""
    await run.send(name, call, goal)
    await confirm(run, name, goal)


async def achieve_removal(run: Run, name: str, call: Call, is_gone: Check[Any]) -> None:
    """Like `achieve`. An object that somebody else has removed meanwhile is no failure."""
    try:
        await run.send(name, call, is_gone)
    except Declined as declined:
        if declined.error_id not in NOT_FOUND:
            raise
    await confirm(run, name, is_gone)


async def confirm(run: Run, name: str, goal: Check[Any]) -> None:
    """Read until the goal of the last call is reached. Raises NoEffect if that takes too long."""

    def has_ended(view: View) -> bool:
        return view.expect(bool(goal.result(view)))

    await run.wait(f"{name}: end", replace(goal, result=has_ended))


@dataclass(frozen=True, slots=True)
class Change:
    """One of several calls that change the same object."""

    name: str
    call: Call
    goal: Check[Any]


async def achieve_all(run: Run, changes: Sequence[Change]) -> None:
    """Send the calls, and confirm their goals with one read. All goals must have the same reads."""

    def are_reached(view: View) -> bool:
        return all(change.goal.result(view) for change in changes)

    for done, change in enumerate(changes):
        run.report(progress=done / len(changes))
        try:
            await run.send(change.name, change.call, change.goal)
        except Failed as failed:
            if not done:
                raise
            raise Failed(say("windows-partly-changed", why=to_parameter([failed.message]))) from failed
    if changes:
        await confirm(run, changes[-1].name, replace(changes[-1].goal, result=are_reached))


@contextmanager
def leaving(remains: Message) -> Iterator[None]:
    """Add to a failure in the block what earlier steps have left. The sentence has the failure as `why`."""
    try:
        yield
    except (Failed, Unknown) as ended:
        message = replace(remains, params=tuple(sorted((*remains.params, ("why", to_parameter([ended.message]))))))
        raise (Unknown if isinstance(ended, Unknown) else Failed)(message) from ended


def refuse(reason: Message) -> None:
    """Raise Failed if there is a reason."""
    if reason:
        raise Failed(reason)


def rows(view: View, table: str) -> list[Record]:
    """Return the rows of a table. Raises Failed if the node could not read all: a missing row would prove nothing."""
    if not any(answer.is_complete(table) for answer in view.answers):
        raise Failed(say("windows-setting-unread"))
    return view.records(table)


def row_of(view: View, table: str, identity: str) -> Record:
    """Return the row with this id, or NO_RECORD."""
    return next((row for row in reversed(view.records(table)) if row.guid("Id") == identity), NO_RECORD)


def row_named(view: View, table: str, name: str) -> Record:
    """Return the row with this name, as Windows has it or as the console shows it; or NO_RECORD."""
    found = (row for row in rows(view, table) if name.casefold() in (row.lookup("Name"), row.text("Name").casefold()))
    return next(found, NO_RECORD)
