"""The settings of a new virtual machine, for the page "New virtual machine" and the command `createvm`."""

import re
from collections import Counter
from collections.abc import Iterable, Mapping
from math import ceil
from typing import Any

import bcrypt
from django import forms
from django.core.exceptions import ValidationError
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy

from clusters.contract.ssh import keys
from clusters.domain.commands.setting_values import GB
from clusters.domain.items import Disk
from clusters.domain.state import State
from clusters.domain.states import Priority
from clusters.domain.values.traits import Trait
from clusters.domain.versions.features import known_priorities
from clusters.forms.host_addresses import parse_name
from clusters.presenters.words import values
from clusters.presenters.words.names import names_of
from clusters.presenters.words.sentences import sentence
from vms.domain import admission, sizing
from vms.domain.commands import CreateMachine, DiskSource
from vms.domain.hardware import Firmware, GuestSystem
from vms.domain.items import FileType, HostOffer, OfflineAction, StoredFile
from vms.domain.setting_specs import MAX_CPUS, MAX_MEMORY_GB, MIN_MEMORY_MB
from vms.domain.switches import preferred_switch
from vms.domain.vlans import MAX_VLAN, new_vlan_refusal
from vms.domain.windows import windows_machines, windows_paths
from vms.domain.windows.guest_systems import likely_system, system_in
from vms.forms.fields import GigabytesField
from vms.forms.windows_setup import PASSWORD, SETUP_TEXTS, WindowsSetupForm
from vms.words.actions import OFFLINE_ACTIONS
from vms.words.hardware import FIRMWARE, SYSTEMS

ACCOUNT = re.compile(r"[a-z_][a-z0-9_-]{0,31}")
MAX_DISK_GB = 64 * 1024
DEFAULT_DISK_MB = 80 * GB
IMAGE_FIELDS = {DiskSource.TEMPLATE: "template", DiskSource.EXISTING: "file"}
FILE_FIELDS = {**IMAGE_FIELDS, DiskSource.EMPTY: "medium"}
Choices = list[tuple[str, str]]
CLASSES = {"name": "input wide", "ssh_key": "input mono", "dynamic": "", "start": "", "answer_file": "",
           **dict.fromkeys(("memory", "minimum", "maximum", "cpus", "size", "vlan"), "input number")}  # fmt: skip
"""Style classes of the fields; all others are "input"."""
GENERATIONS = {Firmware.UEFI: lazy("Generation 2 (UEFI)"), Firmware.BIOS: lazy("Generation 1 (BIOS)")}
LIBVIRT_FIRMWARE = {**FIRMWARE, Firmware.UEFI: lazy("UEFI with Secure Boot")}
FIELDS_OF_REFUSALS = {"generation-2-needs-vhdx": "firmware", "memory-must-be-even": "memory"}

PASSWORD_HASH = re.compile(r"\$(2[aby]|5|6|7|y)\$[./A-Za-z0-9$=,]{20,200}")
"""A password that is hashed already, as in /etc/shadow."""
MAX_PASSWORD_BYTES = 72  # bcrypt ignores or refuses the rest
BCRYPT_ROUNDS = 10


class FileSelect(forms.Select):
    """A list of files that tells the page their operating system, and which are cloud images and need an account."""

    state: State

    def create_option(self, name: str, value: Any, *arguments: Any, **keywords: Any) -> dict[str, Any]:
        option = super().create_option(name, value, *arguments, **keywords)
        file = self.state.find(StoredFile, value)
        option["attrs"]["data-cloud-image"] = file is not None and file.cloud_init
        option["attrs"]["data-system"] = likely_system(self.state, file).value
        option["attrs"]["data-names-system"] = file is not None and system_in(file) is not None
        return option


