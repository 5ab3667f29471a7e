"""Reads when a node booted, and what its journal says about shutdowns and the services of the cluster."""

import json
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import UTC, datetime, timedelta

from clustermgr.backends.pacemaker.parsing.document import UnreadableOutput
from clusters.contract.backend import Refused, Unreachable
from clusters.contract.ssh.errors import TransportError
from clusters.contract.ssh.transport import Transport
from clusters.domain.incidents.node_logs import NO_JOURNAL, NodeEvent, NodeEventKind, NodeLog
from clusters.domain.messages import NOTHING, say
from clusters.domain.values.legible import legible

DEADLINE_SECONDS = 30.0
MAX_REASON = 400

# From the message catalogue of systemd. No single one marks every shutdown: `systemctl reboot` can bypass logind, and
# the last messages are lost if /var is unmounted before.
SHUTDOWN_BEGUN = "98268866d1d54a499c4e98921d93bc40"
UNIT_STARTED = "39f53479d3a045ac8e11786248231fbf"
UNIT_FAILED = "d9b373ed55a64feb8242e02dbe79a49c"  # since systemd 240
JOURNAL_STOPPED = "d93fb3c9c24d451a97cea615ce59c00b"  # also when journald restarts, but then it is not the last entry
KINDS = {
    SHUTDOWN_BEGUN: NodeEventKind.SHUTDOWN_REQUEST,
    UNIT_STARTED: NodeEventKind.SHUTDOWN,
    UNIT_FAILED: NodeEventKind.SERVICE_FAILURE,
}

SCRIPT = f"""
entries() {{ journalctl --system --quiet --no-pager --output=json --output-fields=MESSAGE_ID,UNIT "$@"; }}
echo "now $(date +%s)"
echo "age $(ps -o etimes= -p 1)"
echo "boot $(tr -d - </proc/sys/kernel/random/boot_id)"
boots=$(journalctl --system --quiet --no-pager --list-boots 2>/dev/null | grep -oE '[0-9a-f]{{32}}' | tail -n 20)
[ -n "$boots" ] || exit 0
for boot in $boots; do
    entries --lines=1 "_BOOT_ID=$boot" | sed 's/^/last /' || exit
done
entries --since="@$1" MESSAGE_ID={SHUTDOWN_BEGUN} _UID=0 \\
    + MESSAGE_ID={UNIT_STARTED} _PID=1 UNIT=shutdown.target \\
    + MESSAGE_ID={UNIT_FAILED} _PID=1 UNIT=corosync.service UNIT=pacemaker.service | sed 's/^/entry /'
"""


@dataclass(frozen=True, slots=True)
class JournalEntry:
    at: datetime
    boot: str
    booted_at: datetime
    message_id: str
    unit: str


async def read_node_log(transport: Transport, since: datetime) -> NodeLog:
    """Raises BackendError: a journal that was read in part would seem to have no shutdown."""
    argv = ("bash", "-o", "pipefail", "-c", SCRIPT, "journal", str(int(since.timestamp())))
    try:
        finished = await transport.run(argv, DEADLINE_SECONDS)
    except TransportError as error:
        raise Unreachable(error.message) from error
    reason = " ".join(finished.err.split()) or str(finished.code)
    if finished.code == 0:
        try:
            return parse_node_log(finished.out, since)
        except (KeyError, OverflowError, TypeError, ValueError) as error:
            raise Refused(UnreadableOutput(repr(error)).message) from error
    raise Refused(say("logs-read-failed", node=transport.node, file="journal", reason=legible(reason[:MAX_REASON])))


def parse_node_log(output: str, since: datetime) -> NodeLog:
    """Return the log from the output of `SCRIPT`. Raises KeyError, OverflowError, TypeError or ValueError."""
    lines = [line.partition(" ")[::2] for line in output.splitlines()]
    facts = dict(lines)
    ends = [_entry(text) for label, text in lines if label == "last"]
    earlier = [end for end in ends if end.boot != facts["boot"]]
    booted_at = next((end.booted_at for end in ends if end.boot == facts["boot"]), None)
    if booted_at is None and facts["age"].strip():
        booted_at = datetime.fromtimestamp(int(facts["now"]) - int(facts["age"]), UTC)
    events = [NodeEvent(booted_at, NodeEventKind.BOOT)] if booted_at else []
    for end in earlier:
        events += _of_earlier_boot(end)
    for entry in (_entry(text) for label, text in lines if label == "entry"):
        kind = KINDS[entry.message_id]
        events.append(NodeEvent(entry.at, kind, name=entry.unit if kind is NodeEventKind.SERVICE_FAILURE else ""))
    has_kept_running = booted_at is not None and booted_at < since
    is_complete = bool(earlier) or (bool(ends) and has_kept_running)
    events.sort(key=lambda event: event.at)
    return NodeLog(tuple(events), is_journal=True, gap=NOTHING if is_complete else NO_JOURNAL)


def _of_earlier_boot(end: JournalEntry) -> Iterator[NodeEvent]:
    yield NodeEvent(end.booted_at, NodeEventKind.BOOT)
    yield NodeEvent(end.at, NodeEventKind.SHUTDOWN if end.message_id == JOURNAL_STOPPED else NodeEventKind.LAST_ENTRY)


def _entry(text: str) -> JournalEntry:
    fields = json.loads(text)
    at = datetime.fromtimestamp(0, UTC) + timedelta(microseconds=int(fields["__REALTIME_TIMESTAMP"]))
    uptime = timedelta(microseconds=int(fields["__MONOTONIC_TIMESTAMP"]))
    message_id, unit = (str(fields.get(name) or "") for name in ("MESSAGE_ID", "UNIT"))
    return JournalEntry(at, str(fields["_BOOT_ID"]), at - uptime, message_id, unit)
