"""The backend follows a Windows cluster: by notifications, and by regular reads where there are none."""

from dataclasses import replace

import pytest

from clustermgr.backends.windows.reads import Part
from clusters.contract.backend import Question, Refused
from clusters.domain.commands import StopRole
from clusters.domain.items import Disk, Node, Role, key_of
from clusters.domain.limits import Refusals
from clusters.domain.messages import say
from clusters.domain.observing.changes import diff
from clusters.domain.states import DiskState, NodeState, RoleState
from clusters.presenters.words.sentences import sentence
from tests.backends.windows.connecting import until
from tests.backends.windows.observed_lab import NEVER, observed
from tests.winlab.lab import READER
from tests.winlab.server.output import thrown
from vms.domain.items import Power, VirtualMachine

longer = pytest.mark.slow


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize("version", ["2012R2", "2025"])
async def test_a_notification_causes_a_read_of_only_that_role(winlab, version):
    async with observed(lab := winlab(version, nodes=2)) as console:
        complete_reads = len(console.reads(Part.CLUSTER))
        lab.run("save VM-0002\nsettle")
        await until(lambda: console.find(VirtualMachine, "VM-0002").power is Power.SAVED)
        assert {name for call in console.reads(Part.GROUPS) for name in call["Group"]} == {"VM-0002"}
        assert len(console.reads(Part.CLUSTER)) == complete_reads


@pytest.mark.thorough_variants
@longer
@pytest.mark.parametrize(
    "options", [{"transport": "http"}, {"endpoint": ""}, {"user": READER}], ids=["http", "no endpoint", "reader"]
)
async def test_every_way_into_the_nodes_shows_a_migration(winlab, options):
    lab = winlab(nodes=2, german=True)
    async with observed(lab, lab.options(**options)) as console:
        lab.run("live-migrate VM-0001 to=N2")
        lab.advance(1)
        await until(lambda: console.find(Role, "VM-0001").status == "live-migrating")
        lab.run("settle")
        await until(lambda: console.owner("VM-0001") == "N2")
        assert not console.errors()


@longer
async def test_a_failed_volume_is_read_after_its_notification(winlab):
    async with observed(lab := winlab(nodes=2)) as console:
        volume = next(disk.name for disk in console.state.all(Disk) if disk.use == "csv")
        lab.run(f'fail volume "{volume}"')
        lab.advance(120)
        await until(lambda: console.find(Disk, volume).state is not DiskState.ONLINE)


@longer
async def test_a_complete_read_corrects_a_lost_notification(winlab):
    async with observed(lab := winlab(nodes=2), intervals_s=NEVER | {Part.CLUSTER: 0.2}) as console:
        lab.set(loses_events=True)
        lab.run("stop VM-0001\nsettle")
        await until(lambda: console.find(Role, "VM-0001").state is RoleState.OFFLINE)


@pytest.mark.thorough
@longer
@pytest.mark.parametrize("fault", [{"failing": {"Watch-WsfcCluster"}}, {"hanging": {"beat"}}], ids=str)
async def test_without_notifications_the_cluster_is_read_at_intervals(winlab, fault):
    lab = winlab(nodes=2)
    lab.set(**fault)
    async with observed(lab, notified=False, poll_s=0.2) as console:
        lab.set(loses_events=True)
        lab.run("stop VM-0001\nsettle")
        await until(lambda: console.find(Role, "VM-0001").state is RoleState.OFFLINE)
        assert not console.main.pushed
        lab.set(failing=(), hanging=())
        await until(lambda: console.main.pushed)


@pytest.mark.thorough
@longer
async def test_a_flood_of_notifications_causes_few_reads_and_no_change(winlab):
    async with observed(lab := winlab(nodes=2, machines=300), collect_s=0.25) as console:
        before, complete_reads = console.state, len(console.reads(Part.CLUSTER))
        lab.flood(20_000)
        await until(lambda: len(console.reads(Part.CLUSTER)) > complete_reads)
        await console.read_everything()
        assert diff(before, console.state) == ()
        assert len(console.reads(Part.CLUSTER) + console.reads(Part.GROUPS)) < 50


@pytest.mark.thorough
@longer
async def test_a_volume_that_hangs_delays_no_other_change(winlab):
    async with observed(lab := winlab(nodes=2), intervals_s=NEVER | {Part.STORAGE: 0.1}) as console:
        with lab.lock:
            storage_reads = len(console.reads(Part.STORAGE))
            lab.set(hanging={"volumes"})
        await until(lambda: len(console.reads(Part.STORAGE)) > storage_reads)
        lab.run("stop VM-0001\nsettle")
        await until(lambda: console.find(Role, "VM-0001").state is RoleState.OFFLINE)


