"""The page "New virtual machine": a summary of the form, whether the machine fits, and the command line for it."""

import shlex
from collections.abc import Iterator, Mapping
from dataclasses import dataclass

from django.forms import BoundField
from django.utils.functional import Promise
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy
from django.utils.translation import ngettext

from clusters.domain.items import Disk
from clusters.domain.state import State
from clusters.domain.states import Priority
from clusters.domain.values.traits import Trait
from clusters.domain.verdicts.verdict import Verdict
from clusters.presenters.as_command.texts import Call
from clusters.presenters.lists.facts import Meter, percent
from clusters.presenters.words import values
from clusters.presenters.words.names import names_of
from clusters.presenters.words.sentences import sentence, with_remedy
from clusters.presenters.words.values import gigabytes
from vms.domain import admission, sizing
from vms.domain.commands import CreateMachine, DiskSource
from vms.domain.hardware import Firmware, GuestSystem
from vms.domain.items import HostOffer, OfflineAction, StoredFile
from vms.domain.libvirt_rules import new_firmware
from vms.domain.sizing import Fit
from vms.domain.switches import switch_warnings
from vms.domain.windows.guest_systems import system_in
from vms.domain.windows.windows_machines import firmware_of, secure_boot_for
from vms.forms.new_machine import DEFAULT_DISK_MB, GENERATIONS, IMAGE_FIELDS, LIBVIRT_FIRMWARE, NewMachineForm, defaults
from vms.presenters.new_machine_call import new_machine_call
from vms.words.actions import OFFLINE_ACTIONS
from vms.words.answer_files import SETUP_LABELS
from vms.words.hardware import SECURE_BOOT

LABELS: Mapping[str, Promise] = {
    "name": lazy("Name"), "memory": lazy("Memory"), "minimum": lazy("Minimum"), "maximum": lazy("Maximum"),
    "cpus": lazy("Processors"), "source": lazy("Disk"), "template": lazy("Template"), "user": lazy("User name"),
    "ssh_key": lazy("SSH public key"), "password": lazy("Password"), "medium": lazy("Installation medium"),
    "file": lazy("Disk file"),
    "size": lazy("Size"), "volume": lazy("Volume"), "switch": lazy("Virtual switch"), "node": lazy("Node"),
    "firmware": lazy("Generation"), "vlan": lazy("VLAN"), **SETUP_LABELS,
}  # fmt: skip
"""Names of fields as on the page, for the list of fields to correct."""


@dataclass(frozen=True, slots=True)
class NodeBar:
    """The memory of one node as a bar, and as a text such as "28 → 30 %"."""

    name: str
    meter: Meter
    before: int
    after: int
    refusal: str


@dataclass(frozen=True, slots=True)
class NewMachine:
    """What the page shows beside the form.

    `faulty` are the fields to correct: name and label. `free_name` is a proposal if the name is in use. `fields` are
    those that can have errors.
    """

    facts: tuple[tuple[str, str], ...]
    answer: str
    detail: str
    fits: bool
    bars: tuple[NodeBar, ...]
    room: str
    command_line: str
    call: Call | None
    faulty: tuple[tuple[str, str], ...]
    lacks_only_name: bool
    fields: tuple[BoundField, ...]
    free_name: str = ""
    shown_node: str = ""


def present_new_machine(slug: str, form: NewMachineForm) -> NewMachine:
    """Return the summary. It also says whether the machine fits while other fields are still wrong."""
    state = form.state
    names = names_of(form.state)
    form.is_valid()
    faulty = tuple((name, str(LABELS[name])) for name in form.errors if name in LABELS)
    entered = {**defaults(state), "memory": 4096, **getattr(form, "cleaned_data", {})}
    command = (form.wanted or _draft(entered)) if form.errors else form.command()
    fit = admission.fit(state, command)
    answer, detail = _answer(fit, names)
    if form.wanted and "volume" in form.errors and not fit.refusal:
        answer, detail = str(form.errors["volume"][0]), ""
    typed = str(form.data.get("name") or "").strip()
    free = sizing.free_name(state, typed)
    return NewMachine(
        facts=tuple(_facts(state, command, fit, names)),
        answer=answer,
        detail=detail,
        fits=not fit.refusal and "volume" not in form.errors,
        bars=tuple(_bars(fit, names)),
        room=_room(state, command),
        command_line="" if form.errors else command_line(slug, command, state),
        call=None if form.errors else new_machine_call(state, command),
        faulty=faulty,
        lacks_only_name=not typed and [name for name, _label in faulty] == ["name"],
        fields=tuple(form[name] for name in LABELS if getattr(form.fields[name], "choices", True)),
        free_name="" if free == typed else free,
        shown_node="" if command.node else fit.node,
    )


