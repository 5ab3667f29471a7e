"""Checkpoints are snapshots in the disk images, which libvirt does not know between two commands."""

from pathlib import Path
from xml.etree.ElementTree import tostring

import pytest

from clustermgr.backends.pacemaker.libvirt.acting.jobs import Jobs
from clustermgr.backends.pacemaker.libvirt.xml.hardware import Hardware
from clustermgr.backends.pacemaker.libvirt.xml.new_definition import disk_element
from clusters.contract.ssh.transport import Finished
from clusters.domain.commands import StartRole
from clusters.domain.messages import NOTHING
from clusters.domain.operations import Phase
from tests.backends.pacemaker.libvirt.libvirt_simulation import LibvirtSimulation, read
from vms.domain.commands import ApplyCheckpoint, CreateCheckpoint, DeleteCheckpoint, RenameCheckpoint
from vms.domain.items import Power


@pytest.fixture
def simulation(tmp_path: Path) -> LibvirtSimulation:
    """A machine that is off. Its disk contains "1"."""
    made = LibvirtSimulation(tmp_path)
    made.add_machine("web")
    write(made, "1")
    return made


def write(simulation: LibvirtSimulation, content: str) -> None:
    (simulation.volumes["one"] / "web/web.qcow2").write_text(f"100\n{content}\n")


def content(simulation: LibvirtSimulation) -> str:
    return read(simulation.volumes["one"] / "web/web.qcow2").split()[1]


def hardware(simulation: LibvirtSimulation) -> Hardware:
    simulation.update("web")
    found = simulation.configuration(str(simulation.volumes["one"] / "web/web.xml"))
    assert found
    return found.hardware


def tree(simulation: LibvirtSimulation) -> dict[str, str]:
    """Return the parent of each checkpoint, by name."""
    known = {checkpoint.id: checkpoint for checkpoint in hardware(simulation).checkpoints}
    return {
        checkpoint.name: known[checkpoint.parent].name if checkpoint.parent else "" for checkpoint in known.values()
    }


async def test_a_machine_returns_to_a_checkpoint_once(simulation: LibvirtSimulation) -> None:
    await simulation.do(CreateCheckpoint("web", "first"))
    write(simulation, "2")
    (first,) = hardware(simulation).checkpoints
    command = ApplyCheckpoint("web", first.id, keep_as="second")
    assert (await simulation.do(command, "op-2")).phase is Phase.SUCCEEDED
    assert (content(simulation), tree(simulation)) == ("1", {"first": "", "second": "first"})
    assert hardware(simulation).checkpoint == first.id
    write(simulation, "3")
    simulation.jobs = Jobs()  # the console was killed before it stored the result
    assert (await simulation.do(command, "op-2")).phase is Phase.SUCCEEDED
    assert content(simulation) == "3"
    await simulation.do(ApplyCheckpoint("web", hardware(simulation).checkpoints[1].id), "op-3")
    assert content(simulation) == "2"


async def test_a_repeated_command_creates_one_checkpoint(simulation: LibvirtSimulation) -> None:
    for _ in range(2):
        assert (await simulation.do(CreateCheckpoint("web", "first"))).phase is Phase.SUCCEEDED
        simulation.jobs = Jobs()
        simulation.update("web")
    assert tree(simulation) == {"first": ""}


@pytest.mark.slow
async def test_a_deleted_checkpoint_leaves_its_later_ones_to_its_parent(simulation: LibvirtSimulation) -> None:
    for number, name in enumerate(("a", "b", "c", "d")):
        await simulation.do(CreateCheckpoint("web", name), f"create-{number}")
        simulation.update("web")
    ids = {checkpoint.name: checkpoint.id for checkpoint in hardware(simulation).checkpoints}
    await simulation.do(DeleteCheckpoint("web", ids["b"]), "op-1")
    assert tree(simulation) == {"a": "", "c": "a", "d": "c"}
    await simulation.do(RenameCheckpoint("web", ids["a"], "<b>start</b>"), "op-2")
    assert tree(simulation) == {"<b>start</b>": "", "c": "<b>start</b>", "d": "c"}
    await simulation.do(DeleteCheckpoint("web", ids["c"], with_later=True), "op-3")
    assert tree(simulation) == {"<b>start</b>": ""}
    assert hardware(simulation).checkpoint == ids["a"]


