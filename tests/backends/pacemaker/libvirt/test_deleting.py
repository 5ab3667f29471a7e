"""Deleting virtual machines with their disks, and pausing, resuming and resetting running ones."""

import asyncio
from dataclasses import replace
from pathlib import Path

import pytest

from clustermgr.backends.pacemaker.libvirt.acting import power
from clustermgr.backends.pacemaker.libvirt.acting.jobs import Jobs
from clusters.contract.backend import Refused
from clusters.contract.ssh.transport import Finished
from clusters.domain.commands import Command, StopRole
from clusters.domain.operations import Phase
from tests.backends.pacemaker.libvirt.libvirt_simulation import LibvirtSimulation, read, remove, until
from vms.domain.commands import DeleteMachine, DeleteSavedState, PauseMachine, ResetMachine, ResumeMachine
from vms.domain.items import Power


@pytest.fixture
def simulation(tmp_path: Path) -> LibvirtSimulation:
    return LibvirtSimulation(tmp_path)


async def test_a_machine_is_deleted_with_its_disks_but_not_with_those_of_others(simulation: LibvirtSimulation) -> None:
    shared = str(simulation.volumes["one"] / "shared.qcow2")
    simulation.add_machine("web", "web.qcow2", shared)
    simulation.add_machine("db", "db.qcow2", shared)
    assert (await simulation.do(DeleteMachine("web"))).phase is Phase.SUCCEEDED
    assert simulation.files() == ["one/db/db.qcow2", "one/db/db.xml", "one/shared.qcow2"]
    assert not (simulation.volumes["one"] / "web").exists()
    assert "web" not in simulation.view.cib.definitions
    assert simulation.commands == [StopRole("web")]
    simulation.jobs = Jobs()  # the console was killed before it stored the result
    assert (await simulation.do(DeleteMachine("web"))).phase is Phase.SUCCEEDED
    assert (await simulation.do(DeleteMachine("web"), "op-2")).message.code == "role-unknown"


async def test_other_files_in_the_folder_of_a_deleted_machine_stay(simulation: LibvirtSimulation) -> None:
    simulation.add_machine("web")
    simulation.touch(str(simulation.volumes["one"] / "web/backup.tar"))
    await simulation.do(DeleteMachine("web"))
    assert simulation.files() == ["one/web/backup.tar"]


async def test_a_deletion_continues_when_the_definition_is_gone(simulation: LibvirtSimulation) -> None:
    simulation.add_machine("web")
    remove(str(simulation.volumes["one"] / "web/web.xml"))
    assert (await simulation.do(DeleteMachine("web"))).phase is Phase.SUCCEEDED
    assert "web" not in simulation.view.cib.definitions


async def test_a_machine_is_deleted_where_its_volume_is_mounted(simulation: LibvirtSimulation) -> None:
    simulation.add_machine("web")
    simulation.unmounted = {simulation.view.node}  # paused
    assert (await simulation.do(DeleteMachine("web"))).phase is Phase.SUCCEEDED
    assert simulation.files() == []


async def test_a_missing_mount_is_not_taken_for_a_deleted_machine(simulation: LibvirtSimulation) -> None:
    simulation.add_machine("web")
    simulation.unmounted = set(simulation.transports)
    deleting = asyncio.create_task(simulation.do(DeleteMachine("web")))
    await until(lambda: simulation.message("op-1") == "volume-not-mounted")
    assert "web" in simulation.view.cib.definitions
    assert simulation.files() == ["one/web/web.qcow2", "one/web/web.xml"]
    deleting.cancel()
    await simulation.jobs.close()


async def test_a_volume_that_was_just_unmounted_is_noticed(simulation: LibvirtSimulation) -> None:
    simulation.add_machine("web")
    (simulation.programs / "mountpoint").write_text("#!/bin/sh\nexit 1\n")
    deleting = asyncio.create_task(simulation.do(DeleteMachine("web")))
    await until(lambda: simulation.message("op-1") == "volume-not-mounted")
    assert simulation.files() == ["one/web/web.qcow2", "one/web/web.xml"]
    deleting.cancel()
    await simulation.jobs.close()


def with_silent_node(simulation: LibvirtSimulation, unclean: bool) -> None:
    """Let node2 fail. As long as it is unclean, it may still be on."""
    simulation.silent = {"node2"}
    monitor = simulation.view.monitor
    nodes = [replace(node, online=False, unclean=unclean) if node.name == "node2" else node for node in monitor.nodes]
    simulation.view = replace(simulation.view, monitor=replace(monitor, nodes=tuple(nodes)))


