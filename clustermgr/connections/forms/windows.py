"""The steps of the wizard that lead to the first logon on a Windows node. Each is tested before the next one is shown.

A password is never sent back to the browser.
"""

from collections.abc import Mapping
from typing import Any

from django import forms
from django.core.files.uploadedfile import UploadedFile
from django.utils.translation import gettext as _

from clustermgr.connections.forms import windows_probes
from clustermgr.connections.forms.wizard import StepForm
from clustermgr.connections.presenters.windows_connection import grouped
from clustermgr.connections.services.drafts import WizardDraft
from clustermgr.connections.services.windows import authorities, entries, logons, members, passwords
from clusters.contract.backend import Refused
from clusters.contract.member_checks import ENDPOINT, HTTP, HTTPS, KERBEROS, NTLM, PORTS, NodeContact
from clusters.credentials.of_clusters import PASSWORD, Password
from clusters.presenters.words.sentences import sentence, sentence_with_original

MAX_PASSWORD_LENGTH = 1000


def choice(*values: str, required: bool = True) -> forms.ChoiceField:
    return forms.ChoiceField(choices=[(value, value) for value in values], required=required)


class AuthorityField(forms.FileField):
    """A file with the certificate of an authority. Its value is that certificate as PEM, or ""."""

    def clean(self, data: UploadedFile[bytes] | None, initial: Any = None) -> str:
        return authorities.read_authority(data.read(authorities.MAX_BYTES)) if data else ""


class PasswordField(forms.Field):
    """A password, exactly as typed. Its value does not appear in error reports."""

    def to_python(self, value: object) -> Password | None:
        if len(str(value)) > MAX_PASSWORD_LENGTH or "\0" in str(value):
            raise forms.ValidationError(_("This is not a valid password."))
        return Password(str(value)) if value else None


class ProtocolForm(StepForm):
    """Protocol, port and authority for all nodes of a stored cluster."""

    transport = choice(HTTPS, HTTP)
    port = forms.IntegerField(min_value=1, max_value=65535, required=False)
    authority = AuthorityField(required=False)
    removes_authority = forms.BooleanField(required=False)

    @staticmethod
    def answers(draft: WizardDraft) -> dict[str, Any]:
        port = members.port(draft)
        return {"transport": members.transport(draft), "port": None if port in PORTS.values() else port}

    def shown(self) -> dict[str, Any]:
        return {"authority": authorities.authority_names(self.draft.options.get("authority", ""))}

    def apply(self) -> WizardDraft:
        answers = self.cleaned_data
        draft = members.with_protocol(self.draft, answers["transport"], answers["port"])
        is_changed = answers["authority"] or answers["removes_authority"]
        return members.with_authority(draft, answers["authority"]) if is_changed else draft


class NodeForm(StepForm):
    """The node from which the console finds the others."""

    address = forms.CharField(max_length=400)
    transport = choice(HTTPS, HTTP)
    port = forms.IntegerField(min_value=1, max_value=65535, required=False)
    use_http = forms.BooleanField(required=False)

    @staticmethod
    def answers(draft: WizardDraft) -> dict[str, Any]:
        node = draft.nodes().get(members.first_name(draft), {})
        return {**ProtocolForm.answers(draft), "address": entries.format_place(node, members.port(draft))}

    def clean_address(self) -> entries.Place:
        return entries.parse_place(self.cleaned_data["address"])

    def shown(self) -> dict[str, Any]:
        contact = members.contacts(self.draft).get(members.first_name(self.draft))
        return {"offers_http": bool(self.is_bound and self.non_field_errors() and contact and contact.offers_http)}

    def apply(self) -> WizardDraft:
        """Connect to the node. Raises Refused."""
        place, transport, port = (self.cleaned_data[name] for name in ("address", "transport", "port"))
        if self.cleaned_data["use_http"]:
            place = entries.Place(place.host, transport=HTTP)
            port = None
        self.draft = windows_probes.with_contacts(members.with_first_node(self.draft, place, transport, port))
        if error := members.first_error(self.draft):
            raise Refused(error)
        return self.draft


