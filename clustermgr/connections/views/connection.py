"""The connection page of a cluster: show, test and change the connection, disable the cluster, or remove it."""

from collections.abc import Mapping
from contextlib import suppress
from datetime import datetime

from asgiref.sync import async_to_sync
from django.core.exceptions import ValidationError
from django.forms import ChoiceField
from django.http import Http404, HttpResponse
from django.shortcuts import get_object_or_404, redirect, render
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_POST, require_safe
from django_htmx.http import HttpResponseClientRedirect

from clustermgr.connections.forms.wizard import PACEMAKER, WINDOWS
from clustermgr.connections.presenters import connection, findings, pacemaker_findings
from clustermgr.connections.services import drafts, registration
from clustermgr.connections.services.node_script import node_script
from clustermgr.connections.views import windows_connection
from clustermgr.connections.views.adding import superuser_view
from clusters.access import signin
from clusters.audit.recording import record
from clusters.contract.access_checks import JUMP
from clusters.contract.backend import BackendError
from clusters.credentials import of_clusters as credentials
from clusters.domain import addresses, protections
from clusters.domain.audit.events import AuditEvent
from clusters.domain.editing.patch_command import MAX_LENGTH, InvalidCommand, arguments
from clusters.domain.versions.profiles import PROFILES
from clusters.forms.time_zones import zones_with
from clusters.models import Cluster
from clusters.operations import connections, services
from clusters.presenters.current_state import state_of
from clusters.presenters.words.sentences import sentence
from clusters.views.acting.confirmation import password_error
from clusters.views.confirmation_page import confirmed
from clusters.views.frame import Crumb, UserRequest, strip_context, themes


@require_safe
@superuser_view
def page(request: UserRequest, slug: str) -> HttpResponse:
    """Show addresses, fingerprints of keys, and what can be changed."""
    return _show(request, get_object_or_404(Cluster, slug=slug), {})


@require_POST
@superuser_view
def test(request: UserRequest, slug: str) -> HttpResponse:
    """Test the stored connection."""
    cluster = get_object_or_404(Cluster, slug=slug)
    record(AuditEvent.CHECK_REQUESTED, request.user, "connection", cluster)
    if cluster.backend == WINDOWS:
        found = windows_connection.test_results(cluster)
        return render(request, findings.TEMPLATE, found) if request.htmx else _show(request, cluster, found)
    context: dict[str, object] = {"run": reverse("connection-tests", args=[slug]), "error": ""}
    try:
        results = async_to_sync(registration.tests)(cluster.backend, cluster.options, registration.secrets({}, cluster))
        context |= pacemaker_findings.CHECKS.page_context(results) | {"passed": registration.passed(results)}
    except BackendError as problem:
        context["error"] = sentence(problem.message)
    if request.htmx:
        return render(request, findings.TEMPLATE, context)
    return _show(request, cluster, context)


@require_POST
@superuser_view
def change(request: UserRequest, slug: str, step: str) -> HttpResponse:
    """Start the wizard at this step."""
    cluster = get_object_or_404(Cluster, slug=slug)
    drafts.save(
        request.session, (windows_connection.draft_of if cluster.backend == WINDOWS else drafts.of_cluster)(cluster)
    )
    return redirect("add-step", step)


@require_POST
@superuser_view
def remove_address(request: UserRequest, slug: str) -> HttpResponse:
    """Remove the address of a node that has left the cluster. Those of members stay."""
    cluster = get_object_or_404(Cluster, slug=slug)
    nodes = registration.node_options(cluster.options)
    name = request.POST.get("node", "")
    if name in _differences(cluster)["former_nodes"]:
        del nodes[name]
        registration.change(cluster, {**cluster.options, "nodes": nodes}, {}, request.user)
    return redirect("connection", slug)


def _differences(cluster: Cluster) -> dict[str, list[str]]:
    """Return the names that are only in the cluster, and those that are only in the connection."""
    state, addressed = state_of(cluster), registration.node_options(cluster.options)
    return {
        "without_address": addresses.nodes_without_address(state, addressed),
        "former_nodes": addresses.former_nodes((node.name for node in state.nodes()), addressed),
    }


