"""Roles that should run apart, nodes that are overfilled, and offline roles that cannot leave."""

from dataclasses import replace

import pytest

from clusters.domain.commands import PauseNode
from clusters.domain.incidents.conditions.problems import find_problems
from clusters.domain.items import key_of
from clusters.domain.messages import NOTHING
from clusters.domain.placement.apart import lasting_meetings, meeting_roles
from clusters.domain.states import RoleState
from clusters.domain.verdicts.of_commands import verdict_on
from tests.backends.windows.acting.controlled_lab import controlled
from tests.backends.windows.acting.patched_lab import PatchedLab
from tests.maintenance.pools import patched_pool
from tests.simulation.test_promises_in_incidents import cluster_after
from tests.simulation.weak_clusters import run_lines
from tests.winlab.control import Control
from tests.winlab.lab import Lab
from vms.domain.commands import LiveMigrate

BY_CLASS = "vm dc1 on=N1 apart=dc\nvm dc2 on=N2 apart=dc"
PINNED = (
    "cluster profile={} nodes=3 witness=share\ncsv vol1\nvm web on=N3\nvm gpu on=N3 possible=N3 state=off\n----\nok"
)
IN_GUESTS = "vm dc1 on=N1\nvm dc2 on=N2\nguest-cluster dc nodes=dc1,dc2"


def rules(state):
    return [problem.rule for problem in find_problems(state) if problem.rule != "quorum"]


@pytest.mark.parametrize("machines", [BY_CLASS, IN_GUESTS])
def test_roles_that_should_run_apart_do_not_meet_without_a_word(machines):
    engine = cluster_after("nodes=3", machines)
    assert not verdict_on(engine.state(), [LiveMigrate("dc1", "N3")]).remarks
    found = verdict_on(engine.state(), [LiveMigrate("dc1", "N2")])
    assert (found.answer, [one.code for one in found.remarks]) == ("yes", ["roles-would-meet"])
    assert rules(engine.state()) == []
    run_lines(engine, "live-migrate dc1 to=N2", "settle")
    assert rules(engine.state()) == ["roles-together"]
    run_lines(engine, "pause N3", "settle")
    assert rules(engine.state()) == []


@pytest.mark.parametrize(
    ("change", "expected"),
    [
        ({"state": RoleState.UNKNOWN}, {"dc1", "dc2"}),
        ({"target": "N3"}, {"dc1", "dc2"}),
        ({"state": RoleState.OFFLINE}, set()),
        ({"owner": "N3"}, set()),
    ],
)
def test_reported_roles_count_until_they_are_seen_to_part(change, expected):
    engine = cluster_after("nodes=3", BY_CLASS)
    run_lines(engine, "live-migrate dc1 to=N2", "settle")
    (reported,) = lasting_meetings(engine.state())
    role = replace(engine.facts.role("dc1"), **change)
    state = engine.state().with_changes([(key_of(role), role)])
    assert meeting_roles(state, reported.summary) == expected
    assert not meeting_roles(state)


def test_a_drain_says_that_they_would_meet():
    found = verdict_on(cluster_after("nodes=2", BY_CLASS).state(), [PauseNode("N1")])
    assert [one.code for one in found.remarks] == ["roles-would-meet"]


def test_they_may_share_a_node_if_no_other_has_room():
    machines = "vm dc1 on=N1 apart=dc memory=8g\nvm dc2 on=N1 apart=dc memory=8g\nvm big on=N2 memory=60g"
    assert rules(cluster_after("nodes=2", machines).state()) == []


def test_a_node_with_more_assigned_memory_than_it_has_is_an_incident():
    state = cluster_after("nodes=3", "vm a on=N1 memory=27g").state()
    node = replace(state.nodes()[0], memory_mb=24 * 1024)
    assert rules(state.with_changes([(key_of(node), node)])) == ["node-overfilled"]


def test_a_run_patches_the_node_of_a_machine_that_is_off_and_cannot_leave(monkeypatch):
    monkeypatch.setattr(patched_pool, "CLUSTER", PINNED)
    patched = patched_pool.PatchedPool("2025", nodes=["N3"])
    (remark,) = verdict_on(patched.engine.state(), [PauseNode("N3")]).remarks
    assert remark.code == "verdict-offline-roles-stay"
    patched.invariants.check = lambda engine: None  # they are about pools
    patched.until(lambda: patched.run.has_ended)
    assert patched.first.was_patched
    assert [(role.owner, role.status) for role in map(patched.engine.facts.role, ("web", "gpu"))] == [
        ("N3", "running"),
        ("N3", "off"),
    ]


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize("method", ["runs_command", "restarts"])
async def test_the_same_through_the_windows_backend(method):
    lab = Lab.scenario(PINNED.format("2025"))
    Control([lab]).carry_out("updates N3 ask-restart")
    async with controlled(lab, poll_s=0.03) as console:
        patching = PatchedLab(console, ["N3"], unattended=True, **{method: True})
        await patching.until(lambda: patching.run.has_ended or patching.run.paused)
    assert (patching.work("N3").message, patching.work("N3").was_patched) == (NOTHING, True)
    assert (lab.nodes["N3"].service_starts, lab.engine.facts.role("web").status) == (1, "running")
