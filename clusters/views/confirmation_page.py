"""Puts the page "Confirm that it is you" before views that give lasting access. No entered value is lost."""

from base64 import urlsafe_b64encode
from collections.abc import Callable
from functools import wraps
from typing import Any

from cryptography.fernet import Fernet, InvalidToken
from django.core.exceptions import BadRequest
from django.http import HttpRequest, HttpResponse, QueryDict
from django.shortcuts import redirect, render
from django.utils.cache import add_never_cache_headers
from django.utils.crypto import salted_hmac
from django.views.decorators.debug import sensitive_post_parameters, sensitive_variables

from clusters.access import signin
from clusters.views.acting.confirmation import password_error

ENTERED = "entered-before-confirmation"
"""The field that carries an interrupted form. It is empty if the form was only opened."""

View = Callable[..., HttpResponse]


def confirmed(*, back: str = "start", when: Callable[[HttpRequest], bool] | None = None) -> Callable[[View], View]:
    """Return a decorator that asks for a confirmation, and then continues with the interrupted request.

    `back` is the name of the URL for *Cancel*. `when` selects the requests that give access, if not all do.
    """

    def decorate(view: View) -> View:
        @wraps(view)
        def guarded(request: HttpRequest, *args: Any, **kwargs: Any) -> HttpResponse:
            is_guarded = when is None or when(request) or ENTERED in request.POST
            if is_guarded and (response := _confirm(request, back)):
                return response
            return view(request, *args, **kwargs)

        return guarded

    return decorate


@sensitive_post_parameters()
@sensitive_variables()
def _confirm(request: HttpRequest, back: str) -> HttpResponse | None:
    """Return None if the view may answer. The request then has the fields of the interrupted form."""
    is_old = signin.is_password_entry_old(request)
    entered = request.POST.get(ENTERED)
    if entered is None:
        if not is_old:
            return None
        encrypted = _cipher(request).encrypt(request.POST.urlencode().encode())
        return _ask(request, back, encrypted.decode() if request.POST else "")
    if is_old and (error := password_error(request)):
        return _ask(request, back, entered, error)
    if not entered:
        return redirect(request.get_full_path())
    try:
        request.POST = QueryDict(_cipher(request).decrypt(entered.encode()))
    except InvalidToken as damaged:
        raise BadRequest from damaged
    return None


def _cipher(request: HttpRequest) -> Fernet:
    """The entered values can contain a password. They are valid only for this person and this page."""
    key = salted_hmac(ENTERED, f"{request.user.pk} {request.path}", algorithm="sha256").digest()
    return Fernet(urlsafe_b64encode(key))


def _ask(request: HttpRequest, back: str, entered: str, error: str = "") -> HttpResponse:
    content = {"field": ENTERED, "entered": entered, "error": error, "back": back}
    response = render(request, "accounts/confirm/page.html", content, status=422 if request.method == "POST" else 200)
    add_never_cache_headers(response)
    return response
