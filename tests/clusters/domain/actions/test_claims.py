"""Two operations never change the same object at the same time."""

import pytest

from clusters.domain.commands import (
    AddResource,
    AssignDisk,
    BringOnline,
    Command,
    CreateRole,
    NewResource,
    PauseNode,
    RepairDisk,
    SetDisk,
    SetWitness,
)
from clusters.domain.items import Disk, Resource
from clusters.domain.requests.claims import claims
from clusters.domain.states import DiskUse, RoleType
from tests.support.small_cluster import cluster

STATE = cluster(
    Disk("free", "Free"),
    Disk("shares", "Shares", use=DiskUse.ROLE, role="fs"),
    Resource("shares", "Shares", "fs"),
)


@pytest.mark.parametrize(
    ("command", "keys"),
    [
        (SetDisk("free", ()), {"disk/free"}),
        (CreateRole("new", RoleType.FILE_SERVER, disk="free"), {"role/new", "disk/free"}),
        (CreateRole("new", RoleType.GENERIC_SERVICE), {"role/new"}),
        (AddResource("fs", NewResource.DISK, "free"), {"role/fs", "disk/free"}),
        (AddResource("fs", NewResource.SERVICE, "free"), {"role/fs"}),
        (AssignDisk("shares", "web"), {"disk/shares", "role/fs", "role/web"}),
        (AssignDisk("free", ""), {"disk/free"}),
        (RepairDisk("shares", "spare"), {"disk/shares", "disk/spare"}),
        (SetWitness("disk", "free"), {"cluster/self", "disk/free"}),
        (BringOnline("shares"), {"resource/shares", "role/fs"}),
        (PauseNode("N1", drain=True), {"node/N1", "role/web", "role/fs"}),
    ],
)
def test_a_command_claims_everything_that_it_changes(command: Command, keys: set[str]) -> None:
    assert {str(key) for key in claims(command, STATE)} == keys
