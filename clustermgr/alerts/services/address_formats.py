"""Reads addresses as users copy them from a browser or another program."""

import re
from base64 import b64decode
from collections.abc import Callable
from dataclasses import dataclass, field
from urllib.parse import parse_qsl, quote, urlencode, urlsplit

from django.core.exceptions import ValidationError
from django.core.validators import validate_email

from clustermgr.alerts.services import transport

WEB = re.compile(r"https?://", re.IGNORECASE)
MAIL_ADDRESS = re.compile(r"(?:mailto:)?(?:[^<>]*<)?([^<>]*)>?", re.IGNORECASE)


class Invalid(Exception):
    """The text is not an address of this service."""


@dataclass(frozen=True, slots=True)
class Parsed:
    """An address as it is stored, and the part that pages may show."""

    url: str = field(repr=False)
    shown: str


def read_mail_address(text: str) -> Parsed:
    """Read an e-mail address, also as mail programs copy it: Operations <operations@example.org>. Raises Invalid."""
    match = MAIL_ADDRESS.fullmatch(text.strip())
    address = match[1].strip() if match else ""
    try:
        validate_email(address)
    except ValidationError as error:
        raise Invalid from error
    return Parsed(address, address)


def url_reader(scheme: str = "", convert: Callable[[str], str] = str, shown: str = "") -> Callable[[str], Parsed]:
    """Return the function that reads addresses of a service of apprise. It raises Invalid.

    `scheme` is the one of these addresses in apprise; "" for all. `convert` returns an address as apprise needs it, or
    raises ValueError. `shown` is the attribute of the service that pages may show.
    """

    def read(text: str) -> Parsed:
        try:
            url = convert(text.strip())
        except ValueError as error:
            raise Invalid from error
        service = transport.plugin(url) if url else None
        if service is None or (scheme and scheme not in service.schemas()):
            raise Invalid
        return Parsed(url, str(getattr(service, shown))[:255] if shown else "")

    return read


def webhook_url(text: str) -> str:
    """Return the address of a webhook as apprise needs it, which has parameters of its own."""
    if not WEB.match(text):
        return text
    parts = urlsplit(text)
    query = urlencode(
        [(f"-{name}", value) for name, value in parse_qsl(parts.query, keep_blank_values=True)], quote_via=quote
    )
    return f"{_secure('json', parts.scheme)}://{parts.netloc}{parts.path or '/'}" + (f"?{query}" if query else "")


def ntfy_url(text: str) -> str:
    """Return the address of a topic, also on a server other than ntfy.sh."""
    parts = urlsplit(text if "://" in text else f"https://{text}")
    if not WEB.match(parts.geturl()) or not parts.path.strip("/"):
        return text
    query = dict(parse_qsl(parts.query))
    login = _ntfy_login(query.pop("auth", ""))
    kept = urlencode(query | ({"auth": "token"} if login and ":" not in login else {}), quote_via=quote)
    return f"{_secure('ntfy', parts.scheme)}://{login and f'{login}@'}{parts.netloc}{parts.path}" + (
        f"?{kept}" if kept else ""
    )


def _ntfy_login(parameter: str) -> str:
    """Return a token, or name and password, from the parameter `auth` of ntfy: an encoded header "Authorization"."""
    if not parameter:
        return ""
    scheme, _blank, value = _from_base64(parameter).partition(" ")
    if scheme.lower() == "bearer":
        return quote(value, safe="")
    name, colon, password = _from_base64(value).partition(":")
    if scheme.lower() != "basic" or not colon:
        raise ValueError(scheme)
    return f"{quote(name, safe='')}:{quote(password, safe='')}"


def _from_base64(text: str) -> str:
    """Decode text, also without the "=" at its end. Raises ValueError."""
    return b64decode(text.replace(" ", "+") + "=" * (-len(text) % 4), altchars=b"-_").decode()


def _secure(scheme: str, web: str) -> str:
    return f"{scheme}s" if web.lower() == "https" else scheme
