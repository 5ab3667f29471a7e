"""Copies disk images on a host. A copy continues without the console.

A lock beside the new file shows that a copy is in progress, on any host. The new file gets its name when it
is complete, so a file with that name is never a part of one.
"""

import asyncio
import re
from collections.abc import Awaitable, Callable, Sequence

from clustermgr.backends.pacemaker.libvirt import hosts
from clustermgr.backends.pacemaker.libvirt.acting.jobs import Cancelled, Job
from clusters.contract.backend import Refused
from clusters.contract.ssh.transport import Transport
from clusters.domain.messages import say

POLL_SECONDS = 1.0
BUSY = 75
PERCENT = re.compile(r"\((\d{1,3})(?:\.\d+)?/100%\)")

# The lock belongs to the open file 9, which the copy inherits. Otherwise another copy could begin before this one has
# its lock. A file asks for the end of the copy, because any host may run it. Arguments: new file, and then the program.
START = """
[ ! -e "$1" ] || exit 0
exec 9>"$1.lock" || exit 1
flock --nonblock 9 || exit 75
rm -f -- "$1.part" "$1.log" "$1.cancel"
new=$1; shift
setsid --fork sh -c '
    new=$1; shift
    "$@" & work=$!
    while kill -0 "$work" 2>/dev/null; do
        [ ! -e "$new.cancel" ] || kill 0
        sleep 0.5
    done
    wait "$work" && sync --data -- "$new.part" && mv --no-target-directory -- "$new.part" "$new"
' copy "$new" "$@" </dev/null >"$new.log" 2>&1
"""
STATE = """
if [ -e "$1" ]; then echo done; exit; fi
if flock --nonblock "$1.lock" true; then
    if [ -e "$1" ]; then echo done; exit; fi
    echo ended
else
    echo running
fi
tail -c 400 -- "$1.log" 2>/dev/null
"""
RESIZED = """
qemu-img convert -p -f "$1" -O "$2" -- "$3" "$4" && { [ "$5" = 0 ] || qemu-img resize -f "$2" -- "$4" "$5M"; }
"""
STOP_COPY = """
touch -- "$1.cancel"
flock "$1.lock" true
rm -f -- "$1.cancel" "$1.part" "$1.lock" "$1.log"
"""
CLEAN_UP = """
rm -f -- "$1.part" "$1.log" "$1.cancel" "$1.lock"
"""


async def copy_image(
    job: Job,
    host: Transport,
    source: tuple[str, str],
    target: tuple[str, str],
    size_mb: int = 0,
    cancellable: bool = True,
) -> None:
    """Copy a disk image, both given as path and format, and grow the copy to `size_mb` unless that is 0.

    Continues a copy that is in progress. Raises Refused or Unreachable, and Cancelled after it has stopped the copy.
    """
    path, kind = target
    program = ("sh", "-c", RESIZED, "resized", source[1], kind, source[0], f"{path}.part", str(size_mb))
    await run_detached(job, host, path, program, cancellable)


async def run_detached(
    job: Job,
    host: Transport,
    path: str,
    program: Sequence[str],
    cancellable: bool = True,
    follow: Callable[[float | None], Awaitable[None]] | None = None,
) -> None:
    """Run a program that writes the file `PATH.part`, and wait until the file is complete.

    `follow` gets the progress, to report it in its own way. If it raises an error, the program continues.
    """
    started = await hosts.run(host, ("sh", "-c", START, "start", path, *program))
    if started.code not in (0, BUSY):
        raise Refused(say("image-not-written", file=path, node=host.node, reason=_last_line(started.err)))
    while True:
        state, _, log = (await hosts.output_of(host, ("sh", "-c", STATE, "state", path))).partition("\n")
        if state != "running":
            await clean_up(host, path)
        if state == "done":
            return
        if job.is_cancelled.is_set():
            if state == "ended":
                raise Cancelled
            await hosts.output_of(host, ("touch", "--", f"{path}.cancel"))
        elif state == "ended":
            raise Refused(say("image-not-written", file=path, node=host.node, reason=_last_line(log)))
        percents = PERCENT.findall(log)
        progress = int(percents[-1]) / 100 if percents else None
        if follow:
            await follow(progress)
        else:
            job.report(say("copying-disk", file=path), progress, cancellable)
        await asyncio.sleep(POLL_SECONDS)


async def stop_copy(host: Transport, path: str) -> None:
    """End the copy to this path on whichever host runs it, and delete what is incomplete."""
    await hosts.output_of(host, ("sh", "-c", STOP_COPY, "stop", path))


async def clean_up(host: Transport, path: str) -> None:
    """Delete what an ended copy has left beside its file."""
    await hosts.output_of(host, ("sh", "-c", CLEAN_UP, "clean-up", path))


def _last_line(text: str) -> str:
    """Return the last line of a program, without the progress that it writes over itself."""
    lines = [line.strip() for line in re.split(r"[\r\n]", text) if line.strip() and not PERCENT.search(line)]
    return lines[-1][:300] if lines else ""
