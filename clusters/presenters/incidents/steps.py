"""What an administrator can do about an incident, most useful first. Steps disappear when they are done."""

from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass, replace
from itertools import chain, islice
from urllib.parse import urlencode

from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clusters.domain.actions.definition import Tier
from clusters.domain.actions.registry import ACTIONS, check_action
from clusters.domain.incidents.incident import AffectedRole, Incident, IncidentOutcome
from clusters.domain.incidents.lost_quorum import is_missing, may_lack_quorum, waits_for_quorum
from clusters.domain.incidents.rules import RuleCode
from clusters.domain.items import Node, Role, key_of
from clusters.domain.keys import Key
from clusters.domain.placement.capacity import node_refusal
from clusters.domain.placement.data_losses import data_losses
from clusters.domain.states import RoleState
from clusters.domain.values.role_statuses import RoleStatus
from clusters.models import Cluster, Transition
from clusters.presenters.actions.cures import TO_LEAVE, TO_START, cures_for_data, possible_cures
from clusters.presenters.actions.gentlest_moves import gentlest_move
from clusters.presenters.actions.links import action_url
from clusters.presenters.current_state import state_of
from clusters.presenters.incidents.advice import ADVICE
from clusters.presenters.lists.summary import shown_roles
from clusters.presenters.past_records import happened
from clusters.presenters.words.actions import action_label
from clusters.presenters.words.names import Names
from clusters.presenters.words.sentences import sentence

MAX_STEPS = 5  # in a message, and for the roles that could not leave a node
MAX_ROLE_STEPS = 12
SHOWN_STEPS = 3
PAGES = {"disk": "storage", "network": "networks", "operation": "operations"}
"""The list that shows the details of an object which has no page of its own."""


@dataclass(frozen=True, slots=True)
class NextStep:
    """A step with a button: a link to a page, or the dialog of an action."""

    title: str
    text: str
    label: str
    href: str
    is_action: bool = False
    role: str = ""  # whose reason the text gives


@dataclass(frozen=True, slots=True)
class StepList:
    """The content of `clusters/incidents/incidentsteps.html`."""

    steps: tuple[NextStep, ...]

    @property
    def shown(self) -> tuple[NextStep, ...]:
        return self.steps[:SHOWN_STEPS]

    @property
    def folded(self) -> tuple[NextStep, ...]:
        return self.steps[SHOWN_STEPS:]


def next_steps(cluster: Cluster, incident: Incident, names: Names) -> tuple[NextStep, ...]:
    """Return the steps. That for the cause is among those that are shown, however many roles need help."""
    of_roles = list(islice(_role_steps(cluster, incident, names), MAX_ROLE_STEPS))
    of_cause = [*_cause_steps(cluster, incident), *repaired_steps(cluster, incident)]
    steps = (*of_roles[: SHOWN_STEPS - 1], *of_cause, *of_roles[SHOWN_STEPS - 1 :])
    return steps or tuple(_return_steps(cluster, incident))


def subject_href(cluster: Cluster, subject: Key) -> str:
    """Return the URL of the page that shows this object."""
    if subject.kind in ("role", "node"):
        return reverse(subject.kind, args=[cluster.slug, subject.id])
    if subject.kind == "patching":
        return reverse("patching-run", args=[cluster.slug, subject.id])
    if subject.kind == "patching-schedule":
        return reverse("patching", args=[cluster.slug])
    if subject.kind == "rehearsals":
        return reverse("rehearsals", args=[cluster.slug])
    if subject.kind in ("pool", "virtual-disk", "physical-disk"):
        return reverse("pools", args=[cluster.slug])
    if subject.kind in PAGES:
        return f"{reverse(PAGES[subject.kind], args=[cluster.slug])}?{urlencode({'sel': subject.id})}"
    return reverse("cluster", args=[cluster.slug])


def _role_steps(cluster: Cluster, incident: Incident, names: Names) -> Iterator[NextStep]:
    """Yield a step for each role that does not start by itself, failed ones first."""
    lacks_volume = incident.rule == RuleCode.VOLUME_FAILED and not incident.cause_ended_at
    if lacks_volume or waits_for_quorum(incident):  # none of them can start yet
        return
    for outcome in (IncidentOutcome.FAILED, IncidentOutcome.WAITING):
        for role in incident.roles:
            if role.state is outcome and incident.ended_at is None:
                yield replace(_role_step(cluster, role, names), role=role.id)


def _role_step(cluster: Cluster, role: AffectedRole, names: Names) -> NextStep:
    text = sentence(role.reason, names)
    if role.state is IncidentOutcome.WAITING and role.reason.code != "incident-needs-operator":
        return _look(cluster, role, text)
    if cure := next(possible_cures(state_of(cluster), cluster.slug, role.id, TO_START), None):
        return NextStep(cure.title, text, f"{cure.label}…", cure.href, is_action=True)
    return _look(cluster, role, text)


def _look(cluster: Cluster, role: AffectedRole, text: str) -> NextStep:
    """Return the step that opens the page of a role which cannot be started now."""
    title = _("See what %(role)s is waiting for") % {"role": role.name}
    href = reverse("role", args=[cluster.slug, role.id])
    return NextStep(title, text, _("Open %(name)s") % {"name": role.name}, href)


