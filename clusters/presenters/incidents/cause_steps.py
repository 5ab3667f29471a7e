"""The steps that follow from the present state of an incident's object, and not only from its rule."""

from collections.abc import Iterator, Sequence

from django.urls import reverse
from django.utils.translation import gettext as _

from clusters.domain.actions.definition import Tier
from clusters.domain.actions.permits import SCREEN
from clusters.domain.actions.registry import ACTIONS, check_action
from clusters.domain.commands import StopCluster
from clusters.domain.incidents.causes import QUORUM_AT_RISK
from clusters.domain.incidents.conditions.degraded_roles import STUCK
from clusters.domain.incidents.failed_nodes import removal_hint
from clusters.domain.incidents.incident import Incident
from clusters.domain.incidents.lost_quorum import SERVICES_STOPPED, SHUT_DOWN_OUTSIDE
from clusters.domain.incidents.maintenance import FENCING_FAILED
from clusters.domain.incidents.paused_machines import SuspectVolume, VolumeTrouble, suspect_volumes
from clusters.domain.incidents.requests import RESULT_UNKNOWN
from clusters.domain.incidents.rules import RuleCode
from clusters.domain.items import ClusterInfo, Disk, Item, Node, Resource, Role, Witness, key_of
from clusters.domain.placement.guest_nodes import hosts_among
from clusters.domain.state import State
from clusters.domain.states import DiskState, NodeState, RoleState, WitnessKind, WitnessState
from clusters.domain.values.node_states import IN_SERVICE
from clusters.domain.values.traits import Trait
from clusters.models import Cluster
from clusters.presenters.actions.links import action_title, action_url
from clusters.presenters.actions.pages import OBJECT_PAGES
from clusters.presenters.current_state import state_of
from clusters.presenters.incidents.step_list import NextStep
from clusters.presenters.subject_urls import subject_href
from clusters.presenters.words.actions import action_label
from clusters.presenters.words.sentences import sentence

ENDS_FOR_DISKS = {
    DiskState.OFFLINE: "bring-disk-online",
    DiskState.MAINTENANCE: "maintenance-off",
    DiskState.REDIRECTED: "redirect-off",
}


def steps_instead_of_advice(cluster: Cluster, incident: Incident) -> list[NextStep]:
    """Return steps that are more exact than the advice of the rule, or none."""
    state = state_of(cluster)
    item = state.get(incident.subject)
    if isinstance(item, Node) and (hint := removal_hint(item)):
        return [_open(cluster, item, _("Remove the old node from Pacemaker"), sentence(hint))]
    if incident.rule in (RuleCode.ADDRESS_MISSING, RuleCode.FORMER_NODE):
        title = _("Add the address") if incident.rule == RuleCode.ADDRESS_MISSING else _("Remove the address")
        text = _("Only a superuser can change the connection.")
        return [NextStep(title, text, _("Open the connection"), reverse("connection", args=[cluster.slug]))]
    if incident.rule == RuleCode.ENDPOINT_OUTDATED:
        title = _("Install the JEA endpoint again")
        text = _("Until then, UPS scripts and scheduled patching are refused too.")
        return [NextStep(title, text, _("Open the connection"), reverse("connection", args=[cluster.slug]))]
    if incident.summary.code in QUORUM_AT_RISK:
        return list(_margin_steps(cluster, state))
    if incident.summary.code == RESULT_UNKNOWN and ("action", StopCluster.name) in incident.summary.params:
        return _first_offer(cluster, state.cluster, ["stop-cluster"], _("The cluster is still running."))
    if incident.rule == RuleCode.OUT_OF_SERVICE and item:
        text = _("If the work takes longer, acknowledge this incident.")
        return _first_offer(cluster, item, _ends_of_work(item, state), text)
    return []


def steps_before_advice(cluster: Cluster, incident: Incident) -> Iterator[NextStep]:
    item = state_of(cluster).get(incident.subject)
    if isinstance(item, Resource) and incident.rule == RuleCode.CORE_RESOURCE:
        yield from _first_offer(cluster, item, ["bring-online"], _("If it fails again, its events give the reason."))
    elif isinstance(item, Role) and incident.summary.code == STUCK:
        yield from _first_offer(cluster, item, ["turn-off"], _("The guest loses the data that it has not saved."))
    elif isinstance(item, Role) and incident.summary.code == "incident-heartbeat-lost":
        yield from _screen_steps(cluster, item)
        text = _("Only if the guest hangs. It loses the data that it has not saved.")
        yield from _first_offer(cluster, item, ["reset-machine", "turn-off"], text)


def steps_after_advice(cluster: Cluster, incident: Incident) -> list[NextStep]:
    node = state_of(cluster).find(Node, incident.subject.id)
    if node is None or incident.summary.code != FENCING_FAILED:
        return []
    text = _("First make sure that it has no power: a machine that runs twice destroys its data.")
    return _first_offer(cluster, node, ["confirm-off"], text)


def start_of_stopped_cluster(cluster: Cluster, incident: Incident) -> list[NextStep]:
    """Return the start, if the cluster was shut down, or if every node says that its service is stopped."""
    state = state_of(cluster)
    if incident.summary.code == SHUT_DOWN_OUTSIDE:
        text = _("First find out why it was shut down, and whether power and storage are back.")
        return _first_offer(cluster, state.cluster, ["start-cluster"], text) or [_switch_on(cluster)]
    if not all(node.information.code in SERVICES_STOPPED for node in hosts_among(state.nodes())):
        return []
    text = _("The Cluster service is stopped on all nodes. If nobody has stopped it, read their last events first.")
    return _first_offer(cluster, state.cluster, ["start-cluster"], text)


