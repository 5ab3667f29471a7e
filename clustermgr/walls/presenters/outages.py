"""The latest outage, for the chart at the foot of a wall: how many roles were down, from moment to moment."""

import json
from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from itertools import accumulate

from clustermgr.walls.presenters.settings import WallSettings
from clusters.domain.incidents.incident import SETTLED, UNOBSERVED, IncidentOutcome
from clusters.incidents.records import without_roles
from clusters.models import Cluster, Incident
from clusters.presenters.lists.causes import open_causes
from clusters.presenters.lists.clocks import wall_time
from clusters.presenters.lists.down import failure_title

CANDIDATES = 3
"""An incident also changes when its node returns, so the last one to change need not have the last outage."""
MAX_STEPS = 120


@dataclass(frozen=True, slots=True)
class Outage:
    """`steps` are times of the console, each with the number of roles that were down from then on."""

    cluster: Cluster
    row: Incident
    steps: Sequence[tuple[datetime, int]]


def last_outage(clusters: Sequence[Cluster]) -> Outage | None:
    """Return the worst outage that lasts, or else the one that has ended last."""
    lasting = [(cause, cluster) for cluster in clusters for cause in open_causes(cluster) if cause.down]
    if lasting:
        cause, cluster = min(lasting, key=lambda found: found[0].rank)
        outage = _outage(cluster, max(cause.rows, key=lambda row: len(row.roles)))
        return outage and _with_preempted(outage, len(cause.down))
    by_id = {cluster.pk: cluster for cluster in clusters}
    rows = Incident.objects.filter(cluster__in=by_id).exclude(roles=[]).order_by("-changed_at")
    found = (_stored(by_id[cluster], number) for cluster, number in rows.values_list("cluster", "pk")[:CANDIDATES])
    return max(filter(None, found), key=lambda outage: outage.steps[-1][0], default=None)


def present_outage(clusters: Sequence[Cluster], settings: WallSettings) -> str:
    """Return the chart as JSON for `chart.js`, which shows it until ten minutes after its end; "" without one."""
    outage = last_outage(clusters)
    if outage is None or outage.row.summary.get("code") == UNOBSERVED:
        return ""
    incident, acknowledged_at = without_roles(outage.row), outage.row.acknowledged_at
    incident = replace(incident, name=settings.names(outage.cluster).of_subject(incident.subject, incident.name))
    steps = [*outage.steps[: -1 : len(outage.steps) // MAX_STEPS + 1], outage.steps[-1]]
    chart = {
        "title": failure_title(incident),
        "steps": [(int(at.timestamp()), count) for at, count in steps],
        "isKnown": all(role["state"] != IncidentOutcome.UNKNOWN for role in outage.row.roles),
        "acknowledged": acknowledged_at and int(acknowledged_at.timestamp()),
    }
    return json.dumps(chart)


def _with_preempted(outage: Outage, down: int) -> Outage:
    """The incident does not list the roles that have made room for its own. They are down from the failover on."""
    more = max(down - outage.steps[-1][1], 0)
    return replace(outage, steps=[(at, count + more) for at, count in outage.steps])


def _stored(cluster: Cluster, number: int) -> Outage | None:
    row = Incident.objects.filter(pk=number).first()
    return _outage(cluster, row) if row else None


def _outage(cluster: Cluster, row: Incident) -> Outage | None:
    changes = Counter[datetime]()
    for role in (role for role in row.roles if role["state"] != IncidentOutcome.UNKNOWN):
        stopped_at = datetime.fromisoformat(role["stopped_at"]) if role.get("stopped_at") else row.began_at
        changes[stopped_at] += 1
        if role["state"] in SETTLED:
            changes[max(datetime.fromisoformat(role["since"]), stopped_at)] -= 1
    times = sorted(changes)
    counts = accumulate(changes[at] for at in times)
    steps = [(wall_time(cluster, at), count) for at, count in zip(times, counts, strict=True)]
    return Outage(cluster, row, steps) if steps else None
