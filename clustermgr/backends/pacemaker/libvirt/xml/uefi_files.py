"""Chooses the files of the UEFI firmware for a virtual machine, and writes them into its definition. Pure.

Without them, libvirt chooses again at each start, and nodes with other packages choose others. A guest may not start
with the settings of another firmware.
"""

import json
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass
from fnmatch import fnmatchcase
from typing import Any
from xml.etree.ElementTree import Element, SubElement

DESCRIPTIONS = ("sh", "-c", "cat /etc/qemu/firmware/*.json /usr/share/qemu/firmware/*.json 2>/dev/null || true")
"""Prints what the firmware packages of a node describe, in the order in which libvirt prefers them."""


@dataclass(frozen=True, slots=True)
class UefiFiles:
    """The firmware, and the template for the file with its settings. `secure`: with Secure Boot."""

    code: str
    template: str
    secure: bool = False
    machines: tuple[str, ...] = ()  # patterns of machine types


def read_uefi_files(text: str) -> tuple[UefiFiles, ...]:
    """Read the descriptions of firmware, one JSON object after the other. Others than those for x86_64 are left out."""
    return tuple(found for item in _objects(text) if (found := _read(item)))


def common_files(offers: Iterable[Iterable[UefiFiles]], machine_type: str) -> UefiFiles | None:
    """Return the first firmware for that machine type that all nodes have, or None."""
    first, *others = [{files.code: files for files in offer} for offer in offers] or [{}]
    common = (files for code, files in first.items() if all(code in other for other in others))
    fitting = (files for files in common if any(fnmatchcase(machine_type, name) for name in files.machines))
    return next(fitting, None)


def files_of(top: Element) -> UefiFiles | None:
    """Return the firmware that the definition names, or None."""
    loader = top.find("os/loader")
    nvram = top.find("os/nvram")
    if loader is None or loader.get("type") != "pflash" or not (loader.text or "").strip():
        return None
    template = "" if nvram is None else nvram.get("template", "")
    return UefiFiles((loader.text or "").strip(), template, loader.get("secure") == "yes")


def choose_files(top: Element, offers: Iterable[Iterable[UefiFiles]]) -> None:
    """Name the files of the firmware if libvirt would choose them at each start. `offers` are those of the nodes."""
    system = top.find("os/type")
    files = common_files(offers, "" if system is None else system.get("machine", ""))
    if files and lacks_files(top):
        set_uefi(top, top.findtext("os/nvram", "").strip(), files)


def lacks_files(top: Element) -> bool:
    """Return whether libvirt chooses the files of the UEFI firmware at each start."""
    return top.find("os[@firmware='efi']") is not None and files_of(top) is None


def set_uefi(top: Element, settings: str, files: UefiFiles | None) -> None:
    """Start the machine with UEFI. `settings` is the file that keeps the settings of the firmware. Without `files`,
    libvirt chooses the firmware."""
    remove_uefi(top)
    for system in top.iterfind("os"):
        place = next((number for number, element in enumerate(system) if element.tag == "boot"), len(system))
        nvram = Element("nvram", {"template": files.template} if files and files.template else {})
        nvram.text = settings
        if settings or files:
            system.insert(place, nvram)
        if files is None:
            system.set("firmware", "efi")
            continue
        code = Element("loader", {"readonly": "yes", "type": "pflash", **({"secure": "yes"} if files.secure else {})})
        code.text = files.code
        system.insert(place, code)
        if files.secure:
            _require_smm(top)


def remove_uefi(top: Element) -> None:
    for system in top.iterfind("os"):
        for element in [element for element in system if element.tag in ("loader", "nvram", "firmware")]:
            system.remove(element)
        system.attrib.pop("firmware", None)


def _require_smm(top: Element) -> None:
    """Switch on the mode of the processor that protects the settings of Secure Boot."""
    features = top.find("features")
    features = SubElement(top, "features") if features is None else features
    smm = features.find("smm")
    (SubElement(features, "smm") if smm is None else smm).set("state", "on")


def _objects(text: str) -> Iterator[Any]:
    decoder = json.JSONDecoder()
    place = 0
    while (place := text.find("{", place)) >= 0:
        try:
            item, place = decoder.raw_decode(text, place)
        except ValueError:
            return
        yield item


def _read(facts: Mapping[str, Any]) -> UefiFiles | None:
    try:
        mapping = facts["mapping"]
        features = facts["features"]
        code = mapping["executable"]
        template = mapping["nvram-template"]
        machines = [name for fact in facts["targets"] if fact["architecture"] == "x86_64" for name in fact["machines"]]
        is_usable = "uefi" in facts["interface-types"] and mapping["device"] == "flash" and machines
        if not is_usable or code["format"] != "raw" or template["format"] != "raw":
            return None
        return UefiFiles(str(code["filename"]), str(template["filename"]), "requires-smm" in features, tuple(machines))
    except KeyError, TypeError:
        return None
