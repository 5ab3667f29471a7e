"""The conditions under which a node begins, and goes on to its next stage."""

from dataclasses import replace

import pytest

from clustermgr.maintenance.domain.patching import beginning, impacts
from clustermgr.maintenance.domain.patching.migration import RunMigration
from clustermgr.maintenance.domain.patching.requests import Request, RequestResult, migration_token, stage_requests
from clustermgr.maintenance.domain.patching.steps import REFUSES_LOGONS, continue_run, continue_unseen
from clustermgr.maintenance.domain.patching.storage_mode import ModePhase, StorageMode
from clustermgr.maintenance.domain.patching.tied_machines import plan_for_node, tied_machines
from clusters.domain.commands import PauseNode, StartRole
from clusters.domain.messages import say
from clusters.domain.states import DrainState, NodeState, RoleType
from clusters.domain.values.impact import LOST, NO_HARM
from clusters.domain.verdicts.recovery import NOTHING_STARTS
from tests.clusters.domain.pools.pool_cluster import changed, pool_cluster
from tests.clusters.domain.verdicts.small_cluster import MACHINE, WEB, WINDOWS, cluster, node, offer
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
WITHOUT_HYPERVISOR = replace(DRAINED, remarks=(say("hypervisor-down"),))
MODE_ON = StorageMode(ModePhase.ON)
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
    (work("draining failed"), WITHOUT_HYPERVISOR, None, {"unattended": True}, "failed"),
    (work("restarting"), WITHOUT_HYPERVISOR, SUCCEEDED, {}, "restarting"),
    (work("draining", message=say("more-than-confirmed", why="")), UP, None, {}, ASKS),
    (work("draining", refused_at=START + 3 * MINUTE), UP, None, {}, "waiting"),
    (work("draining", storage_mode=StorageMode(ModePhase.DUE)), DRAINED, SUCCEEDED, {}, "draining"),
    (work("storage-maintenance"), replace(DOWN, paused=False), None, {}, "storage-maintenance"),
    (work("storage-maintenance", storage_mode=MODE_ON), DRAINED, SUCCEEDED, {"is_held": True}, "storage-maintenance"),
])  # fmt: skip
def test_the_next_stage(before, member, result, options, expected):
    paused = run(before, paused=True, active_at=START + 4 * MINUTE, **options)
    (after,) = continue_run(paused, cluster(member), results(paused, result), START + 4 * MINUTE).nodes
    assert (ASKS if after.needs_person else after.stage) == expected


def test_each_node_follows_its_own_operation():
    both = run(work("restarting"), work("restarting", "N3"), at_once=2)
    first, second = (request.token for request in stage_requests(both))
    after = continue_run(both, cluster(DRAINED, replace(DRAINED, id="N3")), {first: OPEN, second: SUCCEEDED}, START)
    assert [one.stage for one in after.nodes] == ["restarting", "returning"]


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


def test_no_machine_is_shut_down_if_the_node_cannot_leave_beside_another_one():
    state = cluster(*TIED, replace(WEB, id="files", name="files", type=RoleType.OTHER), node("N3", memory_mb=4096))
    assert plan_for_node(state, "N1", [NAMED])[0] == (NAMED,)
    assert list(tied_machines(state, "N1", leaving=["N2"])) == ["web"]
    machines, reason = plan_for_node(state, "N1", [NAMED], leaving=["N2"])
    assert (machines, bool(reason)) == ((), True)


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


@pytest.mark.parametrize(("other", "is_held"), [
    (work("done"), False), (work("draining"), True), (work("done", shutdowns=(shutdown("starting"),)), True),
])  # fmt: skip
def test_a_paused_run_is_held_after_a_long_silence_only_if_it_was_at_work(other, is_held):
    paused = run(other, work(name="N3"), paused=True)
    assert continue_unseen(paused, cluster(), {}, START + 600 * MINUTE).is_held is is_held


def test_a_node_does_not_go_on_while_the_run_migrates_its_machines():
    emptying = run(work("draining", "N1", migrations=MIGRATING), paused=True)
    found = {migration_token(0, 0, MIGRATING[0]): OPEN}
    assert continue_run(emptying, cluster(*TIED), found, START).nodes[0].stage == "draining"


@pytest.mark.parametrize(("stopping", "expected"), [(False, "storage-maintenance"), (True, "returning")])
def test_the_drives_of_a_pool_are_prepared_before_a_person_patches(stopping, expected):
    manual = run(work("draining"), restarts=False, stopping=stopping)
    state = changed(pool_cluster(version="2016"), "N2", paused=True, state=NodeState.PAUSED, drain=DrainState.DRAINED)
    assert continue_run(manual, state, results(manual, SUCCEEDED), START).nodes[0].stage == expected


def test_no_machine_is_shut_down_that_another_role_depends_on():
    app = replace(WEB, id="app", owner="N2", placement_reasons=(say("why-after-must", roles="web"),))
    machines, reason = plan_for_node(cluster(*TIED, app), "N1", [NAMED])
    assert (machines, reason.code) == ((), "verdict-dependents-stop")


def test_no_machine_is_shut_down_while_the_storage_is_not_ready():
    refused = run(work(name="N1", refused_at=START), may_shut_down=(NAMED,))
    assert beginning.begin_next(refused, cluster(*TIED), START).nodes[0].shutdowns == ()


@pytest.mark.parametrize("item", [
    replace(WINDOWS, hint=say(min(NOTHING_STARTS))), replace(WEB, memory_mb=None),
])  # fmt: skip
def test_a_fault_of_the_cluster_or_unread_memory_ties_no_machine(item):
    assert not tied_machines(cluster(item), "N1")
