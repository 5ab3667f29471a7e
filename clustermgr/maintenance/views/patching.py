"""Patching runs: their plan, the page of a run, and the decisions of users."""

from dataclasses import replace
from datetime import datetime, timedelta
from zoneinfo import ZoneInfo

from django.http import Http404, HttpResponse, QueryDict
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_POST, require_safe

from clustermgr.maintenance.domain.patching.impacts import RULE, RunAssessment, beyond_plan, with_impact
from clustermgr.maintenance.domain.patching.run import DECISIONS, NodeWork, Run
from clustermgr.maintenance.domain.patching.schedule import nodes_of
from clustermgr.maintenance.domain.patching.tied_machines import named_machine
from clustermgr.maintenance.forms import REPEATED, ScheduleForm, entries_of
from clustermgr.maintenance.models import PatchingRun
from clustermgr.maintenance.presenters.calls import patching_call, schedule_call
from clustermgr.maintenance.presenters.patching.cluster_aware_updating import present_updating
from clustermgr.maintenance.presenters.patching.confirmation import announce_run
from clustermgr.maintenance.presenters.patching.page import present_run
from clustermgr.maintenance.presenters.patching.plan import (
    AT_TIME,
    DELAYS,
    RETURN_MINUTES,
    present_plan,
    usual_return_minutes,
)
from clustermgr.maintenance.presenters.patching.schedule import present_schedule, usual_node_minutes
from clustermgr.maintenance.services import patching as runs
from clustermgr.maintenance.services import requesters, schedules
from clusters.domain.text.amounts import is_between
from clusters.domain.values.impact import NO_HARM, combined
from clusters.ledger import clocks
from clusters.models import Cluster
from clusters.operations.services import Refused
from clusters.presenters.as_command.texts import Call
from clusters.presenters.words.sentences import sentence
from clusters.views.acting.action_menus import selected_ids
from clusters.views.acting.form_commands import (
    NoCommand,
    cluster_form_command,
    incomplete,
)
from clusters.views.acting.posted_impacts import posted_impact
from clusters.views.cluster_access import ClusterAccess
from clusters.views.frame import Crumb, UserRequest, cluster_page, cluster_view, render_page
from vms.domain.items import VirtualMachine


@require_http_methods(["GET", "HEAD", "POST"])
@cluster_page
def plan(request: UserRequest, access: ClusterAccess) -> HttpResponse:
    """Show the nodes in their order, and start the run. Without selected nodes, all are selected."""
    error = ""
    entries = request.POST or _stored_entries(request, access)
    repeats = entries.get("delay") == REPEATED
    proposed = {"node_minutes": usual_node_minutes(access.cluster, access.state)}
    form = ScheduleForm(entries if repeats else None, initial=proposed, auto_id=False)
    if repeats and not form.is_valid():
        error = form.error_text()
    elif request.method == "POST":
        try:
            return _start(request, access, form)
        except Refused as refused:
            error = sentence(refused.message, access.names)
    runs.refresh_updating(access.cluster, access.state, timezone.now())
    selected = entries.getlist("node") or selected_ids(request, access.cluster, "node")
    run = _run_from(entries, access, timezone.now())
    planned = present_plan(access.cluster, access.state, selected, run.may_shut_down)
    places = {node: place for place, node in enumerate(entries.getlist("node"))}
    planned = replace(planned, nodes=tuple(sorted(planned.nodes, key=lambda node: places.get(node.id, len(places)))))
    entered = _choices(entries, access)
    run = replace(
        run,
        nodes=tuple(NodeWork(node.id) for node in planned.nodes if node.is_selected),
        fails_back="fails_back" in entered,
        live_migrates_all="live_migrates_all" in entered,
    )
    crumbs = [Crumb(_("Patch nodes"))]
    context = {
        "plan": planned,
        "announced": announce_run(run, planned, access.state),
        "updating": present_updating(access.cluster),
        "error": error,
        "sign_in_warning": sentence(requesters.warning(access.user), access.names),
        "entered": entered,
        "shut_down": entries.getlist("shut_down"),
        "how": "wait" if entered.get("how") == "command" and planned.why_no_command else entered.get("how", "wait"),
        "delays": DELAYS,
        "at_time": AT_TIME,
        "repeated": REPEATED,
        "schedule_form": form,
        "schedule": present_schedule(access.cluster, access.state),
        "return_minutes": sorted({*RETURN_MINUTES, run.return_minutes}),
    }
    return render_page(request, access, "maintenance/patching/plan.html", crumbs, context, status=409 if error else 200)


@require_safe
@cluster_view
def interruptions(request: UserRequest, access: ClusterAccess) -> HttpResponse:
    """Show the parts of the plan that depend on what is entered."""
    run = _run_from(request.GET, access, timezone.now())
    planned = present_plan(access.cluster, access.state, (), run.may_shut_down)
    context = {"plan": planned, "announced": announce_run(run, planned, access.state), "is_update": True}
    return render(request, "maintenance/patching/planupdate.html", context)


def _confirmed(run: Run, posted: QueryDict, access: ClusterAccess) -> Run:
    """Return the run with what its plan has shown, and the names that the rule covers by now. Raises Refused."""
    assessed = RunAssessment(run, access.state)
    shown = combined(posted_impact(posted) or NO_HARM, RULE)
    if difference := beyond_plan(with_impact(run, shown), access.state):
        raise Refused(difference)
    return with_impact(run, combined(shown, assessed.harms))


