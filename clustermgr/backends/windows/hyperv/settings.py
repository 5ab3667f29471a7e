"""The tables about the settings and devices of machines, kept for each machine."""

from collections import defaultdict
from collections.abc import Collection

from clustermgr.backends.windows.reads import Part
from clustermgr.backends.windows.state.answers import Rows, TableAnswer
from clustermgr.backends.windows.state.records import Record, guid

OF_ALL = ("drives", "adapters", "guests", "checkpoints", "parts")
"""Tables whose rows name their machine."""
OF_ONE = ("dvds", "services", "options", "boot")
"""Tables that only a read of one machine has."""

Tables = dict[str, Rows]


class MachineSettingsCache:
    """The newest complete rows of each machine, whichever host has returned them."""

    def __init__(self) -> None:
        self._tables: dict[str, Tables] = {}

    def of(self, machine: str) -> Tables:
        return self._tables.get(machine, {})

    def take(self, answer: TableAnswer) -> list[str]:
        """Keep the rows of a reply, and return the machines whose rows have changed."""
        if answer.read.part is Part.MACHINE_FILES:
            machine = guid(answer.read.machine)
            # The sizes of the files that could be read are useful without the others.
            return [machine] if self._keep(machine, "files", answer.order, answer.records("files")) else []
        hardware = {machine: row for row in answer.records("hardware") if (machine := row.guid("Id"))}
        changed = {machine for machine, row in hardware.items() if self._keep(machine, "hardware", answer.order, [row])}
        for table in filter(answer.is_complete, OF_ALL):
            rows = _by_machine(answer.records(table))
            changed |= {machine for machine in hardware if self._keep(machine, table, answer.order, rows[machine])}
        for machine, found in _by_machine(answer.records("protectors")).items():  # each row is complete by itself
            if machine in hardware and self._keep(machine, "protectors", answer.order, found):
                changed.add(machine)
        if answer.read.part is Part.MACHINE and (machine := guid(answer.read.machine)) in hardware:
            for table in filter(answer.is_complete, OF_ONE):
                changed |= {machine} if self._keep(machine, table, answer.order, answer.records(table)) else set()
        return list(changed)

    def keep_only(self, machines: Collection[str], order: int) -> None:
        """Forget other machines, unless they were read since `order`."""
        self._tables = {
            machine: tables
            for machine, tables in self._tables.items()
            if machine in machines or any(rows.order >= order for rows in tables.values())
        }

    def _keep(self, machine: str, table: str, order: int, records: list[Record]) -> bool:
        tables = self._tables.setdefault(machine, {})
        old = tables.get(table)
        if old is not None and old.order > order:
            return False
        tables[table] = Rows(order, records)
        return old is None or old.records != records


def _by_machine(records: list[Record]) -> defaultdict[str, list[Record]]:
    rows = defaultdict(list)
    for row in records:
        rows[row.guid("VMId")].append(row)
    return rows
