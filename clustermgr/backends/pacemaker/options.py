"""Creates transports from the options of a cluster. Files are not read here.

    {"user": "root", "credential": "key", "acts": true,
     "jump": {"host": "gate", "user": "console", "credential": "jump-key", "host_key": "ssh-ed25519 AAAA…"},
     "nodes": {"node1": {"host": "10.0.0.11", "port": 22, "host_key": "ssh-ed25519 AAAA…"}, …}}

Options outside "nodes" apply to all nodes. A node without "host" is the machine of the console. Instead of "credential"
there may be "key_file": "…" or "agent": true, and instead of "host_key" "known_hosts_file": "…". "patch_command" is the
program that patches a drained node, with its arguments: "sudo /usr/local/sbin/patch-node". "migration_transport" is
"ssh", "tls" or "tcp".
"""

from collections.abc import Mapping
from pathlib import Path
from typing import Any

from clusters.contract.access_checks import Secrets
from clusters.contract.backend import Refused
from clusters.contract.ssh.connection import Address, Connection, no_secrets
from clusters.contract.ssh.transport import Local, Ssh, Transport
from clusters.domain.editing.patch_command import InvalidCommand, arguments
from clusters.domain.messages import say
from clusters.domain.values.migration_transport import MigrationTransport

SSH_PORT = 22
LOGINS = ("credential", "key_file", "agent")
KNOWN_HOST_KEYS = ("host_key", "known_hosts_file")
JUMP = "jump"
SHARED = ("user", "port", *LOGINS, "known_hosts_file")


def transports(options: Mapping[str, Any], secrets: Secrets = no_secrets) -> tuple[Transport, ...]:
    """Return a transport for each node. Raises Refused with the error in the options."""
    nodes = options.get("nodes")
    if not isinstance(nodes, Mapping) or not nodes:
        raise Refused(say("no-nodes-configured"))
    jump_host = jump(options, secrets)
    shared = {name: options[name] for name in SHARED if name in options}
    return tuple(_transport(str(node), _merged(shared, node, own), jump_host, secrets) for node, own in nodes.items())


def patch_command(options: Mapping[str, Any]) -> tuple[str, ...]:
    """Return the program that patches a drained node, with its arguments; none if it is not set. Raises Refused."""
    try:
        return arguments(options.get("patch_command", ""))
    except InvalidCommand as error:
        raise Refused(error.message) from error


def migration_transport(options: Mapping[str, Any]) -> MigrationTransport | None:
    """Return how nodes connect to each other for live migrations, or None if it is not set. Raises Refused."""
    chosen = options.get("migration_transport")
    try:
        return MigrationTransport(chosen) if chosen else None
    except ValueError:
        raise Refused(say("migration-transport-unknown", transport=chosen)) from None


def jump(options: Mapping[str, Any], secrets: Secrets = no_secrets) -> Connection | None:
    """Return the connection to the jump host, if there is one. Raises Refused."""
    if not (described := options.get(JUMP)):
        return None
    shared = {name: options[name] for name in ("user", *LOGINS, "known_hosts_file") if name in options}
    merged = _merged(shared, JUMP, described)
    return Connection(str(merged.get("host", JUMP)), _address(str(merged.get("host", JUMP)), merged), None, secrets)


def _merged(shared: Mapping[str, Any], node: object, options: object) -> Mapping[str, Any]:
    """Return the options of a node together with the shared ones. Its own login replaces the shared one."""
    if not isinstance(options, Mapping):
        raise Refused(say("address-unreadable", node=node, address=options))
    own = any(options.get(name) for name in LOGINS)
    return {**{name: value for name, value in shared.items() if not (own and name in LOGINS)}, **options}


def _transport(node: str, options: Mapping[str, Any], jump_host: Connection | None, secrets: Secrets) -> Transport:
    if "host" not in options:
        return Local(node)
    return Ssh(node, _address(node, options), jump_host, secrets)


def _address(node: str, options: Mapping[str, Any]) -> Address:
    missing = [] if options.get("user") else ["user"]
    missing += [] if any(options.get(name) for name in LOGINS) else ["key_file"]
    if options.get("key_file") and not any(name in options for name in KNOWN_HOST_KEYS):
        missing.append("known_hosts_file")  # other logins may have a host key that is not confirmed yet
    if missing:
        raise Refused(say("options-missing", node=node, names=", ".join(missing)))
    host = str(options.get("host", "")).strip()
    port = _port(options.get("port", SSH_PORT))
    if not host or port is None:
        raise Refused(say("address-unreadable", node=node, address=f"{host}:{options.get('port', '')}"))
    return Address(
        host=host,
        user=str(options["user"]),
        key_file=_file(options.get("key_file")),
        known_hosts_file=_file(options.get("known_hosts_file")),
        port=port,
        credential=str(options.get("credential") or ""),
        agent=bool(options.get("agent")),
        host_key=str(options.get("host_key") or ""),
    )


def _file(value: object) -> Path | None:
    return Path(str(value)) if value else None


def _port(value: object) -> int | None:
    text = str(value)
    return int(text) if text.isdecimal() and 0 < int(text) < 65536 else None
