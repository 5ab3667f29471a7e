"""Cmdlets for the drives, network adapters and integration services of virtual machines."""

import re
from dataclasses import replace
from fnmatch import fnmatchcase
from itertools import count
from typing import Any

from clustermgr.backends.simulator.machines.files import forget_file
from clusters.domain.items import Network
from clusters.domain.states import NetworkUse
from tests.winlab.commands import files
from tests.winlab.commands.call import Call, refuse, translates
from tests.winlab.commands.refusals import hyperv_error, not_in_lab
from tests.winlab.commands.settings import MB, is_clustered, need_off, set_machine, store, submit
from tests.winlab.tables.machines import machines_on
from vms.domain import settings
from vms.domain.commands import SetMachine
from vms.domain.hardware import NetworkAdapter, NewDisk, VirtualDisk
from vms.domain.items import HostOffer, VirtualMachine
from vms.domain.vlans import MAX_VLAN


@translates("Machine", "Add-VMHardDiskDrive")
def attach_disk(call: Call, path: str, controller_type: str = "SCSI") -> None:
    _need_free_place(call)
    file, machine = files.free_disk(call, path), call.item
    if controller_type != "SCSI" or files.stem(path) in {disk.name for disk in machine.disks}:
        raise not_in_lab("a disk on an IDE controller, or two disks with the same file name")
    if not is_clustered(call, machine):
        identity = f"disk-{len(machine.disks) + 1}"
        disk = VirtualDisk(identity, files.stem(path), file.volume, file.size_mb, files.used_mb(call, file), file.id)
        forget_file(call.engine, file.id)
        store(call, machine, disks=(*machine.disks, disk))
        return
    _change(call, machine, new_disks=(NewDisk(files.stem(path), path=file.id),))
    *others, new = call.facts.find(VirtualMachine, machine.id).disks
    store(call, machine, disks=(*others, replace(new, used_mb=files.used_mb(call, file))))


@translates("HardDiskDrive", "Remove-VMHardDiskDrive")
def detach_disk(call: Call) -> None:
    _change(call, call.item, detached_disks=(call.part,))
    files.keep(call, call.item, next(disk for disk in call.item.disks if disk.id == call.part))


@translates("", "Resize-VHD")
def resize_disk(call: Call, path: str, size_bytes: int) -> None:
    """Only its own node can change the disk of a machine."""
    size_mb = int(size_bytes) // MB
    if user := files.user_of(call, path):
        machine, disk = user
        if machine not in machines_on(call.lab.view, call.node.id):
            raise hyperv_error(call.cmdlet, "OperationFailed", call.lab.is_german)
        if is_clustered(call, machine) or size_mb < disk.size_mb:
            _change(call, machine, sizes_mb=((disk.id, str(size_mb)),))
        else:
            store(call, machine, disks=tuple(replace(d, size_mb=size_mb) if d is disk else d for d in machine.disks))
        return
    file = files.free_disk(call, path)
    if size_mb < file.size_mb:
        raise hyperv_error(call.cmdlet, "InvalidParameter", call.lab.is_german)
    call.state.used_mb[file.id] = files.used_mb(call, file)
    call.state.origins.pop(file.id, None)  # it is no longer a copy
    call.put(replace(file, size_mb=size_mb))


@translates("Machine", "Add-VMDvdDrive")
def add_dvd_drive(call: Call, path: str = "") -> None:
    _need_free_place(call)
    if call.item.dvd:
        raise not_in_lab("a second DVD drive")
    insert_dvd(call, path)
    call.lab.view.without_dvd_drive.discard(call.item.id)


@translates("DvdDrive", "Set-VMDvdDrive")
def insert_dvd(call: Call, path: str | None) -> None:
    file = path and files.stored(call, path)
    if path and not file:
        raise hyperv_error(call.cmdlet, "ObjectNotFound", call.lab.is_german)
    set_machine(call, call.item, dvd=file.id if file else "")


def switch_like(call: Call, pattern: str) -> str:
    """Return the switch that a pattern means. In it, a backtick makes the next character an ordinary one."""
    plain = re.sub(r"`(.)", lambda found: f"[{found[1]}]", pattern)
    names = {name for offer in call.facts.all(HostOffer) for name in offer.switches}
    found = [name for name in names if fnmatchcase(name, plain)]
    if names and len(found) != 1:
        raise hyperv_error(call.cmdlet, "InvalidParameter", call.lab.is_german)
    return found[0] if found else pattern


