"""The conditions under which a node begins, and goes on to its next stage."""

from dataclasses import replace

import pytest

from clustermgr.maintenance.domain.patching import beginning, impacts
from clustermgr.maintenance.domain.patching.migration import RunMigration
from clustermgr.maintenance.domain.patching.requests import Request, RequestResult, stage_requests
from clustermgr.maintenance.domain.patching.steps import REFUSES_LOGONS, continue_run
from clustermgr.maintenance.domain.patching.tied_machines import plan_for_node, tied_machines
from clusters.domain.commands import PauseNode, StartRole
from clusters.domain.messages import say
from clusters.domain.states import DrainState, RoleType
from clusters.domain.values.impact import LOST, NO_HARM
from tests.clusters.domain.verdicts.small_cluster import MACHINE, WEB, cluster, node, offer
from tests.maintenance.domain.one_step import (
    DOWN,
    DRAINED,
    FAILED,
    NAMED,
    OPEN,
    SUCCEEDED,
    UP,
    results,
    run,
    shutdown,
    work,
)
from tests.maintenance.domain.test_patching import MINUTE, START
from vms.domain.commands import ShutDownMachine
from vms.domain.items import Power

MIGRATING = (RunMigration(NAMED, "N3", START),)
NO_LOGON = RequestResult(is_open=False, message=say(REFUSES_LOGONS))
TIED = (offer("N2", switches=()), offer("N3", switches=()))
ASKS = "asks a person"


@pytest.mark.parametrize(("before", "member", "result", "options", "expected"), [
    (work("draining"), DRAINED, SUCCEEDED, {}, "restarting"),
    (work("draining"), UP, SUCCEEDED, {}, "waiting"),
    (work("draining", needs_person=True), DRAINED, None, {}, ASKS),
    (work("patching"), UP, None, {"runs_command": True}, "waiting"),
    (work("patching"), UP, OPEN, {"runs_command": True}, "patching"),
    (work("patching"), replace(DOWN, paused=False), None, {"runs_command": True}, "patching"),
    (work("restarting"), UP, None, {}, "waiting"),
    (work("restarting"), UP, None, {"restarts": False}, "returning"),
    (work("restarting"), UP, OPEN, {}, "restarting"),
    (work("restarting", has_left=True), UP, None, {}, "returning"),
    (work("restarting"), DRAINED, None, {}, "restarting"),
    (work("restarting"), DRAINED, SUCCEEDED, {}, "returning"),
    (work("restarting"), DRAINED, NO_LOGON, {}, "returning"),
    (work("restarting"), DRAINED, FAILED, {}, ASKS),
    (work("restarting"), DOWN, FAILED, {}, "restarting"),
    (work("restarting", needs_person=True, has_left=True), DRAINED, None, {}, "returning"),
    (work("returning"), UP, OPEN, {}, "returning"),
    (work("returning"), replace(DOWN, paused=False), None, {}, "returning"),
    (work("draining failed"), DRAINED, None, {"unattended": True}, "returning"),
    (work("draining failed"), UP, None, {"unattended": True}, "failed"),
    (work("draining failed"), DRAINED, None, {}, "failed"),
    (work("draining failed", message=say("patching-ended-early")), DRAINED, None, {"unattended": True}, "failed"),
    (work("draining"), DRAINED, FAILED, {"unattended": True}, "returning"),
])  # fmt: skip
def test_the_next_stage(before, member, result, options, expected):
    paused = run(before, paused=True, active_at=START + 4 * MINUTE, **options)
    (after,) = continue_run(paused, cluster(member), results(paused, result), START + 4 * MINUTE).nodes
    assert (ASKS if after.needs_person else after.stage) == expected


def test_each_node_follows_its_own_operation():
    both = run(work("restarting"), work("restarting", "N3"), at_once=2)
    first, second = (request.token for request in stage_requests(both))
    after = continue_run(both, cluster(DRAINED, replace(DRAINED, id="N3")), {first: SUCCEEDED, second: OPEN}, START)
    assert [one.stage for one in after.nodes] == ["returning", "restarting"]


