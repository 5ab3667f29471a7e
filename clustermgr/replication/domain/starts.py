"""Would the replicas start if the cluster of their primaries were lost?"""

from collections import defaultdict
from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass

from clustermgr.replication.domain.pairs import Pair, Side, States, is_read, pairs_of, without_replica
from clustermgr.replication.domain.readiness import readiness
from clustermgr.replication.domain.receiving import ReceivingCluster
from clustermgr.replication.domain.start_order import awaited_groups, in_start_order
from clusters.domain.bookings import INACTIVE
from clusters.domain.items import GroupSet, Role
from clusters.domain.messages import Message, say, to_parameter
from clusters.domain.state import State
from clusters.domain.states import RoleState
from clusters.domain.text.name_lists import listed
from clusters.domain.verdicts.verdict import YES, Limit, Reason, Verdict, VerdictAnswer, join, no, remark, unknown

NOT_SEEN = unknown(Limit.DATA, say("replica-not-seen"))


@dataclass(frozen=True, slots=True)
class Start:
    """Whether one replica would start, and on which node of its cluster."""

    pair: Pair
    verdict: Verdict
    node: str = ""


@dataclass(frozen=True, slots=True)
class Takeover:
    """The replicas that one cluster has of another, in start order. The slug of a side that is not found is "".

    A server's name does not tell its cluster, so all replicas whose primaries are not found must fit together.
    """

    primary: str
    replica: str
    starts: tuple[Start, ...]
    unread: tuple[Role, ...] = ()  # machines that may be further replicas of those primaries

    def count(self, answer: VerdictAnswer) -> int:
        return sum(start.verdict.answer is answer for start in self.starts)


def takeovers_of(states: States) -> list[Takeover]:
    """Judge the loss of each cluster by itself. The last known state of a lost cluster is enough."""
    groups = defaultdict[tuple[str, str], list[Pair]](list)
    for pair in pairs_of(states):
        groups[pair.primary.cluster if pair.primary else "", pair.replica.cluster if pair.replica else ""].append(pair)
    return [
        Takeover(
            primary,
            replica,
            tuple(_starts(in_start_order(pairs, states), states, replica)),
            () if primary else _unread(states[replica]),
        )
        for (primary, replica), pairs in sorted(groups.items())
    ]


def verdict_on(takeover: Takeover) -> Verdict:
    """Return each cause once, with its replicas."""
    lost, doubted = (defaultdict[tuple[Limit, Message], list[Role]](list) for _answer in range(2))
    remarks = defaultdict[Message, list[Role]](list)
    for start in takeover.starts:
        verdict, role = start.verdict, start.pair.sides[-1].role
        for cause in dict.fromkeys((one.limit, one.message) for one in verdict.reasons or verdict.missing):
            (lost if verdict.reasons else doubted)[cause].append(role)
        for message in verdict.remarks:
            remarks[message].append(role)
    reasons, missing = (
        tuple(Reason(limit, _named(roles, why), tuple(role.id for role in roles)) for (limit, why), roles in causes)
        for causes in (lost.items(), doubted.items())
    )
    if takeover.unread:
        missing += (Reason(Limit.DATA, say("further-replicas-unknown", roles=listed(takeover.unread))),)
    return Verdict(reasons, missing, tuple(_named(roles, why) for why, roles in remarks.items()))


def _unread(state: State) -> tuple[Role, ...]:
    return tuple(role for role in without_replica(state) if not is_read(state, role))


def _named(roles: Iterable[Role], why: Message) -> Message:
    return say("replicas-with-cause", roles=listed(roles), why=to_parameter([why]))


def _starts(pairs: Sequence[Pair], states: States, slug: str) -> Iterator[Start]:
    if not slug:
        yield from (Start(pair, NOT_SEEN) for pair in pairs)
        return
    cluster = ReceivingCluster(states[slug], (pair.sides[-1] for pair in pairs))
    order = _StartGroups({side.cluster: states[side.cluster] for side in pairs[0].sides})
    for pair in pairs:
        start = _start(pair, cluster, order)
        order.record(start)
        yield start


def _start(pair: Pair, cluster: ReceivingCluster, order: _StartGroups) -> Start:
    replica = pair.sides[-1]
    if not cluster.at_present.is_yes:
        return Start(pair, cluster.at_present)
    if replica.role.state is RoleState.ONLINE:
        return Start(pair, remark(say("replica-runs-already")), replica.role.owner)
    if replica.role.state not in INACTIVE:
        return Start(pair, unknown(Limit.RECOVERY, say("replica-role-not-at-rest")))
    # Also one that is not ready gets its memory, so that its repair does not take that of another.
    node, placed = cluster.start(replica)
    verdict = join((*readiness(cluster.state, replica, pair.primary), placed, *order.verdicts(pair)))
    return Start(pair, verdict, "" if verdict.reasons else node)


class _StartGroups:
    """Says whether the groups that a machine waits for would run. Ask in start order."""

    def __init__(self, states: States) -> None:
        self._states = states
        self._awaited = {slug: awaited_groups(state) for slug, state in states.items()}
        self._answers: dict[tuple[str, str], VerdictAnswer] = {}
        self._of_groups: dict[tuple[str, str], Verdict] = {}

    def record(self, start: Start) -> None:
        for side in start.pair.sides:
            self._answers[side.cluster, side.role.id] = start.verdict.answer

    def verdicts(self, pair: Pair) -> Iterator[Verdict]:
        for side in pair.sides:
            for group in self._awaited[side.cluster].get(side.role.id, ()):
                if (side.cluster, group.id) not in self._of_groups:
                    self._of_groups[side.cluster, group.id] = self._judge(group, side, is_lost=side is pair.primary)
                yield self._of_groups[side.cluster, group.id]

    def _judge(self, group: GroupSet, side: Side, *, is_lost: bool) -> Verdict:
        """A group of the lost cluster holds no replica back, but the programs in the machine may need it."""
        members = list(filter(None, map(self._states[side.cluster].finder(Role), group.members)))
        spare = 0 if group.startup_count is None else max(len(members) - group.startup_count, 0)
        stopped = (role for role in members if is_lost or role.state in INACTIVE)
        absent = [role for role in stopped if self._answers.get((side.cluster, role.id)) is not VerdictAnswer.YES]
        failed = [role for role in absent if self._answers.get((side.cluster, role.id)) is VerdictAnswer.NO]
        if len(failed) > spare and not is_lost:
            return no(Limit.RECOVERY, say("replica-provider-lost", roles=listed(failed)))
        if len(absent) > spare:
            return unknown(Limit.RECOVERY, say("replica-provider-in-doubt", roles=listed(absent)))
        return YES
