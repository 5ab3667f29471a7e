"""The planned work of a new demo: a monthly patching schedule, whose first window is some days ahead."""

from datetime import date, datetime, timedelta
from zoneinfo import ZoneInfo

from django.contrib.auth.models import User

from clustermgr.maintenance.domain.patching.impacts import planned_impact, with_impact
from clustermgr.maintenance.domain.patching.repetition import NUMBERED, Repetition, Weekday, WeekOfMonth
from clustermgr.maintenance.domain.patching.run import NodeWork, Run
from clustermgr.maintenance.domain.patching.schedule import PatchingRoutine
from clustermgr.maintenance.services import schedules
from clusters.ledger import snapshots
from clusters.models import Cluster

UNDISTURBED = timedelta(days=2)
NODE_MINUTES = 45
REASON = "Example of a patching schedule"


def add_schedule(cluster: Cluster, owner: User, now: datetime) -> None:
    """Store the schedule. Its runs need an account, in whose name they start."""
    state = snapshots.current(cluster.pk).state
    nodes = tuple(NodeWork(node.id) for node in state.nodes())
    run = Run(nodes, now, restarts=True, unattended=True, live_migrates_all=True)
    repetition = repetition_from(now.astimezone(ZoneInfo(cluster.time_zone)).date())
    routine = PatchingRoutine(with_impact(run, planned_impact(run, state)), repetition, NODE_MINUTES)
    # Otherwise, trying out approvals would open an incident about this example.
    schedules.save(cluster, routine, owner, REASON, now, is_approved=True)


def repetition_from(today: date) -> Repetition:
    """Return the Saturday night of each month that comes first after the `UNDISTURBED` days."""
    candidates = (Repetition(week, Weekday.SATURDAY, "22:00", "06:00") for week in (*NUMBERED, WeekOfMonth.LAST))
    return min(candidates, key=lambda repetition: repetition.day_after(today + UNDISTURBED))
