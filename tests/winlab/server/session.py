"""A session of a client, which WS-Management calls a shell."""

import logging
import threading
import time
import uuid
from collections import deque
from typing import TYPE_CHECKING
from xml.etree import ElementTree

import psrpcore
from psrpcore import types

from tests.winlab.server.job import Job
from tests.winlab.server.logon import DelegatedUser

if TYPE_CHECKING:
    from tests.winlab.server.server import Server

STOP_SECONDS = 20  # a stop waits so long for the last words of a command
IDLE_LIMIT_SECONDS = 7200.0  # unless the client names another one
FRAGMENT = 32768
ORDINARY = "Microsoft.PowerShell"  # the endpoint that every Windows has
NO_SHELL = (0x8033805B, "The request failed because the shell was not found on the server.")


class Fault(Exception):
    """WS-Management refuses a request. Its arguments: the code and a text."""


class Session:
    """Its pipelines, and the messages that the client has not fetched yet."""

    def __init__(self, server: Server, endpoint: str, user: str) -> None:
        self.server, self.endpoint, self.user = server, endpoint, user
        self.is_delegated = isinstance(user, DelegatedUser)
        self.is_ordinary, self.is_closed = endpoint == ORDINARY, False
        self.answered_prompts, self.idle_limit_s, self.used_at = 0, IDLE_LIMIT_SECONDS, time.monotonic()
        self.has_module = not self.is_ordinary
        self.pool = psrpcore.ServerRunspacePool({"PSVersionTable": {"PSVersion": types.PSVersion(server.powershell)}})
        self.changed = threading.Condition()
        self.jobs: dict[uuid.UUID | None, Job] = {}
        self.begun: list[Job] = []  # the first ones have a runspace, the others wait
        self._messages: dict[uuid.UUID | None, deque[bytes]] = {None: deque()}

    def queue_messages(self) -> None:
        while payload := self.pool.data_to_send(FRAGMENT):
            self._messages.get(payload.pipeline_id, deque()).append(payload.data)
        self.changed.notify_all()

    def feed(self, data: bytes, key: uuid.UUID | None) -> None:
        """Take messages of the client. PowerShell does not answer one that it cannot read."""
        with self.changed:
            if key not in self._messages:  # a new pipeline
                if len(self.jobs) >= self.server.max_commands:
                    raise Fault(0x803381A6, "This session has too many commands.")
                self.jobs[key], self._messages[key] = Job(self, key), deque()
            self.pool.receive_data(psrpcore.PSRPPayload(data, psrpcore.StreamType.default, key))
            try:
                while event := self.pool.next_event():
                    self.answered_prompts += isinstance(event, psrpcore.PipelineHostResponseEvent)
                    if pipeline := getattr(event, "pipeline", None):
                        self.begun.append(self.jobs[key])
                        self.jobs[key].start(pipeline.commands)
            except (ValueError, ElementTree.ParseError) as error:
                logging.warning("PowerShell never answers this message: %s", error)
            self.queue_messages()

    def fetch(self, key: uuid.UUID | None, wait_s: float, size: int) -> tuple[list[bytes], bool]:
        """Wait for messages. Return them, and whether the pipeline has ended."""
        with self.changed:
            job, messages, found = self.jobs.get(key), self._messages.get(key, deque()), []
            in_time = self.changed.wait_for(lambda: self.is_closed or messages or (job and job.is_done), wait_s)
            if self.is_closed:
                raise Fault(*NO_SHELL)
            if not in_time:
                raise Fault(0x80338029, "There is no output yet.")
            while messages and (not found or size > 2 * FRAGMENT):
                found.append(messages.popleft())
                size -= len(found[-1]) * 4 // 3 + 200
            return found, bool(job and job.is_done and not messages)

    def stop(self, key: uuid.UUID, is_last: bool) -> None:
        """Stop a pipeline, and wait for its last words. `is_last`: the client will not fetch them."""
        with self.changed:
            if job := self.jobs.get(key):
                job.is_stopping = True
                self.changed.notify_all()
                self.changed.wait_for(lambda: job not in self.begun, STOP_SECONDS)
                if is_last:
                    del self.jobs[key], self._messages[key], self.pool.pipeline_table[key]

    def close(self) -> None:
        with self.changed:
            self.is_closed = True
            for job in self.begun:
                job.is_stopping = True
            self.changed.notify_all()
