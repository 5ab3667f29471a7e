"""A server on loopback that gives prepared answers, for failures that a real console does not have on demand."""

import json
import threading
from dataclasses import dataclass, field
from http.server import BaseHTTPRequestHandler, HTTPServer
from urllib.parse import parse_qs, urlsplit


def _body(**properties):
    return {"requestBody": {"content": {"application/json": {"schema": {"properties": properties}}}}}


def _query(*names):
    return {"parameters": [{"in": "query", "name": name, "schema": {"type": "string"}} for name in names]}


TEXT = {"type": "string"}
WITH_AGE = {"responses": {"200": {"content": {"application/json": {"schema": {"properties": {"stale": {}}}}}}}}
CLUSTER = "/api/v1/clusters/{cluster}"
SCHEMA = {
    "paths": {
        f"{CLUSTER}/machines": {"get": _query("tag", "limit", "after") | WITH_AGE},
        f"{CLUSTER}/machines/{{id}}": {"get": WITH_AGE},
        f"{CLUSTER}/incidents/acknowledge": {"post": {}},
        f"{CLUSTER}/incidents/{{id}}/acknowledge": {"post": _body(note=TEXT)},
        f"{CLUSTER}/actions/evict": {"post": _body(kind={"enum": ["node"]}, confirm=TEXT)},
        f"{CLUSTER}/actions/configure": {
            "post": _body(
                kind={"enum": ["role", "vm"]},
                memory_mb={"anyOf": [{"type": "integer"}, {"type": "null"}]},
                owners={"type": "array", "items": TEXT},
                mode={"enum": ["Fast", "slow"]},
                on={"type": "boolean"},
                notes=TEXT,
                password={"type": "string", "format": "password"},
                timeout=TEXT,
            )
        },
    }
}


@dataclass
class Answer:
    """Status 0 closes the connection without an answer."""

    content: object = None
    status: int = 200
    headers: dict = field(default_factory=dict)


@dataclass
class Received:
    path: str
    query: dict
    body: object
    headers: dict


class ScriptedApi(HTTPServer):
    """Gives the `answers` in their order, and the last one again and again."""

    def __init__(self, tls=None):
        super().__init__(("127.0.0.1", 0), Handler)
        if tls:
            self.socket = tls.wrap_socket(self.socket, server_side=True)
        self.url = f"http{'s' if tls else ''}://127.0.0.1:{self.server_port}"
        self.schema, self.schema_requests, self.answers, self.received = SCHEMA, 0, [Answer({})], []
        threading.Thread(target=self.serve_forever, args=[0.002], daemon=True).start()

    def __exit__(self, *_):
        self.shutdown()
        self.server_close()

    def will_answer(self, *answers):
        self.answers = [answer if isinstance(answer, Answer) else Answer(answer) for answer in answers]


class Handler(BaseHTTPRequestHandler):
    def log_message(self, *_):
        pass

    def do_POST(self):
        answer = self._answer()
        if not answer.status:
            return
        is_raw = isinstance(answer.content, bytes)
        self.send_response(answer.status)
        for name, value in {"Content-Type": "text/html" if is_raw else "application/json", **answer.headers}.items():
            self.send_header(name, value)
        self.end_headers()
        self.wfile.write(answer.content if is_raw else json.dumps(answer.content).encode())

    do_GET = do_POST  # noqa: N815

    def _answer(self):
        api, url = self.server, urlsplit(self.path)
        if url.path.endswith("openapi.json"):
            api.schema_requests += 1
            return Answer(api.schema)
        body = json.loads(self.rfile.read(int(self.headers.get("Content-Length", 0))) or "null")
        api.received.append(Received(url.path, parse_qs(url.query), body, dict(self.headers)))
        return api.answers.pop(0) if len(api.answers) > 1 else api.answers[0]
