"""The page Alerts: addresses, rules, quiet hours, silences and the delivery log. Only superusers can open it."""

from typing import Any

from django.core.exceptions import ValidationError
from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy
from django.views.decorators.debug import sensitive_post_parameters
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from clustermgr.alerts.forms import AddressForm, QuietForm, SilenceForm, changed_rules, places
from clustermgr.alerts.models import AlertAddress, AlertMessage, QuietHours, Silence
from clustermgr.alerts.presenters import calls, page
from clustermgr.alerts.services import outbox, quiet, trial
from clustermgr.alerts.services.channels import SERVICES
from clustermgr.alerts.services.rules import RulesInEffect
from clustermgr.alerts.services.rules import save as save_rules
from clustermgr.alerts.services.silences import end as end_silence
from clusters.audit.recording import record
from clusters.credentials.keyring import UnreadableSecret
from clusters.domain.audit.events import AuditEvent
from clusters.models import Cluster
from clusters.presenters.as_command.console_calls import ALL_CLUSTERS
from clusters.presenters.as_command.texts import Call
from clusters.presenters.words.sentences import sentence
from clusters.views.acting.form_commands import (
    NoCommand,
    console_form_command,
    valid_values,
)
from clusters.views.confirmation_page import confirmed
from clusters.views.frame import Crumb, UserRequest, themes
from clusters.views.superusers import superusers_only

administrators_only = superusers_only(
    lazy("Only superusers can manage alerts"), lazy("Contact the console's administrator.")
)


@require_safe
@administrators_only
def alerts(request: UserRequest) -> HttpResponse:
    """Show everything about alerts."""
    return _show(request)


@sensitive_post_parameters("url", "secret")
@require_http_methods(["GET", "HEAD", "POST"])
@administrators_only
@confirmed(back="alerts")
def address(request: UserRequest, number: int | None = None) -> HttpResponse:
    """Add, change or remove an address."""
    stored = get_object_or_404(AlertAddress, pk=number) if number else None
    if stored and "remove" in request.POST:
        stored.delete()
        return redirect("alerts")
    form = AddressForm(request.POST or None, instance=stored)
    if request.method == "POST" and form.is_valid():
        try:
            saved = form.store()
        except UnreadableSecret as unreadable:
            form.add_error(None, sentence(unreadable.message))
        else:
            if "test" in request.POST:
                trial.send(saved, timezone.now())
            return redirect("alerts")
    title = _("Change %(name)s") % {"name": stored.name} if stored else _("Add a receiver")
    context = {
        **_frame(title),
        "form": form,
        "stored": stored,
        "services": SERVICES,
        # Never the address itself, which may contain a key.
        "values": {name: form[name].value() for name in form.fields if name != "url"},
        "clusters": Cluster.objects.all(),
        "chosen": {str(value) for value in form["clusters"].value() or ()},
    }
    return render(request, "alerts/address.html", context, status=422 if form.errors else 200)


@require_POST
@administrators_only
def test(request: UserRequest, number: int) -> HttpResponse:
    """Send a test message. The page then shows its result."""
    stored = get_object_or_404(AlertAddress, pk=number)
    trial.request(stored, request.user, timezone.now())
    return redirect(f"{reverse('alerts')}#address-{number}")


@require_POST
@administrators_only
def rules(request: UserRequest) -> HttpResponse:
    """Save the rules for one cluster, or for all."""
    cluster = Cluster.objects.filter(slug=request.POST.get("cluster", "")).first()
    cluster_id = cluster.pk if cluster else None
    try:
        save_rules(cluster_id, changed_rules(request.POST, cluster_id))
    except ValidationError as wrong:
        return _show(request, rules_error=wrong.messages[0])
    return redirect(f"{reverse('alerts')}{f'?cluster={cluster.slug}' if cluster else ''}#rules")


