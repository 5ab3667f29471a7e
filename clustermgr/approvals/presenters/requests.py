"""The content of the page Requests, and the count in the top bar."""

from dataclasses import dataclass
from datetime import datetime
from hashlib import sha256

from django.contrib.auth.models import User
from django.db.models import Q, QuerySet
from django.urls import reverse
from django.utils.translation import gettext as _

from clustermgr.approvals.services import contents, deciders, deciding, levels
from clustermgr.approvals.services.details import Details, present_details, stored_details
from clustermgr.approvals.words.titles import LEVELS, MAX_NAMES, outcome_mark, title_of
from clusters.access import permissions, selectors
from clusters.access.permissions import Audience
from clusters.domain.actions.definition import Risk
from clusters.domain.requests.approvals import LIFETIME, ApprovalLevel, Outcome, Topic, highest, outcome_at
from clusters.models import Approval, ApprovalRule, Cluster
from clusters.operations import approvals
from clusters.presenters.current_state import state_of
from clusters.presenters.words.names import names_of
from clusters.presenters.words.requesters import with_token
from clusters.presenters.words.sentences import sentence
from clusters.presenters.words.states import StateMark

MAX_WAITING = MAX_DECIDED = 50


@dataclass(frozen=True, slots=True)
class Card:
    """A waiting request, as one user sees it."""

    key: str
    title: str
    cluster: str
    requester: str
    at: datetime
    expires_at: datetime
    reason: str
    names: tuple[str, ...]  # if the title does not have all
    details: Details
    left_out: tuple[tuple[str, str], ...]
    destroys: bool
    obstacle: str  # why it cannot be carried out now
    denial: str  # why this user may not decide
    is_own: bool
    may_skip: bool
    has_decider: bool


@dataclass(frozen=True, slots=True)
class Decided:
    """A request that has ended. `href` leads to what it has started."""

    key: str
    title: str
    cluster: str
    requester: str
    mark: StateMark
    answer: str
    at: datetime
    href: str
    left_out: tuple[tuple[str, str], ...]
    is_new: bool  # for its requester
    details: Details


@dataclass(frozen=True, slots=True)
class LevelLine:
    """A cluster with its level. `lacks_people`: requests of its only operator cannot be approved."""

    slug: str
    name: str
    level: str
    lacks_people: bool


@dataclass(frozen=True, slots=True)
class Requests:
    """The content of `approvals/_requests.html`."""

    waiting: tuple[Card, ...]
    more: int
    decided: tuple[Decided, ...]
    levels: tuple[LevelLine, ...]
    general_level: str

    @property
    def version(self) -> str:
        """A text that changes with the content."""
        return sha256(repr(self).encode()).hexdigest()[:16]


def present_requests(user: User, now: datetime) -> Requests:
    """Return the requests that the user may see. Those that have waited longest are first."""
    audience = permissions.audience(user)
    rows = deciders.visible(user, audience)
    is_open = Q(pk__in=approvals.waiting(now))
    waiting = rows.filter(is_open).order_by("pk")
    cards = tuple(present_card(approval, user, audience, now) for approval in waiting[:MAX_WAITING])
    decided = [_decided(approval, user, now) for approval in rows.exclude(is_open)[:MAX_DECIDED]]
    decided.sort(key=lambda line: line.at, reverse=True)
    rules = dict(ApprovalRule.objects.values_list("cluster", "level"))
    clusters = selectors.clusters(audience).order_by("name", "pk")
    general = approvals.general_level()
    lines = tuple(
        _level_line(cluster, ApprovalLevel(rules.get(cluster.pk, ApprovalLevel.OFF)), general) for cluster in clusters
    )
    return Requests(cards, waiting.count() - len(cards), tuple(decided), lines, str(LEVELS[general][0]))