async def test_libvirt_forgets_the_snapshot_of_a_running_machine(simulation: LibvirtSimulation) -> None:
    simulation.update("web", power=Power.RUNNING, owner="2")
    simulation.answers["snapshot-dumpxml"] = Finished(0, "<domainsnapshot><name>x</name></domainsnapshot>", "")
    assert (await simulation.do(CreateCheckpoint("web", "first"))).message == NOTHING
    words = [argv[argv.index("qemu:///system") + 1] for _, argv in simulation.ran if "qemu:///system" in argv]
    assert words == [
        "snapshot-list",
        "snapshot-create-as",
        "snapshot-dumpxml",
        "snapshot-delete",
        "domtime",
        "domxml-to-native",
    ]
    (checkpoint,) = hardware(simulation).checkpoints
    assert checkpoint.has_memory
    assert read(simulation.volumes["one"] / f"web/web.{checkpoint.id}").startswith("<domainsnapshot>")
    assert simulation.commands == []


@pytest.mark.slow
async def test_memory_of_a_checkpoint_is_restored_by_a_running_machine(simulation: LibvirtSimulation) -> None:
    simulation.update("web", power=Power.RUNNING, owner="2")
    simulation.answers["snapshot-dumpxml"] = Finished(0, "<domainsnapshot><parent/><name>x</name></domainsnapshot>", "")
    await simulation.do(CreateCheckpoint("web", "first"))
    (checkpoint,) = hardware(simulation).checkpoints
    simulation.update("web", power=Power.OFF, owner="")
    task = await simulation.do(ApplyCheckpoint("web", checkpoint.id), "op-2")
    assert simulation.commands == [StartRole("web")]
    assert task.message.code == "role-not-running"  # nothing starts machines here


@pytest.mark.parametrize(("power", "disk", "code"), [
    (Power.SAVED, "web.qcow2", "checkpoint-of-saved-memory"),
    (Power.OFF, "web.raw", "checkpoint-needs-qcow2"),
])  # fmt: skip
async def test_a_checkpoint_that_is_not_possible_is_refused(tmp_path: Path, power: Power, disk: str, code: str) -> None:
    simulation = LibvirtSimulation(tmp_path)
    simulation.add_machine("web", disk, power=power)
    assert (await simulation.do(CreateCheckpoint("web"))).message.code == code
    assert (await simulation.do(ApplyCheckpoint("web", "ghost"), "op-2")).message.code == "no-such-checkpoint"


async def test_a_raw_disk_that_was_added_later_does_not_prevent_the_deletion(simulation: LibvirtSimulation) -> None:
    await simulation.do(CreateCheckpoint("web", "first"))
    definition = simulation.volumes["one"] / "web/web.xml"
    raw = tostring(disk_element("/raw.img", "raw", "vdz"), encoding="unicode")
    definition.write_text(definition.read_text().replace("</devices>", f"{raw}</devices>"))
    (checkpoint,) = simulation.update("web").checkpoints
    assert (await simulation.do(DeleteCheckpoint("web", checkpoint.id), "op-2")).phase is Phase.SUCCEEDED
    assert not [argv for _node, argv in simulation.ran if "/raw.img" in argv]


@pytest.mark.slow
async def test_saved_memory_is_not_restored_over_reverted_disks(simulation: LibvirtSimulation) -> None:
    await simulation.do(CreateCheckpoint("web", "first"))
    simulation._set_parameter("web", "snapshot", str(simulation.volumes["one"]))
    simulation.touch(f"{simulation.volumes['one']}/web.state")
    (checkpoint,) = simulation.update("web", power=Power.SAVED).checkpoints
    assert (await simulation.do(ApplyCheckpoint("web", checkpoint.id), "op-2")).phase is Phase.SUCCEEDED
    assert "one/web.state" not in simulation.files()