@pytest.mark.parametrize(("other", "own", "at_once", "expected"), [
    (work("done", "N3"), {}, 1, "draining"),
    (work("done", "N3", shutdowns=(shutdown("starting"),)), {}, 1, "waiting"),
    (work("done", "N3", shutdowns=(shutdown("not-started"),)), {}, 1, "draining"),
    (work("done", "N3"), {"shutdowns": (shutdown("starting"),)}, 2, "waiting"),
    (work("repairing", "N3"), {}, 2, "draining"),
    (work("repairing", "N3", migrations=MIGRATING), {}, 2, "waiting"),
])  # fmt: skip
def test_no_node_begins_while_machines_are_under_way(other, own, at_once, expected):
    assert beginning.begin_next(run(other, work(**own), at_once=at_once), cluster(), START).nodes[1].stage == expected


def test_a_starting_machine_does_not_count_as_a_blocked_run():
    waiting = run(work("done", "N3", shutdowns=(shutdown("starting"),)), work())
    assert beginning.check_progress(waiting, START).blocked_since is None


@pytest.mark.parametrize("fields", [{"paused": True}, {"drain": DrainState.DRAINED}])
def test_a_node_is_drained_only_while_it_is_paused_after_a_complete_drain(fields):
    assert not beginning.is_drained(node("N2", **fields))


@pytest.mark.parametrize(("earlier", "expected"), [(1, "draining"), (2, "waiting")])
def test_a_machine_is_shut_down_at_most_twice(earlier, expected):
    again = run(work(name="N1", shutdowns=(shutdown("running"),) * earlier), may_shut_down=(NAMED,))
    assert beginning.begin_next(again, cluster(*TIED), START).nodes[0].stage == expected


def test_no_machine_is_shut_down_while_a_second_one_cannot_leave():
    db = replace(WEB, id="db", name="db"), replace(MACHINE, id="db", name="db", role="db")
    machines, reason = plan_for_node(cluster(*TIED, *db), "N1", [NAMED])
    assert (machines, reason.code) == ((), "patching-roles-without-target")


def test_a_paused_machine_is_not_offered_for_a_shutdown():
    assert list(tied_machines(cluster(*TIED), "N1")) == ["web"]
    assert not tied_machines(cluster(*TIED, replace(MACHINE, power=Power.PAUSED)), "N1")


def test_no_drain_begins_that_interrupts_more_than_was_confirmed():
    confirmed = impacts.with_impact(run(work(name="N1")), NO_HARM)
    (after,) = beginning.begin_next(confirmed, cluster(replace(WEB, id="files", type=RoleType.OTHER)), START).nodes
    assert (after.stage, after.message.code) == ("waiting", "more-than-confirmed")


def test_steps_are_limited_to_what_was_confirmed_unless_they_clean_up():
    confirmed, drain = impacts.with_impact(run(work()), NO_HARM), Request("N2", PauseNode("N2"), "token")
    stop, start = (replace(drain, command=make("web"), shutdown=0) for make in (ShutDownMachine, StartRole))
    assert [impacts.impact_of_step(confirmed, step).grade("role/web", LOST) for step in (drain, stop)] == [0, 1]
    assert [impacts.impact_of_step(confirmed, step) for step in (start, replace(drain, ends_mode=True))] == [None] * 2
    assert impacts.impact_of_step(run(work()), drain) is None


@pytest.mark.parametrize(("fields", "options", "is_interrupted"), [
    ({"failback": True, "preferred_owners": ("N2",)}, {}, True),
    ({"failback": False, "preferred_owners": ("N2",)}, {}, False),
    ({"failback": True, "preferred_owners": ("N3",)}, {}, False),
    ({"home": "N2"}, {}, True),
    ({"home": "N2"}, {"fails_back": False}, False),
    ({"home": "N3"}, {}, False),
])  # fmt: skip
def test_a_run_announces_the_roles_that_fail_back(fields, options, is_interrupted):
    planned, state = run(work(), **options), cluster(replace(WEB, id="files", type=RoleType.OTHER, **fields))
    assert bool(impacts.without_rule(impacts.planned_impact(planned, state)).objects) is is_interrupted
    assert bool(impacts.interrupted_by_failback(planned, state)) is is_interrupted
