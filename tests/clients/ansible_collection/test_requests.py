"""The requests of the collection, against a server on this computer that answers from a list."""

import json
import threading
from contextlib import suppress
from http.server import BaseHTTPRequestHandler, HTTPServer

import pytest

from clients.ansible.plugins.module_utils import api
from clients.ansible.plugins.module_utils.api import Api, Failure
from tests.clients.command_line.scripted_api import ScriptedApi
from tests.support.two_tiers import two_tiers

pytestmark = pytest.mark.clients


class Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        self.rfile.read(int(self.headers["Content-Length"]))
        self.server.keys.append(self.headers["Idempotency-Key"])
        if status := self.server.statuses.pop(0):  # 0: the answer is lost
            self.send_response(status)
            self.send_header("Location", "/elsewhere")
            self.end_headers()
            self.wfile.write(json.dumps({"changed": True}).encode())

    def log_message(self, *arguments):
        pass


@pytest.fixture
def server(monkeypatch):
    monkeypatch.setattr(api, "PAUSES_S", (0, 0))
    with HTTPServer(("127.0.0.1", 0), Handler) as made:
        made.keys, made.api = [], Api(f"http://127.0.0.1:{made.server_port}/api/v1/", " ccon_1_x\n")
        threading.Thread(target=made.serve_forever, args=(0.01,)).start()
        yield made
        made.shutdown()


def test_a_request_is_repeated_with_the_same_key(server):
    server.statuses = [0, 503, 202]
    assert server.api.send("POST", ("a",), {}) == {"changed": True}
    assert (len(server.keys), len(set(server.keys))) == (3, 1)


@two_tiers("issuing", "sibling")
def test_ca_path_may_have_only_the_issuing_authority(tmp_path, monkeypatch, trusted, shown, is_accepted):
    monkeypatch.setattr(api, "PAUSES_S", ())
    (tmp_path / "ca.pem").write_text(trusted)
    with ScriptedApi(shown.context) as console:
        console.will_answer({"name": "anna"})
        with suppress(Failure):
            Api(console.url, "ccon_1_x", str(tmp_path / "ca.pem")).get("me")
        assert bool(console.received) is is_accepted


def test_a_redirect_is_not_followed(server):
    server.statuses = [307, 200]
    with pytest.raises(Failure, match="status 307"):
        server.api.send("POST", ("a",), {})
    assert len(server.keys) == 1


def test_plain_http_to_another_computer_needs_an_option():
    """No request is sent: the address is refused when it is read."""
    with pytest.raises(Failure, match="allow_http"):
        Api("http://console.example", "ccon_1_x")
