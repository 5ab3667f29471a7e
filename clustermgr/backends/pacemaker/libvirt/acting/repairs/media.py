"""Lets a machine start without the file in its DVD drive, so that a missing file does not prevent a failover."""

from clustermgr.backends.pacemaker.libvirt.acting.repairs.correction import Correction, Repair
from clustermgr.backends.pacemaker.libvirt.xml.hardware import is_needed_medium


async def make_media_optional(repair: Repair) -> None:
    """Change the definition, which the next start uses."""
    for drive in filter(is_needed_medium, repair.top.iterfind("devices/disk")):
        for source in drive.iterfind("source"):
            source.set("startupPolicy", "optional")


CORRECTIONS = (Correction("media", lambda seen: seen.domain.hardware.needs_dvd, make_media_optional),)
