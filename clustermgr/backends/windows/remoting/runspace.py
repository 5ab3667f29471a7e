"""A PowerShell runspace on one node. Its methods block, and only one thread may use it."""

from collections.abc import Callable, Sequence
from contextlib import suppress
from typing import Any

from pypsrp.complex_objects import PSInvocationState
from pypsrp.powershell import PowerShell, RunspacePool

from clustermgr.backends.windows import clock
from clustermgr.backends.windows.module_code import EXTRA_CODE, module_text
from clustermgr.backends.windows.options import Address, Settings
from clustermgr.backends.windows.reads import Step
from clustermgr.backends.windows.remoting.causes import refusal, shortened, with_error
from clustermgr.backends.windows.remoting.errors import CallRefused, Lost, Unexpected
from clustermgr.backends.windows.remoting.logons import Logons
from clustermgr.backends.windows.remoting.parameters import sendable
from clustermgr.backends.windows.remoting.transport import Transport
from clusters.domain.messages import say

LOADER = """param([string]$Text) (New-Module WsfcConsole ([scriptblock]::Create($Text)) |
Import-Module -Force -Global -PassThru).ExportedFunctions.Count"""
"""Loads the module where no endpoint is installed."""
EXTRA_LOADER = "param([string]$Text) & (Get-Module WsfcConsole) { . ([scriptblock]::Create($args[0])) } $Text"
"""Adds a file of EXTRA_CODE to that module."""
LOAD_SECONDS = 60
MIN_POWERSHELL = (5, 1)
ABANDONED_SECONDS = 300  # Windows ends a session that the console could not close after this time

Received = Callable[[Any], object]


class Runspace:
    """Raises RemotingError for refusals and time limits, and the errors of the libraries as they are."""

    def __init__(self, address: Address, settings: Settings, logons: Logons) -> None:
        self.transport = Transport(address, settings, logons)
        self.is_closing = False  # another thread sets it to stop a pipeline
        self.defers_module = False  # until a call needs one of its functions
        self.powershell = ""  # its version
        self._node = address.name
        self._streaming: PowerShell | None = None
        self._polled_at = 0.0
        self._settings = settings
        self._extra_code: set[str] = set()  # the files that this session has received
        endpoint = settings.endpoint or "Microsoft.PowerShell"
        self._pool = RunspacePool(self.transport, configuration_name=endpoint, idle_timeout=ABANDONED_SECONDS)

    def open(self) -> None:
        self.transport.require_guards()
        self._pool.open()
        self.transport.is_open = True
        self.powershell = _powershell_version(self._pool)
        if self.powershell and tuple(map(int, self.powershell.split(".")[:2])) < MIN_POWERSHELL:
            raise Lost(say("windows-powershell-old", node=self._node, version=self.powershell))
        if not self._settings.endpoint and not self.defers_module:
            self._load_module()

    def run(self, steps: Sequence[Step], limit_s: float, received: Received | None = None) -> list[Any]:
        """Run a pipeline, and return its output. `received` gets it instead; the limit is then for each output."""
        if not self._settings.endpoint:
            if self.defers_module and any("-Wsfc" in name for name, _ in steps):
                self.defers_module = False
                self._load_module()
            self._load_extra_code(steps)
        pipeline = PowerShell(self._pool)
        for name, parameters in steps:
            is_script = name is LOADER or name is EXTRA_LOADER
            (pipeline.add_script if is_script else pipeline.add_cmdlet)(name).add_parameters(sendable(parameters))
        end = clock.monotonic() + limit_s
        self._streaming = pipeline if received else None
        pipeline.begin_invoke(remote_stream_options=0)  # otherwise each warning carries the text of its function
        while pipeline.state == PSInvocationState.RUNNING and not self.is_closing and clock.monotonic() < end:
            self._poll(pipeline)
            if received:
                has_output = bool(pipeline.output)
                _pass_on(pipeline, received)
                end = clock.monotonic() + limit_s if has_output else end
        if pipeline.state == PSInvocationState.RUNNING:
            pipeline.stop()
            raise Unexpected(say("windows-call-too-slow", node=self._node, seconds=round(limit_s)))
        with suppress(Exception):  # if the connection breaks now, the output is complete nevertheless
            pipeline.close()
        if pipeline.streams.error:
            raise refusal(pipeline.streams.error[0], self._node, self._settings.user)
        if pipeline.state != PSInvocationState.COMPLETED:
            raise Lost(with_error(say("windows-connection-lost", node=self._node), "PowerShell stopped the pipeline"))
        return list(pipeline.output)

    def keep_open(self, every_s: float) -> None:
        """Fetch a little more output while `received` waits, because Windows ends a session without requests."""
        pipeline = self._streaming
        if pipeline and pipeline.state == PSInvocationState.RUNNING and clock.monotonic() - self._polled_at > every_s:
            self._poll(pipeline)

    def close(self) -> None:
        with suppress(Exception):
            self.transport.forget_encryption()
            if self.transport.is_open:
                self._pool.close()
        self.transport.close()

    def _poll(self, pipeline: PowerShell) -> None:
        pipeline.poll_invoke()
        self._polled_at = clock.monotonic()

    def _load_extra_code(self, steps: Sequence[Step]) -> None:
        """A refusal ends only the call that needs the code."""
        for file in {EXTRA_CODE[name] for name, _ in steps if name in EXTRA_CODE} - self._extra_code:
            try:
                self.run([(EXTRA_LOADER, {"Text": module_text(file)})], LOAD_SECONDS)
            except CallRefused as error:
                error.message = say("windows-module-refused", node=self._node, reason=shortened(error.error_id))
                raise
            self._extra_code.add(file)

    def _load_module(self) -> None:
        try:
            functions = self.run([(LOADER, {"Text": module_text()})], LOAD_SECONDS)
        except CallRefused as error:
            if error.message.code == "windows-language-constrained":
                raise Lost(error.message) from error
            raise Lost(say("windows-module-refused", node=self._node, reason=shortened(error.error_id))) from error
        if not any(functions):
            raise Lost(say("windows-module-refused", node=self._node, reason="New-Module"))


def _pass_on(pipeline: PowerShell, received: Received) -> None:
    """Empty the streams of an endless pipeline."""
    for output in pipeline.output:
        received(output)
    for stream in (pipeline.output, pipeline.streams.warning, pipeline.streams.progress):
        stream.clear()


def _powershell_version(pool: RunspacePool) -> str:
    """Return the version that the node reported when the session began, or ""."""
    data = getattr(pool.application_private_data, "data", None)
    table = data.get("PSVersionTable") if isinstance(data, dict) else None
    return str(table.get("PSVersion") or "") if isinstance(table, dict) else ""
