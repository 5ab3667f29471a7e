"""Forecasts the effect of commands: a copy of the engine runs ahead until it is at rest.

The copy has its own random numbers, no random events and no regular load balancing, so that the forecast contains only
what follows from the commands.
"""

from collections import Counter
from collections.abc import Collection, Iterable, Sequence
from concurrent.futures import ThreadPoolExecutor
from datetime import datetime, timedelta

from clustermgr.backends.simulator import gate
from clustermgr.backends.simulator.engine import checkpoint, rest
from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.roles.placing import RETRY_MS
from clusters.contract.backend import Answer
from clusters.domain.commands import Command, PauseNode
from clusters.domain.items import Resource, Role
from clusters.domain.log import Transition
from clusters.domain.messages import Message, say
from clusters.domain.operations import Phase
from clusters.domain.placement.backups import after_backups, drain_wait
from clusters.domain.requests import announced_stops
from clusters.domain.state import State
from clusters.domain.states import ResourceState, RoleState, RoleType

MAX_FORECAST_MS = 1_800_000
MAX_TIMERS = 60_000  # about 20 s of work, more than the loss of half of a cluster with 8,000 machines needs
SEED = 1
PREEMPTED = "preempted:"
OF_THE_GATE = ("machines-still-run", "machines-still-use-disk", "pool-needs-node")
FORECAST_THREADS = ThreadPoolExecutor(max_workers=2, thread_name_prefix="forecast")
"""Separate threads for forecasts, so that they never delay observations."""


def forecast(engine: Engine, commands: Sequence[Command]) -> Answer:
    """Return the state after the commands have ended, computed in a copy that nothing else uses."""
    for spontaneous in ("life", "balance"):
        engine.timeline.stop(spontaneous)
    engine.random.seed(SEED)
    waits = any(_drains(command) and drain_wait(engine.facts, command.subject.id) for command in commands)
    _skip_backups(engine)
    # Disks can be copied for hours. That work continues, and no other change waits for its end.
    copying = frozenset(job.task for job in engine.jobs.values())
    baseline, expected = _without_commands(engine, copying)
    refusals = _refusals_of_gate(engine, commands, copying)
    began = engine.now
    seen = engine.journal.count
    for number, command in enumerate(commands):
        engine.submit(_key(number), command)
    settled = _settle(engine, copying)
    transitions, _ = engine.journal.since(seen)
    ended = _last_effect(engine.moment(began - engine.now), transitions, expected) if baseline else engine.moment()
    seconds = (ended - engine.moment(began - engine.now)) // timedelta(seconds=1)
    takes = say("forecast-takes", seconds=seconds) if settled else say("forecast-takes-longer", seconds=seconds)
    after = engine.state()
    failures = _failures(engine, commands)
    messages = (*failures, *([takes] if seconds and not waits else []))
    terminated = sorted(_terminated(after, transitions) - _terminated(after, expected))
    failures += (*refusals, *_refused_targets(engine, commands))
    return Answer(messages, after, transitions, baseline, failures=tuple(failures), terminated=tuple(terminated))


def _settle(engine: Engine, copying: Collection[str]) -> bool:
    settled = rest.settle(engine, MAX_FORECAST_MS, MAX_TIMERS, copying)
    while settled and _will_start_again(engine, copying):
        settled = _retry(engine, copying)
    return settled


def _will_start_again(engine: Engine, copying: Collection[str]) -> bool:
    """Return whether a preempted role starts at its next attempt. Otherwise, the forecast does not wait for that."""
    waiting = [name.removeprefix(PREEMPTED) for name in engine.timeline.timers if name.startswith(PREEMPTED)]
    if not waiting:
        return False
    later = checkpoint.fork(engine)
    return _retry(later, copying) and any(later.facts.role(role).state is RoleState.ONLINE for role in waiting)


def _retry(engine: Engine, copying: Collection[str]) -> bool:
    engine.run_until(engine.now + RETRY_MS)
    return rest.settle(engine, MAX_FORECAST_MS, MAX_TIMERS, copying)


def _skip_backups(engine: Engine) -> None:
    """The forecast shows what happens after backups, whose end is unknown. The verdict names them."""
    for role in after_backups(engine.facts):
        engine.facts.put(role)
        engine.timeline.stop(f"backup-age:{role.id}")


def _without_commands(engine: Engine, copying: Collection[str]) -> tuple[State | None, Sequence[Transition]]:
    """Return how changes in progress end without the commands, and what changes until then. The state is None if there
    are none, or if it takes too long."""
    if rest.at_rest(engine, copying):
        return None, ()
    copy = checkpoint.fork(engine)
    seen = engine.journal.count
    if not _settle(copy, copying):
        return None, ()
    return copy.state(), copy.journal.since(seen)[0]


def _last_effect(began: datetime, transitions: Iterable[Transition], expected: Iterable[Transition]) -> datetime:
    """Return when the last change happens that would not happen without the commands."""
    others = Counter((transition.key, transition.what, transition.after) for transition in expected)
    ended = began
    for transition in transitions:
        change = transition.key, transition.what, transition.after
        if others[change]:
            others[change] -= 1
        else:
            ended = transition.at
    return ended


def _failures(engine: Engine, commands: Sequence[Command]) -> list[Message]:
    """Return why commands fail. Roles that stop a drain are reported by the roles themselves."""
    tasks = [(engine.tasks[_key(number)], command) for number, command in enumerate(commands)]
    failed = [task.message for task, command in tasks if task.phase is Phase.FAILED and not _drains(command)]
    return list(dict.fromkeys(failed))


def _refusals_of_gate(engine: Engine, commands: Sequence[Command], copying: Collection[str]) -> list[Message]:
    """Return why the console would hold back a step that the cluster itself would take."""
    if not any(announced_stops.loss_by(engine.facts, command).nodes for command in commands):
        return []
    copy = checkpoint.fork(engine)
    for number, command in enumerate(commands):
        gate.submit(copy, _key(number), command)
    _settle(copy, copying)
    return [message for message in _failures(copy, commands) if message.code in OF_THE_GATE]


def _refused_targets(engine: Engine, commands: Sequence[Command]) -> list[Message]:
    """Return why drains do not begin."""
    tasks = (engine.tasks[_key(number)] for number, command in enumerate(commands) if _drains(command))
    return [task.message for task in tasks if task.message.code == "target-not-up"]


def _terminated(state: State, transitions: Iterable[Transition]) -> set[str]:
    """Return the machines whose resource fails while it goes offline."""
    change = Resource.kind, ResourceState.OFFLINE_PENDING, ResourceState.FAILED
    failed = (one.key.id for one in transitions if (one.key.kind, one.before, one.after) == change)
    resources = filter(None, map(state.finder(Resource), failed))
    roles = filter(None, (state.find(Role, resource.role) for resource in resources))
    return {role.id for role in roles if role.type is RoleType.VIRTUAL_MACHINE}


def _drains(command: Command) -> bool:
    return isinstance(command, PauseNode) and command.drain


def _key(number: int) -> str:
    return f"forecast-{number}"
