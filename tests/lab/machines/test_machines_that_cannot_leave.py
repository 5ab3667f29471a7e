"""A machine on a shared volume that cannot leave its node keeps running there, whatever happens to the node."""

from collections.abc import Callable, Iterator

import pytest

from clustermgr.backends.pacemaker.libvirt.backend import Libvirt
from clusters.contract.backend import Observation, Refused
from clusters.domain.commands import Failback, ManageRole, PauseNode, ResumeNode, StopNode
from clusters.domain.operations import Phase, Task
from clusters.domain.states import DrainState
from tests.lab.conftest import allow_machines
from tests.lab.guest_console import Guest
from tests.lab.lab_cluster import Lab
from tests.lab.machines.test_machine_actions import do, has_output, machine, names
from tests.lab.test_backend import ended, until

pytestmark = [pytest.mark.lab, pytest.mark.timeout(900)]

VOLUME, STUCK, FREE = "held", "stuck", "free"
TWIN = "/srv/ClusterStorage/Volume1/twin.xml"
Condition = Callable[[Observation], bool]


@pytest.fixture
def on_volume(lab: Lab) -> Iterator[Guest]:
    """Two machines on node1, whose disks are on a volume that the cluster mounts."""
    lab.run("add-volume", VOLUME)
    for name in (STUCK, FREE):
        lab.run("add-vm", name, "--node", "node1", "--volume", VOLUME)
    Guest(lab, STUCK).wait_for_heartbeats()  # it has started
    yield Guest(lab, STUCK)
    allow_machines(lab, "node1")
    for name in (STUCK, FREE):
        lab.run("rm-vm", name)
    lab.run("rm-volume", VOLUME)


@pytest.fixture
def migration_that_fails(lab: Lab, on_volume: Guest) -> Iterator[None]:
    """The other nodes have another machine with the name of the first one, so that its live migration fails."""
    definition = f"/srv/ClusterStorage/Volume1/{STUCK}/{STUCK}.xml"
    lab.run("exec", "node2", "sed", f"s|<uuid>.*</uuid>||;w {TWIN}", definition)
    try:
        for host in ("node2", "node3"):
            lab.run("exec", host, "virsh", "define", TWIN)
        yield
    finally:
        for host in ("node2", "node3"):
            lab.run("exec", host, "virsh", "undefine", STUCK, exit_codes=(0, 1))
        lab.run("exec", "node2", "rm", TWIN)


async def result(backend: Libvirt, key: str) -> Task:
    return (await until(backend, ended(key)))[-1].tasks[key]


async def check_is_running(lab: Lab, backend: Libvirt, guest: Guest) -> None:
    """The machine was never interrupted, its volume is mounted, and the other machine has left."""
    assert lab.runs(STUCK, "node1") == ["node1"]
    assert f"/{VOLUME} " in lab.run("exec", "node1", "cat", "/proc/mounts")
    await until(backend, has_output(guest))
    assert guest.output().is_uninterrupted
    assert not guest.output().boots


async def test_a_drain_leaves_an_unmanaged_machine_running(lab: Lab, backend: Libvirt, on_volume: Guest) -> None:
    ids = await names(backend)
    await do(backend, "unmanage", ManageRole(STUCK, on=False))
    await backend.submit("drain", PauseNode(ids["node1"]))
    task = await result(backend, "drain")
    assert (task.phase, task.message.code) == (Phase.FAILED, "drain-held")
    seen = await backend.observe("")
    (node,) = [node for node in seen.state.nodes() if node.id == ids["node1"]]
    assert (node.paused, node.drain) == (True, DrainState.FAILED)
    assert machine(seen, FREE).owner != ids["node1"]
    await check_is_running(lab, backend, on_volume)
    with pytest.raises(Refused) as refused:
        await backend.submit("stop", StopNode(ids["node1"]))
    assert refused.value.message.code == "service-needed"
    # The machine could leave now, but stays until the node is drained again.
    await do(backend, "manage", ManageRole(STUCK, on=True))
    await check_is_running(lab, backend, on_volume)
    await do(backend, "again", PauseNode(ids["node1"]))
    await until(backend, node_is_drained(ids["node1"]))
    assert lab.runs(STUCK, "node1") == []
    await until(backend, has_output(on_volume))
    assert on_volume.output().is_uninterrupted
    await do(backend, "resume", ResumeNode(ids["node1"], Failback.NONE))


def node_is_drained(node: str) -> Condition:
    return lambda seen: any(member.id == node and member.drain is DrainState.DRAINED for member in seen.state.nodes())


async def test_a_drain_leaves_a_machine_running_whose_live_migration_fails(
    lab: Lab, backend: Libvirt, on_volume: Guest, migration_that_fails: None
) -> None:
    ids = await names(backend)
    await backend.submit("drain", PauseNode(ids["node1"]))
    task = await result(backend, "drain")
    assert (task.phase, task.message.code) == (Phase.FAILED, "drain-held")
    await check_is_running(lab, backend, on_volume)
    # A second drain must not harm it, either.
    await do(backend, "resume", ResumeNode(ids["node1"], Failback.NONE))
    await backend.submit("again", PauseNode(ids["node1"]))
    assert (await result(backend, "again")).message.code == "drain-held"
    await do(backend, "resume-again", ResumeNode(ids["node1"], Failback.NONE))
    await until(backend, lambda _: not lab.temporary_settings())
    await check_is_running(lab, backend, on_volume)


async def test_the_cluster_service_is_not_stopped_if_a_live_migration_fails(
    lab: Lab, backend: Libvirt, on_volume: Guest, migration_that_fails: None
) -> None:
    ids = await names(backend)
    await backend.submit("stop", StopNode(ids["node1"]))
    task = await result(backend, "stop")
    assert (task.phase, task.message.code) == (Phase.FAILED, "service-not-stopped")
    await check_is_running(lab, backend, on_volume)
    await until(backend, lambda _: not lab.temporary_settings())
    await check_is_running(lab, backend, on_volume)
