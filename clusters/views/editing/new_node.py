"""The page that adds a node to a cluster, with checks that are repeated while the form is filled in."""

from uuid import uuid4

from django.http import HttpResponse, QueryDict
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_POST

from clusters.domain.commands import CLUSTER, AddNode
from clusters.domain.items import Network
from clusters.domain.state import State
from clusters.domain.text.amounts import amount
from clusters.presenters.actions.links import refusal_text
from clusters.presenters.as_command.form_calls import (
    new_node_call,
)
from clusters.presenters.as_command.texts import Call
from clusters.presenters.editing.new_node import present_checks, present_new_node, proposed_node
from clusters.views.acting.form_commands import (
    cluster_form_command,
    incomplete,
)
from clusters.views.acting.outcomes import request_command
from clusters.views.cluster_access import ClusterAccess
from clusters.views.frame import Crumb, UserRequest, cluster_page, cluster_view, render_page


@require_http_methods(["GET", "HEAD", "POST"])
@cluster_page
def page(request: UserRequest, access: ClusterAccess) -> HttpResponse:
    """Show the form (GET), or request the node (POST). `node` in the address names an evicted node."""
    if request.method != "POST":
        proposed = proposed_node(access.cluster, access.state, request.GET.get("node", ""))
        return _show(request, access, proposed, f"{proposed.memory_mb / 1024:g}")
    entered = _entered(request.POST, access.state)
    if error := request_command(request, access, entered):
        return _show(request, access, entered, request.POST.get("memory", ""), error)
    return redirect("nodes", access.cluster.slug)


@require_POST
@cluster_view
def checks(request: UserRequest, access: ClusterAccess) -> HttpResponse:
    """Return the results of the checks for what is entered now."""
    access.require_operator()
    results = present_checks(access.state, _entered(request.POST, access.state))
    return render(request, "clusters/nodes/_nodechecks.html", {"checks": results})


@cluster_form_command
def as_command(request: UserRequest, access: ClusterAccess) -> list[Call]:
    entered = _entered(request.POST, access.state)
    if not (entered.server and entered.cpus and entered.memory_mb):
        raise incomplete()
    return [new_node_call(access.state, entered)]


def _entered(posted: QueryDict, state: State) -> AddNode:
    """Return the command for the posted values. Anything else than a number becomes 0, which the checks refuse."""
    connected = set(posted.getlist("network"))
    return AddNode(
        server=posted.get("server", "").strip(),
        cpus=_number(posted.get("cpus", "")),
        memory_mb=_number(posted.get("memory", ""), "GB", "mb"),
        hardware=posted.get("hardware", "").strip()[:200],
        site=posted.get("site", "").strip()[:200],
        version=posted.get("version", ""),
        without_networks=tuple(network.id for network in state.all(Network) if network.id not in connected),
        has_storage="storage" in posted,
    )


def _number(text: str, usual_unit: str = "", unit: str = "") -> int:
    """Return the number, in `unit`. A number without a unit has the usual one."""
    for entered in (f"{text} {usual_unit}".strip(), text):
        try:
            return amount(entered, unit)
        except ValueError:
            continue
    return 0


def _show(request: UserRequest, access: ClusterAccess, entered: AddNode, memory: str, error: str = "") -> HttpResponse:
    crumbs = Crumb(_("Nodes"), reverse("nodes", args=[access.cluster.slug])), Crumb(_("Add node"))
    context = {
        "page": present_new_node(access.cluster, access.state, entered, memory),
        "refusal": refusal_text("add-node", access.state, CLUSTER, access.rights),
        "error": error,
        "token": uuid4().hex,
    }
    return render_page(request, access, "clusters/nodes/newnode.html", crumbs, context, status=409 if error else 200)
