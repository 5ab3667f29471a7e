"""The rows about Hyper-V Replica. All readers of a cluster see its report, so they use no fact of another cluster."""

from collections.abc import Iterator
from dataclasses import replace

from clustermgr.rehearsals.domain.cases import Case, RehearsalKind
from clustermgr.rehearsals.domain.results import Outcome, RehearsalVerdict, Report
from clustermgr.replication.domain.pairs import should_run, without_replica
from clustermgr.replication.domain.starts import Takeover, takeovers_of, verdict_on
from clusters.domain.messages import NOTHING, say
from clusters.domain.state import State
from clusters.domain.text.name_lists import listed
from clusters.domain.verdicts.verdict import VerdictAnswer

RESULTS = {
    VerdictAnswer.YES: RehearsalVerdict.SURVIVES,
    VerdictAnswer.NO: RehearsalVerdict.LOSES,
    VerdictAnswer.UNKNOWN: RehearsalVerdict.UNKNOWN,
}


def with_replicas(report: Report, state: State) -> Report:
    """Add whether the replicas in the cluster would start, and if it has primaries, which machines have no replica."""
    return replace(report, outcomes=(*report.outcomes, *_outcomes(state)))


def _outcomes(state: State) -> Iterator[Outcome]:
    for takeover in takeovers_of({"own": state}):
        if takeover.replica:
            yield _of_replicas(takeover)
        elif roles := list(filter(should_run, without_replica(state))):
            reason = say("machines-without-replica", roles=listed(roles))
            yield Outcome(Case(RehearsalKind.UNREPLICATED), RehearsalVerdict.LOSES, lost=len(roles), reason=reason)


def _of_replicas(takeover: Takeover) -> Outcome:
    verdict = verdict_on(takeover)
    cause = max(verdict.reasons or verdict.missing, key=lambda reason: len(reason.roles), default=None)
    return Outcome(
        Case(RehearsalKind.REPLICAS),
        RESULTS[verdict.answer],
        restarted=takeover.count(VerdictAnswer.YES),
        lost=takeover.count(VerdictAnswer.NO),
        reason=cause.message if cause else NOTHING,
    )
