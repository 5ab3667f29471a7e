"""What an administrator can do about an incident, most useful first. Steps disappear when they are done."""

from collections import defaultdict
from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from urllib.parse import urlencode

from django.urls import reverse
from django.utils.functional import Promise
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy
from django.utils.translation import ngettext

from clusters.domain.actions.registry import ACTIONS
from clusters.domain.incidents.incident import AffectedRole, Incident, IncidentOutcome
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
from clusters.presenters.lists.summary import shown_roles
from clusters.presenters.words.actions import action_label
from clusters.presenters.words.names import Names
from clusters.presenters.words.sentences import sentence

MAX_STEPS = 5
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


ADVICE: Mapping[str, tuple[Promise, Promise]] = {
    RuleCode.QUORUM: (lazy("Start more nodes"), lazy("Each node that returns brings its vote.")),
    RuleCode.WITNESS: (lazy("Check the witness"), lazy("The cluster can lose fewer nodes without it.")),
    RuleCode.NODE_DOWN: (lazy("Check the node"), lazy("Look at its last events, its power and its hardware.")),
    RuleCode.NODE_ISOLATED: (lazy("Check the network of the node"), lazy("It may still be running its roles.")),
    RuleCode.NODE_QUARANTINED: (
        lazy("Find out why the node left the cluster"),
        lazy("Then clear its quarantine, or wait until it ends."),
    ),
    RuleCode.NODE_TO_BE_FENCED: (lazy("Check the fencing device"), lazy("Roles start elsewhere only after fencing.")),
    RuleCode.RUNNING_TWICE: (
        lazy("Turn off all but one of the machines"),
        lazy("Two running machines with the same disk destroy its data."),
    ),
    RuleCode.REPLICATION: (
        lazy("Check the connection to the other server, and its free space"),
        lazy("Then resume or resynchronize the replication, in the menu of the machine."),
    ),
    RuleCode.TEST_FORGOTTEN: (
        lazy("Stop the test failover"),
        lazy("The action is in the menu of the replica. If the replica shows no test, delete the test machine."),
    ),
    RuleCode.DRAIN_STUCK: (lazy("See which roles are still on the node"), lazy("Each has its reason in the list.")),
    RuleCode.VOLUME_FAILED: (lazy("Check the storage"), lazy("Its roles start when a node reaches it again.")),
    RuleCode.VOLUME_REDIRECTED: (
        lazy("Check the storage paths of the nodes"),
        lazy("Disk access is slower until the paths are back."),
    ),
    RuleCode.VOLUME_FULL: (lazy("Make room on the volume"), lazy("Virtual machines pause when it is full.")),
    RuleCode.MIRROR_DEGRADED: (
        lazy("Run drbdadm status on the nodes"),
        lazy("Do not restart the node with the up-to-date copy until the others have caught up."),
    ),
    RuleCode.POOL_FAILED: (
        lazy("Bring back the missing nodes and disks"),
        lazy("If the pool stays offline, bring it online in Failover Cluster Manager."),
    ),
    RuleCode.HYPERVISOR_DOWN: (
        lazy("Start libvirt on the node"),
        lazy("If that fails and the node is empty, pause it, so that Pacemaker starts no machine there."),
    ),
    RuleCode.NODE_OVERFILLED: (
        lazy("Move virtual machines to other nodes"),
        lazy("Otherwise the host may swap, or end a virtual machine."),
    ),
    RuleCode.ROLES_TOGETHER: (
        lazy("Move one of the roles"),
        lazy("Otherwise the failure of one node stops all of them."),
    ),
    RuleCode.POOL_AT_RISK: (
        lazy("Check the free space and the faults of the pool"),
        lazy("Add disks or shrink volumes until the space of one disk for each node is free."),
    ),
    RuleCode.VOLUME_UNHEALTHY: (
        lazy("Check the physical disks and the free space of the pool"),
        lazy("Then run Repair-VirtualDisk. Do not restart a node before the repair ends."),
    ),
    RuleCode.DRIVE_FAILED: (
        lazy("Reconnect or replace the disk"),
        lazy("Do not restart a node until all volumes are healthy."),
    ),
    RuleCode.STORAGE_MAINTENANCE: (
        lazy("End storage maintenance mode"),
        lazy("The action is in the menu of the node. Until then, no node can be drained."),
    ),
    RuleCode.NETWORK_FAILED: (
        lazy("Check the cables, the switch and the network adapters"),
        lazy("Nodes without a network between them cannot stay in the cluster."),
    ),
    RuleCode.NO_RESPONSE: (lazy("Check the connection"), lazy("The cluster may be running normally.")),
    RuleCode.DATA_MISSING: (
        lazy("Check the connection"),
        lazy("The console cannot notice problems in data that it lacks."),
    ),
    RuleCode.LOGON_REFUSED: (
        lazy("Check the connection"),
        lazy("Event 4625 in the Security log of the node gives the reason."),
    ),
    RuleCode.DRIFT: (lazy("Compare the settings"), lazy("Refresh the configuration to apply them in the cluster.")),
    RuleCode.OPERATION_FAILED: (lazy("See why it failed"), lazy("The operation can be repeated there.")),
    RuleCode.PATCHING_WAITS: (
        lazy("Open the patching run"),
        lazy("Its page says what it waits for. You can also stop the run there."),
    ),
    RuleCode.PATCHING_LEFT_OFF: (
        lazy("Open the patching run"),
        lazy("Put the node back into service, then start the virtual machines."),
    ),
    RuleCode.PATCHING_MISSED: (
        lazy("Open the schedule"),
        lazy("Correct the cause, then confirm the schedule. A missed window is not made up."),
    ),
    RuleCode.REHEARSAL_WORSE: (
        lazy("Open the rehearsals"),
        lazy("Correct the cause and run them again, or accept the loss."),
    ),
}
"""The step for the cause itself, by rule: title and text."""


