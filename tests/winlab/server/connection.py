"""One TCP connection: TLS, HTTP, the logon, and the encryption of messages."""

import logging
from http.server import BaseHTTPRequestHandler
from typing import Any

from tests.winlab.server.logon import Logon
from tests.winlab.server.wsman import reply

SEALED = (
    "--Encrypted Boundary\r\n\tContent-Type: {}\r\n\tOriginalContent: type=application/soap+xml;charset=UTF-8;Length={}"
    "\r\n--Encrypted Boundary\r\n\tContent-Type: application/octet-stream\r\n"
)


class Connection(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    log_message: Any = staticmethod(logging.getLogger(__name__).debug)
    server: Any

    def setup(self) -> None:
        super().setup()
        self.logon = Logon(self.server)

    def version_string(self) -> str:
        return "Microsoft-HTTPAPI/2.0"

    def do_POST(self) -> None:
        body, kind = self.rfile.read(int(self.headers["Content-Length"] or 0)), self.headers["Content-Type"] or ""
        self.server.wait_while_silent(self.request)
        if not self.logon.step(self.headers.get("Authorization", "")):
            return self._send(401, b"", kind)
        if self.server.ended.wait(self.server.delay_s):
            raise ConnectionAbortedError
        if not body:  # the client only wants to log on
            return self._send(200, b"", kind)
        if kind.startswith("multipart/encrypted"):
            return self._send(*self._sealed_reply(body, kind), kind)
        if not hasattr(self.request, "cipher") and not self.server.allows_unencrypted:
            return self._send(401, b"", kind)
        return self._send(*reply(self.server, self.logon.user, body), kind)

    def _sealed_reply(self, body: bytes, kind: str) -> tuple[int, bytes]:
        context = self.logon.context
        sealed = body.split(b"octet-stream\r\n", 1)[1].removesuffix(b"--Encrypted Boundary--\r\n")
        end = 4 + int.from_bytes(sealed[:4], "little")
        status, body = reply(self.server, self.logon.user, context.unwrap_winrm(sealed[4:end], sealed[end:]))
        signature, sealed, padding = context.wrap_winrm(body)
        start = SEALED.format(kind.split('"')[1], len(body) + padding).encode()
        parts = start, len(signature).to_bytes(4, "little"), signature, sealed, b"--Encrypted Boundary--\r\n"
        return status, b"".join(parts)

    def _send(self, status: int, body: bytes, kind: str) -> None:
        self.server.wait_while_silent(self.request)
        self.send_response(status)
        headers = {"WWW-Authenticate": self.logon.challenge, "Content-Type": kind, "Content-Length": len(body)}
        for name, value in headers.items():
            self.send_header(name, str(value))
        self.end_headers()
        self.close_connection = self.close_connection or self.server.cuts_replies
        body = body[: len(body) // 2] if self.server.cuts_replies else body
        while self.server.trickle_s and body and not self.server.ended.wait(self.server.trickle_s):
            self.wfile.write(body[:100])
            body = body[100:]
        self.wfile.write(body)
