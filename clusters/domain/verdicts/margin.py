"""How many nodes can the cluster lose, in the worst choice, before a role stays down?"""

from collections.abc import Iterable, Iterator, Sequence
from dataclasses import dataclass, replace
from itertools import combinations
from math import comb, perm

from clusters.domain.items import Node, Role
from clusters.domain.state import State
from clusters.domain.values.registries import SetRegistry
from clusters.domain.verdicts import votes
from clusters.domain.verdicts.any_order import ABOUT_ORDER
from clusters.domain.verdicts.bounds import Bounds, bounds
from clusters.domain.verdicts.loses import OutageAnalysis
from clusters.domain.verdicts.outage import failure
from clusters.domain.verdicts.pools import UNREAD_POOL
from clusters.domain.verdicts.recorded import INCOMPLETE
from clusters.domain.verdicts.verdict import YES, Limit, Reason, Verdict

MAX_STEPS = 3_000
"""Roles that are placed in the trials with several nodes. Their number grows too fast to try all in a large cluster."""
FEW_STEPS = 300
"""Always allowed; also the most for trials that cannot cover all choices, and so can only find a loss by luck."""
ROLES_FOR_A_STEP = 3
"""Finding the bounds of so many roles takes about as long as placing one."""
STEPS_FOR_A_NODE = 10
"""Preparing a trial takes about as long as placing so many roles."""
FAILED_READS = SetRegistry(
    {"volume-access-unknown", "memory-may-not-suffice", "verdict-witness-unknown", INCOMPLETE.code, *UNREAD_POOL}
)
"""Codes of missing facts that the console usually has. Other apps add theirs."""


@dataclass(frozen=True, slots=True)
class Margin:
    """How many node failures the cluster survives.

    `nodes` can fail. If `missing` has facts, it may be as few as `certain`. Unless it `is_exact`, it may be more.

    `failing` are the ids of one node more, and `verdict` says what the failure of the last of them costs.
    """

    nodes: int
    is_exact: bool = True
    failing: tuple[str, ...] = ()
    verdict: Verdict = YES
    missing: tuple[Reason, ...] = ()
    certain: int = 0

    @property
    def for_one_node(self) -> Verdict:
        """Whether any single node can fail."""
        if self.certain:
            return YES
        return Verdict(missing=self.missing) if self.nodes else self.verdict

    @property
    def limit(self) -> Limit | None:
        """The limit that is reached first; None if that was not found."""
        return self.verdict.reasons[0].limit if self.verdict.reasons else None

    @property
    def severity(self) -> int:
        """As that of roles: a warning if no node can fail, unknown if a read has failed. What a kind of cluster never
        reports is no fault."""
        if not self.nodes:
            return 2
        return 3 if any(reason.cause.code in FAILED_READS for reason in self.missing) else 0


@dataclass(frozen=True, slots=True)
class NodeFailure:
    """The failure of one node, with the roles that would stay offline, the most important first."""

    node: Node
    verdict: Verdict
    stranded: tuple[Role, ...]


def margin(state: State, at_once: bool = False, counts_votes: bool = True) -> Margin:
    """Return the margin for nodes that fail one after the other, or all `at_once`."""
    if counts_votes and not (now := votes.at_present(state)).is_yes:
        return Margin(0, verdict=now, missing=now.missing)
    return margin_of(OutageAnalysis(state, counts_votes), at_once)


def margin_of(analysis: OutageAnalysis, at_once: bool = False) -> Margin:
    """Return the margin of a cluster after the outages that it has suffered."""
    analysis = analysis.after_shutdowns()
    known = bounds(analysis, at_once)
    search = _Search(analysis, known, at_once)
    found = search.margin()
    missing = tuple(search.missing) if search.is_complete(found.nodes) else known.missing
    if found.nodes <= search.certain or not missing:
        return replace(found, certain=found.nodes)
    return replace(found, missing=missing, certain=search.certain)


def single_failures(state: State) -> Iterator[NodeFailure]:
    """Yield the nodes whose failure is not certain to cost nothing, without regard to votes. The fullest is first."""
    analysis = OutageAnalysis(state, counts_votes=False).after_shutdowns()
    known = bounds(analysis, at_once=True)
    for node in _fullest_first(analysis):
        if known.certain or (node not in known.unproven and not known.missing):
            continue
        verdict = analysis.copy().apply_outage(failure(node))
        if not verdict.is_yes:
            roles = (state.find(Role, role) for role in verdict.lost_roles)
            yield NodeFailure(analysis.failover.capacity.by_id[node], verdict, tuple(filter(None, roles)))


def _fullest_first(analysis: OutageAnalysis) -> list[str]:
    capacity = analysis.failover.capacity
    serving = analysis.storage.serving - analysis.away
    return sorted(serving, key=lambda node: (-capacity.bookings.memory_mb[node], capacity.by_id[node].name))


