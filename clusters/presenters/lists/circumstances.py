"""What `assess` needs besides the state that a page shows, and the phase of the cluster that follows from it."""

from collections.abc import Sequence
from datetime import UTC, datetime

from django.db.models import QuerySet

from clusters.domain.incidents.circumstances import Circumstances, OpenProblem
from clusters.domain.incidents.conditions.lasting import has_all_nodes
from clusters.domain.incidents.conditions.power import PowerPhase, phase_of
from clusters.domain.incidents.incident import Identity
from clusters.domain.incidents.rules import IncidentLevel, family
from clusters.domain.items import Role
from clusters.domain.keys import Key
from clusters.incidents.contact import contact_problems
from clusters.incidents.margins import margin_now
from clusters.incidents.past_work import StoredRecords
from clusters.incidents.records import summary_of
from clusters.models import Cluster, Incident, Source
from clusters.models.query_internals import Prepared, rows
from clusters.presenters.current_state import cache_id, cached_until_change, moment_of, snapshot_of, state_of
from clusters.presenters.lists.role_counts import role_counts
from clusters.presenters.past_records import open_incidents, sources_then

NEVER = datetime.min.replace(tzinfo=UTC)


@cached_until_change
def sources_of(cluster: Cluster) -> list[Source]:
    moment = moment_of(cluster)
    return sources_then(cluster, moment) if moment else rows(Source, "cluster", cluster.pk)


@cached_until_change
def records_of(cluster: Cluster) -> StoredRecords:
    return StoredRecords(cluster.pk, snapshot_of(cluster), moment_of(cluster))


@cached_until_change
def open_rows(cluster: Cluster) -> Sequence[Incident]:
    """Return the open incidents, the oldest first."""
    return list(open_incidents(cluster, _incidents(cluster.pk))) if moment_of(cluster) else _open_now(cluster.pk)


def _incidents(cluster: int) -> QuerySet[Incident]:
    return Incident.objects.filter(cluster=cluster).order_by("pk")


_open_now = Prepared(lambda cluster: _incidents(cluster).filter(ended_at=None))


def identity_of(row: Incident) -> Identity:
    return family(row.rule), Key(row.kind, row.key)


def assessed_at(cluster: Cluster) -> datetime:
    """Return the time of the last change. Pages have no clock: when a time limit ends, an incident opens."""
    return snapshot_of(cluster).at or NEVER


@cached_until_change
def circumstances_of(cluster: Cluster) -> Circumstances:
    snapshot, counts = snapshot_of(cluster), role_counts(cluster)
    state = snapshot.state
    core = (role for identity in counts.core if (role := state.find(Role, identity)))
    present = (row for row in open_rows(cluster) if row.cause_ended_at is None)
    return Circumstances(
        records_of(cluster),
        reported=tuple(contact_problems(sources_of(cluster), snapshot, cluster.name)),
        open={identity_of(row): OpenProblem(IncidentLevel(row.highest_level), summary_of(row)) for row in present},
        margin=margin_now(cache_id(cluster), state) if has_all_nodes(state) else None,
        notable=(*core, *(counts.with_issues | counts.awaited).values()),
    )


@cached_until_change
def power_phase(cluster: Cluster) -> PowerPhase | None:
    return phase_of(state_of(cluster), circumstances_of(cluster), assessed_at(cluster))