@require_POST
@superuser_view
@confirmed(when=lambda request: "yes" in request.POST.values())
def switch(request: UserRequest, slug: str) -> HttpResponse:
    """Enable or disable the cluster, or allow or refuse actions on it."""
    cluster = get_object_or_404(Cluster, slug=slug)
    if "acts" in request.POST:
        registration.change(cluster, {**cluster.options, "acts": request.POST["acts"] == "yes"}, {}, request.user)
    elif "assume_full_access" in request.POST:
        assumed = {"assume_full_access": request.POST["assume_full_access"] == "yes"}
        registration.change(cluster, {**cluster.options, **assumed}, {}, request.user)
    else:
        registration.set_enabled(cluster, request.POST.get("enabled") == "yes", request.user)
    return redirect("connection", slug)


@require_POST
@superuser_view
def rename(request: UserRequest, slug: str) -> HttpResponse:
    """Give the cluster another name in the console. A simulated cluster itself gets that name, too."""
    cluster = get_object_or_404(Cluster, slug=slug)
    name = request.POST.get("name", "").strip()
    try:
        registration.rename(cluster, name, request.user)
    except services.Refused as refused:
        return _show(request, cluster, {"entered_name": name, "name_error": sentence(refused.message)}, status=422)
    return redirect("connection", slug)


@require_POST
@superuser_view
def time_zone(request: UserRequest, slug: str) -> HttpResponse:
    """Change the time zone of the cluster."""
    cluster = get_object_or_404(Cluster, slug=slug)
    field = ChoiceField(choices=[(name, name) for name in zones_with(cluster.time_zone)])
    try:
        chosen = field.clean(request.POST.get("time_zone"))
    except ValidationError as error:
        return _show(request, cluster, {"time_zone_errors": error.messages}, status=422)
    registration.set_time_zone(cluster, chosen, request.user)
    return redirect("connection", slug)


@require_POST
@superuser_view
@confirmed()
def patch_command(request: UserRequest, slug: str) -> HttpResponse:
    """Store the program that patches the drained nodes of this cluster. An empty text removes it."""
    cluster = get_object_or_404(Cluster, slug=slug)
    if cluster.backend != PACEMAKER:
        raise Http404
    entered = request.POST.get("patch_command", "").strip()
    try:
        arguments(entered)
    except InvalidCommand as error:
        wrong = {"patch_command": entered, "patch_command_errors": (sentence(error.message),)}
        return _show(request, cluster, wrong, status=422)
    store_option(request, cluster, "patch_command", entered)
    return redirect("connection", slug)


@require_POST
@superuser_view
def migration_transport(request: UserRequest, slug: str) -> HttpResponse:
    """Store how nodes connect to each other for live migrations. Without a choice, new machines do as existing ones."""
    cluster = get_object_or_404(Cluster, slug=slug)
    if cluster.backend != PACEMAKER:
        raise Http404
    chosen = request.POST.get("migration_transport", "")
    if chosen in connection.transports():
        store_option(request, cluster, "migration_transport", chosen)
    return redirect("connection", slug)


def store_option(request: UserRequest, cluster: Cluster, name: str, value: str) -> None:
    """Change an option of the connection, or remove it with ""."""
    if value != cluster.options.get(name, ""):
        unchanged = {key: option for key, option in cluster.options.items() if key != name}
        registration.change(cluster, {**unchanged, name: value} if value else unchanged, {}, request.user)


@require_http_methods(["GET", "HEAD", "POST"])
@superuser_view
def remove(request: UserRequest, slug: str) -> HttpResponse:
    """Remove the cluster with its history and keys. A real cluster keeps running; a simulated one is destroyed."""
    if request.htmx:  # from a menu
        return HttpResponseClientRedirect(request.get_full_path())
    cluster = get_object_or_404(Cluster, slug=slug)
    error = protected = sentence(protections.cluster_refusal(state_of(cluster)))
    if request.method == "POST" and not protected:
        count = registration.count_unfinished(cluster, timezone.now())
        error = _missing_confirmation(request, cluster) or connection.removal_refusal(count, cluster.enabled)
    if request.method == "POST" and not error:
        try:
            registration.remove(cluster, request.user)
            return redirect("start")
        except services.Refused as refused:
            error = sentence(refused.message)
    is_simulated = connections.is_simulated(cluster.backend)
    if cluster.is_copy:
        title = _("Delete copy")
    elif is_simulated:
        title = _("Destroy cluster")
    else:
        title = _("Remove")
    context = {
        **page_context(cluster, title),
        "error": error,
        "stopping": connection.running_roles(state_of(cluster)) if is_simulated else "",
        "is_protected": bool(protected),
        "typed": request.POST.get("typed", ""),
        "needs_password": signin.is_password_entry_old(request),
        "keys": [credential.public for credential in cluster.credentials.all() if credential.public],
    }
    template = "rehearsals/copies/delete.html" if cluster.is_copy else "connections/remove.html"
    return render(request, template, context, status=422 if error and request.method == "POST" else 200)