class NewMachineForm(WindowsSetupForm):
    """Only the name has no default, and how to sign in to a cloud image."""

    name = forms.CharField(max_length=100, widget=forms.TextInput(attrs={"autofocus": True}))
    memory = GigabytesField(least_mb=MIN_MEMORY_MB, most_gb=MAX_MEMORY_GB)
    dynamic = forms.BooleanField(required=False)
    minimum = GigabytesField(least_mb=MIN_MEMORY_MB, most_gb=MAX_MEMORY_GB, required=False)
    maximum = GigabytesField(least_mb=MIN_MEMORY_MB, most_gb=MAX_MEMORY_GB, required=False)
    cpus = forms.IntegerField(min_value=1, max_value=MAX_CPUS)
    system = forms.ChoiceField(required=False, choices=list(SYSTEMS.items()))
    source = forms.ChoiceField(choices=[(source.value, source.value) for source in DiskSource])
    template = forms.ChoiceField(required=False, widget=FileSelect)
    user = forms.CharField(max_length=32, required=False)
    ssh_key = forms.CharField(max_length=20_000, required=False, widget=forms.Textarea({"rows": 2}))
    password = forms.CharField(max_length=200, required=False, strip=False, widget=PASSWORD)
    medium = forms.ChoiceField(required=False, widget=FileSelect)
    file = forms.ChoiceField(required=False, widget=FileSelect)
    size = GigabytesField(least_mb=1, most_gb=MAX_DISK_GB, required=False)
    volume = forms.ChoiceField(required=False)
    # A browser would send a number field with a typing error as an empty one.
    vlan = forms.IntegerField(min_value=0, max_value=MAX_VLAN, required=False, widget=forms.TextInput)
    switch = forms.ChoiceField(required=False)
    node = forms.ChoiceField(required=False)
    priority = forms.TypedChoiceField(coerce=int, choices=list(values.PRIORITIES.items()))
    offline_action = forms.TypedChoiceField(coerce=int, choices=list(OFFLINE_ACTIONS.items()))
    firmware = forms.ChoiceField(required=False)
    start = forms.BooleanField(required=False)

    def __init__(self, state: State, data: Mapping[str, Any] | None = None) -> None:
        self.state = state
        self.wanted: CreateMachine | None = None  # once all fields are valid, even if it does not fit
        self.is_windows = Trait.WINDOWS in state.cluster.traits
        self.is_libvirt = Trait.MACHINE_FILES in state.cluster.traits
        super().__init__(data, initial=preselected(state))
        for name, choices in choices_of(state).items():
            field = self.fields[name]
            assert isinstance(field, forms.ChoiceField)
            field.choices = choices
        for name, field in self.fields.items():
            field.widget.attrs["class"] = CLASSES.get(name, "input")
        for name in FILE_FIELDS.values():
            self.fields[name].widget.state = state

    def clean_name(self) -> str:
        """Raises ValidationError for invisible characters, and for a name that is in use or that no folder can have."""
        name = parse_name(self.cleaned_data["name"])
        if name.casefold() in sizing.names_in_use(self.state):
            raise ValidationError(_("The cluster already has a role named %(name)s.") % {"name": name})
        if self.is_windows and (refusal := windows_paths.name_refusal(name)):
            raise ValidationError(sentence(refusal))
        return name

    def clean_user(self) -> str:
        user = str(self.cleaned_data["user"]).strip()
        if user and not ACCOUNT.fullmatch(user):
            raise ValidationError(_("Use lower-case letters, digits, - and _. The name begins with a letter."))
        return user

    def clean_ssh_key(self) -> str:
        """Accept one or more public keys. A private key is refused without being stored or shown."""
        lines = [line.strip() for line in str(self.cleaned_data["ssh_key"]).splitlines() if line.strip()]
        for line in lines:
            try:
                keys.fingerprint(line)
            except ValueError:
                text = _("This is not a public SSH key. It begins with ssh-ed25519 or ssh-rsa, and is one line.")
                raise ValidationError(text) from None
        return "\n".join(lines)

    def clean_password(self) -> str:
        password = str(self.cleaned_data["password"])
        if len(password.encode()) > MAX_PASSWORD_BYTES and not PASSWORD_HASH.fullmatch(password):
            raise ValidationError(_("Enter at most %(count)s characters.") % {"count": MAX_PASSWORD_BYTES})
        return password

    def clean(self) -> dict[str, Any]:
        """Check what depends on several fields."""
        cleaned: dict[str, Any] = super().clean() or {}
        self._ignore_hidden_errors(cleaned)
        self._check_dynamic_memory(cleaned)
        source = cleaned.get("source")
        wanted = IMAGE_FIELDS.get(DiskSource(source or "empty"))
        if wanted and not cleaned.get(wanted) and wanted not in self.errors:
            # Without files there is nothing to select.
            self.add_error(wanted if choices_of(self.state)[wanted] else "source", _("Select a file."))
        image = self._image(cleaned)
        if image and cleaned.get("size") and cleaned["size"] < image.size_mb and source == DiskSource.TEMPLATE:
            text = _("The template needs at least %(size)s.")
            self.add_error("size", text % {"size": values.exact_size(image.size_mb)})
        self._check_sign_in(cleaned, image)
        if self._has_answer_file(cleaned):
            self.check_setup(cleaned, cleaned.get("name", ""))
        if self.is_windows and not self.errors:
            for refusal in filter(None, windows_machines.refusals(self.command())):
                self.add_error(FIELDS_OF_REFUSALS.get(refusal.code), sentence(refusal))
        if not self.errors and (refusal := new_vlan_refusal(self.state, self.command())):
            self.add_error("vlan", sentence(refusal))
        if not self.errors:
            self.wanted = self.command()
            self._check_room(self.wanted)
        return cleaned

    def command(self) -> CreateMachine:
        """Return the command for the entered settings."""
        entered = self.cleaned_data
        source = DiskSource(entered["source"])
        image = self._image(entered)
        is_template = source is DiskSource.TEMPLATE
        has_user = is_template and image is not None and image.cloud_init
        windows = self.windows_setup if self._has_answer_file(entered) else None
        return CreateMachine(
            machine=entered["name"],
            memory_mb=entered["memory"],
            cpus=entered["cpus"],
            source=source,
            image=image.id if image else "",
            size_mb=0 if source is DiskSource.EXISTING else entered["size"] or DEFAULT_DISK_MB,
            volume=image.volume if image and source is DiskSource.EXISTING else entered["volume"],
            switch=entered["switch"],
            node=entered["node"],
            offline_action=OfflineAction(entered["offline_action"]),
            priority=entered["priority"],
            start=entered["start"],
            memory_min_mb=(entered["minimum"] or entered["memory"]) if entered["dynamic"] else 0,
            memory_max_mb=(entered["maximum"] or entered["memory"]) if entered["dynamic"] else 0,
            firmware=Firmware(entered["firmware"]),
            dvd=entered["medium"] if source is DiskSource.EMPTY else "",
            user=entered["user"] if has_user else "",
            ssh_key=entered["ssh_key"] if has_user else "",
            password_hash=_hashed(entered["password"]) if has_user else "",
            system=GuestSystem.WINDOWS if windows else GuestSystem(entered["system"]),
            windows=windows,
            vlan=entered["vlan"] or 0,
            unplugged=self.is_libvirt and self.data.get("switch") == "" and bool(_switches(self.state)),
        )

    def _has_answer_file(self, cleaned: Mapping[str, Any]) -> bool:
        image = self._image(cleaned) if cleaned.get("source") == DiskSource.TEMPLATE else None
        return bool(cleaned.get("answer_file") and image and not image.cloud_init)

    def _image(self, cleaned: Mapping[str, Any]) -> StoredFile | None:
        name = IMAGE_FIELDS.get(DiskSource(cleaned.get("source") or "empty"))
        return self.state.find(StoredFile, str(cleaned.get(name) or "")) if name else None

    def _ignore_hidden_errors(self, cleaned: dict[str, Any]) -> None:
        """Treat a wrong field as empty if the page does not show it with the present choices."""
        source = cleaned.get("source")
        image = self._image(cleaned)
        is_shown = {
            ("user", "ssh_key", "password"): source == DiskSource.TEMPLATE and image is not None and image.cloud_init,
            (*SETUP_TEXTS, "admin_password"): self._has_answer_file(cleaned),
            ("minimum", "maximum"): cleaned.get("dynamic"),
            ("size", "volume"): source != DiskSource.EXISTING,
            ("template",): source == DiskSource.TEMPLATE,
            ("medium",): source == DiskSource.EMPTY,
            ("file",): source == DiskSource.EXISTING,
        }
        for name in (name for names, shown in is_shown.items() if not shown for name in names):
            if self.errors.pop(name, None):
                cleaned[name] = self.fields[name].clean("")

    def _check_sign_in(self, cleaned: dict[str, Any], image: StoredFile | None) -> None:
        """Require a way to sign in to the account that a cloud image creates."""
        is_cloud_image = cleaned.get("source") == DiskSource.TEMPLATE and image is not None and image.cloud_init
        is_entered = cleaned.get("name") and cleaned.get("user") and not {"ssh_key", "password"} & {*self.errors}
        has_way = cleaned.get("ssh_key") or cleaned.get("password")
        if is_cloud_image and is_entered and not has_way:
            self.add_error("ssh_key", _("Enter an SSH public key or a password, so that you can sign in."))

    def _check_dynamic_memory(self, cleaned: dict[str, Any]) -> None:
        if not cleaned.get("dynamic") or not cleaned.get("memory"):
            return
        least, most = (cleaned.get(name) or cleaned["memory"] for name in ("minimum", "maximum"))
        if least > cleaned["memory"]:
            self.add_error("minimum", _("The minimum cannot be more than the memory at the start."))
        if most < cleaned["memory"]:
            self.add_error("maximum", _("The maximum cannot be less than the memory at the start."))

    def _check_room(self, command: CreateMachine) -> None:
        """Report at its field what does not fit."""
        names = names_of(self.state)
        fit = admission.fit(self.state, command)
        if command.start and fit.refusal:
            self.add_error("node" if command.node else "memory", sentence(fit.refusal, names))
        if command.source is DiskSource.EXISTING:
            return
        volumes = sizing.shared_volumes(self.state)
        chosen = self.state.find(Disk, command.volume) if command.volume else next(iter(volumes), None)
        if refusal := sizing.volume_refusal(chosen, command.size_mb):
            self.add_error("volume", sentence(refusal, names))


