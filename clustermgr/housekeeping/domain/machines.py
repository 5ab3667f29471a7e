"""Finds running machines that are idle, or that need much less or more memory than they have.

Low use needs the readings of nearly a whole week as proof. A shortage needs only a quarter of an hour. A coarse
processor figure can show that a machine is busy, but not that it is idle.
"""

from collections.abc import Iterator, Sequence
from datetime import datetime, timedelta
from math import ceil

from clustermgr.housekeeping.domain.findings import FindingKind, Waste
from clusters.domain.messages import Message, say
from clusters.domain.state import State
from clusters.domain.values.highest_use import HighestUse, MeasuredWeek
from clusters.domain.values.traits import Trait
from vms.domain.identities import identity_of
from vms.domain.items import Power, VirtualMachine

WEEK = timedelta(days=7)
QUARTER = timedelta(minutes=15)
QUARTERS = WEEK // QUARTER
ENOUGH_QUARTERS = ceil(0.95 * QUARTERS)
IDLE_PERCENT = 2
SHORTAGE = 1.1  # demand, in parts of the memory that a machine can get
RESERVE = 1.25
STEP_MB = 1024
UNMEASURED = HighestUse()


def machine_findings(
    state: State, machines: Sequence[VirtualMachine], week: MeasuredWeek, now: datetime
) -> Iterator[Waste]:
    """Yield at most one finding for each machine. `now` is cluster time."""
    # Elsewhere, a guest that has touched all its memory cannot be told from one that needs more.
    reports_shortage = not {Trait.WINDOWS, Trait.SIMULATED}.isdisjoint(state.cluster.traits)
    for vm, use in _running(machines, week, now):
        has_mb = vm.known_memory_mb
        most_mb = max(vm.memory_max_mb, has_mb)
        suggested_mb = ceil(use.peak_mb * RESERVE / STEP_MB) * STEP_MB
        if use.cpu < IDLE_PERCENT and _exact_quarters(use) >= ENOUGH_QUARTERS:
            evidence = say("housekeeping-idle", cpu=use.cpu, measured=100 * _exact_quarters(use) // QUARTERS)
            yield _finding(FindingKind.IDLE, state, vm, week, evidence, vm.memory_mb)
        elif use.memory_quarters >= ENOUGH_QUARTERS and max(2 * use.peak_mb, suggested_mb) < has_mb:
            measured = 100 * use.memory_quarters // QUARTERS
            evidence = say("housekeeping-oversized", has=has_mb, needed=use.peak_mb, measured=measured)
            yield _finding(FindingKind.OVERSIZED, state, vm, week, evidence, has_mb - suggested_mb, suggested_mb)
        elif reports_shortage and vm.is_hardware_known and 0 < SHORTAGE * most_mb < use.lasting_mb:
            evidence = say("housekeeping-undersized", has=most_mb, needed=use.lasting_mb)
            yield _finding(FindingKind.UNDERSIZED, state, vm, week, evidence, 0, suggested_mb)


def machine_gaps(machines: Sequence[VirtualMachine], week: MeasuredWeek, now: datetime) -> Iterator[Message]:
    """Yield why machines could not be judged."""
    if unknown := sum(vm.power is Power.UNKNOWN for vm in machines):
        yield say("housekeeping-states-unknown", count=unknown)
    uses = [use for _vm, use in _running(machines, week, now)]
    measured = week.ended_at - week.began_at if week.began_at and week.ended_at else timedelta()
    left = ENOUGH_QUARTERS * QUARTER - measured
    if uses and left > timedelta():
        yield say("housekeeping-week-incomplete", days=ceil(left / timedelta(days=1)))
        return
    if count := sum(use.cpu_quarters < ENOUGH_QUARTERS for use in uses):
        yield say("housekeeping-readings-missing", count=count)
    if count := sum(use.memory_quarters < ENOUGH_QUARTERS <= use.cpu_quarters for use in uses):
        yield say("housekeeping-demand-unknown", count=count)


def idleness_gaps(machines: Sequence[VirtualMachine], week: MeasuredWeek, now: datetime) -> Iterator[Message]:
    """Yield how many machines would be idle, if their coarse processor figures were exact."""
    quiet = (use for _vm, use in _running(machines, week, now) if use.cpu < IDLE_PERCENT)
    if count := sum(_exact_quarters(use) < ENOUGH_QUARTERS <= use.cpu_quarters for use in quiet):
        yield say("housekeeping-processor-use-coarse", count=count)


def _exact_quarters(use: HighestUse) -> int:
    return use.cpu_quarters - use.coarse_quarters


def _running(
    machines: Sequence[VirtualMachine], week: MeasuredWeek, now: datetime
) -> Iterator[tuple[VirtualMachine, HighestUse]]:
    for vm in machines:
        if vm.power is Power.RUNNING:
            use = week.roles.get(vm.id, UNMEASURED)
            # Readings that are older than the machine are those of an earlier one with its name.
            is_of_another = vm.created_at and use.cpu_quarters > (now - vm.created_at) // QUARTER + 2
            yield vm, UNMEASURED if is_of_another else use


def _finding(
    kind: FindingKind, state: State, vm: VirtualMachine, week: MeasuredWeek, evidence: Message, frees_mb: int | None,
    suggested_mb: int | None = None,
) -> Waste:  # fmt: skip
    identity = f"{vm.id} {identity_of(state, vm.id)}"
    return Waste(
        kind, identity, vm.name, evidence, week.began_at, week.ended_at, frees_mb, vm.id, suggested_mb=suggested_mb
    )
