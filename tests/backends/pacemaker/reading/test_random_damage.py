"""Randomly damaged output gives an error or "unknown", and never a wrong "running" (hypothesis).

The tests read the damaged output with their own code, to compare the result with that of the product."""

import re
from collections.abc import Callable
from contextlib import suppress
from datetime import UTC, datetime
from typing import Any

import pytest
from hypothesis import HealthCheck, given, settings
from hypothesis import strategies as st

from clustermgr.backends.pacemaker.forecasting.drafts import draft_commands as drafted
from clustermgr.backends.pacemaker.forecasting.scheduler import predicted_state, predicted_transitions, read_plan
from clustermgr.backends.pacemaker.libvirt.domain_stats import read_domstats, read_job, read_load, read_nodeinfo
from clustermgr.backends.pacemaker.libvirt.xml.domain_xml import read_domain
from clustermgr.backends.pacemaker.parsing.cib import read_cib, read_stamp
from clustermgr.backends.pacemaker.parsing.document import UnreadableOutput, parse_xml
from clustermgr.backends.pacemaker.parsing.links import read_addresses, read_links
from clustermgr.backends.pacemaker.parsing.monitor import read_monitor
from clustermgr.backends.pacemaker.parsing.node_views import ChosenView, View, choose_view
from clustermgr.backends.pacemaker.parsing.votes import read_device, read_device_state, read_votes
from clustermgr.backends.pacemaker.state.snapshot import build_state
from clusters.domain.commands import StopRole
from clusters.domain.items import Node, Role
from clusters.domain.state import State
from clusters.domain.states import NodeState, RoleState
from tests.backends.pacemaker.damaged_output import damaged_text, damaged_xml
from tests.backends.pacemaker.machines.test_libvirt import machine_statistics
from tests.backends.pacemaker.reading.test_quorum_device import CONFIGURED, QUORATE
from tests.backends.pacemaker.recordings import chosen_view, text
from vms.domain.items import Power

pytestmark = pytest.mark.slow

NAMES = ("healthy", "migrating", "partitioned-unclean-majority", "rules-and-tickets", "bundles-and-remotes",
         "groups-and-clones", "vm-start-failed-everywhere")  # fmt: skip
ACTIVE = {"Started", "Promoted", "Unpromoted", "Master", "Slave"}
UP = {"true", "on", "yes", "y", "1"}
NOON = datetime(2026, 11, 23, 12, tzinfo=UTC)
STATS = machine_statistics("vm1") + machine_statistics("vm2", 3, 1) + machine_statistics("vm3", 5, 1)
SLOW = [HealthCheck.too_slow, HealthCheck.data_too_large]
many = settings(max_examples=100, suppress_health_check=SLOW)
few = settings(many, max_examples=40)


def chosen_from(monitor: str, cib: str) -> ChosenView | None:
    view = View("node1", read_monitor(monitor), read_cib(cib))
    return choose_view([view], (0, 0), True)


def active_resources(monitor: str) -> set[str]:
    """Return the resources that are active on a node that is online and clean, according to the output."""
    top = parse_xml(monitor, "pacemaker-result")
    healthy = {
        node.get("id")
        for node in top.iterfind("nodes/node")
        if node.get("online", "").lower() in UP and node.get("unclean", "").lower() not in UP
    }
    return {
        resource.get("id", "")
        for resource in top.iter("resource")
        if resource.get("role") in ACTIVE and any(node.get("id") in healthy for node in resource.findall("node"))
    }


def resources_by_unit(monitor: str) -> dict[str, set[str]]:
    """Return the resources of each group, clone and single resource."""
    top = parse_xml(monitor, "pacemaker-result")
    found: dict[str, set[str]] = {}
    for unit in top.iterfind("resources/*"):  # damaged output may contain an id more than once
        found.setdefault(unit.get("id", ""), set()).update(resource.get("id", "") for resource in unit.iter("resource"))
    return found


@pytest.mark.thorough_variants
@pytest.mark.parametrize("name", NAMES)
@few
@given(data=st.data())
def test_no_role_runs_that_is_not_active_in_the_damaged_output(name: str, data: st.DataObject) -> None:
    monitor = data.draw(damaged_xml(text(f"{name}.crm_mon.xml"), "pacemaker-result"))
    try:
        chosen = chosen_from(monitor, text(f"{name}.cib.xml"))
    except UnreadableOutput:
        return
    assert chosen
    state = build_state(chosen, {"node1": chosen.view}, "", State())
    active, units = active_resources(monitor), resources_by_unit(monitor)
    for role in state.all(Role):
        if role.status == "running":
            assert units.get(role.id, set()) & active, role


