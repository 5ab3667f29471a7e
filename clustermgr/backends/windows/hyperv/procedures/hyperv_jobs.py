"""The jobs with which Hyper-V moves and merges the disks of one machine."""

from collections.abc import Collection

from clustermgr.backends.windows.acting.checks import View
from clustermgr.backends.windows.hyperv.notes import RUNNING
from clustermgr.backends.windows.state.records import Record


def jobs_of(view: View, uuid: str, types: Collection[int] = ()) -> list[Record]:
    """Return the jobs of a machine; with `types`, only these. A job stays for five minutes after its end."""
    rows = (row for row in view.records("jobs") if row.guid("VMId") == uuid)
    return [row for row in rows if not types or row.code("JobType") in types]


def is_running(job: Record) -> bool:
    return job.code("JobState") in RUNNING


def has_jobs_table(view: View) -> bool:
    return any(answer.is_complete("jobs") for answer in view.answers)
