"""Reads and writes the kept tags of a cluster. Only its controller does so."""

from collections.abc import Mapping
from dataclasses import dataclass

from django.db import transaction

from clusters.domain.commands import Command
from clusters.domain.operations import OPEN, Status
from clusters.domain.state import State
from clusters.ledger import ledger, snapshots
from clusters.models import Operation
from vms.domain.commands import SetMachine
from vms.domain.identities import identity_of
from vms.domain.setting_specs import READERS
from vms.models import KeptTags
from vms.services.tags.overlay import TagsByMachine


@dataclass(frozen=True, slots=True)
class TagChange:
    uuid: str  # "" if it is unknown
    tags: tuple[str, ...]
    is_all: bool  # the command changes nothing else


def change_in(command: Command, state: State) -> TagChange | None:
    """Return which tags the command sets, if any."""
    if not isinstance(command, SetMachine) or (text := dict(command.values).get("tags")) is None:
        return None
    try:
        return TagChange(identity_of(state, command.role), READERS["tags"](text), command.changes_only_tags)
    except ValueError:  # the backend refuses it
        return None


def kept_tags(cluster_id: int, reported_id: str) -> TagsByMachine:
    """Return the tags by UUID. Those that were set while the connection led to another cluster do not count."""
    rows = KeptTags.objects.filter(cluster_id=cluster_id).values_list("reported_id", "uuid", "tags")
    # The last stored state may still have them, so they are named as empty.
    foreign: TagsByMachine = {uuid: () for _of, uuid, _tags in rows if reported_id}
    return {**foreign, **{uuid: tuple(tags) for of, uuid, tags in rows if of == reported_id}}


@transaction.atomic
def adopt(cluster_id: int, reported_id: str) -> None:
    """Bind the tags that were set before the cluster had reported its id."""
    rows = KeptTags.objects.filter(cluster_id=cluster_id)
    unbound = rows.filter(reported_id="")
    rows.filter(reported_id=reported_id, uuid__in=unbound.values("uuid")).delete()
    unbound.update(reported_id=reported_id)


def interrupted_changes(cluster_id: int) -> dict[str, TagChange]:
    """Return the changes that an earlier controller has begun, by the key of their operation."""
    begun = [one for one in ledger.open_operations(cluster_id) if one.status is not Status.QUEUED]
    state = snapshots.current(cluster_id).state if begun else State()
    return {one.key: change for one in begun if (change := change_in(one.command, state))}


def open_keys(cluster_id: int) -> set[str]:
    """Return the keys of the operations that have not ended."""
    return set(Operation.objects.filter(cluster_id=cluster_id, status__in=list(OPEN)).values_list("key", flat=True))


@transaction.atomic
def save(cluster_id: int, reported_id: str, changes: Mapping[str, TagChange], *, is_in_cluster: bool) -> None:
    """Store the changes whose operations are still open. Tags that the cluster now has itself are no longer kept."""
    tags = {changes[key].uuid: changes[key].tags for key in changes.keys() & open_keys(cluster_id)}
    KeptTags.objects.filter(cluster_id=cluster_id, reported_id=reported_id, uuid__in=tags).delete()
    if not is_in_cluster:
        rows = (
            KeptTags(cluster_id=cluster_id, reported_id=reported_id, uuid=uuid, tags=list(tags[uuid]))
            for uuid in tags
            if uuid
        )
        KeptTags.objects.bulk_create(rows)
