"""Records which processes of the console run, on which computers, and with which version."""

import os
from dataclasses import dataclass
from datetime import datetime, timedelta
from socket import gethostname

from django.db import connection

from clustermgr.server.upgrades.stored_format import own_format
from clustermgr.server.upgrades.version import own_version
from clusters.ledger import lease, processes
from clusters.models import Ledger, Process

ALIVE = timedelta(seconds=30)  # after its last sign of life, a process on another computer counts as running
LISTED = timedelta(minutes=10)  # so long, administrators see a process that has ended without stopping


@dataclass(frozen=True, slots=True)
class Running:
    """The processes that run, and the number of those that control clusters without having registered."""

    registered: tuple[Process, ...]
    unregistered: int


def report_alive(address: str, controls: bool) -> None:
    """Record a sign of life of this process. The first one removes processes that have ended."""
    now = lease.clock()
    name = processes.own_name()
    if Process.objects.filter(name=name).update(seen_at=now, controls=controls):
        return
    Process.objects.filter(seen_at__lt=now - LISTED).delete()
    Process.objects.create(
        name=name,
        computer=gethostname(),
        pid=os.getpid(),
        address=address,
        controls=controls,
        version=own_version(),
        stored_format=own_format(),
        started_at=now,
        seen_at=now,
    )


def report_stopped() -> None:
    """Remove this process from the list."""
    Process.objects.filter(name=processes.own_name()).delete()


def listed(now: datetime) -> list[Process]:
    """Return the processes that run, or have recently failed and were not started again. `now` is `lease.clock`."""
    recent = list(Process.objects.filter(seen_at__gte=now - LISTED).order_by("computer", "address", "pid"))
    alive = {process.name for process in recent if is_alive(process, now)}
    restarted = {(process.computer, process.address) for process in recent if process.name in alive}
    return [row for row in recent if row.name in alive or (row.computer, row.address) not in restarted]


def is_alive(process: Process, now: datetime) -> bool:
    """Return whether the process has recently shown a sign of life, and is not known to have ended."""
    return now - process.seen_at <= ALIVE and not processes.is_dead(process.name)


def running() -> Running:
    """Return the processes that use the database. It may have the format of any version, or be empty."""
    tables = connection.introspection.table_names()
    now = lease.clock()
    known = list(Process.objects.order_by("computer", "pid")) if Process._meta.db_table in tables else []
    # Versions before 1.1 do not register, but their leases show them.
    leased = Ledger.objects.filter(lease_until__gt=now).exclude(lease_holder="").values_list("lease_holder", flat=True)
    holders = set(leased if Ledger._meta.db_table in tables else ()) - {process.name for process in known}
    alive = tuple(process for process in known if is_alive(process, now))
    return Running(alive, sum(not processes.is_dead(holder) for holder in holders))
