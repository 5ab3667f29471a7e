"""Keeps MAC addresses and the places of devices, which libvirt otherwise chooses at each start."""

from uuid import NAMESPACE_OID, uuid5
from xml.etree.ElementTree import Element

from clustermgr.backends.pacemaker.libvirt import hosts
from clustermgr.backends.pacemaker.libvirt.acting.definition_files import parsed
from clustermgr.backends.pacemaker.libvirt.acting.repairs.correction import Correction, Repair
from clustermgr.backends.pacemaker.libvirt.xml import definition_edits as edits
from clustermgr.backends.pacemaker.libvirt.xml.definition_gaps import Gap
from clustermgr.backends.pacemaker.libvirt.xml.hardware import adapter
from clustermgr.backends.pacemaker.libvirt.xml.mac_addresses import fixed_mac
from clustermgr.backends.pacemaker.libvirt.xml.pci_places import keep_ports_free
from clustermgr.backends.pacemaker.libvirt.xml.running_devices import take_macs, take_places


async def keep_macs(repair: Repair) -> None:
    """Store the MAC addresses of the running machine. If it is off, choose fixed ones."""
    if repair.running is not None:
        take_macs(repair.top, repair.running)
    uuid = repair.top.findtext("uuid", "").strip()
    for number, interface in enumerate(repair.top.iterfind("devices/interface")):
        if interface.find("mac") is None:
            interface.insert(0, Element("mac", {"address": fixed_mac(uuid, adapter(interface, number).id)}))


async def keep_places(repair: Repair) -> None:
    """Store the places of the devices of the running machine. If it is off, those that its next start would choose."""
    running = repair.running if repair.running is not None else await _next_start(repair)
    take_places(repair.top, running)
    keep_ports_free(repair.top)


async def _next_start(repair: Repair) -> Element:
    """Return the definition as libvirt completes it at a start.

    libvirt only does that for a machine that it knows, so it gets one for a moment, with another name.
    """
    host = repair.cluster.host()
    uuid = repair.top.findtext("uuid", "").strip()
    probe = edits.read_definition(edits.write_definition(repair.top))
    name = f"console-repair-{uuid}"
    for tag, text in (("name", name), ("uuid", str(uuid5(NAMESPACE_OID, name)))):
        for element in probe.iterfind(tag):
            element.text = text
    await hosts.output_of(host, (*hosts.VIRSH, "define", "/dev/stdin"), edits.write_definition(probe))
    try:
        return parsed(await hosts.output_of(host, (*hosts.VIRSH_READ, "dumpxml", "--domain", name)), name)
    finally:
        await hosts.output_of(host, (*hosts.VIRSH, "undefine", "--keep-nvram", "--domain", name))


CORRECTIONS = (
    Correction("mac-addresses", lambda seen: Gap.MAC in seen.domain.gaps, keep_macs),
    Correction("device-places", lambda seen: Gap.PLACE in seen.domain.gaps, keep_places),
)
