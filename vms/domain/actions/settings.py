"""The actions that change the settings of virtual machines."""

from collections.abc import Mapping

from clusters.domain.actions.definition import Action, ActionContext, AnswerKind, Group, Question, Risk, always
from clusters.domain.actions.submenus import PROPERTIES, REPORTS
from clusters.domain.commands import Command, values_in
from clusters.domain.commands.role_settings import against_values
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.state import State
from clusters.domain.values.traits import Trait
from vms.domain import commands, settings
from vms.domain import conditions as vm
from vms.domain.actions.effects import VM, is_machine
from vms.domain.items import OfflineAction, VirtualMachine
from vms.domain.replicas import guards
from vms.domain.setting_rows import MACHINE_SETTINGS, OFFLINE_ACTION

SETTINGS = ("memory_mb", "cpus")
MONITORING = ("monitor_heartbeat", "monitor_applications", "protected_network")
TEXTS = ("notes", "tags")
SIZES = tuple(
    Question(name, AnswerKind.NUMBER, optional=True, least=1, kind=MACHINE_SETTINGS[name].kind) for name in SETTINGS
)
"""These take the numbers of released versions. The command has the limits of the rows."""


def refresh_effects(state: State, key: Key) -> tuple[Message, ...]:
    is_file = Trait.MACHINE_FILES in state.cluster.traits
    return (say("definition-is-replaced" if is_file else "configuration-read-again"),)


def may_have_drift(context: ActionContext, key: Key) -> Message:
    """Windows does not report whether the cluster has read the present configuration."""
    return NOTHING if Trait.WINDOWS in context.state.cluster.traits else vm.drifted(context, key)


def repair_effects(state: State, key: Key) -> tuple[Message, ...]:
    """Return what the repair of a machine corrects."""
    machine = state.find(VirtualMachine, key.id)
    return (*(say(f"repair-{code}") for code in machine.repairs), say("repair-needs-no-restart")) if machine else ()


def is_repairable(state: State, key: Key) -> bool:
    """Return whether the console could find something to correct: where files define the machines."""
    return Trait.MACHINE_FILES in state.cluster.traits and is_machine(state, key)


def values(answers: Mapping[str, str], names: tuple[str, ...]) -> tuple[tuple[str, str], ...]:
    return tuple((name, answers[name]) for name in names if name in answers)


def set_offline_action(key: Key, answers: Mapping[str, str]) -> Command:
    return commands.SetOfflineAction(key.id, OfflineAction(int(answers["action"])))


ACTIONS = (
    # The dialog "Settings" changes all settings, disks and adapters with one command.
    Action(
        name="configure-machine",
        kinds=VM,
        group=Group.CHANGE,
        place=5,
        risk=Risk.REVERSIBLE,
        icon="settings",
        command=commands.SetMachine,
        make=lambda key, answers: commands.SetMachine(key.id, values(answers, TEXTS)),
        questions=tuple(
            Question(name, AnswerKind.TEXT, clears=True, kind=MACHINE_SETTINGS[name].kind) for name in TEXTS
        ),
        refuses=lambda state, command: guards.against_settings(state, command) or settings.refusal(state, command),
        in_console=lambda command: isinstance(command, commands.SetMachine) and command.changes_only_tags,
        applies=is_machine,
        submenu=PROPERTIES,
    ),
    Action(
        name="set-offline-action",
        kinds=VM,
        group=Group.CHANGE,
        place=50,
        risk=Risk.REVERSIBLE,
        icon="settings",
        command=commands.SetOfflineAction,
        make=set_offline_action,
        check=always,
        effects=lambda state, key: (say("offline-action-scope"),),
        questions=(Question("action", AnswerKind.CHOICE, OFFLINE_ACTION.offered),),
        applies=is_machine,
        submenu=PROPERTIES,
    ),
    Action(
        name="set-machine",
        kinds=VM,
        group=Group.CHANGE,
        place=60,
        risk=Risk.REVERSIBLE,
        icon="cpu",
        command=commands.SetMachine,
        make=lambda key, answers: commands.SetMachine(key.id, values(answers, SETTINGS)),
        check=always,
        effects=lambda state, key: (say("no-refresh-needed"),),
        questions=SIZES,
        applies=is_machine,
        submenu=PROPERTIES,
    ),
    Action(
        name="set-monitoring",
        kinds=VM,
        group=Group.CHANGE,
        place=70,
        risk=Risk.REVERSIBLE,
        icon="heartbeat",
        command=commands.SetMachine,
        make=lambda key, answers: commands.SetMachine(key.id, values(answers, MONITORING)),
        questions=(
            Question("monitor_heartbeat", AnswerKind.FLAG, optional=True),
            Question("monitor_applications", AnswerKind.FLAG, optional=True),
            Question("protected_network", AnswerKind.TEXT, optional=True, clears=True),
        ),
        applies=is_machine,
        submenu=PROPERTIES,
    ),
    Action(
        name="refresh-configuration",
        kinds=VM,
        group=Group.MORE,
        place=10,
        risk=Risk.REVERSIBLE,
        icon="refresh",
        command=commands.RefreshConfiguration,
        make=lambda key, answers: commands.RefreshConfiguration(key.id),
        check=may_have_drift,
        effects=refresh_effects,
        applies=is_machine,
        submenu=REPORTS,
    ),
    Action(
        name="repair-machine",
        kinds=VM,
        group=Group.MORE,
        place=15,
        risk=Risk.REVERSIBLE,
        icon="adjustments",
        command=commands.RepairMachine,
        make=lambda key, answers: commands.RepairMachine(key.id),
        check=vm.repairable,
        effects=repair_effects,
        applies=is_repairable,
        submenu=REPORTS,
    ),
    Action(
        name="reset-monitored",
        kinds=VM,
        group=Group.MORE,
        place=20,
        risk=Risk.REVERSIBLE,
        icon="stethoscope",
        command=commands.ResetMonitored,
        make=lambda key, answers: commands.ResetMonitored(key.id),
        check=vm.critical,
        effects=lambda state, key: (say("critical-mark-removed"),),
        applies=is_machine,
        submenu=REPORTS,
    ),
    Action(
        name="change-outside",
        kinds=VM,
        group=Group.BREAK,
        place=200,
        risk=Risk.REVERSIBLE,
        icon="external-link",
        command=commands.ChangeOutside,
        make=lambda key, answers: commands.ChangeOutside(key.id, values(answers, SETTINGS)),
        check=always,
        effects=lambda state, key: (say("changed-outside-cluster"),),
        refuses=lambda state, command: against_values(MACHINE_SETTINGS, values_in(command)),
        questions=SIZES,
        applies=is_machine,
    ),
)
