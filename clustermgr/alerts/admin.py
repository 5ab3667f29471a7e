"""Pages to change many alert addresses, rules and silences together. New addresses are added on the page Alerts."""

from typing import Any

from django import forms
from django.contrib import admin
from django.http import HttpRequest
from django.utils import timezone
from django.utils.formats import date_format
from django.utils.html import escape
from django.utils.safestring import SafeString
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy

from clustermgr.alerts import models
from clustermgr.alerts.services.channels import EVENT_SELECTION, SERVICES
from clusters.admin.names import model_names
from clusters.admin.readonly import ConsoleRecords, SeenBySuperusers
from clusters.presenters.words.fields import FIELDS

TEXTS = (
    FIELDS.register(
        {
            "least_level": lazy("lowest level"),
            "all_clusters": lazy("all clusters"),
            "service": lazy("service"),
            "shown": lazy("address"),
            "language": lazy("language"),
            "rule": lazy("rule"),
            "threshold": lazy("threshold"),
            "only_after_min": lazy("only after (minutes)"),
            "begins": lazy("from"),
            "ends": lazy("until"),
            "begins_at": lazy("from"),
            "ends_at": lazy("until"),
            "critical_passes": lazy("send critical alerts"),
            "created_by_name": lazy("added by"),
            "subject": lazy("subject"),
            "sent_at": lazy("delivered at"),
            "due_at": lazy("next attempt"),
            "attempts": lazy("attempts"),
            "error": lazy("error"),
        }
    ),
    model_names(
        models.AlertAddress, lazy("alert receiver"), lazy("alert receivers"), except_fields=["created_at", "key_id"]
    ),
    model_names(models.AlertRule, lazy("changed alert rule"), lazy("changed alert rules")),
    model_names(models.QuietHours, lazy("quiet hours"), lazy("quiet hours")),
    model_names(models.Silence, lazy("silence for maintenance"), lazy("silences for maintenance")),
    model_names(models.AlertMessage, lazy("alert message"), lazy("alert messages"), except_fields=["created_at"]),
)


@admin.register(models.AlertAddress)
class AlertAddressAdmin(SeenBySuperusers):
    """Who receives alerts. The address itself is never shown."""

    list_display = ("name", "service", "shown", "least_level", "all_clusters", "language")
    list_editable = ("least_level", "all_clusters", "language")
    list_filter = ("service", "least_level")
    search_fields = ("name", "shown")
    fields = ("name", "least_level", "all_clusters", "clusters", "language")
    filter_horizontal = ("clusters",)

    def has_add_permission(self, request: HttpRequest, obj: Any = None) -> bool:
        """Refuse, because the address has to be checked and encrypted."""
        return False

    def save_model(self, request: HttpRequest, obj: models.AlertAddress, form: Any, change: bool) -> None:
        """Keep earlier events from a signed webhook, as the page Alerts does."""
        if SERVICES[obj.service].is_for_events and EVENT_SELECTION.intersection(form.changed_data):
            obj.created_at = timezone.now()
        super().save_model(request, obj, form, change)


@admin.register(models.AlertRule)
class AlertRuleAdmin(SeenBySuperusers):
    """The changes to rules. Deleting a row restores the default."""

    list_display = ("rule", "cluster", "enabled", "threshold", "only_after_min")
    list_editable = ("enabled", "threshold", "only_after_min")
    list_filter = ("rule", "cluster")
    list_select_related = ("cluster",)

    def has_add_permission(self, request: HttpRequest, obj: Any = None) -> bool:
        return False


@admin.register(models.QuietHours)
class QuietHoursAdmin(SeenBySuperusers):
    list_display = ("__str__", "enabled", "time_zone", "critical_passes")

    def has_add_permission(self, request: HttpRequest, obj: Any = None) -> bool:
        return False


def _fixed_fields(silence: models.Silence | None) -> list[str]:
    """Return the fields whose change would alter what the silence has covered."""
    now = timezone.now()
    if silence is None or silence.pk is None or silence.begins_at > now:
        return []
    return ["cluster", "node", "begins_at", *(["ends_at"] if silence.ends_at <= now else [])]


class TimeAsText(forms.SplitDateTimeWidget):
    def render(self, name: str, value: Any, attrs: Any = None, renderer: Any = None) -> SafeString:
        return escape(date_format(timezone.localtime(value), "DATETIME_FORMAT"))


class SilenceTimesForm(forms.ModelForm):  # type: ignore[type-arg]
    """Changes a silence on its own page or in the list, but not its past."""

    def __init__(self, *args: Any, **kwargs: Any) -> None:
        super().__init__(*args, **kwargs)
        for name in self.fields.keys() & _fixed_fields(self.instance):  # only the list has them
            self.fields[name].disabled = True
            self.fields[name].widget = TimeAsText()

    def clean(self) -> dict[str, Any]:
        # Without the disabled fields, whose values have lost the fractions of their seconds.
        cleaned = {name: value for name, value in self.cleaned_data.items() if not self.fields[name].disabled}
        if "ends_at" in cleaned and {"begins_at", "ends_at"}.intersection(self.changed_data):
            now = timezone.now()
            if cleaned["ends_at"] <= max(cleaned.get("begins_at", now), now):
                self.add_error("ends_at", _("The end must be after the beginning, and in the future."))
        return cleaned


@admin.register(models.Silence)
class SilenceAdmin(SeenBySuperusers):
    """Planned maintenance, also of many clusters."""

    list_display = ("__str__", "cluster", "begins_at", "ends_at", "reason", "created_by_name")
    list_editable = ("begins_at", "ends_at")
    list_filter = ("cluster",)
    search_fields = ("reason", "node")
    list_select_related = ("cluster",)
    fields = ("cluster", "node", "begins_at", "ends_at", "reason")
    form = SilenceTimesForm

    def get_readonly_fields(self, request: HttpRequest, obj: Any = None) -> list[str]:
        return _fixed_fields(obj)

    def get_changelist_form(self, request: HttpRequest, **kwargs: Any) -> Any:
        return super().get_changelist_form(request, form=SilenceTimesForm, **kwargs)

    def has_delete_permission(self, request: HttpRequest, obj: Any = None) -> bool:
        """Keep a silence that has begun, because it covers the incidents of its time. It can only be ended."""
        return super().has_delete_permission(request, obj) and (obj is None or obj.begins_at > timezone.now())

    def save_model(self, request: HttpRequest, obj: models.Silence, form: Any, change: bool) -> None:
        """Store who added the silence."""
        obj.created_by_name = obj.created_by_name or request.user.get_username()
        super().save_model(request, obj, form, change)


@admin.register(models.AlertMessage)
class AlertMessageAdmin(SeenBySuperusers, ConsoleRecords):
    """The messages and their delivery. They can only be deleted."""

    list_display = ("created_at", "subject", "address", "level", "sent_at", "attempts", "error")
    list_filter = ("address", "level", "created_at")
    search_fields = ("subject", "text")
    list_select_related = ("address",)
    exclude = ("html", "sender", "sender_until")
