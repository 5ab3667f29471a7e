"""Which commands are checked, what a plan would stop, and the worst that a command may do without a plan."""

from dataclasses import replace

import pytest

from clustermgr.backends.pacemaker.forecasting.side_effects import (
    SideEffects,
    can_have_side_effects,
    of_plan,
    without_plan,
)
from clusters.domain import commands
from tests.backends.pacemaker.acting.test_harm_checks import bars, cib
from tests.backends.pacemaker.forecasting.small_view import ADDRESS, node, plan, role, view, volume

FOLDER = frozenset({"/srv/volume"})
GUEST = node("guest", guest_resource="db")


def colocation(leader, score):
    return cib(f'<rsc_colocation id="tie" rsc="web" with-rsc="{leader}" score="{score}"/>')


STARTS = {
    "no constraints": (cib(), False),
    "it needs a shared volume": (colocation("volume-clone", "INFINITY"), False),
    "it excludes a clone": (colocation("volume-clone", "-INFINITY"), True),
    "it can pull another machine along": (colocation("db", "INFINITY"), True),
    "it is tied to something unknown": (colocation("unreported", "INFINITY"), True),
    "Pacemaker counts capacities": (cib(options={"placement-strategy": "utilization"}), True),
}


@pytest.mark.parametrize(("text", "is_checked"), STARTS.values(), ids=STARTS)
def test_a_start_is_checked_if_it_can_displace_another_role(text, is_checked):
    assert can_have_side_effects(commands.StartRole("web"), view(role("web"), text=text)) is is_checked


WEB = frozenset({"web"})
# The cluster before the plan; the stopped resource, its node, and the role afterwards; the effects.
PLANS = {
    "a machine stops": ((), ("web", "node1", role("web")), SideEffects(off={"web": "node1"}, leaving=WEB)),
    "a machine restarts": (
        (), ("web", "node1", role("web", "3")), SideEffects(restarted={"web": "node1"}, leaving=WEB),
    ),
    "an administrator has stopped it": (
        (role("web", "1", target_role="Stopped"),), ("web", "node1", role("web")), SideEffects(leaving=WEB),
    ),
    "its node is lost already": ((node("1", unclean=True),), ("web", "node1", role("web", "3")), SideEffects()),
    "an address stops": ((role("ip", "1", agent=ADDRESS),), ("ip", "node1", role("ip")), SideEffects()),
    "a resource that is not reported stops": ((), ("new", "node1", role("new")), SideEffects()),
    "a host unmounts": ((), ("volume", "node3", volume("1", "2")), SideEffects(unmounted={"node3": FOLDER})),
    "a guest node unmounts": (
        (GUEST, role("ip", "guest", agent=ADDRESS)), ("volume", "guest", volume("1", "2", "3")), SideEffects(),
    ),
    "a guest node that hosts a machine unmounts": (
        (GUEST, role("web", "guest")), ("volume", "guest", volume("1", "2", "3")),
        SideEffects(unmounted={"guest": FOLDER}),
    ),
}  # fmt: skip


@pytest.mark.parametrize(("facts", "step", "effects"), PLANS.values(), ids=PLANS)
def test_the_effects_of_a_plan(facts, step, effects):
    before, (resource, on, after) = view(*facts), step
    assert of_plan(plan(before, after, stops=[(resource, on)]), before) == effects


@pytest.mark.parametrize("effects", [
    SideEffects(off={"web": "node1"}),
    SideEffects(restarted={"web": "node1"}),
    SideEffects(unmounted={"node1": FOLDER}),
    SideEffects(fenced=frozenset({"node1"})),
])  # fmt: skip
def test_each_harm_counts_unless_it_is_planned_anyway(effects):
    assert effects.without(SideEffects())
    assert not replace(effects, leaving=WEB).without(effects)


def rule(strength):
    values = {"type": "different-node", "strength": strength, "members": "web,db"}
    return commands.AddAffinityRule("apart", tuple(values.items()))


UNMANAGED, BLOCKED = role("web", "1", managed=False), role("web", "1", blocked=True)
PAUSED = node("1", standby=True)
MANAGE, END_MAINTENANCE = commands.ManageRole("web", on=True), commands.MaintainCluster(on=False)
ONLY_NODE3 = (("possible_owners", "3"),)
ENDANGERED = {
    "forbid the node of an address": (
        view(role("ip", "1", agent=ADDRESS)), commands.SetResource("ip", ONLY_NODE3), set(),
    ),
    "forbid nodes while the machine is off": (view(role("web")), commands.SetResource("web", ONLY_NODE3), set()),
    "an enforced rule": (view(), rule("enforced"), {"web", "db"}),
    "a rule that is only a preference": (view(), rule("preferred"), set()),
    "always apart": (view(), commands.SetRole("web", (("apart_always", "front"),)), {"web"}),
    "a priority": (view(UNMANAGED, PAUSED), commands.SetRole("web", (("priority", "3000"),)), set()),
    "manage on a paused node": (view(UNMANAGED, PAUSED), MANAGE, {"web"}),
    "manage on a forbidden node": (view(UNMANAGED, text=cib(bars("web", "node1"))), MANAGE, {"web"}),
    "manage while another node is paused": (view(UNMANAGED, node("3", standby=True)), MANAGE, set()),
    "manage another machine": (view(UNMANAGED, PAUSED), commands.ManageRole("db", on=True), set()),
    "clean up on a paused node": (view(BLOCKED, PAUSED), commands.CleanUp("web"), {"web"}),
    "end maintenance with a paused node": (view(UNMANAGED, PAUSED), END_MAINTENANCE, {"web"}),
    "end maintenance while a managed machine leaves": (view(PAUSED), END_MAINTENANCE, set()),
}  # fmt: skip


@pytest.mark.parametrize(("before", "command", "machines"), ENDANGERED.values(), ids=ENDANGERED)
def test_without_a_plan_a_machine_that_loses_its_node_may_stop(before, command, machines):
    assert without_plan(command, before).off.keys() == machines


def test_without_a_plan_a_volume_is_unmounted_on_all_its_hosts():
    effects = without_plan(commands.StopRole("volume-clone"), view(GUEST, volume("1", "3", "guest")))
    assert effects == SideEffects(unmounted={"node1": FOLDER, "node3": FOLDER})


STOPPED, STILL_MOUNTED = node("3", online=False), volume("1", "2", "3", managed=False)
FENCED = {
    "end maintenance": ((STOPPED, STILL_MOUNTED), END_MAINTENANCE, {"node3"}),
    "manage the volume": ((STOPPED, STILL_MOUNTED), commands.ManageRole("volume-clone", on=True), {"node3"}),
    "manage a machine on another node": ((STOPPED, STILL_MOUNTED), MANAGE, set()),
    "clean up": ((STOPPED, STILL_MOUNTED), commands.CleanUp("volume-clone"), set()),
    "a setting": ((STOPPED, STILL_MOUNTED), commands.SetRole("web", (("priority", "3000"),)), set()),
    "the node has left nothing": ((STOPPED, volume("1", "2")), END_MAINTENANCE, set()),
    "the node has failed": ((replace(STOPPED, unclean=True), STILL_MOUNTED), END_MAINTENANCE, set()),
}


@pytest.mark.parametrize(("facts", "command", "nodes"), FENCED.values(), ids=FENCED)
def test_without_a_plan_a_stopped_node_may_be_fenced_for_what_it_has_left(facts, command, nodes):
    assert without_plan(command, view(*facts)).fenced == nodes
