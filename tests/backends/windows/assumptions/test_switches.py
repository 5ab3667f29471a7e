"""Whichever assumption is false, the console shows the lab's state, and reports no success that did not happen."""

import random

import pytest

from clusters.domain.items import Node, Role, key_of
from clusters.domain.operations import Phase
from clusters.domain.states import RoleState
from tests.backends.windows.acting.controlled_lab import controlled
from tests.backends.windows.acting.test_updating import checked
from tests.backends.windows.acting.two_machines import command, lab_with
from tests.backends.windows.assumptions.first_hour import NEED_THE_NETWORK, STEPS, first_hour
from tests.backends.windows.pools.test_maintenance_mode import POOL_SWITCHES
from tests.backends.windows.replicas.test_failover_tests import REPLICA_SWITCHES
from tests.winlab.disagreeing.switches import SWITCHES, disagree
from tests.winlab.lab import Lab
from vms.domain.commands import LiveMigrate

WORKS = ""
EXPECTED = {
    "second-hop": {"live": "windows-refused-second-hop", "quick": WORKS},
    "subscription": {"live": WORKS},
    "notifications": {"live": WORKS},
    "prompt-start": {"live": WORKS, "quick": WORKS},
    "error-codes": {"move": "windows-refused-state"},
    "stored-settings": {"priority": "windows-property-ignored"},
    "volume-state": {"live": "windows-account-only-reads"},
    "logons": {"reading": "windows-logon-refused", "move": WORKS},
    "endpoint": {"reading": "windows-access-denied"},
    "file-system": {"create": WORKS},
    "full-language": {"reading": "windows-language-constrained"},
    "quotas": {"reading": "windows-too-many-sessions-of-endpoint"},
    "idle-sessions": {"priority": WORKS},
    "namespaces": {"reading": "windows-namespace-needed", "live": WORKS},
    "fast-reads": {"move": WORKS},
    "machine-list": {"live": WORKS, "save": WORKS},
    "summaries": {"live": WORKS, "save": WORKS},
    "machine-rows": {"reading": "windows-table-empty", "live": WORKS},
    "event-ids": {"live": WORKS},
    "migration-status": {"live": WORKS},
    "uptime": {"live": WORKS},
    "uptime event-ids": {"live": "hyperv-migration-unconfirmed"},
    "backup-status": {"drain": WORKS},
    "checkpoint-types": {},
    "counters": {},
    "starting-nodes": {},
    "processor-load": {},
    "tpm": {},
    "pool-groups": {},
    "disk-conversion": {},
    "memory-demand": {},
    "listed-volumes": {"create": WORKS},
    "newer-columns": {"drain": WORKS, "resume": WORKS},
    "language": {"live": WORKS},
    "role-names": {"live": WORKS},
    "domain": {"live": WORKS},
    "edition": {"drain": WORKS, "patch": "windows-azure-local"},
    "update-task": {"drain": WORKS, "patch": "windows-refused-unknown"},
    "lasting-pause": {"drain": WORKS, "patch": "windows-updates-need-drain"},
    "fast-reads event-ids": {"drain": WORKS, "patch": "windows-node-still-running"},  # nothing shows the restart
    "updating": {},
    "reports": {"report": "report-refused"},
}
"""By switches: the steps that they concern, each with a code in the console's error."""
COMBINED = sorted(
    SWITCHES.keys() - POOL_SWITCHES.keys() - REPLICA_SWITCHES - NEED_THE_NETWORK - {"volume-state", "pool-groups"}
)
"""Most of the others prevent all actions, and would hide what the rest of a combination does."""


def test_each_switch_is_tested():
    assert SWITCHES.keys() <= EXPECTED.keys() | POOL_SWITCHES.keys() | REPLICA_SWITCHES


@pytest.mark.thorough_variants
@pytest.mark.parametrize(
    "switches",
    [
        pytest.param(names, marks=pytest.mark.thorough if names in NEED_THE_NETWORK else pytest.mark.slow)
        for names in EXPECTED
    ],
)
async def test_the_console_works_or_says_why_not(switches):
    expected = EXPECTED[switches]
    async with first_hour(*switches.split()) as hour:
        if switches == "idle-sessions":
            disagree(hour.lab, switches)
        await hour.go_through([step for step in STEPS if step in expected])
    assert hour.said.keys() == {step for step, code in expected.items() if code}, hour.said
    assert all(expected[step] in codes for step, codes in hour.said.items()), hour.said
    assert not hour.late


@pytest.mark.slow
async def test_queued_migrations_succeed_although_no_resource_reports_them():
    names = ("web01", "web03", "web04")
    lab = lab_with("", *(f"vm {name} on=N1 memory=8g" for name in names[1:]))
    disagree(lab, "migration-status")
    async with controlled(lab, no_effect_s=60) as console:
        keys = [await console.begin(command(console, LiveMigrate, name, "N3")) for name in names]
        await console.until(lambda: any(lab.engine.facts.find(Role, name).status == "queued" for name in names))
        assert [(await console.end(key, step_s=0.5)).phase for key in keys] == [Phase.SUCCEEDED] * 3


def combination(seed):
    return " ".join(random.Random(seed).sample(COMBINED, 5))


@pytest.mark.thorough
@pytest.mark.parametrize(
    "switches",
    [
        pytest.param(combination(0), marks=pytest.mark.slow),
        *(pytest.param(names, marks=pytest.mark.thorough) for names in (*map(combination, range(1, 13)), *COMBINED)),
    ],
)
async def test_no_step_of_the_first_hour_misleads(switches):
    async with first_hour(*switches.split()) as hour:
        await hour.go_through(STEPS)
    assert not hour.console.error
    assert not hour.late, hour.said


@pytest.mark.slow
async def test_after_a_change_without_notification_the_cluster_is_read_at_intervals():
    async with first_hour("notifications") as hour:
        console = hour.console
        await console.until(lambda: console.observations[-1].sources[0].pushed)
        await console.read_everything()
        hour.lab.run("stop web01\nsettle")
        await console.until(lambda: console.find(Role, "web01").state is RoleState.OFFLINE)
        await console.until(lambda: not console.observations[-1].sources[0].pushed)
        hour.lab.run("stop web02\nsettle")
        await console.until(lambda: console.find(Role, "web02").state is RoleState.OFFLINE)


@pytest.mark.slow
@pytest.mark.parametrize("switches", [(), ("counters",)])
async def test_counters_with_other_names_are_unknown_and_not_zero(switches):
    lab = Lab.sized(nodes=2, machines=2)
    disagree(lab, *switches)
    async with controlled(lab) as console:
        lab.advance(60)
        await console.read_everything()
        readings = console.backend._observer.interpreter.snapshot.readings
        for item in console.find(Node, "N1"), console.find(Role, "VM-0001"):
            assert (readings[key_of(item)].received_mb_s is None) == bool(switches)


@pytest.mark.slow
async def test_no_answer_of_cluster_aware_updating_is_an_error():
    async with first_hour("updating") as hour:
        assert (await checked(hour.console, lambda found: found.error)).error


@pytest.mark.slow
@pytest.mark.parametrize("switches", [(), ("memory-demand",)])
async def test_a_demand_that_is_not_reported_is_unknown(switches):
    lab = Lab.sized(nodes=2, machines=2)
    disagree(lab, *switches)
    async with controlled(lab) as console:
        await console.read_everything()
        role = console.find(Role, "VM-0001")
        demand = console.observations[-1].readings[key_of(role)].memory_mb
        assert demand is None if switches else 0 < demand < role.memory_mb
