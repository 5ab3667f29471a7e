"""The progress of repairs and other storage jobs."""

from dataclasses import dataclass
from datetime import datetime
from itertools import takewhile
from math import ceil

from django.utils.translation import gettext as _

from clusters.domain import codec
from clusters.domain.pools.estimates import MIN_STEPS, estimated_end
from clusters.domain.pools.items import PoolVirtualDisk, StorageJob
from clusters.domain.pools.states import StorageJobState, StorageStatus
from clusters.models import Change, Cluster
from clusters.presenters.current_state import snapshot_of
from clusters.presenters.past_records import happened
from clusters.presenters.pools import labels
from clusters.presenters.words import values

MEGABYTE = 1024 * 1024
RECENT_CHANGES = 10  # of a virtual disk, in which the end of its repair is sought


@dataclass(frozen=True, slots=True)
class RepairLine:
    """The content of `clusters/pools/repair.html`."""

    name: str
    virtual_disk: str
    percent: int | None
    text: str
    ends_at: datetime | None


def present_repair(cluster: Cluster, job: StorageJob) -> RepairLine:
    left = job.bytes_left
    percent = 100 * (job.bytes_total - left) // job.bytes_total if job.bytes_total and left is not None else None
    is_running = job.state is StorageJobState.RUNNING
    parts = [values.percentage(percent) if is_running and percent is not None else values.word(labels.JOBS, job.state)]
    if left:
        parts.append(_("%(size)s left") % {"size": values.size(ceil(left / MEGABYTE))})
    return RepairLine(
        job.name, job.virtual_disk, percent, " · ".join(parts), _end(cluster, job) if is_running else None
    )


def finished_at(cluster: Cluster, volume: PoolVirtualDisk) -> datetime | None:
    """Return when the virtual disk was first seen healthy after a repair, if it has stayed so."""
    healthy_at = None
    for at, earlier in _last_values(cluster, volume, RECENT_CHANGES):
        if not earlier.is_healthy:
            return healthy_at if StorageStatus.IN_SERVICE in earlier.status else None
        healthy_at = at
    return None


def _last_values[Changing: (StorageJob, PoolVirtualDisk)](
    cluster: Cluster, item: Changing, count: int
) -> list[tuple[datetime, Changing]]:
    """Return the values with their times, the newest first."""
    changes = Change.objects.filter(happened(cluster), cluster=cluster, kind=item.kind, key=item.id).order_by("-seq")
    own = takewhile(lambda change: change.after, changes[:count])  # an earlier object may have had its id
    return [(change.at, codec.decode_as(type(item), change.after)) for change in own]


def _end(cluster: Cluster, job: StorageJob) -> datetime | None:
    end = estimated_end(_last_values(cluster, job, MIN_STEPS + 1)[::-1])
    now = snapshot_of(cluster).at
    return end if end and now and end > now else None
