"""The fields of what can become a clustered machine: files on shared volumes, and machines outside the cluster."""

from typing import Annotated

from pydantic import Field

from clusters.api.reading.fields import Identity
from clusters.api.reading.kinds import ObjectKind
from clusters.api.reading.references import References
from clusters.domain.items import Disk, Node
from vms.domain.items import FileType, Power, StoredFile, UnclusteredMachine


class FileData(Identity):
    """A template, disk or installation medium for new machines. Its id is its path."""

    type: FileType
    volume: Annotated[str | None, Field(description="The id of the shared volume.")]
    volume_name: str | None
    size_mb: int | None
    guest_os: str | None
    cloud_init: Annotated[bool, Field(description="The first start of a copy creates a user.")]


def describe_file(file: StoredFile, others: References) -> FileData:
    return {
        "id": file.id,
        "name": file.name,
        "type": file.type,
        "volume": file.volume or None,
        "volume_name": others.name(Disk, file.volume),
        "size_mb": file.size_mb or None,
        "guest_os": file.guest_os or None,
        "cloud_init": file.cloud_init,
    }


class UnclusteredMachineData(Identity):
    """A machine on a node that is not highly available."""

    node: str | None
    node_name: str | None
    config: Annotated[
        str | None, Field(description="For the action that adds it. Null while its creation is incomplete.")
    ]
    power: Power
    memory_mb: int | None
    cpus: int | None


def describe_unclustered(found: UnclusteredMachine, others: References) -> UnclusteredMachineData:
    return {
        "id": found.id,
        "name": found.name,
        "node": found.node or None,
        "node_name": others.name(Node, found.node),
        "config": found.config or None,
        "power": found.machine.power,
        "memory_mb": found.machine.memory_mb or None,
        "cpus": found.machine.cpus or None,
    }


FILES = ObjectKind(StoredFile, "files", "file", FileData, describe_file, ("type",))
UNCLUSTERED_MACHINES = ObjectKind(
    UnclusteredMachine,
    "unclustered-machines",
    "unclustered machine",
    UnclusteredMachineData,
    describe_unclustered,
    ("node",),
)
