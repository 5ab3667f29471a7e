"""The operations that a patching run needs now, and their results."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass, replace
from datetime import datetime, timedelta

from clustermgr.maintenance.domain.patching.migration import RunMigration, RunMigrationPhase
from clustermgr.maintenance.domain.patching.run import NodeWork, Run
from clustermgr.maintenance.domain.patching.shutdown import Shutdown, ShutdownPhase
from clustermgr.maintenance.domain.patching.stages import PatchingStage
from clustermgr.maintenance.domain.patching.storage_mode import ModePhase
from clusters.domain.commands import (
    Command,
    Failback,
    MoveRole,
    PatchNode,
    PauseNode,
    ResumeNode,
    SetStorageMaintenance,
    ShutDownNode,
    StartRole,
)
from clusters.domain.messages import NOTHING, Message
from clusters.domain.values.impact import MORE_THAN_CONFIRMED
from vms.domain.commands import LiveMigrate, ShutDownMachine

ACCEPTED_WITHIN = timedelta(minutes=3)
"""If the cluster refuses a step for longer, the run asks a person."""
NEVER_SENT = "windows-never-sent"
"""The message of an operation that a restart of the console has ended before its first call."""


@dataclass(frozen=True, slots=True)
class Request:
    """A command for a node of the run. The same `token` always means the same request."""

    node: str
    command: Command
    token: str
    ends_mode: bool = False  # it ends storage maintenance mode, and belongs to no stage
    shutdown: int | None = None  # its place among those of the node; it belongs to no stage either
    migration: int | None = None  # likewise


@dataclass(frozen=True, slots=True)
class RequestResult:
    """The state of a request: still open, or ended with or without success."""

    is_open: bool
    succeeded: bool = False
    message: Message = NOTHING


Results = Mapping[str, RequestResult]
"""By the token of the request. A request that is not stored yet is missing."""


def requests(run: Run) -> Iterator[Request]:
    """Yield what has to be requested now, also if it was requested already."""
    for number, work in enumerate(run.nodes):
        mode = work.storage_mode
        if mode.phase is ModePhase.ENDING:
            command = (
                ResumeNode(work.node, Failback.NONE) if mode.is_by_drain else SetStorageMaintenance(work.node, on=False)
            )
            yield Request(work.node, command, ending_token(number, work), ends_mode=True)
    if not run.is_held:
        # Such a node is not paused yet, so another drain would fill it.
        is_any_emptying = any(work.stage is PatchingStage.DRAINING and work.waits_for_migrations for work in run.nodes)
        yield from (one for one in stage_requests(run) if not (is_any_emptying and isinstance(one.command, PauseNode)))
        yield from _machine_requests(run)


def _machine_requests(run: Run) -> Iterator[Request]:
    for number, work in enumerate(run.nodes):
        for place, shutdown in enumerate(work.shutdowns):
            if command := _machine_command(work, shutdown):
                yield Request(work.node, command, shutdown_token(number, place, shutdown), shutdown=place)
        for place, migration in enumerate(work.migrations):
            if command := migration_command(work, migration):
                yield Request(work.node, command, migration_token(number, place, migration), migration=place)


def migration_command(work: NodeWork, migration: RunMigration) -> Command | None:
    match migration.phase:
        case RunMigrationPhase.LEAVING if work.stage is PatchingStage.DRAINING and not work.needs_person:
            return LiveMigrate(migration.machine.role, migration.target)
        case RunMigrationPhase.RETURNING if work.stage is PatchingStage.RETURNING:
            return LiveMigrate(migration.machine.role, work.node)
    return None


def migration_token(number: int, place: int, migration: RunMigration) -> str:
    return f"migration-{number}-{place}-{migration.attempt}"


def _machine_command(work: NodeWork, shutdown: Shutdown) -> Command | None:
    match shutdown.phase:
        case ShutdownPhase.STOPPING if work.stage is PatchingStage.DRAINING:
            return ShutDownMachine(shutdown.machine.role)
        case ShutdownPhase.MOVING_BACK:
            return MoveRole(shutdown.machine.role, work.node)
        case ShutdownPhase.STARTING:
            return StartRole(shutdown.machine.role)
    return None


def shutdown_token(number: int, place: int, shutdown: Shutdown) -> str:
    return f"machine-{number}-{place}-{shutdown.attempt}"


def ending_token(number: int, work: NodeWork) -> str:
    return f"{number}-end-mode-{work.storage_mode.attempt}"


def stage_requests(run: Run) -> Iterator[Request]:
    for number, work in enumerate(run.nodes):
        command = _command(run, work)
        if command and not work.needs_person and not work.waits_for_migrations:
            yield Request(work.node, command, f"{number}-{work.stage}-{len(work.reached)}-{work.attempt}")


def _command(run: Run, work: NodeWork) -> Command | None:
    match work.stage:
        case PatchingStage.DRAINING if not work.waits_for_guests:
            return PauseNode(work.node, before_updates=run.runs_command, not_after=run.latest_restart, needs_proof=True)
        case PatchingStage.STORAGE_MAINTENANCE if work.storage_mode.is_on:
            return SetStorageMaintenance(work.node, on=True)
        case PatchingStage.PATCHING:
            return PatchNode(work.node, run.return_minutes, not_after=run.latest_restart)
        case PatchingStage.RESTARTING if run.restarts and not work.has_left:
            return ShutDownNode(work.node, restart=True, not_after=run.latest_restart, needs_proof=True)
        case PatchingStage.RETURNING if work.storage_mode.is_by_drain or not work.storage_mode.is_open:
            fails_back = run.fails_back and not work.against_failback
            return ResumeNode(work.node, Failback.IMMEDIATE if fails_back else Failback.NONE)
    return None


def ask(run: Run, work: NodeWork, message: Message, now: datetime) -> NodeWork:
    """Return the node with a question to a person. In an unattended run, it has failed."""
    if run.unattended:
        return replace(work.at(PatchingStage.FAILED, now), message=message)
    return replace(work, needs_person=True, message=message)


def while_refused(run: Run, work: NodeWork, now: datetime) -> NodeWork:
    """Return the node whose request is not accepted yet. Its message says why."""
    is_late = now - (work.since or now) >= ACCEPTED_WITHIN
    return ask(run, work, work.message, now) if work.message and is_late else work


def lasting_objection(work: NodeWork, now: datetime) -> RequestResult | None:
    """Return a failure for a step that is not stored, because it would do more than was confirmed."""
    if work.message.code == MORE_THAN_CONFIRMED and now - (work.since or now) >= ACCEPTED_WITHIN:
        return RequestResult(is_open=False, message=work.message)
    return None
