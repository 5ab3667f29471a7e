"""Reads the output of `virsh domstats`, `virsh domjobinfo --rawstats` and the statistics of the host. Pure.

Only numbers are read, never translated words. Unknown lines are skipped, and missing numbers are None.
"""

import re
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime

from clustermgr.backends.pacemaker.parsing.document import parse_number
from vms.domain.items import Power

_HEAD = re.compile(r"Domain: '(.*)'")
_BUSY = re.compile(r"vcpu\.[0-9]+\.time")
_COUNT = re.compile(r"[0-9]{1,19}")  # nanoseconds: years of many processors
_PAIR = re.compile(r"\s*([A-Za-z0-9._-]+)\s*[=:]\s*(\S*)\s*")
STATES = {
    1: Power.RUNNING,
    2: Power.RUNNING,  # "blocked": idle
    3: Power.PAUSED,
    4: Power.STOPPING,
    5: Power.OFF,
    6: Power.PAUSED_CRITICAL,  # crashed, and kept for analysis
    7: Power.PAUSED,  # suspended by the guest
}
RUNNING = 1
PAUSED = 3
# Reasons of the state "running".
BOOTED = 1
MIGRATED = 2
RESTORED = 3
STORAGE_ERROR = 5  # a reason of the state "paused"
PAUSED_REASONS = {
    3: Power.SAVING,
    STORAGE_ERROR: Power.PAUSED_CRITICAL,
    8: Power.STOPPING,
    10: Power.PAUSED_CRITICAL,  # the guest crashed
    11: Power.STARTING,
    13: Power.PAUSED_CRITICAL,  # failed during the post-copy phase of a migration
    14: Power.PAUSED_CRITICAL,  # libvirt could not resume it
}
"""States by virDomainPausedReason. All other reasons mean a normal pause."""
PAUSED_FOR_MIGRATION = (2, 12)  # for a migration, or after the guest has moved
INCOMING_MIGRATION = 4
OUTGOING_MIGRATION = 5
MIGRATIONS = (INCOMING_MIGRATION, OUTGOING_MIGRATION)  # source and target report the same numbers
MAX_REPORT_AGE_SECONDS = 300


@dataclass(frozen=True, slots=True)
class Stats:
    """One machine on one host. `busy_ns` is the processor time that it has used there."""

    name: str
    power: Power
    memory_mb: int | None = None
    cpus: int | None = None
    busy_ns: int | None = None
    demand_mb: int | None = None
    booted: bool = False  # it runs because it was booted there, not restored or migrated
    migrated: bool = False  # it is running because a live migration brought it there
    moving: bool = False  # it is paused for a migration; it also stays so if libvirt failed during the migration
    assigned_mb: int | None = None  # its present memory; `memory_mb` is the maximum
    occupied_mb: int | None = None  # of the host's memory
    reported_s: int | None = None  # when the guest last reported its memory, in seconds since 1970
    has_storage_error: bool = False  # it is paused for that reason
    restored: bool = False  # it runs because it was restored there from its saved state

    def demand_at(self, at: datetime) -> int | None:
        """Return the demand. Without `<stats period>` a guest reports only when it starts, which soon says nothing."""
        is_old = self.reported_s is not None and at.timestamp() - self.reported_s > MAX_REPORT_AGE_SECONDS
        return self.occupied_mb if is_old else self.demand_mb


@dataclass(frozen=True, slots=True)
class Load:
    """The load of a host: the processor time since it started, and its memory in use. `at` is wall time."""

    at: datetime
    busy_ns: int | None
    used_mb: int | None


@dataclass(frozen=True, slots=True)
class Transferred:
    """What a machine has transferred since its start on this host: bytes and requests of its disks, and bytes of its
    network adapters. None: unknown."""

    read: int | None
    written: int | None
    requests: int | None
    received: int | None
    sent: int | None


@dataclass(frozen=True, slots=True)
class MigrationJob:
    """A live migration, as reported by its source. `mb_s` is its mean speed."""

    total: int
    left: int
    round: int
    mb_s: float = 0.0

    @property
    def percent(self) -> int:
        """The share of the memory that is copied. It decreases if the guest writes faster than the network."""
        return max(0, min(99, int(100 * (1 - self.left / self.total)))) if self.total else 0


def read_domstats(text: str) -> dict[str, Stats]:
    """Return the machines by name."""
    return {name: _stats(name, values) for name, values in _blocks(text)}


def read_transferred(text: str) -> dict[str, Transferred]:
    """Return what each machine has transferred, by name."""
    return {name: _transferred(values) for name, values in _blocks(text)}


def _transferred(values: dict[str, str]) -> Transferred:
    def total(device: str, *names: str) -> int | None:
        if values.get(f"{device}.count") == "0":
            return 0
        of_devices = (value for key, value in values.items() if key.startswith(f"{device}.") and key.endswith(names))
        return _sum([_count(value) for value in of_devices])

    return Transferred(
        read=total("block", ".rd.bytes"),
        written=total("block", ".wr.bytes"),
        requests=total("block", ".rd.reqs", ".wr.reqs"),
        received=total("net", ".rx.bytes"),
        sent=total("net", ".tx.bytes"),
    )


