"""Chooses what all nodes offer to a new machine, so that it can be migrated to each of them."""

from collections.abc import Collection

from clustermgr.backends.pacemaker.libvirt.managed_cluster import ManagedCluster
from clustermgr.backends.pacemaker.libvirt.needs.processors import common_processor
from clustermgr.backends.pacemaker.libvirt.offer_parsing import Capabilities
from clustermgr.backends.pacemaker.libvirt.offers import NodeOffer
from clustermgr.backends.pacemaker.libvirt.xml.new_definition import Platform
from clustermgr.backends.pacemaker.libvirt.xml.uefi_files import common_files
from clusters.contract.backend import Refused
from clusters.domain.messages import say
from vms.domain.commands import CreateMachine
from vms.domain.hardware import Firmware, GuestSystem
from vms.domain.libvirt_rules import new_firmware
from vms.domain.switches import first_common_switch


async def choose_platform(command: CreateMachine, cluster: ManagedCluster) -> Platform:
    """Return the platform for a new machine. Raises Refused or Unreachable."""
    offers = cluster.offers.nodes
    if cluster.transports.keys() - offers.keys():  # a console that has just started is still reading
        await cluster.offers.finish()
    if missing := cluster.transports.keys() - offers.keys():
        raise Refused(say("offers-unknown", nodes=", ".join(sorted(missing))))
    nodes = [offer.capabilities for offer in offers.values()]
    machine_type = _machine_type(nodes)
    firmware = _firmware(command, nodes)
    accelerated = all(node.accelerated for node in nodes)
    switch, is_bridge = _switch(command.switch, offers)
    return Platform(
        machine_type=machine_type,
        accelerated=accelerated,
        cpu=await common_processor(cluster, accelerated),
        switch=switch,
        is_bridge=is_bridge,
        is_open_vswitch=all(switch in offer.vlan_switches for offer in offers.values()),
        firmware=firmware,
        uefi=common_files((node.uefi for node in nodes), machine_type) if firmware is Firmware.UEFI else None,
        video="virtio" if all("virtio" in node.video for node in nodes) else "vga",
        has_tpm=command.system is GuestSystem.WINDOWS
        and firmware is Firmware.UEFI
        and all(node.has_tpm for node in nodes),
    )


def _machine_type(nodes: list[Capabilities]) -> str:
    first, *others = nodes
    shared = (name for name in first.machine_types if all(name in node.machine_types for node in others))
    if found := next(shared, ""):
        return found
    raise Refused(say("no-common-machine-type"))


def _firmware(command: CreateMachine, nodes: Collection[Capabilities]) -> Firmware:
    has_uefi = all(Firmware.UEFI in node.firmware for node in nodes)
    if command.firmware is Firmware.UEFI and not has_uefi:
        raise Refused(say("no-uefi"))
    return new_firmware(command, has_uefi=has_uefi)


def _switch(wanted: str, offers: dict[str, NodeOffer]) -> tuple[str, bool]:
    """Return the virtual switch, and whether it is a bridge. By default, it is the first that all nodes have."""
    switches = {node: (*offer.networks, *offer.bridges) for node, offer in offers.items()}
    if without := sorted(node for node, names in switches.items() if wanted and wanted not in names):
        raise Refused(say("switch-not-everywhere", switch=wanted, nodes=", ".join(without)))
    first = next(iter(offers.values()))
    switch = wanted or first_common_switch(list(switches.values()))
    return switch, switch not in first.networks
