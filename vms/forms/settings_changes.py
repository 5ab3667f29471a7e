"""What a user has changed in the settings of a virtual machine: the command for it, and a summary for the API."""

import re
from collections.abc import Iterator
from dataclasses import dataclass, replace
from hashlib import blake2s

from django.utils.translation import gettext as _

from clusters.domain.commands import Command
from clusters.domain.state import State
from clusters.domain.unread import OUTDATED, is_marked_as_old
from clusters.domain.versions.features import not_in_version
from clusters.presenters.words import values
from clusters.presenters.words.names import names_of
from clusters.presenters.words.sentences import sentence
from vms.domain import settings, sizing
from vms.domain.commands import SetMachine
from vms.domain.hardware import NetworkAdapter, NewDisk
from vms.domain.items import VirtualMachine
from vms.domain.live_changes import waits_for_start
from vms.domain.windows.windows_settings import needs_off
from vms.forms.settings import DETACH, DISK_SIZE, SWITCH, UNPLUG, VLAN, MachineSettingsForm
from vms.presenters.device_changes import device_changes


@dataclass(frozen=True, slots=True)
class Change:
    """One line of the summary, such as "Memory: 16 GB → 24 GB"."""

    label: str
    text: str
    waits: bool


def command(form: MachineSettingsForm) -> SetMachine:
    """Return the command for everything that was changed in a valid form."""
    entered = form.cleaned_data
    vm = form.vm
    detached = tuple(disk.id for disk in vm.disks if entered[DETACH + disk.id])
    grown = (disk for disk in vm.disks if (entered[DISK_SIZE + disk.id] or 0) > disk.size_mb)
    sizes = ((disk.id, str(entered[DISK_SIZE + disk.id])) for disk in grown if disk.id not in detached)
    unplugged = tuple(adapter.id for adapter in vm.adapters if entered[UNPLUG + adapter.id])
    kept = [adapter.id for adapter in vm.adapters if adapter.id not in unplugged]
    wanted = SetMachine(
        vm.id,
        tuple((setting.name, form.entered[setting.field]) for setting in form.changed()),
        new_disks=tuple(_new_disks(form)),
        sizes_mb=tuple(sizes),
        detached_disks=detached,
        new_adapters=tuple(_new_adapters(form)),
        switches=tuple(_changed_adapters(form, kept, SWITCH, "")),
        removed_adapters=unplugged,
        vlans=tuple(_changed_adapters(form, kept, VLAN, "0")),
    )
    if (options := form.hyperv) is None:
        return wanted
    return replace(
        wanted, values=(*wanted.values, *options.values), integration_services=options.integration_services,
        macs=tuple((adapter, mac) for adapter, mac in options.macs if adapter in kept), monitored=options.monitored,
    )  # fmt: skip


def _changed_adapters(
    form: MachineSettingsForm, adapters: list[str], prefix: str, empty: str
) -> Iterator[tuple[str, str]]:
    """Yield the values that differ from the present ones."""
    for adapter in adapters:
        field = prefix + adapter
        if field in form.fields and (text := str(form.cleaned_data[field] or empty)) != str(
            form[field].initial or empty
        ):
            yield adapter, text


def _new_disks(form: MachineSettingsForm) -> Iterator[NewDisk]:
    entered = form.cleaned_data
    file = entered["new_file"]
    if entered["new_disk"] or file:
        name = entered["new_disk"] or re.split(r"[/\\]", file)[-1]
        yield NewDisk(name, 0 if file else entered["new_size"], "" if file else entered["new_volume"], file)


def _new_adapters(form: MachineSettingsForm) -> Iterator[NetworkAdapter]:
    if form.cleaned_data["new_adapter"] != "-":
        yield NetworkAdapter(_free_id(form), form.cleaned_data["new_adapter"], vlan=form.cleaned_data["new_vlan"] or 0)


def _free_id(form: MachineSettingsForm) -> str:
    """Return the id of a new adapter. Hyper-V chooses ids itself, and uses this one as the name."""
    used = sorted(adapter.id for adapter in form.vm.adapters)
    if form.hyperv:
        return f"Network Adapter {blake2s(' '.join(used).encode(), digest_size=3).hexdigest().upper()}"
    return next(name for number in range(1, len(used) + 2) if (name := f"net{number}") not in used)


def present_changes(form: MachineSettingsForm) -> list[Change]:
    """Return the changes of a valid form, those that are applied immediately first."""
    wanted = command(form)
    return sorted((*_changes(form, wanted), *_option_changes(form, wanted)), key=lambda change: change.waits)


def refusal_of(state: State, wanted: Command) -> str:
    """Return why the cluster would refuse the changes, or ""."""
    return sentence(not_in_version(state, wanted) or settings.refusal(state, wanted), names_of(state))


def waits(state: State, vm: VirtualMachine, name: str, text: str = "") -> bool:
    """Return whether the value is stored for the next start or, on Windows, refused until the machine is off."""
    return waits_for_start(state, vm, name, text) or needs_off(state, vm, name, text)


def _changes(form: MachineSettingsForm, wanted: SetMachine) -> Iterator[Change]:
    for setting in form.changed():
        texts = setting.show(form.stored[setting.field]), setting.show(form.entered[setting.field])
        text = _("changed") if setting.field == "notes" else " → ".join(text or "–" for text in texts)
        yield Change(str(setting.label), text, waits(form.state, form.vm, setting.name, form.entered[setting.field]))
    for change in device_changes(form.vm, wanted, names_of(form.state)):
        yield Change(change.label, change.text, bool(change.part) and waits(form.state, form.vm, change.part))


def _option_changes(form: MachineSettingsForm, wanted: SetMachine) -> Iterator[Change]:
    words = {"on": _("on"), "off": _("off")}
    for option, text in form.hyperv.changed() if form.hyperv else ():
        yield Change(option.label, words.get(text) or f"{text} s", waits(form.state, form.vm, option.field, text))
    for service, text in wanted.monitored:
        yield Change(_("Monitoring of %(name)s") % {"name": service}, words[text], waits=False)


def fit_text(form: MachineSettingsForm) -> str:
    """Return whether the machine still fits on its node with its new memory, or "" if that does not change."""
    memory_mb = form.cleaned_data["memory"]
    if memory_mb in (form.role.memory_mb, form.vm.startup_mb) or not form.role.owner or form.shows_memory_in_use:
        return ""
    fit = sizing.fit(form.state, replace(form.role, memory_mb=memory_mb), form.role.owner)
    if fit.refusal:
        return sentence(fit.refusal, names_of(form.state))
    room = next(room for room in fit.rooms if room.node == fit.node)
    if is_marked_as_old(form.state):
        return sentence(OUTDATED, names_of(form.state))
    figures = {"node": room.name, "free": values.exact_memory(max(0, room.memory_mb - room.after_mb))}
    return _("Yes. %(node)s then has %(free)s of memory left.") % figures
