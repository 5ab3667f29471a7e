"""Machines that the console has set up never end worse than those of SUSE's guide, while no console runs.

With -s, each case prints the fates of the machine on the node that leaves, and of one on its target.
"""

from datetime import UTC, datetime

import pytest

from clustermgr.backends.pacemaker.supervision import migration_block
from tests.lab.safety import outages

pytestmark = [pytest.mark.lab, pytest.mark.timeout(900)]

EVENTS = {
    "shutdown": "exec node1 systemctl --no-block stop pacemaker",
    "standby": "exec node1 crm_attribute --node node1 --name standby --update on",
    "power-cut": "power-off node1",
}
FAULTS = {
    "working": "exec node1 true",
    "no-ssh-key": f"exec node1 rm {outages.KEY}",  # a node gets it again when it boots
    "no-libvirt": "exec node2 systemctl stop libvirtd",
}


def meet(lab, event, fault):
    guests = outages.start_guests(lab)
    lab.run(*FAULTS[fault].split())
    lab.run(*EVENTS[event].split())
    return outages.outcome(lab, guests)


@pytest.mark.parametrize("fault", FAULTS)
@pytest.mark.parametrize("event", EVENTS)
async def test_ours_never_end_worse(lab, connect, event, fault):
    with outages.disposable_cluster(lab):
        await outages.build_with_the_console(lab, connect())
        ours = meet(lab, event, fault)
    with outages.disposable_cluster(lab):
        outages.build_by_the_guide(lab)
        theirs = meet(lab, event, fault)
    print(f"\n| {event} | {fault} | {ours} | {theirs} |")
    assert ours.is_at_least(theirs)
    if event == "power-cut":
        assert ours == outages.Outcome("killed and booted", "kept its memory", frozenset({"node1"}))
    else:
        assert ours == outages.Outcome("kept its memory", "kept its memory", frozenset())


@pytest.mark.parametrize("event", ["shutdown", "standby"])
async def test_a_block_that_a_dead_console_has_left_kills_no_guest(lab, connect, event):
    with outages.disposable_cluster(lab):
        await outages.build_with_the_console(lab, connect())
        lab.run("exec", outages.WITNESS, *migration_block.write(migration_block.label_of(""), datetime.now(UTC)))
        assert meet(lab, event, "no-ssh-key") == outages.Outcome("kept its memory", "kept its memory", frozenset())
