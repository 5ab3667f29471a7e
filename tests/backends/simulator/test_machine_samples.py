"""The virtual machines of demo clusters, and those that an earlier version stored."""

from datetime import UTC, datetime

from clustermgr.backends.simulator.engine import checkpoint
from clustermgr.backends.simulator.machines import VIRTUAL_MACHINES, samples
from clusters.domain import codec
from clusters.domain.items import Disk
from clusters.domain.states import DiskUse
from vms.domain.items import FileType, GuestService, HostOffer, StoredFile, UnclusteredMachine, VirtualMachine

ORIGIN = datetime(2026, 1, 5, 8, 0, tzinfo=UTC)


def test_the_demo_offers_all_that_a_new_machine_needs() -> None:
    state = samples.amsterdam(ORIGIN).state()
    assert {file.type for file in state.all(StoredFile)} == {FileType.TEMPLATE, FileType.ISO, FileType.DISK}
    assert {offer.id for offer in state.all(HostOffer)} == {node.id for node in state.nodes()}
    assert [machine.name for machine in state.all(UnclusteredMachine)] == ["PILOT-01"]
    machines = state.all(VirtualMachine)
    assert len(machines) == 60
    assert all(machine.disks and machine.adapters for machine in machines)
    assert {tag for machine in machines for tag in machine.tags} == {"production", "test"}
    assert any(machine.checkpoints and machine.notes for machine in machines)


def test_the_demo_of_2008_r2_has_a_service_clustered_inside_machines_on_a_shared_volume() -> None:
    state = samples.utrecht(ORIGIN).state()
    (service,) = state.all(GuestService)
    volumes = {disk.id for disk in state.all(Disk) if disk.use is DiskUse.SHARED_VOLUME}
    assert len(service.nodes) == 2
    assert {machine.disk for machine in state.all(VirtualMachine) if machine.id in service.nodes} == volumes


def test_equal_disks_are_one_object_also_after_a_restart() -> None:
    saved = checkpoint.save(samples.sized(ORIGIN, "C", "2025", 4, 200))
    machines = checkpoint.restore(saved, VIRTUAL_MACHINES).facts.all(VirtualMachine)
    assert len(machines) == 200
    assert len({id(machine.disks) for machine in machines}) == 4  # one for each volume
    assert len({id(machine.adapters) for machine in machines}) == 1


def test_a_machine_of_an_earlier_version_gets_one_disk() -> None:
    stored = codec.encode(VirtualMachine("web", "web", "web", disk="vol1"))
    old = {name: value for name, value in stored.items() if name not in ("disks", "adapters", "tags", "pending")}
    (disk,) = codec.decode(old).disks
    assert (disk.volume, disk.size_mb) == ("vol1", 80 * 1024)
    assert codec.decode(stored).disks == ()
