"""Since when objects need attention."""

from collections.abc import Iterator
from datetime import datetime

from django.db.models import Max

from clusters.domain.incidents.rules import RuleCode
from clusters.domain.items import ClusterInfo, Item, Node, Role
from clusters.domain.keys import Key
from clusters.domain.states import DrainState
from clusters.domain.values.role_statuses import WARNING, role_severity
from clusters.models import Cluster, Transition
from clusters.presenters.current_state import cached_until_change, state_of
from clusters.presenters.lists.causes import open_causes
from clusters.presenters.lists.summary import summarize
from clusters.presenters.past_records import happened
from clusters.presenters.words import states


@cached_until_change
def issue_times(cluster: Cluster) -> dict[tuple[str, str], datetime]:
    """Return since when each object needs attention (cluster time), by kind and key. Some times are not known."""
    state = state_of(cluster)
    keys = [Key(issue.kind, issue.id) for issue in summarize(cluster).issues]
    fields = {(key.kind, key.id): _field(state.get(key)) for key in keys}
    times = dict(_incident_times(cluster, [issue for issue in fields if not fields[issue]]))
    if any(fields.values()):
        transitions = Transition.objects.filter(happened(cluster), cluster=cluster, key__in=[key.id for key in keys])
        changed = transitions.filter(what__in=set(fields.values())).order_by().values_list("kind", "key", "what")
        times |= {
            (kind, key): at for kind, key, what, at in changed.annotate(Max("at")) if fields.get((kind, key)) == what
        }
    return times


def _field(item: Item | None) -> str:
    """Return the field whose change made the object need attention; "" if it was something else."""
    match item:
        case ClusterInfo():
            return "" if item.has_quorum else "has_quorum"
        case Node():
            return "drain" if item.drain is DrainState.FAILED and states.node_word(item) == "drain-failed" else "state"
        case Role():
            return "status" if role_severity(item.status) >= WARNING else ""
        case _:
            return "state"


def _incident_times(cluster: Cluster, issues: list[tuple[str, str]]) -> Iterator[tuple[tuple[str, str], datetime]]:
    """Yield the beginnings of the open incidents of these objects, such as a setting that was changed outside."""
    for row in (row for cause in open_causes(cluster) for row in cause.rows):
        if (row.kind, row.key) in issues and row.rule != RuleCode.OPERATION_FAILED:
            yield (row.kind, row.key), row.began_at
