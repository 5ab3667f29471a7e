"""What the page of the ready-made rehearsals shows: the newest report, and what has happened since."""

from collections.abc import Iterator
from datetime import datetime

from django.utils.translation import gettext as _

from clustermgr.rehearsals.models import AcceptedLoss, DrillRun, NightlyDrill
from clustermgr.rehearsals.presenters.rows import Compared
from clustermgr.rehearsals.services import nights
from clustermgr.rehearsals.services import runs as rehearsal_runs
from clusters.domain.operations import Status
from clusters.models import Cluster, Operation
from clusters.presenters.words.names import Names
from clusters.presenters.words.sentences import sentence


def compare(row: DrillRun, names: Names) -> Compared | None:
    """Return the report of a run with what it is compared with; None if it has none."""
    if (report := rehearsal_runs.report_of(row)) is None:
        return None
    acceptances = {loss.key: _acceptance(loss) for loss in AcceptedLoss.objects.filter(cluster=row.cluster)}
    accepted = {key: outcome for key, outcome in rehearsal_runs.accepted_of(row.cluster).items() if key in acceptances}
    return Compared(report, rehearsal_runs.earlier_of(row), accepted, acceptances, names)


def done_since(row: DrillRun) -> set[tuple[str, str]]:
    """Return the action and the object of each operation that has succeeded since the run was requested."""
    later = Operation.objects.filter(cluster=row.cluster, status=Status.SUCCEEDED, ended_at__gt=row.requested_at)
    return set(later.values_list("action", "subject"))


def warnings(cluster: Cluster, nightly: NightlyDrill | None, now: datetime) -> Iterator[str]:
    """Yield why the newest report is older than it should be, or why there is none."""
    last = DrillRun.objects.filter(cluster=cluster, ended_at__isnull=False).first()
    if last and (error := rehearsal_runs.error_of(last)):
        first = _("The nightly rehearsals could not run.") if last.is_nightly else _("The last run has no result.")
        yield f"{first} {sentence(error)}"
    if nightly and nights.is_late(nightly, now):
        yield _("The rehearsals of last night have not run. They follow when the console controls clusters again.")


def _acceptance(loss: AcceptedLoss) -> str:
    by = _("Accepted by %(user)s") % {"user": loss.accepted_by_name}
    return f"{by}: {loss.reason}" if loss.reason else by
