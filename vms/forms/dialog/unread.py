"""The settings of a virtual machine as text, while some of them have not been read from its node."""

from collections.abc import Collection, Mapping, Sequence

from django.http import QueryDict
from django.utils.translation import gettext as _

from clusters.domain.commands import Command
from clusters.domain.items import Role
from clusters.domain.keys import Key
from clusters.domain.messages import say
from clusters.domain.state import State
from clusters.domain.unread import has_unread_services
from clusters.presenters.as_command.texts import Call
from clusters.presenters.properties.sections import Section
from clusters.presenters.words import values
from clusters.presenters.words.sentences import sentence
from vms.domain.actions.settings import MONITORING
from vms.domain.items import VirtualMachine
from vms.domain.settings import unknown_settings
from vms.domain.windows.windows_settings import is_real_windows
from vms.forms.dialog.entries import changed_device_fields, changed_texts
from vms.forms.dialog.lines import fixed_setting
from vms.forms.dialog.sections import plain_sections
from vms.presenters.machine_settings import SETTINGS
from vms.words.settings import FIELDS

ASKED = frozenset({"cpus", "priority", *MONITORING})
"""Actions have questions with these names, which can be answered meanwhile."""


def has_unread_adapters(state: State, key: Key) -> bool:
    """Return whether the protected network is unknown: Hyper-V stores it with the adapters."""
    vm = state.find(VirtualMachine, key.id)
    return vm is not None and is_real_windows(state) and not vm.is_hardware_known


class UnreadFields:
    """The `OwnFields` of such a machine. Fields would have to invent values, so there are none."""

    is_unread = True
    replaces: Collection[str] = ()
    conflicts: Collection[str] = ()
    command: Command | None = None

    def __init__(self, state: State, vm: VirtualMachine, role: Role, posted: QueryDict) -> None:
        self._state = state
        self._vm = vm
        self._role = role
        # The settings may have been known when the dialog was opened.
        self.entered: Mapping[str, str] = changed_texts(posted, (FIELDS.keys() - ASKED) | changed_device_fields(posted))
        unread = sentence(say("machine-settings-not-read", name=vm.name))
        self.errors: Mapping[str, str] = {"": unread} if self.entered else {}

    def sections(self) -> Sequence[Section]:
        missing = dict.fromkeys(unknown_settings(self._vm), _("unknown"))
        if has_unread_services(self._state) and not self._vm.monitored_services:
            missing["monitored_services"] = str(values.NOT_READ)
        omitted = {*ASKED, "memory", "offline_action"}
        texts = {
            setting.field: missing.get(setting.name) or setting.show(setting.read(self._vm, self._role)) or "–"
            for setting in SETTINGS
            if setting.field not in omitted
        }
        return list(plain_sections(fixed_setting(name, texts[name]) for name in FIELDS if name in texts))

    def notes(self) -> Sequence[str]:
        return [_("Some settings have not been read from the node yet. Until then, not all can be changed.")]

    def outlook(self) -> tuple[str, str]:
        return "", ""

    def calls(self, reason: str) -> Sequence[Call]:
        return ()