def _blocks(text: str) -> Iterator[tuple[str, dict[str, str]]]:
    name: str | None = None
    values: dict[str, str] = {}
    for line in text.splitlines():
        if head := _HEAD.fullmatch(line.strip()):
            if name is not None:
                yield name, values
            name = head[1]
            values = {}
        elif pair := _PAIR.fullmatch(line):
            values[pair[1]] = pair[2]
    if name is not None:
        yield name, values


def _stats(name: str, values: dict[str, str]) -> Stats:
    state = parse_number(values.get("state.state"))
    reason = parse_number(values.get("state.reason"))
    power = STATES.get(state or 0, Power.UNKNOWN)
    if state == PAUSED:
        power = PAUSED_REASONS.get(reason or 0, power)
    busy = [_count(value) for key, value in values.items() if _BUSY.fullmatch(key)]
    return Stats(
        name,
        power,
        _mb(parse_number(values.get("balloon.maximum"))),
        parse_number(values.get("vcpu.current")),
        _sum(busy),
        _mb(_demand(values)),
        state == RUNNING and reason == BOOTED,
        state == RUNNING and reason == MIGRATED,
        state == PAUSED and reason in PAUSED_FOR_MIGRATION,
        _mb(parse_number(values.get("balloon.current"))),
        _mb(_occupied(values)),
        parse_number(values.get("balloon.last-update")),
        has_storage_error=state == PAUSED and reason == STORAGE_ERROR,
        restored=state == RUNNING and reason == RESTORED,
    )


def _demand(values: dict[str, str]) -> int | None:
    """Return the memory that the guest uses, in KiB. If the guest does not report it, its memory on the host counts."""
    assigned, spare = (parse_number(values.get(f"balloon.{name}")) for name in ("current", "usable"))
    if assigned is not None and spare is not None:
        return max(0, assigned - spare)
    return _occupied(values)


def _occupied(values: dict[str, str]) -> int | None:
    assigned, occupied = (parse_number(values.get(f"balloon.{name}")) for name in ("current", "rss"))
    return min(occupied, assigned) if assigned is not None and occupied is not None else None


def _mb(kib: int | None) -> int | None:
    return None if kib is None else kib // 1024


def read_job(text: str) -> MigrationJob | None:
    """Return the progress of a migration from this host, or None."""
    values = _numbers(text)
    if values.get("operation") != OUTGOING_MIGRATION:
        return None
    total = values.get("memory_total") or 0
    left = values.get("memory_remaining") or 0
    copied = values.get("memory_processed") or 0
    elapsed_ms = values.get("time_elapsed") or 0
    mb_s = copied / elapsed_ms / 1000 if elapsed_ms > 0 else 0.0
    return MigrationJob(total, left, values.get("memory_iteration") or 0, max(mb_s, 0.0))


def read_blackout(text: str) -> int | None:
    """Return how long the guest was paused in a completed migration, in milliseconds.

    Use this only for the output of `--completed`: during a migration, the same field has an estimate.
    """
    values = _numbers(text)
    measured = values.get("downtime") if values.get("operation") in MIGRATIONS else None
    return measured if measured is not None and measured >= 0 else None


def _numbers(text: str) -> dict[str, int | None]:
    return {pair[1]: parse_number(pair[2]) for line in text.splitlines() if (pair := _PAIR.fullmatch(line))}


def read_nodeinfo(text: str) -> tuple[int, int]:
    """Return the processors of a host and its memory in MiB, or 0 if they are unknown."""
    cpus = re.search(r"^CPU\(s\):\s+(\d{1,6})\s*$", text, re.MULTILINE)
    memory = re.search(r"^Memory size:\s+(\d{1,15}) KiB\s*$", text, re.MULTILINE)
    return int(cpus[1]) if cpus else 0, int(memory[1]) // 1024 if memory else 0


def read_load(text: str, at: datetime) -> Load:
    """Read the output of `virsh nodecpustats` and `virsh nodememstats`. Caches do not count as used memory."""
    figures = _figures(text)
    busy = [figures.get("user"), figures.get("system")]
    free_kib = figures.get("free", 0) + figures.get("buffers", 0) + figures.get("cached", 0)
    knows = {"total", "free"} <= figures.keys()
    return Load(at, _sum(busy), _mb(max(0, figures["total"] - free_kib)) if knows else None)


def _figures(text: str) -> dict[str, int]:
    lines = re.finditer(r"^(\w+)\s*:\s*([0-9]{1,19})(?: KiB)?\s*$", text, re.MULTILINE)
    return {line[1]: int(line[2]) for line in lines}


def _count(text: str) -> int | None:
    return int(text) if _COUNT.fullmatch(text) else None


def _sum(counts: Sequence[int | None]) -> int | None:
    """Return None if a count is unknown or there is none."""
    known = [count for count in counts if count is not None]
    return sum(known) if known and len(known) == len(counts) else None
