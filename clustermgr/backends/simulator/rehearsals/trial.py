"""Runs one rehearsal on a copy of a copy, and reads what was lost and why."""

from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace

from clustermgr.backends.simulator.engine import checkpoint, rest
from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.rehearsals.interruptions import Interruptions
from clustermgr.backends.simulator.rehearsals.machines import needs_volume
from clustermgr.backends.simulator.rehearsals.patching import patch_all
from clustermgr.maintenance.domain.patching.run import NodeWork
from clustermgr.rehearsals.domain.cases import Case, RehearsalKind, failing_nodes, faults_of
from clustermgr.rehearsals.domain.judged import obstacles_in, verdict_on_case
from clustermgr.rehearsals.domain.results import Obstacle, Outcome, RehearsalVerdict
from clusters.domain.commands import InjectFault
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.requests.out_of_service import patching_verdict
from clusters.domain.states import Priority
from clusters.domain.text.name_lists import listed
from clusters.domain.verdicts.loses import OutageAnalysis

WAIT_MS = 65_000
"""Longer than the timers that `rest` does not wait for: the failure of a volume, and the start of preempted roles."""
MAX_SETTLE_MS = 3_600_000
MAX_TIMERS = 400_000
TOO_LONG = say("drill-takes-too-long")


@dataclass(frozen=True, slots=True)
class Trial:
    """An outcome with its details: the obstacle of each role, and the groups that were lost as a whole."""

    outcome: Outcome
    obstacles: Mapping[str, Obstacle] = field(default_factory=dict)
    groups: tuple[frozenset[str], ...] = ()
    lacks_quorum: bool = False
    other_reason: Message = NOTHING  # what the cluster says about a role with the obstacle OTHER
    is_planned: bool = False  # by the cluster's own scheduler


@dataclass(frozen=True, slots=True)
class Subjects:
    """The roles that run before the rehearsals, and the names of their groups."""

    running: frozenset[str]
    groups: Mapping[frozenset[str], str]


def rehearse(start: Engine, case: Case, subjects: Subjects, may_continue: Callable[[float], bool]) -> Trial:
    """Return how the rehearsal ends. `start` stays unchanged. `may_continue` receives the share that is done."""
    engine = checkpoint.fork(start)
    interruptions = Interruptions(engine, subjects.running)
    try:
        if not may_continue(0):
            raise TimeoutError
        blocked = patch_all(engine, may_continue) if case.drill is RehearsalKind.PATCHING else None
        duration_s = (engine.now - start.now) // 1000
        _fail(engine, case, interruptions, subjects)
    except TimeoutError:
        return Trial(Outcome(case, RehearsalVerdict.UNKNOWN, reason=TOO_LONG))
    if not engine.facts.cluster.has_quorum:
        return Trial(Outcome(case, RehearsalVerdict.STOPS, lost=len(subjects.running)), lacks_quorum=True)
    trial = _losses(start, engine, case, interruptions, subjects)
    trial = replace(trial, outcome=replace(trial.outcome, duration_s=duration_s))
    return _blocked(engine, trial, blocked) if blocked else trial


def settle(engine: Engine) -> None:
    """Run until the cluster is at rest. Raises TimeoutError."""
    if not rest.settle(engine, MAX_SETTLE_MS, MAX_TIMERS):
        raise TimeoutError


def _fail(engine: Engine, case: Case, interruptions: Interruptions, subjects: Subjects) -> None:
    # The roles stop with the power, although the cluster notices it later.
    for node in failing_nodes(case, engine.facts):
        interruptions.stopped |= dict.fromkeys(subjects.running & engine.facts.role_ids_on(node.id), engine.now)
    for number, fault in enumerate(list(faults_of(case, engine.facts))):
        engine.submit(f"rehearsal-{number}", InjectFault(fault))
    for _ in range(2):
        engine.run_until(engine.now + WAIT_MS)
        settle(engine)


def _losses(start: Engine, engine: Engine, case: Case, interruptions: Interruptions, subjects: Subjects) -> Trial:
    lost = set(interruptions.stopped)
    if case.drill is RehearsalKind.VOLUME:
        # The simulator stops only the machines whose first disk is there.
        lost |= {role for role in subjects.running if needs_volume(engine.facts, role, case.target)}
    returned = [ms for role, ms in interruptions.returned.items() if role not in lost]
    # As in the verdict, a role with No Auto Start is no loss. It still has its finding.
    failing = {node.id for node in failing_nodes(case, start.facts)}
    stopped = (start.facts.role(role) for role in sorted(lost))
    as_set = [role for role in stopped if role.owner in failing and role.priority <= Priority.NO_AUTO_START]
    count = len(lost) - len(as_set)
    seconds = -(-max(returned, default=0) // 1000)
    note = say("verdict-roles-not-started", roles=listed(as_set)) if as_set else NOTHING
    outcome = Outcome(
        case, RehearsalVerdict.LOSES if count else RehearsalVerdict.SURVIVES, len(returned), count, seconds, reason=note
    )
    if case.drill is not RehearsalKind.VOLUME:
        obstacles = _obstacles(start, engine, case, sorted(lost))
        others = (engine.facts.role(role).information for role, found in obstacles.items() if found is Obstacle.OTHER)
        return Trial(outcome, obstacles, other_reason=next(others, NOTHING))
    groups = tuple(members for members in subjects.groups if members <= lost)
    return Trial(replace(outcome, lost_groups=len(groups)), groups=groups)


def _obstacles(start: Engine, engine: Engine, case: Case, lost: Sequence[str]) -> dict[str, Obstacle]:
    """Return why each of these roles has not started again. If memory is short, the analysis may have picked others."""
    judged = obstacles_in(verdict_on_case(OutageAnalysis(start.facts), case, {})) if lost else {}
    otherwise = Obstacle.MEMORY if Obstacle.MEMORY in judged.values() else Obstacle.OTHER
    not_started = (role for role in lost if engine.facts.role(role).priority <= Priority.NO_AUTO_START)
    return {role: judged.get(role, otherwise) for role in lost} | dict.fromkeys(not_started, Obstacle.NO_AUTO_START)


def _blocked(engine: Engine, trial: Trial, work: NodeWork) -> Trial:
    """Return the trial of a patching run that has stopped at this node."""
    outcome = replace(trial.outcome, verdict=RehearsalVerdict.BLOCKED, reason=work.message)
    stranded = obstacles_in(patching_verdict(engine.facts, work.node))
    lacks_quorum = work.message.code == "patching-costs-quorum"
    return Trial(outcome, {**trial.obstacles, **stranded}, lacks_quorum=lacks_quorum, other_reason=work.message)
