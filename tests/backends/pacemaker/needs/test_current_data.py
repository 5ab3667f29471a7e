"""A yes means that the machine returns with its current data. A person can stop it all the same."""

from dataclasses import replace

import pytest

from clustermgr.backends.pacemaker.libvirt.own_changes import OwnChanges
from clustermgr.maintenance.domain.patching.tied_machines import named_machine, plan_for_node
from clusters.domain.actions.command_risks import Assessment
from clusters.domain.commands import FenceNode, PauseNode, StopCluster, StopRole
from clusters.domain.incidents.conditions.problems import find_problems
from clusters.domain.items import key_of
from clusters.domain.requests import out_of_service
from clusters.domain.requests.confirmed import beyond
from clusters.domain.verdicts.margin import margin
from clusters.domain.verdicts.of_commands import verdict_on
from clusters.presenters.lists.margins import margin_words
from clusters.presenters.words.sentences import sentence
from tests.backends.pacemaker.needs.test_cases import LIVE, MOVE, answers, with_device
from tests.backends.pacemaker.needs.two_nodes import CASES, DISK, WEB, said
from tests.backends.pacemaker.pacemaker_programs import needs_pacemaker
from vms.domain.cloning.refusals import original_refusal
from vms.domain.commands import (
    CloneMachine,
    CreateCheckpoint,
    PauseMachine,
    ResetMachine,
    ShutDownMachine,
    TurnOffMachine,
)
from vms.domain.items import Power, VirtualMachine

pytestmark = needs_pacemaker

OVERLAY = "/srv/vms/web.before-update"
ON_OVERLAY = (CASES / "web-on-overlay.xml").read_text()
WITH_TPM = (CASES / "web-with-tpm.xml").read_text()
PERSISTENT = WITH_TPM.replace('version="2.0"', 'version="2.0" persistent_state="yes"')
KEYS = "/var/lib/libvirt/swtpm"
FAILURE, DRAIN, SHUT_DOWN = FenceNode("1"), PauseNode("1"), ShutDownMachine("web")
STOPS = (MOVE, SHUT_DOWN, StopRole("web"), TurnOffMachine("web"))


@pytest.fixture
def running(case):
    """Return the function that makes a cluster with shared TPM keys, whose guest may differ from its definition."""

    def make(present, definition=WEB, **options):
        cluster = case("nfs", definition, **options)
        cluster.first.running["web"] = present
        for host in cluster.hosts:
            host.mounts[KEYS] = "nfs4 files:/keys"
        return cluster

    return make


def on(state, command):
    return said(verdict_on(state, [command]))


def warnings(state, command):
    return " ".join(map(sentence, Assessment([command], state).immediate_effects))


@pytest.mark.parametrize("definition", [WEB, ON_OVERLAY, PERSISTENT], ids=["plain", "overlay", "tpm"])
async def test_the_healthy_forms_get_a_plain_yes(definition, running):
    state = await running(definition, definition).observe()
    assert answers(state) == ["yes"] * 4
    for command in (*STOPS, LIVE, DRAIN, FAILURE):
        assert (on(state, command), verdict_on(state, [command]).remarks, warnings(state, command)) == ("yes", (), "")


async def test_nothing_that_ends_the_run_on_an_overlay_is_safe(running):
    state = await running(ON_OVERLAY).observe()
    for command in (*STOPS, FAILURE):
        assert on(state, command).startswith(f"no web writes to {OVERLAY}")
        assert "would be lost" in warnings(state, command)
    assert OVERLAY in warnings(state, StopCluster())
    assert OVERLAY in said(margin(state).for_one_node)
    for command in (LIVE, DRAIN, PauseMachine("web"), ResetMachine("web"), CreateCheckpoint("web", "x")):
        assert on(state, command) == "yes"


async def test_the_loss_needs_a_confirmation_but_no_further_right(running):
    healthy, state = await running(WEB).observe(), await running(ON_OVERLAY).observe()
    for command in STOPS:
        before, now = Assessment([command], healthy), Assessment([command], state)
        assert now.risk == before.risk
        assert OVERLAY in sentence(beyond(before.impact, now))
        assert not beyond(now.impact, now)


async def test_a_drain_that_stops_the_machine_holds_up_patching(running):
    state = await running(ON_OVERLAY, change=lambda cib: cib.replace('name="allow-migrate"', 'name="other"')).observe()
    assert OVERLAY in on(state, DRAIN)
    assert OVERLAY in sentence(out_of_service.refusal(state, "1"))


async def test_patching_does_not_shut_such_a_machine_down(running):
    cluster = running(ON_OVERLAY)
    cluster.first.with_snapshots = "web"
    state = await cluster.observe()
    machines, why = plan_for_node(state, "1", [named_machine(state, state.find(VirtualMachine, "web"))])
    assert not machines
    assert OVERLAY in sentence(why)


DATA = "<disk><source file='/srv/vms/data.raw'/><target dev='vdb'/></disk>"


