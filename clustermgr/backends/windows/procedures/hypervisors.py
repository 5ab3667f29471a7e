"""Asks the Hyper-V of a node which machines it has. Nothing here is stored: each question gets a new answer."""

import asyncio
from collections.abc import Awaitable, Callable, Collection, Iterable
from contextlib import suppress
from dataclasses import dataclass, field
from datetime import datetime

from clustermgr.backends.windows import clock
from clustermgr.backends.windows.acting.calls import Call
from clustermgr.backends.windows.acting.checks import read_on
from clustermgr.backends.windows.acting.endings import Declined, Unread
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.reads import Part, Reply
from clustermgr.backends.windows.state.answers import TableAnswer
from clustermgr.backends.windows.state.records import Record
from clustermgr.backends.windows.tables import Malformed, parse_tables
from clusters.domain.placement.leaving_nodes import is_serving
from clusters.domain.requests.announced_stops import machines_of
from clusters.domain.state import State
from clusters.domain.states import ResourceState

TRIES = 3  # a table is incomplete if a machine leaves its node during the read
NO_NAMESPACE = "hresult 0x8004100e"  # of WMI


@dataclass(frozen=True, slots=True)
class Inventory:
    """The machines of a node: rows of the tables `machines`, which has their states, `hardware` and `drives`."""

    asked_at: datetime
    machines: list[Record] = field(default_factory=list)
    hardware: list[Record] = field(default_factory=list)
    drives: list[Record] = field(default_factory=list)


async def inventories(run: Run, nodes: Collection[str], *, are_outside: bool = False) -> dict[str, Inventory]:
    """Return the inventories of those nodes that answer completely. Raises Failed if one has no address.

    The settings take long to read on a full node. So a quick read of the states comes last, and shows that the node has
    got no other machine meanwhile. A direct call comes first: the observer would try a dead node for minutes.
    `are_outside` says that the nodes are no members: the state does not show that while no node returns the cluster.
    """
    found: dict[str, Inventory] = {}
    way = _query if are_outside else ask
    for _ in range(TRIES):
        responding = await _ask_all(run, nodes, Part.LOCAL_MACHINES, _query)
        settings = await _ask_all(run, responding, Part.HOST, way)
        asked_at = clock.now()
        states = await _ask_all(run, responding, Part.LOCAL_MACHINES, way)
        parts = {node: _inventory(run, settings.get(node), answer, asked_at) for node, answer in states.items()}
        found = {node: inventory for node, inventory in parts.items() if inventory}
        if not are_outside:
            found = {node: one for node, one in found.items() if one.machines or not runs_machines(run.state, node)}
        if len(found) == len(nodes) or len(settings) < len(responding):
            break
    return found


async def ask(run: Run, node: str, part: Part, machine: str = "") -> TableAnswer | None:
    """Return the answer of the node with this id, or None. The observer reads only nodes that are in service."""
    if not is_serving(run.state, node):
        return await _query(run, node, part, machine)
    with suppress(Unread):
        return next(iter((await run.read(read_on(run.state, node, part, machine))).answers), None)
    return None


async def responds(run: Run, node: str) -> bool:
    """Return whether a member answers at the first try."""
    return is_serving(run.state, node) and await _query(run, node, Part.LOCAL_MACHINES) is not None


def has_tables(answer: TableAnswer, *tables: str) -> bool:
    return all(answer.is_complete(table) and not answer.is_unsupported(table) for table in tables)


async def _query(run: Run, node: str, part: Part, machine: str = "") -> TableAnswer | None:
    read = read_on(run.state, node, part, machine)
    with suppress(Declined, Unread, Malformed):
        outputs = await run.query(Call((read.step,), node=node))
        tables = parse_tables(str(output.get("Value")) for output in outputs)
        return TableAnswer(Reply(read, tables, 0, clock.now()))
    return None


async def _ask_all(
    run: Run, nodes: Collection[str], part: Part, way: Callable[[Run, str, Part], Awaitable[TableAnswer | None]]
) -> dict[str, TableAnswer]:
    answers = await asyncio.gather(*(way(run, node, part) for node in nodes))
    return {node: answer for node, answer in zip(nodes, answers, strict=True) if answer}


def _inventory(run: Run, settings: TableAnswer | None, states: TableAnswer, asked_at: datetime) -> Inventory | None:
    """Without rights, the table of states is only empty. The read of the settings fails then."""
    if _has_no_hyperv(states) and not machines_of(run.state):
        return Inventory(asked_at)
    if not (settings and has_tables(settings, "machines", "hardware", "drives") and has_tables(states, "machines")):
        return None
    hardware = settings.records("hardware")
    machines = states.records("machines")
    named = _ids(hardware, "Id") | _ids(machines, "Name")
    if "" in named or not named <= _ids(settings.records("machines"), "Name"):
        return None
    if bool(hardware) != bool(machines):
        return None
    return Inventory(asked_at, machines, hardware, settings.records("drives"))


def runs_machines(state: State, node: str) -> bool:
    """Return whether the cluster says that a machine runs on the node."""
    resources = (resource for role in state.roles_on(node) for resource in state.resources_of(role.id))
    is_online = any(found.type == "virtual-machine" and found.state is ResourceState.ONLINE for found in resources)
    return is_online and is_serving(state, node)


def _has_no_hyperv(states: TableAnswer) -> bool:
    """A node that has just started says the same, so this counts only in a cluster without any machine."""
    return any(row.lookup("ErrorId").startswith(NO_NAMESPACE) for row in states.records("problems"))


def _ids(rows: Iterable[Record], column: str) -> set[str]:
    return {row.guid(column) for row in rows}
