"""The tab Summary of a volume: which machines fill it, and how far they can still grow."""

from dataclasses import dataclass

from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy
from django.utils.translation import ngettext

from clusters.domain.items import Disk, Role
from clusters.domain.states import DiskUse
from clusters.domain.values.traits import Trait
from clusters.presenters.current_state import moment_of
from clusters.presenters.dashboard.shares import Share
from clusters.presenters.details.details import TabSpec, TabSubject, register_tabs
from clusters.presenters.details.places import access_fact, disk_notes, location_facts
from clusters.presenters.lists.facts import Fact, Note, percent
from clusters.presenters.words import states, values
from clusters.presenters.words.sentences import sentence
from clusters.presenters.words.states import StateMark
from vms.domain.items import VirtualMachine
from vms.domain.volume_users import unread_outside
from vms.domain.volumes import MachineUse, VolumeUse, outside_machines_on, volume_use, working_volumes

MAX_LINES = 200


@dataclass(frozen=True, slots=True)
class MachineLine:
    """A machine outside the cluster has no page and no menu."""

    name: str
    href: str
    menu_href: str
    share: Share
    growth: str
    disks: str
    mark: StateMark
    owner: str


@dataclass(frozen=True, slots=True)
class VolumeSummary:
    """The content of `vms/_volume.html`."""

    notes: tuple[Note, ...]
    facts: tuple[Fact, ...]
    headline: str
    remarks: tuple[str, ...]
    read_href: str  # reads the sizes that are unknown
    lines: tuple[MachineLine, ...]
    more: int
    other: Share | None


def volume_summary(subject: TabSubject) -> VolumeSummary:
    disk: Disk = subject.item
    use = volume_use(subject.state, disk)
    can_read = use.unknown_roles and Trait.WINDOWS in subject.state.cluster.traits and not moment_of(subject.cluster)
    hosts = _unread_hosts(subject)
    return VolumeSummary(
        notes=disk_notes(subject),
        facts=(*location_facts(disk), access_fact(subject)),
        headline=_headline(use, is_certain=not (use.unread or hosts)),
        remarks=tuple(filter(None, (_growth(use, disk), *_doubts(use), hosts))),
        read_href=reverse("read-sizes", args=[subject.slug, disk.id]) if can_read else "",
        lines=tuple(_line(subject, one) for one in use.machines[:MAX_LINES]),
        more=max(len(use.machines) - MAX_LINES, 0),
        other=_share(use.other_mb, disk) if use.other_mb else None,
    )


def _unread_hosts(subject: TabSubject) -> str:
    """Return why the list may lack machines outside the cluster, or ""."""
    if moment_of(subject.cluster):
        return _("Machines outside the cluster are not recorded for earlier moments.")
    return sentence(unread_outside(subject.state))


def _headline(use: VolumeUse, *, is_certain: bool) -> str:
    count = len(use.machines)
    if not count:
        return _("No machine has files here") if is_certain else _("No machine is known to have files here")
    if len(use.unknown) == count:
        text = ngettext("%(count)s machine has files here", "%(count)s machines have files here", count)
    elif use.is_complete:
        text = ngettext("%(count)s machine takes %(size)s", "%(count)s machines take %(size)s", count)
    else:
        text = ngettext("%(count)s machine takes at least %(size)s", "%(count)s machines take at least %(size)s", count)
    return text % {"count": count, "size": _size(use.used_mb)}


def _growth(use: VolumeUse, disk: Disk) -> str:
    if not use.growth_mb:
        return ""
    growth = _size(use.growth_mb)
    if use.unread or any(one.growth_mb is None for one in use.machines):
        growth = _("at least %(size)s") % {"size": growth}
    if disk.space and use.growth_mb > disk.space.free_mb:
        return _("The disks can grow by %(size)s, which is more than is free.") % {"size": growth}
    return _("The disks can grow by %(size)s.") % {"size": growth}


def _doubts(use: VolumeUse) -> list[str]:
    doubts = []
    if count := len(use.unknown):
        text = ngettext("The size of %(count)s has not been read.", "The sizes of %(count)s have not been read.", count)
        doubts.append(text % {"count": count})
    if use.unread:
        text = ngettext(
            "The disks of %(count)s other machine have not been read.",
            "The disks of %(count)s other machines have not been read.",
            use.unread,
        )
        doubts.append(text % {"count": use.unread})
    return doubts


def _line(subject: TabSubject, use: MachineUse) -> MachineLine:
    machine = use.machine
    role = subject.state.find(Role, machine.role) if use.is_role else None
    share = _share(use.used_mb, subject.item)
    if use.is_least:
        share = share._replace(text=_("at least %(size)s") % {"size": share.text})
    return MachineLine(
        name=machine.name,
        href=reverse("role", args=[subject.slug, machine.role]) if use.is_role else "",
        menu_href=reverse("menu", args=[subject.slug, "role", machine.role]) if use.is_role else "",
        share=share,
        growth="–" if use.growth_mb is None else _size(use.growth_mb),
        disks=", ".join(disk.name for disk in use.disks),
        mark=states.role_mark(role) if role else states.mark(states.ROLE, machine.power),
        owner=subject.names.get(machine.owner, machine.owner),
    )


def _share(used_mb: int | None, disk: Disk) -> Share:
    if used_mb is None:
        return Share(_("unknown"))
    return Share(_size(used_mb), min(percent(used_mb, disk.capacity_mb or 0), 100))


def _size(megabytes: int) -> str:
    return values.size(megabytes) if megabytes else values.free_memory(0)


def _is_for_machines(subject: TabSubject) -> bool:
    if outside_machines_on(subject.state, subject.id):
        return True
    machines = subject.state.all(VirtualMachine)
    if subject.item.use is DiskUse.SHARED_VOLUME:
        return bool(machines)
    return any(subject.id in working_volumes(subject.state, machine) for machine in machines)


SUMMARY = TabSpec("summary", lazy("Summary"), "vms/_volume.html", volume_summary, _is_for_machines)
TABS = (register_tabs("disk", SUMMARY, before="summary"),)