@pytest.mark.parametrize(("present", "definition", "answer"), [
    (with_device(DATA), WEB, "no"),
    (WEB, ON_OVERLAY, "no"),
    (WEB, with_device(DATA), "yes"),
    (with_device(DATA.replace("</disk>", "<readonly/></disk>")), WEB, "yes"),
    (WEB.replace(DISK, f"{DISK}.TRANSIENT-web"), WEB, "yes"),
    (WEB, WEB.replace("4096", "2048"), "yes"),
    (None, WEB, "unknown"),
], ids=["attached", "committed", "detached", "read-only", "transient", "memory", "unread"])  # fmt: skip
async def test_only_disks_that_are_written_count(present, definition, answer, running):
    verdict = verdict_on(await running(present, definition).observe(), [MOVE])
    assert verdict.answer == answer
    assert bool(verdict.remarks) is (answer == "yes")


async def test_the_loss_is_remembered_without_the_guest_until_the_definition_is_corrected(running):
    cluster = running(ON_OVERLAY)
    await cluster.observe()
    cluster.first.running.clear()
    assert "Correct the definition" in on(await cluster.observe(), FAILURE)
    assert "Correct the definition" in on(cluster.state, CloneMachine("web", "copy"))
    assert "incident-drift-loses-data" in [problem.summary.code for problem in find_problems(cluster.state)]
    for definition in ("unreadable", WEB):
        for host in cluster.hosts:
            host.files["/srv/vms/web.xml"] = definition
        await cluster.restart_console()
        assert "Correct the definition" in on(await cluster.observe(), FAILURE)
    for host in cluster.hosts:
        host.files["/srv/vms/web.xml"] = ON_OVERLAY
    assert not verdict_on(await cluster.observe(), [FAILURE]).reasons


async def test_the_disks_and_snapshots_of_the_consoles_own_job_do_not_count(running):
    cluster = running(ON_OVERLAY)
    cluster.first.with_snapshots = "web"
    changed = (await cluster.observe()).find(VirtualMachine, "web")
    changes = OwnChanges(lambda job: True)
    changes.add("web", "job")
    assert not changes.with_former_drift(changed, VirtualMachine("web", "web", "web")).unmet_needs
    assert len(changes.with_former_drift(changed, changed).unmet_needs) == 2


@pytest.mark.parametrize("definition", [WITH_TPM, PERSISTENT], ids=["as-installed", "corrected-while-running"])
async def test_a_stop_deletes_the_keys_of_a_tpm_that_is_not_persistent(definition, running):
    state = await running(WITH_TPM, definition).observe()
    for command in STOPS:
        assert on(state, command).startswith("no ")
        assert "persistent_state" in warnings(state, command)
    assert [on(state, command) for command in (LIVE, DRAIN, FAILURE)] == ["yes"] * 3
    assert ("tpm-keys" in state.find(VirtualMachine, "web").repairs) is (definition == WITH_TPM)


@pytest.mark.parametrize("local", [(0, 1), (0,), (1,)], ids=["both", "owner", "other"])
async def test_local_keys_migrate_but_do_not_fail_over(local, running):
    cluster = running(PERSISTENT, PERSISTENT)
    for number in local:
        del cluster.hosts[number].mounts[KEYS]
    state = await cluster.observe()
    if len(local) == 2:
        assert [on(state, command) for command in (LIVE, DRAIN, SHUT_DOWN)] == ["yes"] * 3
    assert on(state, FAILURE).startswith("unknown")
    words = margin_words(margin(state), state)
    assert words.sentence == "May be able to lose 1 node. Unknown: failover of some roles"
    assert "can run web. The keys of the machine's TPM are not on shared storage. Mount" in words.detail


@pytest.mark.parametrize(
    ("node", "output", "why", "start"),
    [(1, "", "swtpm is missing", "no"), (0, "swtpm", "0.8", "yes"), (1, "swtpm", "0.8", "yes")],
)
async def test_the_nodes_need_an_emulator(node, output, why, start, running):
    cluster = running(PERSISTENT, PERSISTENT)
    cluster.hosts[node].swtpm = output
    state = await cluster.observe()
    assert why in on(state, LIVE)
    assert on(state, FAILURE).startswith(start)


async def test_a_snapshot_prevents_only_live_migrations(running):
    cluster = running(WEB)
    cluster.first.with_snapshots = "web"
    state = await cluster.observe()
    for command in (LIVE, DRAIN):
        assert on(state, command).startswith("no ")
        assert "migrate web while it has snapshots" in on(state, command)
    assert out_of_service.refusal(state, "1")
    assert [on(state, command) for command in (FAILURE, MOVE)] == ["yes"] * 2
    cluster.first.with_snapshots = "web2"
    assert on(await cluster.observe(), LIVE) == "yes"
    cluster.first.reports = False
    assert on(await cluster.observe(), LIVE).startswith("unknown")


async def test_an_overlay_without_a_known_ending_can_be_cloned(running):
    state = await running(ON_OVERLAY, ON_OVERLAY).observe()
    off = replace(state.find(VirtualMachine, "web"), power=Power.OFF)
    assert not off.disks[0].size_mb
    assert not original_refusal(state.with_changes([(key_of(off), off)]), "web")
