"""The checks that tell whether a node can be rebooted safely."""

from collections.abc import Iterator
from dataclasses import dataclass

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clusters.domain.items import Disk, Node, VolumeAccess
from clusters.domain.quorum import survives_without
from clusters.domain.states import AccessState, DiskState, DiskUse
from clusters.domain.values.node_states import IN_SERVICE
from clusters.models import Operation, Transition
from clusters.presenters.details.details import TabSubject
from clusters.presenters.lists.summary import shown_roles
from clusters.presenters.past_records import happened
from clusters.presenters.words.states import StateMark

REACHED = frozenset({AccessState.DIRECT, AccessState.FILE_SYSTEM_REDIRECTED, AccessState.BLOCK_REDIRECTED})
MAX_MOVED_DISKS = 20


@dataclass(frozen=True, slots=True)
class Check:
    """The result of one check. The node can be rebooted only if all are `ok`."""

    ok: bool
    mark: StateMark
    text: str


def checks(subject: TabSubject, node: Node, drained: Operation | None = None) -> tuple[Check, ...]:
    """Return all checks of a node. `drained` is the operation that drained it."""
    return (
        *_node(node),
        *_roles(subject, node),
        *_disks(subject, node, drained),
        *_quorum(subject, node),
        *_storage(subject),
    )


def is_safe(results: tuple[Check, ...]) -> bool:
    """Return whether all checks passed."""
    return all(check.ok for check in results)


def _check(ok: bool, label: str, text: str, tone: str = "") -> Check:
    tone = tone or ("good" if ok else "warn")
    return Check(ok, StateMark("unknown" if tone == "unk" else tone, tone, label), text)


def _node(node: Node) -> Iterator[Check]:
    accepts_no_roles = node.paused and node.state in IN_SERVICE
    yield _check(
        accepts_no_roles,
        _("Node"),
        _("Paused. The node accepts no roles, even after a reboot.") if accepts_no_roles else _("Not paused."),
    )


def _roles(subject: TabSubject, node: Node) -> Iterator[Check]:
    roles = shown_roles(subject.state)
    here = sum(role.owner == node.id for role in roles)
    coming = sum(role.target == node.id and role.owner != node.id for role in roles)
    text = ngettext("%(count)s role on this node", "%(count)s roles on this node", here) % {"count": here}
    yield _check(not here and not coming, _("Roles"), _("%(here)s, %(coming)s moving to this node.") % {
        "here": text, "coming": coming,
    })  # fmt: skip


def _disks(subject: TabSubject, node: Node, drained: Operation | None) -> Iterator[Check]:
    if not subject.state.all(Disk):
        return
    if owned := disks_of(subject, node):
        yield _check(False, _("Disks"), _("The node still owns %(disks)s.") % {"disks": owned})
        return
    moved = ", ".join(_moved_disks(subject, node, drained))
    yield _check(True, _("Disks"), _(
        "No disks are left on this node. Moved: %(disks)s."
    ) % {"disks": moved} if moved else _(
        "No disks or shared volumes belong to this node."
    ))  # fmt: skip


def disks_of(subject: TabSubject, node: Node) -> str:
    """Return the names of the disks that the node still owns."""
    return ", ".join(sorted(disk.name for disk in subject.state.all(Disk) if disk.owner == node.id))


def _moved_disks(subject: TabSubject, node: Node, drained: Operation | None) -> Iterator[str]:
    """Yield the disks that moved away since the drain was requested, with their new owner nodes."""
    if drained is None:
        return
    left = Transition.objects.filter(
        happened(subject.cluster), cluster=subject.cluster, kind=Disk.kind, what="owner", before=node.id
    )
    for key in left.filter(recorded_at__gte=drained.requested_at).values_list("key", flat=True)[:MAX_MOVED_DISKS]:
        if disk := subject.state.find(Disk, key):
            yield f"{disk.name} → {subject.names.get(disk.owner, disk.owner)}"


def _quorum(subject: TabSubject, node: Node) -> Iterator[Check]:
    if subject.state.cluster.has_quorum is not True:
        yield _check(False, _("Quorum"), _("The cluster does not report that it has quorum."), "unk")
        return
    left = survives_without(subject.state, node.id)
    if left is None:
        yield _check(False, _("Quorum"), _("The cluster stops without this node."), "crit")
        return
    text = ngettext(
        "While this node is away, the cluster can lose %(count)s more node.",
        "While this node is away, the cluster can lose %(count)s more nodes.",
        left,
    )
    last_node = _("While this node is away, the failure of another node stops the cluster.")
    yield _check(True, _("Quorum"), text % {"count": left} if left else last_node, "" if left else "warn")


def _storage(subject: TabSubject) -> Iterator[Check]:
    """Check whether the other nodes can access all shared volumes."""
    shared = [disk for disk in subject.state.all(Disk) if disk.use == DiskUse.SHARED_VOLUME]
    if not shared:
        return
    reached = _reached_by_others(subject)
    paused = {access.disk for access in subject.state.all(VolumeAccess) if access.state == AccessState.PAUSED}
    # That of a volume that a user has taken offline says nothing about its paths.
    unreachable = [disk for disk in shared if reached.get(disk.id) is False and disk.state != DiskState.OFFLINE]
    if unreachable:
        named = {"disks": ", ".join(sorted(disk.name for disk in unreachable))}
        # This lasts about two seconds while a volume gets another coordinator.
        if all(disk.id in paused for disk in unreachable):
            yield _check(False, _("Storage"), _("Access to %(disks)s is paused.") % named)
        else:
            yield _check(False, _("Storage"), _("No other node can access %(disks)s.") % named, "crit")
        return
    abnormal = sorted(disk.name for disk in shared if disk.state != DiskState.ONLINE)
    text = _("The other nodes can access all shared volumes.")
    if abnormal:
        text = _("Not in the normal state: %(disks)s.") % {"disks": ", ".join(abnormal)}
    yield _check(True, _("Storage"), text, "warn" if abnormal else "")


def _reached_by_others(subject: TabSubject) -> dict[str, bool]:
    """Return by shared volume whether another node in service can access it, if that is known."""
    up = {node.id for node in subject.state.nodes() if node.state in IN_SERVICE and node.id != subject.id}
    reached: dict[str, bool] = {}
    for access in subject.state.all(VolumeAccess):
        reached[access.disk] = reached.get(access.disk, False) or (access.node in up and access.state in REACHED)
    return reached
