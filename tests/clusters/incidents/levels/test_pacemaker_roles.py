"""The levels of the roles of a Pacemaker cluster."""

import pytest

from tests.backends.pacemaker.pacemaker_programs import dummy, meta, needs_pacemaker
from tests.clusters.incidents.levels.pacemaker_watch import ADDRESS, machine
from tests.clusters.incidents.levels.watch import HOUR, MINUTE

pytestmark = [pytest.mark.slow, needs_pacemaker]


def test_a_start_of_minutes_is_nothing_and_one_that_does_not_end_is_a_warning(pacemaker):
    pacemaker.layout.resources["app"] = dummy("app")
    pacemaker.layout.starts = {("app", "node3"): "pending"}
    pacemaker.read(13 * MINUTE)
    pacemaker.assert_calm()
    pacemaker.wait(7 * MINUTE)
    pacemaker.assert_reported("warning", "role-degraded app")
    assert pacemaker.lines == ["app is stuck"]
    pacemaker.layout.starts = {}
    pacemaker.layout.running["app"] = ["node3"]
    pacemaker.read(5 * MINUTE)
    pacemaker.assert_recovered()


def crash_and_restart(pacemaker):
    pacemaker.layout.starts = {("web", "node1"): "crashed"}
    pacemaker.read(MINUTE / 6)
    pacemaker.heal()


@pytest.mark.thorough
def test_a_machine_that_crashes_every_seven_hours_is_reported_the_third_time(pacemaker):
    for _ in range(2):
        crash_and_restart(pacemaker)
        pacemaker.wait(7 * HOUR)
    pacemaker.assert_calm()
    crash_and_restart(pacemaker)
    pacemaker.wait(5 * MINUTE)
    pacemaker.assert_reported("warning", "role-degraded web")
    assert pacemaker.lines == ["web keeps failing"]
    pacemaker.wait(12 * HOUR)
    pacemaker.assert_recovered()


def with_group(layout, service_role):
    service = dummy("service", meta("service", target_role=service_role))
    layout.resources["files"] = f'<group id="files">{dummy("address", kind=ADDRESS)}{service}</group>'
    layout.running |= {"address": ["node3"], "service": ["node3"] if service_role == "Started" else []}


@pytest.mark.thorough
def test_a_group_that_is_partly_online_is_planned_for_half_an_hour(pacemaker):
    with_group(pacemaker.layout, "Started")
    pacemaker.read(HOUR)
    pacemaker.assert_calm()
    with_group(pacemaker.layout, "Stopped")
    pacemaker.read(25 * MINUTE)
    pacemaker.assert_calm("planned")
    assert pacemaker.lines == ["files is partially running"]
    pacemaker.wait(10 * MINUTE)
    pacemaker.assert_reported("warning", "out-of-service files")
    with_group(pacemaker.layout, "Started")
    pacemaker.read(5 * MINUTE)
    pacemaker.assert_recovered()


def test_a_group_whose_service_has_failed_is_not_planned(pacemaker):
    with_group(pacemaker.layout, "Started")
    pacemaker.read(MINUTE)
    pacemaker.layout.running["service"] = []
    pacemaker.layout.starts = {("service", "node3"): "failed"}
    pacemaker.read(10 * MINUTE)
    pacemaker.assert_reported("critical", "role-failed files")


def test_a_clone_with_a_failed_instance_is_a_warning_and_never_planned(pacemaker):
    layout = pacemaker.layout
    layout.resources["proxy"] = f'<clone id="proxy-clone">{dummy("proxy")}</clone>'
    layout.running["proxy"] = ["node1", "node2"]
    layout.starts = {("proxy", "node3"): "failed"}
    pacemaker.read(20 * MINUTE)
    pacemaker.assert_reported("warning", "role-degraded proxy-clone")
    assert "planned" not in pacemaker.levels
    assert pacemaker.lines == ["proxy-clone needs attention"]
    layout.running["proxy"].append("node3")
    layout.starts = {}
    pacemaker.read(5 * MINUTE)
    pacemaker.assert_recovered()


def test_roles_that_should_be_apart_and_share_a_node_are_a_warning(pacemaker):
    layout = pacemaker.layout
    layout.resources |= {name: machine(name, console_apart="dc") for name in ("web", "db")}
    layout.constraints = '<rsc_colocation id="console-apart-db--web" rsc="db" with-rsc="web" score="-10000"/>'
    pacemaker.read(HOUR)
    pacemaker.assert_calm()
    layout.running["db"] = ["node1"]
    pacemaker.read(HOUR)
    pacemaker.assert_reported("warning", "roles-together lab")
    layout.running["db"] = ["node3"]
    pacemaker.read(5 * MINUTE)
    pacemaker.assert_recovered()
