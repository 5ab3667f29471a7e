"""Requests to the API: TLS, errors, and repeating a request where that is safe."""

from __future__ import annotations

import json
import ssl
import time
import urllib.error
import urllib.request
import uuid
from collections.abc import Iterator, Mapping
from functools import cached_property
from http.client import HTTPException, HTTPResponse
from typing import Any
from urllib.parse import quote, urlencode, urlsplit

from ccon import VERSION
from ccon.authorities import trusting
from ccon.errors import Failure, Problem, Unreachable, WrongUse
from ccon.settings import Settings, is_loopback

PREFIX = "/api/v1/"
PAUSES_S = (0.5, 2, 5)
MAX_PAUSE_S = 60
ANSWER_S = 90
"""Longer than the 60 seconds for which the console holds a request that waits."""

Query = Mapping[str, Any]


class Connection:
    """The API of one console. An `impatient` one does not repeat requests, and waits only for a few seconds."""

    def __init__(self, settings: Settings, *, impatient: bool = False) -> None:
        self.settings = settings
        self._pauses_s = () if impatient else PAUSES_S
        self._answer_s = 3 if impatient else ANSWER_S

    def get(self, path: str, query: Query | None = None) -> Any:
        return self.send("GET", path, query)

    def send(self, method: str, path: str, query: Query | None = None, body: Any = None, key: str = "") -> Any:
        """Return the answer. A change that may have arrived is only sent again with a `key` (Idempotency-Key)."""
        pauses_s, may_have_arrived = list(self._pauses_s), False
        while True:
            try:
                return self.send_once(method, path, query, body, key)
            except Unreachable as error:
                is_unsure = error.may_have_arrived and method != "GET"
                may_have_arrived |= is_unsure
                if not pauses_s or (is_unsure and not key) or error.retry_after_s > MAX_PAUSE_S:
                    if may_have_arrived:
                        error.problem["remedy"] = _advice_after_loss(key)
                    raise
                time.sleep(max(pauses_s.pop(0), error.retry_after_s))

    def send_once(
        self, method: str, path: str, query: Query | None = None, body: Any = None, key: str = "", answer_s: float = 0
    ) -> Any:
        """Return the answer: its JSON, None if it is empty, or the bytes of a file."""
        headers = {"Idempotency-Key": key} if key else {}
        with self.open(method, path, query, body, headers, answer_s) as response:
            try:
                data = response.read()
            except (OSError, HTTPException) as error:
                raise self._unreachable(error, may_have_arrived=True) from error
            media_type = response.headers.get_content_type()
            if media_type != "text/html" and "json" not in media_type:
                return data or None
        try:
            return json.loads(data) if data else None
        except ValueError as error:
            raise Failure("not-a-console", f"{self.settings.url} does not answer like a console.") from error

    def pages(self, path: str, query: Query | None = None) -> Iterator[Any]:
        """Yield each page of a list."""
        page = self.get(path, query)
        yield page
        while isinstance(page, dict) and "items" in page and page.get("next"):
            page = self.get(path, {**(query or {}), "after": page["next"]})
            yield page

    def open(
        self, method: str, path: str, query: Query | None, body: Any, headers: Mapping[str, str], answer_s: float = 0
    ) -> HTTPResponse:
        """Send a request, and return the response before its body is read."""
        request = urllib.request.Request(self._address(path, query or {}), method=method)  # noqa: S310 (HTTP or HTTPS)
        own = {"Authorization": f"Bearer {self.settings.token}", "User-Agent": f"ccon/{VERSION}"}
        for name, value in {**own, "Accept": "application/json", **headers}.items():
            request.add_unredirected_header(name, value)
        if body is not None:
            request.data = json.dumps(body).encode()
            request.add_header("Content-Type", "application/json")
        try:
            response: HTTPResponse = self._opener.open(request, timeout=answer_s or self._answer_s)
            if response.status < 300:
                return response
            with response:
                raise self._error_of(response)
        except urllib.error.URLError as error:
            if isinstance(error.reason, ssl.SSLCertVerificationError):
                detail = f"The certificate of {self.settings.url} is not trusted: {error.reason.verify_message}."
                remedy = "Check the address, or name the certificate of its authority with --ca-file."
                raise Failure("certificate-not-trusted", detail, remedy) from error
            raise self._unreachable(error.reason, may_have_arrived=False) from error  # it was not sent completely
        except (OSError, HTTPException) as error:
            raise self._unreachable(error, may_have_arrived=True) from error

    def _address(self, path: str, query: Query) -> str:
        if not self.settings.url or not self.settings.token:
            detail = f"There is no token for {self.settings.url}." if self.settings.url else "No console is set."
            raise WrongUse(detail, "Run ccon login, or set CCON_URL and CCON_TOKEN.")
        values = {name: str(value).lower() if isinstance(value, bool) else value for name, value in query.items()}
        encoded = urlencode(values, doseq=True, errors="replace")
        return f"{self.settings.url}{PREFIX}{path}{'?' if encoded else ''}{encoded}"

    @cached_property
    def _opener(self) -> urllib.request.OpenerDirector:
        """An opener without the handler for redirects: the token goes to one address only."""
        opener, parts = urllib.request.OpenerDirector(), urlsplit(self.settings.url)
        if not is_loopback(parts.hostname or ""):
            opener.add_handler(urllib.request.ProxyHandler())
        if parts.scheme == "http":
            opener.add_handler(urllib.request.HTTPHandler())
            return opener
        opener.add_handler(urllib.request.HTTPSHandler(context=trusting(self.settings.ca_file)))
        return opener

    def _unreachable(self, reason: object, *, may_have_arrived: bool) -> Unreachable:
        cause = getattr(reason, "strerror", None) or reason
        return Unreachable(f"{self.settings.url} does not answer: {cause}.", may_have_arrived=may_have_arrived)

    def _error_of(self, response: HTTPResponse) -> Failure:
        if response.status < 400:
            detail = f"{self.settings.url} redirects to {response.headers.get('Location', 'another address')}."
            return Failure("redirected", detail, "The token is not sent there. Check the address of the console.")
        try:
            content = json.loads(response.read())
        except ValueError:
            content = None
        problem = Problem(response.status, content if isinstance(content, dict) else {})
        if response.status not in (429, 502, 503, 504):
            return problem
        pause = response.headers.get("Retry-After", "")
        pause_s = float(pause) if pause.isascii() and pause.isdigit() else 0
        # Only the console's own refusal proves that nothing was done; a proxy may have passed the request on.
        is_refusal = response.status == 429 or (response.status == 503 and problem.problem["code"] != "error")
        busy = Unreachable(str(problem), may_have_arrived=not is_refusal, retry_after_s=pause_s)
        busy.problem = problem.problem
        return busy


def segment(text: object) -> str:
    """Return an id or a name as one part of an address."""
    return quote(str(text), safe="", errors="replace")


def new_key() -> str:
    return uuid.uuid4().hex


def _advice_after_loss(key: str) -> str:
    advice = f"Repeat the command with --idempotency-key {key}" if key else "Check that before you repeat the command"
    return f"The console may have received the request. {advice}."
