"""The settings of networks, and the networks for live migration."""

from uuid import uuid4

from django.http import Http404, HttpResponse, QueryDict
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_POST

from clusters.domain.actions.command_risks import Assessment
from clusters.domain.items import Network
from clusters.domain.requests.command_request import CommandRequest
from clusters.domain.requests.form_tokens import form_token
from clusters.domain.state import State
from clusters.domain.states import NetworkUse
from clusters.domain.text.amounts import amount
from clusters.models import Cluster
from clusters.operations import batches
from clusters.presenters.as_command.form_calls import (
    network_call,
)
from clusters.presenters.as_command.texts import Call
from clusters.presenters.details.places import selected
from clusters.presenters.editing.network_settings import (
    AUTOMATIC,
    NetworkValues,
    commands,
    conflicts,
    present_page,
    stored_settings,
    summarize,
)
from clusters.presenters.words.actions import action_label
from clusters.views.acting import outcomes
from clusters.views.acting.form_commands import (
    NoCommand,
    cluster_form_command,
)
from clusters.views.acting.posted_impacts import confirmed_impact
from clusters.views.cluster_access import ClusterAccess
from clusters.views.frame import Crumb, UserRequest, cluster_page, cluster_view, render_page

SEEN = "seen-"
"""Begins the names of the fields with the values that the page showed when it was opened."""


@require_http_methods(["GET", "HEAD", "POST"])
@cluster_page
def page(request: UserRequest, access: ClusterAccess) -> HttpResponse:
    """Show the settings (GET), or request the changes (POST)."""
    state = access.state
    network = _network(request, state)
    stored = stored_settings(state, network)
    if request.method != "POST":
        return _show(request, access, network, stored, stored)
    access.require_operator()
    seen = _posted(request.POST, stored, SEEN)
    entered = _posted(request.POST, stored)
    if errors := conflicts(state, network, seen, entered):
        return _show(request, access, network, stored, entered, errors)
    if error := _request_changes(request, access.cluster, state, network, seen, entered):
        return _show(request, access, network, seen, entered, (error,))
    return redirect(selected("networks", access.cluster.slug, network.id))


@require_POST
@cluster_view
def changes(request: UserRequest, access: ClusterAccess) -> HttpResponse:
    """Return the summary of the changes that are entered now."""
    access.require_operator()
    state = access.state
    network = _network(request, state)
    stored = stored_settings(state, network)
    summary = summarize(state, network, _posted(request.POST, stored, SEEN), _posted(request.POST, stored))
    context = {"summary": summary, "cluster": access.cluster, "is_update": True}
    return render(request, "clusters/networks/_networkchanges.html", context)


@cluster_form_command
def as_command(request: UserRequest, access: ClusterAccess) -> list[Call]:
    state = access.state
    network = _network(request, state)
    stored = stored_settings(state, network)
    seen = _posted(request.POST, stored, SEEN)
    entered = _posted(request.POST, stored)
    if refusal := summarize(state, network, seen, entered).refusal:
        raise NoCommand(refusal)
    return [network_call(state, command) for command in commands(network, seen, entered)]


def _network(request: UserRequest, state: State) -> Network:
    """Return the network of the address, or the first one. Raises Http404."""
    networks = sorted(state.all(Network), key=lambda network: network.name)
    wanted = request.GET.get("network", networks[0].id if networks else "")
    network = state.find(Network, wanted)
    if network is None:
        raise Http404
    return network


def _posted(posted: QueryDict, stored: NetworkValues, prefix: str = "") -> NetworkValues:
    """Return the posted values. Parts of the page that cannot be changed are not sent, and keep their values."""
    use = posted.get(f"{prefix}use", stored.use)
    metric = posted.get(f"{prefix}metric", stored.metric).strip()
    if not prefix and "automatic" in posted:
        metric = AUTOMATIC if posted["automatic"] == "on" else metric
    has_order = f"{SEEN}migration" in posted
    return NetworkValues(
        posted.get(f"{prefix}name", stored.name).strip(),
        use if use in tuple(NetworkUse) else stored.use,
        _as_number(metric),
        tuple(filter(None, posted.getlist(f"{prefix}migration"))) if has_order else stored.migration,
    )


def _as_number(text: str) -> str:
    """Return a number as digits, and other text unchanged: the cluster refuses it with a reason."""
    try:
        return str(amount(text))
    except ValueError:
        return text


def _request_changes(
    request: UserRequest, cluster: Cluster, state: State, network: Network, seen: NetworkValues, entered: NetworkValues
) -> str:
    """Request all changes. Return why the cluster refuses them, or ""."""
    if error := summarize(state, network, seen, entered).refusal:
        return error
    wanted = commands(network, seen, entered)
    token = form_token(request.POST.get("token", ""))[:36] or uuid4().hex
    impact = confirmed_impact(request.POST, Assessment(wanted, state))
    requests = [CommandRequest(f"{token}-{number}", command, impact=impact) for number, command in enumerate(wanted)]
    batch = token if len(wanted) > 1 else ""
    refused = list(batches.request_each(cluster, requests, request.user, batch=batch).values())
    if 0 < len(refused) < len(wanted):
        return outcomes.summary(cluster, action_label("set-network"), len(wanted) - len(refused), refused)
    return outcomes.reasons_text(cluster, refused) if refused else ""


def _show(
    request: UserRequest,
    access: ClusterAccess,
    network: Network,
    seen: NetworkValues,
    entered: NetworkValues,
    errors: tuple[str, ...] = (),
) -> HttpResponse:
    crumbs = Crumb(_("Networks"), reverse("networks", args=[access.cluster.slug])), Crumb(_("Settings"))
    context = {
        "page": present_page(access.cluster, access.state, network, access.rights, seen, entered),
        "errors": errors,
        "token": uuid4().hex,
    }
    return render_page(
        request, access, "clusters/networks/networksettings.html", crumbs, context, status=409 if errors else 200
    )
