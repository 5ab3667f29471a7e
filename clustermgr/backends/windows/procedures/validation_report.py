"""Windows' own validation report."""

import asyncio
import gzip
from pathlib import PureWindowsPath

from clustermgr.backends.windows.acting.calls import Call, step
from clustermgr.backends.windows.acting.endings import Cancelled, Declined, Failed
from clustermgr.backends.windows.acting.handlers import handles
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.remoting.file_parts import FilePart
from clusters.domain.commands import CreateWindowsReport
from clusters.domain.items import Role
from clusters.domain.messages import Message, say, to_parameter
from clusters.domain.state import State
from clusters.domain.states import RoleType

CATEGORIES = ("Cluster Configuration", "Inventory", "Network", "System Configuration")
"""Never "Storage" or "Storage Spaces Direct": their tests can interrupt the access to disks."""
OF_HYPER_V = "Hyper-V Configuration"
SUFFIXES = (".htm", ".html", ".mht")  # the last until Windows Server 2012 R2
MAX_MB = 50
UNEXPLAINED = ("windows-refused-unknown", "windows-refused-unknown-code", "windows-refused-call")
SILENCE_SECONDS = 4 * 3600  # Windows sends nothing until all tests have ended


@handles(CreateWindowsReport)
async def create_report(run: Run, command: CreateWindowsReport) -> Message:
    """A restart of the console ends the session with its tests, so they begin again."""
    call = Call((step("Test-WsfcCluster", Category=categories(run.state)),), limit_s=SILENCE_SECONDS)
    report = _Report(run)
    run.report(say("report-tests-running"))
    receiving = asyncio.create_task(run.receive("validate", call, report.take))

    async def cancel() -> None:
        receiving.cancel()

    try:
        async with run.cancellable(cancel):
            await asyncio.wait([receiving])
    finally:
        receiving.cancel()
        await asyncio.wait([receiving])
    if receiving.cancelled():
        raise Cancelled(say("report-cancelled"))
    try:
        receiving.result()
    except Declined as error:
        # The error for an unknown category is not documented, and a guessed translation could select storage tests.
        if error.message.code in UNEXPLAINED or "Argument" in error.error_id:
            raise Failed(say("report-refused", why=to_parameter([error.message]))) from error
        raise
    if not report.suffix:
        raise Failed(say("report-not-written"))
    await run.save_report(report.suffix, b"".join(report.packed))
    return say("report-is-ready")


def categories(state: State) -> list[str]:
    has_machines = any(role.type is RoleType.VIRTUAL_MACHINE for role in state.all(Role))
    return [*CATEGORIES, OF_HYPER_V] if has_machines else [*CATEGORIES]


class _Report:
    """Keeps the last page among the files, in parts that are compressed with gzip. Together they are one gzip file."""

    def __init__(self, run: Run) -> None:
        self.suffix = ""
        self.packed: list[bytes] = []
        self._run = run

    async def take(self, part: FilePart) -> None:
        suffix = PureWindowsPath(part.name).suffix.lower()
        if suffix not in SUFFIXES:
            return
        if part.size > MAX_MB * 2**20:
            raise Failed(say("report-too-large", most=MAX_MB))
        if not part.offset:
            self.suffix = suffix
            self.packed = []
        self.packed.append(await asyncio.to_thread(gzip.compress, part.data))
        self._run.report(say("report-arriving"), (part.offset + len(part.data)) / max(part.size, 1))
