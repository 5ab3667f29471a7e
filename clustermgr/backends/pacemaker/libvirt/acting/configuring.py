"""Changes the settings, disks and adapters of virtual machines.

The definition on shared storage always gets the change, so that the next start and a failover keep it. A running
machine gets it immediately where libvirt can do that. libvirt judges the definition before each step.
"""

import asyncio
from collections import Counter
from collections.abc import Callable, Container, Iterable
from copy import deepcopy
from functools import partial
from typing import Any
from xml.etree.ElementTree import Element, tostring

from clustermgr.backends.pacemaker.libvirt import hosts
from clustermgr.backends.pacemaker.libvirt.acting import actions
from clustermgr.backends.pacemaker.libvirt.acting.definition_files import (
    accepted_text,
    read_definition,
    read_disks,
    read_running,
    require_paths,
    write_definition,
)
from clustermgr.backends.pacemaker.libvirt.acting.jobs import Job
from clustermgr.backends.pacemaker.libvirt.acting.shared_files import exists
from clustermgr.backends.pacemaker.libvirt.acting.volume_ties import update_ties
from clustermgr.backends.pacemaker.libvirt.disk_formats import format_of_unused, info_command
from clustermgr.backends.pacemaker.libvirt.disk_permissions import keep_owner, share_with_qemu
from clustermgr.backends.pacemaker.libvirt.managed_cluster import Machine, ManagedCluster, require
from clustermgr.backends.pacemaker.libvirt.offer_parsing import read_image, read_network
from clustermgr.backends.pacemaker.libvirt.xml import adapter_edits
from clustermgr.backends.pacemaker.libvirt.xml import definition_edits as edits
from clustermgr.backends.pacemaker.libvirt.xml.hardware import read_hardware, source_path
from clustermgr.backends.pacemaker.libvirt.xml.mac_addresses import fixed_mac
from clustermgr.backends.pacemaker.libvirt.xml.memory_edits import set_memory
from clustermgr.backends.pacemaker.libvirt.xml.new_definition import adapter_element, disk_element
from clustermgr.backends.pacemaker.libvirt.xml.pci_places import keep_ports_free, put_in_free_place
from clustermgr.backends.pacemaker.libvirt.xml.running_devices import take_macs, take_places
from clustermgr.backends.pacemaker.libvirt.xml.uefi_files import choose_files, files_of, set_uefi
from clustermgr.backends.pacemaker.parsing.document import UnreadableOutput
from clusters.contract.backend import Refused, Unreachable
from clusters.contract.ssh.transport import Transport
from clusters.domain.commands import SetRole
from clusters.domain.messages import NOTHING, Message, say
from vms.domain.commands import SetMachine, SetOfflineAction
from vms.domain.hardware import Firmware, NetworkAdapter, NewDisk
from vms.domain.items import Power
from vms.domain.libvirt_rules import IN_CLUSTER, settings_refusal
from vms.domain.setting_specs import READERS

LIVE = frozenset({"notes", "tags", "dvd", "memory_min_mb"})
"""Settings that need no restart. Dynamic memory does not either, within the maximum of the present run."""
MEMORY = ("memory_max_mb", "memory_mb")
IN_DEFINITION = (*MEMORY, *edits.SETTERS)
RELEASE_CHECKS = 10
RELEASE_CHECK_SECONDS = 1.0
ALREADY_REQUESTED = "in the process of unplug"


async def configure(command: SetMachine, cluster: ManagedCluster, job: Job) -> Message:
    """Change a machine. A repeated command changes only what is not changed yet."""
    wanted = _wanted(command)
    machine = cluster.machine(command.role)
    require(settings_refusal(machine.vm, command))
    change = _Change(machine, cluster, await read_definition(machine, cluster), await read_running(machine))
    if wanted.keys() & {*IN_DEFINITION}:  # they come last, and must not fail after the devices have changed
        await accepted_text(machine, change.with_values(wanted), cluster)
    try:
        await _change_hardware(command, change)
        await change.set_values(wanted)
    except Refused, Unreachable:
        if machine.host is not None:  # it is already running with a part of the changes
            await change.store()
        raise
    await change.store()
    if command.new_disks or "dvd" in wanted:
        await update_ties(machine, cluster, job)
    await _change_role(command, wanted, cluster, job)
    cluster.offers.expire(*(disk.path for disk in machine.vm.disks))
    return say("vlans-removed", adapters=", ".join(change.without_vlan)) if change.without_vlan else NOTHING


