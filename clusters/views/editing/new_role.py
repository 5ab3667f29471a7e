"""The page that configures a role. What is entered is checked while the form is filled in."""

from collections.abc import Mapping
from uuid import uuid4

from django.http import HttpResponse, QueryDict
from django.shortcuts import redirect, render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_http_methods, require_POST

from clusters.domain.commands import CLUSTER, CreateRole
from clusters.domain.editing.new_roles import ROLE_TYPES
from clusters.domain.states import Priority, RoleType
from clusters.domain.values.priorities import PRIORITIES
from clusters.presenters.actions.links import refusal_text
from clusters.presenters.as_command.form_calls import (
    new_role_call,
)
from clusters.presenters.as_command.texts import Call
from clusters.presenters.editing.new_role import RUNS_FIELDS, NewRole, present_new_role, proposed_role
from clusters.views.acting.form_commands import (
    cluster_form_command,
    incomplete,
)
from clusters.views.acting.outcomes import request_command
from clusters.views.cluster_access import ClusterAccess
from clusters.views.frame import Crumb, UserRequest, cluster_page, cluster_view, render_page

MAX_TEXT = 300


@require_http_methods(["GET", "HEAD", "POST"])
@cluster_page
def page(request: UserRequest, access: ClusterAccess) -> HttpResponse:
    """Show the form (GET), or request the role (POST)."""
    state = access.state
    if request.method != "POST":
        return _show(request, access, present_new_role(state, proposed_role(state), {}, is_new=True))
    access.require_operator()
    entered, runs = _entered(request.POST)
    if not (error := request_command(request, access, entered)):
        return redirect("roles", access.cluster.slug)
    shown = present_new_role(state, entered, runs, only_filled=False)
    # The reason is beside its field, unless it is about the cluster.
    return _show(request, access, shown, "" if error in shown.errors.values() else error, status=409)


@require_POST
@cluster_view
def summary(request: UserRequest, access: ClusterAccess) -> HttpResponse:
    """Return the resources and the errors for what is entered now."""
    access.require_operator()
    shown = present_new_role(access.state, *_entered(request.POST))
    return render(request, "clusters/roles/newroleupdate.html", {"page": shown, "is_update": True})


@cluster_form_command
def as_command(request: UserRequest, access: ClusterAccess) -> list[Call]:
    entered, _runs = _entered(request.POST)
    if not entered.new_role:
        raise incomplete()
    return [new_role_call(access.state, entered)]


def _entered(posted: QueryDict) -> tuple[CreateRole, Mapping[str, str]]:
    """Return the command for the posted values, and what was entered for each type. An unknown type or priority becomes
    the usual one."""
    kind = next((choice for choice in ROLE_TYPES if choice == posted.get("role_type")), RoleType.GENERIC_SERVICE)
    priority = next((choice for choice in PRIORITIES if str(int(choice)) == posted.get("priority")), Priority.MEDIUM)
    names = (*RUNS_FIELDS.values(), "new_role", "access_name", "address", "disk", "node")
    text = {name: posted.get(name, "").strip()[:MAX_TEXT] for name in names}
    runs = text[RUNS_FIELDS[kind]] if kind in RUNS_FIELDS else ""
    command = CreateRole(
        new_role=text["new_role"],
        role_type=kind,
        runs=runs,
        access_name=text["access_name"],
        address=text["address"],
        disk=text["disk"],
        node=text["node"],
        priority=priority,
    )
    return command, {name: text[name] for name in RUNS_FIELDS.values()}


def _show(
    request: UserRequest, access: ClusterAccess, shown: NewRole, error: str = "", status: int = 200
) -> HttpResponse:
    crumbs = Crumb(_("Roles"), reverse("roles", args=[access.cluster.slug])), Crumb(_("Configure role"))
    context = {
        "page": shown,
        "refusal": refusal_text("create-role", access.state, CLUSTER, access.rights),
        "error": error,
        "token": request.POST.get("token", "")[:40] or uuid4().hex,
    }
    return render_page(request, access, "clusters/roles/newrole.html", crumbs, context, status)
