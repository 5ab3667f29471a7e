"""The forms of the page Alerts."""

from collections.abc import Iterator, Mapping
from dataclasses import replace
from typing import Any
from zoneinfo import ZoneInfo

from django import forms
from django.conf import settings
from django.utils import timezone
from django.utils.translation import get_language
from django.utils.translation import gettext as _

from clustermgr.alerts.models import AlertAddress, QuietHours, Silence
from clustermgr.alerts.services import addresses, outbox, quiet, signing
from clustermgr.alerts.services.address_formats import Invalid, Parsed
from clustermgr.alerts.services.channels import EVENT_SELECTION, SERVICES
from clustermgr.alerts.services.rules import RuleInEffect, RulesInEffect
from clusters.credentials.keyring import UnreadableSecret
from clusters.domain.items import Node
from clusters.forms.time_zones import own_zone, zones
from clusters.models import Cluster
from clusters.presenters.current_state import load_states_once, state_of

MAX_MINUTES = 10_000
MAX_THRESHOLD = 100
ZONES = [(zone, zone.replace("_", " ")) for zone in zones()]


class AddressForm(forms.ModelForm[AlertAddress]):
    """An address. The stored one is never sent to the browser: an empty field keeps it."""

    service = forms.ChoiceField(choices=[(code, channel.name) for code, channel in SERVICES.items()], initial="email")
    url = forms.CharField(max_length=2000, required=False)
    secret = forms.CharField(max_length=200, required=False)
    language = forms.ChoiceField(choices=settings.LANGUAGES)

    class Meta:
        model = AlertAddress
        fields = ("name", "service", "least_level", "all_clusters", "clusters", "language")

    def __init__(self, data: Mapping[str, Any] | None = None, *, instance: AlertAddress | None = None) -> None:
        super().__init__(data, instance=instance, label_suffix="")
        self.fields["language"].initial = get_language()
        self.parsed: Parsed | None = None
        self.has_secret = bool(instance and SERVICES[instance.service].is_for_events)
        self.fields["secret"].initial = "" if self.has_secret else signing.new_secret()

    def clean(self) -> dict[str, Any]:
        """Check the address for its service."""
        cleaned = super().clean() or self.cleaned_data
        service = cleaned.get("service")
        text = cleaned.get("url", "")
        is_kept = self.instance.pk and not text and service == self.initial.get("service")
        if service and not is_kept:
            try:
                self.parsed = SERVICES[service].read(text)
            except Invalid:
                error = _("This is not a valid address for %(service)s.")
                self.add_error("url", error % {"service": SERVICES[service].name})
        if service and SERVICES[service].is_for_events and not self.errors.keys() & {"url", "secret"}:
            self._add_secret(cleaned["secret"])
        if not cleaned.get("all_clusters") and not cleaned.get("clusters"):
            self.add_error("clusters", _("Select at least one cluster."))
        return cleaned

    def _add_secret(self, secret: str) -> None:
        """Add the secret to the address. The stored one of the two is kept if its field is empty."""
        url = self.parsed.url if self.parsed else ""
        if not url and not secret:
            return
        try:
            if self.has_secret and not (url and secret):
                stored_url, stored_secret = signing.split(addresses.decrypt(self.instance))
                url, secret = url or stored_url, secret or stored_secret
            signing.key_of(secret)
            self.parsed = Parsed(signing.join(url, secret), signing.read_url(url).shown)
        except UnreadableSecret:
            self.add_error("secret", _("The stored values cannot be read. Enter both the address and the secret."))
        except Invalid:
            self.add_error("secret", _("A secret begins with whsec_, followed by 24 to 64 random bytes in Base64."))

    def store(self) -> AlertAddress:
        """Save the address. Raises UnreadableSecret if it cannot be encrypted."""
        address = super().save(commit=False)
        address.created_at = address.created_at or timezone.now()
        is_for_events = self.has_secret or SERVICES[address.service].is_for_events
        if is_for_events and EVENT_SELECTION.intersection(self.changed_data):
            address.created_at = timezone.now()
        if self.parsed:
            address.tested_at = None
            address.test_error = {}
            addresses.store(address, self.parsed)
            outbox.end_pauses(address.pk, timezone.now())
        else:
            address.save()
        self.save_m2m()
        return address


