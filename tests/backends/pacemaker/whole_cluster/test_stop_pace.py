"""Machines that are saved together get enough time, or the dialog names them."""

import re
from dataclasses import replace

import pytest

from clustermgr.backends.pacemaker.libvirt.stop_pace import stop_pace
from clustermgr.backends.pacemaker.whole_cluster import hold
from clusters.domain.state import State
from tests.backends.pacemaker.recordings import recorded_view
from vms.domain.items import OfflineAction, Power, VirtualMachine

NAMES = ("vm1", "vm2", "vm3")
LIMITED = "stops-are-limited"


def pace(memory_mb, agent="ocf:console:VirtualMachine", action=OfflineAction.SAVE, power=Power.RUNNING):
    """The stop of each of the three machines has 300 seconds."""
    view = recorded_view("healthy")
    definitions = {name: replace(view.cib.definitions[name], agent=agent, stop_timeout_s=300) for name in NAMES}
    view = replace(view, cib=replace(view.cib, definitions=view.cib.definitions | definitions))
    facts = {"power": power, "memory_mb": memory_mb, "offline_action": action}
    return stop_pace(State.of(VirtualMachine(id=name, name=name, role=name, **facts) for name in NAMES), view)


@pytest.mark.parametrize(
    ("memory_mb", "limit", "codes"),
    [
        (5_000, 0, []),
        (7_500, 2, [LIMITED]),
        (15_000, 1, [LIMITED]),
        (16_000, 1, ["saves-may-time-out", LIMITED]),
        (128_000, 0, ["saves-may-time-out"]),  # one after the other, they would take more than an hour
    ],
)
def test_each_save_gets_half_of_its_timeout(memory_mb, limit, codes):
    found = pace(memory_mb)
    assert (found.limit, [warning.code for warning in found.warnings]) == (limit, codes)


def test_the_stock_agent_has_the_whole_timeout_and_then_gets_its_node_fenced():
    stock = "ocf:heartbeat:VirtualDomain"
    assert pace(10_000, stock).warnings == ()
    warning = pace(32_000, stock).warnings[0]
    assert (warning.code, dict(warning.params)["machines"]) == ("saves-may-fence", "vm1, vm2, vm3")


def test_only_running_machines_that_are_saved_count():
    assert pace(64_000, action=OfflineAction.SHUT_DOWN) == hold.StopPace(longest_s=900)
    assert pace(64_000, power=Power.OFF) == hold.StopPace()


@pytest.mark.parametrize(
    ("configured", "found", "written"),
    [
        ({}, hold.StopPace(0, 600), {}),
        ({}, hold.StopPace(2, 900), {"batch-limit": "2", "shutdown-escalation": "2100s"}),
        ({"batch-limit": "1", "shutdown-escalation": "1h"}, hold.StopPace(2, 900), {}),
    ],
)
def test_pacemaker_gets_the_limit_and_the_time_unless_it_has_them(configured, found, written):
    view = recorded_view("healthy")
    view = replace(view, cib=replace(view.cib, options=configured))
    options = hold.write("k", found, view, view.monitor.reference_time)[-1].partition("<status>")[0]
    assert dict(re.findall('name="([^"]*)" value="([^"]*)"', options)) == {"console-shutdown": "k", **written}
