"""Collects the findings that a user may see, and what could not be examined."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass, field
from datetime import datetime

from django.utils import timezone

from clustermgr.housekeeping.domain import checkpoints, files, machines
from clustermgr.housekeeping.domain.files import CheckedFiles
from clustermgr.housekeeping.domain.findings import FindingKind, Waste
from clustermgr.housekeeping.models import KeptFinding
from clustermgr.housekeeping.services import file_checks
from clusters.access import permissions, selectors
from clusters.access.permissions import User
from clusters.domain.actions.definition import Tier
from clusters.domain.actions.permits import LimitKind, Rights
from clusters.domain.items import Role
from clusters.domain.keys import Key
from clusters.domain.messages import Message, say
from clusters.domain.values.highest_use import MeasuredWeek
from clusters.domain.values.traits import Trait
from clusters.ledger.readings.weeks import last_weeks
from clusters.models import Cluster
from clusters.models.cluster import all_clusters
from clusters.presenters.current_state import load_states_once, state_of
from clusters.presenters.lists.summary import summarize
from vms.domain.items import VirtualMachine


@dataclass(slots=True)
class Found:
    """A finding in its cluster. `kept` is set while it is kept on purpose."""

    cluster: Cluster
    waste: Waste
    kept: KeptFinding | None = None


@dataclass(frozen=True, slots=True)
class Survey:
    """The findings, the largest first, and what they do not include. Of the `incomplete` kinds there may be more."""

    found: list[Found] = field(default_factory=list)
    gaps: list[tuple[Cluster, Message]] = field(default_factory=list)
    incomplete: set[FindingKind] = field(default_factory=set)


def survey_for(user: User, slug: str = "") -> Survey:
    """Examine all clusters that the user may read, or one of them. Copies are left out."""
    readable = selectors.clusters(permissions.audience(user)).order_by("name", "pk")
    clusters = all_clusters(load_states_once(readable.filter(slug=slug) if slug else readable))
    # A token that only reads has no limits of its own, and must not list more than its owner sees.
    token = permissions.token_of(user)
    audience = permissions.audience(token.owner if token else user)
    now = timezone.now()
    ids = [cluster.pk for cluster in clusters]
    weeks = last_weeks(ids, now)
    checks = file_checks.last_checks(ids)
    survey = Survey()
    for cluster in clusters:
        wastes, gaps = _examine(cluster, audience.rights(cluster.pk), weeks[cluster.pk], checks.get(cluster.pk), now)
        survey.found.extend(Found(cluster, waste) for waste in wastes)
        survey.gaps.extend((cluster, gap) for found in gaps.values() for gap in found)
        survey.incomplete.update(kind for kinds, found in gaps.items() if found for kind in kinds)
    _mark_kept(survey.found, KeptFinding.objects.filter(cluster_id__in=ids, until__gte=now.date()))
    survey.found.sort(key=lambda found: (-(found.waste.frees_mb or 0), found.waste.name))
    return survey


def finding_for(user: User, slug: str, finding: str) -> Found | None:
    """Return the finding of a cluster with this id, if the user sees it."""
    return next((found for found in survey_for(user, slug).found if found.waste.id == finding), None)


def matching(findings: Sequence[Found], text: str) -> Sequence[Found]:
    """Return the findings that have each word in their name, path, cluster or tags."""
    words = text.casefold().split()
    return [found for found in findings if _has_words(found, words)] if words else findings


def _has_words(found: Found, words: Iterable[str]) -> bool:
    role = state_of(found.cluster).find(Role, found.waste.role)
    text = " ".join((found.waste.name, found.waste.path, found.cluster.name, *(role.tags if role else ()))).casefold()
    return all(word in text for word in words)


def _mark_kept(findings: Iterable[Found], rows: Iterable[KeptFinding]) -> None:
    if kept := {(row.cluster_id, row.finding): row for row in rows}:
        for found in findings:
            found.kept = kept.get((found.cluster.pk, found.waste.id))


def _examine(
    cluster: Cluster, rights: Rights, week: MeasuredWeek, checked: CheckedFiles | None, now: datetime
) -> tuple[list[Waste], dict[tuple[FindingKind, ...], Sequence[Message]]]:
    """Return the findings, and the gaps by the kinds of findings that they may hide."""
    contact = summarize(cluster).contact
    if contact.old or contact.cluster_at is None:
        return [], {tuple(FindingKind): [say("housekeeping-no-response")]}
    at = contact.cluster_at + (now - (contact.wall_at or now))  # the last change can be days ago
    state = state_of(cluster)
    own = state.all(VirtualMachine)
    if isinstance(rights, Tier) or any(permit.limit.kind is LimitKind.CLUSTER for permit in rights):
        wastes, gaps = _examine_files(cluster, checked, now)
    else:
        own = tuple(vm for vm in own if any(permit.covers(state, Key(Role.kind, vm.id)) for permit in rights))
        wastes, gaps = [], [say("housekeeping-limited")]
    of_checkpoints = *checkpoints.old_checkpoints(state, own, at), *checkpoints.unmerged_files(own, at)
    return (
        [*wastes, *of_checkpoints, *machines.machine_findings(state, own, week, at)],
        {
            (FindingKind.UNUSED_FILE,): gaps,
            (): [say("housekeeping-loose-checkpoint-files")] if Trait.WINDOWS in state.cluster.traits else [],
            (FindingKind.OLD_CHECKPOINT, FindingKind.UNMERGED_DISK): [*checkpoints.checkpoint_gaps(own)],
            tuple(kind for kind in FindingKind if not kind.is_about_disks): [*machines.machine_gaps(own, week, at)],
            (FindingKind.IDLE,): [*machines.idleness_gaps(own, week, at)],
        },
    )


def _examine_files(cluster: Cluster, checked: CheckedFiles | None, now: datetime) -> tuple[list[Waste], list[Message]]:
    state = state_of(cluster)
    if not file_checks.lists_files(cluster):
        return [], [say("housekeeping-files-need-actions")]
    if Trait.SIMULATED in state.cluster.traits:
        checked = files.simulated_check(state, now)
    return list(files.file_findings(state, checked, now)), list(files.file_gaps(state, checked, now))
