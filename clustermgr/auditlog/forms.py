"""The form for a receiver of the audit log."""

import re
import ssl
from ipaddress import ip_address
from typing import Any
from urllib.parse import urlsplit

from django import forms
from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy

from clustermgr.auditlog.domain.formats import Format
from clustermgr.auditlog.services import sealing
from clustermgr.auditlog.services.connections import tls_context
from clustermgr.auditlog.services.delivery import SECRETS, secret_name
from clusters.audit.changes import record_change
from clusters.credentials import stored_secrets
from clusters.models import AuditReceiver, Secret

FORMATS = {
    Format.SYSLOG.value: lazy("Syslog over TLS, with JSON"),
    Format.CEF.value: lazy("Syslog over TLS, with CEF"),
    Format.JSON.value: lazy("JSON lines over TLS"),
    Format.HTTPS.value: lazy("JSON lines by HTTPS"),
}
PORTS = {Format.SYSLOG: 6514, Format.CEF: 6514, Format.HTTPS: 443}
HOST_NAME = re.compile(r"(?=.{1,253}$)[a-z0-9_-]{1,63}(\.[a-z0-9_-]{1,63})*")
PEM_BLOCK = re.compile(r"-----BEGIN [A-Z ]+-----.*?-----END [A-Z ]+-----", re.DOTALL)
MAX_PEM = 50_000


class ReceiverForm(forms.Form):
    """Adds or changes a receiver. Empty secrets keep the stored ones."""

    name = forms.CharField(max_length=80)
    format = forms.ChoiceField(choices=FORMATS.items)
    address = forms.CharField(max_length=500)
    authority = forms.CharField(required=False, max_length=MAX_PEM)
    identity = forms.CharField(required=False, max_length=MAX_PEM)
    authorization = forms.CharField(required=False, max_length=4000)
    forget_secrets = forms.BooleanField(required=False)
    with_earlier = forms.BooleanField(required=False)

    def __init__(self, data: Any, stored: AuditReceiver | None) -> None:
        initial: dict[str, object] = {"format": Format.SYSLOG.value, "with_earlier": True}
        if stored:
            initial |= {name: getattr(stored, name) for name in ("name", "format", "authority")}
            initial["address"] = address_text(stored) + stored.path
        super().__init__(data, initial=initial)
        self.stored = stored
        self.stored_secrets = [
            name for name in SECRETS if stored and Secret.objects.filter(name=secret_name(stored, name)).exists()
        ]

    def has_entered_secrets(self) -> bool:
        """Return whether secrets were posted. The page does not repeat them."""
        return any(self.data.get(name) for name in SECRETS)

    def clean_name(self) -> str:
        """Raises ValidationError."""
        name = " ".join(self.cleaned_data["name"].split())
        if AuditReceiver.objects.filter(name__iexact=name).exclude(pk=self.stored.pk if self.stored else 0).exists():
            raise ValidationError(_("Another receiver has this name."))
        return name

    def clean_authority(self) -> str:
        """Raises ValidationError."""
        wrong = _("Paste one or more certificates. Each begins with -----BEGIN CERTIFICATE-----.")
        blocks = _blocks(self.cleaned_data["authority"], wrong)
        if "PRIVATE KEY" in blocks:
            raise ValidationError(_("This text contains a private key. Paste only the certificate."))
        try:
            if blocks:
                tls_context(blocks, "")
        except ssl.SSLError, ValueError, TypeError:
            raise ValidationError(wrong) from None
        return blocks

    def clean_identity(self) -> str:
        """Raises ValidationError."""
        wrong = _("Paste the certificate and its private key, both as PEM. The key must not have a password.")
        blocks = _blocks(self.cleaned_data["identity"], wrong)
        try:
            if blocks:
                tls_context("", blocks)
        except ssl.SSLError:
            raise ValidationError(wrong) from None
        return blocks

    def clean_authorization(self) -> str:
        """Raises ValidationError."""
        value = re.sub(r"(?i)^authorization:\s*", "", self.cleaned_data["authorization"])
        if not (value.isascii() and value.isprintable()):
            raise ValidationError(_("The header must be one line, without accents."))
        return value

    def clean(self) -> dict[str, Any]:
        """Read host, port and path from the address."""
        values = self.cleaned_data
        if "address" in values and "format" in values:
            try:
                values["host"], values["port"], values["path"] = _parse(values["address"], Format(values["format"]))
            except ValidationError as wrong:
                self.add_error("address", wrong)
        is_elsewhere = self.stored and values.get("host", self.stored.host) != self.stored.host
        keeps_header = not values.get("authorization") and not values["forget_secrets"]
        if is_elsewhere and keeps_header and "authorization" in self.stored_secrets:
            self.add_error("address", _("The stored header is not sent to another host. Enter it again, or delete it."))
        return values

    @transaction.atomic
    def save(self) -> AuditReceiver:
        """Store the receiver. Raises keyring.UnreadableSecret."""
        values = self.cleaned_data
        start = 0 if self.cleaned_data["with_earlier"] else sealing.chain().last_number
        receiver = self.stored or AuditReceiver(position=start, previous_position=start)
        fields = {name: values[name] for name in ("name", "format", "host", "port", "path", "authority")}
        fields |= {"sender": "", "due_at": None, "seal_sent_at": None}  # the next attempt uses the new values
        vars(receiver).update(fields)
        receiver.save(update_fields=list(fields) if self.stored else None)
        deleted = self.stored_secrets if values["forget_secrets"] else []
        for name in deleted:
            stored_secrets.delete(secret_name(receiver, name))
        for name in (entered := [name for name in SECRETS if values[name]]):
            stored_secrets.save(secret_name(receiver, name), values[name])
        if self.stored and (entered or deleted):
            record_change(receiver, "changed", {"replaced": sorted({*entered, *deleted})})
        return receiver