@pytest.mark.thorough
@longer
async def test_the_data_gets_older_while_an_announced_change_cannot_be_read(winlab):
    async with observed(lab := winlab(nodes=1)) as console:
        lab.set(hanging={"Get-WsfcSnapshot"})
        lab.run("stop VM-0001\nsettle")
        await until(lambda: console.reads(Part.GROUPS))
        asked = len(console.observations)
        await until(lambda: len(console.observations) > asked + 4)  # several heartbeats
        assert console.main.seen_at < console.observations[asked].at


@pytest.mark.thorough
async def test_heartbeats_keep_all_sources_current(winlab):
    """Pages show the age of the oldest source."""
    async with observed(winlab(nodes=1, machines=1)) as console:
        read_at = console.observations[-1].at
        await until(lambda: min(source.seen_at for source in console.observations[-1].sources) > read_at)


@pytest.mark.thorough
@longer
async def test_a_node_that_cannot_be_read_is_named_and_its_machines_are_kept(winlab):
    async with observed(lab := winlab(nodes=2), retry_s=0.05) as console:
        before = console.state
        lab.nodes["N2"].stop_service()
        await console.read_everything()
        assert "Start-Service WinRM" in sentence((await until(console.errors))["node N2"])
        assert diff(before, console.state) == ()
        lab.nodes["N2"].start_service()
        await until(lambda: not console.errors())


@pytest.mark.thorough
@longer
async def test_a_log_that_cannot_be_read_is_reported_although_the_others_can(winlab):
    async with observed(lab := winlab(nodes=1), retry_s=0.05) as console:
        node = lab.nodes["N1"]
        respond, refusal = node.respond, [thrown("There is no such log.")]
        node.respond = lambda session, steps: refusal if steps[0][1].get("Log") == "System" else respond(session, steps)
        lab.run("fail resource-fails VM-0001.vm\nsettle")
        assert "There is no such log." in sentence((await until(console.errors))["node N1"])


@longer
async def test_a_member_without_an_address_is_shown_with_unknown_memory(winlab):
    options = (lab := winlab(nodes=2)).options()
    del options["nodes"]["N2"]
    async with observed(lab, options) as console:
        answer = await console.backend.ask(Question("reach"))
        assert any("no address for N2" in sentence(message) for message in answer.messages)
        await console.read_everything()
        assert say("nodes-without-address", names="N2", count=1) in console.state.cluster.remarks
        assert console.errors() == {}
        assert (console.find(Node, "N2").state, console.find(Node, "N2").memory_mb) == (NodeState.UP, None)
        assert lab.nodes["N2"].opened_connections == 0


@pytest.mark.thorough
@longer
async def test_a_restart_of_the_console_changes_nothing_although_a_node_is_down(winlab):
    async with observed(lab := winlab(nodes=3)) as console:
        lab.run("fail power N3\nsettle")
        await console.read_everything()
        stored = console.state
    async with observed(lab, stored=stored) as console:
        for change in diff(stored, console.observations[0].state):
            # The lab's clock stands still, so on a slow computer its machines seem to have started later.
            assert replace(change.after, started_at=change.before.started_at) == change.before


@pytest.mark.thorough
@longer
async def test_a_node_that_was_stopped_from_outside_is_asked_for_its_log(winlab):
    async with observed(lab := winlab(nodes=3, machines=1)) as console:
        lab.run("stop-node N3\nsettle")
        await until(lambda: console.find(Node, "N3").information.code == "node-stopped")
        assert not console.errors()


async def test_details_are_read_on_request_and_commands_are_refused(winlab):
    async with observed(lab := winlab(nodes=1, machines=1)) as console:
        role = console.find(Role, "VM-0001")
        assert not console.find(VirtualMachine, "VM-0001").disks[0].size_mb
        await console.backend.ask(Question("details", subject=key_of(role)))
        await until(lambda: console.find(VirtualMachine, "VM-0001").disks[0].size_mb)
        assert Refusals(console.state).reason(StopRole, key_of(role)).code == "cluster-read-only"
        with pytest.raises(Refused):
            await console.backend.submit("key", StopRole(role.id))
    await until(lambda: lab.total("sessions") == lab.total("connections") == 0)


@longer
async def test_a_read_that_returns_while_the_backend_closes_begins_no_watch(winlab):
    async with observed(winlab(nodes=2)) as console:
        observer = console.backend._observer
    observer._change_node()
    assert observer.node
    assert observer._watching is None