def present_card(approval: Approval, user: User, audience: Audience, now: datetime) -> Card:
    """Return a waiting request. Everything is checked against the present state of its cluster."""
    assert approval.cluster
    state = state_of(approval.cluster)
    is_own = bool(deciders.as_requester(user, approval))
    names = names_of(state)
    is_requester = user.pk == approval.requested_by_id
    return Card(
        key=approval.key,
        title=title_of(approval),
        cluster=approval.cluster.name,
        requester=with_token(approval.requested_by_name, approval.token_name),
        at=approval.requested_at,
        expires_at=approval.requested_at + LIFETIME,
        reason=approval.reason,
        names=tuple(approval.names) if len(approval.names) > MAX_NAMES else (),
        details=present_details(approval, approval.cluster, state),
        left_out=tuple((name, sentence(why, names)) for name, why in contents.left_out(approval)),
        destroys=approval.risk == Risk.DESTROYS,
        obstacle=sentence(deciding.obstacle(approval, now), names),
        denial=_("This is your request. A second person must approve it.")
        if is_requester
        else sentence(deciders.refusal(user, audience, approval), names),
        is_own=is_own,
        may_skip=not deciding.denial(approval, Outcome.SKIPPED, user),
        has_decider=not is_own or deciders.has_decider(approval),
    )


def count_for(user: User, now: datetime) -> tuple[int, int]:
    """Return how many requests the user can decide, and how many outcomes of own requests the user has not seen."""
    audience = permissions.audience(user)
    waiting = deciders.visible(user, audience).filter(pk__in=approvals.waiting(now)).exclude(requested_by=user)
    return sum(not deciders.refusal(user, audience, approval) for approval in waiting), _unseen(user, now).count()


def mark_seen(user: User, now: datetime) -> None:
    """Remember that the user has seen the outcomes of the own requests."""
    if keys := list(_unseen(user, now).values_list("pk", flat=True)):
        Approval.objects.filter(pk__in=keys).update(is_seen=True)


def _unseen(user: User, now: datetime) -> QuerySet[Approval]:
    """Scripts get the outcome through the API, so their requests do not count."""
    own = Approval.objects.filter(requested_by=user, is_seen=False, token_name="")
    return own.exclude(pk__in=approvals.waiting(now))


def _decided(approval: Approval, user: User, now: datetime) -> Decided:
    outcome = present_outcome(approval, now)
    return Decided(
        key=approval.key,
        title=title_of(approval),
        cluster=approval.cluster_name,
        requester=with_token(approval.requested_by_name, approval.token_name),
        mark=outcome_mark(approval, outcome),
        answer=approval.answer,
        at=approval.decided_at or approval.requested_at + LIFETIME,
        href=_result_href(approval) if outcome in (Outcome.APPROVED, Outcome.SKIPPED) else "",
        left_out=tuple((name, sentence(why)) for name, why in approval.result.get("left_out", ())),
        is_new=approval.requested_by_id == user.pk and not approval.is_seen,
        details=stored_details(approval),
    )


def present_outcome(approval: Approval, now: datetime) -> Outcome:
    """Return the outcome at this time. Waiting requests expire when their cluster is removed."""
    outcome = outcome_at(approval.outcome, approval.requested_at, now)
    return Outcome.EXPIRED if outcome is Outcome.WAITING and approval.cluster_id is None else outcome


def _result_href(approval: Approval) -> str:
    if approval.cluster is None:
        return ""
    slug = approval.cluster.slug
    if approval.topic == Topic.PATCHING_SCHEDULE:
        return reverse("patching", args=[slug])
    if "run" in approval.result:
        page = "patching-run" if approval.topic == Topic.PATCHING else "validation-report"
        return reverse(page, args=[slug, approval.result["run"]])
    return reverse("operations", args=[slug]) if approval.topic in (Topic.COMMANDS, Topic.ACTION_TEST) else ""


def _level_line(cluster: Cluster, own: ApprovalLevel, general: ApprovalLevel) -> LevelLine:
    level = own if cluster.is_copy else highest((own, general))
    lacks_people = level is not ApprovalLevel.OFF and not levels.has_two_people(cluster)
    return LevelLine(cluster.slug, cluster.name, str(LEVELS[level][0]), lacks_people)
