"""Patching runs over the nodes of a Windows cluster, and their pages."""

import asyncio
from dataclasses import replace

import pytest
from django.utils import timezone

from clustermgr.maintenance.domain.patching.stages import PatchingStage
from clustermgr.maintenance.domain.patching.updates import UpdateStep
from clustermgr.maintenance.models import PatchingRun
from clusters.domain import codec
from clusters.domain.items import Node
from clusters.domain.states import INTERNAL_ROLES, NodeState, RoleState
from clusters.ledger import ledger
from tests.backends.windows.acting.controlled_lab import controlled
from tests.backends.windows.acting.patched_lab import PatchedLab
from tests.backends.windows.pages.consoles import Console
from tests.backends.windows.pages.visible import visible_lines
from tests.support.responses import text
from tests.winlab.control import Control
from tests.winlab.lab import Lab
from tests.winlab.updates import CUMULATIVE, STACK, Round

HOSTILE = '=cmd() <img src=x onerror="alert(1)">, 100%s \u202egnp.exe'
LEGIBLE = HOSTILE.replace("\u202e", "[U+202E]")
ROUNDS = {"N1": "none", "N2": "stack restart", "N3": "fail", "N4": "none", "N5": "ask-restart", "N6": "no-return"}


def machines_on(facts, node):
    return [role.name for role in facts.roles_on(node) if role.type not in INTERNAL_ROLES]


async def patch_six_nodes(lab):
    """Return the run while N2 installs in its second round, the ended run, and the last observation."""
    async with controlled(lab, longest_check_s=0.01) as console:
        patching, second = PatchedLab(console, ROUNDS, runs_command=True), lab.nodes["N2"].updates
        await patching.until(lambda: patching.work("N1").stage is PatchingStage.DONE)
        await patching.until(lambda: not second.rounds and second.report["state"] == "installing")
        await patching.until(lambda: len(patching.work("N2").updates) == 3, step_s=0)
        in_progress = patching.run
        await patching.until(lambda: patching.work("N3").needs_person)
        patching.decide("go-on", "N3")
        await patching.until(lambda: lab.nodes["N6"].updates.result == 11)
        await patching.until(lambda: patching.work("N6").installation.step is UpdateStep.RESTARTING, step_s=0)
        await patching.until(lambda: console.find(Node, "N6").state is NodeState.DOWN)
        await console.restart(restart_s=0)  # the time for the restart is over
        await patching.until(lambda: patching.work("N6").needs_person)
        patching.decide("go-on", "N6")
        return in_progress, patching.run, console.observations[-1]


def stored(observation):
    """Return a console with this state, and a function that stores a run and returns its address."""
    console = Console("windows", "LAB", observation.at)
    ledger.commit(console.cluster.pk, console._term, replace(observation, tasks={}), (), observation.at, console._pace)
    console.client.force_login(console.user)

    def address(run):
        now = timezone.now()
        row = PatchingRun.objects.create(
            cluster=console.cluster, run=codec.encode(run), requested_at=now, ended_at=now if run.has_ended else None,
            seq=1,
        )  # fmt: skip
        return f"{console.root}patching/{row.pk}"

    return console, address


@pytest.mark.thorough
def test_six_nodes_with_nothing_to_do_two_restarts_a_failed_update_and_no_return(db):
    lab = Lab.sized(nodes=6, machines=6)
    for node, rounds in ROUNDS.items():
        Control([lab]).carry_out(f"updates {node} {rounds}")
    lab.nodes["N4"].updates.rounds = [Round([HOSTILE])]

    in_progress, run, observation = asyncio.run(patch_six_nodes(lab))

    assert run.has_ended
    assert [work.was_patched for work in run.nodes] == [True, True, False, True, True, False]
    assert [node.service_starts for node in lab.nodes.values()] == [0, 2, 0, 0, 1, 1]
    facts = lab.engine.facts
    assert [node.state for node in facts.nodes()] == ["up", "up", "paused", "up", "up", "down"]
    machines = [role for node in facts.nodes() for role in facts.roles_on(node.id) if role.type not in INTERNAL_ROLES]
    assert [role.state for role in machines] == [RoleState.ONLINE] * 6

    console, address = stored(observation)
    progress = " ".join(visible_lines(console.get(f"{address(in_progress)}/"), "main"))
    for words in ("Round 2: Windows installs the updates.", f"{STACK} Installed", f"{CUMULATIVE} Installing"):
        assert words in progress
    report = address(run)
    page = console.get(f"{report}/")
    for words in (
        "4 of 6 nodes are patched", "N1 No updates were missing", "N2 3 updates installed, 2 restarts",
        "1 update failed on N3.", f"{CUMULATIVE} Failed 0x800F0922", f"{LEGIBLE} Installed",
        "N6 is not back in service 15 minutes after its restart.",
    ):  # fmt: skip
        assert words in " ".join(visible_lines(page, "main"))
    assert "<img src=x" not in page
    sheet = text(console.client.get(f"{report}.csv"))
    assert f"{CUMULATIVE}: Failed 0x800F0922" in sheet
    assert "'=cmd()" in sheet
    plan = console.get(f"{console.root}patching/")
    assert "Install Windows updates" in plan
    assert "patch command" not in plan


@pytest.mark.parametrize(
    "version", [pytest.param("2025", marks=pytest.mark.slow), pytest.param("2012R2", marks=pytest.mark.thorough)]
)
async def test_a_run_restarts_each_node_and_fails_its_roles_back(version):
    lab = Lab.sized(version, nodes=3, machines=3)
    before = {node: machines_on(lab.engine.facts, node) for node in lab.nodes}
    async with controlled(lab) as console:
        patching = PatchedLab(console, ["N1", "N2"], restarts=True)
        await patching.until(lambda: patching.run.has_ended or any(work.needs_person for work in patching.run.nodes))
    assert [work.was_patched for work in patching.run.nodes] == [True, True], patching.run
    assert [node.service_starts for node in lab.nodes.values()] == [1, 1, 0]
    assert {node: machines_on(lab.engine.facts, node) for node in lab.nodes} == before


@pytest.mark.thorough
async def test_a_run_waits_until_a_person_has_patched_and_restarted_the_node():
    lab = Lab.sized(nodes=3, machines=3)
    async with controlled(lab) as console:
        patching = PatchedLab(console, ["N2"])
        await patching.until(lambda: patching.work("N2").stage is PatchingStage.DRAINED)
        lab.run("shut-down-node N2 restart\nrun 5s")
        await console.read_everything()
        await patching.until(lambda: patching.work("N2").has_left, step_s=0)
        patching.decide("confirm", "N2")
        await patching.until(lambda: patching.run.has_ended)
    assert patching.work("N2").was_patched
    assert machines_on(lab.engine.facts, "N2")
