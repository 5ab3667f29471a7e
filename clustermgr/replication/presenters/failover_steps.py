"""The steps of a real failover, for paper and for the API."""

from collections import defaultdict
from collections.abc import Iterator, Mapping, Sequence
from dataclasses import dataclass

from django.utils.translation import gettext as _

from clustermgr.replication.domain.pairs import Side, should_run
from clustermgr.replication.domain.starts import Start, Takeover
from clustermgr.replication.presenters import failover_commands
from clustermgr.replication.presenters.lines import place_names
from clustermgr.replication.presenters.takeovers import ShownTakeover, present_takeover
from clustermgr.replication.services.survey import Survey
from clustermgr.replication.words.failover_steps import STEPS
from clusters.domain.items import Node
from clusters.domain.values.replication import ReplicationState
from clusters.presenters.current_state import state_of
from vms.domain.replicas.rules import INCOMPLETE

PLANNED = ("check", "shut-down", "send", "planned-fail-over", "reverse", "planned-start")
UNPLANNED = ("isolate", "fail-over", "start", "complete", "protect")
ON_PRIMARY = ("shut-down", "send", "isolate")


@dataclass(frozen=True, slots=True)
class FailoverStep:
    name: str
    title: str
    text: str
    place: str
    commands: str


@dataclass(frozen=True, slots=True)
class FailoverSheet:
    """The steps between two places. There are none if every machine is left out."""

    id: str
    primary: str
    replica: str
    checks: ShownTakeover
    warnings: Sequence[str]
    preparation: str
    planned: Sequence[FailoverStep]
    unplanned: Sequence[FailoverStep]


def failover_sheets(survey: Survey, takeover: Takeover) -> list[FailoverSheet]:
    """Return a sheet for each other server, so that the loss of one site never fails over the machines of another."""
    by_places = defaultdict[tuple[str, str], list[Start]](list)
    for start in takeover.starts:
        by_places[place_names(survey, start.pair)].append(start)
    return [
        _sheet(survey, Takeover(takeover.primary, takeover.replica, tuple(starts)), *places)
        for places, starts in by_places.items()
    ]


def _sheet(survey: Survey, takeover: Takeover, primary: str, replica: str) -> FailoverSheet:
    pair = takeover.starts[0].pair
    nodes = state_of(survey.clusters[takeover.replica]).all(Node) if takeover.replica else ()
    node_names = {node.id: node.name for node in nodes}
    lines = [_line(start, node_names) for start in takeover.starts if _can_fail_over(start)]
    preparation = failover_commands.preparation(_own_name(survey, pair.primary), _own_name(survey, pair.replica), lines)
    planned, unplanned = (
        [_step(name, primary if name in ON_PRIMARY else replica) for name in names if lines]
        for names in (PLANNED, UNPLANNED)
    )
    return FailoverSheet(
        pair.id, primary, replica, present_takeover(survey, takeover), list(_warnings(takeover)),
        preparation if lines else "", planned, unplanned,
    )  # fmt: skip


def _step(name: str, place: str) -> FailoverStep:
    title, text = STEPS[name]
    return FailoverStep(name, str(title), str(text), place, failover_commands.COMMANDS.get(name, ""))


def _own_name(survey: Survey, side: Side | None) -> str | None:
    """Return the name that the cluster has in Windows, which can differ from that in the console."""
    return state_of(survey.clusters[side.cluster]).cluster.name if side else None


def _can_fail_over(start: Start) -> bool:
    side = start.pair.sides[-1]
    return bool(side.guid) and side.replication.state not in INCOMPLETE


def _should_start(start: Start) -> bool:
    primary = start.pair.primary
    return primary is None or should_run(primary.role) or primary.replication.state is ReplicationState.PREPARED


def _line(start: Start, node_names: Mapping[str, str]) -> str:
    node = node_names.get(start.node, "")
    return failover_commands.machine_line(start.pair.name, start.pair.sides[0].guid, node, starts=_should_start(start))


def _warnings(takeover: Takeover) -> Iterator[str]:
    if names := ", ".join(start.pair.name for start in takeover.starts if not _can_fail_over(start)):
        yield _("Left out, because the initial replication is not complete or the id is unknown: %(names)s.") % {
            "names": names
        }
    if names := ", ".join(start.pair.name for start in takeover.starts if not _should_start(start)):
        yield _("These machines are off now, and stay off unless you change Start in the list: %(names)s.") % {
            "names": names
        }
    if not (takeover.primary and takeover.replica):
        yield _("Only one side is known here. Check that all machines in the list have the same other side.")
        yield _("If the other side is a single server, do its steps in Hyper-V Manager.")
