"""The self-test of a cluster: start it, follow it, see its results, and download its recording."""

from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils import timezone
from django.utils.http import content_disposition_header
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST, require_safe
from django_htmx.http import HttpResponseClientRefresh

from clustermgr.connections.models import SelfTestRun
from clustermgr.connections.presenters.action_test import action_panel
from clustermgr.connections.presenters.self_test import result_groups, summary
from clustermgr.connections.services import action_tests, self_tests
from clustermgr.connections.views.adding import superuser_view
from clusters.audit.recording import record
from clusters.domain.audit.events import AuditEvent
from clusters.domain.messages import say
from clusters.models import Cluster
from clusters.operations.services import Refused
from clusters.presenters.current_state import state_of
from clusters.presenters.words.names import names_of
from clusters.presenters.words.sentences import sentence
from clusters.views.frame import Crumb, UserRequest, themes
from clusters.workers.run_claims import is_running


@require_safe
@superuser_view
def page(request: UserRequest, slug: str) -> HttpResponse:
    """Show the latest tests."""
    return _page(request, _cluster(slug))


def _page(request: UserRequest, cluster: Cluster, refusal: str = "") -> HttpResponse:
    context = {"cluster": cluster, "title": _("Self-test"), "themes": themes(), "crumbs": _crumbs(cluster)}
    context |= {"acting": action_panel(cluster), "refusal": refusal}
    if row := self_tests.latest(cluster):
        sections, error = self_tests.results(row)
        context |= {"groups": result_groups(sections), "summary": summary(sections), "error": sentence(error)}
        context |= _progress(row)
    return render(request, "connections/selftest.html", context, status=409 if refusal else 200)


@require_safe
@superuser_view
def progress(request: UserRequest, slug: str) -> HttpResponse:
    """Show how far the test is. After its end, the browser loads the page again."""
    cluster = _cluster(slug)
    row = self_tests.latest(cluster)
    if not request.htmx:
        return redirect("connection-self-test", slug)
    if row is None or row.ended_at:
        return HttpResponseClientRefresh()
    return render(request, "connections/_selftestprogress.html", {"cluster": cluster, **_progress(row)})


@require_POST
@superuser_view
def switch(request: UserRequest, slug: str) -> HttpResponse:
    """Start a test, or cancel it."""
    cluster = _cluster(slug)
    if "cancel" in request.POST:
        self_tests.cancel(cluster)
        record(AuditEvent.RUN_DECIDED, request.user, "self-test", cluster, decision="cancel")
    else:
        self_tests.request(cluster, request.user, timezone.now())
        record(AuditEvent.RUN_STARTED, request.user, "self-test", cluster)
    return redirect("connection-self-test", slug)


@require_safe
@superuser_view
def recording(request: UserRequest, slug: str) -> HttpResponse:
    """Send the anonymised recording as a file."""
    row = get_object_or_404(SelfTestRun, cluster=_cluster(slug))
    if not (content := self_tests.recording(row)):
        raise Http404
    disposition = content_disposition_header(True, self_tests.file_name(row.requested_at))
    return HttpResponse(content, content_type="application/json", headers={"Content-Disposition": disposition})


@require_POST
@superuser_view
def switch_actions(request: UserRequest, slug: str) -> HttpResponse:
    """Start an action test, or cancel it."""
    cluster = _cluster(slug)
    try:
        if "cancel" in request.POST:
            action_tests.cancel(cluster, request.user)
        elif request.POST.get("consent") == "on":
            action_tests.start(cluster, request.user, timezone.now())
        else:
            raise Refused(say("action-test-needs-consent"))
    except Refused as refused:
        return _page(request, cluster, sentence(refused.message, names_of(state_of(cluster))))
    return redirect("connection-self-test", slug)


@require_safe
@superuser_view
def actions_progress(request: UserRequest, slug: str) -> HttpResponse:
    """Show the step of the action test. After its end, the browser loads the page again."""
    cluster = _cluster(slug)
    if not request.htmx:
        return redirect("connection-self-test", slug)
    panel = action_panel(cluster)
    if not panel.step:
        return HttpResponseClientRefresh()
    return render(request, "connections/_actiontestprogress.html", {"cluster": cluster, "acting": panel})


def _cluster(slug: str) -> Cluster:
    cluster = get_object_or_404(Cluster, slug=slug)
    if not self_tests.has_self_test(cluster):
        raise Http404
    return cluster


def _progress(row: SelfTestRun) -> dict[str, object]:
    return {"run": row, "is_running": is_running(row, timezone.now())}


def _crumbs(cluster: Cluster) -> tuple[Crumb, ...]:
    return (
        Crumb(cluster.name, reverse("cluster", args=[cluster.slug]) if cluster.enabled else ""),
        Crumb(_("Connection"), reverse("connection", args=[cluster.slug])),
        Crumb(_("Self-test")),
    )
