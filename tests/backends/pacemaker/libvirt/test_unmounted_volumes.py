"""A node without the shared volume, and other answers that are missing. None of them means "nothing there"."""

import asyncio
from datetime import UTC, datetime, timedelta
from functools import partial

import pytest

from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.libvirt.backend import Libvirt
from clustermgr.backends.pacemaker.libvirt.storage import Storage
from clustermgr.backends.simulator.copies.from_state import engine_from_state
from clustermgr.backends.simulator.machines import VIRTUAL_MACHINES
from clusters.contract.ssh.transport import Finished
from clusters.domain.actions.definition import ActionContext
from clusters.domain.actions.registry import protections_refusal
from clusters.domain.items import Disk, key_of
from clusters.domain.keys import Key
from clusters.domain.protections import Protection, with_protections
from clusters.domain.times.comparison.differences import differences
from tests.backends.pacemaker.libvirt.fake_host import VOLUME, FakeHost, finished
from tests.backends.pacemaker.libvirt.libvirt_simulation import LibvirtSimulation, read, until
from tests.backends.pacemaker.libvirt.test_offers import definition, storage
from tests.backends.pacemaker.recordings import NODES
from vms.domain.actions.effects import deletion_effects
from vms.domain.actions.storage import evacuation_effects
from vms.domain.commands import DeleteMachine, EvacuateVolume, SetMachine
from vms.domain.conditions import volume_has_machines
from vms.domain.hardware import NewDisk
from vms.domain.items import StoredFile, UnclusteredMachine, VirtualMachine
from vms.domain.volumes import users_of

STORAGE = Key("disk", "storage")


class Cluster:
    """Three nodes. `mounted` is where the volume really is."""

    def __init__(self):
        self.now, self.mounted, self.answer = datetime(2026, 11, 22, tzinfo=UTC), NODES, storage
        self.hosts = [FakeHost(node, partial(self._answer, node)) for node in NODES]
        self.backend = Libvirt(Pacemaker(self.hosts), lambda: self.now)

    def _answer(self, node, argv, stdin):
        if node in self.mounted or not any(word.startswith(VOLUME) for word in argv):
            return self.answer(argv, stdin)
        empty_folder = {"find": finished(), "df": finished("1M-blocks Used\n 8000 2000\n")}
        return empty_folder.get(argv[0], Finished(1, "", "No such file or directory\n"))

    def mount_on(self, nodes, reported=None):
        self.mounted = nodes
        for host in self.hosts:
            host.show_mounted_on(nodes if reported is None else reported)

    async def observe(self):
        """Return the state after everything was read again."""
        self.now += timedelta(minutes=11)
        await self.backend.observe("")
        await self.backend._offers.finish()
        return (await self.backend.observe("")).state


@pytest.fixture
async def cluster():
    cluster = Cluster()
    yield cluster
    await cluster.backend.close()


def on_volume(state):
    """Return all that the console knows from the volume."""
    machines = [(vm.id, vm.disks, vm.adapters, vm.cpus, vm.is_hardware_known) for vm in state.all(VirtualMachine)]
    capacity = state.find(Disk, "storage").capacity_mb
    return machines, list(state.all(StoredFile)), list(state.all(UnclusteredMachine)), capacity


def refuses_deletion(state):
    protected = with_protections(state, [Protection(str(STORAGE), "storage", "alice")])
    return bool(protections_refusal(protected, DeleteMachine("vm1")))


@pytest.mark.slow_variants
@pytest.mark.parametrize("is_reported", [True, False])
@pytest.mark.parametrize("mounted", [NODES[1:], NODES[2:], NODES[:2], ()])
async def test_nothing_is_lost_while_nodes_are_without_the_volume(cluster, mounted, is_reported):
    before = await cluster.observe()
    assert before.find(VirtualMachine, "vm1").disks
    cluster.mount_on(mounted, mounted if is_reported else NODES)
    after = await cluster.observe()
    assert on_volume(after) == on_volume(before)
    assert refuses_deletion(after)


async def test_definitions_are_read_where_the_volume_is_mounted(cluster):
    cluster.mount_on(NODES[2:])
    state = await cluster.observe()
    assert [disk.volume for vm in state.all(VirtualMachine) for disk in vm.disks] == ["storage"] * 3
    assert state.find(Disk, "storage").capacity_mb == 500000


