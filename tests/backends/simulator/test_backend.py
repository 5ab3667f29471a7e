"""The simulator follows the wall clock, and loses nothing in a restart."""

import asyncio
import threading
from datetime import datetime
from random import Random

import pytest

from clustermgr.backends.simulator.backend import CHECKPOINT_SECONDS, Simulator, recover
from clustermgr.backends.simulator.engine import checkpoint
from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.machines import VIRTUAL_MACHINES
from clusters.contract.backend import Question, Unreachable
from clusters.domain.commands import Command, InjectFault, SetClock, SetLife
from clusters.domain.faults import Fault, FaultType
from clusters.domain.items import Node, Witness
from clusters.domain.operations import Phase
from clusters.domain.states import NodeState
from tests.backends.simulator.memory_store import MemoryStore, WallClock
from tests.backends.simulator.random_commands import ORIGIN, cluster, plan
from vms.domain.commands import LiveMigrate


def backend(store: MemoryStore, wall: WallClock, checkpoint_s: float = CHECKPOINT_SECONDS) -> Simulator:
    return Simulator(cluster, VIRTUAL_MACHINES, store, wall, checkpoint_s=checkpoint_s)


async def observe_after(backend: Simulator, wall: WallClock, seconds: float = 0.0) -> datetime:
    wall.seconds += seconds
    return (await backend.observe("")).at


async def test_cluster_time_follows_the_wall_clock() -> None:
    wall = WallClock()
    simulator = backend(MemoryStore(), wall)
    begin = await observe_after(simulator, wall)
    assert (await observe_after(simulator, wall, 12.5) - begin).total_seconds() == 12.5


async def test_the_clock_of_the_cluster_can_be_paused_and_accelerated() -> None:
    wall = WallClock()
    simulator = backend(MemoryStore(), wall)
    await simulator.submit("pause", SetClock(0))
    paused = await observe_after(simulator, wall)
    assert await observe_after(simulator, wall, 30) == paused
    await simulator.submit("fast", SetClock(100))
    await observe_after(simulator, wall)
    assert (await observe_after(simulator, wall, 3) - paused).total_seconds() == 300


@pytest.mark.parametrize("restarts", [False, True])
async def test_a_command_takes_effect_when_it_was_sent_and_not_at_the_last_observation(restarts):
    wall, store = WallClock(), MemoryStore()
    simulator = backend(store, wall)
    begin = await observe_after(simulator, wall)
    store.promised = {"fast": SetClock(100), "op": LiveMigrate("WEB-PROD-01")}
    await simulator.submit("fast", store.promised["fast"])
    await observe_after(simulator, wall)
    wall.seconds += 3
    await simulator.submit("op", store.promised["op"])
    seen = await simulator.observe("")
    if restarts:
        seen = await backend(store, wall).observe("")
    began = next(change.at for change in seen.transitions if change.after == "live-migrating")
    assert (began - begin).total_seconds() == 300


async def test_a_long_stop_of_the_server_is_not_simulated() -> None:
    wall = WallClock()
    simulator = backend(MemoryStore(), wall)
    begin = await observe_after(simulator, wall)
    assert (await observe_after(simulator, wall, 36_000) - begin).total_seconds() == 60


async def test_a_healthy_cluster_without_events_does_not_change() -> None:
    wall = WallClock()
    simulator = backend(MemoryStore(), wall)
    await simulator.submit("quiet", SetLife(on=False))
    await observe_after(simulator, wall, 60)
    state = (await simulator.observe("")).state
    assert state.find(Witness, "witness")
    await observe_after(simulator, wall, 60)
    assert (await simulator.observe("")).state is state


async def test_a_command_runs_at_the_next_observation() -> None:
    wall = WallClock()
    simulator = backend(MemoryStore(), wall)
    await simulator.submit("op", LiveMigrate("WEB-PROD-01"))
    assert (await simulator.observe("")).tasks["op"].phase is Phase.RUNNING
    wall.seconds += 60
    assert (await simulator.observe("")).tasks["op"].phase is Phase.SUCCEEDED


async def test_events_are_reported_once() -> None:
    wall = WallClock()
    simulator = backend(MemoryStore(), wall)
    await simulator.submit("op", LiveMigrate("WEB-PROD-01"))
    first = await simulator.observe("")
    assert first.log
    assert not (await simulator.observe(first.cursor)).log


