"""The workers of patching runs, their schedules and validation runs."""

from clustermgr.maintenance.models import PatchingRun, PatchingSchedule, ValidationRun
from clustermgr.maintenance.services import patching, scheduled_runs, validation
from clusters.workers.runs import RunWorker


def patching_worker() -> RunWorker[PatchingRun]:
    """Return the worker for patching runs. What was stored before says nothing about the present state."""
    return RunWorker(PatchingRun, patching.step, pause_seconds=2.0, needs_response=True)


def schedule_worker(process: str = "") -> RunWorker[PatchingSchedule]:
    """Return the worker that starts the runs of schedules."""
    return RunWorker(PatchingSchedule, scheduled_runs.step, pause_seconds=15.0, needs_response=True, process=process)


def validation_worker(process: str = "") -> RunWorker[ValidationRun]:
    """Return the worker for validation runs. What was stored before says nothing about the present state."""
    return RunWorker(ValidationRun, validation.step, pause_seconds=1.0, needs_response=True, process=process)
