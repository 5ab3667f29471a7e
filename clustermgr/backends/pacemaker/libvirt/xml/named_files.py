"""Finds the files that a definition or a disk image names, and recognizes a file by another name. Pure."""

import json
import re
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import PurePosixPath
from typing import Any
from xml.etree.ElementTree import Element

from clustermgr.backends.pacemaker.parsing.document import UnreadableOutput

PATH_IN_TEXT = re.compile(r"(?<![\w/.-])/[^,\s\"']+")
TEXTS = ("metadata", "description", "title")
STAT = ("stat", "--dereference", r"--printf=%n\0%d\t%i\t%s\t%y\t%w\t%F\0", "--")
NOT_REPORTED = "-"


@dataclass(frozen=True, slots=True)
class NamedFile:
    """A file that a machine names by its path, or as the volume `path` of a `pool`.

    `format` is set for a disk image whose base is not named too, and is "?" if it is unknown. `is_disk`: the machine
    certainly needs it. `is_folder`: the guest sees the files in it.
    """

    path: str
    pool: str = ""
    format: str = ""
    is_disk: bool = False
    is_folder: bool = False


@dataclass(frozen=True, slots=True)
class FileFacts:
    """What a node reports of a file, after it has followed all links to `path`."""

    path: str
    device: str
    inode: str
    size: str
    changed: str
    created: str
    kind: str

    def is_same(self, other: FileFacts) -> bool:
        """Return whether both may be one file. Another node or mount has another device, and perhaps another inode."""
        if self.path == other.path:
            return True
        if self.created != other.created and NOT_REPORTED not in (self.created, other.created):
            return False
        has_name = PurePosixPath(self.path).name == PurePosixPath(other.path).name
        has_content = (self.size, self.changed) == (other.size, other.changed)
        if self.inode == other.inode:
            return has_name or has_content or self.device == other.device
        return has_name and has_content


def read_facts(text: str, real_paths: dict[str, str]) -> dict[str, FileFacts]:
    """Read the output of `STAT`, by the name that it got. Raises UnreadableOutput."""
    words = text.split("\0")[:-1]
    try:
        pairs = zip(words[::2], words[1::2], strict=True)
        return {name: FileFacts(real_paths[name], *facts.split("\t")) for name, facts in pairs}
    except (KeyError, TypeError, ValueError) as error:
        raise UnreadableOutput("stat") from error


def files_in_definition(top: Element) -> set[NamedFile]:
    """Return all files that a definition names: disks, media, firmware, shared folders, and arguments for QEMU."""
    files = {file for disk in top.iterfind("devices/disk") for file in _chain(disk)}
    shared = top.iterfind("devices/*/source[@dir]")
    files |= {NamedFile(source.get("dir", ""), is_folder=True) for source in shared}
    for element in (element for part in top if part.tag not in TEXTS for element in part.iter()):
        for text in map(str.strip, (*element.attrib.values(), element.text or "")):
            paths = PATH_IN_TEXT.findall(text) if element.tag.endswith("}arg") else ()
            files |= {NamedFile(path) for path in (*paths, text) if path.startswith("/")}
    return files


def _chain(layer: Element) -> Iterator[NamedFile]:
    """Yield the file of a disk, those of its bases, and that of a copy in progress."""
    source = layer.find("source")
    described = layer.find("driver" if layer.tag == "disk" else "format")
    names = {} if source is None else source.attrib
    default_kind = "raw" if layer.tag == "disk" else "?"
    kind = default_kind if described is None else described.get("type", "raw")
    unread = "" if kind == "raw" or layer.find("backingStore") is not None else kind
    if path := names.get("file") or names.get("dev") or names.get("volume"):
        yield NamedFile(path, names.get("pool", ""), unread, is_disk=True)
    elif "name" in names:  # on a server, which may have the shared volume too
        yield NamedFile(f"/{names['name'].lstrip('/')}")
    for part in (*layer.iterfind("backingStore"), *layer.iterfind("mirror")):
        yield from _chain(part)


def files_in_image(path: str, text: str) -> set[NamedFile]:
    """Return the files that a disk image needs, from `qemu-img info --output=json`. Raises UnreadableOutput."""
    try:
        facts: Any = json.loads(text)
        details = facts.get("format-specific", {}).get("data", {})
        base = str(facts.get("full-backing-filename") or facts.get("backing-filename") or "")
        kind = str(facts.get("backing-filename-format", "?"))
        contents = [details.get("data-file"), *(extent["filename"] for extent in details.get("extents", ()))]
    except (ValueError, KeyError, TypeError, AttributeError) as error:
        raise UnreadableOutput("qemu-img") from error
    bases = PATH_IN_TEXT.findall(base) if base.startswith("json:") else [base.removeprefix("file:")]
    folder = PurePosixPath(path).parent
    return {
        *(NamedFile(str(folder / name), "", "" if kind == "raw" else kind, True) for name in bases if name),
        *(NamedFile(str(folder / str(name)), is_disk=True) for name in contents if name),
    }
