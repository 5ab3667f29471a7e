"""Operations on the real cluster wait for others, show the reason, and continue."""

from collections.abc import Callable, Iterator

import pytest

from clustermgr.backends.pacemaker.libvirt.backend import Libvirt
from clusters.contract.backend import Observation
from clusters.domain.commands import Failback, PauseNode, ResumeNode
from clusters.domain.items import Role
from clusters.domain.operations import Phase
from tests.lab.guest_console import Guest
from tests.lab.lab_cluster import Lab
from tests.lab.machines.test_cancelled_migrations import start_slow_migration
from tests.lab.machines.test_machine_actions import do, has_output, is_clean, machine, names
from tests.lab.test_backend import ended, until
from vms.domain.commands import LiveMigrate

pytestmark = pytest.mark.lab

MODERATE = "10"  # MiB a second: a migration takes ten seconds


async def test_a_second_migration_waits_for_the_first(
    lab: Lab, backend: Libvirt, reset_machines: dict[str, str]
) -> None:
    ids = await start_slow_migration(lab, backend, "first")
    await backend.submit("second", LiveMigrate("vm2", ids["node3"]))
    observations = await until(backend, lambda seen: seen.tasks["second"].phase is Phase.WAITING)
    assert observations[-1].tasks["second"].message.code == "waits-for-moves"
    assert ("behind", "vm1") in observations[-1].tasks["second"].message.params
    role = observations[-1].state.find(Role, "vm2")
    assert role
    assert (role.status, role.target) == ("queued", ids["node3"])
    await backend.cancel("first")
    seen = (await until(backend, ended("second")))[-1]
    assert [seen.tasks[key].phase for key in ("first", "second")] == [Phase.CANCELLED, Phase.SUCCEEDED]
    await until(backend, is_clean(lab))


async def test_a_migration_ends_before_its_target_node_is_paused(
    lab: Lab, backend: Libvirt, reset_machines: dict[str, str]
) -> None:
    """Otherwise Pacemaker would restart the machine on its source node."""
    ids = await names(backend)
    await do(backend, "there", LiveMigrate("vm1", ids["node2"]))
    await do(backend, "and-back", LiveMigrate("vm1", ids["node1"]))
    guest = Guest(lab, "vm1")
    await until(backend, is_clean(lab))
    await start_slow_migration(lab, backend, "again", MODERATE)
    await backend.submit("pause", PauseNode(ids["node2"]))
    observations = await until(backend, ended("pause"))
    assert blocking_machines("pause", observations) == {"vm1"}
    assert [observations[-1].tasks[key].phase for key in ("again", "pause")] == [Phase.SUCCEEDED, Phase.SUCCEEDED]
    await until(backend, has_output(guest))
    assert guest.output().is_uninterrupted
    assert not guest.output().boots
    assert len(lab.runs("vm1", "node1", "node2", "node3")) == 1
    await do(backend, "resume", ResumeNode(ids["node2"], Failback.NONE))
    await until(backend, is_clean(lab))


async def test_a_restarted_console_continues_waiting_operations(
    lab: Lab, connect: Callable[[], Libvirt], reset_machines: dict[str, str]
) -> None:
    first = connect()
    ids = await start_slow_migration(lab, first, "first-killed", "4")
    await first.submit("second-killed", LiveMigrate("vm2", ids["node3"]))
    await first.close()
    second = connect()
    await second.observe("")
    assert "second-killed" not in lab.constraints()
    await second.submit("second-killed", LiveMigrate("vm2", ids["node3"]))  # like the controller, from the database
    observations = await until(second, ended("second-killed"))
    assert blocking_machines("second-killed", observations) == {"vm1"}
    assert [observations[-1].tasks[key].phase for key in ("first-killed", "second-killed")] == [Phase.SUCCEEDED] * 2
    await until(second, is_clean(lab))


@pytest.fixture
def one_at_a_time(lab: Lab) -> Iterator[None]:
    """Limit each node to one migration."""
    lab.run("exec", "node1", "crm_attribute", "--name", "migration-limit", "--update", "1")
    yield
    lab.run("exec", "node1", "crm_attribute", "--name", "migration-limit", "--delete")


@pytest.mark.parametrize("failback", [Failback.NONE, Failback.IMMEDIATE], ids=["as they are", "roles back"])
async def test_a_resume_cancels_a_drain_without_interrupting_machines(
    lab: Lab, backend: Libvirt, reset_machines: dict[str, str], one_at_a_time: None, failback: Failback
) -> None:
    """The machine that is migrating reaches its target and, with failback, returns. The other machine stays."""
    ids = await names(backend)
    await do(backend, "together", LiveMigrate("vm2", ids["node1"]))
    await until(backend, is_clean(lab))
    guests = {name: Guest(lab, name) for name in reset_machines}
    for name in reset_machines:
        lab.limit_migrations(name, "node1", MODERATE)
    await backend.submit(f"drain-{failback}", PauseNode(ids["node1"]))
    observations = await until(backend, lambda seen: bool(migrating_machines(seen)))
    (first,) = migrating_machines(observations[-1])
    (second,) = set(reset_machines) - {first}
    seen = await do(backend, f"resume-{failback}", ResumeNode(ids["node1"], failback))
    came_back = failback is Failback.IMMEDIATE
    assert (machine(seen, first).owner == ids["node1"], machine(seen, second).owner) == (came_back, ids["node1"])
    for guest in guests.values():
        await until(backend, has_output(guest))
        assert guest.output().is_uninterrupted
        assert not guest.output().boots
    await until(backend, is_clean(lab))
    assert "console-drained" not in lab.run("exec", "node1", "cibadmin", "--query", "-o", "nodes")
    lab.settle()


def migrating_machines(seen: Observation) -> set[str]:
    """Return the machines whose live migration has progress."""
    roles = {role.id for role in seen.state.all(Role) if role.status == "live-migrating"}
    return {name for name in roles if machine(seen, name).migration_progress}


def blocking_machines(key: str, observations: list[Observation]) -> set[str]:
    """Return the machines for which the operation has waited."""
    tasks = [seen.tasks[key] for seen in observations if key in seen.tasks]
    return {dict(task.message.params)["behind"] for task in tasks if task.phase is Phase.WAITING}
