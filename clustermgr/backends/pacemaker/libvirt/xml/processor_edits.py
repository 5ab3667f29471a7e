"""Changes the number of processors in a definition, with the parts that depend on it. Pure."""

import re
from collections.abc import Collection
from math import prod
from xml.etree.ElementTree import Element, SubElement

from clustermgr.backends.pacemaker.libvirt.xml.domain_xml import processors_at_start
from clustermgr.backends.pacemaker.parsing.document import parse_number
from clusters.contract.backend import Refused
from clusters.domain.messages import say

RANGE = re.compile(r"(\^?)([0-9]{1,5})(?:-([0-9]{1,5}))?")
ABOVE_CORES = ("sockets", "dies", "clusters")


def set_processors(top: Element, count: int) -> None:
    """Set the processors at the start. A machine with room to plug in more keeps its maximum, if that is enough.

    Raises Refused if a NUMA cell would have no processor left.
    """
    vcpu = top.find("vcpu")
    before = processors_at_start(top)
    vcpu = SubElement(top, "vcpu") if vcpu is None else vcpu
    maximum = parse_number((vcpu.text or "").strip()) or 0
    if count != before:
        for single in top.findall("vcpus"):
            top.remove(single)
    if before < maximum and count <= maximum:
        vcpu.set("current", str(count))
        return
    vcpu.text = str(count)
    vcpu.attrib.pop("current", None)
    for topology in top.iterfind("cpu/topology"):
        _fit_topology(topology, count)
    _fit_cells(top.findall("cpu/numa/cell[@cpus]"), count)
    for tuning in top.iterfind("cputune"):
        _fit_tuning(tuning, count)


def _fit_topology(topology: Element, count: int) -> None:
    """Change the cores. Sockets and threads stay if they can, because guests and licences limit them."""
    parts = {name: parse_number(text) or 1 for name, text in topology.attrib.items() if name != "cores"}
    if count % parts.get("threads", 1):
        parts["threads"] = 1
    if count % prod(parts.values()):
        parts |= {name: 1 for name in ABOVE_CORES if name in parts}
    parts["cores"] = count // prod(parts.values())
    topology.attrib.update({name: str(number) for name, number in parts.items()})


def _fit_cells(cells: list[Element], count: int) -> None:
    """Divide the processors evenly among the NUMA cells, unless these have them already."""
    if not cells or set[int]().union(*(_numbers(cell.get("cpus", "")) for cell in cells)) == set(range(count)):
        return
    if count < len(cells):
        raise Refused(say("fewer-processors-than-cells", cells=len(cells)))
    for place, cell in enumerate(cells):
        cell.set("cpus", _text(range(count * place // len(cells), count * (place + 1) // len(cells))))


def _fit_tuning(parent: Element, count: int) -> None:
    """Remove pinning, scheduling and cache allocation of the processors that are gone."""
    for part in list(parent):
        name = next((name for name in ("vcpu", "vcpus") if name in part.attrib), "")
        named = _numbers(part.get(name, ""))
        left = {number for number in named if number < count}
        if named and not left:
            parent.remove(part)
        elif left != named:
            part.set(name, _text(left))
            _fit_tuning(part, count)


def _numbers(text: str) -> set[int]:
    """Read a set of processors, such as "0-3,^2,6"."""
    numbers: set[int] = set()
    for without, first, last in RANGE.findall(text.replace(" ", "")):
        named = set(range(int(first), int(last or first) + 1))
        numbers = numbers - named if without else numbers | named
    return numbers


def _text(numbers: Collection[int]) -> str:
    is_range = len(numbers) > 1 and max(numbers) - min(numbers) + 1 == len(numbers)
    return f"{min(numbers)}-{max(numbers)}" if is_range else ",".join(map(str, sorted(numbers)))
