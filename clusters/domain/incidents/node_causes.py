"""Decides why a node failed, for every kind of cluster. The first rule with evidence counts.

A rule claims only what its evidence shows. A reset, a hang and a loss of power leave the same traces, and Pacemaker
also fences nodes that are dead already.
"""

from collections.abc import Callable
from dataclasses import dataclass, replace
from datetime import datetime, timedelta
from enum import StrEnum

from clusters.domain.incidents.node_evidence import FailedStop, FenceRequest, NodeEvidence, NodeFencing
from clusters.domain.incidents.node_logs import LONGEST_SHUTDOWN, NodeEvent, NodeEventKind, NodeLog
from clusters.domain.messages import NOTHING, Message, say

CLOCK_ERROR = timedelta(seconds=5)  # a cause precedes its failure, as far as two clocks can tell
FIRST_EFFECTS = timedelta(minutes=1)  # such as missed heartbeats, or the end of a fencing
# A Windows node can notice its own loss of contact later than the others: a threshold allows 120 missed heartbeats.
OWN_LOSS = timedelta(seconds=120) + FIRST_EFFECTS
SAME_BOOT = timedelta(minutes=2)  # Windows writes event 41 seconds after event 12
LONGEST_SILENCE = timedelta(days=1)  # of a journal
UPDATE_PROGRAMS = frozenset({"mousocoreworker.exe", "wuauclt.exe"})
MANUAL_CLIENT = "stonith_admin"
RELAYING_CLIENT = "pacemaker-fenced"  # the request came from the fenced node itself, so that was running
WRITTEN_AT_BOOT = (NodeEventKind.BOOT, NodeEventKind.UNEXPECTED_BOOT)
LOST_QUORUM = say("node-cause-lost-quorum")
LOST_QUORUM_WITH_PEER = say("node-cause-lost-quorum-with-peer")


class NodeCause(StrEnum):
    FENCED_BY_CLUSTER = "fenced-by-cluster"
    FENCED_MANUALLY = "fenced-manually"
    SHUT_DOWN = "shut-down"
    LOST_CONTACT = "lost-contact"
    SERVICE_STOPPED = "service-stopped"
    CRASHED = "crashed"
    SILENT_AND_FENCED = "silent-and-fenced"
    NO_SHUTDOWN = "no-shutdown"
    NOT_KNOWN = "not-known"


@dataclass(frozen=True, slots=True)
class NodeDiagnosis:
    """A cause with the evidence that decided. `missing` says why the cause is not known."""

    cause: NodeCause
    event: NodeEvent | None = None
    fencing: NodeFencing | None = None
    failed_stop: FailedStop | None = None
    request: FenceRequest | None = None
    booted_at: datetime | None = None
    kept_running: bool = False  # it did not reboot
    ended_later: bool = False  # after its failure, it also crashed, lost power or was reset
    missing: Message = NOTHING
    is_pending: bool = False  # the cause is not known, but the log of the node is still to be read


def diagnose(evidence: NodeEvidence) -> NodeDiagnosis:
    """Return why the node failed, or what is missing to tell."""
    facts = _Facts(evidence)
    rules = RULES_FOR_UNOBSERVED if evidence.absence.unobserved_since else RULES
    found = next(filter(None, (rule(facts) for rule in rules)), None) or _not_known(facts)
    has_outlived = found.cause in (NodeCause.LOST_CONTACT, NodeCause.SERVICE_STOPPED)
    ended_later = has_outlived and facts.unexpected_next_boot() is not None
    return replace(found, booted_at=facts.booted_at, kept_running=facts.kept_running, ended_later=ended_later)


def is_by_windows_update(diagnosis: NodeDiagnosis) -> bool:
    """Other programs that restart after updates, such as svchost.exe, also do so for other reasons."""
    event = diagnosis.event
    return diagnosis.cause is NodeCause.SHUT_DOWN and event is not None and event.name.casefold() in UPDATE_PROGRAMS


