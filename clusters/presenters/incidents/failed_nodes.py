"""The failed nodes of an incident, each with its cause in a few words."""

from collections.abc import Iterable, Mapping
from dataclasses import dataclass

from django.utils.functional import Promise
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy

from clusters.domain.incidents.incident import Incident
from clusters.domain.incidents.node_causes import NodeCause, NodeDiagnosis, diagnose, is_by_windows_update
from clusters.domain.incidents.node_evidence import Absence, NodeEvidence
from clusters.incidents.node_evidence import EvidenceQuery, evidence_of
from clusters.models import Cluster
from clusters.presenters.current_state import moment_of

CAUSES: Mapping[NodeCause, tuple[Promise, Promise]] = {
    NodeCause.FENCED_BY_CLUSTER: (lazy("the cluster fenced it"), lazy("The cluster fenced %(node)s.")),
    NodeCause.FENCED_MANUALLY: (lazy("it was fenced manually"), lazy("%(node)s was fenced manually.")),
    NodeCause.SHUT_DOWN: (lazy("it was shut down"), lazy("%(node)s was shut down.")),
    NodeCause.LOST_CONTACT: (lazy("it lost contact with the others"), lazy("%(node)s lost contact with the others.")),
    NodeCause.SERVICE_STOPPED: (lazy("its cluster service stopped"), lazy("The cluster service of %(node)s stopped.")),
    NodeCause.CRASHED: (lazy("the node crashed"), lazy("%(node)s crashed, with the stop code %(code)s.")),
    NodeCause.SILENT_AND_FENCED: (
        lazy("it fell silent, and was fenced"),
        lazy("%(node)s fell silent, and was fenced."),
    ),
    NodeCause.NO_SHUTDOWN: (lazy("it stopped without a shutdown"), lazy("%(node)s stopped without a shutdown.")),
    NodeCause.NOT_KNOWN: (lazy("not known"), lazy("Why %(node)s failed is not known.")),
}
"""What follows "Cause:", and the same as a sentence."""
OF_SEVERAL: Mapping[NodeCause, Promise] = {
    NodeCause.FENCED_BY_CLUSTER: lazy("The cluster fenced %(nodes)s."),
    NodeCause.FENCED_MANUALLY: lazy("%(nodes)s were fenced manually."),
    NodeCause.SHUT_DOWN: lazy("%(nodes)s were shut down."),
    NodeCause.LOST_CONTACT: lazy("%(nodes)s lost contact with the others."),
    NodeCause.SERVICE_STOPPED: lazy("The cluster service stopped on %(nodes)s."),
    NodeCause.CRASHED: lazy("%(nodes)s crashed, with the stop code %(code)s."),
    NodeCause.SILENT_AND_FENCED: lazy("%(nodes)s fell silent, and were fenced."),
    NodeCause.NO_SHUTDOWN: lazy("%(nodes)s stopped without a shutdown."),
    NodeCause.NOT_KNOWN: lazy("Why %(nodes)s failed is not known."),
}


@dataclass(frozen=True, slots=True)
class FailedNode:
    """One absence of a node."""

    evidence: NodeEvidence
    diagnosis: NodeDiagnosis

    @property
    def absence(self) -> Absence:
        return self.evidence.absence

    @property
    def stop_code(self) -> str:
        """As Windows shows it, or ""."""
        event = self.diagnosis.event
        return stop_code_text(event.stop_code) if event and event.stop_code else ""

    @property
    def sentence(self) -> str:
        """The cause, without the account that shut the node down."""
        if self.diagnosis.is_pending:
            template = _("Why %(node)s failed is not known yet.")
        elif is_by_windows_update(self.diagnosis):
            template = _("Windows Update restarted %(node)s.")
        else:
            template = str(CAUSES[self.diagnosis.cause][1])
        return template % {"node": self.absence.name, "code": self.stop_code}


def failed_nodes_of(cluster: Cluster, incident: Incident) -> tuple[FailedNode, ...]:
    """Return all absences, the oldest first, as far as they had happened at the moment that the page shows."""
    return failed_nodes_of_each([(cluster, incident)])[0]


def failed_nodes_of_each(incidents: Iterable[tuple[Cluster, Incident]]) -> list[tuple[FailedNode, ...]]:
    """Return the same for a list of incidents, without further queries for each."""
    queries = []
    for cluster, incident in incidents:
        moment = moment_of(cluster)
        queries.append(EvidenceQuery(cluster.pk, incident, moment.end if moment else None))
    return [tuple(FailedNode(one, diagnose(one)) for one in evidence) for evidence in evidence_of(queries)]


def latest_failures(failures: tuple[FailedNode, ...]) -> list[FailedNode]:
    """Return the last absence of each node, by name."""
    latest = {failure.absence.node: failure for failure in failures}
    return sorted(latest.values(), key=lambda failure: failure.absence.name)


def cause_words(failure: FailedNode, *, shows_account: bool) -> str:
    """Return what follows "Cause:". Only users who may download the logs of nodes see their accounts."""
    diagnosis = failure.diagnosis
    if diagnosis.is_pending:
        return _("not known yet")
    if diagnosis.request:
        return _("%(user)s fenced it") % {"user": diagnosis.request.user}
    if is_by_windows_update(diagnosis):
        return _("Windows Update restarted it")
    if diagnosis.event and diagnosis.event.account and shows_account:
        return _("%(user)s shut it down") % {"user": diagnosis.event.account}
    return str(CAUSES[diagnosis.cause][0])


def stop_code_text(code: int) -> str:
    return f"0x{code:08X}"
