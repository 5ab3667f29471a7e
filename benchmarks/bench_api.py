"""Requests the list of machines and the inventory from the API, and from Django REST framework in the same server.

The candidates take turns. Each figure is the server's processor time for one request, the median of all rounds.
"""

import json
import signal
import sys
from argparse import ArgumentParser
from collections.abc import Mapping
from contextlib import closing
from http.client import HTTPConnection
from pathlib import Path
from statistics import median

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))

from benchmarks.support.report import ROOT, add_json, show
from benchmarks.support.server import REQUEST_SECONDS, Server

NODES = 16
ROUND_SECONDS = 0.3  # of processor time, which Linux counts in steps of 10 ms
ROUND_REQUESTS = 2
CREATE_TOKEN = """
from pathlib import Path
from django.contrib.auth.models import User
from django.utils import timezone
from clusters.access import tokens
owner = User.objects.get(username="admin")
Path({file!r}).write_text(tokens.create(owner, "benchmark", ["read"], timezone.now())[1])
"""
ADDRESSES = {
    "list": ("/api/v1/clusters/bench001/machines?limit=1000", "/peer/machines?cluster=bench001"),
    "inventory": ("/api/v1/inventory", "/peer/inventory?"),
}

Headers = Mapping[str, str]


class ServerWithPeer(Server):
    """A console that also has the addresses of `benchmarks.peers.api`."""

    @property
    def _environment(self) -> dict[str, str]:
        return super()._environment | {"DJANGO_SETTINGS_MODULE": "benchmarks.peers.api.settings"}

    def create_token(self) -> str:
        file = self._folder / "token"
        self._manage("shell", "--command", CREATE_TOKEN.format(file=str(file)))
        return file.read_text(encoding="ascii")


class Program:
    """A client with a token, which sends one request after the other."""

    def __init__(self, server: ServerWithPeer) -> None:
        self._server, self._token = server, server.create_token()

    def get(self, path: str, headers: Headers) -> tuple[bytes, str]:
        """Return the answer and its ETag."""
        address = self._server.address.removeprefix("http://")
        with closing(HTTPConnection(address, timeout=REQUEST_SECONDS)) as connection:
            connection.request("GET", path, headers={"Authorization": f"Bearer {self._token}", **headers})
            answer = connection.getresponse()
            content = answer.read()
        assert answer.status == (304 if "If-None-Match" in headers else 200), (path, answer.status)
        return content, answer.headers.get("ETag", "")

    def processor_ms(self, path: str, headers: Headers) -> float:
        """Return the server's processor time for one request."""
        began, count = self._server.processor_seconds(), 0
        while (used := self._server.processor_seconds() - began) < ROUND_SECONDS or count < ROUND_REQUESTS:
            self.get(path, headers)
            count += 1
        return 1000 * used / count


def candidates(program: Program, ours: str, peer: str, machines: int) -> dict[str, tuple[str, Headers]]:
    """Return the requests to compare, after checking that all receive the same data."""
    content, tag = program.get(ours, {})
    expected = _data(content)
    assert len(expected.get("items") or expected["machines"]["hosts"]) == machines
    found: dict[str, tuple[str, Headers]] = {
        "API": (ours, {}),
        "API, 10 machines changed": (ours, {"X-Changed": "10"}),
        "API, all machines changed": (ours, {"X-Changed": str(machines)}),
        "REST framework": (peer, {}),
        "REST framework without serializer": (f"{peer}&plain", {}),
    }
    for name, request in found.items():
        assert _data(program.get(*request)[0]) == expected, name
    return found | {"API, 304": (ours, {"If-None-Match": tag}), "almost empty request": ("/health/", {})}


def _data(content: bytes) -> dict[str, dict[str, list[object]]]:
    return {name: value for name, value in json.loads(content).items() if name != "observed_at"}


def main() -> None:
    """Read the options, and measure."""
    parser = ArgumentParser(description=__doc__)
    parser.add_argument("--machines", type=int, default=1000, help="at most 1000, which is one page of the list")
    parser.add_argument("--rounds", type=int, default=5)
    add_json(parser)
    options = parser.parse_args()
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))  # so that the server is stopped
    server = ServerWithPeer(ROOT, 1, NODES, options.machines)
    with server:
        program = Program(server)
        for title, (ours, peer) in ADDRESSES.items():
            requests = candidates(program, ours, peer, options.machines)
            rounds = [
                {name: program.processor_ms(*one) for name, one in requests.items()} for _ in range(options.rounds)
            ]
            times = {name: median(found[name] for found in rounds) for name in requests}
            figures = {"processor ms": times, "per s and core": {name: 1000 / ms for name, ms in times.items()}}
            size_kb = len(program.get(ours, {})[0]) // 1000
            show(f"{title} of {options.machines} machines, {size_kb} kB", figures, {}, options.json)


if __name__ == "__main__":
    main()
