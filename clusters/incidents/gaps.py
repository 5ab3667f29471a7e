"""Follows the gaps of one cluster: times without a response, without quorum, or without a console that observes it.

Facts arrive for some minutes after a gap: machines start, and the logs of nodes and events are read. So its incident is
reviewed repeatedly. A review leaves `changed_at` alone, because alerts take that for the end of the incident.
"""

from collections.abc import Callable, Iterable, Iterator, MutableMapping
from dataclasses import replace
from datetime import datetime, timedelta
from functools import cache, partial

from django.db import transaction

from clusters.domain.commands import CLUSTER
from clusters.domain.incidents import failures
from clusters.domain.incidents.gaps import GapFacts, reviewed
from clusters.domain.incidents.incident import Gap, Identity, Incident, ObjectProblem
from clusters.domain.incidents.lost_quorum import waits_for_quorum
from clusters.domain.incidents.rules import RULES, RuleCode, is_node_failure
from clusters.domain.items import ClusterInfo
from clusters.domain.messages import say
from clusters.domain.state import State
from clusters.domain.times import pauses
from clusters.domain.values.traits import Trait
from clusters.incidents import gap_facts, records
from clusters.ledger import ledger, sources
from clusters.ledger.lease import LeaseLost
from clusters.ledger.snapshots import Snapshot, cluster_time
from clusters.models import Change, Cluster, Ledger, Outage, Source, Transition
from clusters.models import Incident as Row

SETTLED_AFTER = timedelta(minutes=10)  # later than the last attempt to read the log of a node
REVIEW_EVERY = timedelta(seconds=10)


