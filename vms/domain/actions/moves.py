"""The actions that move virtual machines to another node."""

from collections.abc import Sequence

from clusters.domain.actions import conditions as when
from clusters.domain.actions import risks
from clusters.domain.actions.definition import Action, Answer, Group, Question, Risk, first
from clusters.domain.actions.submenus import MOVES
from clusters.domain.commands import Command, MoveRole
from clusters.domain.editing.networks import migration_refusal
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.placement.migration_slots import refuses_excess
from clusters.domain.state import State
from vms.domain import conditions as vm
from vms.domain.actions.effects import VM, is_machine, live_migration_effects, offline_effects
from vms.domain.commands import CancelMigration, LiveMigrate, QuickMigrate
from vms.domain.items import Power, VirtualMachine
from vms.domain.offline import Occasion

TARGET = Question("target", Answer.NODE)
SAVED_AND_RESTORED = (say("saved-and-restored"), say("loses-connections"))
PLANNED = first(when.has_quorum, when.owner_in_service, when.role_not_moving)
LIVE_MIGRATABLE = first(PLANNED, vm.can_live_migrate, vm.has_migration_network, when.another_node_fits)


def against_target(state: State, command: Command) -> Message:
    """Return that no network for live migrations connects the machine's node with the target, or NOTHING."""
    if not isinstance(command, LiveMigrate):
        return NOTHING
    machine = state.find(VirtualMachine, command.role)
    is_copied = machine is not None and machine.power is Power.RUNNING
    return migration_refusal(state, machine.owner, command.target) if machine and is_copied else NOTHING


def one_at_a_time(state: State, keys: Sequence[Key]) -> Message:
    """Return that this version would refuse all but one of these live migrations, or NOTHING (F05)."""
    machines = (state.find(VirtualMachine, key.id) for key in keys)
    running = [machine for machine in machines if machine and machine.power is Power.RUNNING]
    return say("select-one-machine") if len(running) > 1 and refuses_excess(state.cluster) else NOTHING


ACTIONS = (
    # Without checks of quorum or owner: a migration can always be cancelled (D03, D04).
    Action(
        "cancel-migration", VM, Group.MORE, 10, Risk.REVERSIBLE, "x", CancelMigration,
        lambda key, answers: CancelMigration(key.id), vm.migrating,
        lambda state, key: (say("stays-where-it-runs"),), applies=is_machine, submenu=MOVES,
    ),
    Action(
        "live-migrate-best", VM, Group.MOVE, 20, Risk.REVERSIBLE, "star", LiveMigrate,
        lambda key, answers: LiveMigrate(key.id), LIVE_MIGRATABLE,
        live_migration_effects, failing=risks.of_migrating, applies=is_machine, uses_migration_slot=True,
        together=one_at_a_time, submenu=MOVES,
    ),
    Action(
        "live-migrate", VM, Group.MOVE, 21, Risk.REVERSIBLE, "arrows-right-left", LiveMigrate,
        lambda key, answers: LiveMigrate(key.id, answers["target"]),
        LIVE_MIGRATABLE, live_migration_effects,
        failing=risks.of_migrating, questions=(TARGET,), letter="m", applies=is_machine,
        uses_migration_slot=True, refuses=against_target, together=one_at_a_time,
    ),
    Action(
        "quick-migrate-best", VM, Group.MOVE, 30, Risk.INTERRUPTS, "star", QuickMigrate,
        lambda key, answers: QuickMigrate(key.id), first(PLANNED, vm.can_quick_migrate, when.another_node_fits),
        offline_effects(Occasion.QUICK_MIGRATION, *SAVED_AND_RESTORED), failing=risks.of_stopping,
        applies=is_machine, submenu=MOVES,
    ),
    Action(
        "quick-migrate", VM, Group.MOVE, 31, Risk.INTERRUPTS, "player-track-next", QuickMigrate,
        lambda key, answers: QuickMigrate(key.id, answers["target"]),
        first(PLANNED, vm.can_quick_migrate, when.another_node_fits),
        offline_effects(Occasion.QUICK_MIGRATION, *SAVED_AND_RESTORED), failing=risks.of_stopping,
        questions=(TARGET,), letter="q", applies=is_machine, submenu=MOVES,
    ),
    Action(
        "move-machine-best", VM, Group.MOVE, 40, Risk.INTERRUPTS, "star", MoveRole,
        lambda key, answers: MoveRole(key.id), first(PLANNED, when.another_node_fits),
        offline_effects(Occasion.MOVE), failing=risks.of_stopping, applies=is_machine, submenu=MOVES,
    ),
    Action(
        "move-machine", VM, Group.MOVE, 41, Risk.INTERRUPTS, "arrow-right", MoveRole,
        lambda key, answers: MoveRole(key.id, answers["target"]), first(PLANNED, when.another_node_fits),
        offline_effects(Occasion.MOVE), failing=risks.of_stopping,
        questions=(TARGET,), applies=is_machine, submenu=MOVES,
    ),
)  # fmt: skip
