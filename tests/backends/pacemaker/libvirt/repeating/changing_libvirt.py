"""A libvirt that remembers what it was told, and refuses a change that was made already, as the real one does."""

import re
import subprocess
from copy import deepcopy
from itertools import pairwise
from xml.etree.ElementTree import Element, SubElement, tostring

from clustermgr.backends.pacemaker.parsing.document import parse_xml
from clusters.contract.ssh.transport import Finished

WITH_VALUE = ("--connect", "--xml")
FIRST_BUS = 0x40  # for devices that come without a place


class Error(Exception):
    """virsh ends with this text."""


def element_of(text):
    return parse_xml(text, re.search(r"<(\w+)", text)[1])


def text_of(element):
    return tostring(element, encoding="unicode")


def attribute(device, tag, name):
    found = device.find(tag)
    return "" if found is None else found.get(name, "")


def name_of(device):
    return attribute(device, "target", "dev") if device.tag == "disk" else attribute(device, "mac", "address")


def qemu_img(*arguments):
    subprocess.run(("qemu-img", *arguments), check=True, capture_output=True, timeout=60)


class ChangingLibvirt:
    """The libvirt of one node. Each command of virsh is a method; the others change nothing, and answer nothing."""

    def __init__(self):
        self.running = {}  # definitions by name
        self.defined = {}
        self.stray_definitions = set()  # libvirt 11 writes one at a revert, and reads it at its next start
        self.deaf = set()  # guests that ignore a shutdown
        self.turned_off = []
        self.snapshots = {}  # descriptions by name
        self.copies = {}  # the new files of disks, by machine and disk

    def start(self, text):
        top = element_of(text)
        self.running[top.findtext("name")] = _completed(top)

    def answer(self, argv, stdin):
        options = {word for word in argv if word.startswith("--")}
        pairs = pairwise(argv)
        command, *words = (word for before, word in pairs if word not in options and before not in WITH_VALUE)
        method = getattr(self, f"_{command.replace('-', '_')}", None)
        self._options, self._stdin = options, stdin
        try:
            return Finished(0, (method and method(*words)) or "", "")
        except Error as error:
            return Finished(1, "", f"error: {error}")

    def _machine(self, name):
        if name not in self.running:
            raise Error(f"failed to get domain '{name}'")
        return self.running[name]

    def _device(self, name, identity):
        devices = self._machine(name).iterfind("devices/*")
        if (found := next((device for device in devices if name_of(device) == identity), None)) is None:
            raise Error(f"device not found: {identity}")
        return found

    def _file(self, name, disk):
        return attribute(self._device(name, disk), "source", "file")

    def _list(self):
        if any(option.startswith("--with-") for option in self._options):  # saved memory, or snapshots
            return ""
        return "".join(f"{name}\n" for name in (self.defined if "--persistent" in self._options else self.running))

    def _dumpxml(self, name):
        return text_of(self.defined[name] if name in self.defined else self._machine(name))

    def _domuuid(self, name):
        return element_of(self._dumpxml(name)).findtext("uuid")

    def _domstats(self, name):
        self._machine(name)
        return f"Domain: '{name}'\n  state.state=1\n  state.reason=1\n"

    def _shutdown(self, name):
        self._machine(name)
        if name not in self.deaf:
            del self.running[name]

    def _destroy(self, name):
        self._machine(name)
        self.turned_off.append(name)
        del self.running[name]

    def _domblklist(self, name):
        disks = self._machine(name).iterfind("devices/disk")
        return "".join(f" {name_of(disk)}   {attribute(disk, 'source', 'file')}\n" for disk in disks)

    def _define(self, file):
        top = element_of(self._stdin)
        self.defined[top.findtext("name")] = _completed(top)

    def _undefine(self, name):
        if self.defined.pop(name, None) is None:
            raise Error(f"failed to get domain '{name}'")
        self.stray_definitions.discard(name)

    def _attach_device(self, name, file):
        device, top = element_of(self._stdin), self._machine(name)
        if name_of(device) in map(name_of, top.iterfind("devices/*")):
            raise Error(f"target {name_of(device)} already exists")
        top.find("devices").append(device)
        _completed(top)

    def _detach_device(self, name, file):
        self._machine(name).find("devices").remove(self._device(name, name_of(element_of(self._stdin))))

    def _update_device(self, name, file):
        new = element_of(self._stdin)
        old = self._device(name, name_of(new))
        old.attrib, old[:] = new.attrib, new[:]

    def _setmem(self, name, size):
        top = self._machine(name)
        for old in top.findall("currentMemory"):
            top.remove(old)
        SubElement(top, "currentMemory", unit="MiB").text = size.removesuffix("M")

    def _change_media(self, name, target, file=""):
        drive = self._device(name, target)
        if not file and drive.find("source") is None:
            raise Error(f"The disk device '{target}' doesn't have media")
        drive[:] = [part for part in drive if part.tag != "source"] + ([Element("source", file=file)] if file else [])

    def _blockresize(self, name, disk, size):
        qemu_img("resize", self._file(name, disk), size)

    def _blockcopy(self, name, disk):
        if (name, disk) in self.copies:
            raise Error(f"disk '{disk}' already in active block job")
        self.copies[name, disk] = attribute(element_of(self._stdin), "source", "file")

    def _blockjob(self, name, disk):
        if "--raw" in self._options:
            return "cur=8\nend=8\n" if (name, disk) in self.copies else ""
        if (name, disk) not in self.copies:
            raise Error(f"disk {disk} does not have an active block job")
        new = self.copies.pop((name, disk))
        if "--pivot" in self._options:
            self._device(name, disk).find("source").set("file", new)
        return ""

    def _in_images(self, name, option, snapshot):
        for disk in self._machine(name).iterfind("devices/disk[@device='disk']/source"):
            qemu_img("snapshot", option, snapshot, disk.get("file"))

    def _snapshot(self, snapshot):
        if snapshot not in self.snapshots:
            raise Error(f"no domain snapshot with matching name '{snapshot}'")
        return self.snapshots[snapshot]

    def _snapshot_list(self, name):
        return "\n".join(self.snapshots)

    def _snapshot_create_as(self, name, snapshot):
        if snapshot in self.snapshots:
            raise Error(f"domain moment {snapshot} already exists")
        self._in_images(name, "-c", snapshot)
        described = f"<domainsnapshot><name>{snapshot}</name>{text_of(self._machine(name))}</domainsnapshot>"
        self.snapshots[snapshot] = element_of(described)

    def _snapshot_create(self, name, file):
        described = element_of(self._stdin)
        self.snapshots[described.findtext("name")] = described

    def _snapshot_dumpxml(self, name, snapshot):
        return text_of(self._snapshot(snapshot))

    def _snapshot_revert(self, name, snapshot):
        self.running[name] = deepcopy(self._snapshot(snapshot).find("domain"))
        self._in_images(name, "-a", snapshot)
        self.stray_definitions.add(name)

    def _snapshot_delete(self, name, snapshot):
        self._snapshot(snapshot)
        if "--metadata" not in self._options:
            self._in_images(name, "-d", snapshot)
        del self.snapshots[snapshot]


def _completed(top):
    """Choose the MAC addresses and places that a definition leaves open."""
    for number, device in enumerate(top.iterfind("devices/*")):
        if device.tag == "interface" and device.find("mac") is None:
            SubElement(device, "mac", address=f"52:54:00:00:00:{number:02x}")
        is_plugged = device.tag == "interface" or attribute(device, "target", "bus") == "virtio"
        if is_plugged and device.find("address") is None:
            place = {"domain": "0x0000", "bus": hex(FIRST_BUS + number), "slot": "0x00", "function": "0x0"}
            SubElement(device, "address", type="pci", **place)
    return top
