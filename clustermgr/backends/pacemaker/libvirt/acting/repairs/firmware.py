"""Starts a machine with the same UEFI firmware on every node, and puts its settings where all nodes have them."""

from xml.etree.ElementTree import Element

from clustermgr.backends.pacemaker.libvirt import hosts
from clustermgr.backends.pacemaker.libvirt.acting.repairs.correction import Correction, Repair
from clustermgr.backends.pacemaker.libvirt.xml.definition_gaps import LOCAL_FOLDER, Gap, has_local_settings
from clustermgr.backends.pacemaker.libvirt.xml.uefi_files import (
    DESCRIPTIONS,
    choose_files,
    files_of,
    lacks_files,
    read_uefi_files,
    set_uefi,
)


async def keep_firmware(repair: Repair) -> None:
    """Store the firmware of the running machine. If it is off, store the one that its next start would choose.

    What the guest changes in the settings of its firmware before the next start is not in the copy.
    """
    top = repair.top
    machine = repair.machine
    settings = top.findtext("os/nvram", "").strip()
    if has_local_settings(top):
        settings = f"{machine.folder}/{machine.name}.nvram"
        await _copy_settings(repair, settings)
    set_uefi(top, settings, files_of(top) or (files_of(repair.running) if repair.running is not None else None))
    if lacks_files(top):
        nodes = repair.cluster.transports.values()
        choose_files(top, [read_uefi_files(await hosts.output_of(node, DESCRIPTIONS)) for node in nodes])


async def _copy_settings(repair: Repair, settings: str) -> None:
    """Copy the newest settings from the node that has them. A machine that has never run with UEFI has none."""
    source = _settings_of(repair.running) or _settings_of(repair.top)
    source = source or f"{LOCAL_FOLDER}qemu/nvram/{repair.machine.name}_VARS.fd"
    ages = {}
    for host in [repair.machine.host] if repair.machine.host else repair.cluster.transports.values():
        changed = await hosts.run(host, ("stat", "--format=%Y", "--", source))
        if changed.code == 0:
            ages[int(changed.out)] = host
    if ages:
        host = ages[max(ages)]
        new = f"{settings}{hosts.NEW}"
        await hosts.output_of(host, ("cp", "--preserve=mode,ownership", "--", source, new))
        await hosts.output_of(host, ("mv", "--no-target-directory", "--", new, settings))


def _settings_of(top: Element | None) -> str:
    return "" if top is None else top.findtext("os/nvram", "").strip()


CORRECTIONS = (Correction("firmware", lambda seen: Gap.FIRMWARE in seen.domain.gaps, keep_firmware),)