@pytest.mark.thorough_variants
@pytest.mark.parametrize("name", NAMES)
@few
@given(data=st.data())
def test_no_node_is_up_that_is_not_online_in_the_damaged_output(name: str, data: st.DataObject) -> None:
    monitor = data.draw(damaged_xml(text(f"{name}.crm_mon.xml"), "pacemaker-result"))
    try:
        chosen = chosen_from(monitor, text(f"{name}.cib.xml"))
    except UnreadableOutput:
        return
    assert chosen
    top = parse_xml(monitor, "pacemaker-result")
    online = {node.get("id") for node in top.iterfind("nodes/node") if node.get("online", "").lower() in UP}
    up = {node.id for node in build_state(chosen, {}, "", State()).all(Node) if node.state is NodeState.UP}
    assert up <= online


@pytest.mark.thorough_variants
@pytest.mark.parametrize("name", NAMES)
@few
@given(data=st.data())
def test_a_damaged_configuration_is_an_error_or_is_read(name: str, data: st.DataObject) -> None:
    cib = data.draw(damaged_xml(text(f"{name}.cib.xml"), "cib"))
    monitor = text(f"{name}.crm_mon.xml")
    try:
        chosen = chosen_from(monitor, cib)
    except UnreadableOutput:
        return
    assert chosen
    state = build_state(chosen, {"node1": chosen.view}, "", State())
    active, units = active_resources(monitor), resources_by_unit(monitor)
    assert all(units[role.id] & active for role in state.all(Role) if role.status == "running")


@pytest.mark.thorough
@many
@given(data=st.data())
def test_a_damaged_forecast_is_an_error_or_shows_only_what_it_contains(data: st.DataObject) -> None:
    answer = data.draw(damaged_xml(text("healthy.stop-vm1.crm_simulate.xml"), "pacemaker-result"))
    chosen = chosen_view("healthy")
    work = drafted(text("healthy.cib.xml"), [StopRole("vm1")], chosen.view, NOON)
    try:
        plan = read_plan(answer)
    except UnreadableOutput:
        return
    after = predicted_state(plan, work, chosen, {}, build_state(chosen, {}, "", State()))
    assert list(predicted_transitions(plan, chosen.view, NOON)) is not None
    active = {
        resource.get("id")
        for resource in parse_xml(answer, "pacemaker-result").iter("resource")
        if resource.get("role") in ACTIVE
    }
    assert all(role.id in active for role in after.all(Role) if role.state is RoleState.ONLINE)


@many
@given(data=st.data())
def test_no_machine_runs_that_does_not_run_in_damaged_statistics(data: st.DataObject) -> None:
    answer = data.draw(damaged_text(STATS))
    blocks = re.split(r"(?m)^\s*Domain: '", answer)[1:]
    for name, stats in read_domstats(answer).items():
        if stats.power is Power.RUNNING:
            own = [block for block in blocks if block.startswith(f"{name}'")]
            assert any(re.search(r"state\.state\s*[=:]\s*[+]?0*[123]\b", block) for block in own)


READERS: tuple[tuple[Callable[[str], Any], str], ...] = (
    (read_votes, text("healthy.quorum.txt")),
    (read_links, text("one-link-down.rings.txt")),
    (read_addresses, text("corosync.conf")),
    (read_device, CONFIGURED),
    (read_votes, QUORATE),
    (read_job, text("migrating.domjobinfo.txt")),
    (read_nodeinfo, "CPU(s):              2\nMemory size:         5597396 KiB\n"),
    (lambda told: read_load(told, NOON), text("host.nodecpustats.txt") + text("host.nodememstats.txt")),
    (read_domstats, STATS),
)


@pytest.mark.thorough_variants
@pytest.mark.parametrize(("read", "recording"), READERS)
@few
@given(data=st.data())
def test_damaged_text_gives_a_value_of_the_same_type_or_none(
    read: Callable[[str], Any], recording: str, data: st.DataObject
) -> None:
    found = read(data.draw(damaged_text(recording)))
    assert type(found) in (type(read(recording)), type(read("")))


@pytest.mark.thorough_variants
@pytest.mark.parametrize(
    "read",
    [read_votes, read_device, read_device_state, read_links, read_addresses, read_job, read_nodeinfo, read_domstats],
)
@many
@given(noise=st.text(max_size=300))
def test_random_text_is_read_like_empty_text(read: Callable[[str], Any], noise: str) -> None:
    assert read(noise) == read("")


@many
@given(data=st.data())
def test_a_damaged_machine_definition_is_an_error_or_is_read(data: st.DataObject) -> None:
    with suppress(UnreadableOutput):
        domain = read_domain(data.draw(damaged_xml(text("vm2.dumpxml.xml"), "domain")))
        assert domain.memory_mb >= 0
        assert domain.cpus >= 0


@few
@given(noise=st.text(max_size=300))
def test_text_that_is_no_xml_is_an_error(noise: str) -> None:
    for read in (read_monitor, read_cib, read_stamp, read_domain, read_plan):
        with pytest.raises(UnreadableOutput):
            read(noise)
