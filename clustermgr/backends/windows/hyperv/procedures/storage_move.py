"""Follows one move of files to its end. Hyper-V continues it when the connection is lost."""

from collections.abc import Callable, Sequence
from functools import partial

from clustermgr.backends.windows.acting.calls import Call, WsfcKind, pipeline, step
from clustermgr.backends.windows.acting.checks import Check, View, existing, read_on
from clustermgr.backends.windows.acting.endings import Cancelled, Failed, Unknown
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.hyperv.notes import DISK_MOVES
from clustermgr.backends.windows.hyperv.procedures import volume_files
from clustermgr.backends.windows.hyperv.procedures.backup_gate import BackupRuns, backup_gate
from clustermgr.backends.windows.hyperv.procedures.file_gate import Needed, Unproven, file_gate
from clustermgr.backends.windows.hyperv.procedures.hyperv_jobs import has_jobs_table, is_running, jobs_of
from clustermgr.backends.windows.hyperv.procedures.machine_reads import read_once
from clustermgr.backends.windows.hyperv.procedures.placed_machines import exact
from clustermgr.backends.windows.hyperv.procedures.storage_plan import StoragePlan
from clustermgr.backends.windows.reads import Part, Read
from clustermgr.backends.windows.state.records import Record, safe_text
from clusters.domain.items import Node, Role
from clusters.domain.messages import NOTHING, Message, say, to_parameter
from clusters.domain.state import State
from clusters.domain.states import RoleState
from clusters.domain.values.node_states import IN_SERVICE
from vms.domain.items import Power, VirtualMachine
from vms.domain.windows import windows_paths as paths

MOVE_SECONDS = 24 * 3600.0
PREPARATIONS = range(300, 305)  # values of JobType
CANCELLED = (8, 9)  # values of JobState
MOVED = "moved"
STAYED = "stayed"
Progress = Callable[[float], None]


