"""Turns what hosts and volumes offer into items, and adds sizes and volumes to the disks of machines. Pure."""

from collections.abc import Collection, Iterable, Iterator, Mapping
from dataclasses import replace
from pathlib import PurePosixPath

from clustermgr.backends.pacemaker.libvirt.guest_services import with_guest_services
from clustermgr.backends.pacemaker.libvirt.machines import Host, Subject
from clustermgr.backends.pacemaker.libvirt.offer_parsing import CLOUD_IMAGE, FoundFile, Image
from clustermgr.backends.pacemaker.libvirt.offers import Offers, VolumeContent
from clustermgr.backends.pacemaker.libvirt.readings.need_reports import NeedsReport
from clustermgr.backends.pacemaker.libvirt.xml.domain_xml import Domain
from clustermgr.backends.pacemaker.libvirt.xml.hardware import disk_name
from clustermgr.backends.pacemaker.libvirt.xml.named_files import NamedFile
from clustermgr.backends.pacemaker.libvirt.xml.pending_values import setting_of
from clustermgr.backends.pacemaker.libvirt.xml.resource_files import files_of_resources
from clustermgr.backends.pacemaker.parsing.cib import Definition
from clusters.domain.editing.node_differences import hardware_hint
from clusters.domain.items import ClusterInfo, Disk, Node, VolumeAccess, key_of
from clusters.domain.keys import Key
from clusters.domain.placement.guest_nodes import is_guest_node
from clusters.domain.state import State
from clusters.domain.states import AccessState, DiskUse
from vms.domain.hardware import HostTie, VirtualDisk
from vms.domain.items import FileType, HostOffer, Power, StoredFile, UnclusteredMachine, VirtualMachine

Item = HostOffer | StoredFile | UnclusteredMachine


def shared_volumes(state: State) -> dict[str, str]:
    """Return the folders of the shared volumes, by the id of the disk."""
    return {disk.id: disk.path for disk in state.all(Disk) if disk.use is DiskUse.SHARED_VOLUME and disk.path}


def mounts_of(state: State) -> dict[str, set[str]]:
    """Return the names of the nodes that have each shared volume mounted, by its folder."""
    folders = shared_volumes(state)
    names = {node.id: node.name for node in state.all(Node)}
    mounts = {folder.rstrip("/"): set[str]() for folder in folders.values()}
    for access in state.all(VolumeAccess):
        if access.state is AccessState.DIRECT and access.disk in folders and access.node in names:
            mounts[folders[access.disk].rstrip("/")].add(names[access.node])
    return mounts


def volume_of(path: str, volumes: Mapping[str, str]) -> str:
    """Return the id of the volume that contains the file, or ""."""
    return next((disk for disk, folder in volumes.items() if path.startswith(f"{folder.rstrip('/')}/")), "")


def with_offers(
    state: State,
    offers: Offers,
    files: StoredFiles,
    subjects: Collection[Subject],
    hosts: Mapping[str, Host],
    resources: Iterable[Definition],
) -> State:
    """Return the state with the offers, the size and use of the shared volumes, processors and guest services."""
    volumes = ((disk, offers.volumes[disk.id]) for disk in state.all(Disk) if disk.id in offers.volumes)
    disks = (replace(disk, capacity_mb=volume.size_mb, used_mb=_rounded(volume)) for disk, volume in volumes)
    nodes = {node.name: node.id for node in state.all(Node)}
    running = [domain for host in hosts.values() for domain in host.running.values()]
    items: list[Item] = [
        _host_offer(offers, name, nodes, offers.survey.reports.get(name)) for name in offers.nodes if name in nodes
    ]
    items += files.find(offers, [subject.domain for subject in subjects], running, resources)
    items += _unclustered(offers, subjects, hosts, nodes)
    state = state.with_changes([(Key(disk.kind, disk.id), disk) for disk in (*disks, *items)])
    return with_guest_services(_with_processors(state, offers))


