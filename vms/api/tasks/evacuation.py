"""The plan for the evacuation of a volume."""

from typing import Annotated

from django.http import HttpResponse
from ninja import Query
from pydantic import BaseModel, Field

from clusters.api.caller import ApiRequest
from clusters.api.reading.finding import find
from clusters.api.routes import route
from clusters.api.schemas import MessageOut, Output, json_response
from clusters.api.tasks.shared_fields import message_or_null
from clusters.domain.items import Disk
from clusters.domain.requests.scopes import Scope
from clusters.presenters.current_state import state_of
from clusters.presenters.words.names import names_of
from vms.domain.storage_plans import evacuation_plan, outside_moves
from vms.domain.volume_users import evacuation_warnings
from vms.services.disk_sizes import request_sizes


class EvacuationTarget(BaseModel):
    volume: str = Field("", max_length=255, description="Receives all disks. Without it: that with most free space.")


class EvacuationMove(Output):
    machine: str
    machine_name: str
    size_mb: Annotated[int | None, Field(description="The maximum size of the disks.")]
    used_mb: Annotated[int | None, Field(description="The size of their files. Null if it is not known exactly.")]
    target: Annotated[str | None, Field(description="Provisional while the size of a machine is null.")]
    target_name: str | None
    refusal: Annotated[MessageOut | None, Field(description="Why the machine would stay.")]


class EvacuationPlan(Output):
    moves: list[EvacuationMove]
    warnings: Annotated[list[MessageOut], Field(description="What else stays on the volume, or may stay.")]


@route("GET", "clusters/{cluster}/disks/{key:disk}/evacuation", Scope.READ, response=EvacuationPlan, tag="Capacity")
def get_evacuation_plan(request: ApiRequest, cluster: str, disk: str, query: Query[EvacuationTarget]) -> HttpResponse:
    """Show what the action evacuate-volume would move.

    A Windows cluster begins to read the sizes of the disks. Repeat the request if some are null.
    """
    stored = request.caller.cluster(cluster)
    state = state_of(stored)
    source = find(state, Disk.kind, disk)
    names = names_of(state)
    assert isinstance(source, Disk)
    request_sizes(stored, source)
    target = find(state, Disk.kind, query.volume, field="volume").id if query.volume else ""
    moves: list[EvacuationMove] = [
        {
            "machine": move.machine.id,
            "machine_name": move.machine.name,
            "size_mb": move.size.maximum_mb or None,
            "used_mb": move.size.used_mb if move.size.is_exact else None,
            "target": move.target or None,
            "target_name": names.get(move.target),
            "refusal": message_or_null(move.refusal, names),
        }
        for move in (*evacuation_plan(state, source.id, target), *outside_moves(state, source.id))
    ]
    found = (message_or_null(warning, names) for warning in evacuation_warnings(state, source.id))
    return json_response(EvacuationPlan(moves=moves, warnings=list(filter(None, found))))
