"""The drain of a node: its progress, the safety checks before a reboot, and each role that moves."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime

from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clusters.domain.actions.registry import ACTIONS
from clusters.domain.incidents.rules import RuleCode
from clusters.domain.items import Node, Role, key_of
from clusters.domain.keys import Key
from clusters.domain.observing.move_methods import MOVE_STATUSES
from clusters.domain.operations import OPEN, Status
from clusters.domain.placement import backups
from clusters.domain.placement import choice as placement
from clusters.domain.placement.capacity import Capacity
from clusters.domain.states import DrainState, NodeState
from clusters.domain.values.role_statuses import RoleStatus
from clusters.models import Operation
from clusters.presenters.actions.cures import TO_LEAVE, Cure, other_owners, possible_cures
from clusters.presenters.actions.links import action_url
from clusters.presenters.details.departed_roles import (
    Departure,
    DepartureGroup,
    departure_groups,
    departure_text,
    departures,
)
from clusters.presenters.details.details import TabSubject
from clusters.presenters.details.safety import Check, checks, disks_of, is_safe
from clusters.presenters.incidents.notes import incident_url
from clusters.presenters.lists.summary import shown_roles
from clusters.presenters.past_records import happened, operation_then, requested
from clusters.presenters.words import states
from clusters.presenters.words.actions import action_label
from clusters.presenters.words.requesters import requester
from clusters.presenters.words.sentences import sentence
from clusters.presenters.words.states import StateMark

MAX_STEPS = 200
MAX_STAYED = 5
"""More roles that could not leave are only listed below."""
CHANGING = 1
"""Severity of a role that is moving or changing its state."""
RESUMES = ("resume-fail-back", "resume")


@dataclass(frozen=True, slots=True)
class DrainStep:
    """One role of the drain. `arriving` means that it has left, but is not running on its new node yet."""

    name: str
    href: str
    mark: StateMark
    source: str
    target: str
    text: str
    progress: int | None = None
    arriving: bool = False


@dataclass(frozen=True, slots=True)
class Stayed:
    """A role that could not leave, the reason, and what helps now."""

    name: str
    href: str
    text: str
    cures: tuple[Cure, ...]


@dataclass(frozen=True, slots=True)
class Resume:
    """An action that resumes the node. After a drain that stopped it is `immediate`: it starts without a dialog."""

    label: str
    href: str
    immediate: bool


@dataclass(frozen=True, slots=True)
class Draining:
    """The content of `clusters/details/_draining.html`. `percent` is None if no drain is in progress.

    Of a drain that stopped, `stayed` has the roles that could not leave, and `incident` the URL of its incident.
    """

    shape: str
    tone: str
    word: str
    verdict: str
    text: str
    asked: str
    asked_at: datetime | None
    left: str
    percent: int | None
    stop: str  # URL to post to; empty when nothing can be stopped
    resumes: tuple[Resume, ...]
    checks: tuple[Check, ...]  # of one that is finished
    steps: tuple[DrainStep, ...]
    happened: tuple[DepartureGroup, ...] = ()  # likewise
    stayed: tuple[Stayed, ...] = ()
    incident: str = ""
    again: str = ""  # the URL of a new drain, after one has stopped and its causes are gone


def draining(subject: TabSubject) -> Draining | None:
    """Return the drain of a node; None if the node is in service."""
    node: Node = subject.item
    if waiting := _waiting_for_backup(subject, node):
        return waiting
    operation = _operation(subject) if node.drain != DrainState.NONE else None
    results = checks(subject, node, operation)
    safe = is_safe(results)
    if node.state not in (NodeState.UP, NodeState.PAUSED) or (node.drain == DrainState.NONE and not safe):
        return None
    staying = [role for role in shown_roles(subject.state) if role.owner == node.id]
    left = departures(operation, happened(subject.cluster)) if operation else {}
    steps = _steps(subject, staying, left)
    blocked = sum(role.status == RoleStatus.MOVE_BLOCKED for role in staying)
    shape, tone, word = ("good", "good", _("SAFE TO REBOOT")) if safe else _drain_state(node, blocked)
    stopped = staying if node.drain == DrainState.FAILED else []
    word = _stopped_title(stopped) or word
    return Draining(
        shape,
        tone,
        word,
        *(
            ("", _("No roles or disks are on this node. It stays paused after a reboot."))
            if safe
            else _verdict(subject, node, len(staying), sum(step.arriving for step in steps), results)
        ),
        *_request(operation),
        left=_moved_count(node),
        percent=round(100 * node.drain_done / (node.drain_total or 1)) if node.drain == DrainState.DRAINING else None,
        stop=_stop_url(subject, operation),
        resumes=tuple(_resume(subject, name, bool(stopped)) for name in RESUMES),
        checks=() if node.drain == DrainState.DRAINING and not safe else results,
        steps=steps,
        happened=() if node.drain == DrainState.DRAINING else tuple(departure_groups(left.values(), subject.names)),
        stayed=tuple(_stayed(subject, role, operation) for role in stopped[:MAX_STAYED]),
        incident=incident_url(subject.cluster, key_of(node), RuleCode.DRAIN_STUCK) if stopped else "",
        again=_again(subject, stopped) if node.drain == DrainState.FAILED else "",
    )


def _waiting_for_backup(subject: TabSubject, node: Node) -> Draining | None:
    """Return a requested drain that a backup holds up. The state of the node does not show it."""
    wait = backups.drain_wait(subject.state, node.id)
    if not wait or node.drain == DrainState.DRAINING:
        return None
    operation = _operation(subject)
    if operation is None or operation.status not in OPEN:
        return None
    return Draining(
        "queued",
        "work",
        _("The drain waits for a backup"),
        _("%(node)s is not safe to reboot.") % {"node": node.name},
        sentence(wait, subject.names),
        *_request(operation),
        left="",
        percent=None,
        stop=_stop_url(subject, operation),
        resumes=(),
        checks=(),
        steps=(),
    )


def _stop_url(subject: TabSubject, operation: Operation | None) -> str:
    if operation and operation.status in OPEN and operation.cancellable and not operation.cancel_requested:
        return reverse("cancel", args=[subject.slug, operation.key])
    return ""


def _again(subject: TabSubject, stayed: list[Role]) -> str:
    has_causes = any(role.information for role in stayed)
    return "" if has_causes else action_url(ACTIONS["pause-drain"], subject.slug, [Key("node", subject.id)])


def _stopped_title(roles: list[Role]) -> str:
    """Return why the drain stopped; "" if no role stayed."""
    if len(roles) == 1:
        return _("%(role)s could not leave, so the drain stopped") % {"role": roles[0].name}
    text = _("%(count)s roles could not leave, so the drain stopped")
    return text % {"count": len(roles)} if roles else ""


def _stayed(subject: TabSubject, role: Role, drain: Operation | None) -> Stayed:
    href = reverse("role", args=[subject.slug, role.id])
    state = subject.state
    cures = (*other_owners(state, subject.slug, role), *possible_cures(state, subject.slug, role.id, TO_LEAVE))
    # After a clean-up, only the result of the drain still has the cause.
    result = sentence(drain.message, subject.names) if drain and drain.status == Status.FAILED else ""
    return Stayed(role.name, href, why_it_stayed(subject, role, otherwise=result), cures)


def why_it_stayed(subject: TabSubject, role: Role, capacity: Capacity | None = None, otherwise: str = "") -> str:
    """Return why the role is still on the node after a drain that stopped."""
    if role.information:
        return sentence(role.information, subject.names)
    reason = placement.rank(subject.state, role.id, {role.owner}, capacity).reason
    return (
        sentence(reason, subject.names) or otherwise or _("The move failed. See the events of the role for the reason.")
    )


def _resume(subject: TabSubject, name: str, immediate: bool) -> Resume:
    action = ACTIONS[name]
    label = action_label(action.name) if immediate else f"{action_label(action.name)}…"
    return Resume(label, action_url(action, subject.slug, [Key("node", subject.id)]), immediate)


def _moved_count(node: Node) -> str:
    if not node.drain_total:
        return ""
    text = ngettext("%(done)s of %(total)s role moved", "%(done)s of %(total)s roles moved", node.drain_total)
    return text % {"done": node.drain_done, "total": node.drain_total}


def _drain_state(node: Node, blocked: int) -> tuple[str, str, str]:
    if node.drain == DrainState.DRAINED:
        return "warn", "warn", _("DRAINED")
    count = {"done": node.drain_done, "total": node.drain_total}
    if node.drain == DrainState.FAILED:
        return "warn", "warn", _("DRAIN STOPPED %(done)s / %(total)s") % count
    text = _("DRAINING %(done)s / %(total)s") % count
    if blocked:
        text += " · " + ngettext("%(count)s blocked", "%(count)s blocked", blocked) % {"count": blocked}
    return "drain", "work", text


def _verdict(
    subject: TabSubject, node: Node, staying: int, arriving: int, results: tuple[Check, ...]
) -> tuple[str, str]:
    """Return that the node is not safe to reboot, and why."""
    verdict = _("%(node)s is not safe to reboot.") % {"node": node.name}
    reasons = []
    if staying:
        text = ngettext("%(count)s role is still on this node.", "%(count)s roles are still on this node.", staying)
        reasons.append(text % {"count": staying})
    if arriving:
        text = ngettext(
            "%(count)s role is still moving to another node.",
            "%(count)s roles are still moving to another node.",
            arriving,
        )
        reasons.append(text % {"count": arriving})
    if node.drain != DrainState.DRAINING and (disks := disks_of(subject, node)):
        reasons.append(_("The node still owns %(disks)s. Move its disks to another node first.") % {"disks": disks})
    reasons.extend(check.text for check in results if check.mark.tone in ("crit", "unk") and not check.ok)
    return verdict, " ".join(reasons)


def _operation(subject: TabSubject) -> Operation | None:
    """Return the last drain that was requested."""
    operations = requested(subject.cluster).filter(subject_kind="node", subject=subject.id)
    drains = operations.filter(action="pause-node", command__drain=True).exclude(status=Status.REFUSED)
    last = drains.order_by("-id").first()
    return operation_then(last) if last else None


def _request(operation: Operation | None) -> tuple[str, datetime | None]:
    if operation is None:
        return "", None
    who = _("Requested by %(who)s") % {"who": requester(operation)}
    return ", ".join(part for part in (who, operation.reason) if part), operation.requested_at


def _steps(subject: TabSubject, staying: list[Role], left: Mapping[str, Departure]) -> tuple[DrainStep, ...]:
    """Return the roles that are still on the node, worst first, then those that have left.

    A role remembers its original node only after it has arrived; until then, the history of the drain tells it.
    """
    elsewhere = (role for role in shown_roles(subject.state) if role.owner != subject.id)
    away = [role for role in elsewhere if role.home == subject.id or role.id in left]
    on_node = sorted(staying, key=lambda role: (-role.severity, -role.priority, role.name))
    departed = sorted(away, key=lambda role: (not _is_arriving(role, left.get(role.id)), role.name))
    return tuple(_step(subject, role, left.get(role.id)) for role in [*on_node, *departed][:MAX_STEPS])


def _is_arriving(role: Role, departure: Departure | None) -> bool:
    """Return whether the role has a new owner node but is not running there yet."""
    return (role.severity == CHANGING or role.status == RoleStatus.WAITING) and not (departure and departure.arrived)


def _step(subject: TabSubject, role: Role, departure: Departure | None) -> DrainStep:
    moved = role.owner != subject.id
    arriving = _is_arriving(role, departure)
    has_arrived = moved and not arriving
    off = departure.off if departure else not role.owner
    result = StateMark("crit", "crit", _("Stopped")) if off else StateMark("good", "calm", _("Moved"))
    if has_arrived:
        text = departure_text(departure) if departure else ""
    else:
        text = _detail(subject, role, moved)
    return DrainStep(
        name=role.name,
        href=reverse("role", args=[subject.slug, role.id]),
        mark=result if has_arrived else _present_mark(subject, role, moved),
        source=subject.names.get(subject.id, subject.id),
        target=subject.names.get(role.owner, role.owner) if moved else subject.names.get(role.target, role.target),
        text=text,
        progress=role.progress if role.status in MOVE_STATUSES and not has_arrived else None,
        arriving=moved and arriving,
    )


def _detail(subject: TabSubject, role: Role, moved: bool) -> str:
    """Return what the cluster says about the role, or why it is still on the node."""
    if subject.item.drain == DrainState.FAILED and not moved:
        return why_it_stayed(subject, role)
    return sentence(role.information, subject.names)


def _present_mark(subject: TabSubject, role: Role, moved: bool) -> StateMark:
    """Return the state of a role that has not arrived elsewhere, or that it could not leave."""
    could_not_leave = subject.item.drain == DrainState.FAILED or bool(role.information)
    if could_not_leave and not moved and role.severity < CHANGING:
        return StateMark("warn", "warn", _("Still here"))
    return states.mark(states.ROLE, role.status)
