"""A real mail server and a real webhook on this machine, which can also refuse messages."""

import json
import threading
from contextlib import suppress
from email import message_from_bytes, policy
from functools import partial
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

from aiosmtpd.smtp import SMTP

MAX_WAIT_SECONDS = 120


class MailServer:
    """Keeps the mails that it accepts. `answer` refuses them instead."""

    def __init__(self):
        self.mails = []
        self.answer = ""

    async def handle_DATA(self, server, session, envelope):  # noqa: N802 (the name of aiosmtpd)
        if self.answer:
            return self.answer
        mail = message_from_bytes(envelope.content, policy=policy.default)
        self.mails.append((envelope.rcpt_tos, mail))
        return "250 OK"

    async def handle_exception(self, error):
        return "451 the test has ended"


class Webhook(ThreadingHTTPServer):
    """Keeps what it receives. `status` is its answer, which it holds back while `may_answer` is not set."""

    daemon_threads = True

    def __init__(self):
        self.received = []
        self.paths = []
        self.requests = []  # headers and body of each attempt
        self.message_ids = []
        self.status = 200
        self.location = ""
        self.may_answer = threading.Event()
        self.may_answer.set()
        super().__init__(("127.0.0.1", 0), _Handler)
        threading.Thread(target=self.serve_forever, kwargs={"poll_interval": 0.01}, daemon=True).start()

    @property
    def url(self):
        return f"http://127.0.0.1:{self.server_port}/alerts"


class _Handler(BaseHTTPRequestHandler):
    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        self.server.requests.append((self.headers, body))
        self.server.paths.append(self.path)
        self.server.message_ids.append(self.headers["Idempotency-Key"])
        if self.server.status == 200:
            self.server.received.append(json.loads(body))
        self.server.may_answer.wait(MAX_WAIT_SECONDS)
        with suppress(OSError):  # the console does not wait any longer
            self.send_response(self.server.status)
            if self.server.location:
                self.send_header("Location", self.server.location)
            self.end_headers()

    def do_GET(self):
        """Show a page, such as that for signing in."""
        self.send_response(200)
        self.end_headers()

    def log_message(self, *_ignored):
        """Write nothing."""


class MailController:
    """Runs a mail server in a thread of its own. With a context `tls`, it offers STARTTLS."""

    def __init__(self, tls=None):
        self.server = MailServer()
        self._tls = tls
        self._ready = threading.Event()
        self._thread = threading.Thread(target=self._run, daemon=True)
        self._thread.start()
        assert self._ready.wait(MAX_WAIT_SECONDS)

    def _run(self):
        import asyncio

        self.loop = asyncio.new_event_loop()
        protocol = partial(SMTP, self.server, loop=self.loop, enable_SMTPUTF8=True, tls_context=self._tls)
        listening = self.loop.run_until_complete(self.loop.create_server(protocol, "127.0.0.1", 0))
        self.port = listening.sockets[0].getsockname()[1]
        self._ready.set()
        self.loop.run_forever()
        listening.close()
        self.loop.run_until_complete(listening.wait_closed())
        self.loop.close()

    def mailers(self, **options):
        """Return the setting with which Django sends to this server."""
        return {"default": {"OPTIONS": {"host": "127.0.0.1", "port": self.port, "timeout": 20, **options}}}

    def stop(self):
        self.loop.call_soon_threadsafe(self.loop.stop)
        self._thread.join(MAX_WAIT_SECONDS)
