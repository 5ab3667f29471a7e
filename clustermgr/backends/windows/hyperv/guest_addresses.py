"""The IP addresses of guests. Hyper-V lists none while a guest does not answer, and hosts are read only rarely."""

from collections.abc import Collection
from dataclasses import dataclass, replace
from datetime import datetime, timedelta

from clustermgr.backends.windows.hyperv.devices import reported_addresses
from clustermgr.backends.windows.hyperv.power import STOPPED
from clustermgr.backends.windows.hyperv.settings import MachineSettingsCache
from clustermgr.backends.windows.state.answers import TableAnswer
from clusters.domain.text.ip_addresses import usable_addresses
from vms.domain.items import Power, VirtualMachine

KEPT_FOR = timedelta(minutes=5)  # from the first read without addresses
AGAIN_SECONDS = 60.0


@dataclass(frozen=True, slots=True)
class AddressReport:
    """What a guest has reported last, and when. Times are by the clock of the console."""

    addresses: tuple[str, ...]
    at: datetime
    silent_since: datetime | None = None


class GuestAddresses:
    """Keeps the addresses of a silent guest for some minutes, unless it restarts, and reads it more often then."""

    def __init__(self, settings: MachineSettingsCache) -> None:
        self._settings = settings
        self._reports: dict[str, AddressReport] = {}  # by machine
        self._silent: set[str] = set()  # machines whose next read is not planned yet
        self._reads: list[tuple[VirtualMachine, float]] = []

    def take(self, answer: TableAnswer) -> set[str]:
        """Note the adapters that the settings have kept of this reply. Return the machines to update."""
        changed = set()
        for machine in (row.guid("Id") for row in answer.records("hardware")):
            rows = self._settings.of(machine).get("adapters")
            if rows is None or rows.order != answer.order:
                continue
            addresses = tuple(address for row in rows.records for address in reported_addresses(row))
            is_silent = not addresses and any(row.text("SwitchName") for row in rows.records)
            before = self._reports.get(machine)
            if is_silent and before and before.addresses and answer.at - (before.silent_since or answer.at) < KEPT_FOR:
                self._reports[machine] = replace(before, silent_since=before.silent_since or answer.at)
                self._silent.add(machine)
            else:
                self._reports[machine] = AddressReport(usable_addresses(addresses), answer.at)
            if addresses or (before and before.addresses):
                changed.add(machine)
        return changed

    def update(self, machine: VirtualMachine) -> tuple[str, ...]:
        """Return the addresses of the present run of the machine."""
        report = self._reports.get(machine.uuid)
        is_silent = machine.uuid in self._silent
        self._silent.discard(machine.uuid)
        is_of_earlier_run = report and machine.started_at and report.at < machine.started_at
        if machine.power in STOPPED or machine.power is Power.STARTING or is_of_earlier_run:
            return ()
        if report is None:  # the adapters are those of the stored state
            return usable_addresses(address for adapter in machine.adapters for address in adapter.addresses)
        if is_silent and machine.power is Power.RUNNING:
            self._reads.append((machine, AGAIN_SECONDS))
        return report.addresses

    def take_reads(self) -> list[tuple[VirtualMachine, float]]:
        """Return the machines whose adapters are to be read, each with the seconds until then."""
        reads = self._reads
        self._reads = []
        return reads

    def keep_only(self, machines: Collection[str]) -> None:
        self._reports = {machine: report for machine, report in self._reports.items() if machine in machines}
        self._silent.intersection_update(machines)
