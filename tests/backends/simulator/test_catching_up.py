"""A demo cluster has the right time after the console was stopped."""

from datetime import UTC, datetime, timedelta

import pytest

from clustermgr.backends.simulator.backend import Simulator
from clustermgr.backends.simulator.engine import checkpoint
from clustermgr.backends.simulator.machines import VIRTUAL_MACHINES, samples
from clusters.domain.commands import SetClock, SetLife, ShutDownNode
from clusters.domain.operations import Phase
from tests.backends.simulator.memory_store import MemoryStore

MONTH = timedelta(days=31)
MINUTE = timedelta(minutes=1)


def stopped(ago, command):
    engine = samples.utrecht(datetime.now(UTC) - ago)
    engine.submit("before", command)
    engine.journal.forget(engine.journal.count)
    return MemoryStore(checkpoint.save(engine), engine.moment())


async def restart(store, catches_up=True):
    return await Simulator(pytest.fail, VIRTUAL_MACHINES, store, lambda: 0, catches_up=catches_up).observe("")


@pytest.mark.parametrize("ago", [7 * MINUTE, MONTH])
async def test_the_time_is_right_and_nothing_has_happened(ago):
    store = stopped(ago, SetLife(on=True))
    observed = await restart(store)
    assert abs(datetime.now(UTC) - observed.at) < MINUTE
    assert not [*observed.transitions, *observed.log]
    saved = checkpoint.restore(store.checkpoint, VIRTUAL_MACHINES)
    assert observed.at - saved.moment() < MINUTE
    assert saved.timeline.is_running("life")


async def test_a_command_that_was_sent_before_the_stop_has_ended():
    store = stopped(MONTH, SetLife(on=True))
    store.promised["stop"] = ShutDownNode("UTR-HV01")
    assert (await restart(store)).tasks["stop"].phase is Phase.SUCCEEDED


@pytest.mark.parametrize(("speed", "catches_up"), [(0, True), (10, True), (1, False)])
async def test_other_clocks_stay_as_they_are(speed, catches_up):
    store = stopped(MONTH, SetClock(speed))
    assert (await restart(store, catches_up)).at == store.at
