"""The events that both nodes have logged about a migration, and the cause of a failure that they name.

Windows translates the messages, but not the IDs of events and the error codes in their texts.
"""

import asyncio
import re
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import timedelta

from clustermgr.backends.windows.acting.refusals import cause_in
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.history.records import HIGH_AVAILABILITY, MACHINE_MANAGEMENT, EventRecord
from clustermgr.backends.windows.procedures.role_moves import MovePlan
from clustermgr.backends.windows.reads import Part, Read
from clustermgr.backends.windows.state.records import GUID
from clusters.domain.items import Node
from clusters.domain.log import Level
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.text.original_texts import with_original
from vms.domain.items import VirtualMachine

LOGS = (HIGH_AVAILABILITY, MACHINE_MANAGEMENT)
CLOCKS_DIFFER = timedelta(seconds=2)
MAX_SHOWN = 12
COMPLETED = frozenset({20415, 20417, 20418})
NOT_CONNECTED = 20306
SETUP_FAILED = 21125
PROCESSORS_DIFFER = "processor-specific features"  # in event 21502, without a code: known only in English
BY_CODE = {
    **dict.fromkeys((0x8007271D, 0x80072746, 0x8007274C, 0x8007274D), say("hyperv-migration-not-connected")),
    **dict.fromkeys((0x000013AB, 0x800713AB), say("hyperv-migration-no-network")),
    **dict.fromkeys((0x8009030D, 0x8009030E), say("hyperv-migration-not-authenticated")),
    0x80070005: say("hyperv-migration-access-denied"),
    0xC03A0014: say("hyperv-migration-file-unusable"),
}
CODE = re.compile(r"0x[0-9a-f]{8}\b", re.IGNORECASE)


@dataclass(frozen=True, slots=True)
class Event:
    node: str  # its name
    record: EventRecord

    @property
    def text(self) -> str:
        return " ".join((self.record.message or ", ".join(self.record.values)).split())


class MigrationLogs:
    """The logs of the source and the target, from the moment at which the migration was planned."""

    def __init__(self, run: Run, plan: MovePlan, machine: VirtualMachine, positions: Sequence[tuple[str, str, int]]):
        self._run = run
        self._reads = [Read(Part.LOG, node, log=log, after=after) for node, log, after in positions]
        self._since = plan.read_at - CLOCKS_DIFFER
        names = (plan.before.name, machine.name, *(item.name for item in run.state.resources_of(machine.id)))
        self._uuid = machine.uuid
        self._names = {name.casefold() for name in names}

    @classmethod
    async def opened(cls, run: Run, plan: MovePlan, machine: VirtualMachine) -> MigrationLogs:
        async def positions() -> list[tuple[str, str, int]]:
            nodes = [run.original(Node, node).name for node in (plan.before.owner, plan.target)]
            reads = [read for node in nodes for read in await run.log_reads(node)]
            return [(read.node, read.log, read.after) for read in reads if read.log in LOGS]

        return cls(run, plan, machine, await run.step("logs", positions))

    async def events(self) -> list[Event]:
        """Return the events of the migration, oldest first, as far as the nodes respond."""
        logs = await asyncio.gather(*map(self._run.read_log, self._reads))
        found = (Event(read.node, record) for read, log in zip(self._reads, logs, strict=True) for record in log)
        return sorted(filter(self._is_related, found), key=lambda event: event.record.time)

    def _is_related(self, event: Event) -> bool:
        """Errors of the connection between the nodes name no machine."""
        record = event.record
        values = [value.casefold() for value in event.record.values]
        if record.time < self._since:
            return False
        if self._names.intersection(values) or (self._uuid and self._uuid in " ".join(values)):
            return True
        return record.code == NOT_CONNECTED and not GUID.search(" ".join(values))


def is_completed(events: Sequence[Event]) -> bool:
    return any(event.record.code in COMPLETED for event in events)


def has_errors(events: Sequence[Event]) -> bool:
    return any(event.record.level in (Level.ERROR, Level.CRITICAL) for event in events)


def has_own_errors(events: Sequence[Event]) -> bool:
    """An error of the connection can be that of another migration between the same nodes."""
    return has_errors([event for event in events if event.record.code != NOT_CONNECTED])


def cause_of(events: Sequence[Event]) -> Message:
    """Return the most exact cause that the console knows, or NOTHING."""
    problems = [event for event in events if event.record.level is not Level.INFORMATION]
    text = " ".join(part for event in problems for part in (event.text, *event.record.values))
    ids = {event.record.code for event in problems}
    if PROCESSORS_DIFFER in text:
        return say("hyperv-migration-processors-differ")
    known = (BY_CODE.get(int(code, 16)) for code in CODE.findall(text))
    vague = say("hyperv-migration-switch-missing") if SETUP_FAILED in ids else NOTHING
    return next(filter(None, known), NOTHING) or cause_in(text) or vague


def with_events(message: Message, events: Sequence[Event]) -> Message:
    lines = (f"{event.node} {event.record.code}: {event.text}" for event in events[-MAX_SHOWN:])
    return with_original(message, *lines)
