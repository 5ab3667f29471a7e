"""A program or a person that sends requests to nginx, or to one process as nginx would."""

import time
from dataclasses import dataclass, field, replace
from typing import Any

import requests
from websockets.sync.client import ClientConnection, connect
from websockets.typing import Origin

from tests.processes.installation import ADDRESS, Installation
from tests.processes.waiting import PATIENCE_SECONDS, PAUSE_SECONDS

UNAVAILABLE = (502, 503, 504)


@dataclass(frozen=True)
class Caller:
    """`place` is the number of a process, or None for nginx."""

    site: Installation
    token: str = ""
    place: int | None = None
    cookies: dict[str, str] = field(default_factory=dict)

    def at(self, place: int) -> Caller:
        """Return the same caller, whose requests reach this process."""
        return replace(self, place=place)

    def send(self, method: str, path: str, headers: dict[str, str] | None = None, **more: Any) -> requests.Response:
        """Send one request, and keep the cookies of the answer."""
        sent = {**self._headers(), "Origin": f"https://{self._host()}", **(headers or {})}
        address = f"{'https' if self.place is None else 'http'}://{self._host()}{path}"
        with requests.Session() as session:
            session.trust_env, session.verify = False, str(self.site.nginx.certificate)
            more |= {"timeout": PATIENCE_SECONDS, "allow_redirects": False}
            answer = session.request(method, address, headers=sent, **more)
        self.cookies.update({cookie.name: cookie.value or "" for cookie in answer.cookies})
        return answer

    def form(self, path: str, **fields: str) -> requests.Response:
        return self.send("POST", path, data={**fields, "csrfmiddlewaretoken": self.cookies["csrftoken"]})

    def api(self, path: str, body: dict[str, Any] | None = None, key: str = "") -> requests.Response:
        """Call the API, and repeat the request while there is no answer, as docs/programs/api.md advises."""
        method, headers = "GET" if body is None else "POST", {"Idempotency-Key": key} if key else {}
        end = time.monotonic() + PATIENCE_SECONDS
        while True:
            try:
                answer = self.send(method, f"/api/v1/{path}", headers, json=body)
                if answer.status_code not in UNAVAILABLE:
                    return answer
            except requests.ConnectionError, requests.exceptions.ChunkedEncodingError:
                pass
            assert time.monotonic() < end, f"{path} has no answer"
            time.sleep(PAUSE_SECONDS)

    def read(self, path: str) -> Any:
        answer = self.api(path)
        assert answer.status_code == 200, (path, answer.status_code, answer.text)
        return answer.json()

    def items(self, path: str) -> list[dict[str, Any]]:
        return list(self.read(f"{path}?limit=1000")["items"])

    def websocket(self, path: str) -> ClientConnection:
        """Open a websocket to one process."""
        return connect(
            f"ws://{self._host()}{path}",
            origin=Origin(f"https://{self._host()}"),
            additional_headers=self._headers(),
            open_timeout=PATIENCE_SECONDS,
            proxy=None,
        )

    def _host(self) -> str:
        return f"{ADDRESS}:{self.site.nginx.port if self.place is None else self.site.ports[self.place]}"

    def _headers(self) -> dict[str, str]:
        headers = {
            "Cookie": "; ".join(f"{name}={value}" for name, value in self.cookies.items()),
            "Authorization": self.token and f"Bearer {self.token}",
        }
        forwarded = {} if self.place is None else {"X-Forwarded-Proto": "https", "X-Forwarded-For": ADDRESS}
        return {name: value for name, value in headers.items() if value} | forwarded
