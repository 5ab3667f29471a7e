from clusters.domain.commands import (
    AddDisk,
    AssignDisk,
    BringDiskOnline,
    MoveDisk,
    RemoveDisk,
    SetDisk,
    TakeDiskOffline,
)
from clusters.domain.items import Disk, Node, Role
from clusters.domain.unclustered_disks import UnclusteredDisk
from tests.backends.windows.acting.case import Case
from tests.backends.windows.acting.configured_lab import FREE, case, has, lacks, named
from tests.backends.windows.lab.example_calls import example_lab


def of(command, disk):
    return lambda console: command(console.id(Disk, disk))


def move(disk, node):
    return lambda console: MoveDisk(console.id(Disk, disk), node and console.id(Node, node))


def mode(disk, name, value):
    return lambda console: SetDisk(console.id(Disk, disk), ((name, value),))


def unclustered(count):
    return lambda state: len(state.all(UnclusteredDisk)) == count


def unread_maintenance(value, state, before=""):
    return Case(
        f"set disk: maintenance {value}, disk", mode(FREE, "maintenance", value),
        effect=lambda facts: named(facts, Disk, FREE).state == state,
        shown=lambda console: console.find(Disk, FREE).state == "online", lab=example_lab, before=before,
    )  # fmt: skip


CASES = [
    case("move disk: shared volume", move("CSV1", "N3"), has(Disk, "CSV1", owner="N3")),
    case(
        "move disk: to the node with the fewest volumes", move("CSV1", ""), has(Disk, "CSV1", owner="N3"),
        before="move-disk CSV2 to=N2\nsettle",
    ),
    case("move disk: Available Storage", move(FREE, "N2"), has(Disk, FREE, owner="N2")),
    case("move disk: witness", move("Witness", "N3"), has(Disk, "Witness", owner="N3")),
    case("set disk: maintenance on, volume", mode("CSV2", "maintenance", "on"), has(Disk, "CSV2", state="maintenance")),
    case(
        "set disk: maintenance off, volume", mode("CSV2", "maintenance", "off"), has(Disk, "CSV2", state="online"),
        before="set disk CSV2 maintenance=on\nsettle",
    ),
    unread_maintenance("on", "maintenance"),
    unread_maintenance("off", "online", f"set disk '{FREE}' maintenance=on"),
    case("set disk: redirected on", mode("CSV1", "redirected", "on"), has(Disk, "CSV1", state="redirected")),
    case(
        "set disk: redirected off", mode("CSV1", "redirected", "off"), has(Disk, "CSV1", state="online"),
        before="set disk CSV1 redirected=on\nsettle",
    ),
    case("set disk: shared on", mode(FREE, "shared", "on"), has(Disk, FREE, use="csv")),
    case("set disk: shared off", mode("CSV2", "shared", "off"), has(Disk, "CSV2", use="available")),
    case("take a disk offline", of(TakeDiskOffline, FREE), has(Disk, FREE, state="offline")),
    case("take a volume offline", of(TakeDiskOffline, "CSV2"), has(Disk, "CSV2", state="offline")),
    case(
        "bring a disk online", of(BringDiskOnline, FREE), has(Disk, FREE, state="online"),
        before=f"take-offline '{FREE}'\nsettle",
    ),
    case(
        "bring a volume online", of(BringDiskOnline, "CSV2"), has(Disk, "CSV2", state="online"),
        before="take-offline CSV2\nsettle",
    ),
    case(
        "add disk", lambda console: AddDisk(console.state.all(UnclusteredDisk)[0].id),
        has(Disk, "Spare", use="available"), unclustered(0),
    ),
    case("remove disk", of(RemoveDisk, FREE), lacks(Disk, FREE), unclustered(2)),
    case(
        "assign disk: to a role", lambda console: AssignDisk(console.id(Disk, FREE), console.id(Role, "FS")),
        has(Disk, FREE, role="FS", state="online", owner="N2"), before="move FS to=N2\nsettle",
    ),
    case(
        "assign disk: to Available Storage", of(AssignDisk, FREE), has(Disk, FREE, use="available", state="online"),
        before=f"assign-disk '{FREE}' to=FS\nsettle",
    ),
]  # fmt: skip