async def test_a_forecast_agrees_with_the_result_and_changes_nothing() -> None:
    wall = WallClock()
    simulator = backend(MemoryStore(), wall)
    await observe_after(simulator, wall)
    fault = InjectFault(Fault(FaultType.POWER, "AMS-HV01"))
    answer = await simulator.ask(Question("forecast", fault))
    assert answer.state is not None
    assert _down(answer.state.nodes()) == ["AMS-HV01"]
    assert not _down((await simulator.observe("")).state.nodes())


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize("seed", range(4))
async def test_a_restart_at_any_moment_does_not_change_the_result(seed: int) -> None:
    chance = Random(seed)
    commands: list[tuple[float, str, Command | None]] = [
        (chance.uniform(0, 200), key, command) for _, key, command in plan(cluster(), chance)
    ]
    commands.sort(key=lambda entry: entry[0])
    steady = await _run_controller(commands, Random(seed), restart_chance=0.0)
    assert await _run_controller(commands, Random(seed), restart_chance=0.1) == steady


async def test_a_command_that_arrives_during_an_observation_is_repeated_at_its_own_time() -> None:
    wall, store = WallClock(), MemoryStore()
    simulator = backend(store, wall)
    store.at = await observe_after(simulator, wall, 10)
    await observe_after(simulator, wall, 10)  # the request is stored, but not committed yet
    store.promised["op"] = LiveMigrate("WEB-PROD-01")
    await simulator.submit("op", LiveMigrate("WEB-PROD-01"))
    wall.seconds += 5
    observation = await simulator.observe("")
    store.at = observation.at
    again = await backend(store, wall).observe("")
    assert (again.at, again.state, again.tasks) == (observation.at, observation.state, observation.tasks)


async def test_a_stored_command_that_did_not_arrive_runs_after_a_restart() -> None:
    wall, store = WallClock(), MemoryStore()
    store.at = await observe_after(backend(store, wall), wall, 10)
    store.promised["op"] = LiveMigrate("WEB-PROD-01")
    assert (await backend(store, wall).observe("")).tasks["op"].phase is Phase.RUNNING
    assert [commands.at for commands in store.inputs] == [store.at]


async def test_a_checkpoint_of_another_version_is_reported_and_kept(monkeypatch: pytest.MonkeyPatch) -> None:
    store = MemoryStore()
    with monkeypatch.context() as older:
        older.setattr(checkpoint, "VERSION", 0)
        store.checkpoint = checkpoint.save(cluster())
    saved = store.checkpoint
    simulator = backend(store, WallClock())
    with pytest.raises(Unreachable) as caught:
        await simulator.observe("")
    assert caught.value.message.code == "checkpoint-of-another-version"
    await simulator.close()
    assert store.checkpoint == saved


async def test_after_deleting_a_damaged_checkpoint_the_cluster_starts_again() -> None:
    store = MemoryStore(checkpoint=checkpoint.save(cluster())[:-9])
    simulator = backend(store, WallClock())
    with pytest.raises(Unreachable) as caught:
        await simulator.observe("")
    assert caught.value.message.code == "checkpoint-damaged"
    store.checkpoint = None  # what `resetcluster --world` does
    assert (await simulator.observe("")).at == ORIGIN


async def _run_controller(
    commands: list[tuple[float, str, Command | None]], chance: Random, restart_chance: float
) -> object:
    """Run five minutes like a controller that stores what it observed, and restart the simulator now and then."""
    store, wall, left, cursor = MemoryStore(), WallClock(), list(commands), ""
    simulator = backend(store, wall, checkpoint_s=30)
    state: object = None
    while wall.seconds < 300:
        observation = await simulator.observe(cursor)
        state, cursor, store.at = observation.state, observation.cursor, observation.at
        while left and left[0][0] <= wall.seconds:
            _, key, command = left.pop(0)
            store.promised[key] = command
            await simulator.submit(key, command) if command else await simulator.cancel(key)
        if chance.random() < restart_chance:
            simulator = backend(store, wall, checkpoint_s=30)
            await simulator.observe(cursor)
        wall.seconds += 4
    return state


def _down(nodes: tuple[Node, ...]) -> list[str]:
    return [node.id for node in nodes if node.state is NodeState.DOWN]


async def test_without_events_the_next_observation_can_wait_and_is_equal() -> None:
    wall = WallClock()
    simulator = backend(MemoryStore(), wall)
    await simulator.submit("quiet", SetLife(on=False))
    await observe_after(simulator, wall)
    wall.seconds += 60
    before = await simulator.observe("")
    wall.seconds += 0.5
    after = await simulator.observe(before.cursor)
    assert after.state is before.state
    assert after.interval_s > 5


