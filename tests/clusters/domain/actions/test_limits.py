"""What a cluster cannot do is part of its state. The most specific reason is shown."""

from clusters.domain.commands import MoveRole, PauseNode, StopRole
from clusters.domain.items import Limits, Role
from clusters.domain.keys import Key
from clusters.domain.limits import ANY, Refusals, as_limits, refusals_by_command, refuse_all, with_limits
from clusters.domain.messages import NOTHING, say
from clusters.domain.state import State

WEB, DB = Key("role", "web"), Key("role", "db")
ROLES = State.of([Role("web", "web"), Role("db", "db")])
COMMANDS = ((MoveRole, "role"), (StopRole, "role"), (PauseNode, "node"))


def seen(can):
    return with_limits(ROLES, as_limits(refusals_by_command(ROLES, COMMANDS, can)))


def test_a_reason_applies_to_its_object():
    state = seen(lambda command, key: say("busy") if (command, key) == (MoveRole, WEB) else NOTHING)
    refusals = Refusals(state)
    assert refusals.reason(MoveRole, WEB) == say("busy")
    assert refusals.reason(MoveRole, DB) == refusals.reason(StopRole, WEB) == NOTHING


def test_a_reason_for_all_objects_is_stored_once():
    state = seen(lambda command, key: say("not-supported"))
    assert [limits.id for limits in state.all(Limits)] == [ANY]
    assert Refusals(state).reason(StopRole, DB) == say("not-supported")


def test_a_general_reason_does_not_hide_a_specific_one():
    state = refuse_all(seen(lambda command, key: say("busy") if key == WEB else NOTHING), say("cluster-read-only"))
    assert Refusals(state).reason(StopRole, WEB) == say("busy")
    assert Refusals(state).reason(StopRole, DB) == say("cluster-read-only")
    assert Refusals(state).reason(PauseNode, Key("node", "n1")) == say("cluster-read-only")


def test_limits_are_replaced_by_each_observation():
    refused = seen(lambda command, key: say("busy"))
    free = with_limits(refused, as_limits(refusals_by_command(refused, COMMANDS, lambda command, key: NOTHING)))
    assert not free.all(Limits)


def test_an_exempt_command_stays_possible_until_everything_is_refused_again():
    state = refuse_all(ROLES, say("no-quorum"), but=[StopRole])
    assert Refusals(state).reason(MoveRole, WEB) == say("no-quorum")
    assert Refusals(state).reason(StopRole, WEB) == NOTHING
    assert Refusals(state).is_exempt(StopRole)
    read_only = refuse_all(state, say("cluster-read-only"))
    assert Refusals(read_only).reason(StopRole, WEB) == say("cluster-read-only")
    assert not Refusals(refuse_all(read_only, say("no-quorum"), but=[StopRole])).is_exempt(StopRole)
