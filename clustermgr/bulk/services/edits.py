"""Stores the preview of a bulk edit, and what users then decide about it."""

from collections import Counter
from collections.abc import Collection, Mapping, Sequence
from copy import copy
from dataclasses import dataclass, field, replace
from datetime import datetime, timedelta
from typing import Any
from uuid import uuid4

from django.db import transaction
from django.db.models import Q, QuerySet
from django.utils import timezone

from clustermgr.bulk.domain.lines import CONFLICT, EditSource, Line, line_json, message_json, read_line
from clustermgr.bulk.domain.outcomes import (
    MAY_HAVE_CHANGED,
    OPEN_STAGES,
    SUCCESSES,
    LineOutcome,
    Stage,
    first_outcome,
    outcome_json,
    read_outcome,
    retryable_stages,
)
from clustermgr.bulk.domain.planning import Selected, selected_json
from clustermgr.bulk.domain.wishes import How, Wish
from clustermgr.bulk.models import BulkEdit
from clustermgr.bulk.services.checks import Checks
from clusters.access import permissions
from clusters.access.permissions import User
from clusters.audit import origin
from clusters.audit.recording import record
from clusters.domain import codec
from clusters.domain.audit.events import AuditEvent
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.values.impact import NO_HARM, Impact, impact_json
from clusters.domain.verdicts.verdict import Limit
from clusters.ledger import snapshots
from clusters.models import Cluster
from clusters.operations import approvals
from clusters.operations.availability import unavailable_reason
from vms.domain.windows.windows_settings import is_real_windows

PREVIEWS_KEPT = timedelta(days=1)

Selection = Mapping[Cluster, Sequence[Selected]]


@dataclass(frozen=True, kw_only=True)
class Plan:
    """What all parts of an edit have in common. `BulkEdit` explains the fields."""

    kind: str
    origin: EditSource
    action: str = ""
    answers: Mapping[str, str] = field(default_factory=dict)
    wishes: Sequence[Wish] = ()
    source: str = ""
    remarks: Sequence[str] = ()
    notices: Mapping[Cluster, Collection[Message]] = field(default_factory=dict)
    list_query: str = ""
    key: str = field(default_factory=lambda: uuid4().hex)
    batch: str = ""


def preview(user: User, plan: Plan, selection: Selection) -> list[BulkEdit]:
    """Store what each role would get. Nothing is sent to a cluster. If the edit exists, it stays as it is."""
    parts = _planned_parts(user, plan, selection)
    _store(parts)
    return parts


def replace_preview(user: User, plan: Plan, selection: Selection) -> None:
    """Store the preview instead of an earlier one with its key, whose source it keeps. A confirmed edit stays."""
    earlier = BulkEdit.objects.filter(key=plan.key)
    source = plan.source or earlier.values_list("source", flat=True).first() or ""
    parts = _planned_parts(user, replace(plan, source=source), selection)
    with transaction.atomic():
        earlier.filter(confirmed_at=None, requested_by=user.pk).delete()
        if not earlier.exists():
            _store(parts)


def _planned_parts(user: User, plan: Plan, selection: Selection) -> list[BulkEdit]:
    now, audience = timezone.now(), permissions.audience(user)
    parts = []
    for cluster, selected in selection.items():
        checks = Checks(cluster, snapshots.current(cluster.pk).state, audience, plan.action, plan.answers)
        lines = checks.lines(selected)
        part = BulkEdit(
            key=plan.key, cluster=cluster, batch=plan.batch or plan.key, kind=plan.kind, action=plan.action,
            answers=dict(plan.answers), wishes=[[one.setting, one.how.value, one.text] for one in plan.wishes],
            origin=plan.origin.value, source=plan.source[:255], remarks=list(plan.remarks),
            notices=[message_json(notice) for notice in plan.notices.get(cluster, ())], list_query=plan.list_query,
            requested_by_id=user.pk, requested_by_name=user.get_username(), created_at=now, idle_since=now,
            **line_fields(lines),
        )  # fmt: skip
        # Windows announces no change of these settings, so `reading` asks for them.
        if (
            is_real_windows(checks.values.state)
            and audience.has_actions(cluster.pk)
            and not unavailable_reason(cluster)
        ):
            part.unread = sum(bool(one.wishes) for one in selected)
            part.selection = list(map(selected_json, selected)) if part.unread else []
        parts.append(part)
    return parts


def preview_without_conflicts(user: User, parts: Sequence[BulkEdit]) -> str:
    """Store another preview, in which the values of the file count for all conflicts. Return its key."""
    key = uuid4().hex
    copies = list(map(copy, parts))
    for part in copies:
        lines = [replace(one, refusal=NOTHING) if one.refusal.code == CONFLICT else one for one in lines_of(part)]
        fields = {"pk": None, "key": key, "batch": key, **line_fields(checks_for(user, part).checked(lines))}
        for name, value in fields.items():
            setattr(part, name, value)
    _store(copies)
    return key


def checks_for(user: User, part: BulkEdit) -> Checks:
    state = snapshots.current(part.cluster_id).state
    return Checks(part.cluster, state, permissions.audience(user), part.action, part.answers)


@transaction.atomic
def _store(parts: Sequence[BulkEdit]) -> None:
    BulkEdit.objects.filter(confirmed_at=None, created_at__lt=timezone.now() - PREVIEWS_KEPT).delete()
    BulkEdit.objects.bulk_create(parts, ignore_conflicts=True)


