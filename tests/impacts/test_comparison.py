"""Rules, emergencies, and the cases that the drawn clusters do not contain."""

from dataclasses import replace

import pytest

from clusters.domain import commands
from clusters.domain.actions.command_risks import Assessment
from clusters.domain.forecast import Forecast
from clusters.domain.requests.confirmed import beyond
from clusters.domain.requests.forecast_impact import added_by
from clusters.domain.values.impact import ANY_MACHINE, NO_HARM, Impact, impact_json, read_impact
from clusters.domain.values.traits import Trait
from clusters.presenters.words.sentences import sentence
from clusters.presenters.words.values import NOT_READ
from tests.support.small_cluster import FILES, VM, WEB, cluster
from vms.domain.commands import SetMachine, TurnOffMachine
from vms.domain.items import UNKNOWN_OFFLINE_ACTION, OfflineAction
from vms.presenters.move_kinds import OF_MACHINES

PACEMAKER = (Trait.ALWAYS_DRAINS, Trait.PLACES_CONTINUOUSLY, Trait.MAINTENANCE, Trait.MACHINE_FILES)
TURNS_OFF = replace(VM, offline_action=OfflineAction.TURN_OFF)


def test_a_rule_covers_new_machines_up_to_its_grade_and_no_other_roles():
    rule = Impact({ANY_MACHINE: {"down": 2}})
    assert not beyond(rule, Assessment([commands.MoveRole("web")], cluster()))
    assert beyond(rule, Assessment([commands.MoveRole("web")], cluster(TURNS_OFF)))
    assert beyond(rule, Assessment([commands.StopRole("web")], cluster()))
    assert beyond(rule, Assessment([commands.MoveRole("fs")], cluster()))


@pytest.mark.parametrize(
    "command",
    [
        commands.StopCluster(),
        commands.StartNode("N1", force_quorum=True),
        commands.StopNode("N1", stops_cluster=True),
        commands.FenceNode("N1"),
        commands.ConfirmNodeOff("N1"),
        TurnOffMachine("web"),
    ],
)
def test_emergencies_are_not_held_up(command):
    shown = Assessment([command], cluster(replace(FILES, owner="N2"))).impact
    assert not beyond(shown, Assessment([command], cluster(TURNS_OFF)), is_whole_request=True)


def test_a_machine_that_was_not_read_counts_as_the_worst_and_is_called_unknown():
    unread = Assessment([commands.MoveRole("new")], cluster(replace(WEB, id="new", name="NEW")))
    assert "NEW: “Interrupted in an unknown way”" in sentence(beyond(Impact({"role/new": {"down": 3}}), unread))
    assert not beyond(Impact({"role/new": {"down": 4}}), unread)


def test_only_a_third_value_is_a_difference():
    def assessed(*tags, **more):
        return Assessment([SetMachine("web", (("tags", "c,d"),))], cluster(replace(VM, tags=tags, **more)))

    shown = assessed("a", "b").impact
    assert not beyond(shown, assessed("b", "a"))
    assert not beyond(shown, assessed("d", "c"))
    assert "from “a, b” to “a”" in sentence(beyond(shown, assessed("a")))
    assert "has not been read" in sentence(beyond(shown, assessed(is_hardware_known=False)))
    assert assessed(is_hardware_known=False).impact == NO_HARM


@pytest.mark.parametrize(
    "command",
    [
        commands.MaintainCluster(on=False),
        commands.MaintainNode("N1", on=False),
        commands.ManageRole("web", on=True),
        commands.CleanUp("web"),
    ],
)
def test_pacemaker_catches_up_with_a_stop_by_the_offline_action(command):
    overdue = replace(WEB, persistent_online=False)
    shown = Assessment([command], cluster(overdue, traits=PACEMAKER)).impact
    assert shown.grade("role/web", "down") == 1
    assert beyond(shown, Assessment([command], cluster(overdue, TURNS_OFF, traits=PACEMAKER)))


def test_a_forecast_adds_only_what_the_dialog_cannot_know():
    forecast = Forecast((), stopping=("fs",), restarting=("web",))
    added = added_by(forecast, Assessment([commands.MoveRole("web")], cluster(TURNS_OFF)))
    assert added == Impact({"role/fs": {"down": 2, "lost": 1}}, has_forecast=True)
    assert read_impact(impact_json(added)) == added


@pytest.mark.parametrize(("traits", "grade"), [((Trait.WINDOWS,), 1), (PACEMAKER, 0)])
def test_an_unread_threshold_does_not_promise_a_live_migration(traits, grade):
    state = cluster(replace(WEB, priority=1000), traits=traits)
    assert Assessment([commands.PauseNode("N1")], state).impact.grade("role/web", "down") == grade


def test_the_move_dialog_does_not_call_an_unknown_offline_action_save():
    state = cluster(replace(VM, warnings=(UNKNOWN_OFFLINE_ACTION,)))
    assert OF_MACHINES["move-machine"].setting(state, "web") == NOT_READ
