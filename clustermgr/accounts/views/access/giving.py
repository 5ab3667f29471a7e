"""Gives, changes and removes a right. Each shows its effect first, and needs a recent confirmation of the identity."""

from typing import Any

from django.contrib.auth.models import Group, User
from django.db import transaction
from django.http import Http404, HttpResponse, QueryDict
from django.shortcuts import get_object_or_404, redirect, render
from django.utils import timezone
from django.utils.translation import gettext as _
from django.views.decorators.debug import sensitive_post_parameters
from django.views.decorators.http import require_http_methods, require_safe

from clustermgr.accounts.forms.group import GroupForm
from clustermgr.accounts.forms.right import RightForm, already_given
from clustermgr.accounts.presenters.right_effect import effect_of, remaining
from clustermgr.accounts.services import administrators, given_rights, giving
from clustermgr.accounts.services.given_rights import AccessRole, Right
from clustermgr.accounts.services.holders import Holder, name_of
from clustermgr.accounts.services.right_words import last_administrator, right_text
from clustermgr.accounts.services.rights_overview import Held, Overview
from clusters.access import permissions, signin
from clusters.domain.messages import say
from clusters.presenters.as_command.console_calls import ALL_CLUSTERS, saving_call
from clusters.presenters.as_command.texts import Call, deleting_call, filled
from clusters.presenters.words.sentences import sentence
from clusters.views.access_frame import identity_error, manages_access, render_access_page
from clusters.views.acting.form_commands import (
    NoCommand,
    console_form_command,
    valid_values,
)
from clusters.views.frame import UserRequest


@manages_access
@sensitive_post_parameters("password")
@require_http_methods(["GET", "HEAD", "POST"])
def give(request: UserRequest, table: str = "", number: int = 0) -> HttpResponse:
    """Show the sentence, and store its right: a new one, or in place of the one in the address."""
    old = _changed(table, number)
    form = RightForm(request.POST if request.method == "POST" else None, old, request.GET.get("who", ""))
    error = ""
    if form.is_valid() and not (error := identity_error(request)):
        try:
            giving.give(form.right, old)
        except giving.AlreadyGiven:
            error = already_given(form.right.holder)
        else:
            return _to_page_of(form.right.holder)
    content = {
        **_effect_context(form if form.is_bound else RightForm(_as_sent(form), old)),
        "form": form,
        "old": old,
        "without_access": _name_without_access(form.holders.get(request.GET.get("who", ""))),
        "errors": [error] if error else [],
        "needs_password": signin.is_password_entry_old(request),
    }
    title = _("Change access") if old else _("Give access")
    return render_access_page(request, "accounts/access/give.html", title, content, 422 if form.is_bound else 200)


@manages_access
@sensitive_post_parameters("password")
@require_http_methods(["GET", "HEAD", "POST"])
def new_group(request: UserRequest) -> HttpResponse:
    """Ask for a name, and create the group: without rights, or as a reader of all clusters."""
    form = GroupForm(request.POST if request.method == "POST" else None)
    error = ""
    if form.is_valid() and not (error := identity_error(request)):
        with transaction.atomic():
            group = form.save()
            if "reader" in request.POST:
                giving.give(Right(group, AccessRole.READER), None)
        return _to_page_of(group)
    content = {
        "form": form,
        "errors": [error] if error else form["name"].errors,
        "needs_password": signin.is_password_entry_old(request),
    }
    status = 422 if form.is_bound else 200
    return render_access_page(request, "accounts/access/newgroup.html", _("New group"), content, status)


@manages_access
@require_safe
def effect(request: UserRequest, table: str = "", number: int = 0) -> HttpResponse:
    """Return the effect of the sentence as it is now."""
    return render(
        request, "accounts/access/_effect.html", _effect_context(RightForm(request.GET, _changed(table, number)))
    )