def preselected(state: State) -> dict[str, Any]:
    """Return the initial values of the page: everything but the name, so that typing a name is enough."""
    usual = defaults(state) | _files_of_usual_system(state)
    file = state.find(StoredFile, usual[FILE_FIELDS[DiskSource(usual["source"])]])
    system = likely_system(state, file).value
    return usual | {"system": system, "switch": preferred_switch(state), "size": str(_fitting_disk_gb(state, file))}


def _files_of_usual_system(state: State) -> dict[str, str]:
    """Return the first template and the first medium with the system that is usual for this kind of cluster."""
    system = likely_system(state, None)
    chosen = {}
    for field, kind in (("template", FileType.TEMPLATE), ("medium", FileType.ISO)):
        fitting = [file for file in files_of(state, kind) if likely_system(state, file) is system]
        # A file whose name tells nothing may be a disk of drivers.
        fitting.sort(key=lambda file: system_in(file) is None)
        if fitting:
            chosen[field] = fitting[0].id
    return chosen


def _fitting_disk_gb(state: State, file: StoredFile | None) -> int:
    """If the usual size does not fit, return half of the free space, but no less than the template needs."""
    volume = next(iter(sizing.shared_volumes(state)), None)
    if volume is None or not sizing.volume_refusal(volume, DEFAULT_DISK_MB):
        return DEFAULT_DISK_MB // GB
    return max(sizing.free_mb(volume) // 2 // GB, ceil(file.size_mb / GB) if file else 0, 1)


def defaults(state: State) -> dict[str, Any]:
    """Return the values for what programs leave out."""
    files = {kind: next((file.id for file in files_of(state, kind)), "") for kind in FileType}
    return {
        "memory": "4", "cpus": 2, "minimum": "2", "maximum": "8",
        "source": DiskSource.TEMPLATE.value if files[FileType.TEMPLATE] else DiskSource.EMPTY.value,
        "template": files[FileType.TEMPLATE], "file": files[FileType.DISK], "medium": files[FileType.ISO],
        "size": "80", "user": "admin", "password": "", "system": "", "volume": "",
        "node": "", "priority": Priority.MEDIUM,
        "switch": next((name for name, _label in _switches(state)), ""),
        "offline_action": int(OfflineAction.SAVE), "firmware": "", "start": True,
    }  # fmt: skip


def file_lists(state: State) -> list[str]:
    """Return the lists of files as HTML, from which an open page renews its choices."""
    fields = NewMachineForm(state).fields
    return [
        fields[name].widget.render(f"new-{name}", None, {"data-for": f"id_{name}"}) for name in FILE_FIELDS.values()
    ]


def files_of(state: State, kind: FileType) -> tuple[StoredFile, ...]:
    """Return the files of one type by name."""
    return tuple(sorted((file for file in state.all(StoredFile) if file.type is kind), key=lambda file: file.name))


def choices_of(state: State) -> dict[str, Choices]:
    """Return the choices that depend on the cluster, by field."""
    firmware = {firmware for offer in state.all(HostOffer) for firmware in offer.firmware}
    labels = GENERATIONS if Trait.WINDOWS in state.cluster.traits else FIRMWARE
    if Trait.MACHINE_FILES in state.cluster.traits:
        labels = LIBVIRT_FIRMWARE
    return {
        "template": _files(state, FileType.TEMPLATE),
        "medium": [*_files(state, FileType.ISO), ("", _("None"))],
        "file": _files(state, FileType.DISK),
        "volume": [("", _("The one with most free space")), *_volumes(sizing.shared_volumes(state))],
        "switch": [*_switches(state), ("", _("Not connected"))],
        "node": [("", _("Best possible node")), *((node.id, node.name) for node in state.nodes())],
        "priority": [(str(priority), str(values.PRIORITIES[priority])) for priority in known_priorities(state)],
        "firmware": [("", _("Default")), *((kind.value, str(labels[kind])) for kind in labels if kind in firmware)],
    }


def _files(state: State, kind: FileType) -> Choices:
    """Return the files with their sizes. Files with the same name also show their volume, or else their folder."""
    files = files_of(state, kind)
    volumes = {disk.id: disk.name for disk in state.all(Disk)}
    names = Counter(file.name for file in files)
    places = Counter((file.name, file.volume) for file in files)
    choices = []
    for file in files:
        is_alone = places[file.name, file.volume] == 1
        folder = file.id.removesuffix(file.name).rstrip("/\\")
        place = volumes.get(file.volume, "") if is_alone else folder
        text = f"{file.name}, {values.exact_size(file.size_mb)}" if file.size_mb else file.name
        if names[file.name] > 1:
            text = _("%(file)s on %(volume)s") % {"file": text, "volume": place}
        choices.append((file.id, text))
    return choices


def _volumes(volumes: Iterable[Disk]) -> Choices:
    choices = []
    for volume in volumes:
        figures = {"name": volume.name, "size": values.size(sizing.free_mb(volume))}
        choices.append((volume.id, _("%(name)s, %(size)s free") % figures if volume.space else volume.name))
    return choices


def _switches(state: State) -> Choices:
    """Return the virtual switches. Those that not every node has say so."""
    offers = state.all(HostOffer)
    counts = {name: sum(name in offer.switches for offer in offers) for offer in offers for name in offer.switches}
    some = _("%(name)s (only on %(count)s of %(all)s nodes)")
    return [
        (name, name if count == len(offers) else some % {"name": name, "count": count, "all": len(offers)})
        for name, count in sorted(counts.items(), key=lambda count: (-count[1], count[0]))
    ]


def _hashed(password: str) -> str:
    """Return the hash of a password, or "" if there is none. A hash stays as it is."""
    if not password or PASSWORD_HASH.fullmatch(password):
        return password
    return bcrypt.hashpw(password.encode(), bcrypt.gensalt(BCRYPT_ROUNDS)).decode()