@cluster_form_command
def as_command(request: UserRequest, access: ClusterAccess) -> list[Call]:
    entered = _entered(request, access)
    reason = request.POST.get("reason", "").strip()
    delay = request.POST.get("delay", "0")
    if not entered.nodes:
        raise incomplete()
    if delay != REPEATED:
        zone = ZoneInfo(access.cluster.time_zone)
        return [patching_call(access.state, entered, reason, zone, begins_later=delay != "0")]
    form = ScheduleForm(request.POST)
    if not form.is_valid():
        raise NoCommand(form.error_text())
    return [schedule_call(access.state, form.routine(entered, access.state), reason)]


def _start(request: UserRequest, access: ClusterAccess, form: ScheduleForm) -> HttpResponse:
    """Store the run or the schedule with the posted nodes and settings. Raises Denied or Refused."""
    reason = request.POST.get("reason", "").strip()
    entered = _confirmed(_entered(request, access), request.POST, access)
    if form.is_bound:
        schedules.save(access.cluster, form.routine(entered, access.state), access.user, reason, timezone.now())
        return redirect("patching", access.cluster.slug)
    row = runs.start(access.cluster, entered, access.user, reason, timezone.now())
    return redirect("patching-run", access.cluster.slug, row.pk)


def _stored_entries(request: UserRequest, access: ClusterAccess) -> QueryDict:
    """Return the settings of the cluster's schedule, if the user wants to change it."""
    row = schedules.current(access.cluster.pk) if REPEATED in request.GET else None
    if row is None:
        return QueryDict()
    schedule = schedules.schedule_of(row)
    return entries_of(schedule.routine, nodes_of(replace(schedule, order=()), access.state), row.reason)


def _choices(entries: QueryDict, access: ClusterAccess) -> dict[str, str]:
    """Return the settings that the page shows: the entered or stored ones, else the defaults."""
    if entries:
        return {name: entries.get(name, "") for name in entries}
    return {"fails_back": "on", "live_migrates_all": "on", "return_minutes": str(usual_return_minutes(access.state))}


def _entered(request: UserRequest, access: ClusterAccess) -> Run:
    """Return the run with the posted settings. An unknown choice counts as the default. Raises Refused."""
    now = clocks.present_time(access.cluster.pk, access.snapshot, timezone.now())
    return _run_from(request.POST, access, _beginning(request.POST, access.cluster, now))


def _run_from(posted: QueryDict, access: ClusterAccess, begins_at: datetime) -> Run:
    existing = {node.id for node in access.state.nodes()}
    nodes = tuple(dict.fromkeys(node for node in posted.getlist("node") if node in existing))
    machines = (access.state.find(VirtualMachine, role) for role in dict.fromkeys(posted.getlist("shut_down")))
    minutes = posted.get("return_minutes", "")  # the API accepts values between the choices
    return Run(
        tuple(NodeWork(node) for node in nodes),
        begins_at=begins_at,
        restarts=posted.get("how") == "restart",
        runs_command=posted.get("how") == "command",
        unattended="unattended" in posted,
        fails_back="fails_back" in posted,
        at_once=2 if posted.get("at_once") == "2" else 1,
        return_minutes=int(minutes) if is_between(minutes, min(RETURN_MINUTES), max(RETURN_MINUTES)) else 15,
        may_shut_down=tuple(named_machine(access.state, machine) for machine in machines if machine),
        sends_report="sends_report" in posted,
        live_migrates_all="live_migrates_all" in posted,
    )


def _beginning(posted: QueryDict, cluster: Cluster, now: datetime) -> datetime:
    """Return the cluster time at which the run begins. Raises Refused if the entered time is missing or has passed."""
    if posted.get("delay") != AT_TIME:
        return now + timedelta(hours=next((hours for hours, _label in DELAYS if str(hours) == posted.get("delay")), 0))
    return runs.beginning(cluster, posted.get("begins_at", ""), now)


@require_safe
@cluster_page
def run(request: UserRequest, access: ClusterAccess, number: int) -> HttpResponse:
    """Show a run. It is a report when the run has ended."""
    row = get_object_or_404(PatchingRun, cluster=access.cluster, pk=number)
    context = {"run": present_run(access.cluster, row), "updating": present_updating(access.cluster)}
    crumbs = [
        Crumb(_("Patch nodes"), reverse("patching", args=[access.cluster.slug])),
        Crumb(_("Run %(number)s") % {"number": number}),
    ]
    return render_page(request, access, "maintenance/patching/run.html", crumbs, context)


@require_POST
@cluster_view
def decide(request: UserRequest, access: ClusterAccess, number: int) -> HttpResponse:
    """Store a decision. The page then shows it like every other change."""
    row = get_object_or_404(PatchingRun, cluster=access.cluster, pk=number)
    decision = request.GET.get("decision", "")
    if decision not in DECISIONS or row.ended_at:
        raise Http404
    now = clocks.present_time(access.cluster.pk, access.snapshot, timezone.now())
    runs.decide(row, decision, request.GET.get("node", ""), access.user, now)
    return HttpResponse(status=204)
