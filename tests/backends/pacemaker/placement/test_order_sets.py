"""Order constraints with resource sets or one direction, compared with what Pacemaker's scheduler does."""

import re

import pytest

from clustermgr.backends.pacemaker.forecasting.scheduler import read_plan
from clustermgr.backends.pacemaker.state.staying_roles import staying_roles
from clusters.domain.items import Role
from clusters.domain.placement.dependents import depending_on
from tests.backends.pacemaker.pacemaker_programs import (
    build_cib,
    cluster_state,
    dummy,
    meta,
    needs_pacemaker,
    read_view,
    run_program,
)
from tests.backends.pacemaker.placement.test_colocations import UNORDERED, resource_set

pytestmark = needs_pacemaker

NAMES = "abcd"
AS_IN_THE_GUIDE = resource_set("a") + resource_set("bcd", UNORDERED)


def cib_with(sets, running=NAMES, **of_b):
    resources = "".join(dummy(name, meta(name, **of_b) if name == "b" else "") for name in NAMES)
    order = f'<rsc_order id="order">{sets}</rsc_order>'
    return build_cib(resources, order, running=[(name, "node1") for name in running])


@pytest.mark.slow_variants
@pytest.mark.parametrize("sets", [
    AS_IN_THE_GUIDE,
    resource_set("abcd"),
    resource_set("abcd", UNORDERED),
    resource_set("ab", UNORDERED) + resource_set("cd", UNORDERED),
    resource_set("a") + resource_set("bc", UNORDERED) + resource_set("d"),
    resource_set("a") + resource_set("bcd", 'kind="Optional"'),
])  # fmt: skip
def test_the_roles_that_stop_with_another_are_those_that_pacemaker_stops(sets, tmp_path):
    stopping = cib_with(sets, target_role="Stopped")
    plan = read_plan(run_program(stopping, tmp_path, "crm_simulate", "--live-check", "--simulate", "--output-as=xml"))
    stopped = {unit.id for unit in plan.units if not unit.nodes}
    state = cluster_state(cib_with(sets), tmp_path)
    assert {role.id for role in depending_on(state, {"b"})} == stopped - {"b"}


ONE_WAY = 'symmetrical="false"'


def pair_with(order, **of_a):
    return build_cib(dummy("a", meta("a", **of_a)) + dummy("b"), f'<rsc_order id="order" {order}</rsc_order>')


def simulated(cib, folder):
    """Return the scheduler's output, and the status after its actions."""
    argv = ("crm_simulate", "--live-check", "--simulate", f"--save-output={folder}/after.xml")
    output = run_program(cib, folder, *argv)
    after = (folder / "after.xml").read_text()
    return output, after[after.index("<status") :]


def with_status(cib, status):
    return cib[: cib.index("<status")] + status


@pytest.mark.slow_variants
@pytest.mark.parametrize(("order", "is_interrupted", "waits"), [
    (f'first="a" then="b" {ONE_WAY}>', False, True),
    (f'first="a" first-action="stop" then="b" then-action="stop" {ONE_WAY}>', False, False),
    (f'first="a" first-action="stop" then="b" then-action="start" {ONE_WAY}>', False, False),
    ('first="a" first-action="stop" then="b" then-action="stop">', True, False),
    (f"{ONE_WAY}>{resource_set('ab')}", False, True),
    (f"{ONE_WAY}>{resource_set('ab', 'action="stop"')}", False, False),
])  # fmt: skip
def test_the_direction_and_actions_of_an_order_decide_who_depends_on_whom(order, is_interrupted, waits, tmp_path):
    running = simulated(build_cib(dummy("a") + dummy("b")), tmp_path)[1]
    without_a = pair_with(order, target_role="Stopped")
    actions = simulated(with_status(without_a, running), tmp_path)[0]
    assert bool(re.search(r"\* (Stop|Restart) +b ", actions)) is is_interrupted
    assert bool(depending_on(cluster_state(with_status(pair_with(order), running), tmp_path), {"a"})) is is_interrupted
    assert ("(blocked)" in simulated(without_a, tmp_path)[0]) is waits
    reasons = cluster_state(without_a, tmp_path).find(Role, "b").placement_reasons
    assert any(why.code == "why-earlier-stopped" for why in reasons) is waits


def test_a_stopped_role_does_not_wait_for_others_of_its_unordered_set(tmp_path):
    role = cluster_state(cib_with(AS_IN_THE_GUIDE, running=""), tmp_path).find(Role, "d")
    assert [why.params for why in role.placement_reasons if why.code == "why-earlier-stopped"] == [(("role", "a"),)]


def test_a_held_role_does_not_hold_others_of_its_unordered_set(tmp_path):
    view = read_view(cib_with(AS_IN_THE_GUIDE, running="bcd", is_managed="false"), tmp_path)
    assert staying_roles("1", view) == {"b"}
