"""Checks for clusters whose members are found from one node, and whose nodes identify themselves with certificates."""

from collections.abc import Mapping
from dataclasses import dataclass
from datetime import datetime
from typing import Protocol, runtime_checkable

from clusters.contract.access_checks import AccessFinding, ConnectionTests, Options, Secrets
from clusters.contract.backend import Refused
from clusters.domain.limits import Refusals
from clusters.domain.messages import NOTHING, Message
from clusters.domain.state import State
from clusters.domain.states import NodeState

HTTPS = "https"
HTTP = "http"
PORTS = {HTTPS: 5986, HTTP: 5985}
NTLM = "ntlm"
KERBEROS = "kerberos"
ENDPOINT = "WsfcConsole"
ENDPOINT_SOURCE = "endpoint"
"""The source that has an error while a node has the endpoint of an earlier version."""
OUTDATED_ENDPOINT = "windows-endpoint-old"


def endpoint_refusal(state: State) -> Message:
    """Return which nodes have an outdated endpoint, if that is why the cluster accepts no command, or NOTHING."""
    reason = Refusals(state).everything
    return reason if reason.code == OUTDATED_ENDPOINT else NOTHING


class PasswordRefused(Refused):
    """A node has refused the account or its password. Sending it again could lock the account out."""


@dataclass(frozen=True, slots=True)
class Certificate:
    """The certificate of a node. Windows shows its `thumbprint` (SHA-1); options store its `fingerprint` (SHA-256)."""

    subject: str
    issuer: str
    expires: datetime
    thumbprint: str
    fingerprint: str
    is_signed: bool  # by a trusted authority, and for the address of the node

    def is_trusted(self, confirmed: str) -> bool:
        """Whether the console may log on. `confirmed` is the fingerprint in the options of the node, or ""."""
        return self.fingerprint == confirmed if confirmed else self.is_signed


@dataclass(frozen=True, slots=True)
class NodeContact:
    """The response of a node before any logon. `error` says why the console cannot connect to it."""

    certificate: Certificate | None = None
    error: Message = NOTHING
    offers_http: bool = False  # instead of HTTPS


@dataclass(frozen=True, slots=True)
class Member:
    """A node as its cluster describes it. `address` is an IP address in a network for clients, or ""."""

    name: str
    state: NodeState = NodeState.UNKNOWN
    address: str = ""


@dataclass(frozen=True, slots=True)
class Membership:
    """A cluster as one of its nodes describes it."""

    name: str
    members: tuple[Member, ...]
    answered_by: str = ""  # the name of that member
    id: str = ""
    domain: str = ""
    addresses: tuple[str, ...] = ()  # of the cluster itself, which move from node to node
    build: int | None = None  # of the oldest Windows
    roles: int = 0


@dataclass(frozen=True, slots=True)
class MemberReport:
    """The results of the tests by node."""

    findings: Mapping[str, tuple[AccessFinding, ...]]
    is_password_refused: bool = False


@runtime_checkable
class MemberTests(ConnectionTests, Protocol):
    """The checks for such a cluster. Each ends within a time limit, and raises Refused for invalid options."""

    async def contacts(self, options: Options) -> Mapping[str, NodeContact]:
        """Connect to each node, without sending the account or its password."""
        ...

    async def membership(self, options: Options, secrets: Secrets) -> Membership:
        """Read the cluster from the first node that can describe it. Raises PasswordRefused, BackendError."""
        ...

    async def report(self, options: Options, secrets: Secrets) -> MemberReport:
        """Test every node. No logon begins after a refused one."""
        ...

    def kerberos_error(self) -> Message:
        """Return what must be installed before the console can use Kerberos, or NOTHING."""
        ...
