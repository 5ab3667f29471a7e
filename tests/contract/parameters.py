"""The clusters and failures for which the contract tests run, and functions to check their results."""

from collections.abc import Sequence

import pytest

from clusters.contract.backend import Observation, Refused
from clusters.domain.commands import Command
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message
from clusters.domain.operations import Phase
from clusters.presenters.words.sentences import CATALOGUE
from tests.contract.cluster_under_test import ClusterUnderTest

LAB = pytest.param("lab", marks=pytest.mark.lab)
WINDOWS = pytest.param("windows", marks=pytest.mark.slow)  # each test opens and closes real sessions
RESPONSE_TIMEOUT_SECONDS = 5.0  # real time; longer than any test needs

for_every_cluster = pytest.mark.parametrize("cluster", ["simulated", "replayed", WINDOWS, LAB], indirect=True)
with_several_sources = pytest.mark.parametrize("cluster", ["replayed", WINDOWS, LAB], indirect=True)


def _failures(cluster: str, failures: Sequence[str], *marks: pytest.MarkDecorator) -> list[object]:
    return [pytest.param(cluster, failure, id=f"{cluster}-{failure}", marks=marks) for failure in failures]


CONNECTION_FAILURES = ("cut", "garbled", "silent", "refusing", "failing", "hung")
for_every_failure = pytest.mark.parametrize(
    ("cluster", "failure"),
    [
        *_failures("simulated", ("damaged", "another version")),
        *_failures("replayed", CONNECTION_FAILURES),
        *_failures("windows", (*CONNECTION_FAILURES, "stopped"), pytest.mark.slow),
        *_failures("lab", CONNECTION_FAILURES, pytest.mark.lab),
    ],
    indirect=["cluster"],
)
"""One case for each way in which a whole cluster can fail."""


def has_text(message: Message) -> bool:
    """Return whether there is a reason with a text for administrators."""
    return bool(message) and message.code in CATALOGUE


def keys(observation: Observation) -> set[Key]:
    """Return the keys of all objects, without the offers of hosts, which arrive in the background."""
    return {key for key in observation.state if key.kind != "host-offer"}


async def reason_of_failure(cluster: ClusterUnderTest, key: str, command: Command) -> Message:
    """Return why a command was not carried out; NOTHING if it was, or is in progress."""
    try:
        await cluster.submit(key, command)
    except Refused as refused:
        return refused.message
    task = (await cluster.look()).tasks[key]
    return task.message if task.phase is Phase.FAILED else NOTHING