class _OutOfStepsError(Exception):
    """The search has used up its budget of steps."""


class _Search:
    """Tries ever more failures, from the number that is known to cost nothing."""

    def __init__(self, analysis: OutageAnalysis, known: Bounds, at_once: bool) -> None:
        self._analysis = analysis
        self._known = known
        self._at_once = at_once
        self._nodes = _fullest_first(analysis)
        roles = sum(map(len, analysis.failover.hosted.values()))
        self._steps_left = max(MAX_STEPS - roles // ROLES_FOR_A_STEP, FEW_STEPS)
        self.certain = known.certain
        self._tried_all: set[int] = set()
        self.missing: dict[Reason, None] = {}
        self._missing_of_trials: dict[Reason, None] = {}

    def is_complete(self, count: int) -> bool:
        """Return whether every choice of so many nodes was tried, so that `missing` has all that matters."""
        return count in self._tried_all

    @property
    def _depends_on_order(self) -> bool:
        """The last failure that a cluster survives often fills it. That is no reason to doubt the earlier ones."""
        return any(reason.cause.code in ABOUT_ORDER for reason in self._missing_of_trials)

    def margin(self) -> Margin:
        for count in range(self._known.hoped + 1, len(self._nodes) + 1):
            missing_before = self.missing
            try:
                if found := self._suspected_loss(count) or self._any_loss(count):
                    return found
                if count > 1 and self._depends_on_order:
                    self.missing = missing_before
                    return Margin(count - 1, is_exact=False)
            except _OutOfStepsError:
                return Margin(count - 1, is_exact=False)
        return Margin(max(len(self._nodes) - 1, 0))

    def _suspected_loss(self, count: int) -> Margin | None:
        orders = (dict.fromkeys((*order, *self._nodes)) for order in self._known.suspects)
        serving = set(self._nodes)
        chosen = dict.fromkeys(tuple(node for node in order if node in serving)[:count] for order in orders)
        return next(filter(None, map(self._try, chosen)), None)

    def _any_loss(self, count: int) -> Margin | None:
        self._missing_of_trials = {}
        trials = (comb if self._at_once else perm)(len(self._nodes), count)
        if count > 1 and trials * _steps(self._analysis, self._nodes) > self._steps_left * len(self._nodes):
            self._steps_left = min(self._steps_left, FEW_STEPS)
        if count == 1 and not self._known.missing:
            choices: Iterable[Sequence[str]] = ((node,) for node in self._nodes if node in self._known.unproven)
            found = next(filter(None, map(self._try, choices)), None)
        elif self._at_once:
            found = next(filter(None, map(self._try, combinations(self._nodes, count))), None)
        else:
            found = self._loss_in_turn(self._analysis, (), count)
        if found is None:
            self._tried_all.add(count)
            if not self._missing_of_trials:
                self.certain = count
            self.missing = dict.fromkeys(_one_for_each_limit(self._missing_of_trials))
        return found

    def _try(self, nodes: Sequence[str]) -> Margin | None:
        if len(nodes) > 1 and _steps(self._analysis, nodes) > self._steps_left:
            raise _OutOfStepsError
        analysis = self._analysis.copy()
        verdict = YES
        waves = [nodes] if self._at_once else [(node,) for node in nodes]
        for together in waves:
            verdict = self._suffer(analysis, together, len(nodes))
        return Margin(len(nodes) - 1, is_exact=True, failing=tuple(nodes), verdict=verdict) if verdict.reasons else None

    def _loss_in_turn(self, analysis: OutageAnalysis, failed: tuple[str, ...], count: int) -> Margin | None:
        for node in self._nodes:
            if node in failed:
                continue
            later = analysis.copy()
            verdict = self._suffer(later, (node,), count)
            if verdict.reasons:
                return Margin(len(failed), is_exact=True, failing=(*failed, node), verdict=verdict)
            if len(failed) + 1 < count and (found := self._loss_in_turn(later, (*failed, node), count)):
                return found
        return None

    def _suffer(self, analysis: OutageAnalysis, nodes: Sequence[str], count: int) -> Verdict:
        if count > 1:  # single failures are always tried
            self._steps_left -= _steps(analysis, nodes)
            if self._steps_left < 0:
                raise _OutOfStepsError
        verdict = analysis.apply_outage(failure(*nodes))
        self._missing_of_trials.update(dict.fromkeys(verdict.missing))
        return verdict


def _steps(analysis: OutageAnalysis, nodes: Iterable[str]) -> int:
    return sum(STEPS_FOR_A_NODE + len(analysis.failover.hosted[node]) for node in nodes)


def _one_for_each_limit(reasons: Iterable[Reason]) -> Iterable[Reason]:
    """Each node has its own roles in doubt, mostly for the same cause."""
    return {reason.limit: reason for reason in reversed(list(reasons))}.values()
