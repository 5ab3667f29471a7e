"""Changes the memory in a definition, with the parts that depend on it. Pure."""

from xml.etree.ElementTree import Element, SubElement

from clustermgr.backends.pacemaker.libvirt.xml.definition_edits import set_own
from clustermgr.backends.pacemaker.libvirt.xml.hardware import modules_kib, read_hardware, size_kib, total_kib
from clusters.contract.backend import Refused
from clusters.domain.messages import say

MIB = 1024  # in KiB, like all amounts here
USUAL_HUGE_PAGE = 2 * MIB
ROOM_FOR_QEMU = 1024 * MIB  # below a hard limit


def set_memory(top: Element, startup_mb: int | None, maximum_mb: int | None) -> None:
    """Set the memory at the start, and the maximum of dynamic memory or 0. None keeps a value. Raises Refused."""
    present = read_hardware(top)
    startup_mb = startup_mb or present.startup_mb
    maximum_mb = present.memory_max_mb if maximum_mb is None else maximum_mb
    total = max(startup_mb, maximum_mb) * MIB
    before = total_kib(top)
    if total != before:
        _require_limit(top, total, before)
        _fit_cells(top, total)
    for tag, size in (("memory", total), ("currentMemory", startup_mb * MIB)):
        element = top.find(tag)
        element = SubElement(top, tag) if element is None else element
        element.text = str(size // MIB)
        element.set("unit", "MiB")
    # For libvirt, dynamic memory that starts with its maximum is the same as static memory.
    set_own(top, "memory-max-mb", [str(maximum_mb)] if maximum_mb == startup_mb else [])


def _require_limit(top: Element, total: int, before: int) -> None:
    """Raise Refused if the memory grows up to a hard limit, at which the host ends QEMU."""
    limits = [size_kib(top.find(f"memtune/{tag}")) for tag in ("hard_limit", "swap_hard_limit")]
    for limit in filter(None, limits):
        if total > before and total + ROOM_FOR_QEMU > limit:
            raise Refused(say("memory-above-hard-limit", limit_mb=limit // MIB))


def _fit_cells(top: Element, total: int) -> None:
    """Divide the memory among the NUMA cells as before, in whole pages. Memory modules keep their size."""
    pages = top.find("memoryBacking/hugepages")
    sizes = () if pages is None else [size_kib(page, "size") for page in pages.iterfind("page")] or [USUAL_HUGE_PAGE]
    page = max((MIB, *sizes))
    cells = top.findall("cpu/numa/cell")
    count, rest = divmod(total - modules_kib(top), page)
    if count < max(len(cells), 1):
        raise Refused(say("memory-below-parts", least_mb=(modules_kib(top) + max(len(cells), 1) * page) // MIB))
    if rest:
        raise Refused(say("memory-not-in-pages", page_mb=page // MIB))
    shares = [size_kib(cell, "memory") or 1 for cell in cells]
    for place, cell in enumerate(cells):
        later = len(cells) - place - 1
        own = min(max(round(count * shares[place] / sum(shares[place:])), 1), count - later)
        cell.attrib.update(memory=str(own * page), unit="KiB")
        count -= own
