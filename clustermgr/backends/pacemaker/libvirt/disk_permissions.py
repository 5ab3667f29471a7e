"""Lets QEMU and the console's account use the same disks.

QEMU runs as an account of its own. At each start, libvirt gives it the disks of the machine, and at the end it gives
them to `root`, because most shared volumes keep no note of the former owner. Then the console could not change them any
more. Where `root` may not change owners, QEMU could not even open them.

Disks that the console creates therefore belong to its account and to QEMU's group, and libvirt leaves them so.
"""

from xml.etree.ElementTree import Element, SubElement

from clustermgr.backends.pacemaker.libvirt import hosts
from clustermgr.backends.pacemaker.parsing.document import UnreadableOutput, parse_xml
from clusters.contract.ssh.transport import Transport

# Succeeds if the group can use the file or folder then. New files in a folder get its group.
SHARE = """
chgrp -- "$1" "$2" 2>/dev/null
if [ -d "$2" ]; then chmod g+rwxs -- "$2" 2>/dev/null; else chmod g+rw -- "$2" 2>/dev/null; fi
[ -n "$(find "$2" -maxdepth 0 -group "$1" -perm -060)" ]
"""


async def share_with_qemu(path: str, host: Transport) -> bool:
    """Let QEMU's group use a file or folder of the console's account. Return whether that is possible."""
    group = await group_of_qemu(host)
    return bool(group) and (await hosts.run(host, ("sh", "-c", SHARE, "share", group, path))).code == 0


async def group_of_qemu(host: Transport) -> str:
    """Ask the host for the number of QEMU's group. Return "" if libvirt does not name one."""
    return qemu_group((await hosts.run(host, (*hosts.VIRSH_READ, "capabilities"))).out)


def qemu_group(capabilities: str) -> str:
    """Return the number of the group with which libvirt runs QEMU, or ""."""
    try:
        top = parse_xml(capabilities, "capabilities")
    except UnreadableOutput:
        return ""
    for model in top.iterfind("host/secmodel"):
        if model.findtext("model") == "dac":
            return (model.findtext("baselabel") or "").rpartition(":")[2].strip().lstrip("+")
    return ""


def keep_owner(disk: Element, is_shared: bool) -> None:
    """Tell libvirt whether the file of a disk keeps its owner, because QEMU can use it already."""
    for source in disk.iterfind("source"):
        for label in source.findall("seclabel[@model='dac']"):
            source.remove(label)
        if is_shared:
            SubElement(source, "seclabel", {"model": "dac", "relabel": "no"})
