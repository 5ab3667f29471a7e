"""Finds out the format of disks.

The definition of a machine names the format of each of its disks. It is never guessed from the content: a guest could
write there that its disk continues a file of the host, and would then read that file.
"""

from collections.abc import Iterable, Mapping

from clustermgr.backends.pacemaker.libvirt import hosts
from clustermgr.backends.pacemaker.libvirt.offer_parsing import named_format, read_image
from clustermgr.backends.pacemaker.libvirt.xml.domain_xml import Domain
from clusters.contract.backend import Refused
from clusters.contract.ssh.transport import Transport, query
from clusters.domain.messages import say

IMAGE_INFO = ("qemu-img", "info", "--force-share", "--output=json")


def configured_formats(domains: Iterable[Domain | None]) -> Mapping[str, str]:
    """Return the formats of the disks of these machines, by path, or by the name of their volume in a pool."""
    return {disk.path or disk.volume: disk.format for domain in domains if domain for disk in domain.hardware.disks}


def info_command(path: str, kind: str) -> tuple[str, ...]:
    """Return the program that describes a disk image. Without `kind`, the content shows the format."""
    return query(*IMAGE_INFO, *(("-f", kind) if kind else ()), path)


async def format_of_unused(path: str, host: Transport) -> str:
    """Return the format of a disk that no machine uses. Raises Refused if it needs another file."""
    if kind := named_format(path):
        return kind
    image = read_image(await hosts.output_of(host, info_command(path, "")))
    if image is None or image.backing:
        raise Refused(say("image-incomplete", file=path))
    return "qcow2" if image.format == "qcow2" else "raw"  # others may name files of the host, too
