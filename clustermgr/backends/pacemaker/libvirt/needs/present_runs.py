"""What the present run of a machine has beyond its definition: other disks, snapshots, and the keys of a TPM. Pure."""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import replace
from typing import NamedTuple

from clustermgr.backends.pacemaker.libvirt.drift import undefined_disks
from clustermgr.backends.pacemaker.libvirt.obstacles import SHARED_FILE_SYSTEMS, tpm_obstacles
from clustermgr.backends.pacemaker.libvirt.readings.mounts import mount_of
from clustermgr.backends.pacemaker.libvirt.readings.need_reports import SHARING_SWTPM, SNAPSHOTS, SWTPM, NeedsReport
from clustermgr.backends.pacemaker.libvirt.xml.domain_xml import Domain
from clustermgr.backends.pacemaker.parsing.cib import Definition
from vms.domain.drift import is_undefined_disk
from vms.domain.hardware import NeedKind, Shortfall, UnmetNeed
from vms.domain.needs.rule import ABSENT, StartNeed, unmet


class ObservedMachine(NamedTuple):
    """`last_run` outlasts `running`: the machine continues while libvirt does not respond."""

    role: str
    owner: str
    resource: Definition
    domain: Domain | None
    running: Domain | None
    last_run: Domain | None
    is_online: bool


def questions(machine: ObservedMachine) -> Iterator[StartNeed]:
    """Yield what the nodes must report for `obstacles`."""
    if machine.domain:
        yield SNAPSHOTS
    if machine.domain and machine.domain.tpm:
        yield from (SWTPM, SHARING_SWTPM, StartNeed(NeedKind.HOST_FILE, machine.domain.tpm.folder))


def lost_disks(machine: ObservedMachine, earlier: Iterable[UnmetNeed]) -> Iterator[UnmetNeed]:
    """Yield the disks with data that the next start would not open.

    Only a running machine shows them. An `earlier` finding therefore holds until the definition names other disks.
    """
    defined = ", ".join(path for _name, path in machine.domain.disks) if machine.domain else ""
    if machine.domain and machine.running:
        if disks := undefined_disks(machine.domain, machine.running):
            yield UnmetNeed(", ".join(disks), NeedKind.CURRENT_DISK, Shortfall.LOST, detail=defined)
        return
    for need in filter(is_undefined_disk, earlier):
        if machine.domain is None or need.detail == defined:
            yield need


def obstacles(machine: ObservedMachine, reports: Mapping[str, NeedsReport]) -> Iterator[UnmetNeed]:
    """Yield the keys that a stop deletes, and what prevents a live migration. `reports` are by node id."""
    domain = machine.domain
    if domain is None:
        return
    if domain.tpm:
        types = {node: _file_system(domain.tpm.folder, report) for node, report in reports.items()}
        yield from tpm_obstacles(domain, types, machine.last_run if machine.is_online else None, machine.owner)
        yield from _of_emulator(machine.owner, reports, is_shared=types.get(machine.owner) in SHARED_FILE_SYSTEMS)
    if not machine.is_online or machine.owner not in reports:
        return
    others = tuple(node for node in reports if node != machine.owner)
    if machine.last_run is None:
        yield UnmetNeed(domain.name, NeedKind.CURRENT_DISK, Shortfall.UNREAD, others)
    names = reports[machine.owner].with_snapshots
    if names is None or domain.name in names:
        shortfall = Shortfall.UNREAD if names is None else Shortfall.MISSING
        yield UnmetNeed(domain.name, NeedKind.NO_SNAPSHOTS, shortfall, others, is_live_only=True)


def _file_system(folder: str, report: NeedsReport) -> str | None:
    mount = mount_of(report.real[folder], report.mounts) if report.sightings and folder in report.real else None
    return mount.type if mount else None


def _of_emulator(owner: str, reports: Mapping[str, NeedsReport], *, is_shared: bool) -> Iterator[UnmetNeed]:
    yield from unmet(SWTPM, None, {node: report.sightings.get(SWTPM) for node, report in reports.items()}, owner)
    if is_shared:
        sightings = {node: report.sightings.get(SHARING_SWTPM) for node, report in reports.items()}
        if sightings[owner] == ABSENT:
            sightings = dict.fromkeys(sightings, ABSENT)
        yield from (replace(need, is_live_only=True) for need in unmet(SWTPM, None, sightings, owner))