class StorageMoveSteps:
    """One call of Move-VMStorage. `machine` is as it was before, and `former` are the jobs that it had then."""

    def __init__(
        self, run: Run, machine: VirtualMachine, plan: StoragePlan, former: Sequence[str], report: Progress
    ) -> None:
        self._run = run
        self._machine = machine
        self._plan = plan
        self._former = former
        self._report = report

    async def carry_out(self) -> None:
        """Raises Failed, Cancelled or Unknown. Only the paths of the files say whether the move has succeeded."""
        run = self._run
        role = self._machine.id
        self._report(0.0)
        async with run.cancellable(self._cancel):
            refusal = await run.step(f"{role}: call", self._call)
            state, reason = await run.wait(f"{role}: job", Check(self._end_of_job, [role], self._job_reads))
        find_outcome = partial(self._outcome, refusal, had_job=bool(state))
        outcome = await run.wait(f"{role}: paths", Check(find_outcome, [role], self._machine_reads))
        if outcome == MOVED:
            return
        if state in CANCELLED:
            message = say("cancelled-by-user")
        elif existing(run.state, Role, role).owner != self._machine.owner:
            message = say("storage-move-interrupted")
        else:
            failure = say("hyperv-job-disk-move-failed", reason=reason) if reason else NOTHING
            message = failure or refusal or say("windows-call-without-effect")
        if left := await self._delete_copies():
            message = say("hyperv-copies-left", files=",".join(map(safe_text, left)), why=to_parameter([message]))
        raise Cancelled(message) if state in CANCELLED else Failed(message)

    async def _call(self) -> Message:
        """Send the call, and return why it has failed. The move may have succeeded nevertheless."""
        run = self._run
        machine = self._machine
        steps = pipeline(WsfcKind.MACHINE, machine.uuid, "Move-VMStorage", **self._plan.parameters, Confirm=False)
        # A disk to which a machine is writing cannot be a parent.
        may_be_parent = machine.power is not Power.RUNNING or len(self._plan.sources) > len(self._plan.drives)
        gate = file_gate(run, self._plan.sources, machine, parents_of_roles=may_be_parent)
        gate = backup_gate(run, machine.id, after=gate if self._plan.sources else None)
        call = Call(steps, node=machine.owner, once=True, limit_s=MOVE_SECONDS, gate=gate)
        begun = Check(self._has_begun, [machine.id], lambda state: self._job_reads(state) + self._machine_reads(state))
        try:
            async with run.following(Check(self._show_progress, reads=self._job_reads)):
                await run.send(f"{machine.id}: move", call, begun)
        except BackupRuns, Needed, Unproven:
            raise  # nothing was sent
        except (Failed, Unknown) as ended:
            return ended.message
        return NOTHING

    async def _cancel(self) -> None:
        run = self._run
        role = self._machine.id
        job = await run.wait(f"{role}: job to cancel", Check(self._job_id, reads=self._job_reads))
        await run.send(f"{role}: cancel", Call((step("Stop-WsfcJob", Id=job),), node=self._machine.owner))

    async def _delete_copies(self) -> Sequence[str]:
        """Delete what a failed move has left at its destination, which had no such files. Return what stays."""
        run = self._run
        role = self._machine.id
        left = self._plan.copies
        try:
            left = await run.step(f"{role}: copies", self._unused_copies)
            if left:
                await volume_files.delete_files(run, f"{role}: delete copies", *left)
        except Failed, Unknown:
            return left
        return ()

    async def _unused_copies(self) -> list[str]:
        run = self._run
        copies = self._plan.copies
        files = volume_files.present(copies, await volume_files.files_in(run, *map(paths.folder_of, copies)))
        if not files:
            return []
        now = await read_once(run, f"{self._machine.id}: after", self._machine.id, "files")
        used = {paths.compared(exact(row, "Path")) for row in now.tables["files"]}
        return [path for path in files if paths.compared(path) not in used]

    def _job(self, view: View) -> Record | None:
        jobs = jobs_of(view, self._machine.uuid, DISK_MOVES)
        return next((job for job in jobs if exact(job, "Id") not in self._former), None)

    def _job_id(self, view: View) -> str | None:
        return exact(job, "Id") if (job := self._job(view)) else None

    def _may_be_working(self, view: View) -> bool:
        """Hyper-V does not always say to which machine a job belongs."""
        jobs = (*jobs_of(view, self._machine.uuid, (*PREPARATIONS, *DISK_MOVES)), *jobs_of(view, "", DISK_MOVES))
        return any(map(is_running, jobs))

    def _show_progress(self, view: View) -> None:
        if (job := self._job(view)) and is_running(job):
            self._report(job.number_or("PercentComplete", 0, 100) / 100)

    def _has_begun(self, view: View) -> bool:
        is_working = self._job(view) is not None or self._may_be_working(view)
        return is_working or self._has_arrived(view) or not self._job_reads(view.state)

    def _end_of_job(self, view: View) -> tuple[int, str] | None:
        """Return the state and the error of the job. A job ends with its node."""
        self._show_progress(view)
        job = self._job(view)
        if self._job_reads(view.state) and (not has_jobs_table(view) or self._may_be_working(view)):
            return None
        return (job.code("JobState"), job.text("ErrorDescription", 1000)) if job else (0, "")

    def _outcome(self, refusal: Message, view: View, *, had_job: bool) -> str:
        if self._has_arrived(view):
            return MOVED
        if any(answer.is_complete("drives") and answer.is_complete("hardware") for answer in view.answers):
            is_over = had_job or view.item(Role, self._machine.id).owner != self._machine.owner
            return STAYED if refusal or (view.expect(is_over) and view.is_late) else ""
        role = view.item(Role, self._machine.id)
        if view.is_late and role.state is not RoleState.PENDING and _is_in_service(view.state, role.owner):
            raise Unknown(say("windows-result-unread", why=to_parameter([say("machine-read-incomplete")])))
        return ""

    def _has_arrived(self, view: View) -> bool:
        plan = self._plan
        files = {row.text("Id"): exact(row, "Path") for row in view.records("drives")}
        home = next((exact(row, "Path") for row in view.records("hardware")), "")
        moved = (*(files.get(drive, "") for drive in plan.drives), *([home] if plan.moves_configuration else ()))
        return all(paths.is_in(path, plan.root) for path in moved)

    def _job_reads(self, state: State) -> list[Read]:
        """Return none if the node has failed, or has lost the machine."""
        node = self._machine.owner
        role = state.find(Role, self._machine.id)
        is_there = _is_in_service(state, node) and role is not None and role.owner == node
        return [read_on(state, node, Part.JOBS)] if is_there else []

    def _machine_reads(self, state: State) -> list[Read]:
        """Return none while the machine fails over."""
        role = existing(state, Role, self._machine.id)
        is_readable = _is_in_service(state, role.owner) and role.state is not RoleState.PENDING
        return [read_on(state, role.owner, Part.MACHINE, self._machine.uuid)] if is_readable else []


def _is_in_service(state: State, node: str) -> bool:
    return (found := state.find(Node, node)) is not None and found.state in IN_SERVICE