@translates("Machine", "Add-VMNetworkAdapter")
def add_adapter(call: Call, name: str = "", switch_name: str = "", static_mac_address: str = "") -> None:
    """Each call adds one, also with a name that is in use."""
    used = {adapter.id for adapter in call.item.adapters}
    names = (f"{name or 'adapter'}{'+' * number}" for number in count())
    adapter = NetworkAdapter(next(new for new in names if new not in used), switch_name, static_mac_address)
    if is_clustered(call, call.item):
        _change(call, call.item, new_adapters=(adapter,))
    else:
        store(call, call.item, adapters=(*call.item.adapters, adapter))
    call.lab.view.adapter_names[call.item.id, adapter.id] = name


@translates("VMNetworkAdapter", "Remove-VMNetworkAdapter")
def remove_adapter(call: Call) -> None:
    if is_clustered(call, call.item):
        _change(call, call.item, removed_adapters=(call.part,))
    else:
        store(call, call.item, adapters=tuple(adapter for adapter in call.item.adapters if adapter.id != call.part))


@translates("VMNetworkAdapter", "Connect-VMNetworkAdapter")
def connect(call: Call, switch_name: str) -> None:
    refuse(next(settings.switch_refusals(call.facts, switch_name), None))
    _store_adapters(call, switch=switch_name)


@translates("VMNetworkAdapter", "Disconnect-VMNetworkAdapter")
def disconnect(call: Call) -> None:
    _store_adapters(call, switch="")


@translates("Machine VMNetworkAdapter", "Set-VMNetworkAdapterVlan")
def set_vlan(call: Call, access: bool = False, vlan_id: int = 0, untagged: bool = False) -> None:
    if not (untagged or (access and 0 < int(vlan_id) <= MAX_VLAN)):
        raise hyperv_error(call.cmdlet, "InvalidParameter", call.lab.is_german)
    _store_adapters(call, vlan=int(vlan_id))


@translates("Machine VMNetworkAdapter", "Set-VMNetworkAdapter")
def set_adapter(call: Call, static_mac_address: str = "", not_monitored_in_cluster: bool | None = None) -> None:
    """The simulator protects one network for the whole machine: the first one for clients."""
    if static_mac_address:
        need_off(call.item)
        _store_adapters(call, mac=static_mac_address)
    if not_monitored_in_cluster is not None:
        for_clients = (
            network.id for network in call.facts.all(Network) if network.use is NetworkUse.CLUSTER_AND_CLIENT
        )
        every = {(call.item.id, adapter.id) for adapter in call.item.adapters}
        chosen, view = {(call.item.id, call.part)} if call.part else every, call.lab.view
        before = view.unprotected_adapters | (set() if call.item.protected_network else every)
        view.unprotected_adapters = before | chosen if not_monitored_in_cluster else before - chosen
        protected = "" if every <= view.unprotected_adapters else call.item.protected_network or next(for_clients, "")
        set_machine(call, call.item, protected_network=protected)


@translates("VMIntegrationComponent", "Enable-VMIntegrationService", "Disable-VMIntegrationService")
def set_service(call: Call) -> None:
    is_wanted = call.cmdlet.startswith("Enable")
    if call.part == "Shutdown":
        set_machine(call, call.item, guest_shutdown=is_wanted)
    elif is_wanted:
        call.lab.view.disabled_services.discard((call.item.id, call.part))
    else:
        call.lab.view.disabled_services.add((call.item.id, call.part))


def refreshes_cluster(call: Call, parameters: dict[str, Any]) -> bool:
    """Return whether the cmdlet calls Update-ClusterVirtualMachineConfiguration after its own work."""
    adds_file = call.cmdlet in ("Add-VMHardDiskDrive", "Add-VMDvdDrive", "Set-VMDvdDrive") and parameters.get("Path")
    return bool(adds_file or call.cmdlet in ("Remove-VMHardDiskDrive", "Move-VMStorage")) and is_clustered(
        call, call.item
    )


def _need_free_place(call: Call) -> None:
    """The cmdlets add no controller."""
    if call.state.has_full_controllers:
        raise hyperv_error(call.cmdlet, "ObjectNotFound", call.lab.is_german)


def _change(call: Call, machine: VirtualMachine, **hardware: Any) -> None:
    if not is_clustered(call, machine):
        raise not_in_lab(f"{call.cmdlet} for a machine that is not a role")
    submit(call, SetMachine(machine.role, **hardware))


def _store_adapters(call: Call, **values: Any) -> None:
    """Change the adapter, or all adapters of the machine."""
    adapters = (replace(old, **values) if call.part in ("", old.id) else old for old in call.item.adapters)
    store(call, call.item, adapters=tuple(adapters))
