"""What to do about the cause of a node's failure. The step stays after the node has returned."""

from django.urls import reverse
from django.utils.translation import gettext as _

from clusters.domain.incidents.node_causes import (
    LOST_QUORUM,
    LOST_QUORUM_WITH_PEER,
    NodeCause,
    NodeDiagnosis,
    is_by_windows_update,
)
from clusters.domain.incidents.node_logs import NO_JOURNAL, NOT_IN_ENDPOINT
from clusters.models import Cluster
from clusters.presenters.incidents.failed_nodes import FailedNode
from clusters.presenters.incidents.step_list import NextStep
from clusters.presenters.words.names import Names


def advice_step(
    cluster: Cluster, incident: int | None, failure: FailedNode, names: Names, *, is_operator: bool
) -> NextStep | None:
    """Return None while the cause is being found, and if a person has stopped the node on purpose."""
    diagnosis = failure.diagnosis
    node = (
        _("Open %(name)s") % {"name": failure.absence.name},
        reverse("node", args=[cluster.slug, failure.absence.node]),
    )
    logs = (_("Download logs"), f"{reverse('logs', args=[cluster.slug])}?incident={incident}") if is_operator else node
    networks = _("Open the networks"), reverse("networks", args=[cluster.slug])
    if diagnosis.failed_stop:
        role = names.get(diagnosis.failed_stop.role, diagnosis.failed_stop.role)
        title = _("Find out why %(role)s did not stop") % {"role": role}
        return _step(title, _("Otherwise its next stop can fence another node."), logs)
    if is_by_windows_update(diagnosis):
        return _step(_("Check the update policy of all nodes"), _("The others may restart, too."), node)
    match diagnosis.cause:
        case NodeCause.FENCED_BY_CLUSTER:
            return _step(_("Find out why the cluster fenced it"), _("Look for a failed resource in the log."), logs)
        case NodeCause.LOST_CONTACT:
            return _step(_("Check its cluster networks"), _("A node that stalls looks the same."), networks)
        case NodeCause.SERVICE_STOPPED:
            return _step_for_service(diagnosis, logs)
        case NodeCause.CRASHED:
            text = _("Look up the stop code, and look for a memory dump.")
            return _step(_("Find the reason for the crash"), text, logs)
        case NodeCause.SILENT_AND_FENCED:
            text = _("Fencing is the reaction, and not the first fault.")
            return _step(_("Check its power and its cluster network"), text, node)
        case NodeCause.NO_SHUTDOWN:
            text = _("Look for a loss of power or a reset, and for a crash dump.")
            return _step(_("Read the log of its management controller"), text, node)
        case NodeCause.NOT_KNOWN if not diagnosis.is_pending:
            return _step_without_cause(diagnosis, logs=logs, networks=networks)
        case _:
            return None


def _step_for_service(diagnosis: NodeDiagnosis, logs: tuple[str, str]) -> NextStep:
    if diagnosis.event:
        return _step(_("Read its cluster log"), _("Look at the minute before the service ended."), logs)
    text = _("Pacemaker fences a node that leaves with active resources.") if diagnosis.fencing else ""
    return _step(_("Find out who stopped Pacemaker there"), text, logs)


def _step_without_cause(diagnosis: NodeDiagnosis, *, logs: tuple[str, str], networks: tuple[str, str]) -> NextStep:
    if diagnosis.missing in (LOST_QUORUM, LOST_QUORUM_WITH_PEER):
        text = _("A node needs a majority of the votes to stay in the cluster.")
        return _step(_("Check its cluster networks and the witness"), text, networks)
    manual = reverse("document", args=["alerts"]) + "#why-did-a-node-fail"
    if diagnosis.missing == NOT_IN_ENDPOINT:
        privileges = reverse("document", args=["windows"]) + "#privileges-of-the-jea-roles"
        text = _("Look for events 41, 1074 and 7031. You can let the console read them after the next failure.")
        return _step(_("Read the System log of the node"), text, (_("How to allow that"), privileges))
    if diagnosis.missing == NO_JOURNAL:
        text = _("The next failure then leaves a record.")
        return _step(_("Make its journal persistent"), text, (_("How to do that"), manual))
    return _step(_("Read the logs of the node"), _("Look at the minutes before the failure."), logs)


def _step(title: str, text: str, link: tuple[str, str]) -> NextStep:
    return NextStep(title, text, *link, is_advice=True)
