"""The plan of a patching run does not suggest what cannot work now."""

from dataclasses import replace

from clustermgr.maintenance.presenters.patching.plan import present_plan
from clusters.domain.items import Node, Role, key_of
from clusters.domain.states import NodeState, RoleType
from clusters.presenters.current_state import state_of


def test_a_node_that_is_down_is_not_selected(cluster):
    state = state_of(cluster)
    lost = replace(state.find(Node, "ams-hv06"), state=NodeState.DOWN)
    plan = present_plan(cluster, state.with_changes([(key_of(lost), lost)]), ())
    selected = {node.id for node in plan.nodes if node.is_selected}
    assert selected
    assert lost.id not in selected


def test_the_core_group_is_not_counted_as_a_role_of_its_node(cluster):
    state = state_of(cluster)
    core = Role("core-group", "Cluster Group", type=RoleType.CORE, owner="ams-hv06")
    with_core = present_plan(cluster, state.with_changes([(key_of(core), core)]), ())
    assert {one.id: one.roles for one in with_core.nodes} == {
        one.id: one.roles for one in present_plan(cluster, state, ()).nodes
    }