def _draft(entered: Mapping[str, object]) -> CreateMachine:
    """Return a command with what is valid already, to say whether it fits."""
    memory = entered.get("memory")
    cpus = entered.get("cpus")
    size = entered.get("size")
    vlan = entered.get("vlan")
    source = DiskSource(str(entered.get("source") or DiskSource.EMPTY))
    size_mb = size if isinstance(size, int) else DEFAULT_DISK_MB
    return CreateMachine(
        machine=str(entered.get("name") or ""),
        memory_mb=memory if isinstance(memory, int) else 4096,
        cpus=cpus if isinstance(cpus, int) else 2,
        source=source,
        vlan=vlan if isinstance(vlan, int) else 0,
        size_mb=0 if source is DiskSource.EXISTING else size_mb,
        volume=str(entered.get("volume") or ""),
        switch=str(entered.get("switch") or ""),
        system=GuestSystem(str(entered.get("system") or "")),
        node=str(entered.get("node") or ""),
        firmware=Firmware(str(entered.get("firmware") or "")),
        image=str(entered.get(IMAGE_FIELDS.get(source, "")) or ""),
        dvd=str(entered.get("medium") or "") if source is DiskSource.EMPTY else "",
    )


def _facts(state: State, command: CreateMachine, fit: Fit, names: Mapping[str, str]) -> Iterator[tuple[str, str]]:
    image = state.find(StoredFile, command.image)
    volumes = sizing.shared_volumes(state)
    volume = names.get(command.volume, command.volume) or (volumes[0].name if volumes else "–")
    node = names.get(fit.node, fit.node) or "–"
    yield _("Name"), command.machine or "–"
    yield _("Memory"), values.exact_size(command.memory_mb)
    yield _("Processors"), str(command.cpus)
    yield from _system_facts(state, command)
    yield _("Disk"), _disk(command, image)
    if medium := state.find(StoredFile, command.dvd):
        yield _("Installation medium"), medium.name
    if (file := image or medium) and command.system is GuestSystem.WINDOWS and system_in(file) is GuestSystem.OTHER:
        yield _("Warning"), _("%(file)s does not seem to contain Windows, so it may not start.") % {"file": file.name}
    yield _("Volume"), volume
    if command.windows:
        yield from ((str(SETUP_LABELS[name]), text) for name, text in command.windows.texts().items())
    yield _("Network"), command.switch or _("Not connected")
    if command.vlan and command.switch:
        yield _("VLAN"), str(command.vlan)
    yield from ((_("Warning"), sentence(warning)) for warning in switch_warnings(state, [command.switch]))
    yield _("Node"), node if command.node or not fit.node else _("%(node)s, best possible node") % {"node": node}
    yield _("Priority"), values.word(values.PRIORITIES, command.priority)
    yield _("Offline action"), str(OFFLINE_ACTIONS[command.offline_action])


def _system_facts(state: State, command: CreateMachine) -> Iterator[tuple[str, str]]:
    if Trait.WINDOWS in state.cluster.traits:
        yield _("Generation"), str(GENERATIONS[firmware_of(command)])
    elif command.system is GuestSystem.WINDOWS:
        yield _("Operating system"), _windows(state)
    if Trait.MACHINE_FILES in state.cluster.traits:
        has_uefi = all(Firmware.UEFI in offer.firmware for offer in state.all(HostOffer))
        yield _("Firmware"), str(LIBVIRT_FIRMWARE[new_firmware(command, has_uefi=has_uefi)])
    else:
        yield _("Secure Boot"), str(SECURE_BOOT[secure_boot_for(state, command)])


def _windows(state: State) -> str:
    """Return for which versions of Windows the nodes have the hardware."""
    offers = state.all(HostOffer)
    has_all = bool(offers) and all(offer.has_tpm and Firmware.UEFI in offer.firmware for offer in offers)
    older = _("Windows 10, Windows Server 2022 or earlier: not all nodes have UEFI and a TPM")
    return _("Windows") if has_all else older


def _disk(command: CreateMachine, image: StoredFile | None) -> str:
    size = command.size_mb or (image.size_mb if image else 0)
    text = values.exact_size(size) if size else "–"
    if command.source is DiskSource.TEMPLATE and image:
        return _("%(size)s, from %(image)s") % {"size": text, "image": image.name}
    return _("%(size)s, existing") % {"size": text} if command.source is DiskSource.EXISTING else text


