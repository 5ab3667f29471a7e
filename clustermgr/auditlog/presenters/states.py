"""The state of the seal and of each receiver, for the page Audit log and the health of the console."""

from dataclasses import dataclass
from datetime import datetime, timedelta

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy
from django.utils.translation import ngettext

from clustermgr.auditlog.forms import FORMATS, address_text
from clustermgr.auditlog.services import checking, sealing
from clustermgr.auditlog.services.connections import Failure
from clustermgr.auditlog.services.delivery import SEAL_INTERVAL
from clustermgr.auditlog.words import finding_text
from clustermgr.auditlog.worker.sealing import CHECK_INTERVAL, is_checking
from clusters.models import AuditEntry, AuditReceiver
from clusters.presenters.words.states import StateMark

LATE = timedelta(minutes=2)

FAILURES = {
    Failure.UNKNOWN_NAME.value: lazy("The host name is not known."),
    Failure.UNREACHABLE.value: lazy("The receiver cannot be reached."),
    Failure.TIMEOUT.value: lazy("The receiver does not respond in time. Check that it uses TLS on this port."),
    Failure.UNTRUSTED.value: lazy("The certificate of the receiver is not trusted."),
    Failure.TLS.value: lazy("The encrypted connection failed."),
    Failure.CLOSED.value: lazy("The receiver closed the connection early. It may require a client certificate."),
    Failure.ANSWER.value: lazy("The receiver did not accept the entries."),
    Failure.SECRET.value: lazy("The stored secrets of this receiver cannot be decrypted. Enter them again."),
}


@dataclass(frozen=True, slots=True)
class SealState:
    """`findings` are those of the last check."""

    mark: StateMark
    text: str
    findings: tuple[str, ...]
    checked_at: datetime | None
    is_checking: bool
    last_seal: str


@dataclass(frozen=True, slots=True)
class ReceiverState:
    """A receiver as pages show it."""

    receiver: AuditReceiver
    format: str
    address: str
    mark: StateMark
    text: str


def seal_state(now: datetime) -> SealState:
    """Return whether the log was intact at the last check, and whether new entries are sealed."""
    ends = sealing.chain()
    findings = tuple(map(finding_text, checking.stored_findings(ends)))
    waiting_since = AuditEntry.objects.filter(number=None).order_by("pk").values_list("at", flat=True).first()
    if findings:
        mark = StateMark("crit", "crit", _("Not intact"))
        text = _("The last check found faults in the audit log.")
    elif waiting_since and now - waiting_since > LATE:
        mark = StateMark("warn", "warn", _("Not sealed"))
        text = _("New entries are not sealed. Check that a process of the console runs with its controllers.")
    elif ends.checked_at is None or now - ends.checked_at > 2 * CHECK_INTERVAL:
        mark = StateMark("unknown", "unk", _("Not checked"))
        text = _("The seals have not been checked recently.")
    elif not ends.checked_number:
        mark = StateMark("unknown", "unk", _("Empty"))
        text = _("The last check found no sealed entries. The log is new, or its entries were removed.")
    else:
        mark = StateMark("good", "good", _("Intact"))
        text = _("No entry up to number %(number)s was changed, removed or inserted.") % {"number": ends.checked_number}
    last_seal = str(ends) if ends.last_number else ""
    return SealState(mark, text, findings, ends.checked_at, is_checking(ends), last_seal)


def receiver_states(now: datetime) -> list[ReceiverState]:
    """Return all receivers."""
    ends = sealing.chain()
    return [
        ReceiverState(
            receiver,
            str(FORMATS.get(receiver.format, receiver.format)),
            address_text(receiver),
            *_delivery(receiver, max(0, ends.last_number - max(receiver.position, ends.deleted_number)), now),
        )
        for receiver in AuditReceiver.objects.all()
    ]


def _delivery(receiver: AuditReceiver, waiting: int, now: datetime) -> tuple[StateMark, str]:
    rest = ngettext("%(count)s entry is waiting.", "%(count)s entries are waiting.", waiting) % {"count": waiting}
    if receiver.failure:
        detail = f"({receiver.failure_detail})" if receiver.failure_detail else ""
        parts = (str(FAILURES.get(receiver.failure, "")), detail, rest if waiting else "")
        return StateMark("crit", "crit", _("Not delivered")), " ".join(filter(None, parts))
    if receiver.delivered_at is None or now - receiver.delivered_at > SEAL_INTERVAL + LATE:
        text = _("Nothing was sent in the last hour. Check that a process of the console runs with its controllers.")
        return StateMark("warn", "warn", _("Not delivered")), text
    if waiting:
        return StateMark("busy", "work", _("Sending")), rest
    return StateMark("good", "good", _("Delivered")), _("All sealed entries were delivered.")
