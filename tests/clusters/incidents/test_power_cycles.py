"""A stop without an operation is a shutdown only if every member has left in order since it last joined."""

from datetime import UTC, datetime, timedelta

import pytest

from clusters.domain import codec
from clusters.domain.items import Node
from clusters.domain.messages import NOTHING
from clusters.incidents.power_cycles import last_stop
from clusters.models import LogEntry, Transition
from clusters.operations import services

NOON = datetime(2026, 3, 1, 12, tzinfo=UTC)
NODES = [Node("a", "a"), Node("b", "b")]
SHUTDOWN = ["1063 a", "1063 b", "a up down", "b up down", "quorum true false"]
START = ["quorum false true", "a down up", "b down up"]


def is_orderly(lines):
    """Each line is an event with its node, or a change of a node or of the quorum. They are a second apart."""
    cluster = services.add_cluster("lab", "LAB", "simulator")
    for seq, line in enumerate(lines):
        at = NOON + timedelta(seconds=seq)
        common = {"cluster": cluster, "seq": seq, "at": at}
        first, *values = line.split()
        if first.isdecimal():
            LogEntry.objects.create(code=int(first), subject=values[0], level=4, native_id=str(seq), **common)
            continue
        kind, key, what = ("cluster", "self", "has_quorum") if first == "quorum" else ("node", first, "state")
        before, after = (value.strip("?") for value in values)
        unexplained = {"cause": "unknown", "evidence": codec.encode(NOTHING), "recorded_at": at}
        Transition.objects.create(kind=kind, key=key, what=what, before=before, after=after, **unexplained, **common)
    stop = last_stop(Transition.objects.all(), LogEntry.objects.all(), NODES)
    return stop.is_orderly and stop.formed is None


@pytest.mark.django_db
@pytest.mark.parametrize(
    ("lines", "expected"),
    [
        (SHUTDOWN, True),
        ([*SHUTDOWN, *START, *SHUTDOWN], True),
        ([*SHUTDOWN, *START, "quorum true ?"], False),
        ([*SHUTDOWN, *START, "a up down", "b up down", "quorum true false"], False),
        (["1063 a", "a up down", "quorum true false"], False),
        (["b up down", "1135 b", "b down up", *SHUTDOWN], True),
    ],
)
def test_an_earlier_orderly_stop_does_not_explain_a_power_cut(lines, expected):
    assert is_orderly(lines) is expected
