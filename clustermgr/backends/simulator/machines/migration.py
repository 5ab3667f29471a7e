"""Live migration of virtual machines: the rounds of `vms.domain.migration` as stages."""

from collections.abc import Sequence
from dataclasses import dataclass, replace

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.engine.records import MigrationStage
from clustermgr.backends.simulator.machines.lookup import last_offline_action, machine_of, resource_of, unusable_volumes
from clusters.domain.incidents.paused_machines import PAUSED_BY_STORAGE
from clusters.domain.items import Role
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message, say, to_parameter
from clusters.domain.placement import backups
from clusters.domain.placement.recovery import MoveMethod, drain_method
from clusters.domain.states import DiskUse, RoleState
from clusters.domain.values.role_statuses import RoleStatus
from vms.domain import migration
from vms.domain.items import Heartbeat, MigrationState, Power
from vms.domain.needs.machines import NEEDED_ON_TARGET
from vms.domain.offline import move_step
from vms.domain.volumes import cluster_disks

SETUP_MS = round(migration.SETUP_SECONDS * 1000)
STATES = {"setup": MigrationState.SETUP, "transfer": MigrationState.TRANSFER, "move": MigrationState.MOVE}


@dataclass(frozen=True, slots=True)
class MachineMigration:
    """How virtual machines move while they are running."""

    def status(self, engine: Engine, role: Role) -> str:
        """Return the machine's own state."""
        vm = machine_of(engine, role.id)
        if vm.heartbeat is Heartbeat.APPLICATION_CRITICAL:
            return RoleStatus.APPLICATION_CRITICAL
        is_pending = vm.power is Power.OFF and role.state is RoleState.PENDING
        return "starting" if is_pending and engine.wanted.get(resource_of(engine, role.id).id) else vm.power.value

    def information(self, engine: Engine, role: Role) -> Message:
        """Return why the machine is paused, or why its last live migration failed, until it moves or stops."""
        machine = machine_of(engine, role.id)
        if machine.power is Power.PAUSED_CRITICAL:
            return PAUSED_BY_STORAGE
        failure = machine.migration_failure
        return say("live-migration-failed", why=to_parameter((failure,))) if failure else NOTHING

    def move_step(self, engine: Engine, role: Role, has_arrived: bool) -> Message:
        vm = machine_of(engine, role.id)
        return move_step(vm.power, last_offline_action(engine, vm), has_arrived)

    def method(self, engine: Engine, role: Role) -> MoveMethod:
        """Return live migration for priorities from MoveTypeThreshold, otherwise quick migration (D05-D07)."""
        vm = machine_of(engine, role.id)
        if vm.power is not Power.RUNNING:
            return MoveMethod.MOVE
        return drain_method(role.priority, engine.setting("MoveTypeThreshold", 2000), vm.default_move)

    def plan(
        self, engine: Engine, role: Role, target: str, mb_s: int, at: MigrationStage | None = None, elapsed_ms: int = 0
    ) -> Sequence[MigrationStage]:
        """Return the preparation, one stage for each round of copying, and the final switch."""
        vm = machine_of(engine, role.id)
        shared = all(disk.use is DiskUse.SHARED_VOLUME for disk in cluster_disks(engine.facts, vm))
        if at is None or at.name == "setup":
            plan = migration.plan(vm.known_memory_mb, vm.dirty_mb_s, mb_s, shared)
            setup = MigrationStage(
                "setup",
                ms=SETUP_MS - elapsed_ms,
                begin=10 * elapsed_ms // SETUP_MS,
                end=10,
                round=0,
                left_mb=vm.known_memory_mb,
            )
            return [setup, *_copying(plan, 10)]
        share = elapsed_ms / at.ms if at.ms else 1.0
        written_mb = at.written_mb + round(vm.dirty_mb_s * elapsed_ms / 1000)
        copied = migration.Copied(at.round - 1, round(at.left_mb * (1 - share)), written_mb)
        plan = migration.plan(vm.known_memory_mb, vm.dirty_mb_s, mb_s, shared, copied)
        return _copying(plan, round(at.begin + (at.end - at.begin) * share), copied)

    def refusal(self, engine: Engine, role: Role, target: str) -> Message:
        """Return which files cannot be read on the target node, or which settings that were changed outside the cluster
        may be missing there (F21)."""
        if reason := backups.move_refusal(role):
            return reason
        if disks := unusable_volumes(engine, machine_of(engine, role.id), target):
            return say("volume-not-reached-there", disk=disks[0])
        missing = [name for name, _ in machine_of(engine, role.id).drift if name in NEEDED_ON_TARGET]
        return say("configuration-not-refreshed", what=",".join(missing)) if missing else NOTHING

    def record_progress(self, engine: Engine, role: Role, stage: MigrationStage, percent: int) -> None:
        share = (percent - stage.begin) / (stage.end - stage.begin) if stage.end > stage.begin else 0
        # Only during a round the remaining memory shrinks.
        left = stage.left_mb if stage.name != "transfer" else int(stage.left_mb * (1 - share))
        engine.change(
            machine_of(engine, role.id), migration=STATES[stage.name], migration_progress=percent,
            migration_round=stage.round, migration_left_mb=left, migration_failure=NOTHING,
        )  # fmt: skip

    def arrived(self, engine: Engine, role: Role, source: str, plan: Sequence[MigrationStage]) -> None:
        """Record the new owner and the length of the interruption (events 20415, 20418, 20417)."""
        blackout = plan[-1].ms
        vm = engine.change(
            machine_of(engine, role.id), owner=role.owner, migration=MigrationState.NONE, migration_progress=None,
            migration_round=0, migration_left_mb=0, blackout_ms=blackout,
        )  # fmt: skip
        subject = Key("role", role.id)
        engine.log(20415, subject, role.owner, vm=vm.name, blackout_ms=blackout)
        code = 20417 if blackout > migration.LONG_BLACKOUT_MS else 20418
        engine.log(code, subject, role.owner, vm=vm.name, source=source)

    def aborted(self, engine: Engine, role: Role, why: Message) -> None:
        """Record that the machine continues on its node (D04)."""
        vm = machine_of(engine, role.id)
        state = MigrationState.FAILED if why else MigrationState.CANCELLED
        engine.change(
            vm, migration=state, migration_progress=None, migration_round=0, migration_left_mb=0, migration_failure=why
        )

    def changed(self, engine: Engine, role: Role) -> None:
        """Update the owner of the machine."""
        engine.change(machine_of(engine, role.id), owner=role.owner, migration_failure=NOTHING)


def _copying(
    plan: migration.MigrationPlan, percent: int, copied: migration.Copied | None = None
) -> list[MigrationStage]:
    """Return a stage for each remaining round, and the final switch; copying ends at 90 percent."""
    ends = [round(moment * 1000) for moment in migration.phase_starts(plan)[:-1]]
    percents = [percent + (90 - percent) * (end - ends[0]) // max(ends[-1] - ends[0], 1) for end in ends]
    done, written_mb = (copied.rounds, copied.written_mb) if copied else (0, 0)
    stages = [
        MigrationStage(
            "transfer",
            ms=ends[n + 1] - ends[n],
            begin=percents[n],
            end=percents[n + 1],
            round=done + n + 1,
            left_mb=part.sent_mb,
        )
        for n, part in enumerate(plan.rounds)
    ]
    stages[0] = replace(stages[0], written_mb=written_mb)
    last = done + len(plan.rounds)
    return [
        *stages,
        MigrationStage(
            "move", ms=plan.blackout_ms, begin=90, end=100, round=last, left_mb=plan.left_mb, revocable=False
        ),
    ]
