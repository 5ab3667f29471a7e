"""The part "Show as command" of other forms than the dialogs of actions. Nothing is requested or stored."""

import re
from collections.abc import Callable, Sequence
from functools import partial, wraps
from typing import Any

from django.forms import BaseForm
from django.http import HttpResponse, HttpResponseBase
from django.shortcuts import render
from django.urls import reverse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_POST

from clusters.operations.services import Refused
from clusters.presenters.as_command.texts import Call, command_texts
from clusters.presenters.words.sentences import sentence
from clusters.views.cluster_access import ClusterAccess
from clusters.views.frame import UserRequest, cluster_view

Calls = Callable[..., Sequence[Call]]


class NoCommand(Exception):
    """The form has no command as it is filled in. The text says why."""


def cluster_form_command(calls: Calls) -> Callable[..., HttpResponseBase]:
    """Make a view for operators from a function of request and access. That may raise NoCommand or Refused."""

    @require_POST
    @cluster_view
    @wraps(calls)
    def view(request: UserRequest, access: ClusterAccess, **arguments: Any) -> HttpResponse:
        access.require_operator()
        return _show(request, access, partial(calls, request, access, **arguments))

    return view


def console_form_command(calls: Calls) -> Callable[..., HttpResponse]:
    """Do the same for a form outside clusters. Another decorator must check the permission."""

    @require_POST
    @wraps(calls)
    def view(request: UserRequest, **arguments: Any) -> HttpResponse:
        return _show(request, None, partial(calls, request, **arguments))

    return view


def valid_values(form: BaseForm) -> dict[str, Any]:
    """Return what is entered. Raises NoCommand."""
    if form.is_valid():
        return form.cleaned_data
    if any(form.has_error(name, "required") for name in form.fields):
        raise incomplete()
    raise NoCommand(" ".join(str(error) for errors in form.errors.values() for error in errors))


def incomplete() -> NoCommand:
    return NoCommand(_("Fill in the form to see its command."))


def _show(request: UserRequest, access: ClusterAccess | None, find: Calls) -> HttpResponse:
    calls: Sequence[Call] = ()
    try:
        calls = find()
        note = (
            " ".join(call.note for call in calls if call.note) if calls else _("Change a setting to see its command.")
        )
    except NoCommand as reason:
        note = str(reason)
    except Refused as refused:
        note = sentence(refused.message, access.names if access else None)
    vars(request)["only_checks"] = True  # the audit log must not take wrong input for a refused change
    slug = access.cluster.slug if access else ""
    texts = command_texts(request.build_absolute_uri(reverse("start")), slug, calls) if calls else ()
    panel = re.fullmatch(r"([a-z]+)-command", request.headers.get("HX-Target", ""))  # a page can have several
    context = {"texts": texts, "note": note, "place": panel[1] if panel else "page"}
    return render(request, "clusters/actions/_commands.html", context)
