"""Reads one virtual machine on its owner node, also if it moves meanwhile."""

from collections.abc import Callable, Iterable, Mapping, Sequence
from contextlib import suppress
from dataclasses import dataclass, replace
from functools import partial
from typing import Any

from clustermgr.backends.windows.acting.calls import Call, WsfcKind, pipeline
from clustermgr.backends.windows.acting.checks import Check, View, existing, read_on
from clustermgr.backends.windows.acting.endings import Failed, Unknown, Unread
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.reads import Part, Read
from clustermgr.backends.windows.state.records import NO_RECORD, Record
from clusters.domain.items import Resource
from clusters.domain.messages import say
from clusters.domain.state import State
from clusters.domain.states import ResourceState
from vms.domain.items import Power, VirtualMachine

MACHINE = "virtual-machine"
CONFIGURATION = "virtual-machine-configuration"


@dataclass(frozen=True, slots=True)
class Found:
    """A machine with its tables, which have what the item lacks: exact names and paths, and the places of devices."""

    machine: VirtualMachine
    tables: Mapping[str, Sequence[Record]]

    def first(self, table: str) -> Record:
        return next(iter(self.tables[table]), NO_RECORD)


def machine_check[T](
    role: str, result: Callable[[Found, View], T | None], *tables: str, with_files: bool = False
) -> Check[T | None]:
    """Return a check that has no result until the owner has returned these tables completely."""

    def checked(view: View) -> T | None:
        answers = [answer for answer in view.answers if answer.read.machine]
        rows = {
            table: answer.records(table)
            for table in ("machines", "hardware", *tables)
            for answer in answers
            if answer.is_complete(table)
        }
        if rows.keys() >= {"hardware", *tables}:
            return result(Found(as_reported(view, role), {"machines": [], **rows}), view)
        if view.is_late:
            raise Unread(say("machine-read-incomplete"))
        return None

    return Check(checked, (role,), partial(_reads, role, with_files=with_files))


def as_reported(view: View, role: str) -> VirtualMachine:
    """Return the machine. Its state is unknown unless Hyper-V has reported it in these answers."""
    machine = view.item(VirtualMachine, role)
    is_reported = any(row.guid("Name") == machine.uuid for row in view.records("machines"))
    return machine if is_reported else replace(machine, power=Power.UNKNOWN)


async def read_again(run: Run, role: str) -> None:
    """Let the state show the details of the machine, also if a restart has skipped the steps that read them."""
    with suppress(Failed):
        await run.read(*_reads(role, run.state))


async def read_once(
    run: Run, name: str, role: str, *tables: str, refuse: Callable[[Found, State], None] = lambda found, state: None
) -> Found:
    """Return the machine as this step first read it. `refuse` raises Failed if the command is impossible."""

    def stored(found: Found, view: View) -> Any:
        refuse(found, view.state)
        rows = {table: [(row.places, row.values) for row in rows] for table, rows in found.tables.items()}
        return found.machine, rows

    check = machine_check(role, stored, *tables, with_files="files" in tables)
    try:
        machine, rows = await run.wait(name, check)
    except Unread, Unknown:
        if not (offline := offline_configurations(run.state, role)):
            raise
        await _bring_online(run, role, offline[0].id)
        machine, rows = await run.wait(name, check)
    return Found(machine, {table: [_record(*row) for row in records] for table, records in rows.items()})


def resources_of(state: State, role: str, kind: str) -> list[Resource]:
    """Return the resources of one type, in the order in which the machine of a role is chosen."""
    return sorted((found for found in state.resources_of(role) if found.type == kind), key=lambda found: found.id)


def offline_configurations(state: State, role: str) -> list[Resource]:
    """Hyper-V does not have a machine while this resource is offline, as it is after the role was stopped."""
    return [found for found in resources_of(state, role, CONFIGURATION) if found.state is ResourceState.OFFLINE]


async def _bring_online(run: Run, role: str, resource: str) -> None:
    """The machine itself stays off."""

    def is_online(view: View) -> bool:
        state = view.item(Resource, resource).state
        if view.is_late and state is ResourceState.FAILED:
            raise Failed(say("configuration-is-offline", resource=resource))
        return view.expect(state is not ResourceState.OFFLINE) and state is ResourceState.ONLINE

    await run.send("configuration", Call(pipeline(WsfcKind.RESOURCE, resource, "Start-ClusterResource", Wait=0)))
    await run.wait("configuration online", Check(is_online, (role,)))


def _reads(role: str, state: State, *, with_files: bool = False) -> Iterable[Read]:
    machine = existing(state, VirtualMachine, role)
    parts = (Part.MACHINE, Part.MACHINE_FILES) if with_files else (Part.MACHINE,)
    return [read_on(state, machine.owner, part, machine.uuid) for part in parts]


def _record(places: Mapping[str, int], values: Sequence[Any]) -> Record:
    """The journal returns lists as tuples."""
    return Record(places, [list(value) if isinstance(value, tuple) else value for value in values])
