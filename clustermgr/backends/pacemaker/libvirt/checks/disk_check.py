"""Tests on a node whether QEMU can use the disks that the console's account creates on shared volumes, and whether the
account can change them afterwards.

For this, a small disk and a virtual machine without an operating system exist for a moment.
"""

from uuid import uuid4
from xml.etree.ElementTree import Element, SubElement, tostring

from clustermgr.backends.pacemaker.libvirt import hosts
from clustermgr.backends.pacemaker.libvirt.disk_permissions import group_of_qemu, keep_owner, share_with_qemu
from clustermgr.backends.pacemaker.libvirt.xml.new_definition import disk_element
from clustermgr.backends.pacemaker.observing.queries import query_node
from clustermgr.backends.pacemaker.parsing.node_views import View
from clusters.contract.access_checks import AccessFinding, AccessVerdict
from clusters.contract.backend import Refused, Unreachable
from clusters.contract.ssh.errors import TransportError
from clusters.contract.ssh.transport import Transport
from clusters.domain.messages import NOTHING, Message, say, to_parameter

DISK_CHECK = "check-disks"


async def disks_are_usable(host: Transport) -> AccessFinding:
    """Test all shared volumes that are mounted on the node. A failure is a warning: it only concerns new machines."""
    try:
        folders = [folder for folder in shared_folders(await query_node(host)) if await _is_mounted(folder, host)]
        if not folders:
            return AccessFinding(DISK_CHECK, AccessVerdict.SKIPPED, say("check-no-volumes"))
        if (await hosts.run(host, (*hosts.VIRSH, "uri"))).code != 0:
            return AccessFinding(DISK_CHECK, AccessVerdict.SKIPPED, say("check-disks-read-only"))
        for folder in folders:
            if reason := await _missing_right(folder, host) or await _try_disk(folder, host):
                return AccessFinding(DISK_CHECK, AccessVerdict.WARNING, reason)
    except (TransportError, Unreachable) as error:
        return AccessFinding(DISK_CHECK, AccessVerdict.WARNING, error.message)
    return AccessFinding(DISK_CHECK, AccessVerdict.WELL, say("check-disks-work", folders=", ".join(folders)))


def shared_folders(view: View) -> list[str]:
    """Return the folders in which the cluster mounts file systems on several nodes."""
    definitions = view.cib.definitions
    volumes = [volume for volume in definitions.values() if volume.agent.endswith(":Filesystem") and volume.parent]
    cloned = (volume.params.get("directory", "") for volume in volumes if definitions[volume.parent].kind == "clone")
    return sorted(filter(None, cloned))


async def _is_mounted(folder: str, host: Transport) -> bool:
    return (await hosts.run(host, ("mountpoint", "--quiet", "--", folder))).code == 0


async def _missing_right(folder: str, host: Transport) -> Message:
    """Return the names for `chown` if the account may not write to the folder, or NOTHING."""
    if (await hosts.run(host, ("test", "-w", folder))).code == 0 or not (group := await group_of_qemu(host)):
        return NOTHING
    user = (await hosts.run(host, ("id", "-u", "-n"))).out.strip()
    return say("check-volume-not-writable", folder=folder, user=user, group=group)


async def _try_disk(folder: str, host: Transport) -> Message:
    """Create a disk, use it in a machine, and change it. Return which step has failed, or NOTHING."""
    name = f"console-test-{uuid4()}"
    place = f"{folder}/{name}"
    path = f"{place}/disk.qcow2"
    step = "check-disk-not-created"
    try:
        await hosts.output_of(host, ("mkdir", "--", place))
        await share_with_qemu(place, host)
        await hosts.output_of(host, ("qemu-img", "create", "-q", "-f", "qcow2", path, "1M"))
        definition = _definition(name, path, await share_with_qemu(path, host))
        step = "check-disk-not-used"
        await hosts.output_of(host, (*hosts.VIRSH, "create", "--paused", "/dev/stdin"), definition, 30.0)
        await hosts.output_of(host, (*hosts.VIRSH, "destroy", name))
        step = "check-disk-not-changed"
        await hosts.output_of(host, ("qemu-img", "resize", "-q", "-f", "qcow2", path, "2M"))
    except Refused as refused:
        await hosts.run(host, (*hosts.VIRSH, "destroy", name))
        return say(step, folder=folder, why=to_parameter((refused.message,)))
    finally:
        await hosts.run(host, ("rm", "-f", "--", path))
        await hosts.run(host, ("rmdir", "--", place))
    return NOTHING


def _definition(name: str, path: str, is_shared: bool) -> str:
    top = Element("domain", {"type": "qemu"})
    SubElement(top, "name").text = name
    SubElement(top, "memory", {"unit": "MiB"}).text = "16"
    SubElement(SubElement(top, "os"), "type").text = "hvm"
    disk = disk_element(path, "qcow2", "vda")
    keep_owner(disk, is_shared)
    SubElement(top, "devices").append(disk)
    return tostring(top, encoding="unicode")
