"""Follows which role has an id, and announces when it has become that of another one."""

from collections.abc import Collection, Iterator, Mapping, Sequence
from dataclasses import dataclass, field
from datetime import datetime
from itertools import batched
from sys import maxsize

from django.db.models import Max, Q, Subquery
from django.db.models.functions import Coalesce
from django.dispatch import Signal

from clusters.domain.commands import RemoveRole
from clusters.domain.items import Resource, Role
from clusters.domain.keys import Key
from clusters.domain.observing import identities
from clusters.domain.observing.identities import IdentityVerdict, LastSeen
from clusters.domain.operations import Operation, Status
from clusters.domain.state import State
from clusters.domain.values.traits import Trait
from clusters.models import EndedRole, UnconfirmedRole

ROLES_PER_STATEMENT = 500

role_replaced = Signal()
"""Sent with `cluster_id`, `number` and `replacement`, in the transaction of that sequence number."""


@dataclass(frozen=True, slots=True)
class Replacement:
    """The id of a role is, or may be, no longer that of the role that it was up to the number `last_seq`."""

    role: str
    verdict: IdentityVerdict
    last_seq: int
    parts: Collection[Key]


@dataclass(frozen=True, slots=True)
class Findings:
    """What follows from an observation. `unconfirmed` has None for the roles that need no row any more."""

    replacements: Sequence[Replacement] = ()
    unconfirmed: Mapping[str, LastSeen | None] = field(default_factory=dict)

    @property
    def other_objects(self) -> set[Key]:
        """The objects that are certainly not those which had their keys before."""
        return {key for found in self.replacements if found.verdict is IdentityVerdict.ANOTHER for key in found.parts}


def examine(
    cluster_id: int, seq: int, old: State, new: State, roles: Collection[str], operations: Sequence[Operation]
) -> Findings:
    """Compare these roles in the stored state of that number and an observed one. `operations` are open, or end now."""
    deleted = set(_deleted(old, operations))
    if not roles and not deleted:
        return Findings()
    rows = UnconfirmedRole.objects.filter(cluster_id=cluster_id)
    rows = rows.filter(role__in=roles) if len(roles) <= ROLES_PER_STATEMENT else rows
    known = {row.role: LastSeen(row.identity, row.seq, row.was_missing) for row in rows}
    created = identities.created_by(operations)
    # Windows gives each role a new GUID, so a role that returns is the same.
    may_return = any(identities.has_trait(state, Trait.WINDOWS) for state in (old, new))
    replacements = [Replacement(role, IdentityVerdict.ANOTHER, seq + 1, _former_parts(role, old)) for role in deleted]
    unconfirmed: dict[str, LastSeen | None] = dict.fromkeys(deleted)
    for role in sorted(set(roles) - deleted):
        key = Key(Role.kind, role)
        if (role not in known and key not in old) or (may_return and key not in new):
            continue
        seen = known.get(role) or LastSeen(identities.identity_of(old, role), seq)
        verdict = identities.verdict(seen, old, new, role, created)
        if verdict in (IdentityVerdict.UNREAD, IdentityVerdict.DOUBTFUL):
            unconfirmed[role] = LastSeen(seen.identity, seen.seq, seen.was_missing or key not in new)
        elif role in known:
            unconfirmed[role] = None
        if verdict not in (IdentityVerdict.SAME, IdentityVerdict.UNREAD):
            replacements.append(Replacement(role, verdict, seen.seq, identities.parts_of(role, old, new)))
    return Findings(replacements, unconfirmed)


def _deleted(old: State, operations: Sequence[Operation]) -> Iterator[str]:
    """Yield the roles that the console has deleted. A machine outlives its role, and may get one again."""
    for command in (operation.command for operation in operations if operation.status is Status.SUCCEEDED):
        is_removal = isinstance(command, RemoveRole) and not identities.identity_of(old, command.role)
        if is_removal or command.name in identities.DELETIONS:
            yield command.subject.id


def _former_parts(role: str, old: State) -> set[Key]:
    """The role may have left the state before its deletion ended. On Pacemaker, its resource had the same id."""
    return identities.parts_of(role, old) | (set() if Key(Role.kind, role) in old else {Key(Resource.kind, role)})


def save(cluster_id: int, number: int, at: datetime, findings: Findings) -> None:
    """Store the findings, and end what referred to the former roles. The caller has locked the ledger."""
    rows = UnconfirmedRole.objects.filter(cluster_id=cluster_id)
    for roles in batched(findings.unconfirmed, ROLES_PER_STATEMENT, strict=False):
        rows.filter(role__in=roles).delete()
    UnconfirmedRole.objects.bulk_create(
        UnconfirmedRole(
            cluster_id=cluster_id, role=role, identity=seen.identity, seq=seen.seq, was_missing=seen.was_missing
        )
        for role, seen in findings.unconfirmed.items()
        if seen
    )
    for found in findings.replacements:
        if found.verdict is IdentityVerdict.ANOTHER:
            EndedRole.objects.create(cluster_id=cluster_id, role=found.role, seq=found.last_seq, at=at)
        role_replaced.send(EndedRole, cluster_id=cluster_id, number=number, replacement=found)


def ended_between(cluster_id: int, first: int, last: int) -> dict[str, int]:
    """Return the roles whose id belongs to another one, or to none, at the later number; each with its last number."""
    rows = EndedRole.objects.filter(cluster_id=cluster_id, seq__gte=first, seq__lt=last)
    return dict(rows.values_list("role").annotate(last=Max("seq")))


def lifetime(cluster_id: int, role: str, seq: int) -> range:
    """Return the numbers whose records with this id belong to the role that had it at this number."""
    ends = list(EndedRole.objects.filter(cluster_id=cluster_id, role=role).values_list("seq", flat=True))
    first = max((end for end in ends if end < seq), default=-1)
    return range(first + 1, min((end + 1 for end in ends if end >= seq), default=maxsize))


def times_of_ends(cluster_id: int, roles: Collection[str]) -> dict[str, datetime]:
    """Return in cluster time when these ids last ceased to be those of a role."""
    rows = EndedRole.objects.filter(cluster_id=cluster_id)
    rows = rows.filter(role__in=roles) if len(roles) <= ROLES_PER_STATEMENT else rows
    return dict(rows.values_list("role").annotate(last=Max("at")))


def since_beginning(cluster_id: int, key: Key, until: int | None = None) -> Q:
    """Return the condition that leaves out the records of earlier roles with this id, now or at the number `until`."""
    if key.kind != Role.kind:
        return Q()
    ends = EndedRole.objects.filter(Q() if until is None else Q(seq__lt=until), cluster_id=cluster_id, role=key.id)
    return Q(seq__gt=Coalesce(Subquery(ends.order_by("-seq").values("seq")[:1]), -1))