class QuietForm(forms.ModelForm[QuietHours]):
    """Quiet hours."""

    begins = forms.TimeField(initial="22:00")
    ends = forms.TimeField(initial="07:00")
    time_zone = forms.ChoiceField(choices=ZONES, initial=own_zone)
    critical_passes = forms.TypedChoiceField(
        choices=[("yes", ""), ("no", "")], coerce=lambda value: value == "yes", initial="yes"
    )

    class Meta:
        model = QuietHours
        fields = ("enabled", "begins", "ends", "time_zone", "critical_passes")

    def clean(self) -> dict[str, Any]:
        """Refuse hours without a length."""
        cleaned = super().clean() or self.cleaned_data
        if cleaned.get("begins") and cleaned.get("begins") == cleaned.get("ends"):
            self.add_error("ends", _("Quiet hours must end at another time than they begin."))
        return cleaned

    def store(self) -> QuietHours:
        """Save the hours, and apply them to the messages that are held back."""
        hours = self.save()
        quiet.reschedule(timezone.now())
        return hours


class SilenceForm(forms.Form):
    """A silence for planned maintenance. `place` is the slug of a cluster, or "slug/node"."""

    place = forms.CharField(max_length=400)
    begins_at = forms.DateTimeField()
    ends_at = forms.DateTimeField()
    time_zone = forms.ChoiceField(choices=ZONES, initial=own_zone)
    reason = forms.CharField(max_length=120, required=False)

    def clean(self) -> dict[str, Any]:
        """Find the cluster and the node, and read the times in their time zone."""
        cleaned = super().clean() or self.cleaned_data
        slug, _slash, node = cleaned.get("place", "").partition("/")
        cleaned["cluster"] = Cluster.objects.filter(slug=slug).first()
        cleaned["node"] = node
        if cleaned["cluster"] is None:
            self.add_error("place", _("Select a cluster or a node."))
        if {"begins_at", "ends_at", "time_zone"} <= cleaned.keys():
            zone = ZoneInfo(cleaned["time_zone"])
            for name in ("begins_at", "ends_at"):  # as clocks of the zone show it
                cleaned[name] = cleaned[name].replace(tzinfo=zone)
            if cleaned["ends_at"] <= max(cleaned["begins_at"], timezone.now()):
                self.add_error("ends_at", _("The end must be after the beginning, and in the future."))
        return cleaned

    def store(self, user_name: str) -> Silence:
        """Save the silence."""
        names = ("cluster", "node", "begins_at", "ends_at", "reason")
        return Silence.objects.create(created_by_name=user_name, **{name: self.cleaned_data[name] for name in names})


def places() -> Iterator[tuple[str, str]]:
    """Return what can be silenced: each cluster, followed by its nodes."""
    for cluster in load_states_once(Cluster.objects.filter(enabled=True)):
        yield cluster.slug, cluster.name
        for node in state_of(cluster).all(Node):
            yield f"{cluster.slug}/{node.id}", f"{cluster.name}: {node.name}"


def changed_rules(data: Mapping[str, Any], cluster_id: int | None) -> list[RuleInEffect]:
    """Return the rules that a user has changed for a cluster, or for all. Raises ValidationError."""
    changed = []
    for code, setting in RulesInEffect().of(cluster_id).items():
        minutes = _number(data.get(f"{code}-minutes"), MAX_MINUTES)
        threshold = _number(data.get(f"{code}-threshold"), MAX_THRESHOLD) if setting.threshold is not None else None
        if minutes is None or (threshold is None and setting.threshold is not None):
            error = _("Enter whole numbers: at most %(minutes)s minutes, and thresholds up to %(threshold)s.")
            raise forms.ValidationError(error % {"minutes": MAX_MINUTES, "threshold": MAX_THRESHOLD})
        chosen = replace(setting, enabled=code in data, only_after_min=minutes, threshold=threshold)
        changed += [chosen] if chosen != setting else []
    return changed


def _number(text: object, most: int) -> int | None:
    """Return a whole number, also with spaces around it."""
    value = str(text or "").strip()
    return int(value) if value.isdecimal() and len(value) < 6 and int(value) <= most else None
