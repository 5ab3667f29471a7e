"""The fields of the witness."""

from typing import Annotated

from pydantic import Field

from clusters.api.reading.fields import Identity
from clusters.api.reading.kinds import ObjectKind
from clusters.api.reading.references import References
from clusters.domain.items import Disk, Witness
from clusters.domain.states import WitnessKind, WitnessState


class WitnessData(Identity):
    """The witness of the quorum. A cluster has at most one."""

    type: WitnessKind
    state: WitnessState
    vote: int
    disk: Annotated[str | None, Field(description="The id of the disk of a disk witness.")]
    disk_name: str | None


def describe_witness(witness: Witness, others: References) -> WitnessData:
    return {
        "id": witness.id,
        "name": witness.name,
        "type": witness.type,
        "state": witness.state,
        "vote": witness.vote,
        "disk": witness.disk or None,
        "disk_name": others.name(Disk, witness.disk),
    }


WITNESSES = ObjectKind(Witness, "witnesses", "witness", WitnessData, describe_witness)
