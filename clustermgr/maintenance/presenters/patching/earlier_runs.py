"""What ended patching runs tell about the next one: when each node was patched, and how long a node takes."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime, timedelta
from statistics import median

from clustermgr.maintenance.domain.patching.run import Run
from clustermgr.maintenance.domain.patching.stages import IN_WORK, PatchingStage
from clustermgr.maintenance.models import PatchingRun
from clustermgr.maintenance.services.patching import run_of
from clusters.models import Cluster

MAX_RUNS = 30


@dataclass(frozen=True, slots=True)
class EarlierPatching:
    """`patched_at`: by node, when it was patched last. `usual`: the median time of a node in the last run that patched
    any, or None."""

    patched_at: Mapping[str, datetime]
    usual: timedelta | None


def earlier_patching(cluster: Cluster) -> EarlierPatching:
    """Return what the last runs of the cluster did."""
    patched_at: dict[str, datetime] = {}
    usual = None
    for row in PatchingRun.objects.filter(cluster=cluster, ended_at__isnull=False)[:MAX_RUNS]:
        run = run_of(row)
        usual = usual or usual_time(run)
        for work in run.nodes:
            if work.was_patched and work.since:
                patched_at.setdefault(work.node, work.since)
    return EarlierPatching(patched_at, usual)


def usual_time(run: Run) -> timedelta | None:
    """Return the median time from the drain of a node until its roles were back, or None if no node is patched.

    A node that found no updates says nothing about the others.
    """
    patched = (work for work in run.nodes if work.was_patched and (work.updates or not work.installations))
    spans = [work.reached[-1].at - work.reached[0].at for work in patched]
    return timedelta(seconds=median(span.total_seconds() for span in spans)) if spans else None


def time_left(run: Run) -> timedelta | None:
    """Return how much longer the run takes if the other nodes take as long as the patched ones, or None.

    The time counts from the last step of a node, because parts of pages do not depend on the present time.
    """
    usual = usual_time(run)
    begun = [work.reached[0].at for work in run.nodes if work.stage in IN_WORK]
    if usual is None or run.paused or run.stopping or not begun:
        return None
    now = max(reached.at for work in run.nodes for reached in work.reached)
    waiting = sum(work.stage is PatchingStage.WAITING for work in run.nodes)
    rest = [max(usual - (now - at), timedelta(0)) for at in begun]
    return usual * -(-waiting // run.at_once) + max(rest, default=timedelta(0))