def _leaving_steps(cluster: Cluster, incident: Incident) -> Iterator[NextStep]:
    """Yield what helps the roles that could not leave a node, or whose live migration failed."""
    state = state_of(cluster)
    if incident.rule == RuleCode.DRAIN_STUCK:
        stayed = [role for role in shown_roles(state) if role.owner == incident.subject.id]
    else:
        role = state.find(Role, incident.subject.id)
        stayed = [role] if role and role.status == RoleStatus.MOVE_BLOCKED else []
    for role in sorted(stayed, key=lambda role: role.name)[:MAX_STEPS]:
        cures = [*possible_cures(state, cluster.slug, role.id, TO_LEAVE)]
        # Of several roles, only the best cure of each.
        for cure in cures if len(stayed) == 1 else cures[:1]:
            text = " ".join(filter(None, (cure.text, cure.cost)))
            yield NextStep(cure.title, text, f"{cure.label}…", cure.href, is_action=True)


def _cause_steps(cluster: Cluster, incident: Incident) -> Iterator[NextStep]:
    if incident.cause_ended_at or incident.ended_at:
        return
    if waits_for_quorum(incident) or may_lack_quorum(incident, state_of(cluster)):
        yield from _quorum_steps(cluster)
        return
    if incident.rule in (RuleCode.DRAIN_STUCK, RuleCode.ROLE_FAILED):
        yield from _leaving_steps(cluster, incident)
    if incident.rule == RuleCode.DRIFT:
        state = state_of(cluster)
        losses = data_losses(state, incident.subject.id)
        for cure in cures_for_data(state, cluster.slug, losses):
            yield NextStep(cure.title, cure.text, f"{cure.label}…", cure.href, is_action=True)
        if loss := next((loss for loss in losses if loss.in_failure and not loss.action), None):
            label = _("Open %(name)s") % {"name": incident.name}
            yield NextStep(
                _("Do not start it yet"), sentence(loss.message), label, subject_href(cluster, incident.subject)
            )
            return
    if incident.rule not in ADVICE:
        return
    title, text = ADVICE[incident.rule]
    label = _("Open %(name)s") % {"name": incident.name}
    yield NextStep(str(title), str(text), label, subject_href(cluster, incident.subject))


def _quorum_steps(cluster: Cluster) -> Iterator[NextStep]:
    text = _("Check their power, their network and their cluster service. With enough votes, the roles start again.")
    yield NextStep(_("Bring the missing nodes back"), text, _("Open the nodes"), reverse("nodes", args=[cluster.slug]))
    state = state_of(cluster)
    action = ACTIONS["force-quorum"]
    for key in (key_of(node) for node in state.nodes() if not is_missing(node)):
        if action.applies(state, key) and check_action(action, state, [key], Tier.OPERATOR).accepts:
            yield NextStep(
                _("Only if they cannot return, force the quorum"),
                _("First make sure that they are off: two running halves can destroy data."),
                _("Force quorum…"),
                action_url(action, cluster.slug, [key]),
                is_action=True,
            )
            return


def repaired_steps(cluster: Cluster, incident: Incident) -> Iterator[NextStep]:
    """Yield the dialogs that move the roles of a failed node back, once it accepts roles: one for each kind of move."""
    state = state_of(cluster)
    node = state.find(Node, incident.subject.id) if incident.subject.kind == Node.kind else None
    if node is None or node_refusal(node):
        return
    by_action = defaultdict[str, list[Key]](list)
    for key in _failed_over(cluster, incident):
        if action := gentlest_move(state, key):
            by_action[action.name].append(key)
    for name, keys in by_action.items():
        text = ngettext(
            "%(count)s role of %(node)s still runs where it was restarted.",
            "%(count)s roles of %(node)s still run where they were restarted.",
            len(keys),
        )
        href = f"{action_url(ACTIONS[name], cluster.slug, keys)}&{urlencode({'target': node.id})}"
        figures = {"count": len(keys), "node": node.name}
        yield NextStep(_("Move the roles back"), text % figures, f"{action_label(name)}…", href, is_action=True)


def _failed_over(cluster: Cluster, incident: Incident) -> Iterator[Key]:
    """Yield the roles that left the node of the incident, and have not been moved since their restart.

    Those of earlier failures count, because a node that fails again is usually still empty.
    """
    node = incident.subject.id
    state = state_of(cluster)
    away = {}
    for affected in chain(*(failure.roles for failure in incident.earlier), incident.roles):
        role = state.find(Role, affected.id)
        if role and role.owner == affected.node != node and not role.target and role.state is RoleState.ONLINE:
            away[role.id] = affected.since
    if not away:
        return
    began_at = incident.earlier[0].began_at if incident.earlier else incident.began_at
    moves = Transition.objects.filter(
        happened(cluster), cluster=cluster, kind=Role.kind, what="owner", at__gte=began_at
    )
    left = set(moves.filter(before=node).values_list("key", flat=True))
    returned_at = dict(moves.filter(after=node).order_by("at").values_list("key", "at"))
    for identity, restarted_at in away.items():
        if identity in left and returned_at.get(identity, restarted_at) <= restarted_at:
            yield Key(Role.kind, identity)


def _return_steps(cluster: Cluster, incident: Incident) -> Iterator[NextStep]:
    """Yield the step that shows the roles which a drain has moved away from the node."""
    state = state_of(cluster)
    away = [role for role in incident.roles if (current := state.find(Role, role.id)) and current.home]
    if incident.subject.kind == "node" and away:
        text = ngettext(
            "%(count)s role is not on its original node.", "%(count)s roles are not on their original node.", len(away)
        )
        href = f"{reverse('roles', args=[cluster.slug])}?chip=away"
        yield NextStep(_("Move the roles back"), text % {"count": len(away)}, _("Show these roles"), href)
