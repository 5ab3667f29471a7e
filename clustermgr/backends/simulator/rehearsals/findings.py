"""Groups the losses of all rehearsals by their obstacle, and tries changes against each on a second copy."""

from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import dataclass

from clustermgr.backends.simulator.engine import checkpoint, rest
from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.rehearsals import changes
from clustermgr.backends.simulator.rehearsals.changes import Candidate
from clustermgr.backends.simulator.rehearsals.machines import Machines
from clustermgr.backends.simulator.rehearsals.trial import MAX_TIMERS, Subjects, Trial, rehearse
from clustermgr.rehearsals.domain.cases import Case, RehearsalKind, failing_nodes, faults_of, serving_nodes
from clustermgr.rehearsals.domain.results import (
    MAX_SUBJECTS,
    Cure,
    Finding,
    Obstacle,
    RehearsalVerdict,
    Subject,
    badness,
)
from clusters.domain.faults import FaultType
from clusters.domain.items import Witness
from clusters.domain.messages import NOTHING

MAX_CHANGE_MS = 86_400_000  # disks are copied for hours
MAX_GROUPS = 12  # findings about groups on one volume
OF_ROLES = (Obstacle.OWNERS, Obstacle.MEMORY, Obstacle.RULES, Obstacle.NO_AUTO_START, Obstacle.OTHER)


@dataclass(frozen=True, slots=True)
class Investigation:
    """The copy on which the rehearsals began, and what is needed to repeat them."""

    start: Engine
    subjects: Subjects
    machines: Machines
    may_continue: Callable[[float], bool]

    def findings(self, trials: Iterable[Trial]) -> Iterator[Finding]:
        """Yield the findings, those that stop the cluster first."""
        # Losses of single nodes are the most likely, so they are explained first.
        order = list(RehearsalKind)
        worst_first = sorted(trials, key=lambda trial: badness(trial.outcome), reverse=True)
        worst_first.sort(key=lambda trial: order.index(trial.outcome.case.drill))
        for kind in RehearsalKind:
            if stopped := [trial for trial in worst_first if trial.lacks_quorum and trial.outcome.case.drill is kind]:
                yield self._about_quorum(stopped)
        for obstacle in OF_ROLES:
            if met := [trial for trial in worst_first if obstacle in trial.obstacles.values()]:
                yield self._about_roles(obstacle, met)
        for trial in worst_first:
            if trial.outcome.verdict is RehearsalVerdict.BLOCKED and not (trial.obstacles or trial.lacks_quorum):
                yield Finding(Obstacle.OTHER, (trial.outcome.case,), reason=trial.outcome.reason)
        groups = [(members, trial) for trial in worst_first for members in trial.groups]
        groups.sort(key=lambda pair: (-self._priority(pair[0]), self.subjects.groups[pair[0]]))
        yield from (self._about_group(members, trial) for members, trial in groups[:MAX_GROUPS])

    def _about_quorum(self, trials: Sequence[Trial]) -> Finding:
        facts = self.start.facts
        case = trials[0].outcome.case
        witness = facts.find(Witness, "witness")
        failed = sum(node.current_vote for node in failing_nodes(case, facts))
        if witness and any(fault.type is FaultType.WITNESS for fault in faults_of(case, facts)):
            failed += witness.vote
        cure = self._cure(changes.candidates(Obstacle.QUORUM, facts, (), 0), trials, lambda trial: trial.lacks_quorum)
        left = facts.cluster.votes_present - failed
        votes = facts.cluster.votes
        reason = trials[0].outcome.reason
        return Finding(Obstacle.QUORUM, _cases(trials), votes_left=left, votes=votes, reason=reason, cure=cure)

    def _about_roles(self, obstacle: Obstacle, trials: Sequence[Trial]) -> Finding:
        def concerned(trial: Trial) -> list[str]:
            return [role for role, found in trial.obstacles.items() if found is obstacle]

        facts = self.start.facts
        roles = {role for trial in trials for role in concerned(trial)}
        needed = {
            trial.outcome.case: sum(facts.role(role).known_memory_mb for role in concerned(trial))
            // max(len(serving_nodes(facts)) - max(len(failing_nodes(trial.outcome.case, facts)), 1), 1)
            for trial in trials
        }
        if obstacle is Obstacle.MEMORY:  # the memory for the hardest case is enough for the others
            trials = sorted(trials, key=lambda trial: (_is_patching(trial), -needed[trial.outcome.case]))
        candidates = changes.candidates(obstacle, facts, roles, max(needed.values()))
        cure = self._cure(candidates, trials, lambda trial: obstacle in trial.obstacles.values())
        reason = trials[0].other_reason if obstacle is Obstacle.OTHER else NOTHING
        named = self._named(roles)[:MAX_SUBJECTS]
        return Finding(obstacle, _cases(trials), len(roles), named, reason=reason, cure=cure)

    def _about_group(self, members: frozenset[str], trial: Trial) -> Finding:
        named = self._named(members)
        case = trial.outcome.case
        candidates = changes.moves(self.start.facts, self.machines, named[-1], case.target)
        cure = self._cure(candidates, [trial], lambda repeated: members in repeated.groups)
        group = self.subjects.groups[members]
        return Finding(Obstacle.ONE_VOLUME, (case,), len(named), named[:MAX_SUBJECTS], group, cure=cure)

    def _cure(
        self, candidates: Iterable[Candidate], trials: Sequence[Trial], remains: Callable[[Trial], bool]
    ) -> Cure | None:
        """Return the first change after which the first rehearsal ends better and without the obstacle, or None."""
        before = trials[0]
        for candidate in candidates:
            engine = checkpoint.fork(self.start)
            candidate.make(engine)
            if not rest.settle(engine, MAX_CHANGE_MS, MAX_TIMERS):
                continue
            after = rehearse(engine, before.outcome.case, self.subjects, self.may_continue)
            if (
                after.outcome.verdict is not RehearsalVerdict.UNKNOWN
                and not remains(after)
                and _is_better(after, before)
            ):
                details = candidate.memory_mb, candidate.role, candidate.volume, candidate.nodes
                return Cure(candidate.change, before.outcome, after.outcome, *details)
        return None

    def _named(self, roles: Iterable[str]) -> tuple[Subject, ...]:
        named = (Subject(role.id, role.name) for role in map(self.start.facts.role, roles))
        return tuple(sorted(named, key=lambda subject: subject.name))

    def _priority(self, roles: Iterable[str]) -> int:
        return max(role.priority for role in map(self.start.facts.role, roles))


def _is_better(after: Trial, before: Trial) -> bool:
    return (*badness(after.outcome)[:3], len(after.obstacles)) < (*badness(before.outcome)[:3], len(before.obstacles))


def _is_patching(trial: Trial) -> bool:
    return trial.outcome.case.drill is RehearsalKind.PATCHING


def _cases(trials: Iterable[Trial]) -> tuple[Case, ...]:
    return tuple(trial.outcome.case for trial in trials)
