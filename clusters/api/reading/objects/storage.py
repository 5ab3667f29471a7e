"""The fields of disks, and of the access of nodes to shared volumes."""

from typing import Annotated

from pydantic import Field

from clusters.api.reading.fields import Identity
from clusters.api.reading.kinds import ObjectKind
from clusters.api.reading.references import References
from clusters.api.schemas import MessageOut
from clusters.domain.items import Disk, Node, Role, VolumeAccess
from clusters.domain.states import AccessState, DiskState, DiskUse
from clusters.domain.unclustered_disks import UnclusteredDisk


class DiskData(Identity):
    """A clustered disk or Cluster Shared Volume."""

    state: DiskState
    use: DiskUse
    role: Annotated[str | None, Field(description="The id of the role that the disk is assigned to.")]
    role_name: str | None
    owner: Annotated[
        str | None, Field(description="The id of the owner node; for a shared volume, of the coordinator.")
    ]
    owner_name: str | None
    number: int | None
    capacity_mb: int | None
    used_mb: int | None
    path: str | None
    file_system: str | None
    backup: Annotated[str | None, Field(description="While a shared volume is being backed up: `reported`.")]
    information: MessageOut | None


def describe_disk(disk: Disk, others: References) -> DiskData:
    return {
        "id": disk.id,
        "name": disk.name,
        "state": disk.state,
        "use": disk.use,
        "role": disk.role or None,
        "role_name": others.name(Role, disk.role),
        "owner": disk.owner or None,
        "owner_name": others.name(Node, disk.owner),
        "number": disk.number or None,
        "capacity_mb": disk.capacity_mb or None,
        "used_mb": disk.used_mb if disk.capacity_mb else None,
        "path": disk.path or None,
        "file_system": disk.file_system or None,
        "backup": disk.backup or None,
        "information": others.message(disk.information),
    }


class VolumeAccessData(Identity):
    """How one node reaches one shared volume."""

    state: AccessState
    disk: str
    disk_name: str | None
    node: str
    node_name: str | None
    reason: Annotated[str | None, Field(description="Why access is redirected, in the words of the cluster.")]


def describe_access(access: VolumeAccess, others: References) -> VolumeAccessData:
    return {
        "id": access.id,
        "name": access.name,
        "state": access.state,
        "disk": access.disk,
        "disk_name": others.name(Disk, access.disk),
        "node": access.node,
        "node_name": others.name(Node, access.node),
        "reason": access.reason or None,
    }


class UnclusteredDiskData(Identity):
    """A disk that can be added to the cluster."""

    number: int | None
    capacity_mb: int | None
    file_system: str | None
    unreachable_from: Annotated[list[str], Field(description="The ids of the nodes without a path to the disk.")]
    unreachable_from_names: list[str | None]


def describe_unclustered(disk: UnclusteredDisk, others: References) -> UnclusteredDiskData:
    return {
        "id": disk.id,
        "name": disk.name,
        "number": disk.number or None,
        "capacity_mb": disk.capacity_mb or None,
        "file_system": disk.file_system or None,
        "unreachable_from": list(disk.unreachable_from),
        "unreachable_from_names": others.names(Node, disk.unreachable_from),
    }


FILTERS = ("state", "node")
DISKS = ObjectKind(
    item=Disk,
    endpoint="disks",
    singular="disk",
    shape=DiskData,
    describe=describe_disk,
    filters=(*FILTERS, "role"),
    states=set(DiskState),
    page_kind="disk",
)
VOLUME_ACCESS = ObjectKind(
    VolumeAccess, "volume-access", "volume access", VolumeAccessData, describe_access, FILTERS, set(AccessState)
)
UNCLUSTERED_DISKS = ObjectKind(
    UnclusteredDisk, "unclustered-disks", "unclustered disk", UnclusteredDiskData, describe_unclustered
)
