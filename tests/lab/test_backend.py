import asyncio
from collections.abc import Callable
from pathlib import Path

import asyncssh
import pytest

from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.libvirt.backend import Libvirt
from clustermgr.backends.pacemaker.options import transports
from clusters.contract.backend import Observation, Question, Reading, Unreachable
from clusters.domain.items import Role
from clusters.domain.keys import Key
from clusters.domain.operations import Phase
from clusters.domain.states import NodeState
from tests.lab.conftest import Closing
from tests.lab.lab_cluster import Lab
from vms.domain.commands import LiveMigrate
from vms.domain.items import Power, VirtualMachine

pytestmark = pytest.mark.lab

MAX_OBSERVATIONS = 120
PAUSE_SECONDS = 0.3


async def until(backend: Libvirt, reached: Callable[[Observation], bool]) -> list[Observation]:
    """Observe the cluster until the condition is met. Return all observations."""
    observations: list[Observation] = []
    while not (observations and reached(observations[-1])):
        assert len(observations) < MAX_OBSERVATIONS, (
            f"the condition was not met in time; last tasks: {observations[-1].tasks}"
        )
        observations.append(await backend.observe(observations[-1].cursor if observations else ""))
        await asyncio.sleep(PAUSE_SECONDS)
    return observations


def ended(key: str) -> Callable[[Observation], bool]:
    phases = (Phase.SUCCEEDED, Phase.FAILED, Phase.CANCELLED)
    return lambda seen: key in seen.tasks and seen.tasks[key].phase in phases


@pytest.mark.essential
async def test_nodes_and_machines_are_observed(backend: Libvirt, reset_machines: dict[str, str]) -> None:
    seen = await backend.observe("")
    assert [(node.name, node.state) for node in seen.state.nodes()] == [
        (name, NodeState.UP) for name in ("node1", "node2", "node3")
    ]
    names = {node.id: node.name for node in seen.state.nodes()}
    machines = {vm.id: vm for vm in seen.state.all(VirtualMachine)}
    assert {name: names[machines[name].owner] for name in reset_machines} == reset_machines
    assert {machines[name].power for name in reset_machines} == {Power.RUNNING}
    assert all(machines[name].memory_mb and machines[name].uuid for name in reset_machines)


@pytest.mark.essential
async def test_processor_and_memory_use_is_read(backend: Libvirt, reset_machines: dict[str, str]) -> None:
    nodes = (await backend.observe("")).state.nodes()
    wanted = [Key("role", name) for name in reset_machines] + [Key("node", node.id) for node in nodes]
    unknown = Reading()
    observations = await until(
        backend, lambda seen: all(seen.readings.get(key, unknown).cpu is not None for key in wanted)
    )
    assert all((observations[-1].readings[key].memory_mb or 0) > 0 for key in wanted)


@pytest.mark.essential
async def test_a_live_migration_succeeds_and_its_constraint_is_removed(
    lab: Lab, backend: Libvirt, reset_machines: dict[str, str]
) -> None:
    first = (await backend.observe("")).state
    ids, before = {node.name: node.id for node in first.nodes()}, first.find(VirtualMachine, "vm1")
    await backend.submit("lab-op-1", LiveMigrate("vm1", ids["node2"]))
    observations = await until(backend, ended("lab-op-1"))
    assert observations[-1].tasks["lab-op-1"].phase is Phase.SUCCEEDED
    roles = [role for seen in observations if (role := seen.state.find(Role, "vm1"))]
    assert "live-migrating" in {role.status for role in roles}
    assert not {"failed", "off", "stopping"} & {role.status for role in roles}
    assert roles[-1].owner == ids["node2"]
    settled = (await until(backend, lambda _: not lab.temporary_settings()))[-1].state.find(VirtualMachine, "vm1")
    assert before
    assert settled
    assert settled.started_at == before.started_at  # whether that is known or not
    assert 0 < (settled.blackout_ms or 0) < 60_000


async def test_a_migration_to_the_best_node_changes_the_owner_node(
    lab: Lab, backend: Libvirt, reset_machines: dict[str, str]
) -> None:
    ids = {node.name: node.id for node in (await backend.observe("")).state.nodes()}
    await backend.submit("lab-op-2", LiveMigrate("vm2", ""))
    seen = (await until(backend, ended("lab-op-2")))[-1]
    role = seen.state.find(Role, "vm2")
    assert role
    assert seen.tasks["lab-op-2"].phase is Phase.SUCCEEDED
    assert role.owner != ids["node2"]
    await until(backend, lambda _: not lab.temporary_settings())


@pytest.mark.essential
async def test_a_restarted_console_continues_its_migration(
    lab: Lab, connect: Callable[[], Libvirt], reset_machines: dict[str, str]
) -> None:
    first = connect()
    ids = {node.name: node.id for node in (await first.observe("")).state.nodes()}
    await first.submit("lab-op-3", LiveMigrate("vm1", ids["node3"]))
    await first.close()
    second = connect()
    observations = await until(second, ended("lab-op-3"))
    await second.submit("lab-op-3", LiveMigrate("vm1", ids["node3"]))
    assert observations[-1].tasks["lab-op-3"].phase is Phase.SUCCEEDED
    await until(second, lambda _: not lab.temporary_settings())


async def test_every_node_can_be_reached(backend: Libvirt) -> None:
    assert [message.code for message in (await backend.ask(Question("reach"))).messages] == ["all-nodes-answer"]


@pytest.mark.essential
async def test_a_wrong_host_key_is_reported(lab: Lab, closing: Closing, tmp_path: Path) -> None:
    options = lab.options()
    forged = asyncssh.generate_private_key("ssh-ed25519").export_public_key().decode()
    hosts = ",".join(node["host"] for node in options["nodes"].values())
    (tmp_path / "known_hosts").write_text(f"{hosts} {forged}")
    options["known_hosts_file"] = str(tmp_path / "known_hosts")
    backend = Pacemaker(transports(options))
    closing(backend)
    with pytest.raises(Unreachable) as caught:
        await backend.observe("")
    assert caught.value.message.code == "ssh-wrong-host-key"