def with_hardware(
    vm: VirtualMachine, domain: Domain | None, offers: Offers, volumes: Mapping[str, str], running: Domain | None = None
) -> VirtualMachine:
    """Return the machine with the hardware from its definition. `running` is the definition of its present run."""
    if domain is None:
        return replace(
            vm, is_hardware_known=False, memory_mb=vm.memory_mb or None, cpus=vm.cpus or None, boot_order=None,
            dvd=None, secure_boot=None, host_parts=None,
        )  # fmt: skip
    pools = offers.pools if any(disk.pool for disk in domain.hardware.disks) else {}
    hardware = domain.hardware.with_pools(pools)
    disks = tuple(
        VirtualDisk(
            id=disk.target,
            name=disk_name(disk.path or disk.volume) or disk.target,
            volume=volume_of(disk.path, volumes),
            size_mb=offers.images[disk.path].size_mb if disk.path in offers.images else 0,
            used_mb=offers.used_mb.get(disk.path),
            path=disk.path,
            source=disk.source,
        )
        for disk in hardware.disks
    )
    pending = tuple(_pending(domain, running)) if running and vm.power not in (Power.OFF, Power.SAVED) else ()
    has_startup_memory = hardware.memory_max_mb and "memory_mb" not in dict(pending)
    return replace(
        vm,
        is_hardware_known=all(disk.pool in pools for disk in hardware.disks if disk.pool),
        disk=disks[0].volume if disks else "",
        disks=disks,
        adapters=hardware.adapters,
        firmware=hardware.firmware,
        secure_boot=hardware.secure_boot,
        boot_order=hardware.boot_order,
        dvd=hardware.dvd,
        files=hardware.files,
        host_parts=tuple(dict.fromkeys((*hardware.host_parts, *_plugged_in(vm, running)))),
        notes=hardware.notes,
        tags=hardware.tags,
        created_at=hardware.created_at,
        checkpoints=hardware.checkpoints,
        checkpoint=hardware.checkpoint,
        memory_min_mb=hardware.memory_min_mb,
        memory_max_mb=hardware.memory_max_mb,
        drift=tuple(message for message in vm.drift if message[0] not in _awaited(hardware.pending)),
        startup_mb=hardware.startup_mb if has_startup_memory else 0,
        pending=pending,
    )


def _plugged_in(vm: VirtualMachine, running: Domain | None) -> list[tuple[str, str]]:
    """Return the devices of the host that only the present run may have. libvirt adds processors there by itself."""
    parts = running.hardware.host_parts if running and vm.power not in (Power.OFF, Power.SAVED) else ()
    return [(name, tie) for name, tie in parts if tie == HostTie.NOT_LIVE or name.startswith("<hostdev")]


def _with_processors(state: State, offers: Offers) -> State:
    """Return the nodes with their processors, and the cluster with a hint if they differ and it has no other."""
    read = ((node, offers.nodes[node.name].capabilities) for node in state.nodes() if node.name in offers.nodes)
    nodes = [
        replace(node, hardware=capabilities.processor, processor=capabilities.processor) for node, capabilities in read
    ]
    items: list[Node | ClusterInfo] = [*nodes]
    if (hint := hardware_hint(node for node in nodes if not is_guest_node(node))) and not state.cluster.hint:
        items.append(replace(state.cluster, hint=hint))
    return state.with_changes((key_of(item), item) for item in items)


def with_definition_file(vm: VirtualMachine, path: str, volumes: Mapping[str, str]) -> VirtualMachine:
    """Return the machine with its definition among its files, if none of its disks is on that shared volume."""
    is_apart = volume_of(path, volumes) not in ("", *(disk.volume for disk in vm.disks))
    return replace(vm, files=(*vm.files, path)) if is_apart else vm


def _awaited(pending: Collection[str]) -> set[str]:
    """Return the settings that differ because the console changed them. A new maximum changes the memory, too."""
    return {*pending, *(["memory_mb"] if "memory_max_mb" in pending else [])}


def _pending(configured: Domain, running: Domain) -> Iterator[tuple[str, str]]:
    """Return the settings that the console changed for the next start, with their new values."""
    for name in configured.hardware.pending:
        before = setting_of(running, name)
        after = setting_of(configured, name)
        if before != after:
            yield name, after


