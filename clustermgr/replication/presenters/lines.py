"""One machine with its replica, as a line of the page."""

from collections.abc import Iterator
from dataclasses import dataclass
from datetime import datetime

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy

from clustermgr.replication.domain.pairs import Pair
from clustermgr.replication.services.survey import Replicated, Survey
from clusters.domain.values.replication import ReplicationHealth, ReplicationState
from clusters.presenters.words.durations import duration
from clusters.presenters.words.replication import MODES, STATES
from clusters.presenters.words.states import Entry, StateMark, mark
from clusters.presenters.words.values import word
from clusters.presenters.words.verdicts import VerdictText, verdict_text
from vms.words.replicas import RESULTS

HEALTH: dict[str, Entry] = {
    ReplicationHealth.NORMAL: ("running", "calm", lazy("Normal")),
    ReplicationHealth.WARNING: ("warn", "warn", lazy("Warning")),
    ReplicationHealth.CRITICAL: ("crit", "crit", lazy("Critical")),
    ReplicationHealth.UNKNOWN: ("unknown", "unk", lazy("Unknown")),
}


@dataclass(frozen=True, slots=True)
class ReplicaLine:
    """`copied_at` is by the console's clock, so that browsers can count the age."""

    id: str
    name: str
    health: StateMark
    copied_at: datetime | None
    is_age_read: bool
    interval: str
    primary: str
    replica: str
    start: VerdictText
    tested_at: datetime | None
    test: StateMark
    information: str


def present_line(survey: Survey, line: Replicated) -> ReplicaLine:
    pair, freshness = line.pair, line.freshness
    primary, replica = place_names(survey, pair)
    return ReplicaLine(
        id=pair.id,
        name=pair.name,
        health=mark(HEALTH, freshness.health),
        copied_at=None if freshness.age is None else survey.at - freshness.age,
        is_age_read=freshness.is_read,
        interval=duration(freshness.interval_s) if freshness.interval_s else _("Unknown"),
        primary=primary,
        replica=replica,
        start=verdict_text(line.start.verdict, survey.names[pair.sides[-1].cluster]),
        tested_at=line.last_test.ended_at if line.last_test and not pair.sides[-1].replication.test else None,
        test=_test_mark(line),
        information=" · ".join(dict.fromkeys(_information(survey, line))),
    )


def place_names(survey: Survey, pair: Pair) -> tuple[str, str]:
    """Return the clusters of primary and replica. For a side that is not found, return the name of its server."""
    own = pair.sides[0].replication
    return (
        survey.clusters[pair.primary.cluster].name if pair.primary else own.primary_server or _("Unknown"),
        survey.clusters[pair.replica.cluster].name if pair.replica else own.replica_server or _("Unknown"),
    )


def _test_mark(line: Replicated) -> StateMark:
    if line.pair.replica is None:
        return StateMark("unknown", "unk", _("Unknown"))
    if line.pair.replica.replication.test:
        return StateMark("busy", "work", _("In progress"))
    if line.last_test is None:
        return StateMark("off", "calm", _("Never"))
    result = word(RESULTS, line.last_test.result)
    return StateMark("warn", "warn", result) if line.has_failed_test else StateMark("running", "calm", result)


def _information(survey: Survey, line: Replicated) -> Iterator[str]:
    if line.freshness.is_too_old:
        yield _("The replica is too old")
    for side in line.pair.sides:
        if side.cluster not in survey.current:
            yield _("No current data of %(cluster)s") % {"cluster": survey.clusters[side.cluster].name}
        elif side.replication.state not in (ReplicationState.REPLICATING, ReplicationState.UNKNOWN):
            yield word(STATES, side.replication.state)
    if not line.freshness.is_read:
        yield _("The current age has not been read")
    if line.pair.is_extended:
        yield word(MODES, line.pair.sides[-1].role.replication_mode)