@transaction.atomic
def remove(receiver: AuditReceiver) -> None:
    """Delete the receiver with its secrets."""
    for name in SECRETS:
        stored_secrets.delete(secret_name(receiver, name))
    receiver.delete()


def address_text(receiver: AuditReceiver) -> str:
    """Return host and port as people enter them."""
    host = f"[{receiver.host}]" if ":" in receiver.host else receiver.host
    return f"{'https://' if receiver.format == Format.HTTPS else ''}{host}:{receiver.port}"


def _blocks(text: str, wrong: str) -> str:
    blocks = PEM_BLOCK.findall(text)
    if text and not blocks:
        raise ValidationError(wrong)
    return "".join(f"{line.strip()}\n" for block in blocks for line in block.splitlines() if line.strip())


def _parse(text: str, form: Format) -> tuple[str, int, str]:
    """Return host, port and path. Raises ValidationError."""
    wrong = ValidationError(_("Enter a host name and a port, such as logs.example.org:6514."))
    try:
        parts = urlsplit(text if "://" in text else f"//{text}")
        host = (parts.hostname or "").rstrip(".").encode("idna").decode()
        port = parts.port
        if ":" in host:
            ip_address(host)
    except ValueError:
        raise wrong from None
    if parts.scheme in ("http", "udp"):
        raise ValidationError(_("The audit log is only sent over TLS."))
    if parts.username is not None:
        raise ValidationError(_("The address must not contain a user name or password."))
    port = PORTS.get(form) if port is None else port
    if not port or not (":" in host or HOST_NAME.fullmatch(host)):
        raise wrong
    path = f"{parts.path or '/'}?{parts.query}" if parts.query else parts.path
    if form is not Format.HTTPS and (parts.scheme == "https" or path.strip("/")):
        raise ValidationError(_("This is a URL. Choose the format JSON lines by HTTPS."))
    if not re.fullmatch("[!-~]*", path):
        raise ValidationError(_("The address must not contain spaces or accents."))
    return host, port, path if form is Format.HTTPS else ""
