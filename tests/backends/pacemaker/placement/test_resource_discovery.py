"""Which nodes Pacemaker probes for a resource, compared with the real scheduler."""

import re
from pathlib import Path

import pytest

from clustermgr.backends.pacemaker.state.resource_discovery import is_probed
from clusters.domain.items import Role
from clusters.domain.states import RoleState
from tests.backends.pacemaker.pacemaker_programs import (
    NODES,
    build_cib,
    cluster_state,
    dummy,
    needs_pacemaker,
    read_view,
    run_program,
)

pytestmark = needs_pacemaker

GROUP = f'<group id="g">{dummy("a")}{dummy("b")}</group>'


def expiring_ban(end: str) -> str:
    return (
        '<rsc_location id="until" rsc="g" resource-discovery="never"><rule id="until-r" score="-INFINITY">'
        '<expression id="until-e" attribute="#uname" operation="eq" value="node3"/>'
        f'<date_expression id="until-d" operation="lt" end="{end}"/></rule></rsc_location>'
    )


def location_constraint(node: str, discovery: str, facts: str = 'rsc="g"', inside: str = "") -> str:
    return (
        f'<rsc_location id="on-{node}-{discovery}" node="{node}" score="0" resource-discovery="{discovery}" {facts}>'
        f"{inside}</rsc_location>"
    )


def without_probes(cib: str, resource: str, *nodes: str) -> str:
    """Remove the probes of a resource on these nodes."""
    for node in nodes:
        before, rest = cib.split(f'<node_state id="{NODES.index(node) + 1}"')
        rest = re.sub(f'<lrm_resource id="{resource}".*?</lrm_resource>', "", rest, count=1)
        cib = f'{before}<node_state id="{NODES.index(node) + 1}"{rest}'
    return cib


@pytest.mark.thorough_variants
@pytest.mark.parametrize("constraints", [
    "",
    location_constraint("node3", "never"),
    location_constraint("node3", "always"),
    location_constraint("node3", "never", 'rsc="a"'),
    location_constraint("node1", "exclusive"),
    location_constraint("node1", "exclusive", 'rsc="b"'),
    location_constraint("node1", "exclusive") + location_constraint("node1", "never"),
    location_constraint("node1", "exclusive") + location_constraint("node2", "never"),
    location_constraint("node1", "never") + location_constraint("node1", "always"),
    location_constraint("node3", "never", 'rsc="g" role="Promoted"'),
    location_constraint("node3", "never", "", '<resource_set id="s"><resource_ref id="a"/></resource_set>'),
    expiring_ban("2099-01-01 00:00:00Z"),
    expiring_ban("2020-01-01 00:00:00Z"),
])  # fmt: skip
def test_the_probed_nodes_are_those_of_the_scheduler(constraints: str, tmp_path: Path) -> None:
    cib = without_probes(without_probes(build_cib(GROUP, constraints), "a", *NODES), "b", *NODES)
    file = tmp_path / "unlooked.xml"
    file.write_text(cib)
    plan = run_program(cib, tmp_path, "crm_simulate", f"--xml-file={file}", "--simulate", "--output-as=text")
    probes = set(re.findall(r"Resource action: (\w+) +monitor on (\w+)", plan))
    view = read_view(cib, tmp_path)
    assert probes == {(name, node) for name in "ab" for node in NODES if is_probed(name, node, view)}


@pytest.mark.parametrize(("constraints", "state"), [
    ("", RoleState.UNKNOWN),
    (location_constraint("node3", "never", 'rsc="a"'), RoleState.OFFLINE),
    (location_constraint("node1", "exclusive", 'rsc="a"'), RoleState.OFFLINE),
])  # fmt: skip
def test_a_node_that_is_never_probed_makes_no_role_unknown(constraints: str, state: RoleState, tmp_path: Path) -> None:
    role = cluster_state(without_probes(build_cib(dummy("a"), constraints), "a", "node3"), tmp_path).find(Role, "a")
    assert role
    assert role.state is state