async def test_the_files_of_a_deleted_machine_stay_while_a_node_is_off(simulation: LibvirtSimulation) -> None:
    simulation.add_machine("web")
    with_silent_node(simulation, unclean=False)
    task = await simulation.do(DeleteMachine("web"))
    assert (task.phase, "web" in simulation.view.cib.definitions) == (Phase.SUCCEEDED, False)
    assert (task.message.code, dict(task.message.params)["hosts"]) == ("files-kept-for-nodes", "node2")
    assert simulation.files() == ["one/web/web.qcow2", "one/web/web.xml"]  # a machine of that node may need them


async def test_nothing_is_deleted_while_a_node_may_still_run_the_machine(simulation: LibvirtSimulation) -> None:
    simulation.add_machine("web")
    with_silent_node(simulation, unclean=True)
    deleting = asyncio.create_task(simulation.do(DeleteMachine("web")))
    await until(lambda: simulation.message("op-1") == "timed-out")
    assert simulation.files() == ["one/web/web.qcow2", "one/web/web.xml"]
    deleting.cancel()
    await simulation.jobs.close()


async def test_nothing_is_deleted_while_the_machine_runs_somewhere(simulation: LibvirtSimulation) -> None:
    simulation.add_machine("web")
    simulation.answers["node2 domstats"] = Finished(0, "Domain: 'web'\n  state.state=1\n  state.reason=1\n", "")
    assert (await simulation.do(DeleteMachine("web"))).message.code == "turn-off-first"
    assert simulation.files() == ["one/web/web.qcow2", "one/web/web.xml"]


@pytest.mark.slow
async def test_nothing_is_deleted_while_the_disks_of_another_machine_are_unknown(simulation: LibvirtSimulation) -> None:
    simulation.add_machine("web")
    simulation.add_role("db", 'name="config" value="/not/mounted/db.xml"')
    message = (await simulation.do(DeleteMachine("web"))).message
    assert (message.code, dict(message.params)["names"]) == ("files-kept-for-machines", "db")
    assert simulation.files() == ["one/web/web.qcow2", "one/web/web.xml"]


@pytest.mark.parametrize(("command", "word"), [
    (PauseMachine("web"), "suspend"), (ResumeMachine("web"), "resume"), (ResetMachine("web"), "reset"),
])  # fmt: skip
async def test_a_running_machine_is_controlled_on_its_node(
    simulation: LibvirtSimulation, command: Command, word: str
) -> None:
    simulation.add_machine("web", power=Power.RUNNING, owner="2")
    await power.submit("op-1", command, simulation.cluster)
    (node, argv), *later = simulation.ran
    assert (node, argv[3:]) == ("node2", (word, "--domain", "web"))
    assert [argv[-4] for _node, argv in later] == (["domtime"] if word == "resume" else [])
    assert simulation.tasks["op-1"].phase is Phase.SUCCEEDED


async def test_pausing_a_paused_machine_succeeds_and_resetting_it_does_not_hide_an_error(
    simulation: LibvirtSimulation,
) -> None:
    simulation.add_machine("web", power=Power.RUNNING, owner="2")
    simulation.answers["domstats"] = Finished(0, "Domain: 'web'\n  state.state=3\n  state.reason=1\n", "")
    simulation.answers |= dict.fromkeys(("suspend", "reset"), Finished(1, "", "error: not possible"))
    await power.submit("op-1", PauseMachine("web"), simulation.cluster)
    with pytest.raises(Refused):
        await power.submit("op-2", ResetMachine("web"), simulation.cluster)
    with pytest.raises(Refused) as refused:
        await power.submit("op-3", DeleteSavedState("web"), simulation.cluster)
    assert refused.value.message.code == "no-saved-state"


@pytest.mark.slow
async def test_a_medium_for_the_first_start_of_several_machines_stays(simulation: LibvirtSimulation) -> None:
    simulation.add_machine("web")
    definition = simulation.volumes["one"] / "web/web.xml"
    media = [
        simulation.touch(str(simulation.volumes["one"] / path)) for path in ("cloud-init.iso", "web/cloud-init.iso")
    ]
    text = read(definition)
    for medium, left in zip(
        media, (["one/cloud-init.iso", "one/web/cloud-init.iso"], ["one/cloud-init.iso"]), strict=True
    ):
        simulation.add_machine("web")
        drive = f'<disk type="file" device="cdrom"><source file="{medium}"/><target dev="sdb"/></disk>'
        definition.write_text(text.replace("</devices>", f"{drive}</devices>"))
        assert (await simulation.do(DeleteMachine("web"), medium)).phase is Phase.SUCCEEDED
        assert simulation.files() == left
