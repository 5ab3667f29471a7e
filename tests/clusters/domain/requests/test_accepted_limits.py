"""Which part of a verdict refuses a request."""

import pytest

from clusters.domain.commands import FenceNode, ManageRole, SetNode, ShutDownNode, StartRole, StopNode
from clusters.domain.messages import NOTHING, from_parameter, say
from clusters.domain.requests.accepted_limits import lasting, limits_in, needs_verdict, objection_refusal, unaccepted
from clusters.domain.verdicts.loses import ROLE_PENDING
from clusters.domain.verdicts.verdict import MAX_NAMED, YES, Limit, join, no, unknown
from tests.clusters.domain.verdicts.small_cluster import cluster

NO = no(Limit.MEMORY, say("no"))
UNKNOWN = unknown(Limit.DATA, say("unknown"))
BOTH = join((NO, UNKNOWN))


@pytest.mark.parametrize(
    ("command", "accept", "expected"),
    [
        (StopNode("N1"), (), BOTH),
        (StopNode("N1"), (Limit.MEMORY,), UNKNOWN),
        (StopNode("N1"), (Limit.DATA,), NO),
        (ManageRole("web", on=True), (), BOTH),
        (StartRole("web"), (), NO),
        (FenceNode("N1"), (), YES),
        (SetNode("N1", (("assigned_vote", "0"),)), (), YES),
    ],
)
def test_what_speaks_against_a_command(command, accept, expected):
    assert unaccepted(BOTH, [command], cluster(), accept) == expected
    assert needs_verdict([command], cluster()) is (expected != YES)


@pytest.mark.parametrize(
    ("command", "is_accepted"),
    [(ShutDownNode("N1", stop_other_machines=True), True), (ShutDownNode("N1"), False), (StopNode("N1"), False)],
)
def test_only_stop_other_machines_accepts_their_limit(command, is_accepted):
    assert unaccepted(no(Limit.OTHER_MACHINES, say("no")), [command], cluster(), ()).is_yes is is_accepted


def test_a_pending_role_is_no_lasting_objection():
    assert lasting(join((BOTH, unknown(Limit.RECOVERY, say(ROLE_PENDING)))), cluster()) == BOTH


def test_other_names_accept_nothing():
    assert limits_in(["memory", "all", 3, ["quorum"]]) == {Limit.MEMORY}


def codes(refusal):
    return [refusal.code, *(why.code for why in from_parameter(dict(refusal.params)["why"]))]


def test_only_a_program_is_told_what_to_add():
    assert objection_refusal(YES, is_for_program=True) == NOTHING
    assert codes(objection_refusal(NO, is_for_program=True)) == ["not-safe", "no", "accept-to-continue"]
    assert codes(objection_refusal(UNKNOWN, is_for_program=False)) == ["safety-unknown", "unknown"]


def test_a_long_refusal_still_names_each_limit():
    many = join((*(no(Limit.MEMORY, say("no", number=number)) for number in range(9)), UNKNOWN))
    assert codes(objection_refusal(many, is_for_program=False)) == ["not-safe", *["no"] * MAX_NAMED, "unknown"]