def _answer(fit: Fit, names: Mapping[str, str]) -> tuple[str, str]:
    """Return whether the machine fits, and what follows from it."""
    if fit.refusal:
        return _("No."), _largest_node(fit) or sentence(fit.refusal, names)
    count = fit.count
    text = ngettext("Yes, on %(count)s node.", "Yes, on %(count)s nodes.", count)
    answer = _("Yes, on all %(count)s nodes.") if count == len(fit.rooms) > 1 else text
    if unknown := [room.name for room in fit.rooms if room.is_unknown]:
        detail = _("The free memory of %(nodes)s is unknown.") % {"nodes": ", ".join(unknown)}
        return answer % {"count": count} if count else _("Unknown"), detail
    if not count and (doubts := [doubt for room in fit.rooms for doubt in room.doubts]):
        return _("Unknown"), sentence(doubts[0], names)
    if not fit.stranded:
        return answer % {"count": count}, _after_failure(fit.after_failure, names)
    detail = ngettext(
        "But after the loss of one node, %(count)s role could not restart.",
        "But after the loss of one node, %(count)s roles could not restart.",
        fit.stranded,
    )
    return answer % {"count": count}, detail % {"count": fit.stranded}


def _after_failure(verdict: Verdict, names: Mapping[str, str]) -> str:
    if verdict.is_yes:
        return _("All roles can still restart after the loss of any one node.")
    why = with_remedy((verdict.reasons or verdict.missing)[0].message, names)
    if verdict.reasons:
        return _("The cluster does not survive the failure of each node. %(why)s") % {"why": why}
    return _("Not certain: %(why)s") % {"why": why}


def _largest_node(fit: Fit) -> str:
    """Return which node has most free memory, if only that prevents the machine."""
    full = [room for room in fit.rooms if room.refusal.code == "not-enough-memory"]
    if not full or any(not room.refusal for room in fit.rooms):
        return ""
    free_mb = {room.name: int(dict(room.refusal.params)["free_mb"]) for room in full}
    node = max(free_mb, key=lambda name: free_mb[name])
    figures = {"node": node, "free": values.exact_memory(max(0, free_mb[node]))}
    return _("%(node)s has most memory left: %(free)s.") % figures


def _bars(fit: Fit, names: Mapping[str, str]) -> Iterator[NodeBar]:
    for room in fit.rooms:
        before = percent(room.before_mb, room.memory_mb)
        after = percent(room.after_mb, room.memory_mb)
        text = f"{before} %" if before == after else f"{before} → {after} %"
        meter = Meter(room.name, _("unknown") if room.is_unknown else text, before, after - before)
        yield NodeBar(room.name, meter, before, after, sentence(room.refusal, names))


def _room(state: State, command: CreateMachine) -> str:
    """Return how much space the volume has for the disk."""
    volume = state.find(Disk, command.volume) or next(iter(sizing.shared_volumes(state)), None)
    if volume is None or volume.space is None or command.source is DiskSource.EXISTING:
        return ""
    figures = {
        "volume": volume.name,
        "free": values.size(sizing.free_mb(volume)),
        "size": values.exact_size(command.size_mb or getattr(state.find(StoredFile, command.image), "size_mb", 0)),
    }
    return _("%(volume)s has %(free)s free; %(size)s are needed at most.") % figures


def command_line(slug: str, command: CreateMachine, state: State) -> str:
    """Return the command that does the same as the form, without the usual values."""
    image = IMAGE_FIELDS.get(command.source, "")
    options = {
        "memory": gigabytes(command.memory_mb),
        "minimum": gigabytes(command.memory_min_mb) if command.memory_max_mb else "",
        "maximum": gigabytes(command.memory_max_mb) if command.memory_max_mb else "",
        "cpus": str(command.cpus),
        image: command.image,
        "size": gigabytes(command.size_mb) if command.size_mb else "",
        "volume": command.volume if command.source is not DiskSource.EXISTING else "",
        "node": command.node,
        "priority": str(command.priority) if command.priority != Priority.MEDIUM else "",
        "offline-action": str(int(command.offline_action)) if command.offline_action != OfflineAction.SAVE else "",
        "firmware": command.firmware.value,
        "medium": command.dvd,
        "vlan": str(command.vlan or ""),
        "user": command.user,
        "ssh-key": command.ssh_key,
        "password": command.password_hash,
        "system": command.system.value,
    }
    if command.windows:  # `createvm` asks for the password
        options |= {name.replace("_", "-"): text for name, text in command.windows.texts().items()}
    words = ["clustermgr", "createvm", slug, command.machine]
    words += [part for name, value in options.items() if value for part in (f"--{name}", value)]
    file = state.find(StoredFile, command.image)
    if command.source is DiskSource.TEMPLATE and file and file.cloud_init and not command.user:
        words += ["--user", ""]
    words += [] if command.switch == defaults(state)["switch"] else ["--switch", command.switch]
    return shlex.join(words if command.start else [*words, "--no-start"])
