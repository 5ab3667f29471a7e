"""The fields of the faults of a simulated cluster."""

from datetime import datetime
from typing import Annotated

from pydantic import Field

from clusters.api.reading.fields import Identity
from clusters.api.reading.kinds import ObjectKind
from clusters.api.reading.references import References
from clusters.domain.items import ActiveFault


class FaultData(Identity):
    """A simulated fault that has not been repaired yet."""

    type: str
    target: Annotated[str | None, Field(description="The id of the affected object.")]
    since: datetime | None


def describe_fault(fault: ActiveFault, others: References) -> FaultData:
    return {
        "id": fault.id,
        "name": fault.name,
        "type": fault.type,
        "target": fault.target or None,
        "since": fault.since,
    }


FAULTS = ObjectKind(ActiveFault, "faults", "fault", FaultData, describe_fault, ("type",))