class _Facts:
    """The evidence that belongs to this absence: it follows the node's last join, and precedes its next boot."""

    def __init__(self, evidence: NodeEvidence) -> None:
        self.evidence = evidence
        self.absence = absence = evidence.absence
        self.log = evidence.log or NodeLog()
        since = absence.evidence_since
        until = absence.returned_at + CLOCK_ERROR if absence.returned_at else None
        boots = [event.at for event in self.log.events if event.kind is NodeEventKind.BOOT]
        self.boots = [at for at in boots if _is_between(since, at, until)]
        self.booted_at = min(self.boots, default=None)
        self.kept_running = not self.boots and any(at < since for at in boots)
        self.events = [event for event in self.log.events if _is_between(since, event.at, self.booted_at or until)]
        self.fencings = [fencing for fencing in evidence.fencings if _is_between(since, fencing.at, until)]

    def of_kind(self, *kinds: NodeEventKind) -> list[NodeEvent]:
        return [event for event in self.events if event.kind in kinds]

    def precedes_failure(self, at: datetime) -> bool:
        return self.absence.evidence_since <= at <= self.absence.began_at + CLOCK_ERROR

    def is_at_failure(self, at: datetime) -> bool:
        return self.absence.evidence_since <= at <= self.absence.began_at + FIRST_EFFECTS

    def is_own_loss(self, event: NodeEvent) -> bool:
        """Return whether this loss of contact, which the node has logged, is the failure that the others noticed.

        A service that has failed restarts by itself, and may then find no other node.
        """
        failures = [one.at for one in self.of_kind(NodeEventKind.SERVICE_FAILURE) if self.precedes_failure(one.at)]
        if any(at + FIRST_EFFECTS <= event.at for at in failures):
            return False
        return event.at <= self.absence.began_at + OWN_LOSS

    def own_losses(self, kind: NodeEventKind) -> list[NodeEvent]:
        return [event for event in self.of_kind(kind) if self.is_own_loss(event)]

    def shutdown_requests(self) -> list[NodeEvent]:
        """Return those of the boot in which the node failed. They can be much older than other evidence."""
        since = self.absence.evidence_since
        boots = [event.at for event in self.log.events if event.kind is NodeEventKind.BOOT and event.at < since]
        earliest = max([since - LONGEST_SHUTDOWN, self.absence.joined_at or since - LONGEST_SHUTDOWN, *boots])
        requests = (event for event in self.log.events if event.kind is NodeEventKind.SHUTDOWN_REQUEST)
        earlier = [event for event in requests if earliest <= event.at < since]
        return [*earlier, *self.of_kind(NodeEventKind.SHUTDOWN_REQUEST)]

    def lost_peers(self) -> dict[str, NodeEvent]:
        """Return the events with which the node has removed others that had not failed, by their name."""
        joins = {peer.name.casefold(): peer.joined_at for peer in self.absence.peers}
        lost: dict[str, NodeEvent] = {}
        for event in self.of_kind(NodeEventKind.PEER_LOSS):
            name = event.name.casefold()
            if name in joins and event.at > (joins[name] or self.absence.evidence_since):
                lost.setdefault(name, event)
        return lost

    def was_cut_off(self) -> bool:
        """Return whether the console reached the node while the others did not. That also happens after a boot."""
        return self.is_first_sign(self.absence.cut_off_at)

    def is_first_sign(self, at: datetime | None) -> bool:
        """Return whether the console saw something at the failure, and before any fencing or boot."""
        ends = [fencing.at for fencing in self.fencings] + self.boots
        return at is not None and self.is_at_failure(at) and all(at < end for end in ends)

    def has_signs_of_partition(self) -> bool:
        """Return whether the node noticed a loss of others. Its service then ends, and people may reset it."""
        has_halted = bool(self.own_losses(NodeEventKind.NETWORK_HALT))
        return has_halted or bool(self.lost_peers() or self.of_kind(NodeEventKind.QUORUM_LOSS))

    def last_sign_of_life(self) -> datetime | None:
        signs = (event.at for event in self.events if event.kind not in WRITTEN_AT_BOOT)
        return max(signs, default=None)

    def ended_with_failure(self) -> bool:
        """Return whether the node's next boot explains its absence. A later reset is a cure, and not the cause."""
        last = self.last_sign_of_life()
        has_outlived = last is not None and last > self.absence.began_at + CLOCK_ERROR
        has_other_trouble = self.has_signs_of_partition() or bool(self.of_kind(NodeEventKind.SERVICE_FAILURE))
        return self.booted_at is not None and not has_outlived and not has_other_trouble

    def unexpected_boot(self) -> NodeEvent | None:
        """Return event 41 of the next boot, if that boot explains the absence."""
        return self.unexpected_next_boot() if self.ended_with_failure() else None

    def unexpected_next_boot(self) -> NodeEvent | None:
        if self.booted_at is None:
            return None
        until = min([self.booted_at + SAME_BOOT, *(at - CLOCK_ERROR for at in self.boots[1:])])
        unexpected = (event for event in self.log.events if event.kind is NodeEventKind.UNEXPECTED_BOOT)
        return next((event for event in unexpected if self.booted_at - CLOCK_ERROR <= event.at <= until), None)


