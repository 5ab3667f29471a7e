"""When the offline action of a virtual machine runs, and what it does (F10-F18)."""

from typing import Any

import pytest

from clusters.domain.messages import NOTHING, say
from clusters.domain.values.role_statuses import RoleStatus
from vms.domain.items import OfflineAction, Power, VirtualMachine
from vms.domain.offline import DEFAULT, EFFECTS, RUNS_ON, Occasion, effects, refusal


def machine(power: Power = Power.RUNNING, **more: Any) -> VirtualMachine:
    return VirtualMachine("web", "web", "web", power=power, **more)


def test_every_power_state_is_a_status_of_roles() -> None:
    assert {power.value for power in Power} <= set(RoleStatus)


def test_save_is_the_default() -> None:  # F18
    assert machine().offline_action is DEFAULT is OfflineAction.SAVE


def test_every_occasion_and_every_offline_action_is_defined() -> None:
    assert set(RUNS_ON) == set(Occasion)
    assert set(EFFECTS) == set(OfflineAction)


@pytest.mark.parametrize("occasion", [Occasion.MOVE, Occasion.TAKEN_OFFLINE])
@pytest.mark.parametrize("action", OfflineAction)
def test_the_offline_action_runs_for_moves_and_taking_offline(
    occasion: Occasion, action: OfflineAction
) -> None:  # F10-F13, F17
    messages = effects(occasion, machine(offline_action=action))
    assert messages == (say("offline-action-runs", action=action.name.lower()), *EFFECTS[action].loses)


@pytest.mark.parametrize(
    "occasion", [Occasion.LIVE_MIGRATION, Occasion.QUICK_MIGRATION, Occasion.UNPLANNED_FAILOVER]
)  # fmt: skip
@pytest.mark.parametrize("action", OfflineAction)
def test_the_offline_action_does_not_run_otherwise(occasion: Occasion, action: OfflineAction) -> None:  # F14-F16
    assert effects(occasion, machine(offline_action=action)) == (say("offline-action-not-run"),)


def test_only_a_shutdown_waits_for_processes() -> None:  # F11, F12
    waits = [action for action, effect in EFFECTS.items() if say("waits-for-processes") in effect.loses]
    assert waits == [OfflineAction.SHUT_DOWN]


def test_turning_off_warns_of_data_loss() -> None:  # F13
    assert say("loses-data-like-power-cut") in EFFECTS[OfflineAction.TURN_OFF].loses


def test_only_saving_has_the_state_saving() -> None:
    passes = [action for action, effect in EFFECTS.items() if effect.through is Power.SAVING]
    assert passes == [OfflineAction.SAVE]


def test_a_running_machine_allows_all_offline_actions() -> None:
    assert all(refusal(machine(), action) == NOTHING for action in OfflineAction)


@pytest.mark.parametrize("power", [Power.OFF, Power.SAVED])
def test_a_machine_that_is_off_cannot_be_stopped(power: Power) -> None:
    assert {refusal(machine(power), action).code for action in OfflineAction} == {"not-running"}


def test_a_shutdown_needs_the_integration_service() -> None:
    without_service = machine(guest_shutdown=False)
    assert refusal(without_service, OfflineAction.SHUT_DOWN) == say("no-shutdown-component")
    assert refusal(without_service, OfflineAction.SHUT_DOWN_FORCED) == say("no-shutdown-component")
    assert refusal(without_service, OfflineAction.TURN_OFF) == NOTHING


def test_a_machine_that_hangs_while_stopping_can_be_turned_off() -> None:
    stuck = machine(Power.STOPPING)
    assert refusal(stuck, OfflineAction.SAVE) == say("busy", doing="stopping")
    assert refusal(stuck, OfflineAction.TURN_OFF) == NOTHING


def test_a_machine_in_an_unknown_state_allows_no_action() -> None:
    assert {refusal(machine(Power.UNKNOWN), action).code for action in OfflineAction} == {"state-unknown"}
