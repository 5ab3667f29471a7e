"""Remarks and warnings about a machine: its shielding, its manager, and the jobs of Hyper-V that work on it."""

from clustermgr.backends.windows.hyperv.moves import EVERY_SECONDS
from clustermgr.backends.windows.hyperv.vmm import MANAGED, is_vmm_role, marks_in
from clustermgr.backends.windows.reads import Part
from clustermgr.backends.windows.state.answers import Rows, TableAnswer
from clustermgr.backends.windows.state.facts import Facts
from clustermgr.backends.windows.state.records import UNLIMITED, Record
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.values.item_copies import updated
from vms.domain.items import VirtualMachine

RUNNING = range(2, 7)
FAILED = 10
MERGES = (5, 50)
EXPORT = 62
DISK_MOVES = (306, 307)
KEPT_SECONDS = 300.0  # Hyper-V keeps a job for so long after its end
OF_JOBS = "hyperv-job-"
SHIELDED = "hyperv-shielded"


class Jobs:
    """The jobs on each node."""

    def __init__(self, facts: Facts) -> None:
        self._facts = facts
        self._hosts: dict[str, dict[str, Rows]] = {}
        self._unconfirmed: set[str] = set()  # machines with jobs that were seen before their node was read

    def take(self, answer: TableAnswer) -> set[str]:
        """Keep the jobs of a node, and return the machines that have or had one there."""
        tables = self._hosts.setdefault(answer.host, {})
        before = tables["jobs"].records if tables else []
        answer.keep_newer(tables, "jobs")
        self.plan(answer.host, EVERY_SECONDS)
        unconfirmed = self._unconfirmed
        self._unconfirmed = set()
        return unconfirmed | {row.guid("VMId") for row in (*before, *answer.records("jobs"))}

    def plan(self, host: str, after_s: float) -> None:
        """Plan to read the jobs of a node again while one runs, and once more when a failed one has gone."""
        states = {row.code("JobState") for row in self._rows(host) or ()}
        if not states.isdisjoint(RUNNING) or FAILED in states:
            is_running = not states.isdisjoint(RUNNING)
            self._facts.plan_on(self._facts.node_id(host), Part.JOBS, after_s if is_running else KEPT_SECONDS)

    def with_jobs(self, machine: VirtualMachine) -> VirtualMachine:
        """Return the machine with notes about its jobs."""
        facts = self._facts
        rows = self._rows(facts.host_of(machine.owner)) if facts.is_in_service(machine.owner) else []
        if rows is None:
            if any(note.code.startswith(OF_JOBS) for note in machine.remarks + machine.warnings):
                self._unconfirmed.add(machine.uuid)
                facts.plan_on(machine.owner, Part.JOBS, EVERY_SECONDS)
            return machine
        own = [row for row in rows if row.guid("VMId") == machine.uuid]
        running = (_progress(row) for row in own if row.code("JobState") in RUNNING)
        failed = (_failure(row) for row in own if row.code("JobState") == FAILED and _progress(row))
        return with_notes(machine, OF_JOBS, tuple(filter(None, running)), tuple(failed))

    def _rows(self, host: str) -> list[Record] | None:
        rows = self._hosts.get(host, {}).get("jobs")
        return rows.records if rows else None


def work_of(machine: VirtualMachine) -> Message:
    """Return the job that runs for the machine, or NOTHING."""
    return next((remark for remark in machine.remarks if remark.code.startswith(OF_JOBS)), NOTHING)


def with_shielding(machine: VirtualMachine, options: Record) -> VirtualMachine:
    return with_notes(machine, SHIELDED, (say("hyperv-shielded"),) if options.is_on("Shielded") else (), ())


def with_manager(machine: VirtualMachine, role_name: str, summary: Record | None) -> VirtualMachine:
    """Return the machine with the remark that says who manages it."""
    was_managed = MANAGED in machine.remarks
    is_managed = is_vmm_role(role_name) or (bool(marks_in([summary])) if summary else was_managed)
    if is_managed == was_managed:
        return machine
    return with_notes(machine, MANAGED.code, (MANAGED,) if is_managed else (), ())


def with_notes(
    machine: VirtualMachine, subject: str, remarks: tuple[Message, ...], warnings: tuple[Message, ...]
) -> VirtualMachine:
    """Return the machine with these notes instead of those whose codes begin with `subject`."""
    if not (remarks or warnings or machine.remarks or machine.warnings):
        return machine

    def merged(old: tuple[Message, ...], new: tuple[Message, ...]) -> tuple[Message, ...]:
        notes = {*(note for note in old if not note.code.startswith(subject)), *new}
        return tuple(sorted(notes, key=lambda note: (note.code, note.params)))

    return updated(machine, remarks=merged(machine.remarks, remarks), warnings=merged(machine.warnings, warnings))


def _progress(job: Record) -> Message:
    """Return what the job does. Those of live migrations are left out, because the machine shows its migration."""
    kind = job.code("JobType")
    percent = job.number_or("PercentComplete", 0, 100)
    if kind in MERGES:
        return say("hyperv-job-merging", percent=percent)
    if kind in DISK_MOVES:
        return say("hyperv-job-moving-disks", percent=percent)
    return say("hyperv-job-exporting", percent=percent) if kind == EXPORT else NOTHING


def _failure(job: Record) -> Message:
    reason = job.text("ErrorDescription", 1000) or str(job.number_or("ErrorCode", 0, UNLIMITED))
    if job.code("JobType") in MERGES:
        return say("hyperv-job-merge-failed", reason=reason)
    if job.code("JobType") in DISK_MOVES:
        return say("hyperv-job-disk-move-failed", reason=reason)
    return say("hyperv-job-export-failed", reason=reason)
