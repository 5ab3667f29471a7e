"""Running machines are removed from the real cluster and added again, and their definitions are refreshed."""

import pytest

from clustermgr.backends.pacemaker.libvirt.backend import Libvirt
from clusters.domain.items import Role
from clusters.domain.states import RoleState
from tests.lab.guest_console import Guest
from tests.lab.lab_cluster import Lab
from tests.lab.machines.test_machine_actions import do, has_output, is_clean, machine, names
from tests.lab.test_backend import until
from vms.domain.commands import AddMachine, LiveMigrate, RefreshConfiguration, RemoveMachine, TurnOffMachine
from vms.domain.items import OfflineAction, Power

pytestmark = pytest.mark.lab

FOLDER = "/srv/ClusterStorage/Volume1"
LIST_PERSISTENT = ("virsh", "list", "--all", "--persistent", "--name")


async def test_a_running_machine_is_removed_and_added_without_a_stop(
    lab: Lab, backend: Libvirt, machines: dict[str, str], third: str
) -> None:
    ids = await names(backend)
    await until(backend, has_output(Guest(lab, third)))
    guest = Guest(lab, third)
    seen = await do(backend, "leave", RemoveMachine(third))
    assert seen.state.find(Role, third) is None
    assert third in lab.run("exec", "node3", *LIST_PERSISTENT)
    await until(backend, is_clean(lab))
    seen = await do(backend, "join", AddMachine(f"{FOLDER}/{third}/{third}.xml"))
    assert machine(seen, third).owner == ids["node3"]
    assert machine(seen, third).offline_action is OfflineAction.SAVE  # F18
    assert third not in lab.run("exec", "node3", *LIST_PERSISTENT)
    await do(backend, "roam", LiveMigrate(third, ids["node1"]))
    await until(backend, has_output(guest))
    assert guest.output().is_uninterrupted
    assert not guest.output().boots
    await do(backend, "off", TurnOffMachine(third))
    await do(backend, "leave-at-rest", RemoveMachine(third))
    seen = await do(backend, "join-at-rest", AddMachine(f"{FOLDER}/{third}/{third}.xml"))
    role = seen.state.find(Role, third)
    assert role
    assert (role.state, machine(seen, third).power) == (RoleState.OFFLINE, Power.OFF)
    await until(backend, is_clean(lab))


async def test_refreshing_writes_the_definition_of_the_running_machine(
    lab: Lab, backend: Libvirt, reset_machines: dict[str, str]
) -> None:
    file, guest = f"{FOLDER}/vm1/vm1.xml", Guest(lab, "vm1")
    lab.run("exec", "node1", "sed", "-i", "s|<memory unit='MiB'>96<|<memory unit='MiB'>128<|", file)
    lab.run("exec", "node1", "virsh", "desc", "vm1", "--live", "changed outside")
    seen = await backend.observe("")
    assert machine(seen, "vm1").drift == (("memory_mb", "96"),)
    await do(backend, "refresh", RefreshConfiguration("vm1"))
    assert machine(await backend.observe(""), "vm1").drift == ()
    assert "changed outside" in lab.run("exec", "node2", "cat", file)
    await do(backend, "roam-refreshed", LiveMigrate("vm1", ""))
    await until(backend, has_output(guest))
    assert guest.output().is_uninterrupted
    await until(backend, is_clean(lab))
