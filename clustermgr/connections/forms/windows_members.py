"""The steps of the wizard after the first logon on a Windows node: addresses of the members, and the last step."""

from collections.abc import Mapping
from dataclasses import replace
from typing import Any

from django import forms
from django.utils.translation import gettext as _

from clustermgr.connections.forms import windows_probes
from clustermgr.connections.forms.wizard import FinishForm, NameForm, StepForm
from clustermgr.connections.presenters import windows_connection
from clustermgr.connections.presenters.delegation import second_hop_warning
from clustermgr.connections.services import registration
from clustermgr.connections.services.drafts import WizardDraft
from clustermgr.connections.services.windows import entries, members
from clustermgr.connections.services.windows.duplicates import added_already
from clusters.domain.states import NodeState
from clusters.presenters.words.sentences import sentence


class MembersForm(StepForm):
    """An address for each member, and the certificates that were compared. A member without an address is left out."""

    def __init__(self, draft: WizardDraft, data: Mapping[str, Any] | None = None, files: Any = None) -> None:
        super().__init__(draft, data, files)
        self.members = members.all_members(draft)
        nodes = {name.casefold(): node for name, node in draft.nodes().items()}
        for member in self.members:
            address = entries.format_place(nodes.get(member.name.casefold(), {}), members.port(draft))
            self.fields[f"address-{member.name}"] = forms.CharField(max_length=400, required=False, initial=address)
            self.fields[f"confirm-{member.name}"] = forms.CharField(max_length=100, required=False)

    def clean(self) -> dict[str, Any]:
        """Return the options of the nodes as "nodes"."""
        cleaned: dict[str, Any] = super().clean() or {}
        nodes: dict[str, dict[str, Any]] = {}
        for member in self.members:
            try:
                if text := cleaned.get(f"address-{member.name}"):
                    nodes[member.name] = self._node(text, nodes)
            except forms.ValidationError as error:
                self.add_error(f"address-{member.name}", error)
        if not nodes and not self.errors:
            raise forms.ValidationError(_("Enter the address of at least one node."))
        return {**cleaned, "nodes": nodes}

    def _node(self, text: str, others: Mapping[str, Mapping[str, Any]]) -> dict[str, Any]:
        node = entries.parse_place(text).options(members.transport(self.draft), members.port(self.draft))
        if twin := next((name for name, other in others.items() if other == node), ""):
            raise forms.ValidationError(_("%(node)s already has this address.") % {"node": twin})
        return node

    def shown(self) -> dict[str, Any]:
        nodes = self.draft.nodes()
        contacts = members.contacts(self.draft)
        spelled = {name.casefold(): name for name in nodes}
        rows = []
        for member in self.members:
            name = spelled.get(member.name.casefold(), "")
            row = windows_connection.member_row(member, nodes.get(name), contacts.get(name))
            rows.append((row, self[f"address-{member.name}"]))
        found = members.membership(self.draft)
        return {
            "rows": rows,
            "has_gaps": any(row.is_gap for row, _field in rows),
            "has_certificates": any(row.certificate for row, _field in rows),
            "cluster_description": windows_connection.description(found) if found and found.answered_by else "",
        }

    def apply(self) -> WizardDraft:
        """Connect to the nodes again. The page is shown again if there is something new to see."""
        before = members.contacts(self.draft)
        draft = windows_probes.with_contacts(members.with_addresses(self.draft, self.cleaned_data["nodes"]))
        compared = {self.cleaned_data[f"confirm-{member.name}"] for member in self.members}
        self.draft = draft = members.with_confirmed(draft, compared)
        contacts = members.contacts(draft)
        waiting = members.unconfirmed(draft)
        is_down = {member.name for member in self.members if member.state is NodeState.DOWN}
        is_news = any(
            contact != before.get(name) and (name in waiting or (contact.error and name not in is_down))
            for name, contact in contacts.items()
        )
        self.stays = is_news or "connect" in self.data
        if waiting and not self.stays:
            text = _(
                "Certificate not confirmed yet: %(names)s. Confirm it, or remove the address to leave the node out."
            )
            raise forms.ValidationError(text % {"names": ", ".join(waiting)})
        return draft


class ChangeForm(StepForm):
    """The last step for a stored cluster: whether actions are allowed, and whether to continue after a failed test."""

    acts = forms.ChoiceField(choices=[("no", "no"), ("yes", "yes")], required=False)
    anyway = forms.BooleanField(required=False)

    @staticmethod
    def answers(draft: WizardDraft) -> dict[str, Any]:
        return FinishForm.answers(draft)

    def clean_anyway(self) -> bool:
        draft = self.draft
        if not (self.cleaned_data["anyway"] or draft.is_unchanged() or registration.passed(draft.findings())):
            raise forms.ValidationError(_("Some tests have not passed. Select this check box to continue anyway."))
        return True

    def shown(self) -> dict[str, Any]:
        found = members.membership(self.draft)
        return {
            "facts": windows_connection.summary(self.draft.options, found, self.draft.findings()),
            "added_already": sentence(added_already(self.draft)),
            "needed_rights": windows_connection.needed_rights(self.draft.options),
            "second_hop": second_hop_warning(self.draft.options),
        }

    def apply(self) -> WizardDraft:
        return replace(self.draft, options={**self.draft.options, "acts": self.cleaned_data["acts"] == "yes"})


class AddForm(ChangeForm, NameForm):
    """The last step for a new cluster, which also names it."""

    self_test = forms.BooleanField(required=False)

    @staticmethod
    def answers(draft: WizardDraft) -> dict[str, Any]:
        found = members.membership(draft)
        name = draft.name or (found.name if found else "")
        return {**ChangeForm.answers(draft), **NameForm.answers(draft), "name": name}

    def apply(self) -> WizardDraft:
        self.draft = NameForm.apply(self)
        return ChangeForm.apply(self)
