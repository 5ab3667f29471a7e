"""Checks of the way to a cluster's nodes: the host keys that they show, and tests of the connection."""

from collections.abc import Awaitable, Callable, Mapping
from dataclasses import dataclass
from enum import StrEnum
from typing import Any, Protocol

from clusters.domain.messages import NOTHING, Message

Options = Mapping[str, Any]
Secrets = Callable[[str], Awaitable[str]]
"""A stored private key by its name. Raises BackendError when it cannot be read."""
JUMP = "jump host"
"""What the jump host is called among the nodes; no node is called so, for their names have no spaces."""


class AccessVerdict(StrEnum):
    """Result of a test. A test is skipped if one that it needs has failed."""

    WELL = "well"
    WARNING = "warning"
    FAILED = "failed"
    SKIPPED = "skipped"


@dataclass(frozen=True, slots=True)
class AccessFinding:
    """Result of one test on one machine. `check` is the message code of the test's name, such as "check-login"."""

    check: str
    verdict: AccessVerdict
    message: Message = NOTHING


@dataclass(frozen=True, slots=True)
class HostKey:
    """The host key that a machine shows before the login. `public` is the key as options store it."""

    public: str
    kind: str
    fingerprint: str


class ConnectionTests(Protocol):
    """The checks for one kind of cluster. They change nothing on a machine."""

    async def host_keys(self, options: Options, secrets: Secrets) -> Mapping[str, HostKey | Message]:
        """The key that each machine shows now, or why none is seen. Machines behind a jump host whose own key is not
        confirmed are left out. Raises Refused for options that make no sense."""
        ...

    async def tests(self, options: Options, secrets: Secrets) -> Mapping[str, tuple[AccessFinding, ...]]:
        """The tests of every machine, in their order. Raises Refused for options that make no sense."""
        ...
