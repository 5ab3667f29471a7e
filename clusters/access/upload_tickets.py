"""Tickets that allow a browser to send a large file.

The server decides on the size of a request before it knows the user. The page of the upload, which only superusers can
open, therefore sets a signed cookie that can be checked without the database.
"""

from django.conf import settings
from django.core import signing
from django.http import HttpResponse

COOKIE = "upload"


def give_ticket(response: HttpResponse, address: str) -> None:
    """Allow large requests to this address for as long as an idle session lasts."""
    response.set_cookie(
        COOKIE, _signer().sign(COOKIE), max_age=settings.SESSION_COOKIE_AGE, path=address,
        secure=settings.SESSION_COOKIE_SECURE, httponly=True, samesite="Lax",
    )  # fmt: skip


def is_ticket(value: str) -> bool:
    """Return whether the value of the cookie is from this console, and has not expired."""
    try:
        _signer().unsign(value, max_age=settings.SESSION_COOKIE_AGE)
    except signing.BadSignature:
        return False
    return True


def _signer() -> signing.TimestampSigner:
    return signing.TimestampSigner(salt="upload of a set-up")
