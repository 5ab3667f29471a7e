"""The end of a repair is estimated only from steady progress."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest

from clusters.domain.pools.estimates import estimated_end
from clusters.domain.pools.items import StorageJob
from clusters.domain.pools.states import StorageJobState

NOON = datetime(2026, 12, 1, 12, tzinfo=UTC)
SECOND = timedelta(seconds=1)


def seen(*done, total=100):
    """Return a change of the job for each second."""
    job = StorageJob("job", "job", state=StorageJobState.RUNNING, bytes_total=total)
    return [(NOON + place * SECOND, replace(job, bytes_done=count)) for place, count in enumerate(done)]


def with_last(steps, at=None, **fields):
    return [*steps[:-1], (at or steps[-1][0], replace(steps[-1][1], **fields))]


STEADY = seen(0, 10, 20, 30)


def test_steady_steps_give_an_end():
    assert estimated_end(STEADY) == NOON + 10 * SECOND
    assert estimated_end(seen(0, 10, 20, 35))


@pytest.mark.parametrize(
    "steps",
    [
        STEADY[:3],
        seen(0, 10, 20, 36),
        seen(5, 5, 5, 5),
        seen(None, 10, 20, 30),
        seen(0, 10, 20, None),
        seen(0, 1, 2, 3, total=10**9),
        with_last(STEADY, bytes_done=40, bytes_total=110),
        with_last(STEADY, state=StorageJobState.SUSPENDED),
        with_last(STEADY, at=STEADY[-2][0]),
    ],
)
def test_other_steps_give_none(steps):
    assert estimated_end(steps) is None