def visible(user: User) -> QuerySet[BulkEdit]:
    """Return the parts in clusters that the user may read. A preview belongs to its author."""
    reads = permissions.audience(user).reads
    rows = BulkEdit.objects.filter(confirmed_at__isnull=False) | BulkEdit.objects.filter(requested_by=user.pk)
    return (rows if reads is None else rows.filter(cluster__in=reads)).select_related("cluster")


def parts_of(user: User, key: str) -> list[BulkEdit]:
    return list(visible(user).filter(key=key).order_by("cluster__name", "pk"))


def lines_of(part: BulkEdit) -> list[Line]:
    return list(map(read_line, part.lines))


def outcomes_of(part: BulkEdit) -> list[LineOutcome]:
    return list(map(read_outcome, part.outcomes))


def wishes_of(part: BulkEdit) -> list[Wish]:
    return [Wish(setting, How(how), text) for setting, how, text in part.wishes]


def line_fields(lines: Sequence[Line]) -> dict[str, Any]:
    return {"lines": list(map(line_json, lines)), **outcome_fields(list(map(first_outcome, lines)))}


def outcome_fields(outcomes: Sequence[LineOutcome]) -> dict[str, Any]:
    counts = Counter(outcome.stage.value for outcome in outcomes)
    return {"outcomes": list(map(outcome_json, outcomes)), "counts": dict(counts)}


@transaction.atomic
def confirm(
    parts: Sequence[BulkEdit], reason: str, shown: Mapping[int, Impact], limits: Mapping[int, Sequence[Limit]]
) -> None:
    """Let the worker send the lines. Both mappings are by the id of the cluster. A repetition changes nothing."""
    now = timezone.now()
    for part in parts:
        BulkEdit.objects.filter(pk=part.pk, confirmed_at=None).update(
            confirmed_at=now, seen_at=now, idle_since=None, reason=reason[:500], address=origin.current().address,
            impact=impact_json(shown.get(part.cluster_id, NO_HARM)), unread=0, selection=[],
            accepted_limits=limits[part.cluster_id],
        )  # fmt: skip


def may_stop(user: User, part: BulkEdit) -> bool:
    return part.requested_by_id == user.pk or permissions.audience(user).may_operate(part.cluster_id)


@transaction.atomic
def stop(parts: Sequence[BulkEdit], user: User) -> None:
    """Send no further line, withdraw the approval request, and let the worker cancel what waits. Raises Denied."""
    if not (own := [part for part in parts if may_stop(user, part)]):
        permissions.require_operator(user, parts[0].cluster)
    reason = codec.encode(say("bulk-stopped", user=user.get_username()))
    for part in own:
        withdraw_request(part, user)
        row = BulkEdit.objects.filter(pk=part.pk, idle_since=None, stopped_by=None)
        if row.update(stopped_by=user.pk, stop_reason=reason):
            record(AuditEvent.RUN_DECIDED, user, f"bulk edit {part.key}", part.cluster, decision="cancel")


def withdraw_request(part: BulkEdit, user: User) -> None:
    """Withdraw its approval request. The batch also finds one that the worker has stored, but not linked yet."""
    own = Q(pk=part.approval_id) | Q(content__batch=part.batch)
    for approval in approvals.waiting(timezone.now()).filter(own, cluster=part.cluster_id):
        approvals.withdraw(approval, user, "the bulk edit was stopped")


def first_of_same(part: BulkEdit) -> str:
    """Return the key of the earlier request for approval that had the same changes; "" if the part has its own."""
    tokens = part.approval.content.get("tokens", ()) if part.approval else ()
    key = tokens[0].partition("-")[0] if tokens else ""
    return "" if key == part.key else key


def to_try_again(part: BulkEdit) -> list[Selected]:
    """Return the roles that did not get all their changes, with the same values."""
    stages = retryable_stages(has_settings=not part.action)
    return [
        Selected(
            line.role, line.name, [Wish(name, How.SET, after, before) for name, before, after in line.changes], line
        )
        for line, outcome in zip(lines_of(part), outcomes_of(part), strict=True)
        if outcome.stage in stages
    ]


def to_undo(part: BulkEdit) -> list[Selected]:
    """Return the roles that may have changed, each with its own earlier values, as far as these were known."""
    selection = []
    for line, outcome in zip(lines_of(part), outcomes_of(part), strict=True):
        wishes = [Wish(name, How.SET, before, after) for name, before, after in line.changes if before is not None]
        if wishes and outcome.stage in MAY_HAVE_CHANGED:
            selection.append(Selected(line.role, line.name, wishes, line))
    return selection


def undos_of(part: BulkEdit) -> list[BulkEdit]:
    """Return the confirmed edits that undo this part, oldest first."""
    rows = BulkEdit.objects.filter(cluster=part.cluster_id, origin=EditSource.UNDO, source=part.key)
    return list(rows.filter(confirmed_at__isnull=False).order_by("confirmed_at"))


def is_undone(part: BulkEdit, undos: Sequence[BulkEdit]) -> bool:
    """Return whether these edits have restored, or are restoring, all roles that the part may have changed."""
    if not undos:
        return False
    restoring = SUCCESSES | OPEN_STAGES | {Stage.UNCHANGED}
    restored = {
        line.role
        for undo in undos
        for line, outcome in zip(lines_of(undo), outcomes_of(undo), strict=True)
        if outcome.stage in restoring
    }
    return all(selected.role in restored for selected in to_undo(part))


def old_edits(cluster_id: int, before: datetime) -> QuerySet[BulkEdit]:
    return BulkEdit.objects.filter(cluster_id=cluster_id, idle_since__lt=before)
