"""The checks that tell whether a node can be rebooted safely."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy
from django.utils.translation import ngettext

from clusters.domain.items import Disk, Node
from clusters.domain.pools.resilience import has_direct_storage
from clusters.domain.quorum import survives_without
from clusters.domain.states import DiskState, DiskUse, DrainState
from clusters.domain.values.node_states import IN_SERVICE
from clusters.domain.verdicts.age import OLD_DATA
from clusters.domain.verdicts.pools import NEEDS_MAINTENANCE_MODE
from clusters.domain.verdicts.verdict import Limit, Reason, Verdict
from clusters.models import Operation, Transition
from clusters.presenters.details.details import TabSubject
from clusters.presenters.forecasts.present_verdicts import verdict_on_restart
from clusters.presenters.lists.summary import shown_roles
from clusters.presenters.past_records import happened
from clusters.presenters.words.sentences import sentence, with_remedy
from clusters.presenters.words.states import StateMark

LABELS = {
    Limit.DATA: lazy("Current data"),
    Limit.QUORUM: lazy("Quorum"),
    Limit.STORAGE: lazy("Storage"),
    Limit.OTHER_MACHINES: lazy("Other machines"),
}
MAX_MOVED_DISKS = 20


@dataclass(frozen=True, slots=True)
class Check:
    """The result of one check. The node can be rebooted only if all are `ok`."""

    ok: bool
    mark: StateMark
    text: str


def checks(subject: TabSubject, node: Node, drained: Operation | None = None) -> tuple[Check, ...]:
    """Return all checks of a node. `drained` is the operation that drained it."""
    own = (*_node(node), *_roles(subject, node), *_disks(subject, node, drained))
    # The result is not shown before, and takes a while in a large cluster.
    is_shown = is_safe(own) or node.drain in (DrainState.DRAINED, DrainState.FAILED)
    return (*own, *_outage(subject, node, is_empty=is_safe(own))) if is_shown else own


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


def _outage(subject: TabSubject, node: Node, *, is_empty: bool) -> Iterator[Check]:
    """Yield what the analysis says about a restart. Unless the node is empty, its own checks have named the roles."""
    state = subject.state
    verdict = verdict_on_restart(subject.cluster, node.id)
    is_old = OLD_DATA.missing[0] in verdict.missing
    good = {} if is_old else {Limit.QUORUM: _spare_votes(subject, node)}
    if good and any(disk.use is DiskUse.SHARED_VOLUME for disk in state.all(Disk)) and not _has_lost_quorum(verdict):
        remarks = " ".join(
            sentence(remark, subject.names)
            for remark in verdict.remarks
            if "disk" in dict(remark.params) or remark.code == NEEDS_MAINTENANCE_MODE
        )
        good[Limit.STORAGE] = (remarks, "warn") if remarks else _volumes(subject)
    of_roles = {limit: lazy("Roles") for limit in Limit if is_empty and limit not in LABELS}
    for limit, label in (LABELS | of_roles).items():
        reasons, missing = (_texts(found, limit, subject) for found in (verdict.reasons, verdict.missing))
        if reasons or missing:
            yield _check(False, str(label), reasons or missing, "crit" if reasons else "unk")
        elif limit in good:
            yield _check(True, str(label), *good[limit])


def _has_lost_quorum(verdict: Verdict) -> bool:
    return any(reason.limit is Limit.QUORUM for reason in (*verdict.reasons, *verdict.missing))


def _texts(reasons: Iterable[Reason], limit: Limit, subject: TabSubject) -> str:
    return " ".join(with_remedy(reason.message, subject.names) for reason in reasons if reason.limit is limit)


def _spare_votes(subject: TabSubject, node: Node) -> tuple[str, str]:
    left = survives_without(subject.state, node.id)
    if not left:
        return _("While this node is away, the failure of another node stops the cluster."), "warn"
    text = ngettext(
        "While this node is away, the quorum survives %(count)s more failure.",
        "While this node is away, the quorum survives %(count)s more failures.",
        left,
    )
    return text % {"count": left}, ""


def _volumes(subject: TabSubject) -> tuple[str, str]:
    shared = (disk for disk in subject.state.all(Disk) if disk.use is DiskUse.SHARED_VOLUME)
    if abnormal := sorted(disk.name for disk in shared if disk.state is not DiskState.ONLINE):
        return _("Not in the normal state: %(disks)s.") % {"disks": ", ".join(abnormal)}, "warn"
    if has_direct_storage(subject.state):
        return _("The other nodes have current copies of each volume in use."), ""
    return _("The other nodes have a path to each shared volume in use."), ""