def _missing_confirmation(request: UserRequest, cluster: Cluster) -> str:
    """Return what is missing: the typed name of the cluster or, if the sign-in is not recent, the password.

    A copy needs neither, so that people do not get used to typing both.
    """
    if cluster.is_copy and connections.is_simulated(cluster.backend):
        return ""
    # The name may end with a space, which nobody sees or types.
    if request.POST.get("typed", "").strip() != cluster.name.strip():
        return _("Type the name exactly as shown.")
    return password_error(request) if signin.is_password_entry_old(request) else ""


def _show(request: UserRequest, cluster: Cluster, extra: Mapping[str, object], status: int = 200) -> HttpResponse:
    context = {
        **page_context(cluster, _("Connection")),
        **strip_context(request, cluster),
        "entered_name": cluster.name,
        "actions_allowed": registration.allows_actions(cluster),
        "time_zones": zones_with(cluster.time_zone),
        "credential_error": sentence(credentials.first_error(cluster)),
        "update_interval": connection.update_interval(tuple(cluster.sources.all())),
        **(windows_connection.details(cluster) if cluster.backend == WINDOWS else _ssh_details(cluster)),
        **_differences(cluster),
        **_simulation_details(cluster),
        "run": reverse("connection-tests", args=[cluster.slug]),
        **extra,
    }
    return render(request, "connections/connection.html", context, status=status)


def _ssh_details(cluster: Cluster) -> dict[str, object]:
    """Return the settings of a cluster that is reached over SSH."""
    options = {**cluster.options, "nodes": registration.node_options(cluster.options)}
    stored = {credential.name: credential for credential in cluster.credentials.all()}
    public_key = stored[credentials.KEY].public if credentials.KEY in stored else ""
    return {
        "node_script": node_script(options["user"], public_key) if options.get("user") else "",
        "hosts": connection.hosts(options, {}, {}, (JUMP, *options["nodes"])),
        "unconfirmed_warning": connection.unconfirmed_warning(drafts.unconfirmed(cluster.options)),
        "account": options.get("user", ""),
        "known_hosts_file": options.get("known_hosts_file", ""),
        "keys": list(stored.values()),
        "login": connection.login_method(
            options, stored[credentials.KEY].fingerprint if credentials.KEY in stored else ""
        ),
        "patch_command": options.get("patch_command", ""),
        "migration_transport": options.get("migration_transport", ""),
        "migration_transports": connection.transports().items(),
        "max_patch_command": MAX_LENGTH,
        "changes": (
            ("nodes", _("Change nodes")),
            ("key", _("Change credentials")),
            ("way", _("Change connection")),
            ("host-keys", _("Confirm host keys")),
            ("finish", _("Change access")),
        ),
    }


def _simulation_details(cluster: Cluster) -> dict[str, object]:
    """Return start date, version and size of a simulated cluster, and empty values for others."""
    options = cluster.options
    began = None
    with suppress(KeyError, TypeError, ValueError):
        began = datetime.fromisoformat(options["began"])
    size = (options.get("nodes"), options.get("machines"))
    profile = PROFILES[cluster.profile].label if cluster.profile in PROFILES else ""
    return {"began": began, "profile": profile, "size": size if all(isinstance(number, int) for number in size) else ()}


def page_context(cluster: Cluster, title: str) -> dict[str, object]:
    return {
        "cluster": cluster,
        "title": title,
        # Simulated clusters have no connection. The page explains what disabling and removing mean for them.
        "has_connection": not connections.is_simulated(cluster.backend),
        "is_windows": cluster.backend == WINDOWS,
        "themes": themes(),
        "crumbs": (
            Crumb(cluster.name, reverse("cluster", args=[cluster.slug]) if cluster.enabled else ""),
            Crumb(title),
        ),
    }
