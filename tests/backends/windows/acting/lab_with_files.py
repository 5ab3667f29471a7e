"""A lab with two volumes, a template and an installation medium, and what tests do with its files."""

from dataclasses import replace

from clusters.domain.items import Disk, Node, Role
from tests.backends.windows.lab.example_calls import VOLUME, example_lab
from tests.winlab import ids
from vms.domain.commands import CreateMachine, DiskSource, MoveStorage
from vms.domain.hardware import VirtualDisk
from vms.domain.items import FileType, StoredFile, UnclusteredMachine, VirtualMachine

SECOND_VOLUME = f"{VOLUME[:-1]}2"
TEMPLATE, MEDIUM = f"{VOLUME}\\templates\\debian.vhdx", f"{VOLUME}\\iso\\setup.iso"
FOLDER = f"{VOLUME}\\shop"
DISK, MARK = f"{FOLDER}\\shop.vhdx", f"{FOLDER}\\console-incomplete.iso"
DB_DISK = f"{VOLUME}\\db1\\System.vhdx"
FROM_TEMPLATE = {"source": DiskSource.TEMPLATE, "image": TEMPLATE}


def lab_with(*files, version="2025", data_disks=(), unfinished=False):
    """Return `example_lab`. `data_disks` are pairs of machine and path. `unfinished`: a creation of "shop" has ended
    before it became a role."""
    lab = example_lab(version)
    for path in (*files, *([MARK] if unfinished else ())):
        kind = FileType.ISO if path.endswith(".iso") else FileType.DISK
        lab.engine.put(StoredFile(path, path.rpartition("\\")[2], kind, _volume(path), 1024))
    for name, path in data_disks:
        machine = lab.engine.facts.find(VirtualMachine, name)
        lab.engine.put(replace(machine, disks=(*machine.disks, _disk(path))))
    if unfinished:
        machine = VirtualMachine("shop", "shop", "shop", owner="N2", memory_mb=512, disk="CSV1", disks=(_disk(DISK),))
        lab.engine.put(UnclusteredMachine("shop", "shop", "shop", machine, "N2"))
    lab.publish()
    return lab


def creation(console, machine="shop", volume="CSV1", node="", **fields):
    places = {"volume": volume and console.id(Disk, volume), "node": node and console.id(Node, node)}
    return CreateMachine(machine, **{"size_mb": 8192, "switch": "LAN", **places, **fields})


def move(console, machine="web1", disks=()):
    """`disks` are places in the list of the machine's disks."""
    chosen = tuple(console.find(VirtualMachine, machine).disks[place].id for place in disks)
    return MoveStorage(console.id(Role, machine), console.id(Disk, "CSV2"), chosen)


def all_files(facts):
    machines = (*facts.all(VirtualMachine), *(outside.machine for outside in facts.all(UnclusteredMachine)))
    used = {ids.disk_path(facts, machine, disk) for machine in machines for disk in machine.disks}
    return used | {file.id for file in facts.all(StoredFile)}


def volumes_of(facts, machine):
    return [disk.volume for disk in facts.find(VirtualMachine, machine).disks]


def offered(console, kind):
    return {file.id for file in console.state.all(StoredFile) if file.type is kind}


def sent(console, cmdlet):
    """Return the parameters of each call of a cmdlet."""
    return [values for _, steps in console.lab.commands.calls for name, values in steps if name == cmdlet]


def _disk(path):
    return VirtualDisk("data", path.rpartition("\\")[2].partition(".")[0], _volume(path), 1024, 512, path)


def _volume(path):
    return "CSV2" if path.startswith(SECOND_VOLUME) else "CSV1"