def _is_between(since: datetime, at: datetime, until: datetime | None) -> bool:
    return since <= at and (until is None or at <= until)


def _fenced_on_request(facts: _Facts) -> NodeDiagnosis | None:
    """A person who fences a node that has failed already is not the cause."""
    if not facts.fencings or facts.was_cut_off():
        return None
    first = facts.fencings[0]
    if facts.absence.condemned_at and facts.is_at_failure(facts.absence.condemned_at):
        stop = next((stop for stop in facts.evidence.failed_stops if facts.precedes_failure(stop.at)), None)
        return NodeDiagnosis(NodeCause.FENCED_BY_CLUSTER, fencing=first, failed_stop=stop)
    requests = [request for request in facts.evidence.requests if request.at >= facts.absence.evidence_since]
    if requests:
        is_cause = requests[0].at <= facts.absence.began_at
        return NodeDiagnosis(NodeCause.FENCED_MANUALLY, fencing=first, request=requests[0]) if is_cause else None
    # Pacemaker joins its own request to one that is in progress, and then reports both.
    for fencing in facts.fencings:
        is_first = fencing.at - first.at <= CLOCK_ERROR and facts.is_at_failure(fencing.at)
        if is_first and fencing.client.partition(".")[0] == MANUAL_CLIENT:
            return NodeDiagnosis(NodeCause.FENCED_MANUALLY, fencing=fencing)
    return None


def _shut_down(facts: _Facts) -> NodeDiagnosis | None:
    """Windows also logs requests that are cancelled later. A journal can lack the end of a shutdown, or the request."""
    ends = facts.of_kind(NodeEventKind.SHUTDOWN)
    if facts.log.is_journal:
        evidence = (facts.of_kind(NodeEventKind.SHUTDOWN_REQUEST) or ends)[-1:]
    else:
        evidence = facts.shutdown_requests()[-1:] if ends else []
    if evidence and evidence[0].at <= facts.absence.began_at + CLOCK_ERROR:
        return NodeDiagnosis(NodeCause.SHUT_DOWN, evidence[0])
    return None


def _lost_contact(facts: _Facts) -> NodeDiagnosis | None:
    if facts.was_cut_off():
        return NodeDiagnosis(NodeCause.LOST_CONTACT, fencing=next(iter(facts.fencings), None))
    if halts := facts.own_losses(NodeEventKind.NETWORK_HALT):
        return NodeDiagnosis(NodeCause.LOST_CONTACT, halts[0])
    lost = {name: event for name, event in facts.lost_peers().items() if facts.is_own_loss(event)}
    began_at = facts.absence.began_at
    members = [peer.name.casefold() for peer in facts.absence.peers if (peer.joined_at or began_at) <= began_at]
    if members and all(name in lost for name in members):
        return NodeDiagnosis(NodeCause.LOST_CONTACT, lost[members[0]])
    # The service ends with the quorum, often before it has logged each lost node. If the cluster had no quorum either,
    # every healthy node has logged the same about the one that was cut off.
    quorum_losses = facts.own_losses(NodeEventKind.QUORUM_LOSS)
    if quorum_losses and not facts.absence.lacked_quorum and any(name in lost for name in members):
        return NodeDiagnosis(NodeCause.LOST_CONTACT, quorum_losses[0])
    return None


