"""Copies the disks of a machine. A copy gets its name only when it is complete."""

from collections.abc import Sequence
from dataclasses import dataclass
from functools import partial

from clustermgr.backends.windows import clock
from clustermgr.backends.windows.acting.calls import Call, step
from clustermgr.backends.windows.acting.checks import Check, View
from clustermgr.backends.windows.acting.endings import Cancelled, Declined, Failed
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.hyperv.procedures import volume_files
from clustermgr.backends.windows.hyperv.procedures.cloning.originals import BUSY, CHANGED, CloneSource, is_started
from clustermgr.backends.windows.hyperv.procedures.machine_reads import read_again
from clustermgr.backends.windows.hyperv.procedures.placed_machines import exact
from clustermgr.backends.windows.state.disks import MAX_DISK_MB
from clustermgr.backends.windows.state.records import MB
from clusters.domain.items import Disk
from clusters.domain.messages import say
from vms.domain import sizing
from vms.domain.cloning.refusals import RESERVE_MB
from vms.domain.windows import windows_paths as paths

PIECE = 1024 * MB  # of one call, so that a copy can be cancelled, and continues after a restart
CONVERSION_SECONDS = 24 * 3600.0
SHARE = 0.8  # of the progress of the whole operation


@dataclass(frozen=True, slots=True)
class DiskCopies:
    """The owner of the original, `role`, makes the copies: only that node reaches a disk of its role."""

    run: Run
    role: str
    sources: Sequence[CloneSource]
    volume: str
    folder: paths.MachineFolder

    async def make(self) -> list[str]:
        """Return the paths of the copies. Raises Cancelled, Failed or Unknown."""
        try:
            return [await self.run.step(f"disk {n}", partial(self._copy, n)) for n in range(len(self.sources))]
        except Declined as declined:  # a machine locks its disks when it starts
            await read_again(self.run, self.role)
            if is_started(self.run.state, self.role):
                raise Failed(CHANGED) from declined
            raise

    async def _copy(self, place: int) -> str:
        source = self.sources[place]
        path = self.folder.disk(paths.without_checkpoint(source.files[0]), place + 1)
        await (self._convert if source.has_parents else self._copy_pieces)(place, path)
        if paths.compared(path) not in await volume_files.files_in(self.run, self.folder.path):
            raise Failed(say("windows-call-without-effect"))
        return path

    async def _copy_pieces(self, place: int, path: str) -> None:
        """The journal keeps only the present piece, because a disk can have thousands."""
        source = self.sources[place]
        position = f"disk {place}: position"
        for offset in range(self.run.remember(position, lambda: 0), max(source.length, 1), PIECE):
            self.run.forget(position, f"disk {place} from {offset - PIECE}")
            self.run.remember(position, partial(int, offset))
            self._report(place, offset)
            piece = step("Copy-WsfcDisk", Path=path, Source=source.files[0], Offset=offset, Count=PIECE)
            call = Call((piece,), owner_of=self.role, limit_s=volume_files.LONG_SECONDS)
            await self._send(f"disk {place} from {offset}", call)

    async def _convert(self, place: int, path: str) -> None:
        """Hyper-V reads the disk with its parents, and writes one that needs none of them."""

        def report(view: View) -> None:
            rows = (row for row in view.records("stored") if paths.name_of(exact(row, "FullName")) in paths.CONVERTING)
            if lengths := [row.number_or("Length", 0, MAX_DISK_MB * MB) for row in rows]:
                self._report(place, max(lengths))

        self._report(place, 0)
        conversion = step("Convert-WsfcDisk", Path=path, Source=self.sources[place].files[0])
        async with self.run.following(Check(report, reads=[volume_files.listing(self.folder.path)])):
            await self._send(
                f"disk {place} merged", Call((conversion,), owner_of=self.role, limit_s=CONVERSION_SECONDS)
            )

    async def _send(self, name: str, call: Call) -> None:
        """After a lost connection, the node may still be writing. Until that ends, nothing can delete the file."""
        if not self.run.has_sent(name) and not self.run.remembers(f"{name}: is busy"):
            self._end_if_useless()
        end = clock.monotonic() + call.limit_s
        while True:
            try:
                await self.run.send(name, call)
            except Declined as declined:
                if declined.error_id == "WsfcFileExists":  # an earlier try has completed it
                    return
                if declined.error_id != BUSY or clock.monotonic() > end:
                    raise
                self.run.forget(name)
                self.run.remember(f"{name}: is busy", lambda: True)
                await self.run.pause(self.run.timing.longest_check_s)
            else:
                return

    def _end_if_useless(self) -> None:
        state = self.run.state
        end_if_cancelled(self.run)
        if is_started(state, self.role):
            raise Failed(CHANGED)
        # Others use the volume meanwhile, and its machines pause when it is full.
        if reason := sizing.volume_refusal(state.find(Disk, self.volume), RESERVE_MB):
            raise Failed(reason)

    def _report(self, place: int, written: int) -> None:
        lengths = [source.length for source in self.sources]
        done = sum(lengths[:place]) + min(written, lengths[place])
        message = say("clone-copying", machine=self.folder.machine, number=place + 1, count=len(lengths))
        if self.run.is_cancel_requested and self.sources[place].has_parents:
            message = say("hyperv-clone-cancel-waits")
        self.run.report(message, SHARE * done / max(sum(lengths), 1))


def end_if_cancelled(run: Run) -> None:
    if run.is_cancel_requested:
        raise Cancelled(say("cancelled-by-user"))