class Gaps:
    """The gaps of one cluster, while this process has the lease of this term."""

    def __init__(self, cluster_id: int, term: int) -> None:
        self._cluster_id = cluster_id
        self._term = term
        self._read_at: datetime | None = None  # of the last snapshot
        self._reviewed_at: datetime | None = None  # wall time; None while no review is to follow
        # A time without a console. It is stored as an incident only if something has failed in it.
        self._unobserved: Incident | None = None
        self._before: dict[int, Callable[[], State]] = {}  # by the number of the gap

    def is_due(self, now: datetime) -> bool:
        return self._reviewed_at is not None and pauses.is_over(REVIEW_EVERY, self._reviewed_at, now)

    def follow(self, snapshot: Snapshot, known: MutableMapping[Identity, Incident], now: datetime) -> int | None:
        """Begin, end and review the gaps of the `known` incidents, which are stored, and update these.

        Return the new sequence number if one has changed. `now` is wall time. Raises LeaseLost.
        """
        self._find_unobserved(snapshot, known.values(), now)
        found = [one for one in known.values() if _is_blind(one) or _is_followed(one)]
        if not found and self._unobserved is None:
            self._reviewed_at, self._before = None, {}
            return None
        is_due = self._reviewed_at is None or self.is_due(now)
        continued = [self._continued(incident, snapshot, found, now, is_due=is_due) for incident in found]
        continued += self._of_unobserved(snapshot, known.values(), now, is_due=is_due)
        if is_due:
            self._reviewed_at = now
        changed = [incident for incident in continued if incident != known.get(incident.identity)]
        return self._save(changed, known, now) if changed else None

    def _continued(
        self, incident: Incident, snapshot: Snapshot, others: Iterable[Incident], now: datetime, *, is_due: bool
    ) -> Incident:
        gap = incident.gap
        if _is_blind(incident):
            if gap is None or gap.is_final:
                gap = self._begin(incident, snapshot, others)
            if self._unobserved and self._unobserved.gap and self._unobserved.gap.until is None:
                self._unobserved = None  # this incident tells of it
            return replace(incident, gap=replace(gap, until=None))
        assert gap
        at = cluster_time(snapshot, now)
        is_first = gap.until is None
        if is_first:
            if not snapshot.state.cluster.has_quorum or self._is_failing():
                return incident
            assert snapshot.at
            gap = replace(gap, until=max(snapshot.at, gap.since))
            gap_facts.inquire(self._cluster_id, gap, snapshot.state, now)
        elif not is_due or not snapshot.state.cluster.has_quorum:
            return incident
        assert gap.until
        facts = self._facts(gap, snapshot, at)
        return reviewed(replace(incident, gap=gap), facts, is_first=is_first, is_final=at - gap.until >= SETTLED_AFTER)

    def _facts(self, gap: Gap, snapshot: Snapshot, at: datetime) -> GapFacts:
        before = cache(partial(gap_facts.state_before, self._cluster_id, gap, snapshot.state))
        return gap_facts.read_facts(self._cluster_id, gap, snapshot.state, self._before.setdefault(gap.seq, before), at)

    def _begin(self, incident: Incident, snapshot: Snapshot, others: Iterable[Incident]) -> Gap:
        """A lost quorum continues the gap of a cluster that did not respond, or that no console observed."""
        since, seq = incident.began_at, snapshot.seq
        if incident.rule == RuleCode.NO_RESPONSE and (responded_at := sources.last_response(self._cluster_id)):
            since = min(since, cluster_time(snapshot, responded_at))
        if not snapshot.state.cluster.has_quorum:
            changes = Transition.objects.filter(cluster_id=self._cluster_id, kind=ClusterInfo.kind, key=CLUSTER.id)
            loss = changes.filter(what="has_quorum", before="true").order_by("-id").first()
            seq = loss.seq - 1 if loss else seq
        lasting = [one.gap for one in (*others, self._unobserved) if one and one.gap and one.gap.until is None]
        return Gap(min((since, *(gap.since for gap in lasting))), min((seq, *(gap.seq for gap in lasting))))

    def _is_failing(self) -> bool:
        main = Source.objects.filter(cluster_id=self._cluster_id, name=sources.MAIN)
        return main.filter(failing_since__isnull=False).exists()

    # --- a time without a console ---

    def _find_unobserved(self, snapshot: Snapshot, known: Iterable[Incident], now: datetime) -> None:
        """The clock of a simulated cluster stops while no console observes it."""
        former, self._read_at = self._read_at, snapshot.read_at
        if self._read_at is None or Trait.SIMULATED in snapshot.state.cluster.traits:
            return
        if former and self._read_at - former <= sources.NEGLECTED_AFTER:
            return
        recent = Outage.objects.filter(cluster_id=self._cluster_id, name=sources.MAIN, ended_at__gt=now - SETTLED_AFTER)
        # The observation that ends it may have been stored after this snapshot was read.
        outage = recent.filter(error={}, ended_at__lte=self._read_at).order_by("-ended_at").first()
        if outage is None or self._unobserved:
            return
        earlier = Change.objects.filter(cluster_id=self._cluster_id, recorded_at__lt=outage.ended_at)
        seq = earlier.order_by("-seq").values_list("seq", flat=True).first()
        since = cluster_time(snapshot, outage.failing_since)
        ends = (one.gap.until or now for one in known if one.gap)
        is_told = any(end > since + REVIEW_EVERY for end in ends)
        if seq is not None and not is_told:
            rule = RULES[RuleCode.UNOBSERVED_FAILURE]
            name = Cluster.objects.values_list("name", flat=True).get(pk=self._cluster_id)
            problem = ObjectProblem(rule.code.value, CLUSTER, name, rule.level, say("incident-unobserved-failure"))
            self._unobserved = replace(failures.new(problem, since), gap=Gap(since, seq))

    def _of_unobserved(
        self, snapshot: Snapshot, known: Iterable[Incident], now: datetime, *, is_due: bool
    ) -> Iterator[Incident]:
        """Yield its incident, once it has a failure of which no other incident tells."""
        former = self._unobserved
        if former is None:
            return
        incident = self._continued(former, snapshot, (), now, is_due=is_due)
        gap = incident.gap
        assert gap
        self._unobserved = None if gap.is_final else incident
        if gap.until is None or incident is former:
            return
        others = [one for one in known if one.ended_at is None or one.ended_at > gap.since]
        told_roles = {role.id for one in others for role in one.roles}
        told_nodes = {one.subject.id for one in others if is_node_failure(one.rule)}
        nodes = self._facts(gap, snapshot, gap.until).nodes
        has_crashed = any(node.has_crashed and node.shows_shutdowns and node.id not in told_nodes for node in nodes)
        if has_crashed or any(role.id not in told_roles for role in incident.roles):
            self._unobserved = None
            yield replace(incident, cause_ended_at=gap.until, ended_at=gap.until)

    def _save(self, changed: Iterable[Incident], known: MutableMapping[Identity, Incident], now: datetime) -> int:
        with transaction.atomic():
            number = ledger.next_seq(self._cluster_id)
            if not Ledger.objects.filter(cluster_id=self._cluster_id, term=self._term).exists():
                raise LeaseLost(f"cluster {self._cluster_id}, term {self._term}")
            for incident in changed:
                values = records.columns(incident, now)
                pk = incident.number
                if pk is None:
                    pk = Row.objects.create(cluster_id=self._cluster_id, recorded_at=now, seq=number, **values).pk
                else:
                    Row.objects.filter(pk=pk).update(summary=values["summary"], roles=values["roles"], seq=number)
                known[incident.identity] = replace(incident, number=pk)
        return number


def _is_blind(incident: Incident) -> bool:
    is_silent = incident.rule == RuleCode.NO_RESPONSE and incident.is_open and incident.cause_ended_at is None
    return is_silent or waits_for_quorum(incident)


def _is_followed(incident: Incident) -> bool:
    return incident.gap is not None and not incident.gap.is_final
