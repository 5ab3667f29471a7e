"""Tells a program whether it may take a node out of service."""

from typing import Annotated

from django.http import HttpResponse
from django.utils import timezone
from pydantic import Field

from clustermgr.maintenance.domain.patching.repairs import departure_refusal
from clustermgr.maintenance.domain.patching.transient_refusals import is_transient
from clustermgr.maintenance.services import checks_for_programs
from clusters.api.caller import ApiRequest
from clusters.api.reading.finding import find
from clusters.api.reading.moments import moment_of
from clusters.api.routes import route
from clusters.api.schemas import MessageOut, Output, json_response, message_json
from clusters.api.verdict_values import VerdictValue, verdict_json
from clusters.domain.messages import say
from clusters.domain.pools.maintenance_mode import needs_maintenance_step
from clusters.domain.requests.scopes import Scope
from clusters.presenters.words.names import names_of


class PatchingCheck(Output):
    id: str
    name: str
    is_ready: Annotated[bool, Field(description="A patching run would drain and restart the node now.")]
    refusals: Annotated[list[MessageOut], Field(description="Why not.")]
    verdict: Annotated[VerdictValue, Field(description="Whether the drain and the restart of the node lose anything.")]
    ask_again: Annotated[
        bool,
        Field(
            description="Cluster-Aware Updating is being read, a volume is paused, or a role on the node is starting "
            "or stopping. Ask again in a second."
        ),
    ]
    waits_for_storage: Annotated[
        bool, Field(description="A run would wait: the volumes of Storage Spaces Direct are not known to be healthy.")
    ]
    needs_storage_maintenance: Annotated[
        bool, Field(description="Start storage maintenance mode before the restart, and end it afterwards.")
    ]


@route("GET", "clusters/{cluster}/patching-check/{node}", Scope.READ, response=PatchingCheck, tag="Patching")
def check_node_for_patching(request: ApiRequest, cluster: str, node: str) -> HttpResponse:
    """Make the checks of a patching run for one node.

    The cluster must keep its quorum without the node, other nodes must be able to take its roles, and Cluster-Aware
    Updating must not be in progress. Ask before the drain, and again before the restart.
    """
    found = request.caller.cluster(cluster)
    moment = moment_of(found)
    state = moment.snapshot.state
    checked = find(state, "node", node)
    names = names_of(state)
    verdict = checks_for_programs.verdicts(found, state, [checked.id], timezone.now())[checked.id]
    if moment.stale:
        reasons = [say("patching-without-current-data")]
    else:
        reasons = checks_for_programs.refusals(found, moment.snapshot, checked.id, verdict, timezone.now())
    refusals = [message_json(reason, names) for reason in reasons]
    return json_response(
        PatchingCheck(
            id=checked.id,
            name=checked.name,
            is_ready=not reasons,
            refusals=refusals,
            verdict=verdict_json(verdict, names),
            ask_again=any(is_transient(state, reason) for reason in reasons),
            waits_for_storage=bool(departure_refusal(state, checked.id)),
            needs_storage_maintenance=needs_maintenance_step(state),
        )
    )
