"""Machines that only one host defines: their definition is stored beside their disks before they become roles."""

from pathlib import Path

import pytest

from clustermgr.backends.pacemaker.libvirt.acting.adopting import shared_definition
from clusters.contract.backend import Refused
from clusters.contract.ssh.transport import Finished
from tests.backends.pacemaker.libvirt.libvirt_simulation import LibvirtSimulation, read


@pytest.fixture
def simulation(tmp_path: Path) -> LibvirtSimulation:
    """The host node2 defines the machine `web`, whose disk is on a shared volume."""
    made = LibvirtSimulation(tmp_path)
    made.add_machine("web")
    made.remove_role("web")
    folder = made.volumes["one"] / "web"
    made.answers["node2 dumpxml"] = Finished(0, read(folder / "web.xml"), "")
    (folder / "web.xml").unlink()
    return made


async def test_the_definition_of_a_host_is_stored_beside_the_disk(simulation: LibvirtSimulation) -> None:
    path = str(simulation.volumes["one"] / "web/web.xml")
    assert [await shared_definition("node2:web", simulation.cluster) for _ in range(2)] == [path, path]
    domain = simulation.configuration(path)
    assert domain
    assert (domain.name, domain.uuid) == ("web", "uuid-web")
    assert await shared_definition(path, simulation.cluster) == path


async def test_a_machine_with_a_local_disk_is_refused(simulation: LibvirtSimulation) -> None:
    local = simulation.answers["node2 dumpxml"].out.replace(str(simulation.volumes["one"]), "/var/lib/libvirt/images")
    simulation.answers["node2 dumpxml"] = Finished(0, local, "")
    with pytest.raises(Refused) as refused:
        await shared_definition("node2:web", simulation.cluster)
    assert refused.value.message.code == "disk-not-shared"
    assert simulation.files() == ["one/web/web.qcow2"]


async def test_the_definition_of_another_machine_is_not_replaced(simulation: LibvirtSimulation) -> None:
    (simulation.volumes["one"] / "web/web.xml").write_text("<domain><name>web</name><uuid>other</uuid></domain>")
    with pytest.raises(Refused) as refused:
        await shared_definition("node2:web", simulation.cluster)
    assert refused.value.message.code == "file-exists"
