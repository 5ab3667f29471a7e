"""Resources that are made from a template, read as Pacemaker reads them."""

import re
from datetime import UTC, datetime
from pathlib import Path

import pytest

from clustermgr.backends.pacemaker.parsing.cib import read_cib
from clustermgr.backends.pacemaker.parsing.document import parse_xml
from clustermgr.backends.pacemaker.state import overrides
from clustermgr.backends.pacemaker.state.overrides import Override
from clusters.domain.items import Role
from clusters.domain.states import RoleType
from tests.backends.pacemaker.pacemaker_programs import (
    build_cib,
    cluster_state,
    dummy,
    effective_value,
    needs_pacemaker,
    operation_record,
    pairs,
    run_program,
)

pytestmark = needs_pacemaker

AGENT = 'class="ocf" provider="heartbeat" type="VirtualDomain"'
CONFIG = f'<instance_attributes id="p">{pairs("p", {"config": "/srv/a.xml", "hypervisor": "qemu:///system"})}'
TEMPLATE = (
    f'<template id="mould" {AGENT}>{CONFIG}</instance_attributes><operations>'
    '<op id="m-stop" name="stop" interval="0" timeout="300s"/><op id="m-monitor" name="monitor" interval="10s"/>'
    '<op id="m-to" name="migrate_to" interval="0" on-fail="block"/></operations>'
    '<utilization id="u"><nvpair id="u-cpu" name="cpu" value="2"/></utilization></template>'
)
OWN = (
    f'<instance_attributes id="own">{pairs("own", {"config": "/srv/b.xml"})}</instance_attributes>'
    '<operations><op id="o-to" name="migrate_to" interval="0"/></operations>'
)
BOTH = TEMPLATE + f'<primitive id="a" template="mould"/><primitive id="b" template="mould">{OWN}</primitive>'
NEVER = datetime(2099, 1, 1, tzinfo=UTC)
STOPPED = ("--set-parameter=target-role", "--parameter-value=Stopped")


def test_a_resource_overrides_the_parameters_of_its_template(tmp_path: Path) -> None:
    cib = build_cib(BOTH)
    definitions = read_cib(cib).definitions
    for name in ("a", "b"):
        file = f"--resource={name}"
        for parameter in ("config", "hypervisor"):
            expected = run_program(cib, tmp_path, "crm_resource", file, f"--get-parameter={parameter}").strip()
            assert definitions[name].params[parameter] == expected
    assert [definitions[name].params["config"] for name in ("a", "b")] == ["/srv/a.xml", "/srv/b.xml"]
    assert (definitions["a"].agent, definitions["a"].monitor_s) == ("ocf:heartbeat:VirtualDomain", 10)
    assert (definitions["a"].on_fail, definitions["b"].on_fail) == ({"migrate_to": "block"}, {})
    assert definitions["a"].utilization == {"cpu": 2}


def test_a_template_is_no_role(tmp_path: Path) -> None:
    roles = cluster_state(build_cib(BOTH), tmp_path).all(Role)
    assert {(role.id, role.type) for role in roles} == {(name, RoleType.VIRTUAL_MACHINE) for name in ("a", "b")}


@pytest.mark.slow
def test_a_changed_stop_keeps_the_timeout_of_the_template(tmp_path: Path) -> None:
    """With the default timeout of 20 seconds, the node would be fenced while it saves the machine."""
    cib = build_cib(BOTH).replace("<lrm_resources>", f"<lrm_resources>{operation_record('a', AGENT, runs=True)}", 1)
    parsed = read_cib(cib)
    off = overrides.create([("console-off-at-k", [Override("a", stop={"x": "save"})], NEVER, None)], parsed)
    for change in (off, ("crm_resource", "--resource=a", "--meta", *STOPPED)):
        run_program(cib, tmp_path, *change)
        cib = (tmp_path / "cib.xml").read_text()
    file, graph = tmp_path / "cib.xml", tmp_path / "graph"
    run_program(cib, tmp_path, "crm_simulate", "--simulate", f"--xml-file={file}", f"--save-graph={graph}")
    planned = parse_xml(graph.read_text(), "transition_graph").iter("rsc_op")
    (stop,) = [op for op in planned if op.get("operation") == "stop"]
    facts = stop.find("attributes")
    assert facts is not None
    assert (facts.get("CRM_meta_timeout"), facts.get("CRM_meta_x")) == ("300000", "save")


@pytest.mark.slow
@pytest.mark.parametrize(("own", "template"), [(0, 0), (5, 10), (10, 5), (5, 5)])
def test_the_attribute_set_with_the_highest_score_applies(own: int, template: int, tmp_path: Path) -> None:
    def scored(owner: str, score: int) -> str:
        values = pairs(owner, {"priority": owner.removeprefix("p")})
        parameters = pairs(f"i{owner}", {"fake": owner})
        return (
            f'<meta_attributes id="m-{owner}" score="{score}">{values}</meta_attributes>'
            f'<instance_attributes id="s-{owner}" score="{score}">{parameters}</instance_attributes>'
        )

    template_xml = f'<template id="t" class="ocf" provider="pacemaker" type="Dummy">{scored("p1", template)}</template>'
    cib = build_cib(f'{template_xml}<primitive id="a" template="t">{scored("p2", own)}</primitive>')
    read = read_cib(cib)
    assert read.meta("a", "priority") == effective_value(cib, tmp_path, "a", "priority")
    fake = run_program(cib, tmp_path, "crm_resource", "--resource=a", "--get-parameter=fake").strip()
    assert read.definitions["a"].params["fake"] == fake


@pytest.mark.parametrize(("own", "template"), [(0, 0), (5, 10), (10, 5)])
def test_the_capacity_that_a_resource_needs_is_that_of_the_scheduler(own: int, template: int, tmp_path: Path) -> None:
    def needs(owner: str, score: int, processors: int) -> str:
        return f'<utilization id="{owner}" score="{score}">{pairs(owner, {"cpu": processors})}</utilization>'

    template_xml = (
        f'<template id="t" class="ocf" provider="pacemaker" type="Dummy">{needs("ut", template, 1)}</template>'
    )
    resource = f'<primitive id="a" template="t">{needs("ua", own, 2)}</primitive>'
    cib = build_cib(
        template_xml + resource, options={"placement-strategy": "utilization"}, nodes={"node1": needs("n", 0, 8)}
    )
    plan = run_program(cib, tmp_path, "crm_simulate", "--live-check", "--simulate", "--show-utilization")
    (found,) = re.findall(r" a utilization on node1: cpu=(\d+)", plan)
    assert read_cib(cib).definitions["a"].utilization == {"cpu": int(found)}


def test_a_rule_with_a_lower_score_does_not_make_a_value_uncertain() -> None:
    rule = '<rule id="r" score="0"><date_expression id="d" operation="gt" start="2020-01-01 00:00:00Z"/></rule>'
    sets = (
        f'<utilization id="low" score="1">{rule}{pairs("low", {"cpu": 1, "disk": 1})}</utilization>'
        f'<utilization id="high" score="2">{pairs("high", {"cpu": 2})}</utilization>'
    )
    assert read_cib(build_cib(dummy("a", sets))).definitions["a"].utilization == {"cpu": 2, "disk": None}