async def _change_hardware(command: SetMachine, change: _Change) -> None:
    """A command may change a device and then remove it. If it is repeated, that device may be gone."""
    for disk in command.new_disks:
        await change.add_disk(disk)
        await change.store()  # after each device, so that a later error leaves none that only the running machine has
    for identity, size in command.sizes_mb:
        if identity not in command.detached_disks or change.has_disk(identity):
            await change.grow_disk(identity, int(size))
    for identity in command.detached_disks:
        await change.remove(edits.find_disk, identity)
        await change.store()
    for adapter in command.new_adapters:
        await change.add_adapter(adapter)
        await change.store()
    for identity, switch in _of_remaining(command.switches, command.removed_adapters):
        await change.connect(identity, switch)
    for identity, vlan in _of_remaining(command.vlans, command.removed_adapters):
        await change.edit_adapter(identity, partial(adapter_edits.set_vlan, number=int(vlan)))
    for identity in command.removed_adapters:
        await change.remove(edits.find_adapter, identity)
        await change.store()


def _of_remaining(values: Iterable[tuple[str, str]], removed: Container[str]) -> list[tuple[str, str]]:
    return [(identity, value) for identity, value in values if identity not in removed]


def _wanted(command: SetMachine) -> dict[str, Any]:
    """Return the values of settings. Raises Refused for one that Pacemaker and libvirt do not have."""
    if command.needs_windows:
        raise Refused(say("setting-only-on-windows"))
    if unknown := next((name for name, _ in command.values if name not in (*IN_DEFINITION, *IN_CLUSTER)), ""):
        raise Refused(say("setting-not-with-pacemaker", name=unknown))
    try:
        return {name: READERS[name](text) for name, text in command.values}
    except ValueError as error:
        raise Refused(say("not-a-value", value=error)) from error


async def _change_role(command: SetMachine, wanted: dict[str, Any], cluster: ManagedCluster, job: Job) -> None:
    if "priority" in wanted:
        priority = SetRole(command.role, (("priority", str(wanted["priority"])),))
        await job.in_cluster("priority", partial(cluster.pacemaker.submit, command=priority))
    if "offline_action" in wanted:
        action = SetOfflineAction(command.role, wanted["offline_action"])
        await job.in_cluster("action", partial(actions.submit, command=action, cluster=cluster.pacemaker))


