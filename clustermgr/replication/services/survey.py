"""Collects all that a user may see about replication."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, replace
from datetime import datetime

from django.utils import timezone

from clustermgr.replication.domain.freshness import WORST_FIRST, CopyTimes, Freshness, freshness_of
from clustermgr.replication.domain.pairs import Pair, without_replica
from clustermgr.replication.domain.starts import Start, Takeover
from clustermgr.replication.services.takeovers import readable_clusters, responding, takeovers_in
from clusters.access.permissions import User
from clusters.domain.items import Role
from clusters.domain.messages import say
from clusters.domain.states import RoleState
from clusters.domain.verdicts.verdict import Limit, VerdictAnswer, join, unknown
from clusters.ledger.readings import last_copies
from clusters.ledger.snapshots import cluster_time
from clusters.models import Cluster
from clusters.presenters.current_state import snapshot_of, state_of
from clusters.presenters.words.names import Names, names_of
from vms.models import LastFailoverTest
from vms.services.failover_tests import last_tests

TEST_FAILED = unknown(Limit.RECOVERY, say("replica-test-failed"))


@dataclass(frozen=True, slots=True)
class Replicated:
    """A machine with its replica. `place` is its number in the start order."""

    start: Start
    place: int
    freshness: Freshness
    last_test: LastFailoverTest | None

    @property
    def pair(self) -> Pair:
        return self.start.pair

    @property
    def has_failed_test(self) -> bool:
        return self.last_test is not None and self.last_test.has_failed


@dataclass(frozen=True, slots=True)
class Survey:
    """`clusters` and `names` are by slug. `current` are the clusters that respond. The worst of `lines` comes first."""

    clusters: Mapping[str, Cluster]
    current: Collection[str]
    names: Mapping[str, Names]
    takeovers: Sequence[Takeover]
    lines: Sequence[Replicated]
    at: datetime

    def find(self, side_id: str) -> Replicated | None:
        found = (line for line in self.lines for side in line.pair.sides if side.id == side_id)
        return min(found, key=lambda line: line.pair.is_extended, default=None)

    def matching(self, text: str, slug: str) -> list[Replicated]:
        """Return the lines with a side in this cluster, and each word in a name, cluster, server or tag."""
        words = text.casefold().split()
        lines = [line for line in self.lines if not slug or any(side.cluster == slug for side in line.pair.sides)]
        return [line for line in lines if _has_words(words, *self._terms(line.pair))] if words else lines

    def unreplicated(self, text: str, slug: str) -> list[tuple[Cluster, Role]]:
        """Return the machines without a replica that match likewise."""
        words = text.casefold().split()
        return [
            (cluster, role)
            for cluster in self.clusters.values()
            if slug in ("", cluster.slug)
            for role in sorted(without_replica(state_of(cluster)), key=lambda role: role.name)
            if not words or _has_words(words, role.name, cluster.name, *role.tags)
        ]

    def _terms(self, pair: Pair) -> Iterator[str]:
        for side in pair.sides:
            yield from (side.role.name, self.clusters[side.cluster].name, *side.role.tags)
            yield from (side.replication.primary_server, side.replication.replica_server)


def survey_for(user: User) -> Survey:
    clusters = readable_clusters(user)
    current = responding(clusters.values())
    judged = takeovers_in(clusters.values(), current)
    tests_by_cluster = {slug: last_tests(clusters[slug].pk) for slug in {one.replica for one in judged} if slug}
    takeovers = [_with_tests(takeover, tests_by_cluster.get(takeover.replica, {})) for takeover in judged]
    now = timezone.now()
    involved = {slug: clusters[slug] for takeover in takeovers for slug in (takeover.primary, takeover.replica) if slug}
    times = {slug: _copy_times(cluster, now) for slug, cluster in involved.items()}
    lines = []
    for takeover in takeovers:
        tests = tests_by_cluster.get(takeover.replica, {})
        for place, start in enumerate(takeover.starts, 1):
            test = tests.get(start.pair.sides[-1].role.id)
            lines.append(Replicated(start, place, freshness_of(start.pair, times, current), test))
    names = {slug: names_of(state_of(cluster)) for slug, cluster in involved.items()}
    return Survey(clusters, current, names, takeovers, sorted(lines, key=_urgency), now)


def _with_tests(takeover: Takeover, tests: Mapping[str, LastFailoverTest]) -> Takeover:
    """A failed test has shown a fault that no setting shows, so its replica gets no yes until the next test."""
    starts = []
    for start in takeover.starts:
        role = start.pair.sides[-1].role
        is_in_doubt = role.id in tests and tests[role.id].has_failed and role.state is not RoleState.ONLINE
        starts.append(replace(start, verdict=join((start.verdict, TEST_FAILED))) if is_in_doubt else start)
    return replace(takeover, starts=tuple(starts))


def _copy_times(cluster: Cluster, now: datetime) -> CopyTimes:
    return CopyTimes(last_copies.stored(cluster.pk), cluster_time(snapshot_of(cluster), now))


def _urgency(line: Replicated) -> tuple[int, bool, bool, str]:
    """Ages are left out, because they would change the order at each copy."""
    may_start = line.start.verdict.answer is not VerdictAnswer.NO
    return WORST_FIRST.index(line.freshness.level), may_start, not line.has_failed_test, line.pair.name.casefold()


def _has_words(words: Sequence[str], *terms: str) -> bool:
    text = " ".join(terms).casefold()
    return all(word in text for word in words)
