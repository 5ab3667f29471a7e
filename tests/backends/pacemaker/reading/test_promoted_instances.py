"""Constraints on promoted instances: they decide where a clone is promoted, not where it runs."""

from pathlib import Path

import pytest

from clustermgr.backends.pacemaker.acting import settings
from clustermgr.backends.pacemaker.parsing.node_views import View
from clusters.domain.commands import SetResource, SetRole
from clusters.domain.items import Resource, Role
from clusters.domain.operations import Phase
from tests.backends.pacemaker.pacemaker_programs import build_cib, cluster_state, meta, needs_pacemaker, read_view

pytestmark = needs_pacemaker

CLONE = (
    f'<clone id="led">{meta("led", promotable="true")}'
    '<primitive id="disk" class="ocf" provider="pacemaker" type="Stateful"/></clone>'
)
EVERYWHERE = tuple(("disk", node) for node in ("node1", "node2", "node3"))


def location_constraint(node: str, score: str, role: str, name: str = "led") -> str:
    return f'<rsc_location id="{role}-{node}" rsc="{name}" node="{node}" score="{score}" role="{role}"/>'


def rule_constraint(role: str, outside: str = "") -> str:
    return (
        f'<rsc_location id="ruled" rsc="led" {outside}><rule id="ruled-r" score="-INFINITY" role="{role}">'
        '<expression id="ruled-e" attribute="#uname" operation="eq" value="node3"/></rule></rsc_location>'
    )


def set_constraint(role: str) -> str:
    refs = f'<resource_set id="some" role="{role}"><resource_ref id="led"/></resource_set>'
    return f'<rsc_location id="set" node="node3" score="-INFINITY">{refs}</rsc_location>'


def read_constraints(constraints: str, folder: Path) -> View:
    return read_view(build_cib(CLONE, constraints, running=EVERYWHERE), folder)


@pytest.mark.slow_variants
@pytest.mark.parametrize(("constraint", "promoted"), [
    *((location_constraint("node3", "-INFINITY", role), True) for role in ("Promoted", "Master")),
    *((location_constraint("node3", "-INFINITY", role), False) for role in ("Started", "Unpromoted", "Slave")),
    (rule_constraint("Promoted"), True),
    (rule_constraint("Started", 'role="Promoted"'), False),  # with a rule, Pacemaker ignores the role of the constraint
    (set_constraint("Promoted"), True),
    (set_constraint("Unpromoted"), False),
])  # fmt: skip
def test_a_ban_applies_to_promoted_instances_as_in_pacemaker(constraint: str, promoted: bool, tmp_path: Path) -> None:
    view = read_constraints(constraint, tmp_path)
    assert [ban.promoted for ban in view.monitor.bans] == [promoted]
    assert [bool(location.instance_role) for location in view.cib.locations] == [promoted]


def test_a_preferred_node_for_promotion_is_no_preferred_owner(tmp_path: Path) -> None:
    constraints = location_constraint("node3", "-INFINITY", "Promoted") + location_constraint("node1", "70", "Master")
    state = cluster_state(build_cib(CLONE, constraints, running=EVERYWHERE), tmp_path)
    role = state.find(Role, "led")
    assert role
    reasons = [(message.code, dict(message.params)["node"]) for message in role.placement_reasons]
    assert reasons == [("why-never-promoted", "node3"), ("why-promotion", "node1")]
    assert role.preferred_owners == ()
    assert {resource.possible_owners for resource in state.all(Resource)} == {None}


def test_settings_of_owners_keep_constraints_on_promotion(tmp_path: Path) -> None:
    view = read_constraints(
        location_constraint("node3", "-INFINITY", "Promoted") + location_constraint("node1", "70", "Promoted"), tmp_path
    )
    owners, preferred = SetResource("disk", (("possible_owners", "all"),)), SetRole("led", (("preferred_owners", ""),))
    assert [*settings.resource_settings(owners, view), *settings.role_settings(preferred, view)] == []
    assert settings.resource_settings_task(owners, view).phase is Phase.SUCCEEDED
    assert settings.role_settings_task(preferred, view).phase is Phase.SUCCEEDED