def next_steps(cluster: Cluster, incident: Incident, names: Names) -> tuple[NextStep, ...]:
    """Return at most five steps; none after the end of the incident, except moving roles back."""
    steps = [*_role_steps(cluster, incident, names), *_cause_steps(cluster, incident)]
    return (
        tuple(steps[:MAX_STEPS]) or tuple(repaired_steps(cluster, incident)) or tuple(_return_steps(cluster, incident))
    )


def waits_for_quorum(incident: Incident) -> bool:
    """Return whether the roles of the incident wait until the cluster has its quorum again."""
    return incident.summary.code == "incident-no-quorum" and incident.cause_ended_at is None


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
    # Without quorum no role can start, and all start when it is back.
    outcomes = (
        (IncidentOutcome.FAILED,) if waits_for_quorum(incident) else (IncidentOutcome.FAILED, IncidentOutcome.WAITING)
    )
    for outcome in outcomes:
        for role in incident.roles:
            if role.state is outcome and incident.ended_at is None:
                yield _role_step(cluster, role, names)


def _role_step(cluster: Cluster, role: AffectedRole, names: Names) -> NextStep:
    text = sentence(role.reason, names)
    if role.state is IncidentOutcome.WAITING and role.reason.code != "incident-needs-operator":
        return _look(cluster, role, text)
    if cure := next(possible_cures(state_of(cluster), cluster.slug, role.id, TO_START), None):
        return NextStep(cure.title, text, f"{cure.title}…", cure.href, is_action=True)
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
    """Yield the roles that left the node of the incident, and have not been moved since their restart."""
    moves = Transition.objects.filter(cluster=cluster, kind=Role.kind, what="owner", at__gte=incident.began_at)
    left = set(moves.filter(before=incident.subject.id).values_list("key", flat=True))
    for affected in incident.roles:
        role = state_of(cluster).find(Role, affected.id)
        is_away = role and role.owner == affected.node != incident.subject.id and not role.target
        if role and is_away and role.id in left and role.state is RoleState.ONLINE:
            yield key_of(role)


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