class CertificateForm(StepForm):
    """How the certificate of the first node is checked: by its thumbprint, or by its authority."""

    how = choice("thumbprint", "authority", required=False)
    thumbprint = forms.CharField(max_length=400, required=False)
    authority = AuthorityField(required=False)

    @staticmethod
    def answers(draft: WizardDraft) -> dict[str, Any]:
        return {"how": "thumbprint"}

    def shown(self) -> dict[str, Any]:
        name = members.first_name(self.draft)
        contact = members.contacts(self.draft).get(name, NodeContact())
        return {
            "node": name,
            "certificate": contact.certificate,
            "thumbprint": grouped(contact.certificate.thumbprint) if contact.certificate else "",
            "contact_error": sentence_with_original(contact.error),
            "is_trusted": name not in members.unconfirmed(self.draft),
        }

    def apply(self) -> WizardDraft:
        """Raises ValidationError unless the certificate is trusted afterwards."""
        name = members.first_name(self.draft)
        if name not in members.unconfirmed(self.draft):
            return self.draft
        field = self.cleaned_data["how"] or "thumbprint"
        try:
            return self._signed(name) if field == "authority" else self._compared(name)
        except forms.ValidationError as error:
            raise forms.ValidationError({field: error}) from error

    def _compared(self, name: str) -> WizardDraft:
        draft = members.with_confirmed(self.draft, {entries.parse_thumbprint(self.cleaned_data["thumbprint"])})
        if name in members.unconfirmed(draft):
            raise forms.ValidationError(
                _(
                    "The thumbprints differ. Check that you copied it from the right node. If you did, someone may be "
                    "intercepting the connection."
                )
            )
        return draft

    def _signed(self, name: str) -> WizardDraft:
        if not self.cleaned_data["authority"]:
            raise forms.ValidationError(_("Choose the certificate file of the authority."))
        draft = windows_probes.with_contacts(members.with_authority(self.draft, self.cleaned_data["authority"]))
        if error := members.first_error(draft):
            raise Refused(error)
        if certificate := members.unconfirmed(draft).get(name):
            text = _(
                "This file does not prove that the certificate belongs to %(host)s. The certificate was issued to "
                "%(subject)s by %(issuer)s. Choose the file of that authority, with its root certificate, and connect "
                "to the node by the name in its certificate."
            )
            host = draft.nodes()[name]["host"]
            raise forms.ValidationError(
                text % {"host": host, "subject": certificate.subject, "issuer": certificate.issuer}
            )
        return draft


class AccessForm(StepForm):
    """The account, its password, and the session in which the commands of the console run."""

    session = choice("ordinary", "endpoint")
    endpoint = forms.CharField(max_length=200, required=False)
    user = forms.CharField(max_length=400)
    password = PasswordField(required=False)
    authentication = choice(NTLM, KERBEROS, required=False)
    again = forms.IntegerField(min_value=1, max_value=2**62, required=False)

    refusal: int | None = None

    @staticmethod
    def answers(draft: WizardDraft) -> dict[str, Any]:
        endpoint = draft.options.get("endpoint")
        return {
            "session": "endpoint" if endpoint else "ordinary",
            "endpoint": endpoint or ENDPOINT,
            "user": draft.options.get("user", ""),
            "authentication": draft.options.get("authentication", NTLM),
        }

    def clean_user(self) -> str:
        return entries.parse_account(self.cleaned_data["user"])

    def clean_endpoint(self) -> str:
        is_used = self.cleaned_data.get("session") == "endpoint"
        return entries.parse_endpoint(self.cleaned_data["endpoint"] or ENDPOINT) if is_used else ""

    def clean_authentication(self) -> str:
        if self.cleaned_data["authentication"] == KERBEROS and (error := windows_probes.kerberos_error()):
            raise forms.ValidationError(sentence(error))
        return str(self.cleaned_data["authentication"] or NTLM)

    def shown(self) -> dict[str, Any]:
        error = passwords.password_error(self.draft)
        return {
            "has_password": not error,
            "password_notice": sentence(error) if error.code == "password-needed-again" and not self.errors else "",
            "kerberos_error": sentence(windows_probes.kerberos_error()),
            "refusal": self.refusal,
        }

    def apply(self) -> WizardDraft:
        """Log on, and find the members. Raises BackendError, keyring.UnreadableSecret."""
        self.draft = self._answered(self.cleaned_data)
        account = self.cleaned_data["user"]
        password = passwords.password_of(self.draft)
        passwords.adopt_stored_refusal(self.draft, password)
        logons.allow_again(account, password, self.cleaned_data["again"])
        try:
            return windows_probes.with_members(self.draft)
        except Refused as refused:
            self.refusal = logons.refusal(account, password)
            if self.refusal:
                self.draft = passwords.without_password(self.draft)
            if refused.message.code == "windows-certificate-changed":  # so that earlier steps show the new one
                self.draft = windows_probes.with_contacts(self.draft)
            raise

    def _answered(self, answers: Mapping[str, Any]) -> WizardDraft:
        draft = self.draft.with_options(**{name: answers[name] for name in ("user", "endpoint", "authentication")})
        if answers["password"]:
            return draft.with_key(PASSWORD, answers["password"]).with_options(credential=PASSWORD)
        return draft if answers["user"] == self.draft.options.get("user") else passwords.without_password(draft)