@require_POST
@administrators_only
def quiet_hours(request: UserRequest) -> HttpResponse:
    """Save the quiet hours."""
    form = QuietForm(request.POST, instance=QuietHours.objects.first())
    if not form.is_valid():
        return _show(request, quiet=form)
    form.store()
    return redirect(f"{reverse('alerts')}#quiet")


@require_POST
@administrators_only
def silences(request: UserRequest) -> HttpResponse:
    """Add a silence, or end one."""
    if "end" in request.POST:
        numbers = [number for number in request.POST.getlist("end") if number.isdecimal()]
        for silence in Silence.objects.filter(pk__in=numbers):
            end_silence(silence, timezone.now())
        return redirect(f"{reverse('alerts')}#silences")
    form = SilenceForm(request.POST)
    if not form.is_valid():
        return _show(request, silence=form)
    form.store(request.user.get_username())
    return redirect(f"{reverse('alerts')}#silences")


@require_POST
@administrators_only
def retry(request: UserRequest, number: int) -> HttpResponse:
    """Send an undelivered message again as soon as possible."""
    message = get_object_or_404(AlertMessage, pk=number)
    record(AuditEvent.DELIVERY_REQUESTED, request.user, message.subject, object="alert")
    outbox.retry(message, timezone.now())
    return redirect(f"{reverse('alerts')}#log")


@sensitive_post_parameters("url", "secret")
@administrators_only
@console_form_command
def address_command(request: UserRequest, number: int | None = None) -> list[Call]:
    stored = get_object_or_404(AlertAddress, pk=number) if number else None
    return [calls.address_call(valid_values(AddressForm(request.POST, instance=stored)), number)]


@administrators_only
@console_form_command
def rules_command(request: UserRequest) -> list[Call]:
    cluster = Cluster.objects.filter(slug=request.POST.get("cluster", "")).first()
    try:
        changed = changed_rules(request.POST, cluster.pk if cluster else None)
    except ValidationError as wrong:
        raise NoCommand(wrong.messages[0]) from None
    return [calls.rule_call(setting, cluster.slug if cluster else ALL_CLUSTERS) for setting in changed]


@administrators_only
@console_form_command
def quiet_hours_command(request: UserRequest) -> list[Call]:
    return [calls.quiet_hours_call(valid_values(QuietForm(request.POST)))]


@administrators_only
@console_form_command
def silence_command(request: UserRequest) -> list[Call]:
    return [calls.silence_call(valid_values(SilenceForm(request.POST)))]


def _show(request: UserRequest, **changed: Any) -> HttpResponse:
    """Show the page, also with a form that has errors."""
    now = timezone.now()
    settings = RulesInEffect()
    clusters = list(Cluster.objects.filter(enabled=True))
    slug = request.POST.get("cluster") or request.GET.get("cluster", "")
    cluster = next((cluster for cluster in clusters if cluster.slug == slug), None)
    hours = QuietHours.objects.first()
    log = page.log_lines(now)
    rows = page.rule_lines(cluster.pk if cluster else None, now)
    context = {
        **_frame(),
        "addresses": page.address_lines(),
        "rules": rows,
        "enabled": sum(row.setting.enabled for row in rows),
        "cluster": cluster,
        "clusters": [(cluster, settings.differing(cluster.pk)) for cluster in clusters],
        "quiet": QuietForm(instance=hours),
        "quiet_until": quiet.ends_at(hours, now) if hours else None,
        "silence": SilenceForm(),
        "silences": Silence.objects.filter(ends_at__gt=now).select_related("cluster"),
        "places": list(places()),
        "now": now,
        "log": log,
        "undelivered": page.undelivered_text(log),
        **changed,
    }
    return render(request, "alerts/alerts.html", context, status=422 if changed else 200)


def _frame(title: str = "") -> dict[str, Any]:
    crumbs = [Crumb(_("Alerts"), reverse("alerts"))]
    return {"crumbs": (*crumbs, Crumb(title)) if title else tuple(crumbs), "themes": themes(), "title": title}
