"""What an administrator can do about an incident, most useful first. Steps disappear when they are done."""

from collections.abc import Iterator
from dataclasses import replace
from datetime import datetime
from itertools import islice

from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clusters.domain.actions.definition import Tier
from clusters.domain.actions.registry import ACTIONS, check_action
from clusters.domain.incidents.incident import AffectedRole, Incident, IncidentOutcome
from clusters.domain.incidents.lost_quorum import is_missing, may_lack_quorum, waits_for_quorum
from clusters.domain.incidents.outcomes import as_in_state
from clusters.domain.incidents.paused_machines import is_paused_by_storage
from clusters.domain.incidents.rules import RuleCode, is_node_failure
from clusters.domain.items import Role, key_of
from clusters.domain.placement.data_losses import data_losses
from clusters.domain.values.role_statuses import RoleStatus
from clusters.models import Cluster
from clusters.presenters.actions.cures import TO_LEAVE, TO_START, cures_for_data, possible_cures
from clusters.presenters.actions.links import action_url
from clusters.presenters.current_state import state_of
from clusters.presenters.incidents.advice import ADVICE
from clusters.presenters.incidents.cause_steps import (
    failed_volume_steps,
    paused_machine_steps,
    start_of_stopped_cluster,
    steps_after_advice,
    steps_before_advice,
    steps_instead_of_advice,
    unblocking_steps,
)
from clusters.presenters.incidents.moves_back import moves_back, repaired_steps
from clusters.presenters.incidents.step_list import SHOWN_STEPS, NextStep
from clusters.presenters.lists.summary import shown_roles
from clusters.presenters.subject_urls import subject_href
from clusters.presenters.words.names import Names
from clusters.presenters.words.sentences import sentence

MAX_STEPS = 5  # in a message, and for the roles that could not leave a node
MAX_ROLE_STEPS = 12


def next_steps(
    cluster: Cluster, incident: Incident, names: Names, advice: NextStep | None = None
) -> tuple[NextStep, ...]:
    """Return the steps. That for the cause is among those that are shown, however many roles need help.

    `advice` follows from the cause of a node's failure, and replaces the general request to check the node.
    """
    # Machines that are paused on one volume share its step.
    of_roles = list(dict.fromkeys(islice(_role_steps(cluster, incident, names), MAX_ROLE_STEPS)))
    of_cause = list(_cause_steps(cluster, incident))
    if advice:
        is_general = incident.rule in (RuleCode.NODE_DOWN, RuleCode.NODE_ISOLATED)
        of_cause = [advice] if is_general else [*of_cause, advice]
    of_cause += [*repaired_steps(cluster, incident)] or _moves_of_others(cluster, incident)
    steps = (*of_roles[: SHOWN_STEPS - 1], *of_cause, *of_roles[SHOWN_STEPS - 1 :])
    has_work = any(not step.is_advice for step in steps)
    return steps if has_work else (*steps, *_return_steps(cluster, incident))


def _moves_of_others(cluster: Cluster, incident: Incident) -> list[NextStep]:
    """The roles of a node that has failed together with the quorum belong to the incident of that."""
    if not is_node_failure(incident.rule):
        return []
    of_quorum = (steps for row, steps in moves_back(cluster).items() if row.rule == RuleCode.QUORUM)
    return [step for steps in of_quorum for step in steps if step.node == incident.subject.id]


def first_step(cluster: Cluster, role: Role, names: Names, since: datetime) -> NextStep:
    """Return the step that an incident offers for this role, which does not run. Its text is the cause."""
    affected = as_in_state(AffectedRole(role.id, role.name, IncidentOutcome.WAITING, role.owner, since), role, since)
    paused = paused_machine_steps(cluster, role) if is_paused_by_storage(role) else []
    return replace(paused[0], text=sentence(affected.reason, names)) if paused else _role_step(cluster, affected, names)


def _role_steps(cluster: Cluster, incident: Incident, names: Names) -> Iterator[NextStep]:
    """Yield a step for each role that does not start by itself, failed ones first."""
    lacks_volume = incident.rule == RuleCode.VOLUME_FAILED and not incident.cause_ended_at
    if lacks_volume or waits_for_quorum(incident):  # none of them can start yet
        return
    for outcome in (IncidentOutcome.FAILED, IncidentOutcome.WAITING):
        for role in incident.roles:
            if role.state is outcome and incident.ended_at is None:
                yield from _storage_steps(cluster, incident, role) or [
                    _step_with_reason(cluster, incident, role, names)
                ]


def _storage_steps(cluster: Cluster, incident: Incident, affected: AffectedRole) -> list[NextStep]:
    role = state_of(cluster).find(Role, affected.id)
    if role is None:
        return []
    steps = paused_machine_steps(cluster, role) if is_paused_by_storage(role) else failed_volume_steps(cluster, role)
    if affected.reason == incident.summary:  # which the table of roles need not repeat
        return [replace(step, role=affected.id) for step in steps]
    return steps


def _step_with_reason(cluster: Cluster, incident: Incident, role: AffectedRole, names: Names) -> NextStep:
    step = _role_step(cluster, role, names)
    is_the_cause = role.reason == incident.summary  # which the page shows above the steps
    return replace(step, role=role.id, text="" if is_the_cause else step.text)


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
        yield from _quorum_steps(cluster, incident)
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
    if exact := steps_instead_of_advice(cluster, incident):
        yield from exact
        return
    yield from steps_before_advice(cluster, incident)
    yield from _advice_steps(cluster, incident)
    yield from steps_after_advice(cluster, incident)


def _advice_steps(cluster: Cluster, incident: Incident) -> Iterator[NextStep]:
    if advice := ADVICE.get(incident.summary.code) or ADVICE.get(incident.rule):
        title, text = advice
        label = _("Open %(name)s") % {"name": incident.name}
        yield NextStep(str(title), str(text), label, subject_href(cluster, incident.subject))


def _quorum_steps(cluster: Cluster, incident: Incident) -> Iterator[NextStep]:
    if start := start_of_stopped_cluster(cluster, incident):
        yield from start
        yield from unblocking_steps(cluster)
        return
    text = _("Check their power, their network and their cluster service. With enough votes, the roles start again.")
    yield NextStep(_("Bring the missing nodes back"), text, _("Open the nodes"), reverse("nodes", args=[cluster.slug]))
    yield from unblocking_steps(cluster)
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
