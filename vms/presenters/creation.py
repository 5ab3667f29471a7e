"""The progress of a new machine, until it has a page of its own."""

from dataclasses import dataclass

from django.urls import reverse

from clusters.domain.items import Role
from clusters.domain.operations import OPEN, Status
from clusters.models import Cluster
from clusters.presenters.current_state import state_of
from clusters.presenters.details.places import selected
from clusters.presenters.operations.pane import Op, present_op
from clusters.presenters.words.names import names_of
from vms.domain.commands import CreateMachine


@dataclass(frozen=True, slots=True)
class CreationProgress:
    """The content of `vms/new/_creation.html`. At the end, `next_href` is the machine, or else the failed operation."""

    op: Op
    operation_href: str
    next_href: str


def present_creation(cluster: Cluster, key: str) -> CreationProgress | None:
    operation = cluster.operations.filter(key=key, action=CreateMachine.name).first() if key.isprintable() else None
    if operation is None:
        return None
    state = state_of(cluster)
    operation_href = selected("operations", cluster.slug, key)
    next_href = "" if operation.status in OPEN else operation_href
    if operation.status == Status.SUCCEEDED:
        # Windows chooses the id of the role.
        roles = (role for role in state.all(Role) if role.name == operation.command["machine"])
        next_href = next((reverse("role", args=[cluster.slug, role.id]) for role in roles), operation_href)
    return CreationProgress(present_op(operation, names_of(state), cluster.slug), operation_href, next_href)
