"""The self-test of a cluster: it tries everything that the console reads, and changes nothing."""

from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from typing import Protocol

from clusters.contract.access_checks import AccessFinding, AccessVerdict, Options, Secrets

LISTEN_SECONDS = 60
"""The shortest time for which a self-test waits for notifications, unless the user chooses another."""

ASSUMED = "assumed-"
"""The prefix of checks that are assumptions of the backend."""

Progress = Callable[[int], object]
"""Receives the percentage that is done."""


@dataclass(frozen=True, slots=True)
class SelfTestSection:
    """The results for one node, or with `node` "" for the whole cluster."""

    node: str
    findings: tuple[AccessFinding, ...]

    @property
    def has_assumptions(self) -> bool:
        """Whether the section only says what follows from the others."""
        return any(finding.check.startswith(ASSUMED) for finding in self.findings)


@dataclass(frozen=True, slots=True)
class SelfTestReport:
    """The results, and the replies of the cluster without its names, as the text of a JSON file."""

    sections: tuple[SelfTestSection, ...]
    recording: str

    @property
    def has_failed(self) -> bool:
        return any(finding.verdict is AccessVerdict.FAILED for section in self.sections for finding in section.findings)


class SelfTest(Protocol):
    async def __call__(
        self,
        options: Options,
        secrets: Secrets,
        mark_refused: Callable[[str, str], Awaitable[object]],
        progress: Progress,
        listen_s: float,
    ) -> SelfTestReport:
        """Run the test, which can take minutes. Raises Refused for invalid options; other failures are results."""
        ...
