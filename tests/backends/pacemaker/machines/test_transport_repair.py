"""A machine gets its transport for live migrations without a restart. Pacemaker's own scheduler is the judge."""

import re
from xml.etree.ElementTree import parse

import pytest

from clustermgr.backends.pacemaker.forecasting.scheduler import read_plan
from clustermgr.backends.pacemaker.libvirt.acting.repairs.transport import transport_command
from clustermgr.backends.pacemaker.parsing.cib import read_cib
from tests.backends.pacemaker.machines.file_cluster import AGENT
from tests.backends.pacemaker.machines.test_adding_running_machines import SIMULATE
from tests.backends.pacemaker.pacemaker_programs import build_cib, meta, needs_pacemaker, pairs, run_program

pytestmark = [needs_pacemaker, pytest.mark.slow_variants]

VALUES = f'<instance_attributes id="values">{pairs("values", {"config": "/web.xml", "migration_transport": ""})}'
WEB = f"{VALUES}</instance_attributes>{meta('web', allow_migrate='true', resource_stickiness=100)}"
OPERATION = '<operations><op id="out" name="migrate_to" interval="0" timeout="77s" on-fail="stop"/></operations>'
CASES = {
    "own operation": (f'<primitive id="web" {AGENT}>{WEB}{OPERATION}</primitive>', "77000", "stop"),
    "none": (f'<primitive id="web" {AGENT}>{WEB}</primitive>', "20000", None),
    "group": (f'<group id="all"><primitive id="web" {AGENT}>{WEB}</primitive></group>', "20000", None),
    "template": (
        f'<template id="vm" {AGENT}>{OPERATION}</template><primitive id="web" template="vm">{WEB}</primitive>',
        "77000",
        "stop",
    ),
}


def running_on_node1(resources, folder):
    """Return a configuration in which Pacemaker has recorded the parameters of the start."""
    cib = build_cib(resources, '<rsc_location id="home" rsc="web" node="node1" score="1"/>')
    file = folder / "started.xml"
    without_history = re.sub("<lrm_resource .*?</lrm_resource>", "", cib)
    run_program(without_history, folder, *SIMULATE, f"--save-output={file}")
    return file.read_text()


def changed(cib, folder, program):
    run_program(cib, folder, *program)
    return (folder / "cib.xml").read_text()


def planned(cib, folder):
    return [task for _, task in read_plan(run_program(cib, folder, *SIMULATE)).operations]


@pytest.mark.thorough_variants
@pytest.mark.parametrize(("resources", "timeout", "on_fail"), CASES.values(), ids=CASES)
def test_only_the_live_migration_gets_the_transport(tmp_path, resources, timeout, on_fail):
    before = running_on_node1(resources, tmp_path)
    of_resource = ("crm_resource", "--resource=web", "--set-parameter=migration_transport", "--parameter-value=ssh")
    assert "stop" in planned(changed(before, tmp_path, of_resource), tmp_path)

    cib = read_cib(before)
    after = changed(before, tmp_path, transport_command(cib.definitions["web"], "ssh", cib))
    assert planned(after, tmp_path) == []
    having = [one.id for one in read_cib(after).definitions.values() if one.params.get("migration_transport")]
    assert having == ["web"]

    shutdown = ("crm_attribute", "--node=node1", "--lifetime=reboot", "--name=shutdown", "--update=1")
    graph = tmp_path / "graph.xml"
    run_program(changed(after, tmp_path, shutdown), tmp_path, *SIMULATE, f"--save-graph={graph}")
    given = parse(graph).find(".//action_set/rsc_op[@operation='migrate_to']/attributes")  # noqa: S314 of the test
    expected = {"migration_transport": "ssh", "CRM_meta_timeout": timeout, "CRM_meta_on_fail": on_fail}
    assert {name: given.get(name) for name in expected} == expected
