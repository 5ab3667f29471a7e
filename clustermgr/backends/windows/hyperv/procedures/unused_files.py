"""Says which files no machine needs, with the checks that come before each deletion. Nothing is changed."""

from collections.abc import Collection

from clustermgr.backends.windows.acting.checks import View
from clustermgr.backends.windows.acting.endings import Failed
from clustermgr.backends.windows.acting.executor import Executor
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.hyperv.procedures.file_gate import Needed, file_gate, is_in_share
from clustermgr.backends.windows.hyperv.procedures.placed_machines import exact
from clustermgr.backends.windows.hyperv.procedures.volume_files import listed_rows, listing, require_unused
from clustermgr.backends.windows.state.disks import MAX_DISK_MB
from clustermgr.backends.windows.state.records import Record, safe_text
from clusters.contract.backend import Answer
from clusters.domain.messages import Message, say
from clusters.domain.values.unused_files import UnusedFile
from vms.domain.commands import RefreshConfiguration


async def unused_files(executor: Executor, files: Collection[str]) -> Answer:
    run = executor.reading_run(RefreshConfiguration(""))
    try:
        listed = await run.read(listing())
        rows = {exact(row, "FullName"): row for row in listed_rows(listed)}
        free = [path for path in files if path in rows and await _is_granted_to_no_machine(run, path)]
        unused = tuple(_described(run, path, rows[path]) for path in await _passing_the_gate(run, free))
        return Answer(_gaps(listed), unused=unused)
    except Failed as failed:
        return Answer((failed.message,))


def _gaps(listed: View) -> tuple[Message, ...]:
    """Return where the node has not looked. More unused files may be there."""
    if not all(answer.is_complete("skipped") for answer in listed.answers):
        return (say("hyperv-deep-folders-unknown"),)
    folders = [safe_text(exact(row, "FullName")) for row in listed.records("skipped")]
    return (say("hyperv-folders-not-searched", folders=", ".join(folders)),) if folders else ()


async def _is_granted_to_no_machine(run: Run, path: str) -> bool:
    try:
        await require_unused(run, path)
    except Needed:
        return False
    return True


async def _passing_the_gate(run: Run, files: list[str]) -> list[str]:
    """The gate names one needed file at a time. Raises Unproven."""
    if not files:
        return []
    try:
        await file_gate(run, files)()
    except Needed as needed:
        named = dict(needed.message.params)["file"]
        others = [path for path in files if safe_text(path) != named]
        if others == files:
            raise
        return await _passing_the_gate(run, others)
    return files


def _described(run: Run, path: str, row: Record) -> UnusedFile:
    size_mb = row.megabytes("Length", MAX_DISK_MB)
    return UnusedFile(path, size_mb, row.time("LastWriteTimeUtc"), is_in_share(run.state, path))