def _service_stopped(facts: _Facts) -> NodeDiagnosis | None:
    failures = [event for event in facts.of_kind(NodeEventKind.SERVICE_FAILURE) if facts.precedes_failure(event.at)]
    if failures and not facts.has_signs_of_partition():
        return NodeDiagnosis(NodeCause.SERVICE_STOPPED, failures[0])
    # Every shutdown also stops the service, so only a fencing or the node's log can tell the two apart.
    if facts.is_first_sign(facts.absence.stopped_at) and (facts.fencings or facts.kept_running):
        return NodeDiagnosis(NodeCause.SERVICE_STOPPED, fencing=next(iter(facts.fencings), None))
    return None


def _crashed(facts: _Facts) -> NodeDiagnosis | None:
    event = facts.unexpected_boot()
    return NodeDiagnosis(NodeCause.CRASHED, event) if event and event.stop_code else None


def _silent_and_fenced(facts: _Facts) -> NodeDiagnosis | None:
    """A node with a failed stop, or one that requested its own fencing, was not silent."""
    has_failed_stop = any(facts.is_at_failure(stop.at) for stop in facts.evidence.failed_stops)
    is_relayed = any(fencing.client.partition(".")[0] == RELAYING_CLIENT for fencing in facts.fencings)
    if facts.fencings and not has_failed_stop and not is_relayed:
        return NodeDiagnosis(NodeCause.SILENT_AND_FENCED, fencing=facts.fencings[0])
    return None


def _no_shutdown(facts: _Facts) -> NodeDiagnosis | None:
    if facts.fencings:  # which ends every node without a shutdown
        return None
    if event := facts.unexpected_boot():
        return NodeDiagnosis(NodeCause.NO_SHUTDOWN, event)
    if not facts.log.is_journal or facts.booted_at is None or not facts.ended_with_failure():
        return None
    # The journal of a quiet node can end long before the failure. One that ends before its join is of another boot.
    earliest = facts.absence.joined_at or facts.absence.began_at - LONGEST_SILENCE
    ends = [event for event in facts.log.events if event.kind is NodeEventKind.LAST_ENTRY]
    ends = [event for event in ends if earliest - FIRST_EFFECTS <= event.at < facts.booted_at]
    has_shutdown = facts.of_kind(NodeEventKind.SHUTDOWN_REQUEST, NodeEventKind.SHUTDOWN)
    return NodeDiagnosis(NodeCause.NO_SHUTDOWN, ends[-1]) if ends and not has_shutdown else None


def _only_boot(facts: _Facts) -> NodeDiagnosis | None:
    """Without the time of the failure, only a single boot can be matched with it."""
    if len(facts.boots) != 1 or facts.fencings or facts.has_signs_of_partition():
        return None
    return _shut_down(facts) or _crashed(facts) or _no_shutdown(facts)


def _not_known(facts: _Facts) -> NodeDiagnosis:
    last = facts.last_sign_of_life()
    if facts.absence.unobserved_since and facts.fencings:
        missing = say("node-cause-unobserved")
    elif facts.evidence.log is None:
        missing = facts.evidence.unread
    elif not facts.absence.unobserved_since and facts.own_losses(NodeEventKind.QUORUM_LOSS):
        missing = LOST_QUORUM_WITH_PEER if facts.lost_peers() else LOST_QUORUM
    elif facts.log.gap:
        missing = facts.log.gap
    elif facts.absence.unobserved_since:
        missing = say("node-cause-unobserved")
    elif facts.booted_at and last and last > facts.absence.began_at + CLOCK_ERROR:
        missing = say("node-cause-outlived")
    else:
        missing = say("node-cause-not-logged")
    fencing = next(iter(facts.fencings), None)
    return NodeDiagnosis(NodeCause.NOT_KNOWN, fencing=fencing, missing=missing, is_pending=facts.evidence.awaits_log)


Rule = Callable[[_Facts], NodeDiagnosis | None]

RULES: tuple[Rule, ...] = (
    _fenced_on_request,
    _shut_down,
    _lost_contact,
    _service_stopped,
    _crashed,
    _silent_and_fenced,
    _no_shutdown,
)
RULES_FOR_UNOBSERVED: tuple[Rule, ...] = (_only_boot,)
