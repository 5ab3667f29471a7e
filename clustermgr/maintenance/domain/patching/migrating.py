"""Live migrates machines with low priority before the drain of their node, and back after its failback.

These are ordinary operations. No setting of the cluster changes, so nothing is left behind if the console stops.
"""

from dataclasses import replace
from datetime import datetime

from clustermgr.maintenance.domain.patching.beginning import other_leaving
from clustermgr.maintenance.domain.patching.low_priority import live_targets
from clustermgr.maintenance.domain.patching.migration import RunMigration, RunMigrationPhase
from clustermgr.maintenance.domain.patching.requests import (
    ACCEPTED_WITHIN,
    NEVER_SENT,
    RequestResult,
    Results,
    ask,
    migration_command,
    migration_token,
    stage_requests,
)
from clustermgr.maintenance.domain.patching.run import NodeWork, Run
from clustermgr.maintenance.domain.patching.stages import PatchingStage
from clustermgr.maintenance.domain.patching.tied_machines import is_same, named_machine
from clusters.domain.commands import PauseNode
from clusters.domain.items import Role
from clusters.domain.messages import say, to_parameter
from clusters.domain.state import State
from vms.domain.items import VirtualMachine

MAX_DEPARTURES = 3
"""Of one machine from one node. If something keeps moving it back, it is left to the drain."""


def with_departures(run: Run, state: State, results: Results, now: datetime) -> Run:
    """Put the migrations before each drain that is about to be requested."""
    if not run.live_migrates_all or run.is_held:
        return run
    pending = (request for request in stage_requests(run) if request.token not in results)
    nodes = {request.node for request in pending if isinstance(request.command, PauseNode)}
    for work in run.nodes:
        if work.node in nodes:
            run = run.with_node(replace(work, migrations=(*work.migrations, *_departures(run, work, state, now))))
    return run


def with_returns(run: Run, work: NodeWork, state: State, now: datetime) -> NodeWork:
    """Return the node, which is in service again, with its machines on their way back."""
    migrations = list(work.migrations)
    for place, migration in enumerate(migrations):
        if migration.phase is RunMigrationPhase.AWAY:
            returns = run.fails_back and migration.returns and _is_away(migration, work, state)
            migrations[place] = migration.at(RunMigrationPhase.RETURNING if returns else RunMigrationPhase.ENDED, now)
    return replace(work, migrations=tuple(migrations))


def follow_migrations(run: Run, state: State, results: Results, now: datetime) -> Run:
    for number, work in enumerate(run.nodes):
        if work.waits_for_migrations:
            run = run.with_node(_follow_node(run, number, state, results, now))
    return run


def _departures(run: Run, work: NodeWork, state: State, now: datetime) -> list[RunMigration]:
    of_run = (one for other in run.nodes for one in other.migrations)
    away = {one.machine.role for one in of_run if one.returns and one.phase is not RunMigrationPhase.ENDED}
    earlier = [one.machine.role for one in work.migrations if not one.problem]
    departures = []
    for role, target in live_targets(state, work.node, other_leaving(run, state, work.node)).items():
        machine = state.find(VirtualMachine, role)
        if machine and earlier.count(role) < MAX_DEPARTURES:
            departures.append(RunMigration(named_machine(state, machine), target, now, returns=role not in away))
    return departures


def _follow_node(run: Run, number: int, state: State, results: Results, now: datetime) -> NodeWork:
    """A machine that could not leave fails the drain, as one with a higher priority does. It is not paused instead."""
    work = run.nodes[number]
    migrations = list(work.migrations)
    failed = None
    for place, before in enumerate(work.migrations):
        if before.is_under_way:
            after = _follow(before, work, state, results.get(migration_token(number, place, before)), now)
            migrations[place] = after
            if after.phase is RunMigrationPhase.ENDED and after.problem:
                failed = after
    work = replace(work, migrations=tuple(migrations))
    if failed is None or work.stage is not PatchingStage.DRAINING:
        return work
    why = say("patching-migration-failed", name=failed.machine.name, why=to_parameter([failed.problem]))
    work = ask(run, work, why, now)
    return work.at(PatchingStage.RETURNING, now) if run.unattended else work


def _follow(
    migration: RunMigration, work: NodeWork, state: State, result: RequestResult | None, now: datetime
) -> RunMigration:
    if result and result.is_open:
        return migration
    if result and result.message.code == NEVER_SENT:
        return migration.at(migration.phase, now)
    is_leaving = migration.phase is RunMigrationPhase.LEAVING
    if (result and result.succeeded) or _is_away(migration, work, state) == is_leaving:
        return migration.at(RunMigrationPhase.AWAY if is_leaving else RunMigrationPhase.ENDED, now)
    if result:
        return migration.at(RunMigrationPhase.ENDED, now, result.message or say("outcome-unknown"))
    if not migration_command(work, migration) or not is_same(state, migration.machine):
        return migration.at(RunMigrationPhase.ENDED, now)
    if migration.problem and now - migration.since >= ACCEPTED_WITHIN:
        return migration.at(RunMigrationPhase.ENDED, now, migration.problem)
    return migration


def _is_away(migration: RunMigration, work: NodeWork, state: State) -> bool:
    role = state.find(Role, migration.machine.role)
    return role is not None and role.owner != work.node and is_same(state, migration.machine)