async def test_a_cluster_without_events_is_observed_without_a_thread(monkeypatch: pytest.MonkeyPatch) -> None:
    wall = WallClock()
    simulator = backend(MemoryStore(), wall)
    await simulator.submit("quiet", SetLife(on=False))
    before = await observe_after(simulator, wall)
    monkeypatch.setattr(asyncio, "to_thread", lambda *_: pytest.fail("a thread without work"))
    assert (await observe_after(simulator, wall, 8) - before).total_seconds() == 8


async def test_idle_clusters_are_observed_together() -> None:
    due = set()
    for begun in (0.2, 0.5, 0.9):
        wall = WallClock()
        simulator = backend(MemoryStore(), wall)
        await simulator.submit("quiet", SetLife(on=False))
        await observe_after(simulator, wall, begun)
        due.add(round(wall.seconds + (await simulator.observe("")).interval_s, 6))
    assert len(due) == 1


async def test_an_observation_is_due_when_the_next_event_is() -> None:
    wall = WallClock()
    simulator = backend(MemoryStore(), wall)
    await simulator.submit("op", LiveMigrate("WEB-PROD-01"))
    assert (await simulator.observe("")).interval_s <= 1


async def test_a_checkpoint_is_saved_every_ten_minutes() -> None:
    wall, store = WallClock(), MemoryStore()
    simulator, saved = backend(store, wall), set()
    for _ in range(60):
        await observe_after(simulator, wall, 60)
        saved.add(store.saved_at)
    assert len(saved - {ORIGIN}) == 5


async def test_a_slow_recovery_is_not_begun_again_by_the_next_observation(monkeypatch: pytest.MonkeyPatch) -> None:
    recovered, may_end = [], threading.Event()

    def recover_slowly(*args: object) -> Engine:
        recovered.append(args)
        assert may_end.wait(60)
        return recover(*args)  # type: ignore[arg-type]

    monkeypatch.setattr("clustermgr.backends.simulator.backend.recover", recover_slowly)
    simulator = backend(MemoryStore(), WallClock())
    for _ in range(2):
        with pytest.raises(TimeoutError):
            await asyncio.wait_for(simulator.observe(""), timeout=0.05)
    may_end.set()
    await simulator.observe("")
    assert len(recovered) == 1


async def test_after_much_work_a_checkpoint_is_saved_earlier(monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr("clustermgr.backends.simulator.backend.MAX_REPEATED", 100)
    store, wall = MemoryStore(), WallClock()
    simulator = backend(store, wall)
    await observe_after(simulator, wall)
    await observe_after(simulator, wall, 31)
    assert store.checkpoint is None
    await simulator.submit("fast", SetClock(100))
    await simulator.submit("storm", InjectFault(Fault(FaultType.POWER, "AMS-HV01")))
    await observe_after(simulator, wall, 31)
    await observe_after(simulator, wall, 31)
    assert store.checkpoint is not None


@pytest.mark.parametrize("use", ["observe", "ask", "close"])
async def test_only_one_thread_uses_the_cluster_after_a_cancelled_observation(
    monkeypatch: pytest.MonkeyPatch, use: str
) -> None:
    wall = WallClock()
    simulator = backend(MemoryStore(), wall)
    await observe_after(simulator, wall)
    began, may_end, run_until = asyncio.Event(), threading.Event(), Engine.run_until
    loop = asyncio.get_running_loop()

    def slow(engine: Engine, until: int) -> None:
        loop.call_soon_threadsafe(began.set)
        assert may_end.wait(60)
        run_until(engine, until)

    monkeypatch.setattr(Engine, "run_until", slow)
    await simulator.submit("op", LiveMigrate("WEB-PROD-01"))
    late = asyncio.create_task(simulator.observe(""))
    await began.wait()
    late.cancel()
    await asyncio.wait([late])
    question = Question("forecast", LiveMigrate("WEB-PROD-02"))
    calls = {"observe": simulator.observe, "ask": simulator.ask, "close": simulator.close}
    following = asyncio.create_task(calls[use](*{"observe": [""], "ask": [question]}.get(use, [])))
    finished, _pending = await asyncio.wait([following], timeout=0.05)
    assert not finished
    may_end.set()
    await following
    assert (await simulator.observe("")).tasks["op"].phase is Phase.RUNNING