def _rounded(volume: VolumeContent) -> int:
    """Return the used space in steps of a thousandth of the volume, so that not every write changes the state."""
    step = max(1, volume.size_mb // 1000)
    return volume.used_mb // step * step


def _host_offer(offers: Offers, name: str, nodes: Mapping[str, str], report: NeedsReport | None) -> HostOffer:
    offer = offers.nodes[name]
    errors = offers.migrations.errors_from(name)
    switches = tuple(dict.fromkeys((*offer.networks, *offer.bridges)))
    connections = tuple((nodes[other], cause) for other, cause in sorted(errors.items()) if other in nodes)
    supported = offer.capabilities
    return HostOffer(
        nodes[name],
        name,
        switches,
        supported.firmware,
        supported.machine_types,
        connections,
        supported.has_tpm,
        local_switches=offer.local_switches,
        vlan_switches=offer.vlan_switches,
        migrates_at_shutdown=offer.migrates_at_shutdown,
        shared_folders=tuple(sorted(one.folder for one in report.mounts.values() if one.is_shared)) if report else (),
    )


class StoredFiles:
    """The files for new machines. There may be thousands, so they are found again only after a change."""

    def __init__(self) -> None:
        self._found_for: object = None
        self._items: tuple[StoredFile, ...] = ()

    def find(
        self,
        offers: Offers,
        definitions: list[Domain | None],
        running: list[Domain],
        resources: Iterable[Definition] = (),
    ) -> tuple[StoredFile, ...]:
        """Return the files that no machine and no other resource uses. `definitions` are those of all roles, and None
        if unknown."""
        named = {file for _, file in files_of_resources(resources, [one.path for one in offers.volumes.values()])}
        present = offers.version, definitions, running, named
        if present != self._found_for:
            self._found_for, self._items = present, tuple(_files(offers, definitions, running, named))
        return self._items


def _files(
    offers: Offers, definitions: list[Domain | None], running: list[Domain], of_resources: Collection[NamedFile]
) -> Iterator[StoredFile]:
    """Return the files that a new machine can use. While a definition is unknown, any disk might belong to it."""
    defined = (machine for node in offers.nodes.values() for machine in node.machines.values())
    described = (definition for volume in offers.volumes.values() for definition in volume.definitions.values())
    machines = [machine for machine in (*definitions, *running, *defined, *described) if machine]
    used = {path for machine in machines for _, path in machine.disks}
    used |= {image.backing for image in offers.images.values()}
    used |= {file.path for file in of_resources}
    folders = tuple(f"{file.path}/" for file in of_resources if file.is_folder)
    pools = offers.pools
    in_pools = [disk for machine in machines for disk in machine.hardware.with_pools(pools).disks if disk.pool]
    used |= {disk.path for disk in in_pools}
    anywhere = {disk.volume for disk in in_pools if not disk.path}  # their pool is unknown
    names = {place_name(path) for path in used}
    for disk, volume in offers.volumes.items():
        incomplete = {str(PurePosixPath(file.path).parent) for file in volume.files if file.incomplete_machine}
        for file in volume.files:
            image = offers.images.get(file.path)
            is_used = place_name(file.path) in names or PurePosixPath(file.path).name in anywhere
            if file.type is FileType.DISK and (is_used or file.path.startswith(folders) or not all(definitions)):
                continue
            if file.type is FileType.ISO or (file.type and image and not image.backing):
                is_new = file.type is FileType.DISK and str(PurePosixPath(file.path).parent) in incomplete
                yield _stored(file, FileType.INCOMPLETE if is_new else file.type, disk, image)


def place_name(path: str) -> tuple[str, ...]:
    """Return folder and name of a file. The same volume may have other paths in definitions, for example by a link."""
    return tuple(path.rsplit("/", 2)[-2:])


def _stored(file: FoundFile, kind: FileType, disk: str, image: Image | None) -> StoredFile:
    name = PurePosixPath(file.path).name
    is_cloud_image = kind is FileType.TEMPLATE and CLOUD_IMAGE.search(name) is not None
    size_mb = image.size_mb if image else file.size_mb
    return StoredFile(file.path, name, kind, disk, size_mb, cloud_init=is_cloud_image)


def _unclustered(
    offers: Offers, subjects: Iterable[Subject], hosts: Mapping[str, Host], nodes: Mapping[str, str]
) -> Iterator[UnclusteredMachine]:
    """Return the machines that are no roles. A definition on a shared volume comes before that of a host."""
    clustered = set()
    for subject in subjects:
        clustered |= {subject.domain_name, subject.domain.uuid if subject.domain else ""}
    folders = {disk: volume.path for disk, volume in offers.volumes.items()}
    described = [
        (path, "", definition) for volume in offers.volumes.values() for path, definition in volume.definitions.items()
    ]
    defined = [
        (f"{node}:{name}", node, vm) for node, offer in offers.nodes.items() for name, vm in offer.machines.items()
    ]
    owners = {machine.uuid or machine.name: node for _, node, machine in defined}
    # The definition of an incomplete machine is not offered: the machine can only be created again, or discarded.
    incomplete = frozenset[str]().union(*(volume.incomplete for volume in offers.volumes.values()))
    for name in sorted(incomplete - clustered):
        yield UnclusteredMachine(name, name, "", VirtualMachine(name, name, ""))
    listed = set(incomplete)
    for config, node, domain in (*described, *defined):
        identity = domain.uuid or domain.name
        if listed & {identity, domain.name} or clustered & {identity, domain.name}:
            continue
        listed.add(identity)
        running_on, power = _place(domain.name, hosts)
        owner = running_on or nodes.get(node or owners.get(identity, ""), "")
        power = Power.UNKNOWN if owner and owner not in hosts else power
        vm = VirtualMachine(
            id=identity, name=domain.name, role="", uuid=domain.uuid, power=power, owner=owner,
            memory_mb=domain.hardware.startup_mb, cpus=domain.cpus or 1, guest_os=domain.guest_os,
        )  # fmt: skip
        yield UnclusteredMachine(identity, domain.name, config, with_hardware(vm, domain, offers, folders), owner)


def _place(name: str, hosts: Mapping[str, Host]) -> tuple[str, Power]:
    """Return the id of the node on which the machine is running, and its state."""
    places = ((node, host.machines[name].power) for node, host in hosts.items() if name in host.machines)
    return next((host for host in places if host[1] is not Power.OFF), ("", Power.OFF))