@manages_access
@sensitive_post_parameters("password")
@require_http_methods(["GET", "HEAD", "POST"])
def remove(request: UserRequest, table: str, number: int) -> HttpResponse:
    """Ask whether to remove a right, and remove it."""
    right = _stored(table, number)
    error = ""
    refusal = _why_it_stays(right)
    if request.method == "POST" and not refusal and not (error := identity_error(request)):
        try:
            giving.remove(right)
        except giving.LastAdministrator:
            refusal = last_administrator()
        else:
            return redirect("access") if right.holder == request.user else _to_page_of(right.holder)
    content = {
        "name": name_of(right.holder),
        "right": right_text(right),
        "remaining": remaining(right, timezone.now(), right),
        "is_own": right.role is AccessRole.ADMINISTRATOR and right.holder == request.user,
        "refusal": refusal,
        "errors": [error] if error else [],
        "needs_password": signin.is_password_entry_old(request),
    }
    status = 422 if request.method == "POST" else 200
    return render_access_page(request, "accounts/access/remove.html", _("Remove access"), content, status)


@manages_access
@console_form_command
def as_command(request: UserRequest) -> list[Call]:
    form = RightForm(request.POST)
    valid_values(form)
    right = form.right
    if right.role is AccessRole.ADMINISTRATOR:
        raise NoCommand(_("A token cannot make administrators."))
    holder = {"group": right.holder.name} if isinstance(right.holder, Group) else {"account": right.holder.username}
    limit = {right.limit.kind.value: right.limit.value} if right.limit.value else {}
    fields = filled(
        role=right.role.value,
        cluster=right.cluster.slug if right.cluster else ALL_CLUSTERS,
        actions=list(right.actions) if right.role is AccessRole.CHOSEN else [],
        expires_at=right.expires_at.isoformat() if right.expires_at else "",
    )
    return [saving_call("rights", "", {**holder, **fields, **limit})]


@manages_access
@console_form_command
def remove_command(request: UserRequest, table: str, number: int) -> list[Call]:
    right = _stored(table, number)
    if right.role is AccessRole.ADMINISTRATOR:
        raise NoCommand(sentence(say("right-of-administrator")))
    identity = given_rights.id_of(right)
    return [deleting_call(f"rights/{identity}", "rights", identity)]


def _name_without_access(holder: Holder | None) -> str:
    """Return the name of a person who can sign in but sees no cluster, or ""."""
    if not isinstance(holder, User) or not holder.is_active:
        return ""
    reads = permissions.audience(holder).reads
    return "" if reads is None or reads else name_of(holder)


def _why_it_stays(right: Right) -> str:
    if right.role is not AccessRole.ADMINISTRATOR:
        return ""
    if Overview(timezone.now()).mappings_behind(Held(right.holder, right)):
        return _("A mapped group makes this person an administrator. Change the mapping, or the group at its source.")
    return last_administrator() if administrators.are_the_last([right.number]) else ""


def _stored(table: str, number: int) -> Right:
    if (rows := given_rights.tables().get(table)) is None:
        raise Http404
    return given_rights.right_of(get_object_or_404(rows, pk=number))


def _changed(table: str, number: int) -> Right | None:
    right = _stored(table, number) if table else None
    if right and right.role is AccessRole.ADMINISTRATOR:
        raise Http404  # it has nothing to change
    return right


def _as_sent(form: RightForm) -> QueryDict:
    """Return what the browser would send for a form that was not touched."""
    values = QueryDict(mutable=True)
    for name, value in {"role": "reader", "limit": "cluster", "end": "never", **form.initial}.items():
        values.setlist(name, value if isinstance(value, list) else [value])
    return values


def _effect_context(form: RightForm) -> dict[str, Any]:
    if not form.is_valid():
        problems = [message for messages in form.errors.values() for message in messages]
        return {"problems": problems, "suggestions": form.suggestions()}
    shown = effect_of(form.right, list(form.clusters.values()), form.now, form.old)
    return {"effect": shown, "suggestions": form.suggestions()}


def _to_page_of(holder: Holder) -> HttpResponse:
    return redirect("access-person" if isinstance(holder, User) else "access-group", holder.pk)
