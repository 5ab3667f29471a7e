"""The rows of the table `machines`: what each host says about its machines, and since when they run."""

from collections.abc import Collection
from dataclasses import dataclass
from datetime import datetime, timedelta

from clustermgr.backends.windows.state.answers import NETBIOS_LENGTH, TableAnswer
from clustermgr.backends.windows.state.records import Record, host_name

TOLERANCE = timedelta(seconds=10)
MAX_UPTIME_MS = 30 * 365 * 86_400_000
MAX_DURATION = timedelta(minutes=10)
RUNNING = 2
OFF = 3
ALWAYS_CHANGING = ("ProcessorLoad", "UpTime", "MemoryAvailable")
LEAST_AVAILABLE = -10_000  # percent; a lower number is no measurement


@dataclass(slots=True)
class Summary:
    """The row of a machine on one host."""

    order: int
    row: Record
    started_at: datetime | None


@dataclass(frozen=True, slots=True)
class Load:
    """What a machine uses: percent of the host's processors, its assigned memory, and the memory that it needs."""

    share_of_host: int | None
    memory_mb: int | None
    demand_mb: int | None = None


class Summaries:
    """The newest row of each machine on each host. During a migration, both hosts may have one."""

    def __init__(self, starts: dict[str, datetime]) -> None:
        self.loads: dict[str, dict[str, Load]] = {}  # by host and machine
        self._rows: dict[str, dict[str, Summary]] = {}  # by machine and host
        # By the clock of the node that answered last, and by that of the console.
        self._starts: dict[str, tuple[datetime | None, datetime]] = {key: (None, at) for key, at in starts.items()}

    def find(self, machine: str, host: str) -> Summary | None:
        return self._rows.get(machine, {}).get(host)

    def take(self, answer: TableAnswer) -> list[str]:
        """Keep the rows of a reply, also of an incomplete table. Return the machines whose state has changed."""
        changed = []
        for row in answer.records("machines"):
            machine = row.guid("Name")
            host = host_name(row.text("HostComputerSystemName")) or answer.host
            if answer.host.startswith(host) and len(host) == NETBIOS_LENGTH:
                host = answer.host  # Windows has shortened the name
            old = self.find(machine, host)
            if not machine or (old and old.order > answer.order):
                continue
            if old and _is_off(row) and not _is_off(old.row):
                self._starts.pop(machine, None)  # the next start is a new one, however soon it comes
            summary = Summary(answer.order, row, self._start(answer, machine, row))
            self._rows.setdefault(machine, {})[host] = summary
            self.loads.setdefault(host, {})[machine] = _load(row)
            if old is None or old.started_at != summary.started_at or _lasting(old.row) != _lasting(row):
                changed.append(machine)
        return changed

    def keep_only(self, machines: Collection[str], order: int) -> None:
        """Forget other machines, unless they were read since `order`: their roles may be about to appear."""
        for machine, rows in list(self._rows.items()):
            if machine not in machines and all(summary.order < order for summary in rows.values()):
                for host in self._rows.pop(machine):
                    self.loads.get(host, {}).pop(machine, None)
                self._starts.pop(machine, None)

    def _start(self, answer: TableAnswer, machine: str, row: Record) -> datetime | None:
        """Return when the machine started, by the console's clock. The result differs a little with each read, and the
        clocks of nodes differ: the former time stays if one of both clocks confirms it."""
        uptime_ms = row.number("UpTime", MAX_UPTIME_MS)
        if uptime_ms is None or (not uptime_ms and row.code("EnabledState") != RUNNING):
            return None
        uptime = timedelta(milliseconds=uptime_ms)
        duration = min(answer.ended - answer.began, MAX_DURATION)
        on_node = answer.began - uptime
        here = answer.at - duration - uptime
        former_on_node, former = self._starts.get(machine, (None, None))
        tolerance = TOLERANCE + duration  # the row was read at some moment of the call
        if former and (
            abs(here - former) < tolerance or (former_on_node and abs(on_node - former_on_node) < tolerance)
        ):
            here = former
        self._starts[machine] = on_node, here
        return here


def _load(row: Record) -> Load:
    return Load(row.number("ProcessorLoad", 100), row.number("MemoryUsage"), _demand(row))


def _demand(row: Record) -> int | None:
    """Return the memory that the guest needs, or None. The available share is negative while memory is short."""
    assigned_mb = row.number("MemoryUsage")
    available = row.raw("MemoryAvailable")
    if row.code("EnabledState") != RUNNING or not assigned_mb or type(available) is not int:
        return None
    return round(assigned_mb * (100 - available) / 100) if LEAST_AVAILABLE <= available < 100 else None


def _is_off(row: Record) -> bool:
    return row.code("EnabledState") == OFF


def _lasting(row: Record) -> list[object]:
    values = list(row.values)
    for column in ALWAYS_CHANGING:
        if column in row.places:
            values[row.places[column]] = None
    return values
