"""Starts the web server and the controllers, on the same event loop.

They share the loop because the in-memory channel layer delivers notifications immediately only within its own loop.
"""

import asyncio
import sys
from argparse import ArgumentParser
from threading import Thread
from typing import Any

from daphne.server import Server  # before all others, because it installs the asyncio reactor of Twisted
from django.conf import settings
from django.core.checks import Tags
from django.core.management.base import BaseCommand, CommandError
from django.utils.module_loading import import_string
from twisted.internet import defer
from twisted.internet import reactor as twisted_reactor

from clustermgr.accounts.services.factors.stage import allauth_difference
from clustermgr.server.backups.occupancy import mark_in_use
from clustermgr.server.configuration.console_url import browser_names, console_url, server_url
from clustermgr.server.configuration.environment import number, origins, text
from clustermgr.server.garbage_collection import keep_collections_short
from clustermgr.server.memory_arenas import share_memory_arenas
from clustermgr.server.upgrades.refusals import require_own_format
from clustermgr.server.upgrades.watch import Watch
from clustermgr.server.web_server.choice import choose
from clustermgr.server.workers import run_workers
from clusters.presenters.documents.index import manual_index

MAX_PORT = 65535
LOOPBACK = ("127.0.0.1", "::1")
CLOSE_SECONDS = 5
BACKLOG = 4096  # with Twisted's 50, the system drops connections when the pages of a failed process arrive
SWITCH_SECONDS = 0.001  # with Python's 0.005, each query of a page may wait so long for a thread that calculates
HANDSHAKE_SECONDS = 15  # as long as live.js waits, because after a restart all browsers connect at once
INDEX_DELAY_SECONDS = 10  # indexing the manual takes a second, for which neither those nor a search should wait

reactor: Any = twisted_reactor  # Twisted replaces this module at runtime, so its type is unknown


class Command(BaseCommand):
    """Runs until SIGTERM or SIGINT, then ends its leases and finishes its requests."""

    help = "Serve the console on HOST:PORT and control its clusters."
    # Not those of models and of the admin: they take time, and only find mistakes in the code, as `make check` does.
    requires_system_checks = (Tags.security, Tags.staticfiles, Tags.translation, Tags.urls)
    _control: asyncio.Task[None] | None = None

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("--host", default=text("HOST", "127.0.0.1"))
        parser.add_argument(
            "--port", type=int, default=number("PORT", 8000, 0, MAX_PORT), help="0 selects any free port"
        )
        parser.add_argument(
            "--no-controllers",
            action="store_true",
            help="do not control clusters here; runcontroller does so elsewhere",
        )

    def handle(self, *args: Any, **options: Any) -> None:
        host = options["host"]
        port = options["port"]
        if not 0 <= port <= MAX_PORT:
            raise CommandError(f"{port} is not a valid port. Use a port from 0 to {MAX_PORT}.")
        settings.ALLOWED_HOSTS += browser_names(host)
        settings.PEER_ADDRESS_IS_REAL = True
        mark_in_use()
        require_own_format()
        keep_collections_short()
        share_memory_arenas()
        sys.setswitchinterval(SWITCH_SECONDS)
        allauth_difference()  # logs it now, because it may keep administrators from signing in
        choice = choose()
        settings.WEB_SERVER_DIFFERENCE = choice.server_difference
        settings.REQUEST_LIMIT_DIFFERENCE = choice.limit_difference
        server: Server = choice.create_server(
            application=import_string(settings.ASGI_APPLICATION),
            endpoints=[_endpoint(host, port)],
            ready=lambda: self._ready(server, controls=not options["no_controllers"]),
            websocket_timeout=-1,  # a page may stay open for weeks
            websocket_handshake_timeout=HANDSHAKE_SECONDS,
            websocket_connect_timeout=HANDSHAKE_SECONDS,
            application_close_timeout=CLOSE_SECONDS,
            server_name="clustermgr",
            verbosity=0,
        )
        server.run()
        if server.abort_start:
            raise CommandError(
                f"Cannot listen on {host}:{port}. If the port is in use, choose another one, such as PORT=8001."
            )
        if self._control is not None and not self._control.cancelled():
            self._control.result()  # raises what stopped the controllers

    def _ready(self, server: Server, *, controls: bool) -> None:
        """Start the controllers when the loop starts, and stop them before it ends."""
        reactor.callWhenRunning(self._announce, server)
        watch = Watch(run_workers if controls else None, server.end_open_pages)
        watch.prepare_pages()
        reactor.callLater(INDEX_DELAY_SECONDS, Thread(target=manual_index, daemon=True).start)
        address = server_url(*server.listening_addresses[0])
        control = self._control = asyncio.get_event_loop().create_task(watch.run(address))
        control.add_done_callback(_stop_on_failure)
        reactor.addSystemEventTrigger("before", "shutdown", _finish, control)

    def _announce(self, server: Server) -> None:
        port = server.listening_addresses[0][1]  # may differ from the setting PORT
        addresses = [*origins("CLUSTERMGR_URL"), *settings.CSRF_TRUSTED_ORIGINS]
        settings.CONSOLE_URL = console_url(addresses, settings.ALLOWED_HOSTS[3:], settings.BEHIND_HTTPS, port)
        for host, port in server.listening_addresses:
            self.stdout.write(f"Serving on {server_url(host, port)}")
            if host not in LOOPBACK and settings.ALLOW_HTTP:
                self.stdout.write(
                    "Passwords are sent without encryption. For other computers, use HTTPS (docs/run/install.md)."
                )
            elif host not in LOOPBACK and not settings.BEHIND_HTTPS:
                self.stdout.write("Other computers need HTTPS (docs/run/install.md), or CLUSTERMGR_ALLOW_HTTP=yes.")
            self.stdout.flush()


def _finish(control: asyncio.Task[None]) -> defer.Deferred[Any]:
    """Stop the controllers. The shutdown waits until their leases have ended."""
    control.cancel()
    done: defer.Deferred[Any] = defer.Deferred.fromFuture(asyncio.gather(control, return_exceptions=True))
    return done


def _stop_on_failure(control: asyncio.Task[None]) -> None:
    """Stop the server if the controllers fail, because pages would then never change."""
    if not control.cancelled() and control.exception():
        reactor.callLater(0, reactor.stop)


def _endpoint(host: str, port: int) -> str:
    """Return the endpoint in the syntax of Twisted, with escaped colons."""
    kind = "tcp6" if ":" in host else "tcp"
    escaped = host.replace(":", r"\:")
    return f"{kind}:port={port}:interface={escaped}:backlog={BACKLOG}"
