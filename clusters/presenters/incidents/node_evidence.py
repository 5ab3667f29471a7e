"""The evidence for the cause of a node's failure: below the cause, and as lines of the timeline."""

from collections.abc import Iterator, Mapping

from django.utils.functional import Promise
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy

from clusters.domain.incidents.node_causes import NodeCause
from clusters.domain.incidents.node_evidence import NodeFencing
from clusters.domain.incidents.node_logs import NodeEvent, NodeEventKind
from clusters.domain.keys import Key
from clusters.models import Cluster
from clusters.presenters.incidents.failed_nodes import FailedNode, stop_code_text
from clusters.presenters.incidents.phrases import Phrase, PhrasePart, joined, phrase, plain
from clusters.presenters.subject_urls import subject_href
from clusters.presenters.words.names import Names
from clusters.presenters.words.sentences import sentence

ANCHOR = "evidence"
"""The id of the line of the timeline that has decided."""
MAX_LOGGED = 8  # lines of one absence
SHOWN_IF_DECIDING = (NodeEventKind.PEER_LOSS, NodeEventKind.QUORUM_LOSS, NodeEventKind.LAST_ENTRY)
LINES: Mapping[NodeEventKind, Promise] = {
    NodeEventKind.BOOT: lazy("%(node)s booted."),
    NodeEventKind.UNEXPECTED_BOOT: lazy("%(node)s found that it had stopped without a shutdown."),
    NodeEventKind.SHUTDOWN_REQUEST: lazy("%(node)s began to shut down."),
    NodeEventKind.SHUTDOWN: lazy("%(node)s shut down."),
    NodeEventKind.SERVICE_FAILURE: lazy("The cluster service of %(node)s stopped."),
    NodeEventKind.NETWORK_HALT: lazy("The cluster service of %(node)s halted for lack of connections to other nodes."),
    NodeEventKind.PEER_LOSS: lazy("%(node)s logged the loss of the other nodes."),
    NodeEventKind.QUORUM_LOSS: lazy("%(node)s lost the quorum."),
    NodeEventKind.LAST_ENTRY: lazy("The journal of %(node)s ends without a shutdown."),
}
"""The line of the timeline for an event without further data."""


def evidence_phrase(cluster: Cluster, failure: FailedNode, names: Names) -> Phrase:
    diagnosis = failure.diagnosis
    boot: Phrase = ()
    if diagnosis.booted_at:
        boot = phrase(_("It booted at %(time)s."), time=diagnosis.booted_at)
    elif diagnosis.kept_running:
        boot = plain(_("It did not reboot."))
    if diagnosis.ended_later:
        boot = joined(plain(_("Later it also stopped without a shutdown.")), boot)
    if diagnosis.cause is NodeCause.NOT_KNOWN:
        fenced = _fencing(diagnosis.fencing) if diagnosis.fencing else ()
        return joined(plain(sentence(diagnosis.missing, names)), fenced, boot)
    if diagnosis.event:
        return joined(_logged(diagnosis.event), boot)
    return joined(_observed(cluster, failure, names), boot)


def _logged(event: NodeEvent) -> Phrase:
    in_journal = not event.event_id
    match event.kind:
        case NodeEventKind.UNEXPECTED_BOOT if event.stop_code:
            template = _("Stop code %(code)s, from %(event)s.")
        case NodeEventKind.UNEXPECTED_BOOT:
            template = _("It lost power, hung or was reset, or a crash left no record: %(event)s has no stop code.")
        case NodeEventKind.LAST_ENTRY:
            template = _("It lost power, crashed, hung or was reset. Its journal ends at %(time)s.")
        case NodeEventKind.PEER_LOSS:
            template = _("It logged the loss of the other nodes in %(event)s.")
        case NodeEventKind.QUORUM_LOSS:
            template = _("It logged the loss of another node, and then that of the quorum in %(event)s.")
        case NodeEventKind.NETWORK_HALT:
            template = _("Windows halted its Cluster service at %(time)s for lack of connections, from %(event)s.")
        case NodeEventKind.SERVICE_FAILURE if in_journal:
            template = _("Its journal shows that %(name)s failed at %(time)s.")
        case NodeEventKind.SERVICE_FAILURE:
            template = _("The service ended at %(time)s, from %(event)s.")
        case _ if in_journal:
            template = _("Its journal shows a shutdown at %(time)s.")
        case _:
            template = _("With %(name)s at %(time)s, from %(event)s.")
    link = PhrasePart(_("event %(id)s") % {"id": event.event_id}, f"#{ANCHOR}")
    code = PhrasePart(stop_code_text(event.stop_code), is_bold=True)
    return phrase(template, event=link, code=code, name=event.name or _("an unknown program"), time=event.at)


