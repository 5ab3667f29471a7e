"""Connects sessions to the nodes of a lab without the network, which takes most of the time of a test.

`Runspace` is replaced, and so are the threads and the clock. The lab checks and answers each pipeline as it does over
the network, and pypsrp reads the objects and errors. The contract tests and the kill tests use real connections.
"""

import math
from collections.abc import Mapping
from contextlib import closing, contextmanager
from datetime import timedelta
from functools import cache, partial
from types import SimpleNamespace
from unittest.mock import patch
from xml.etree import ElementTree

from psrpcore import types
from pypsrp.complex_objects import ErrorRecord, ObjectMeta
from pypsrp.serializer import Serializer

from clustermgr.backends.windows import clock
from clustermgr.backends.windows.remoting import session
from clustermgr.backends.windows.remoting.causes import refusal
from clustermgr.backends.windows.remoting.errors import Lost, Unexpected
from clusters.domain.messages import say
from tests.backends.windows.acting.loop_workers import POLL_SECONDS, hold, workers_in
from tests.support.jumping_time import jumping_time
from tests.winlab.server.job import UNCHECKED
from tests.winlab.server.output import Error, Pause, binding_error
from tests.winlab.server.session import ORDINARY


@contextmanager
def direct_sessions(lab, wire, loop):
    """`wire(moment, node, steps)` is called "before" a pipeline arrives, and "after" it has arrived and ends or begins
    to wait. It may raise ConnectionError, and wait with `hold_until`."""
    with (
        jumping_time(loop),
        _clock_of(loop),
        workers_in(loop) as worker,
        patch.multiple(session, Runspace=partial(DirectRunspace, lab, wire), Worker=worker),
    ):
        yield


def _clock_of(loop):
    began, began_at = loop.time(), clock.now()
    return patch.multiple(
        clock,
        monotonic=loop.time,
        now=lambda: began_at + timedelta(seconds=loop.time() - began),
        processor_time=lambda: 0.0,
    )


class DirectRunspace:
    def __init__(self, lab, wire, address, settings, logons):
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

    def keep_open(self, every_s):
        hold(POLL_SECONDS)

    def close(self):
        pass

    def _items(self, steps):
        for error_id, text in self._node.check([list(step) for step in steps if step[0] not in UNCHECKED]):
            raise binding_error(steps[0][0], error_id or "RefusedByTestServer", text)
        yield from self._node.respond(self._session, steps) or ()

    def _follow(self, items, limit_s, received):
        end = clock.monotonic() + limit_s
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
        until = clock.monotonic() + pause.seconds
        while clock.monotonic() < until and not pause.until():
            self._require_node()
            if self.is_closing or clock.monotonic() > end:
                raise Unexpected(say("windows-call-too-slow", node=self._node.name, seconds=0))
            hold(POLL_SECONDS)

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