def _switch_on(cluster: Cluster) -> NextStep:
    title = _("Switch on the storage, and then all servers together")
    text = _("Choose Start cluster if the cluster does not form by itself.")
    return NextStep(title, text, _("Open the overview"), reverse("cluster", args=[cluster.slug]))


def unblocking_steps(cluster: Cluster) -> Iterator[NextStep]:
    if any(node.information.code == "waits-for-all-nodes" for node in state_of(cluster).nodes()):
        text = _(
            "The cluster waits for all nodes. Run pcs quorum unblock on a node that responds. First make sure that the "
            "others are off: two running halves can destroy data."
        )
        nodes = reverse("nodes", args=[cluster.slug])
        yield NextStep(_("Only if they cannot return, stop waiting for them"), text, _("Open the nodes"), nodes)


def paused_machine_steps(cluster: Cluster, role: Role) -> list[NextStep]:
    """Return the steps for a machine that its storage has paused. Resume is left out while it cannot help."""
    volumes = suspect_volumes(role, state_of(cluster))
    troubled = [volume for volume in volumes if volume.trouble is not VolumeTrouble.NOT_SEEN]
    steps = [_volume_step(cluster, volume) for volume in troubled]
    if any(volume.keeps_paused for volume in volumes):
        return steps
    steps += _first_offer(cluster, role, ["resume-machine"], _("It pauses again if its storage is still not usable."))
    return steps if troubled else [*steps, *(_volume_step(cluster, volume) for volume in volumes)]


def failed_volume_steps(cluster: Cluster, role: Role) -> list[NextStep]:
    """Return a step for each failed volume of the role. No start can succeed before these are done."""
    volumes = suspect_volumes(role, state_of(cluster))
    return [_volume_step(cluster, volume) for volume in volumes if volume.disk.state is DiskState.FAILED]


def _volume_step(cluster: Cluster, volume: SuspectVolume) -> NextStep:
    match volume.trouble:
        case VolumeTrouble.UNREACHABLE:
            title, text = _("Restore the access to %(volume)s"), _("The machine cannot continue without this volume.")
        case VolumeTrouble.NOT_SEEN:
            title, text = _("Check the volume %(volume)s"), _("Look at its free space and its events.")
        case _:
            title, text = _("Make room on %(volume)s"), _("Delete files, or extend the volume.")
    return _open(cluster, volume.disk, title % {"volume": volume.disk.name}, text)


def _margin_steps(cluster: Cluster, state: State) -> Iterator[NextStep]:
    """Yield what adds a vote if no node with a vote is left to start."""
    voters = [node for node in state.nodes() if node.assigned_vote]
    if any(node.state not in IN_SERVICE for node in voters):
        return
    witness = state.find(Witness, "witness")
    if witness and witness.type is WitnessKind.NONE:
        witness = None
    if witness and witness.state is not WitnessState.ONLINE:
        yield _open(cluster, witness, _("Check the witness"), _("The cluster can lose fewer nodes without it."))
    elif witness or len(voters) % 2:
        text = _("All nodes with a vote are running. Only more votes let the cluster lose more nodes.")
        yield NextStep(_("Add a node with a vote"), text, _("Open the nodes"), reverse("nodes", args=[cluster.slug]))
    elif Trait.NORMAL_START_ONLY in state.cluster.traits:
        text = _("Its vote lets the cluster lose one more node.")
        manual = reverse("document", args=["clusters"]) + "#configure-the-quorum-witness"
        yield NextStep(_("Configure a quorum device"), text, _("How to do that"), manual)
    else:
        text = _("Its vote lets the cluster lose one more node.")
        href = action_url(ACTIONS["set-witness"], cluster.slug, [key_of(state.cluster)])
        yield NextStep(_("Configure a witness"), text, f"{action_label('set-witness')}…", href)


def _ends_of_work(item: Item, state: State) -> Sequence[str]:
    """Return the actions that can put the object back into service, the best first."""
    match item:
        case ClusterInfo():
            return ["cluster-maintenance-off"] if item.has_quorum else ["start-cluster"]
        case Node() if item.state is NodeState.DOWN:
            return ["start-node"]
        case Node():
            return ["node-maintenance-off", "resume-fail-back", "resume"]
        case Disk() if item.state in ENDS_FOR_DISKS:
            return [ENDS_FOR_DISKS[item.state]]
        case Resource():
            return ["bring-online"]
        case Role():
            return ["manage"] if item.state is RoleState.ONLINE else ["manage", "start-role"]
        case _:
            return []


def _screen_steps(cluster: Cluster, role: Role) -> Iterator[NextStep]:
    state, key = state_of(cluster), key_of(role)
    for page in OBJECT_PAGES:
        if page.name == SCREEN and page.applies(state, key) and not page.refusal(state, key, Tier.OPERATOR):
            title = _("Look at the VM console of %(name)s") % {"name": role.name}
            text = _("The guest may hang, or only its heartbeat service may have stopped.")
            yield NextStep(title, text, str(page.label), page.url(cluster.slug, key))


def _first_offer(cluster: Cluster, item: Item, actions: Sequence[str], text: str) -> list[NextStep]:
    """Return the step for the first of these actions that is possible now, or none."""
    state, key = state_of(cluster), key_of(item)
    for name in actions:
        action = ACTIONS[name]
        if action.applies(state, key) and check_action(action, state, [key], Tier.OPERATOR).accepts:
            href = action_url(action, cluster.slug, [key])
            return [NextStep(action_title(action, item.name), text, f"{action_label(name)}…", href, is_action=True)]
    return []


def _open(cluster: Cluster, item: Item, title: str, text: str) -> NextStep:
    return NextStep(title, text, _("Open %(name)s") % {"name": item.name}, subject_href(cluster, key_of(item)))
