"""Drafts of clusters: what a user has entered in the wizard so far. They are stored in his session.

Keys and passwords are encrypted immediately. Every change deletes the test results, so that they never belong to other
addresses.
"""

import base64
from collections.abc import Mapping
from dataclasses import asdict, dataclass, field, replace
from typing import Any, Self
from uuid import uuid4

from django.contrib.sessions.backends.base import SessionBase
from django.views.decorators.debug import sensitive_variables

from clustermgr.connections.services import registration
from clustermgr.connections.services.registration import Registration
from clusters.contract.access_checks import JUMP, AccessFinding, AccessVerdict, HostKey
from clusters.contract.ssh.keys import PrivateKey
from clusters.credentials import keyring
from clusters.credentials.keyring import Encrypted
from clusters.credentials.of_clusters import PASSWORD, Password, Secret
from clusters.domain import codec
from clusters.domain.messages import Message
from clusters.models import Cluster

SLOT = "cluster-draft"


@dataclass(frozen=True, slots=True)
class WizardDraft:
    """The answers so far, as plain data for the session."""

    id: str
    backend: str = ""
    slug: str = ""
    name: str = ""
    description: str = ""
    time_zone: str = ""  # of a simulated cluster
    options: dict[str, Any] = field(default_factory=dict)
    # By name of the key: id of the encryption key, text in base64
    sealed: dict[str, list[str]] = field(default_factory=dict)
    public: dict[str, list[str]] = field(default_factory=dict)  # by name of the key: public key, fingerprint
    shown: dict[str, list[str]] = field(default_factory=dict)  # by machine: host key, kind, fingerprint
    unseen: dict[str, Any] = field(default_factory=dict)  # by machine: why its host key could not be read
    found: dict[str, list[list[Any]]] = field(default_factory=dict)  # by machine: check, verdict, message
    changes: str = ""  # the cluster whose connection is changed; "" for a new one
    contacts: dict[str, Any] = field(default_factory=dict)  # by Windows node: its `NodeContact`
    membership: dict[str, Any] = field(default_factory=dict)  # the `Membership` of a Windows cluster

    @sensitive_variables()
    def keys(self) -> dict[str, Secret]:
        """Return the keys and passwords that were entered in the wizard, decrypted. Raises keyring.UnreadableSecret."""
        opened: dict[str, Secret] = {}
        for name, (key_id, text) in self.sealed.items():
            secret = keyring.decrypt(Encrypted(key_id, base64.b64decode(text)), "draft", self.id, name)
            opened[name] = Password(secret) if name == PASSWORD else PrivateKey(secret, *self.public[name])
        return opened

    def with_key(self, name: str, key: Secret) -> Self:
        """Return the draft with one more key or password. Raises keyring.UnreadableSecret."""
        encrypted = keyring.encrypt(key.text, "draft", self.id, name)
        sealed = {**self.sealed, name: [encrypted.key_id, base64.b64encode(encrypted.ciphertext).decode()]}
        return replace(self, sealed=sealed, public={**self.public, name: [key.public, key.fingerprint]}, found={})

    def with_options(self, **changed: Any) -> Self:
        """Return the draft with other connection options. None removes an option."""
        options = {name: value for name, value in {**self.options, **changed}.items() if value is not None}
        return replace(self, options=options, found={})

    def with_nodes(self, nodes: Mapping[str, Mapping[str, Any]]) -> Self:
        """Return the draft with other nodes. Host keys stay confirmed for addresses that stay."""
        pinned = {_address(node): node["host_key"] for node in self.nodes().values() if node.get("host_key")}
        kept = {
            name: {**node, **({"host_key": pinned[_address(node)]} if node and _address(node) in pinned else {})}
            for name, node in nodes.items()
        }
        return replace(self.with_options(nodes=kept), shown={}, unseen={})

    def nodes(self) -> dict[str, dict[str, Any]]:
        """Return the connection options of each node by name."""
        return registration.node_options(self.options)

    def with_host_keys(self, seen: Mapping[str, HostKey | Message]) -> Self:
        """Return the draft with the host keys that the machines have, to be confirmed."""
        keys = {name: key for name, key in seen.items() if isinstance(key, HostKey)}
        shown = {name: [key.public, key.kind, key.fingerprint] for name, key in keys.items()}
        unseen = {name: codec.encode(why) for name, why in seen.items() if isinstance(why, Message)}
        return replace(self, shown=shown, unseen=unseen)

    def with_confirmed(self, confirmed: Mapping[str, str]) -> Self:
        """Return the draft with confirmed host keys. `confirmed` holds their fingerprints by machine."""
        # Only if the page showed the same fingerprint: another tab may have read the host keys again since then.
        pins = {name: key for name, (key, _, fingerprint) in self.shown.items() if confirmed.get(name) == fingerprint}
        options = dict(self.options)
        if JUMP in pins and options.get("jump"):
            options["jump"] = {**options["jump"], "host_key": pins[JUMP]}
        options["nodes"] = {
            name: {**node, "host_key": pins[name]} if name in pins else node for name, node in self.nodes().items()
        }
        pinned = replace(self, options=options, found={})
        # The nodes behind a jump host can only be reached now.
        is_new = JUMP in pins and JUMP in self.unconfirmed()
        return replace(pinned, shown={}, unseen={}) if is_new else pinned

    def unconfirmed(self) -> tuple[str, ...]:
        """Return the machines whose host key is not confirmed yet."""
        return unconfirmed(self.options)

    def hosts_to_confirm(self) -> tuple[str, ...]:
        """Return the machines whose host key must be confirmed before the next step.

        Nodes that do not respond now can wait if another node is confirmed. The console does not connect to them.
        """
        waiting = self.unconfirmed()
        has_node = any(_is_known(node) or "host" not in node for node in self.nodes().values())
        # Without the jump host, no node can be reached.
        if not has_node or JUMP in waiting:
            return waiting
        return tuple(name for name in waiting if name not in self.unseen)

    def unreachable_nodes(self) -> tuple[str, ...]:
        """Return the nodes whose host key could not be read."""
        return tuple(name for name in self.unconfirmed() if name in self.unseen and name != JUMP)

    def with_findings(self, found: Mapping[str, tuple[AccessFinding, ...]]) -> Self:
        """Return the draft with the results of the tests."""
        plain = {
            name: [[finding.check, finding.verdict.value, codec.encode(finding.message)] for finding in findings]
            for name, findings in found.items()
        }
        return replace(self, found=plain)

    def findings(self) -> dict[str, tuple[AccessFinding, ...]]:
        """Return the results of the tests by machine."""
        return {
            name: tuple(
                AccessFinding(check, AccessVerdict(verdict), codec.decode(message))
                for check, verdict, message in findings
            )
            for name, findings in self.found.items()
        }

    def is_unchanged(self) -> bool:
        """Whether the connection of an existing cluster is unchanged, so that it needs no test."""
        cluster = self.cluster()
        stored = {"acts": True, **cluster.options} if cluster else {}
        # Whether actions are allowed is not a part of the connection.
        return bool(cluster) and not self.sealed and {**stored, "acts": 0} == {**self.options, "acts": 0}

    def cluster(self) -> Cluster | None:
        """Return the cluster whose connection is changed; None for a new cluster, or if it was removed meanwhile."""
        return Cluster.objects.filter(slug=self.changes).first() if self.changes else None

    def to_registration(self) -> Registration:
        """Return the data to store. Raises keyring.UnreadableSecret."""
        wanted = registration.credential_names(self.options)
        keys = {name: key for name, key in self.keys().items() if name in wanted}
        fields = {"description": self.description}
        if profile := self.options.get("profile"):
            fields["profile"] = str(profile)
        if self.time_zone:
            fields["time_zone"] = self.time_zone
        # A simulated cluster has its name in the console as its own.
        options = {**self.options, "cluster_name": self.name} if "sample" in self.options else self.options
        return Registration(self.slug, self.name, self.backend, options, keys, fields)


