"""The settings of one virtual machine in its dialog."""

from collections.abc import Collection, Mapping, Sequence

from django.http import QueryDict
from django.utils.translation import gettext as _

from clusters.domain.actions.permits import Rights
from clusters.domain.commands import Command
from clusters.domain.items import Role, key_of
from clusters.domain.keys import Key
from clusters.domain.limits import Refusals
from clusters.domain.state import State
from clusters.domain.values.replication import ReplicationMode
from clusters.presenters.actions.links import refusal_text
from clusters.presenters.as_command.texts import Call
from clusters.presenters.properties.edits import OwnFields
from clusters.presenters.properties.sections import Section
from clusters.presenters.words.names import names_of
from clusters.presenters.words.sentences import sentence
from vms.domain.actions.settings import MONITORING
from vms.domain.commands import SetMachine
from vms.domain.items import VirtualMachine
from vms.domain.settings import unknown_settings
from vms.forms.dialog.entries import Entries, changed_device_fields
from vms.forms.dialog.lines import Lines
from vms.forms.dialog.sections import machine_sections
from vms.forms.dialog.unread import UnreadFields
from vms.forms.settings import MachineSettingsForm
from vms.forms.settings_changes import command, fit_text, refusal_of
from vms.presenters.settings_calls import settings_calls

ACTION = "configure-machine"
NARROWER_ACTIONS = {"memory": "set-machine", "cpus": "set-machine", **dict.fromkeys(MONITORING, "set-monitoring")}
"""By field: the action whose permission is enough to change it."""
OTHER_COMMANDS = {"priority": "set-priority", "offline_action": "set-offline-action"}
"""By field: the action that changes it with a command of its own, for users who are permitted to use it."""


def own_fields(state: State, key: Key, rights: Rights, posted: QueryDict) -> OwnFields | None:
    """Return the fields of the object, if it is a virtual machine."""
    vm, role = state.find(VirtualMachine, key.id), state.find(Role, key.id)
    if key.kind not in (Role.kind, VirtualMachine.kind) or vm is None or role is None:
        return None
    if unknown_settings(vm):
        return UnreadFields(state, vm, role, posted)
    return MachineFields(MachineSettingsForm(state, vm, role), rights, posted)


class MachineFields:
    """The `OwnFields` of a machine whose settings have been read."""

    is_unread = False

    def __init__(self, shown: MachineSettingsForm, rights: Rights, posted: QueryDict) -> None:
        self._shown = shown
        actions = {ACTION, *NARROWER_ACTIONS.values(), *OTHER_COMMANDS.values()}
        self._refusals = {name: refusal_text(name, shown.state, key_of(shown.role), rights) for name in actions}
        limit = Refusals(shown.state).reason(SetMachine, key_of(shown.role))
        self._others_refusal = self._refusals[ACTION] or sentence(limit, names_of(shown.state))  # than tags
        needs_form = not self._others_refusal and any(self._refusals[name] for name in OTHER_COMMANDS.values())
        has_all = "offline_action" in posted if posted else needs_form
        self._omitted = () if has_all else tuple(OTHER_COMMANDS)
        self._entries = entries = Entries(shown, posted, self._omitted)
        self.replaces: Collection[str] = {*NARROWER_ACTIONS.values(), *(OTHER_COMMANDS.values() if has_all else ())}
        self.entered: Mapping[str, str] = entries.entered
        self.conflicts: Collection[str] = entries.conflicts
        gone = changed_device_fields(posted) - shown.fields.keys()
        text = _("A disk or adapter that you changed no longer exists. Check the other changes, and apply them again.")
        self.errors: Mapping[str, str] = {**entries.errors, **({min(gone): text} if gone else {})}
        wanted = command(entries.form) if entries.entered and not entries.errors else None
        self.command: Command | None = None if wanted == SetMachine(shown.vm.id) else wanted

    def sections(self) -> Sequence[Section]:
        return list(machine_sections(Lines(self._entries, self._refusal), self._omitted))

    def notes(self) -> Sequence[str]:
        notes = []
        if self._shown.vm.pending:
            notes.append(_("Some settings are stored and applied at the next start. They are shown below."))
        if self._shown.must_be_off_for_some and not self._others_refusal:
            notes.append(
                _(
                    "Some settings can be changed only while the virtual machine is off, such as processors, Secure "
                    "Boot and the boot order. Windows does not store them for the next start."
                )
            )
        if self._shown.role.replication_mode is ReplicationMode.PRIMARY:
            notes.append(_("Changes of settings and new disks do not reach the replica of this virtual machine."))
        return notes

    def outlook(self) -> tuple[str, str]:
        if self.command is None:
            return "", ""
        fit = fit_text(self._entries.form) if "memory" in self.entered else ""
        return refusal_of(self._shown.state, self.command), fit

    def calls(self, reason: str) -> Sequence[Call]:
        if not isinstance(self.command, SetMachine):
            return ()
        return settings_calls(
            self._shown.state, self.command, [name for name, why in self._refusals.items() if not why], reason
        )

    def _refusal(self, field: str) -> str:
        if field in NARROWER_ACTIONS:
            return self._others_refusal and self._refusals[NARROWER_ACTIONS[field]]
        return self._refusals[ACTION] if field == "tags" else self._others_refusal
