"""Tickets that allow a browser to send a large file.

The server decides on the size of a request before it knows the user. The page of an upload therefore sets a signed
cookie with its URL and its limit, which can be checked without the database.
"""

from django.conf import settings
from django.core import signing
from django.http import HttpResponse

COOKIE = "upload"


def give_ticket(response: HttpResponse, address: str, max_bytes: int) -> None:
    """Allow large requests to this address for as long as an idle session lasts."""
    response.set_cookie(
        COOKIE, _signer().sign_object([address, max_bytes]), max_age=settings.SESSION_COOKIE_AGE, path=address,
        secure=settings.SESSION_COOKIE_SECURE, httponly=True, samesite="Lax",
    )  # fmt: skip


def allowed_bytes(ticket: str, path: str) -> int:
    """Return how large a file for this path may be; 0 unless the ticket is for it, and valid."""
    try:
        address, max_bytes = _signer().unsign_object(ticket, max_age=settings.SESSION_COOKIE_AGE)
    except signing.BadSignature:
        return 0
    return int(max_bytes) if path == address else 0


def _signer() -> signing.TimestampSigner:
    return signing.TimestampSigner(salt="upload")
