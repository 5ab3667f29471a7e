"""Whether a move or a drain would leave its roles running, and keep machines away from a hypervisor that is down."""

from dataclasses import replace

import pytest

from clustermgr.backends.pacemaker.forecasting import down_hypervisors, move_checks
from clustermgr.backends.pacemaker.parsing.monitor import Unit
from clustermgr.backends.pacemaker.state.staying_roles import roles_on
from tests.backends.pacemaker.acting.test_harm_checks import bars, cib
from tests.backends.pacemaker.forecasting.small_view import ADDRESS, instance, move, node, plan, role, view

IP = role("ip", "1", agent=ADDRESS)


def test_a_move_is_refused_if_the_view_or_the_plan_lacks_its_role():
    before = view()
    for name, after in (
        ("new", plan(before, role("new", "3"), migrates=["new"])),
        ("web", replace(plan(before, migrates=["web"]), units=())),
    ):
        assert move_checks.refusals([move(name, "node3")], after, before)[name].code == "would-not-be-placed-there"


@pytest.mark.parametrize(("tasks", "codes"), [((), []), (("stop", "start"), ["would-be-restarted"])])
def test_a_role_that_has_just_arrived_by_itself_is_not_restarted(tasks, codes):
    before = view()
    after = replace(plan(before, role("web", "3")), operations=tuple(("web", task) for task in tasks))
    assert [reason.code for reason in move_checks.refusals([move("web", "node3")], after, before).values()] == codes


def test_without_a_plan_only_a_move_to_a_node_that_the_user_has_seen_is_sent():
    planned = [move("seen", "node3"), move("unseen", "node3"), move("anywhere", "node1", away=True)]
    assert move_checks.refusals_without_plan(planned, unshown={"unseen"}).keys() == {"unseen", "anywhere"}


def test_a_drain_need_not_start_the_stopped_part_of_a_group():
    def group(on):
        return Unit("web", "group", False, (instance("guest", on), instance("agent", agent=ADDRESS)))

    before = view(group("1"))
    assert not move_checks.drain_refusal([group("1")], plan(before, group("3")), before)


@pytest.mark.parametrize(("target_role", "code"), [("", "drain-would-stop"), ("Stopped", "")])
def test_without_a_plan_only_a_role_that_should_run_needs_another_node(target_role, code):
    before = view(role("web", "1", target_role=target_role), text=cib(bars("web", "node2", "node3")))
    assert move_checks.unplanned_drain_refusal(roles_on("1", before), before).code == code


@pytest.mark.parametrize(("name", "down", "code"), [
    ("web", "1", "hypervisor-holds-machines"),
    ("web", "3", "hypervisor-down"),
    ("web", "2", ""),
    ("ip", "1", ""),
    ("unreported", "3", ""),
])  # fmt: skip
def test_only_the_move_of_a_machine_needs_both_hypervisors(name, down, code):
    assert down_hypervisors.move_refusal(move(name, "node3"), {down}, view(IP)).code == code


PLANS = {
    "a machine leaves it": (role("web", "3"), role("web", "1"), "hypervisor-holds-machines"),
    "a machine goes there": (role("web", "1"), role("web", "3"), "hypervisor-would-be-chosen"),
    "a machine stays there": (role("web", "3"), role("web", "3"), ""),
    "a failed migration to it is cleaned up": (role("web", "1", "3"), role("web", "1"), ""),
    "an address goes there": (IP, role("ip", "3", agent=ADDRESS), ""),
}


@pytest.mark.parametrize(("present", "planned", "code"), PLANS.values(), ids=PLANS)
def test_a_plan_takes_no_running_machine_to_or_from_a_hypervisor_that_is_down(present, planned, code):
    before = view(present)
    assert down_hypervisors.plan_refusal(plan(before, planned), {"3"}, before).code == code


DRAINS = {
    "Pacemaker may choose it": ("3", (), {}, "hypervisor-may-be-tried"),
    "the machine has another target": ("3", (IP,), {"web": "2"}, ""),
    "its node is paused": ("3", (node("3", standby=True),), {}, ""),
    "it has the machine": ("1", (), {"web": "2"}, "hypervisor-holds-machines"),
}


@pytest.mark.parametrize(("down", "facts", "targets", "code"), DRAINS.values(), ids=DRAINS)
def test_a_drain_without_a_plan_must_not_need_a_hypervisor_that_is_down(down, facts, targets, code):
    before = view(*facts)
    assert down_hypervisors.unplanned_drain_refusal(roles_on("1", before), targets, {down}, before).code == code
