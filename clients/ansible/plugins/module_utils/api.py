"""Requests to the API of the console."""

from __future__ import annotations

import json
import re
import socket
import ssl
import time
import uuid
from http.client import HTTPException
from typing import Any
from urllib.error import HTTPError
from urllib.parse import quote, urlencode, urlsplit

from ansible.module_utils.urls import Request, make_context

Json = dict[str, Any]

LOOPBACK = re.compile(r"localhost|127(\.\d+){3}|::1")
TOKEN = re.compile(r"[!-~]+")
TEMPORARY = frozenset({429, 502, 503, 504})
PAUSES_S = (1, 2, 4, 8, 15, 30)  # between attempts: the console may be restarting, or migrating itself
REQUEST_S = 90
PARTIAL_CHAIN = 0x80000  # an issuing authority counts without its root. Python names this flag only since 3.10


class Failure(Exception):
    """Ends a task. `fields` become part of its result."""

    def __init__(self, text: str, **fields: Any) -> None:
        super().__init__(text)
        self.fields = fields


class Temporary(Failure):
    """The same request may succeed later."""

    after_s = 0


class Api:
    """One console. Raises Failure if the address or the token cannot be used."""

    def __init__(self, url: str, token: str, ca_path: str | None = None, allow_http: bool = False) -> None:
        self._url, self._is_local = _checked_url(url, allow_http)
        self._token, self._ca_path = token.strip(), ca_path
        self._has_answered = False
        if not TOKEN.fullmatch(self._token):  # otherwise, the error of the HTTP library would show it
            raise Failure("The token is empty, or contains spaces or special characters. Copy it again.")

    def get(self, *path: str, **query: Any) -> Json:
        return self.send("GET", path, None, **query)

    def send(self, method: str, path: tuple[str, ...], body: Json | None, **query: Any) -> Json:
        """Return the answer. A request is repeated with the same key, so that it takes effect once. Raises Failure."""
        address = "/".join((self._url, "api/v1", *(quote(part, safe="") for part in path)))
        if parameters := urlencode(given(query), doseq=True):
            address += f"?{parameters}"
        key = str(uuid.uuid4())
        for pause_s in PAUSES_S:
            try:
                return self._attempt(method, address, body, key)
            except Temporary as failure:
                time.sleep(max(pause_s, failure.after_s))
        return self._attempt(method, address, body, key)

    def _attempt(self, method: str, address: str, body: Json | None, key: str) -> Json:
        headers = {"Authorization": f"Bearer {self._token}", "Accept-Language": "en"}
        if body is not None:
            headers.update({"Content-Type": "application/json", "Idempotency-Key": key})
        try:
            # Without redirects, because they would take the token to another address.
            with Request().open(
                method, address, None if body is None else json.dumps(body), headers, use_proxy=not self._is_local,
                timeout=REQUEST_S, follow_redirects="none", context=self._context(), use_netrc=False,
            ) as response:  # fmt: skip
                answer = _parse(response.read())
        except HTTPError as error:
            raise self._refusal(error) from None
        except (OSError, HTTPException) as error:
            raise self._unreachable(getattr(error, "reason", None) or error) from None
        if not answer:
            raise Failure(f"{self._url} does not answer like the API of a console. Check the address.")
        self._has_answered = True
        return answer

    def _context(self) -> ssl.SSLContext:
        context: ssl.SSLContext = make_context(cafile=self._ca_path)
        context.verify_flags |= PARTIAL_CHAIN
        return context

    def _refusal(self, error: HTTPError) -> Failure:
        problem: Json = {}
        if error.fp:
            with error:
                problem = _parse(error.read())
        text = sentence(problem) or f"{self._url} answered with the status {error.code}. Check the address."
        if problem.get("field") and not text.startswith(problem["field"]):
            text = f"{problem['field']}: {text}"
        if problem.get("code") == "not-found":  # the sentence does not say what is missing
            text += f" Requested: {error.url}"
        fields = {name: problem[name] for name in ("code", "refused", "approval") if name in problem}
        after = error.headers.get("Retry-After", "0")
        if error.code not in TEMPORARY or not after.isdecimal() or int(after) > max(PAUSES_S):
            return Failure(text, status=error.code, **fields)
        failure = Temporary(text, status=error.code, **fields)
        failure.after_s = int(after)
        return failure

    def _unreachable(self, reason: object) -> Failure:
        is_wrong = isinstance(reason, (ConnectionRefusedError, FileNotFoundError, socket.gaierror, ssl.SSLError, str))
        kind = Failure if is_wrong and not self._has_answered else Temporary
        return kind(f"The console at {self._url} cannot be reached: {reason}", code="not-reached")


def given(values: Json) -> Json:
    """Return the values that are not None."""
    return {name: value for name, value in values.items() if value is not None}


def sentence(message: Json) -> str:
    """Return what happened, and what to do."""
    return " ".join(str(message[part]) for part in ("detail", "remedy") if message.get(part))


def _parse(data: bytes) -> Json:
    try:
        value = json.loads(data)
    except ValueError:
        return {}
    return value if isinstance(value, dict) else {}


def _checked_url(text: str, allow_http: bool) -> tuple[str, bool]:
    """Return the address without the path of the API, and whether it is this computer."""
    text = text.strip()
    wrong = Failure("The address of the console is not valid. Write it like https://console.example.")
    try:
        parts = urlsplit(text if "://" in text else f"https://{text}")
        host, port = parts.hostname, parts.port
    except ValueError:
        raise wrong from None
    if parts.scheme not in ("http", "https") or not host or port == 0 or re.search(r"[^!-~]|[@?#]", text):
        raise wrong
    is_local = LOOPBACK.fullmatch(host) is not None
    if parts.scheme == "http" and not (is_local or allow_http):
        raise Failure(f"With http://, the token would travel to {host} unencrypted. Use https://, or set allow_http.")
    return parts.geturl().rstrip("/").removesuffix("/api/v1"), is_local
