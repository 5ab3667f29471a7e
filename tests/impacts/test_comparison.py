"""Rules, emergencies, and the cases that the drawn clusters do not contain."""

from dataclasses import replace

import pytest

from clusters.domain import commands
from clusters.domain.actions.command_risks import Assessment
from clusters.domain.forecast import Forecast
from clusters.domain.items import Resource
from clusters.domain.messages import from_parameter
from clusters.domain.requests.confirmed import beyond, beyond_by_command, part_for
from clusters.domain.requests.forecast_impact import added_by
from clusters.domain.states import ResourceState
from clusters.domain.values.impact import ANY_MACHINE, ANY_ROLE, NO_HARM, Impact, impact_json, read_impact
from clusters.domain.values.traits import Trait
from clusters.presenters.words.sentences import sentence
from clusters.presenters.words.values import NOT_READ
from tests.support.small_cluster import FILES, VM, WEB, cluster
from vms.domain.commands import SetMachine, TurnOffMachine
from vms.domain.items import UNKNOWN_OFFLINE_ACTION, OfflineAction
from vms.presenters.move_kinds import OF_MACHINES

PACEMAKER = (Trait.ALWAYS_DRAINS, Trait.PLACES_CONTINUOUSLY, Trait.MAINTENANCE, Trait.MACHINE_FILES)
TURNS_OFF = replace(VM, offline_action=OfflineAction.TURN_OFF)
SHARE = Resource("share", "share", role="fs", state=ResourceState.ONLINE)
QUORUM = {"votes": 3, "votes_needed": 2, "votes_present": 3}
PRIORITY = (("priority", "3000"),)


def differences(refusal):
    return [one.code for one in from_parameter(dict(refusal.params)["why"])] if refusal else []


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


def test_only_a_whole_request_is_refused_because_the_cluster_would_survive_less():
    only_n1 = commands.SetResource("share", (("possible_owners", "N1"),))
    now = Assessment([only_n1], cluster(SHARE, **QUORUM))
    assert beyond(now.impact_on_objects, now, is_whole_request=True)
    assert not beyond(now.impact, now, is_whole_request=True)
    assert not beyond(now.impact_on_objects, now)


def test_a_role_gets_none_of_its_commands_if_that_for_a_resource_does_more():
    requested = [commands.SetRole("fs", PRIORITY), commands.TakeOffline("share"), commands.SetRole("web", PRIORITY)]
    assert [bool(why) for why in beyond_by_command(NO_HARM, requested, cluster(SHARE))] == [True, True, False]


@pytest.mark.parametrize(("has_forecast", "kept"), [(False, {"role/web"}), (True, {"role/web", "role/fs"})])
def test_the_operation_of_a_role_keeps_other_roles_only_from_a_forecast(has_forecast, kept):
    confirmed = Impact({"role/web": {"down": 2}, "role/fs": {"down": 2}}, has_forecast)
    assert part_for(confirmed, Assessment([commands.MoveRole("web")], cluster())).objects.keys() == kept


def test_a_command_that_can_stop_any_role_needs_that_confirmed():
    named_like_the_rule = replace(WEB, id=ANY_ROLE)
    forced = Assessment([commands.StartNode("N1", force_quorum=True)], cluster(named_like_the_rule))
    every_machine = Impact({ANY_MACHINE: {"down": 4, "lost": 1}})
    assert differences(beyond(every_machine, forced)) == ["any-role-can-stop"]


@pytest.mark.parametrize(("confirmed", "present", "accepts_unread", "codes"), [
    ({}, {"tags": ("b",)}, False, []),
    ({"tags": "a"}, {"tags": ("b",)}, True, ["value-has-changed"]),
    ({"tags": "a"}, {"is_hardware_known": False}, False, ["value-is-unread"]),
    ({"tags": "a"}, {"is_hardware_known": False}, True, []),
], ids=["no value was shown", "changed", "unread", "unread in a backend"])  # fmt: skip
def test_a_value_is_compared_if_it_was_shown(confirmed, present, accepts_unread, codes):
    now = Assessment([SetMachine("web", (("tags", "c"),))], cluster(replace(VM, **present)))
    assert differences(beyond(Impact({"role/web": confirmed}), now, accepts_unread=accepts_unread)) == codes