def _observed(cluster: Cluster, failure: FailedNode, names: Names) -> Phrase:
    """Return the evidence that the cluster or the console has, and not the node."""
    diagnosis = failure.diagnosis
    if request := diagnosis.request:
        href = subject_href(cluster, Key("operation", request.key))
        operation = PhrasePart(_("operation %(number)s") % {"number": request.number}, href)
        reason = _("Reason: “%(reason)s”") % {"reason": request.reason} if request.reason else ""
        return joined(phrase(_("In %(operation)s at %(time)s."), operation=operation, time=request.at), plain(reason))
    fenced = _fencing(diagnosis.fencing) if diagnosis.fencing else ()
    if diagnosis.cause is NodeCause.LOST_CONTACT and failure.absence.cut_off_at:
        template = _("At %(time)s it responded to the console, but not to the other nodes.")
        return joined(phrase(template, time=failure.absence.cut_off_at), fenced)
    if diagnosis.cause is NodeCause.SERVICE_STOPPED and failure.absence.stopped_at:
        return joined(phrase(_("Pacemaker was stopped there at %(time)s."), time=failure.absence.stopped_at), fenced)
    if diagnosis.failed_stop:
        role = names.get(diagnosis.failed_stop.role, diagnosis.failed_stop.role)
        why = _("%(role)s had failed to stop there.") % {"role": role}
    elif diagnosis.cause is NodeCause.FENCED_BY_CLUSTER:
        why = _("It was still a member then.")
    elif diagnosis.cause is NodeCause.FENCED_MANUALLY:
        why = _("The request came from stonith_admin, and not from the cluster.")
    else:
        why = _("Why it had stopped responding is not known.")
    return joined(fenced, plain(why))


def _fencing(fencing: NodeFencing) -> Phrase:
    if not fencing.origin:
        return phrase(_("It was fenced at %(time)s."), time=fencing.at)
    return phrase(_("%(node)s requested the fencing of %(time)s."), node=fencing.origin, time=fencing.at)


def logged_lines(failure: FailedNode, *, shows_account: bool) -> Iterator[tuple[str, NodeEvent]]:
    """Yield what the node has logged during its absence. The cluster events have its other entries."""
    log = failure.evidence.log
    until = failure.absence.returned_at
    if log is None or until is None:
        return
    deciding = failure.diagnosis.event
    events = [event for event in log.events if failure.absence.evidence_since <= event.at <= until]
    events = [event for event in events if event.kind not in SHOWN_IF_DECIDING and event != deciding][:MAX_LOGGED]
    for event in filter(None, (deciding, *events)):
        text = _line(event, shows_account=shows_account) % {
            "node": failure.absence.name,
            "name": event.name or _("an unknown program"),
            "account": event.account,
            "code": stop_code_text(event.stop_code),
        }
        if event.event_id:
            text = _("Event %(id)s: %(text)s") % {"id": event.event_id, "text": text}
        yield text, event


def _line(event: NodeEvent, *, shows_account: bool) -> str:
    match event.kind:
        case NodeEventKind.UNEXPECTED_BOOT if event.stop_code:
            return _("%(node)s found that it had crashed, with the stop code %(code)s.")
        case NodeEventKind.SHUTDOWN_REQUEST if event.account and shows_account:
            return _("%(account)s requested the shutdown of %(node)s, with %(name)s.")
        case NodeEventKind.SHUTDOWN_REQUEST if event.name:
            return _("%(name)s requested the shutdown of %(node)s.")
        case _:
            return str(LINES[event.kind])
