"""Runs all ready-made rehearsals of a cluster, within a limit of processor time."""

import logging
import time
from collections.abc import Callable, Iterator, Sequence
from datetime import datetime, tzinfo
from functools import partial

from clustermgr.backends.simulator.copies.from_state import engine_from_state
from clustermgr.backends.simulator.engine import rest
from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.rehearsals.changes import set_property
from clustermgr.backends.simulator.rehearsals.findings import MAX_CHANGE_MS, Investigation
from clustermgr.backends.simulator.rehearsals.interruptions import is_serving
from clustermgr.backends.simulator.rehearsals.joining import joined_trial
from clustermgr.backends.simulator.rehearsals.machines import Machines, groups_of
from clustermgr.backends.simulator.rehearsals.trial import MAX_TIMERS, Subjects, Trial, rehearse
from clustermgr.rehearsals.domain.cases import Case, cases_of, serving_nodes, witness_kind
from clustermgr.rehearsals.domain.judged import Plans, plan_of, verdict_on_case
from clustermgr.rehearsals.domain.results import Outcome, RehearsalVerdict, Report, badness
from clusters.domain.items import Role
from clusters.domain.messages import say
from clusters.domain.observing.identities import parts_of
from clusters.domain.placement.backups import without_backups
from clusters.domain.placement.balancing import Mode
from clusters.domain.state import State
from clusters.domain.states import RoleState, WitnessKind
from clusters.domain.unread import has_unread_owners
from clusters.domain.verdicts.loses import OutageAnalysis
from clusters.domain.versions.windows_versions import windows_version

MAX_SECONDS = 540.0
"""Of processor time. Rehearsals that have not ended by then have no result, and no further change is tried."""
# Percent of the progress.
FAILURES_END = 45
PATCHING_END = 85
NO_PLANS: Plans = {}

log = logging.getLogger(__name__)


def run_all(
    state: State,
    at: datetime,
    zone: tzinfo,
    machines: Machines,
    progress: Callable[[int], None],
    max_seconds: float = MAX_SECONDS,
    plans: Plans = NO_PLANS,
) -> Report:
    """Return the report for a running cluster. `progress` receives percentages."""
    began = time.monotonic()
    deadline = time.process_time() + max_seconds

    def may_continue(first: float, width: float, share: float) -> bool:
        progress(int(first + width * share))
        return time.process_time() < deadline

    state = without_backups(state)  # the report is kept for longer than they run
    start = _copy(state, at, zone, machines)
    running = frozenset(role.id for role in start.facts.all(Role) if is_serving(role))
    subjects = Subjects(running, groups_of(start.facts, running))
    cases = cases_of(start.facts)
    analysis = OutageAnalysis(state)
    trials = []
    for number, case in enumerate(cases):
        first = FAILURES_END * (number + 1) / len(cases)
        trial = _rehearse(start, case, subjects, partial(may_continue, first, PATCHING_END - FAILURES_END))
        trials.append(joined_trial(trial, verdict_on_case(analysis, case, plans), plan_of(case, plans), len(running)))
    findings = Investigation(start, subjects, machines, partial(may_continue, PATCHING_END, 0)).findings(trials)
    return Report(
        outcomes=tuple(_rows([trial.outcome for trial in trials])),
        findings=tuple(findings),
        running=len(running),
        nodes=len(serving_nodes(start.facts)),
        seconds=round(time.monotonic() - began),
        has_disk_witness=witness_kind(state) is WitnessKind.DISK,
        is_windows=windows_version(state.cluster) is not None,
        assumes_owners=any(has_unread_owners(state, role) for role in running),
    )


def _copy(state: State, at: datetime, zone: tzinfo, machines: Machines) -> Engine:
    """Return a copy in which the changes in progress have ended, and no others begin by themselves."""
    engine = engine_from_state(_without_unplaced(state), at, machines.tables, zone)
    # The balancer moves other machines each time, so that the same cluster would get different results.
    set_property(engine, "AutoBalancerMode", str(int(Mode.NEVER)))
    engine.timeline.stop("balance")
    rest.settle(engine, MAX_CHANGE_MS, MAX_TIMERS)
    return engine


def _without_unplaced(state: State) -> State:
    """Leave out the stopped roles that have no node, as on Pacemaker. The copy would give them one, and drain them."""
    stopped = (role for role in state.all(Role) if role.state is RoleState.OFFLINE and not role.persistent_online)
    unplaced = (role for role in stopped if role.is_workload and not role.owner)
    return state.with_changes((key, None) for role in unplaced for key in parts_of(role.id, state) if key in state)


def _rehearse(start: Engine, case: Case, subjects: Subjects, may_continue: Callable[[float], bool]) -> Trial:
    try:
        return rehearse(start, case, subjects, may_continue)
    except Exception:
        # A real cluster can be in a state that the simulator never reaches by itself.
        log.exception("cluster %r: the rehearsal %r has failed", start.facts.cluster.name, case.key)
        return Trial(Outcome(case, RehearsalVerdict.UNKNOWN, reason=say("drill-simulator-failed")))


def _rows(outcomes: Sequence[Outcome]) -> Iterator[Outcome]:
    """Yield one outcome for each key: the worst."""
    for key in dict.fromkeys(outcome.case.key for outcome in outcomes):
        yield max((outcome for outcome in outcomes if outcome.case.key == key), key=badness)
