"""The latest outage, for the chart at the foot of a wall: how many roles were down, from moment to moment."""

import json
from collections import Counter
from collections.abc import Sequence
from copy import copy
from dataclasses import dataclass, replace
from datetime import UTC, datetime
from functools import cache, partial
from itertools import accumulate
from operator import attrgetter, itemgetter
from typing import NamedTuple

from clustermgr.walls.presenters.settings import WallSettings
from clusters.domain.incidents.incident import SETTLED, UNOBSERVED, IncidentOutcome
from clusters.incidents.records import without_roles
from clusters.models import Cluster, Incident
from clusters.presenters.board.names import WallNames
from clusters.presenters.incidents.repetitions import HARMFUL
from clusters.presenters.lists.causes import open_causes
from clusters.presenters.lists.clocks import wall_time
from clusters.presenters.words.incident_texts import incident_title

CANDIDATES = 3
"""An incident also changes when its node returns, so the last one to change need not have the last outage."""
MAX_STEPS = 120
MAX_CAUSES = 3  # that the chart names
NOT_ENDED = datetime.max.replace(tzinfo=UTC)


class Period(NamedTuple):
    """When a role was down. `role` has the ids of the cluster and of the role."""

    begin: datetime
    end: datetime
    role: tuple[int, str]


@dataclass(frozen=True, slots=True)
class Outage:
    """`steps` are times of the console, each with the number of roles that were down from then on.

    `causes` has the `row` and the other incidents of that time, each with the time when its first role stopped.
    """

    row: Incident
    steps: Sequence[tuple[datetime, int]]
    causes: Sequence[tuple[datetime, Incident]]


def last_outage(clusters: Sequence[Cluster]) -> Outage | None:
    """Return the worst outage that lasts, or else the one that has ended last, with those at the same time."""
    by_id = {cluster.pk: cluster for cluster in clusters}
    latest = Incident.objects.filter(HARMFUL, cluster__in=by_id).order_by("-changed_at")
    numbers = list(latest.values_list("pk", flat=True)[:CANDIDATES])
    lasting = sorted((one for cluster in clusters for one in open_causes(cluster) if one.down), key=attrgetter("rank"))
    open_rows = [max(cause.rows, key=lambda row: len(row.roles)) for cause in lasting]
    others = map(_last_harmful, Incident.objects.filter(pk__in=set(numbers) - {row.pk for row in open_rows}))
    periods = {row: found for row in (*open_rows, *others) if (found := _periods(by_id[row.cluster_id], row))}
    first = open_rows[0] if open_rows else max(periods, key=lambda row: _last_change(periods[row]), default=None)
    if first is None or first not in periods:
        return None
    together = [first, *(row for row in periods if row != first and _overlap(periods[row], periods[first]))]
    steps = _steps([period for row in together for period in periods[row]])
    outage = Outage(first, steps, [(min(periods[row]).begin, row) for row in together])
    down = {(cause.rows[0].cluster_id, role.id) for cause in lasting for role in cause.down}
    return _with_preempted(outage, len(down))


def present_outage(clusters: Sequence[Cluster], settings: WallSettings) -> str:
    """Return the chart as JSON for `chart.js`, which shows it until ten minutes after its end; "" without one."""
    outage = last_outage(clusters)
    if outage is None or outage.row.summary.get("code") == UNOBSERVED:
        return ""
    by_id, acknowledged_at = {cluster.pk: cluster for cluster in clusters}, outage.row.acknowledged_at
    leading, *others = outage.causes
    named = [leading, *sorted(others, key=itemgetter(0))][:MAX_CAUSES]
    steps = [*outage.steps[: -1 : len(outage.steps) // MAX_STEPS + 1], outage.steps[-1]]
    chart = {
        "causes": [(int(at.timestamp()), _title(row, settings.names(by_id[row.cluster_id]))) for at, row in named],
        "steps": [(int(at.timestamp()), count) for at, count in steps],
        "isKnown": all(role["state"] != IncidentOutcome.UNKNOWN for role in outage.row.roles),
        "acknowledged": acknowledged_at and int(acknowledged_at.timestamp()),
    }
    return json.dumps(chart)


def _title(row: Incident, names: WallNames) -> str:
    incident = without_roles(row)
    return incident_title(replace(incident, name=names.of_subject(incident.subject, incident.name)))


def _last_harmful(row: Incident) -> Incident:
    """A node that fails again is usually still empty. Its earlier failure is the outage then."""
    failure = next((failure for failure in reversed(row.earlier) if failure.get("roles")), None)
    if row.roles or failure is None:
        return row
    earlier = copy(row)
    earlier.roles, earlier.summary, earlier.acknowledged_at = failure["roles"], failure["summary"], None
    earlier.began_at = datetime.fromisoformat(failure["began_at"])
    return earlier


def _with_preempted(outage: Outage, down: int) -> Outage:
    """The incident does not list the roles that have made room for its own. They are down from the failover on."""
    more = max(down - outage.steps[-1][1], 0)
    return replace(outage, steps=[(at, count + more) for at, count in outage.steps])


def _periods(cluster: Cluster, row: Incident) -> list[Period]:
    console_time = cache(partial(wall_time, cluster))
    periods = []
    workloads = (role for role in row.roles if role.get("is_workload", True))
    interruptions = (one for role in workloads for one in (*role.get("former", ()), role))
    for role in (role for role in interruptions if role["state"] != IncidentOutcome.UNKNOWN):
        stopped_at = datetime.fromisoformat(role["stopped_at"]) if role.get("stopped_at") else row.began_at
        end = NOT_ENDED
        if role["state"] in SETTLED:
            end = console_time(max(datetime.fromisoformat(role["since"]), stopped_at))
        periods.append(Period(console_time(stopped_at), end, (cluster.pk, role["id"])))
    return periods


def _last_change(periods: Sequence[Period]) -> datetime:
    return max(period.begin if period.end == NOT_ENDED else period.end for period in periods)


def _overlap(some: Sequence[Period], others: Sequence[Period]) -> bool:
    begin = max(min(period.begin for period in periods) for periods in (some, others))
    end = min(max(period.end for period in periods) for periods in (some, others))
    return begin <= end


def _steps(periods: Sequence[Period]) -> list[tuple[datetime, int]]:
    """A role that several failures have interrupted counts once."""
    changes = Counter[datetime]()
    counted_until: dict[tuple[int, str], datetime] = {}
    for period in sorted(periods):
        begin = max(period.begin, counted_until.get(period.role, period.begin))
        counted_until[period.role] = end = max(begin, period.end)
        changes[begin] += 1
        changes[end] -= 1
    times = sorted(changes.keys() - {NOT_ENDED})
    return list(zip(times, accumulate(changes[at] for at in times), strict=True))
