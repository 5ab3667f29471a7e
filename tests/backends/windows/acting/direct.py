"""Connects sessions to the nodes of a lab without the network, which takes most of the time of a test.

Only `Runspace` is replaced. The lab checks and answers each pipeline as it does over the network, and pypsrp reads the
objects and errors. The contract tests and the kill tests use real connections.
"""

import math
import threading
import time
from collections.abc import Mapping
from contextlib import closing, contextmanager
from functools import cache, partial
from types import SimpleNamespace
from unittest.mock import patch
from xml.etree import ElementTree

from psrpcore import types
from pypsrp.complex_objects import ErrorRecord, ObjectMeta
from pypsrp.serializer import Serializer

from clustermgr.backends.windows.remoting import session
from clustermgr.backends.windows.remoting.causes import refusal
from clustermgr.backends.windows.remoting.errors import Lost, Unexpected
from clusters.domain.messages import say
from tests.winlab.server.job import UNCHECKED
from tests.winlab.server.output import Error, Pause, binding_error
from tests.winlab.server.session import ORDINARY

POLL_SECONDS = 0.004


@contextmanager
def direct_sessions(lab, wire):
    """`wire(moment, node, steps)` is called "before" a pipeline arrives, and "after" it has arrived and ends or begins
    to wait. It may raise ConnectionError."""
    ended = threading.Event()
    with patch.object(session, "Runspace", partial(DirectRunspace, lab, wire, ended)):
        try:
            yield
        finally:
            ended.set()  # a call that waits for the lab's clock would wait for ever


class DirectRunspace:
    def __init__(self, lab, wire, ended, address, settings, logons):
        self._ended = ended
        self.transport = SimpleNamespace(is_open=False, owed_since=math.inf, took_s=0.0)
        self.is_closing, self.powershell = False, "5.1"
        self._node, self._address, self._wire = lab.nodes[address.name], address, wire
        endpoint = settings.endpoint or ORDINARY
        self._session = SimpleNamespace(
            user=settings.user, endpoint=endpoint, is_ordinary=endpoint == ORDINARY, has_module=True, server=self._node
        )

    def open(self):
        self._require_node()
        self.transport.is_open = True

    def run(self, steps, limit_s, received=None):
        self._require_node()
        steps, output = [(name, _plain(parameters)) for name, parameters in steps], []
        self._wire("before", self._node, steps)
        self._has_arrived = cache(partial(self._wire, "after", self._node, steps))
        try:
            with closing(self._items(steps)) as items:
                self._follow(items, math.inf if received else limit_s, received or output.append)
        except Error as error:
            record = _received(error.record(), ObjectMeta("Obj", object=ErrorRecord))
            raise refusal(record, self._node.name, self._session.user) from None
        finally:
            self._has_arrived()
        return output

    def close(self):
        pass

    def _items(self, steps):
        for error_id, text in self._node.check([list(step) for step in steps if step[0] not in UNCHECKED]):
            raise binding_error(steps[0][0], error_id or "RefusedByTestServer", text)
        yield from self._node.respond(self._session, steps) or ()

    def _follow(self, items, limit_s, received):
        end = time.monotonic() + limit_s
        for item in items:
            if isinstance(item, Error):
                raise item
            if isinstance(item, Pause):
                self._pause(item, end)
            elif isinstance(item, str):
                received(str(item))
            elif "InformationalRecord" not in " ".join(getattr(item, "PSTypeNames", ())):
                received(_received(item, ObjectMeta("*")))

    def _pause(self, pause, end):
        self._has_arrived()
        until = time.monotonic() + pause.seconds
        while time.monotonic() < until and not pause.until():
            self._require_node()
            if self.is_closing or self._ended.is_set() or time.monotonic() > end:
                raise Unexpected(say("windows-call-too-slow", node=self._node.name, seconds=0))
            self._ended.wait(POLL_SECONDS)

    def _require_node(self):
        if not self._node.is_answering():
            address = self._address
            raise Lost(say("windows-no-response", node=address.name, host=address.host, port=address.port))


def _plain(value):
    if isinstance(value, Mapping):
        return {str(name): _plain(part) for name, part in value.items()}
    if isinstance(value, list | tuple):
        return [_plain(part) for part in value]
    return str(value) if isinstance(value, str) else value


def _received(value, meta):
    text = ElementTree.tostring(types.serialize(value, types.PSCryptoProvider()), encoding="unicode")
    return Serializer().deserialize(text, meta)
