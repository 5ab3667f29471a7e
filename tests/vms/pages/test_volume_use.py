"""What fills a volume. An unknown size is never counted as nothing."""

from dataclasses import replace

from clusters.domain.items import ClusterInfo, Disk
from clusters.domain.state import State
from clusters.domain.values.traits import Trait
from clusters.ledger import notify
from tests.support import sample_cluster
from vms.domain.hardware import Checkpoint, VirtualDisk
from vms.domain.items import VirtualMachine
from vms.domain.volumes import volume_use

VOLUME = Disk("v", "V", capacity_mb=1000, used_mb=700)


def machine(name, *disks, **more):
    return VirtualMachine(name, name, name, disk=disks[0].volume if disks else "", disks=disks, **more)


def disk(used_mb, size_mb=500, volume="v", path=""):
    return VirtualDisk(f"{volume}{used_mb}", "disk", volume, size_mb, used_mb, path)


def use_of(*machines, traits=()):
    return volume_use(State.of((ClusterInfo("self", "lab", traits=traits), VOLUME, *machines)), VOLUME)


def test_only_the_disks_on_the_volume_count_and_the_rest_is_other_files():
    use = use_of(machine("small", disk(400, volume="other"), disk(100)), machine("large", disk(300), disk(200)))
    assert [(one.machine.name, one.used_mb, one.growth_mb) for one in use.machines] == [
        ("large", 500, 500),
        ("small", 100, 400),
    ]
    assert (use.other_mb, use.is_complete) == (100, True)


def test_a_shared_file_counts_once():
    first, second = machine("a", disk(300, path="C:\\V\\S.vhds")), machine("b", disk(300, path="c:\\v\\s.VHDS"))
    use = use_of(first, second, traits=(Trait.WINDOWS,))
    assert (use.used_mb, use.growth_mb) == (300, 200)


def test_there_are_no_other_files_if_a_size_is_unknown_or_the_disks_take_more():
    for other in (machine("b", disk(None)), machine("b", is_hardware_known=False), machine("b", disk(650, 900))):
        assert use_of(machine("a", disk(100)), other).other_mb is None


def test_a_chain_of_checkpoints_on_hyper_v_takes_at_least_its_newest_file():
    chained = machine("a", disk(10), checkpoints=(Checkpoint("c", "c"),))
    use = use_of(chained, traits=(Trait.WINDOWS,))
    assert (use.machines[0].is_least, use.machines[0].growth_mb, use.is_complete) == (True, None, False)


def test_a_reader_can_have_the_unknown_sizes_read(bob, cluster, monkeypatch):
    asked = []
    monkeypatch.setattr(notify, "roles_opened", lambda cluster_id, roles: asked.extend(roles))
    known = next(item for item in sample_cluster.items() if isinstance(item, VirtualMachine) and item.id == "dc-01")
    info = next(item for item in sample_cluster.items() if isinstance(item, ClusterInfo))
    unread = replace(known, disks=(disk(None, volume="csv-04"),))
    sample_cluster.store(cluster, instead=(unread, replace(info, traits=(Trait.WINDOWS,))))
    assert "1 machine has files here" in bob.get("/clusters/ams/disks/?sel=csv-04").text
    assert asked == []
    assert bob.post("/clusters/ams/read-sizes/csv-04").status_code == 204
    assert asked == ["dc-01"]