async def test_after_a_restart_without_the_volume_machines_may_have_files_everywhere(cluster):
    cluster.mount_on(())
    unread = await cluster.observe()
    vm = unread.find(VirtualMachine, "vm1")
    assert (vm.is_hardware_known, vm.cpus, vm.memory_mb) == (False, None, None)
    assert refuses_deletion(unread)
    assert [user.id for user in users_of(unread, "storage")] == ["vm1", "vm2", "vm3"]
    assert volume_has_machines(ActionContext(unread), STORAGE).code == "disks-unknown"
    assert evacuation_effects(unread, STORAGE)[-1].code == "machines-may-be-on-volume"
    cluster.mount_on(NODES)
    cluster.now += timedelta(seconds=5)
    state = (await cluster.backend.observe("")).state
    assert state.find(VirtualMachine, "vm1").disks
    known = unread.with_changes([(key_of(vm), vm) for vm in state.all(VirtualMachine)])
    assert not [one.field for one in differences(unread, known) if not one.is_unread]


async def test_the_dialog_of_a_deletion_says_what_is_unknown_and_what_stays(cluster):
    cluster.mount_on(())
    effects = deletion_effects(await cluster.observe(), Key("role", "vm1"))
    assert [effect.code for effect in effects] == ["machine-is-deleted", "deletes-unread-disks", "needed-files-stay"]


async def test_a_copy_does_not_report_a_volume_as_empty_while_disks_are_unknown(cluster):
    await cluster.observe()
    cluster.answer = lambda argv, stdin: finished("<domain>") if argv[-1].endswith(".xml") else storage(argv, stdin)
    copy = engine_from_state(await cluster.observe(), cluster.now, VIRTUAL_MACHINES)
    assert not any(vm.is_hardware_known for vm in copy.facts.all(VirtualMachine))
    copy.submit("evacuate", EvacuateVolume("storage"))
    assert copy.tasks["evacuate"].message.code == "evacuation-incomplete"


async def test_a_damaged_definition_makes_the_disks_unknown(cluster):
    await cluster.observe()
    cluster.answer = lambda argv, stdin: finished("<domain>") if argv[-1].endswith("vm1.xml") else storage(argv, stdin)
    assert not (await cluster.observe()).find(VirtualMachine, "vm1").is_hardware_known


async def test_the_volume_with_only_the_definition_protects_the_machine(cluster):
    moved = finished(definition("vm1", "/srv/other/vm1.qcow2"))
    cluster.answer = lambda argv, stdin: moved if argv[-1].endswith("vm1.xml") else storage(argv, stdin)
    assert refuses_deletion(await cluster.observe())


async def test_machines_of_a_host_stay_while_libvirt_does_not_list_them(cluster):
    before = await cluster.observe()
    cluster.answer = lambda argv, stdin: finished(code=1) if "--persistent" in argv else storage(argv, stdin)
    assert on_volume(await cluster.observe()) == on_volume(before)


async def test_saved_memory_stays_while_its_volume_is_not_mounted():
    saved, other = f"{VOLUME}/vm1.state", f"{VOLUME}/vm2.state"
    host = FakeHost("node1", lambda argv, stdin: finished(f"{VOLUME}\n{saved}\n"))
    files = Storage({"node1": host}, lambda: datetime.now(UTC))
    await files.read((), lambda: [saved], ["node1"], {VOLUME: ["node1"]})
    host.answer = lambda argv, stdin: finished(f"{VOLUME}\n")
    await files.read((), lambda: [saved, other], ["node1"], {VOLUME: []})
    assert (files.is_saved(saved), files.is_saved(other), files.is_missing(saved)) == (True, None, False)


async def test_a_node_whose_libvirt_fails_may_run_the_machine(tmp_path):
    simulation = LibvirtSimulation(tmp_path)
    simulation.add_machine("web")
    simulation.answers["node2 domstats"] = Finished(1, "", "error: failed to connect to the hypervisor\n")
    deleting = asyncio.create_task(simulation.do(DeleteMachine("web")))
    await until(lambda: simulation.message("op-1") == "program-failed" or deleting.done())
    assert simulation.files() == ["one/web/web.qcow2", "one/web/web.xml"]
    deleting.cancel()
    await simulation.jobs.close()


async def test_a_folder_that_cannot_be_read_is_not_taken_for_a_deleted_machine(tmp_path):
    simulation = LibvirtSimulation(tmp_path)
    simulation.add_machine("web")
    (simulation.programs / "stat").write_text("#!/bin/sh\necho 'stat: Stale file handle' >&2; exit 1\n")
    (simulation.programs / "stat").chmod(0o755)
    assert (await simulation.do(DeleteMachine("web"))).message.code == "program-failed"
    assert "web" in simulation.view.cib.definitions


async def test_a_new_disk_does_not_replace_a_file_that_is_no_image(tmp_path):
    simulation = LibvirtSimulation(tmp_path)
    simulation.add_machine("web")
    file = simulation.volumes["one"] / "web/data.qcow2"
    file.write_text("a + raw + disk +\n")
    task = await simulation.do(SetMachine("web", new_disks=(NewDisk("data", 100),)))
    assert (task.message.code, read(file)) == ("file-exists", "a + raw + disk +\n")