class _Change:
    """A change of the definition `top` and, if the machine is running, of its present run `running`."""

    def __init__(self, machine: Machine, cluster: ManagedCluster, top: Element, running: Element | None) -> None:
        self._machine = machine
        self._cluster = cluster
        self._top = top
        self._running = running
        self._before = edits.write_definition(top)
        self.without_vlan: list[str] = []  # adapters whose new switch cannot keep theirs
        if running is not None:  # otherwise a new device would change the places of the others at the next start
            take_macs(top, running)
            take_places(top, running)

    def with_values(self, wanted: dict[str, Any]) -> Element:
        """Return a copy of the definition with these settings. Raises Refused."""
        top = deepcopy(self._top)
        if wanted.keys() & {*MEMORY}:
            set_memory(top, wanted.get("memory_mb"), wanted.get("memory_max_mb"))
        for name in [name for name in edits.SETTERS if name in wanted]:
            edits.SETTERS[name](top, wanted[name])
        if wanted.get("firmware") is Firmware.UEFI:
            if not read_hardware(top).nvram:  # no disk has a path
                set_uefi(top, f"{self._machine.folder}/{self._machine.name}.nvram", files_of(top))
            choose_files(top, (node.capabilities.uefi for node in self._cluster.offers.nodes.values()))
        return top

    async def set_values(self, wanted: dict[str, Any]) -> None:
        """Change settings. Those that a running or saved machine cannot change are marked as pending."""
        top = self.with_values(wanted)
        is_started = self._running is not None or self._machine.vm.power is Power.SAVED
        names = [name for name in IN_DEFINITION if name in wanted and name not in LIVE and is_started]
        later = [name for name in names if not await self._changed_memory(top, name, wanted[name])]
        if self._running is not None and "dvd" in wanted:
            await self._change_medium(wanted["dvd"])
        self._top = top
        pending = read_hardware(self._top).pending if is_started else ()
        edits.set_own(self._top, "pending", [" ".join(dict.fromkeys((*pending, *later)))] if pending or later else [])

    async def store(self) -> None:
        """Write the definition, also on nodes that have a copy of their own."""
        if (text := edits.write_definition(self._top)) != self._before:
            await write_definition(self._machine, self._top, self._cluster)
            self._before = text

    def has_disk(self, identity: str) -> bool:
        return edits.find_disk(self._top, identity) is not None

    async def add_disk(self, disk: NewDisk) -> None:
        path = disk.path or await self._create_disk(disk)
        self._cluster.volume_of(path)
        if any(disk.path == path for disk in (await read_disks(self._top, self._cluster)).disks):
            return
        present = [self._top] if self._running is None else [self._top, self._running]
        kind = await format_of_unused(path, self._cluster.host(path))
        bus = edits.disk_bus(self._top) if self._running is None else "virtio"  # others cannot be added while running
        attached = () if self._running is None else read_hardware(self._running).disks  # also by an earlier attempt
        target = next((disk.target for disk in attached if disk.path == path), "")
        element = disk_element(path, kind, target or edits.free_target(*present, bus=bus), bus)
        keep_owner(element, await share_with_qemu(path, self._cluster.host(path)))
        await self._attach(element, lambda device: source_path(device) == path)

    async def _create_disk(self, disk: NewDisk) -> str:
        """Create an empty disk. If the file exists, it must be one that an earlier attempt has created."""
        if not disk.name or "/" in disk.name or disk.name.startswith("."):
            raise Refused(say("not-a-value", value=disk.name))
        volume = disk.volume or self._machine.vm.disk or self._cluster.volume_with_most_space()
        folder = self._cluster.folder(volume, self._machine.name)
        path = f"{folder}/{disk.name}.qcow2"
        host = self._cluster.host(path)
        size_mb = disk.size_mb
        is_attached = any(source_path(device) == path for device in self._top.iterfind("devices/disk"))
        if is_attached or await exists(path, self._cluster):
            image = read_image((await hosts.run(host, info_command(path, "qcow2"))).out)
            if image is None or image.size_mb != size_mb or (image.used_mb and not is_attached):
                raise Refused(say("file-exists", file=path))
            return path
        await hosts.output_of(host, ("mkdir", "-p", "--", folder))
        await share_with_qemu(folder, host)
        await hosts.output_of(host, ("qemu-img", "create", "-q", "-f", "qcow2", path, f"{size_mb}M"))
        return path

    async def grow_disk(self, identity: str, size_mb: int) -> None:
        disks = (await read_disks(self._top, self._cluster)).disks
        disk = next((disk for disk in disks if disk.target == identity), None)
        if disk is None:
            raise Refused(say("no-such-disk", disk=identity))
        require_paths([disk])
        path = disk.path
        kind = disk.format
        image = read_image(await hosts.output_of(self._cluster.host(path), info_command(path, kind)))
        if image is None:  # libvirt would also make the disk smaller
            raise Refused(say("image-incomplete", file=path))
        if image.size_mb >= size_mb:
            return
        if self._machine.host:
            argv = (*hosts.VIRSH, "blockresize", self._machine.name, identity, f"{size_mb}M")
            await hosts.output_of(self._machine.host, argv)
        else:
            argv = ("qemu-img", "resize", "-q", "-f", kind, path, f"{size_mb}M")
            await hosts.output_of(self._cluster.host(path), argv)

    async def add_adapter(self, new: NetworkAdapter) -> None:
        switches = {adapter.id: adapter.switch for adapter in read_hardware(self._top).adapters}
        if switches.get(new.id, new.switch) != new.switch:
            raise Refused(say("adapter-name-in-use", adapter=new.id))
        if new.id in switches:  # added by an earlier attempt
            return
        mac = new.mac or fixed_mac(self._machine.vm.uuid, new.id)
        switch = new.switch or self._any_switch()
        element = adapter_element(new.id, switch, self._is_bridge(switch), mac, edits.adapter_model(self._top))
        if not new.switch:
            adapter_edits.disconnect(element)
        await self._attach(element, lambda device: _mac(device) == mac)

    async def connect(self, identity: str, switch: str) -> None:
        """Connect an adapter to another virtual switch, or disconnect it if `switch` is ""."""
        if not switch:
            await self.edit_adapter(identity, adapter_edits.disconnect)
            return
        is_bridge = self._is_bridge(switch)
        had_vlan = self._has_vlan(identity)
        target = adapter_edits.Switch(switch, is_bridge, not is_bridge and await self._is_open_vswitch(switch))
        await self.edit_adapter(identity, partial(adapter_edits.connect, switch=target))
        if had_vlan and not self._has_vlan(identity):
            self.without_vlan.append(identity)

    async def edit_adapter(self, identity: str, edit: Callable[[Element], None]) -> None:
        """Change an adapter in the definition, and in the running machine."""
        top = deepcopy(self._top)
        old = edits.find_adapter(top, identity)
        if old is None:
            raise Refused(say("no-such-adapter", adapter=identity))
        present = None if self._running is None else edits.find_adapter(self._running, identity)
        for element in [element for element in (old, present) if element is not None]:
            edit(element)
        if present is not None:
            await accepted_text(self._machine, top, self._cluster)
            await self._virsh("update-device", present)
        self._top = top

    async def remove(self, find: Any, identity: str) -> None:
        """Remove a disk or adapter, and keep the file of a disk."""
        present = None if self._running is None else find(self._running, identity)
        top = deepcopy(self._top)
        if (element := find(top, identity)) is not None:
            edits.remove_device(top, element)
        if present is not None:
            await accepted_text(self._machine, top, self._cluster)
            await self._detach(present, find, identity)
        self._top = top

    async def _detach(self, device: Element, find: Any, identity: str) -> None:
        """Remove a device from the running machine. Raises Refused if the guest does not release it."""
        try:
            await self._virsh("detach-device", device)
        except Refused as refused:
            if ALREADY_REQUESTED not in str(refused.message):
                raise
        for _ in range(RELEASE_CHECKS):  # libvirt also reports success if the guest does not respond
            self._running = await read_running(self._machine)
            if self._running is None or find(self._running, identity) is None:
                return
            await asyncio.sleep(RELEASE_CHECK_SECONDS)
        raise Refused(say("device-in-use", role=self._machine.vm.id, device=identity))

    async def _attach(self, element: Element, is_same: Any) -> None:
        devices: Iterable[Element] = () if self._running is None else self._running.iterfind(f"devices/{element.tag}")
        is_attached = any(map(is_same, devices))  # by an earlier attempt
        if not is_attached:
            put_in_free_place(element, *(top for top in (self._top, self._running) if top is not None))
        changed = deepcopy(self._top)
        edits.add_device(changed, element)
        if is_attached and self._running is not None:
            take_places(changed, self._running)
        keep_ports_free(changed)
        if not is_attached and self._running is not None:
            await accepted_text(self._machine, changed, self._cluster)
            await self._virsh("attach-device", element)
        self._top = changed

    async def _virsh(self, word: str, device: Element) -> None:
        argv = (*hosts.VIRSH, word, self._machine.name, "/dev/stdin", "--live")
        await hosts.output_of(self._host(), argv, tostring(device, encoding="unicode"))

    async def _changed_memory(self, top: Element, name: str, value: int) -> bool:
        """Change the memory of a running machine, if it is dynamic and was started with a sufficient maximum."""
        if name != "memory_mb" or self._running is None or not read_hardware(top).memory_max_mb:
            return False
        if value > read_hardware(self._running).maximum_mb:
            return False
        argv = (*hosts.VIRSH, "setmem", self._machine.name, f"{value}M", "--live")
        await hosts.output_of(self._host(), argv)
        return True

    async def _change_medium(self, path: str) -> None:
        drive = None if self._running is None else edits.find_dvd(self._running)
        if drive is None or source_path(drive) == path:
            return
        target = drive.find("target")
        identity = "" if target is None else target.get("dev", "")
        change = (path, "--update") if path else ("--eject",)
        argv = (*hosts.VIRSH, "change-media", self._machine.name, identity, *change, "--live", "--force")
        await hosts.output_of(self._host(), argv)

    def _host(self) -> Transport:
        return self._machine.running_host()

    def _any_switch(self) -> str:
        """Return the switch that most nodes have. Even an adapter that is not connected needs one."""
        counts = Counter(name for node in self._cluster.offers.nodes.values() for name in node.networks or node.bridges)
        if not counts:
            raise Refused(say("no-such-switch", switch="-"))
        return counts.most_common(1)[0][0]

    def _has_vlan(self, identity: str) -> bool:
        interface = edits.find_adapter(self._top, identity)
        return interface is not None and interface.find("vlan") is not None

    async def _is_open_vswitch(self, network: str) -> bool:
        """Return whether a network of libvirt uses Open vSwitch. Only adapters with a port or VLAN depend on that."""
        if all(self._top.find(f"devices/interface/{part}") is None for part in adapter_edits.OF_THE_PORT):
            return False
        nodes = [node for node, offer in self._cluster.offers.nodes.items() if network in offer.networks]
        host = self._cluster.host()
        host = host if host.node in nodes else self._cluster.transports[nodes[0]]
        text = await hosts.output_of(host, (*hosts.VIRSH_READ, "net-dumpxml", "--network", network))
        try:
            return read_network(text).is_open_vswitch
        except UnreadableOutput as unreadable:
            raise Refused(unreadable.message) from unreadable

    def _is_bridge(self, switch: str) -> bool:
        """Return whether the switch is a bridge and not a network of libvirt. Raises Refused if no node has it."""
        offers = self._cluster.offers.nodes.values()
        if any(switch in offer.networks for offer in offers):
            return False
        if any(switch in offer.bridges for offer in offers):
            return True
        raise Refused(say("no-such-switch", switch=switch))


def _mac(interface: Element) -> str:
    mac = interface.find("mac")
    return "" if mac is None else mac.get("address", "").lower()
