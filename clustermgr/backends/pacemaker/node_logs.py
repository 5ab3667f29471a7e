"""Fetches the logs of Pacemaker and Corosync. The node selects the lines while it sends them, and writes no file."""

import asyncio
from collections.abc import Iterable, Mapping, Sequence

from clustermgr.backends.pacemaker.observing.notifications import LOG
from clusters.contract.backend import Refused, Unreachable
from clusters.contract.log_sources import LogPart, Received
from clusters.contract.ssh.errors import TransportError
from clusters.contract.ssh.transport import Finished, Transport
from clusters.domain.messages import NOTHING, Message, say, to_parameter
from clusters.domain.values.legible import legible

FILES = {"pacemaker": (LOG,), "corosync": ("/var/log/corosync/corosync.log", "/var/log/cluster/corosync.log")}
"""By service: where distributions put its log. The first that exists counts."""
SILENCE_SECONDS = 600.0  # nothing comes while the node skips older lines
MAX_REASON = 400
NOT_READABLE = 66  # as exit code of the scripts

# The lines begin with a local time without a year. Everything from the first line of the period on is sent, and so are
# lines before the first time: a log without times comes whole.
FROM_FILES = r"""
minutes=$1; shift
for log; do [ -e "$log" ] && break; done
[ -r "$log" ] || exit 66
since=$(date -d "$minutes minutes ago" +%m%d%H:%M:%S) && until=$(date -d tomorrow +%m%d%H:%M:%S) || exit
find -L "${log%/*}" -maxdepth 1 -type f -name "${log##*/}*" -mmin "-$minutes" -printf '%T@ %p\n' | sort -n |
while read -r _ file; do
    case $file in
        *.gz) gzip -cd ;; *.xz) xz -cd ;; *.bz2) bzip2 -cd ;; *.zst) zstd -cd ;; *) cat ;;
    esac <"$file" || exit
done | awk -v since="$since" -v until="$until" '
    begun { print; next }
    /^[A-Z][a-z][a-z] +[0-9]+ [0-9][0-9]:/ {
        at = sprintf("%02d%02d%s", (index("JanFebMarAprMayJunJulAugSepOctNovDec", $1) + 2) / 3, $2, substr($3, 1, 8))
        begun = since < until ? (at >= since && at <= until) : (at >= since || at <= until)
        timed = 1
    }
    begun || !timed { print }'
"""
FROM_JOURNAL = """
[ -n "$(journalctl --system --quiet --lines=1 --unit="$2" 2>/dev/null)" ] || exit 66
exec journalctl --system --quiet --no-pager --output=short-iso-precise --unit="$2" --since="-$1min"
"""


class PacemakerLogs:
    """A LogSource. It needs only programs that every node has, and not the console's agent."""

    def __init__(self, transports: Iterable[Transport], files: Mapping[str, Sequence[str]] = FILES) -> None:
        self._transports = {transport.node: transport for transport in transports}
        self._files = files

    async def read(self, node: str, minutes: int, received: Received) -> None:
        if (transport := self._transports.get(node)) is None:
            raise Refused(say("logs-node-without-address", node=node))
        try:
            reasons = [await self._read_service(transport, service, minutes, received) for service in self._files]
        except TransportError as error:
            raise Unreachable(error.message) from error
        if missing := list(filter(None, reasons)):
            raise Refused(say("logs-files-missing", why=to_parameter(missing)))

    async def close(self) -> None:
        await asyncio.gather(*(transport.close() for transport in self._transports.values()))

    async def _read_service(self, transport: Transport, service: str, minutes: int, received: Received) -> Message:
        """Return why there is no such log, or NOTHING. Raises Refused if it ends too early."""
        paths = self._files[service]
        node = transport.node
        places = (f"{service}.log", FROM_FILES, paths), (f"{service}-journal.log", FROM_JOURNAL, [service])
        for name, script, arguments in places:
            finished = await _send(transport, name, (script, "logs", str(minutes), *arguments), received)
            if finished.code == 0:
                await received(LogPart(name, b""))  # so that a period without lines is an empty file
                return NOTHING
            if finished.code != NOT_READABLE:
                reason = legible(" ".join(finished.err.split())[:MAX_REASON]) or finished.code
                raise Refused(say("logs-read-failed", node=node, file=name, reason=reason))
        return say("logs-not-readable", node=node, files=", ".join(paths), service=service)


async def _send(transport: Transport, name: str, script: Sequence[str], received: Received) -> Finished:
    async def pass_on(data: bytes) -> None:
        await received(LogPart(name, data))

    return await transport.stream(("bash", "-o", "pipefail", "-c", *script), pass_on, SILENCE_SECONDS)
