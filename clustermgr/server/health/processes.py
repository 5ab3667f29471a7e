"""Lists the processes of the console, with their versions and the clusters that they control."""

from collections import defaultdict
from dataclasses import dataclass
from datetime import datetime

from django.utils.translation import gettext as _

from clustermgr.server.upgrades import registry
from clustermgr.server.upgrades.stored_format import own_format
from clusters.ledger import lease
from clusters.models import Ledger, Process
from clusters.presenters.words.states import StateMark


@dataclass(frozen=True, slots=True)
class ProcessRow:
    """A process with its state, and the names of its clusters."""

    process: Process
    mark: StateMark
    text: str
    clusters: tuple[str, ...] = ()

    @property
    def version(self) -> str:
        return self.process.version

    @property
    def has_fault(self) -> bool:
        return self.mark.tone != "good"


def check_processes() -> list[ProcessRow]:
    """Return the processes that run or have recently failed."""
    now = lease.clock()
    clusters: defaultdict[str, list[str]] = defaultdict(list)
    leases = Ledger.objects.filter(lease_until__gt=now).order_by("cluster__name", "pk")
    for holder, name in leases.values_list("lease_holder", "cluster__name"):
        clusters[holder].append(name)
    return [_row(process, tuple(clusters[process.name]), now) for process in registry.listed(now)]


def _row(process: Process, clusters: tuple[str, ...], now: datetime) -> ProcessRow:
    if not registry.is_alive(process, now):
        text = _("This process has ended unexpectedly, or cannot reach the database.")
        return ProcessRow(process, StateMark("warn", "warn", _("Not responding")), text)
    if process.stored_format != own_format():
        text = _("This process cannot work with the stored format of the database. Replace it.")
        return ProcessRow(process, StateMark("crit", "crit", _("Fault")), text)
    text = _("Controls no cluster.") if process.controls else _("Only serves pages.")
    return ProcessRow(process, StateMark("good", "good", _("OK")), text, clusters)
