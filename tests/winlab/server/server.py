"""The WinRM service of one node.

def answer(steps):  # one statement: [("Get-WsfcObject", {"Kind": "Group", "Id": "7"}), ("Move-ClusterGroup", {})]
    if steps[-1][0] == "Move-ClusterGroup":
        raise cluster_error("Move-ClusterGroup", 5023, "The group is not in the correct state.")
    yield "output"

with Server(answer, {"CONTOSO\\\\console": "S3cret!"}) as server:
    connect(server.address, 5986)
"""

import logging
import socket
import threading
import time
from collections.abc import Iterable
from contextlib import suppress
from typing import Any, Self

import spnego

from tests.winlab import binding
from tests.winlab.server.addresses import HTTP_PORT, HTTPS_PORT, Network
from tests.winlab.server.certificates import Certificate, certificate
from tests.winlab.server.connection import Connection
from tests.winlab.server.output import Answer, Step
from tests.winlab.server.session import ORDINARY, Fault, Session

ENDPOINT = "WsfcConsole"
ACCESS_DENIED = (5, "Access is denied.")
NO_ENDPOINT = (
    "The WS-Management service cannot process the request. The resource URI (http://schemas.microsoft.com/powershell/{})"
    " was not found in the WS-Management catalog. The catalog contains the metadata that describes resources, or"
    " logical endpoints."
)


class Server:
    """Listens on an address of its own, for HTTPS on port 5986 and for HTTP on 5985.

    Tests change the attributes below at any time, and also `users` and `certificate`.
    """

    is_silent = False  # it takes connections and requests, and does not answer them
    cuts_replies = False  # the connection breaks in the middle of a reply
    delay_s = 0.0  # before each answer
    trickle_s = 0.0  # before each 100 bytes of an answer
    max_shells, max_commands = 30, 100
    refuses_logons = False  # also with the right password
    refuses_next_s = 0.0  # likewise, for this time from the next logon
    refuses_until = 0.0  # likewise, until this value of time.monotonic()
    allows_unencrypted = False
    offers_credssp = False
    powershell = "5.1.20348.2849"
    endpoints: tuple[str, ...] = (ORDINARY, ENDPOINT)  # those that are installed
    denied_endpoints: tuple[str, ...] = ()  # those that refuse every account
    check = staticmethod(binding.check)  # what PowerShell refuses before a command runs

    logons = refused_logons = opened_sessions = opened_connections = 0  # since its creation

    address: str
    certificate: Certificate

    def __init__(
        self, answer: Answer, users: dict[str, str], network: Network | None = None, listens: bool = True
    ) -> None:
        """`users`: passwords by account. The nodes of a cluster share a `network`."""
        self.answer, self.users = answer, users
        self._own_network: Network | None = None
        self.sessions: dict[str, Session] = {}  # the open ones
        self.connections: set[socket.socket] = set()
        self.ended, self._lock = threading.Event(), threading.Lock()
        self._listeners: list[socket.socket] = []
        if listens:
            self.listen(network)

    def __enter__(self) -> Self:
        return self

    def __exit__(self, *_: object) -> None:
        self.stop()

    def listen(self, network: Network | None = None, names: Iterable[str] = ()) -> None:
        """Take an address and a self-signed certificate for it and these names, and start the service."""
        if network is None:
            network = self._own_network = Network()
        self.address = network.new_address()
        self.certificate = certificate([*names, self.address])
        self.start_service()

    def start_service(self, ports: Iterable[int] = (HTTPS_PORT, HTTP_PORT)) -> None:
        """Listen on these ports, and on no other."""
        self._close_listeners()
        for port in ports:
            self._listeners.append(socket.create_server((self.address, port), backlog=64))
            threading.Thread(target=self._accept, args=[self._listeners[-1], port], name="winlab", daemon=True).start()

    def stop_service(self) -> None:
        """Refuse connections, and forget all sessions."""
        self._close_listeners()
        self.drop_connections()
        self.lose_sessions()

    def stop(self) -> None:
        """End for good."""
        self.ended.set()
        self.stop_service()
        if self._own_network:
            self._own_network.close()

    def drop_connections(self) -> None:
        with self._lock:
            while self.connections:
                with suppress(OSError):
                    socket.socket.shutdown(self.connections.pop(), socket.SHUT_RDWR)  # below TLS, which is in use

    def lose_sessions(self) -> None:
        for key in list(self.sessions):
            if session := self.sessions.pop(key, None):
                session.close()

    def end_abandoned_sessions(self) -> None:
        for key, session in list(self.sessions.items()):
            if time.monotonic() - session.used_at > session.idle_limit_s:
                self.sessions.pop(key, session).close()

    def wake(self) -> None:
        """Let commands that wait in a Pause ask their `until`."""
        for session in list(self.sessions.values()):
            with session.changed:
                session.changed.notify_all()

    def open_session(self, key: str, endpoint: str, user: str) -> Session:
        """Raises Fault."""
        known = next((name for name in self.installed_endpoints() if name.lower() == endpoint.lower()), None)
        if known is None:
            raise Fault(0x8033803B, NO_ENDPOINT.format(endpoint))
        if known in self.denied_endpoints:
            raise Fault(*ACCESS_DENIED)
        if sum(other.user == user for other in list(self.sessions.values())) >= self.max_shells:
            raise Fault(0x803381A5, "This user has too many shells.")
        self.count("opened_sessions")
        session = self.sessions[key] = Session(self, known, user)
        return session

    def installed_endpoints(self) -> tuple[str, ...]:
        return self.endpoints

    def respond(self, session: Session, steps: list[Step]) -> Iterable[Any] | None:
        """Return the output of a statement that PowerShell has accepted."""
        return self.answer(steps)

    def count(self, counter: str) -> None:
        with self._lock:
            setattr(self, counter, getattr(self, counter) + 1)

    def is_answering(self) -> bool:
        return not self.is_silent

    def wait_while_silent(self, client: socket.socket) -> None:
        """Raises OSError if the connection is dropped meanwhile."""
        while client in self.connections and not self.is_answering() and not self.ended.wait(0.05):
            pass
        if client not in self.connections or self.ended.is_set():
            raise ConnectionAbortedError

    def _close_listeners(self) -> None:
        while self._listeners:
            with self._listeners.pop() as listener:
                listener.shutdown(socket.SHUT_RDWR)  # ends `accept`

    def _accept(self, listener: socket.socket, port: int) -> None:
        with suppress(OSError):
            while True:
                threading.Thread(
                    target=self._serve, args=[*listener.accept(), port], name="winlab", daemon=True
                ).start()

    def _serve(self, client: socket.socket, peer: Any, port: int) -> None:
        self.count("opened_connections")
        try:
            client.setsockopt(socket.IPPROTO_TCP, socket.TCP_NODELAY, True)
            if port == HTTPS_PORT:
                client = self.certificate.context.wrap_socket(client, server_side=True, do_handshake_on_connect=False)
            with self._lock:
                self.connections.add(client)
            self.wait_while_silent(client)
            Connection(client, peer, self)
        except OSError, spnego.exceptions.SpnegoError:
            pass  # the client has gone, or has lost its keys
        except Exception:
            logging.exception("The server failed")
        finally:
            with self._lock:
                self.connections.discard(client)
                client.close()
