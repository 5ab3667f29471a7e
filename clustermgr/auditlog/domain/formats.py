"""Writes entries as JSON, CEF and syslog messages (RFC 5424, framed as in RFC 5425), and finds their seals again."""

import json
import re
from datetime import datetime
from enum import StrEnum

from clusters.domain.audit.entry import AuditRecord, time_text
from clusters.domain.audit.events import ALARMING, AuditEvent, Way
from clusters.domain.audit.seals import ChainLink

PROGRAM = "clustermgr"
# The facility and the severities of syslog.
LOG_AUDIT = 13
WARNING = 4
INFORMATIONAL = 6
MAX_SEQUENCE_ID = 2**31 - 1
SEAL = r"[0-9a-f]{8}\.[0-9a-f]{64}"

# Number and seal come first, before any text that a person can choose.
_LINK = re.compile(rf'\{{"number": ?(\d{{1,18}}), ?"seal": ?"({SEAL})"|\|externalId=(\d{{1,18}}) cs6=({SEAL}) ')
_CEF_VALUE = str.maketrans({"\\": "\\\\", "=": "\\=", "\n": "\\n", "\r": "\\r"})
_NOT_IN_HEADER = re.compile(r"[^A-Za-z0-9._-]")


class Format(StrEnum):
    """How a receiver gets the entries. The values are stored."""

    SYSLOG = "syslog"
    CEF = "cef"
    JSON = "json"
    HTTPS = "https"


def seal_notice(link: ChainLink, now: datetime) -> AuditRecord:
    """Return the hourly message with the last seal. It is sent, but not stored."""
    return AuditRecord(
        key="",
        at=now,
        event=AuditEvent.LAST_SEAL,
        person="",
        way=Way.SCHEDULE,
        token="",
        address="",
        cluster="",
        subject="",
        details={},
        signature="",
        number=link.number,
        sealed_at=now,
        seal=link.seal,
    )


def fields_of(entry: AuditRecord) -> dict[str, object]:
    """Return the entry as other programs receive it."""
    return {
        "number": entry.number,
        "seal": entry.seal,
        "id": entry.key,
        "at": time_text(entry.at),
        "event": entry.event,
        "person": entry.person,
        "way": entry.way,
        "token": entry.token,
        "address": entry.address,
        "cluster": entry.cluster,
        "subject": entry.subject,
        "details": entry.details,
    }


def json_line(entry: AuditRecord) -> str:
    """Return the entry as one line of ASCII, without the line break."""
    return json.dumps(fields_of(entry), separators=(",", ":"))


def cef_line(entry: AuditRecord) -> str:
    """Return the entry in the Common Event Format."""
    values = {
        "externalId": entry.number,
        "cs6": entry.seal,
        "cs6Label": "seal",
        "rt": round(entry.at.timestamp() * 1000),
        "suser": entry.person,
        "c6a2" if ":" in entry.address else "src": entry.address,
    }
    own = {"way": entry.way, "token": entry.token, "cluster": entry.cluster, "subject": entry.subject}
    for place, (label, text) in enumerate(own.items(), 1):
        values |= {f"cs{place}": text, f"cs{place}Label": label} if text else {}
    values["msg"] = json.dumps(entry.details, separators=(",", ":")) if entry.details else ""
    extension = " ".join(f"{name}={str(value).translate(_CEF_VALUE)}" for name, value in values.items() if value != "")
    event = _header(entry.event, 40)
    severity = 7 if entry.event in ALARMING else 3
    return f"CEF:0|{PROGRAM}|Cluster Console|1|{event}|{event.replace('-', ' ')}|{severity}|{extension}"


def syslog_message(entry: AuditRecord, host: str, text: str) -> str:
    """Return the message with the header of RFC 5424."""
    priority = LOG_AUDIT * 8 + (WARNING if entry.event in ALARMING else INFORMATIONAL)
    has_place = entry.number and entry.event != AuditEvent.LAST_SEAL
    data = f'[meta sequenceId="{((entry.number or 1) - 1) % MAX_SEQUENCE_ID + 1}"]' if has_place else "-"
    return (
        f"<{priority}>1 {time_text(entry.at)} {_header(host, 255)} {PROGRAM} - {_header(entry.event, 32)} {data} {text}"
    )


def framed(entry: AuditRecord, form: Format, host: str) -> bytes:
    """Return the bytes that a receiver gets for the entry."""
    if form in (Format.JSON, Format.HTTPS):
        return f"{json_line(entry)}\n".encode()
    text = cef_line(entry) if form is Format.CEF else json_line(entry)
    message = syslog_message(entry, host, text).encode(errors="replace")
    return b"%d %b" % (len(message), message)


def link_in(line: str) -> ChainLink | None:
    """Return number and seal of a line that the console has sent or exported, whatever a receiver has put before it."""
    found = _LINK.search(line)
    return ChainLink(int(found[1] or found[3]), found[2] or found[4]) if found else None


def _header(text: str, length: int) -> str:
    return _NOT_IN_HEADER.sub("_", text)[:length] or "-"
