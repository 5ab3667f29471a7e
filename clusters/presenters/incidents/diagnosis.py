"""The second statement about an incident: why it happened."""

from collections import defaultdict
from collections.abc import Sequence
from dataclasses import dataclass

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clusters.domain.incidents.incident import Incident
from clusters.domain.incidents.lost_quorum import SHUT_DOWN_OUTSIDE, is_missing, may_lack_quorum, waits_for_quorum
from clusters.domain.incidents.paused_machines import (
    PAUSED_BY_STORAGE,
    VolumeTrouble,
    is_paused_by_storage,
    suspect_volumes,
)
from clusters.domain.incidents.rules import IncidentLevel, RuleCode, is_node_failure
from clusters.domain.items import Disk, Role
from clusters.domain.placement.guest_nodes import is_guest_node
from clusters.domain.state import State
from clusters.domain.states import DiskState
from clusters.models import Cluster
from clusters.presenters.current_state import state_of
from clusters.presenters.incidents.failed_nodes import OF_SEVERAL, FailedNode, cause_words, latest_failures
from clusters.presenters.incidents.node_evidence import evidence_phrase
from clusters.presenters.incidents.phrases import MAX_NAMES, Phrase, joined, named, plain
from clusters.presenters.words.incident_texts import cause_text
from clusters.presenters.words.names import Names
from clusters.presenters.words.sentences import sentence

OF_RESPONDING_NODES = frozenset({"no-quorum-runs-nothing", "no-quorum-still-runs"})
"""What the nodes that respond without a quorum report about their own roles."""


@dataclass(frozen=True, slots=True)
class Diagnosis:
    """The cause in a few words, or "" if only the `text` says it."""

    cause: str
    text: Phrase


def present_diagnosis(
    cluster: Cluster, incident: Incident, failures: tuple[FailedNode, ...], names: Names, *, is_operator: bool
) -> Diagnosis | None:
    """Return None if the answer is the summary, and nothing more is known."""
    state = state_of(cluster)
    summary = cause_text(incident, names) if incident.roles else ""
    is_general = incident.summary.code == f"incident-{incident.rule}"
    if incident.summary.code == SHUT_DOWN_OUTSIDE:
        text = _("Who stopped it is not known. It may have been UPS software.")
        return Diagnosis(_("the cluster was shut down"), joined(plain(summary), plain(text)))
    if waits_for_quorum(incident) or may_lack_quorum(incident, state):
        return _missing_nodes(state, names) or Diagnosis(
            "", plain(summary or _("No group of nodes reports a majority."))
        )
    if is_node_failure(incident.rule):
        reported = "" if is_general or not (incident.roles or failures) else cause_text(incident, names)
        return _of_node(cluster, failures, reported, names, is_operator=is_operator)
    if failures:
        return _nodes_that_were_missing(latest_failures(failures))
    if incident.rule == RuleCode.QUORUM and incident.highest_level is IncidentLevel.CRITICAL:
        # Its summary may now be that of the remaining margin.
        return Diagnosis(_("the quorum was lost"), plain(_("No role can start without quorum.")))
    if incident.rule == RuleCode.VOLUME_FAILED and summary and is_general and not incident.cause_ended_at:
        others = [disk for disk in state.all(Disk) if disk.state is DiskState.FAILED and disk.id != incident.subject.id]
        also = _("These disks have failed too: %(names)s") % {"names": named([disk.name for disk in others])}
        text = also if others else _("No other disk is reported as failed.")
        return Diagnosis(_("no node reaches the volume"), plain(text))
    return _of_paused_machine(cluster, incident, summary) or (Diagnosis("", plain(summary)) if summary else None)


def _of_paused_machine(cluster: Cluster, incident: Incident, summary: str) -> Diagnosis | None:
    """Name the volume while the machine is paused. Afterwards its state says nothing about the cause."""
    state = state_of(cluster)
    role = state.find(Role, incident.subject.id)
    if incident.summary != PAUSED_BY_STORAGE or not incident.is_open or not role or not is_paused_by_storage(role):
        return None
    volume = next(iter(suspect_volumes(role, state)), None)
    if volume is None or volume.trouble is VolumeTrouble.NOT_SEEN:
        return None
    if volume.trouble is VolumeTrouble.UNREACHABLE:
        cause = _("its node cannot use the volume %(volume)s")
    elif volume.trouble is VolumeTrouble.FULL:
        cause = _("the volume %(volume)s is full")
    else:
        cause = _("the volume %(volume)s is nearly full")
    return Diagnosis(cause % {"volume": volume.disk.name}, plain(summary))


def _of_node(
    cluster: Cluster, failures: Sequence[FailedNode], reported: str, names: Names, *, is_operator: bool
) -> Diagnosis:
    """Return the cause of the last failure. `reported` is what the cluster says about the node."""
    if not failures:
        return Diagnosis(_("not known"), joined(plain(reported), plain(_("The console has not read the node's log."))))
    failure = failures[-1]
    is_still_down = failure.diagnosis.is_pending and failure.absence.returned_at is None
    text = joined(plain(reported if is_still_down else ""), evidence_phrase(cluster, failure, names))
    return Diagnosis(cause_words(failure, shows_account=is_operator), text)


def _missing_nodes(state: State, names: Names) -> Diagnosis | None:
    """If all nodes are in the same state, that does not tell which ones have failed."""
    nodes = [node for node in state.nodes() if not is_guest_node(node)]
    missing = [node.name for node in nodes if is_missing(node)]
    if len(missing) in (0, len(nodes)):
        return None
    cause = ngettext("%(count)s of %(all)s nodes is missing", "%(count)s of %(all)s nodes are missing", len(missing))
    text = named(missing)
    if state.cluster.votes_needed:
        votes = {"needed": state.cluster.votes_needed, "votes": state.cluster.votes}
        text += " " + _("The quorum needs %(needed)s of %(votes)s votes.") % votes
    for remark in state.cluster.remarks:
        if remark.code in OF_RESPONDING_NODES:
            text += " " + sentence(remark, names)
    return Diagnosis(cause % {"count": len(missing), "all": len(nodes)}, plain(text))


def _nodes_that_were_missing(failures: Sequence[FailedNode]) -> Diagnosis:
    cause = ngettext("%(count)s node was missing", "%(count)s nodes were missing", len(failures))
    return Diagnosis(cause % {"count": len(failures)}, plain(causes_text(failures)))


def causes_text(failures: Sequence[FailedNode]) -> str:
    """Return why these nodes failed. Those with the same cause share a sentence."""
    by_cause = defaultdict[tuple[str, str], list[FailedNode]](list)
    for failure in failures:
        diagnosis = failure.diagnosis
        template = _("Why %(nodes)s failed is not known yet.") if diagnosis.is_pending else OF_SEVERAL[diagnosis.cause]
        by_cause[str(template), failure.stop_code].append(failure)
    sentences = []
    for (template, code), group in list(by_cause.items())[:MAX_NAMES]:
        nodes = named([failure.absence.name for failure in group]).removesuffix(".")
        shared = template % {"nodes": nodes, "code": code}
        sentences.append(shared if len(group) > 1 else group[0].sentence)
    if len(by_cause) > MAX_NAMES:
        sentences.append(_("The timeline has the other nodes."))
    return " ".join(sentences)
