"""The pages that state a risk before a superuser takes it: allowing actions, and delegation."""

from django.http import HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.utils.translation import gettext as _
from django.views.decorators.debug import sensitive_post_parameters, sensitive_variables
from django.views.decorators.http import require_http_methods, require_safe

from clustermgr.connections.forms.delegation import DelegationForm
from clustermgr.connections.forms.wizard import WINDOWS
from clustermgr.connections.presenters.delegation import choices, second_hop_warning, status
from clustermgr.connections.presenters.windows_connection import needed_rights
from clustermgr.connections.services import drafts, registration
from clustermgr.connections.services.windows.duplicates import added_already
from clustermgr.connections.views.adding import superuser_view
from clustermgr.connections.views.connection import page_context, store_option
from clusters.contract.backend import BackendError
from clusters.credentials.keyring import UnreadableSecret
from clusters.models import Cluster
from clusters.operations import connections
from clusters.presenters.words.sentences import sentence
from clusters.views.confirmation_page import confirmed
from clusters.views.frame import UserRequest


@require_safe
@superuser_view
def allow_actions(request: UserRequest, slug: str) -> HttpResponse:
    """Say what follows if actions are allowed."""
    cluster = get_object_or_404(Cluster, slug=slug)
    if connections.is_simulated(cluster.backend) or registration.allows_actions(cluster):
        return redirect("connection", slug)
    actions = _(
        "Operators of this cluster can move, start, stop and drain. They can also change settings, and delete roles "
        "and virtual machines with their disks."
    )
    as_root = _(
        "The console's account is then as good as root on the nodes. The same applies to anyone who takes control of "
        "this console."
    )
    rights = needed_rights(cluster.options) if cluster.backend == WINDOWS else as_root
    second_hop = second_hop_warning(cluster.options) if cluster.backend == WINDOWS else ""
    duplicate = sentence(added_already(drafts.of_cluster(cluster)))
    warnings = [text for text in (actions, rights, second_hop, duplicate) if text]
    context = {**page_context(cluster, _("Allow actions")), "warnings": warnings}
    return render(request, "connections/allow_actions.html", context)


@sensitive_post_parameters("password")
@sensitive_variables()
@require_http_methods(["GET", "HEAD", "POST"])
@superuser_view
@confirmed(when=lambda request: "off" not in request.POST)
def delegation(request: UserRequest, slug: str) -> HttpResponse:
    """Turn delegation on or off. Turning it off needs neither the password nor a node."""
    cluster = get_object_or_404(Cluster, slug=slug, backend=WINDOWS)
    if "off" in request.POST:
        store_option(request, cluster, "delegation", "")
        return redirect("connection", slug)
    form = DelegationForm(cluster, request.POST if request.method == "POST" else None)
    if form.is_valid():
        try:
            form.save(request.user)
            return redirect("connection", slug)
        except (BackendError, UnreadableSecret) as error:
            form.add_error(None, sentence(error.message))
    methods = choices(cluster.options)
    context = {
        **page_context(cluster, _("Delegation")),
        "form": form,
        "methods": methods,
        "is_possible": not all(method.obstacle for method in methods),
        "present": status(cluster.options),
    }
    return render(request, "connections/windows/delegation.html", context, status=422 if form.errors else 200)
