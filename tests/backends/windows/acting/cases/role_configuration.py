from functools import partial

from clusters.domain.commands import (
    AddResource,
    AddShare,
    CreateRole,
    NewResource,
    RemoveResource,
    RemoveRole,
    RemoveShare,
)
from clusters.domain.items import Disk, Node, Resource, Role
from clusters.domain.states import RoleType
from tests.backends.windows.acting.configured_lab import FREE, NAME, SERVER, case, has, lacks, named
from tests.backends.windows.lab.example_calls import example_lab

WITH_SHARE = "add-share FS share=plans disk=Shares"
WITH_DISK = f"assign-disk '{FREE}' to=FS\nsettle"


def add(kind, runs, address=""):
    return lambda console: AddResource(console.id(Role, "FS"), kind, runs, address)


def shares(*expected):
    return lambda state: tuple((share.name, share.path) for share in named(state, Role, "FS").shares) == expected


def print_role(console):
    disk, node = console.id(Disk, FREE), console.id(Node, "N3")
    return CreateRole("print", RoleType.GENERIC_SERVICE, "Spooler", "prn", "10.0.0.77", disk, node, 3000)


CASES = [
    case(
        "create role: service", print_role,
        has(Role, "print", type="generic-service", state="online", owner="N3", priority=3000, preferred_owners=("N3",)),
        has(Resource, "Spooler", role="print", setting="Spooler", depends_on=("prn", FREE)),
        has(Resource, "prn", depends_on=("IP Address 10.0.0.77",)),
        has(Resource, "IP Address 10.0.0.77", setting="10.0.0.77"), has(Disk, FREE, role="print", state="online"),
    ),
    case(
        "create role: file server with DHCP, in German",
        lambda console: CreateRole("docs", RoleType.FILE_SERVER, disk=console.id(Disk, FREE)),
        has(Role, "docs", type="file-server", state="online"),
        has(Resource, "File Server (docs)", depends_on=("docs", FREE)), lab=partial(example_lab, "2012R2", german=True),
    ),
    case(
        "create role: application", lambda console: CreateRole("tool", RoleType.GENERIC_APPLICATION, 'C:\\a.exe "$x"'),
        has(Role, "tool", state="online"), has(Resource, 'C:\\a.exe "$x"', setting='C:\\a.exe "$x"'),
    ),
    case(
        "remove role: with a disk", lambda console: RemoveRole(console.id(Role, "FS")),
        lacks(Role, "FS"), lacks(Resource, SERVER), has(Disk, "Shares", use="available", state="online"),
        before=WITH_SHARE, lab=partial(example_lab, german=True),
    ),
    case(
        "add resource: service", add(NewResource.SERVICE, "Spooler"),
        has(Resource, "Spooler", role="FS", type="generic-service", setting="Spooler", state="online"),
    ),
    case(
        "add resource: application with a used name", add(NewResource.APPLICATION, "shares"),
        has(Resource, "shares (2)", type="generic-application", setting="shares", state="online"),
    ),
    case(
        "add resource: script in a stopped role", add(NewResource.SCRIPT, "C:\\a.vbs"),
        has(Resource, "C:\\a.vbs", setting="C:\\a.vbs", state="offline"), before="stop FS\nsettle",
    ),
    case(
        "add resource: client access point", add(NewResource.ACCESS_POINT, "docs", "10.0.0.78"),
        has(Resource, "docs", state="online", depends_on=("IP Address 10.0.0.78",)),
    ),
    case(
        "add resource: disk", lambda console: add(NewResource.DISK, console.id(Disk, FREE))(console),
        has(Disk, FREE, role="FS", state="online"), before="move FS to=N2\nsettle",
    ),
    case("remove resource", lambda console: RemoveResource(console.id(Resource, SERVER)), lacks(Resource, SERVER)),
    case(
        "remove resource: an alternative", lambda console: RemoveResource(console.id(Resource, "Spooler")),
        lacks(Resource, "Spooler"), has(Resource, SERVER, state="online"),
        before="add-resource FS type=generic-service runs=Spooler\nsettle\n"
        "set dependencies FS.server all=Shares any=FS.name,FS.service",
    ),
    case(
        "remove resource: disk with a dependency", lambda console: RemoveResource(console.id(Resource, FREE)),
        has(Disk, FREE, use="available", state="online"), has(Resource, NAME, role="FS"),
        before=f"{WITH_DISK}\nset dependencies '{FREE}' all=Shares",
    ),
    case(
        "add share", lambda console: AddShare(console.id(Role, "FS"), "it's $new", console.id(Disk, "Shares")),
        shares(("it's $new", "\\Shares\\it's $new")), before="move FS to=N2\nsettle",
    ),
    case("remove share", lambda console: RemoveShare(console.id(Role, "FS"), "PLANS"), shares(), before=WITH_SHARE),
]  # fmt: skip
