"""Tests whether a node can connect to the hypervisors of others, as the resource agent does for a live migration."""

import asyncio
import contextlib
from collections.abc import Callable, Collection, Iterable, Mapping, Sequence
from datetime import datetime, timedelta

from clustermgr.backends.pacemaker.libvirt.checks.migration_addresses import remote_uri, uri_of
from clustermgr.backends.pacemaker.state.failure_causes import find_cause
from clusters.contract.access_checks import AccessFinding, AccessVerdict
from clusters.contract.ssh.errors import TransportError
from clusters.contract.ssh.transport import Transport
from clusters.domain.messages import say
from vms.domain.needs.machines import NOT_ALLOWED

MIGRATION_CHECK = "check-migration"
DEADLINE_SECONDS = 15.0
MAX_AGE = timedelta(hours=24)
RETRY_AFTER = timedelta(minutes=10)
MAX_URIS = 4
MAX_TARGETS = 4  # of each node, so that large clusters are not flooded with connections
# The agent runs as root. Its keys and certificates are not those of the console's account.
# No rule of sudo-rs can contain a question mark, so the URI (the fourth word) is also tried without `no_tty`.
AS_ROOT = """
if [ "$(id -u)" = 0 ]; then exec "$@"; fi
is_allowed() { sudo --non-interactive --list "$@" >/dev/null 2>&1; }
is_allowed "$@" || { set -- "$1" "$2" "$3" "${4%[?]no_tty=1}" "$5"; is_allowed "$@"; } || exit 77
exec sudo --non-interactive "$@"
"""
REFUSED_BY_SUDO = 77


def query(node: str, pattern: str) -> tuple[str, ...]:
    """Return the program that connects to the hypervisor of a node and changes nothing."""
    uri = uri_of(pattern, node)
    if "+ssh:" in uri:  # never ask for a password
        uri += "&no_tty=1" if "?" in uri else "?no_tty=1"
    return ("virsh", "--readonly", "--connect", uri, "uri")


def uri_with(transport: str) -> str:
    return remote_uri({"migration_transport": transport})


async def errors_of(host: Transport, nodes: Sequence[str], uri: str) -> Mapping[str, str]:
    """Return for some of the other nodes why a live migration from the host fails: the code of a cause, or a text. ""
    means that it reaches the node, and NOT_ALLOWED that the account may not test it. Raises TransportError."""
    place = nodes.index(host.node) if host.node in nodes else 0
    following = [node for node in (*nodes[place + 1 :], *nodes[:place]) if node != host.node][:MAX_TARGETS]
    errors = await asyncio.gather(*(_error(host, node, uri) for node in following))
    return dict(zip(following, errors, strict=True))


async def _error(host: Transport, node: str, uri: str) -> str:
    finished = await host.run(("sh", "-c", AS_ROOT, "as-root", *query(node, uri)), DEADLINE_SECONDS)
    if finished.code == REFUSED_BY_SUDO:
        return NOT_ALLOWED
    return find_cause(finished.err.strip()[-300:] or f"virsh: {finished.code}") if finished.code else ""


class MigrationChecks:
    """Repeats the test in the background. `by_uri` has the last results by node, and `version` changes with them."""

    def __init__(self, transports: Mapping[str, Transport], now: Callable[[], datetime]) -> None:
        self.by_uri: dict[str, dict[str, Mapping[str, str]]] = {}
        self.version = 0
        self._transports = transports
        self._now = now
        self._tested: dict[str, datetime] = {}
        self._task: asyncio.Task[None] | None = None

    def errors_from(self, node: str) -> dict[str, str]:
        """Return the worst result for each other node."""
        results = [result for by_node in self.by_uri.values() for result in by_node.get(node, {}).items()]
        return dict(sorted(results, key=lambda result: (result[1] not in ("", NOT_ALLOWED), bool(result[1]))))

    def begin(self, nodes: Collection[str], uris: Collection[str]) -> None:
        """Test the connections that machines use, from these nodes whose last result is too old."""
        tested = sorted(uris)[:MAX_URIS]
        if tested != list(self.by_uri):
            self.by_uri = {uri: self.by_uri.get(uri, {}) for uri in tested}
            self._tested = {}
        due = [node for node in nodes if self._is_due(node)]
        if due and len(nodes) > 1 and (self._task is None or self._task.done()):
            self._tested |= dict.fromkeys(due, self._now())
            self._task = asyncio.create_task(self._test(due, sorted(nodes)))

    async def finish(self) -> None:
        """Wait until the present tests have ended."""
        if self._task:
            await self._task

    async def close(self) -> None:
        if self._task:
            self._task.cancel()
            await asyncio.gather(self._task, return_exceptions=True)

    def _is_due(self, node: str) -> bool:
        failing = {*self.errors_from(node).values()} - {"", NOT_ALLOWED}
        return node not in self._tested or self._now() - self._tested[node] > (RETRY_AFTER if failing else MAX_AGE)

    async def _test(self, due: Iterable[str], nodes: Sequence[str]) -> None:
        for node in due:  # one after the other, because nobody waits for it
            for uri, errors in self.by_uri.items():
                with contextlib.suppress(TransportError):
                    errors[node] = await errors_of(self._transports[node], nodes, uri)
                    self.version += 1


async def migrations_reach(host: Transport, nodes: Sequence[str], transport: str) -> AccessFinding:
    """Test the connections for live migrations from a node. A failure is a warning, because all else works."""
    try:
        errors = await errors_of(host, nodes, uri_with(transport))
    except TransportError as error:
        return AccessFinding(MIGRATION_CHECK, AccessVerdict.WARNING, error.message)
    if not errors:  # there is only this node
        return AccessFinding(MIGRATION_CHECK, AccessVerdict.SKIPPED)
    failing = {node: cause for node, cause in errors.items() if cause}
    if not failing:
        return AccessFinding(MIGRATION_CHECK, AccessVerdict.WELL, say("check-migration-works", nodes=", ".join(errors)))
    if NOT_ALLOWED in failing.values():
        return AccessFinding(MIGRATION_CHECK, AccessVerdict.SKIPPED, say("check-migration-not-allowed", node=host.node))
    cause = min(failing.values())
    names = ", ".join(node for node, reason in failing.items() if reason == cause)
    return AccessFinding(MIGRATION_CHECK, AccessVerdict.WARNING, say("check-migration-fails", nodes=names, cause=cause))
