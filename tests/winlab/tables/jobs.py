"""The jobs of Hyper-V: moves of machines and of their disks."""

from dataclasses import dataclass

from clustermgr.backends.simulator.machines import storage_migration
from clusters.domain.operations import Phase
from tests.winlab import ids
from tests.winlab.tables.columns import ROW, Row, Rows
from tests.winlab.tables.view import View
from vms.domain.items import MigrationState, VirtualMachine

MOVES_MACHINE, MOVES_DISKS = 305, 307
RUNNING, DONE, CANCELLED, FAILED = 4, 7, 8, 10
KEPT_MS = 300_000  # after its end


@dataclass
class Job:
    row: Row
    node: str
    role: str
    task: str
    volume: str = ""
    ended: int | None = None


class Jobs:
    def __init__(self, view: View) -> None:
        self._view = view
        self.by_id: dict[str, Job] = {}

    def follow(self) -> None:
        """Note what has begun, proceeded and ended in the simulator."""
        now, running = self._view.engine.now, {job.row.Id: job for job in self._running()}
        for identity, job in list(self.by_id.items()):
            if job.ended is None and identity not in running:
                job.row, job.ended = self._result(job), now
            elif job.ended is not None and now - job.ended > KEPT_MS:
                del self.by_id[identity]
        self.by_id |= running

    def rows(self, node: str) -> Rows:
        self.follow()
        return [job.row for job in self.by_id.values() if job.node == node]

    def _running(self) -> list[Job]:
        engine, jobs = self._view.engine, []
        for move in (move for move in engine.transfers.values() if move.running):
            row = self._row(move.role, MOVES_MACHINE, str(move.order), move.percent)
            jobs.append(Job(row, move.source, move.role, move.task))
        for key, move in engine.jobs.items():
            if move.work == storage_migration.WORK:
                role, percent = key.removeprefix("role/"), min(100 * (engine.now - move.began) // move.ms, 99)
                row = self._row(role, MOVES_DISKS, move.task, max(percent, 0))
                jobs.append(Job(row, move.node, role, move.task, move.volume))
        return jobs

    def _row(self, role: str, kind: int, mark: str, percent: int) -> Row:
        machine = self._view.state.find(VirtualMachine, role)
        identity = ids.guid("job", role, str(kind), mark).upper()
        return ROW["jobs"](identity, machine and ids.machine_id(machine).upper(), kind, RUNNING, percent, True, 0)

    def _result(self, job: Job) -> Row:
        machine, task = self._view.state.find(VirtualMachine, job.role), self._view.engine.tasks.get(job.task)
        if machine and (machine.owner != job.node if not job.volume else _is_moved(machine, job, task and task.phase)):
            return job.row._replace(JobState=DONE, PercentComplete=100)
        if (task and task.phase is Phase.CANCELLED) or (machine and machine.migration is MigrationState.CANCELLED):
            return job.row._replace(JobState=CANCELLED)
        text = "Fehler beim Vorgang." if self._view.is_german else "The operation failed."
        return job.row._replace(JobState=FAILED, ErrorCode=32768, ErrorDescription=text)


def _is_moved(machine: VirtualMachine, job: Job, phase: Phase | None) -> bool:
    if phase in (None, Phase.RUNNING):  # it is a part of other work
        return any(disk.volume == job.volume for disk in machine.disks)
    return phase is Phase.SUCCEEDED
