"""The links to the sections of the settings page, each with its most important values."""

from dataclasses import dataclass

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clusters.presenters.words import values
from vms.forms.settings import MachineSettingsForm
from vms.words.actions import OFFLINE_ACTIONS
from vms.words.hardware import FIRMWARE, STOP_ACTIONS


@dataclass(frozen=True, slots=True)
class Section:
    """A link to a section. `anchor` is the id of its heading."""

    anchor: str
    icon: str
    label: str
    text: str = ""


@dataclass(frozen=True, slots=True)
class Sections:
    """A group of sections."""

    title: str
    links: tuple[Section, ...]


def sections(form: MachineSettingsForm) -> tuple[Sections, ...]:
    """Return the sections that the page has for this machine."""
    vm = form.vm
    role = form.role
    disks = ngettext("%(count)s disk", "%(count)s disks", len(vm.disks)) % {"count": len(vm.disks)}
    adapters = ngettext("%(count)s adapter", "%(count)s adapters", len(vm.adapters)) % {"count": len(vm.adapters)}
    hardware = (
        Section("memory-heading", "cpu", _("Memory and processors"), f"{values.memory(vm.memory_mb)}, {vm.cpus}"),
        Section("disks-heading", "database", _("Disks"), disks),
        Section("networks-heading", "network", _("Network adapters"), adapters),
        Section("start-heading", "list-details", _("Firmware and boot order"), str(FIRMWARE[vm.firmware])),
    )
    priority = values.word(values.PRIORITIES, role.priority)
    offline = values.word(OFFLINE_ACTIONS, int(vm.offline_action))
    stop = Section(
        "host-heading", "power", _("Automatic start and stop"), values.word(STOP_ACTIONS, vm.stop_action or "")
    )
    services = Section("integration-heading", "adjustments", _("Integration services"))
    management = (
        Section("cluster-heading", "server-2", _("Cluster"), f"{priority}, {offline}"),
        *(() if form.has_definition_file else (stop,)),
        *((services,) if form.hyperv and vm.integration_services else ()),
        Section("notes-heading", "file-text", _("Name and notes"), vm.name),
    )
    return Sections(_("Hardware"), hardware), Sections(_("Other settings"), management)