def create(session: SessionBase) -> WizardDraft:
    """Start a new draft in place of the session's former one."""
    return save(session, WizardDraft(uuid4().hex))


def of_cluster(cluster: Cluster) -> WizardDraft:
    """Return a draft with the stored connection of a cluster."""
    public = {credential.name: [credential.public, credential.fingerprint] for credential in cluster.credentials.all()}
    return WizardDraft(
        uuid4().hex, cluster.backend, cluster.slug, cluster.name, cluster.description,
        options={**cluster.options, "acts": registration.allows_actions(cluster)},
        public=public, changes=cluster.slug,
    )  # fmt: skip


def current(session: SessionBase) -> WizardDraft | None:
    """Return the session's draft. None if there is none, or if another version of the console wrote it."""
    try:
        return WizardDraft(**session[SLOT]) if session.get(SLOT) else None
    except TypeError:
        return None


def save(session: SessionBase, draft: WizardDraft) -> WizardDraft:
    """Store the draft in the session."""
    # One draft for each session: two tabs continue the same wizard.
    session[SLOT] = asdict(draft)
    return draft


def delete(session: SessionBase) -> None:
    """Delete the session's draft."""
    session.pop(SLOT, None)


def unconfirmed(options: Mapping[str, Any]) -> tuple[str, ...]:
    """Return the machines in the options that need a host key and have none that is confirmed."""
    if "known_hosts_file" in options:
        return ()
    jump = options.get("jump")
    waits = (JUMP,) if jump and not _is_known(jump) else ()
    nodes = registration.node_options(options)
    return (*waits, *(name for name, node in nodes.items() if "host" in node and not _is_known(node)))


def _is_known(options: Mapping[str, Any]) -> bool:
    return bool(options.get("host_key") or options.get("known_hosts_file"))


def _address(options: Mapping[str, Any]) -> tuple[str, str]:
    return str(options.get("host", "")), str(options.get("port", 22))
