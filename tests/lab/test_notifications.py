"""The real cluster notifies the console of changes, which are observed immediately."""

import asyncio
from collections.abc import Awaitable, Callable

import pytest

from clustermgr.backends.pacemaker.libvirt.backend import Libvirt
from clusters.contract.backend import MAIN_SOURCE, Observation
from clusters.domain.items import Node
from tests.lab.lab_cluster import Lab
from tests.lab.test_backend import until
from vms.domain.items import Power, VirtualMachine

pytestmark = pytest.mark.lab

SECONDS = 2.0  # the documented maximum, including the program that makes the change
Shown = Callable[[Observation], bool]


async def wait_for_notifications(backend: Libvirt) -> asyncio.Event:
    """Wait until the cluster sends notifications. Return an event that is set by each of them."""
    notified = asyncio.Event()
    backend.watch(notified.set)
    await until(backend, is_notifying)
    notified.clear()
    return notified


def is_notifying(seen: Observation) -> bool:
    return all(source.pushed for source in seen.sources if source.name == MAIN_SOURCE or "libvirt" in source.name)


async def seconds_until(shown: Shown, backend: Libvirt, notified: asyncio.Event, change: Awaitable[object]) -> float:
    """Return the seconds from the change to its observation. The cluster is observed only after notifications."""
    loop = asyncio.get_running_loop()
    began, changing = loop.time(), asyncio.ensure_future(change)
    async with asyncio.timeout(10):
        while True:
            await notified.wait()
            notified.clear()
            if shown(await backend.observe("")):
                break
    await changing
    return loop.time() - began


def has_colour(seen: Observation) -> bool:
    return any("colour" in dict(remark.params).values() for node in seen.state.all(Node) for remark in node.remarks)


def power(of: Power) -> Shown:
    def shown(seen: Observation) -> bool:
        machine = seen.state.find(VirtualMachine, "vm1")
        return machine is not None and machine.power is of

    return shown


async def test_a_changed_configuration_is_observed_immediately(
    lab: Lab, backend: Libvirt, reset_machines: dict[str, str]
) -> None:
    notified = await wait_for_notifications(backend)
    colour = ("exec", "node2", "crm_attribute", "--node=node1", "--name=colour")
    try:
        change = asyncio.to_thread(lab.run, *colour, "--update=red")
        took = await seconds_until(has_colour, backend, notified, change)
    finally:
        await asyncio.to_thread(lab.run, *colour, "--delete")
    print(f"configuration: {took:.2f} s")
    assert took < SECONDS


async def test_a_change_by_the_hypervisor_is_observed_immediately(
    lab: Lab, backend: Libvirt, reset_machines: dict[str, str]
) -> None:
    notified = await wait_for_notifications(backend)
    virsh = ("exec", "node1", "virsh")
    try:
        change = asyncio.to_thread(lab.run, *virsh, "suspend", "vm1")
        took = await seconds_until(power(Power.PAUSED), backend, notified, change)
    finally:
        await asyncio.to_thread(lab.run, *virsh, "resume", "vm1")
    print(f"hypervisor: {took:.2f} s")
    assert took < SECONDS
