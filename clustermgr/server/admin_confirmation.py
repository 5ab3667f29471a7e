"""Asks people to confirm that it is them before they give or change access in the Django admin."""

from collections.abc import Callable
from functools import wraps
from typing import Any

from django.core import signing
from django.core.exceptions import BadRequest
from django.http import HttpRequest, HttpResponse, QueryDict
from django.shortcuts import redirect, render
from django.views.decorators.debug import sensitive_post_parameters, sensitive_variables

from clusters.access import signin
from clusters.views.acting.confirmation import password_error

GUARDED = (
    "auth_user",
    "auth_group",
    "clusters_cluster",
    "clusters_grant",
    "clusters_groupgrant",
    "clusters_limitedpermission",
    "clusters_wall",  # its displays could see more clusters, or their names
    "clusters_alertaddress",  # its receiver could get the events of more clusters
    "clusters_factornotice",  # without it, a person has more time to set up a second factor
    "clusters_wrongtries",  # without them, passwords can be guessed without a pause
)
"""The tables, as the names of their URLs begin. Only superusers can change them."""
READING = ("changelist", "history")
ENTERED = "entered-before-confirmation"
"""The field that carries an interrupted form. It is empty if the form was only opened."""

View = Callable[..., HttpResponse]


def confirmed(view: View) -> View:
    """Put the confirmation before the view where it is needed, and then continue with the interrupted request."""

    @wraps(view)
    def guarded(request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
        if _needs_confirmation(request) and (response := _confirm(request)):
            return response
        return view(request, *args, **kwargs)

    return guarded


def _needs_confirmation(request: HttpRequest) -> bool:
    name = request.resolver_match.url_name if request.resolver_match else None
    if not (name and request.user.is_superuser and name.startswith(tuple(f"{table}_" for table in GUARDED))):
        return False
    return request.method == "POST" or not name.endswith(READING)


@sensitive_post_parameters()
@sensitive_variables()
def _confirm(request: HttpRequest) -> HttpResponse | None:
    """Return None if the view may answer. The request then has the fields of the interrupted form."""
    is_old = signin.is_password_entry_old(request)
    entered = request.POST.get(ENTERED)
    if entered is None:
        if not is_old:
            return None
        return _ask(request, signing.dumps(request.POST.urlencode(), salt=ENTERED) if request.POST else "")
    if is_old and (error := password_error(request)):
        return _ask(request, entered, error)
    if not entered:
        return redirect(request.get_full_path())
    try:
        request.POST = QueryDict(signing.loads(entered, salt=ENTERED))
    except signing.BadSignature as damaged:
        raise BadRequest from damaged
    return None


def _ask(request: HttpRequest, entered: str, error: str = "") -> HttpResponse:
    content = {"field": ENTERED, "entered": entered, "error": error}
    return render(request, "admin/confirm_identity.html", content, status=422 if request.method == "POST" else 200)
