"""A simulated failover cluster: its state and its time, and the tables that define what happens in it.

The engine stores facts, tasks and timers, and calls the handlers of `Tables` when a command arrives or a timer expires.
All that it needs to continue is in its fields, so that it can be saved between any two timers.
"""

from collections.abc import Callable, Iterable, Iterator, Mapping, Sequence
from contextlib import contextmanager
from dataclasses import dataclass, field, fields
from datetime import UTC, datetime, timedelta, tzinfo
from random import Random
from typing import Any, Protocol

from clustermgr.backends.simulator.engine.event_levels import level_of
from clustermgr.backends.simulator.engine.facts import Facts
from clustermgr.backends.simulator.engine.journal import Journal
from clustermgr.backends.simulator.engine.readings import Copying, Usage
from clustermgr.backends.simulator.engine.records import (
    Drain,
    MigrationStage,
    ResourceOutcome,
    RoleChange,
    Service,
    SimulatedJob,
    Transfer,
)
from clustermgr.backends.simulator.engine.timeline import Scalar, Timeline
from clustermgr.backends.simulator.engine.world import World
from clusters.domain.commands import Command, fields_in, target_in
from clusters.domain.faults import Fault, FaultType
from clusters.domain.items import Disk, Item, Node, Resource, Role, key_of
from clusters.domain.keys import Key
from clusters.domain.log import ChangeReason
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.operations import ENDINGS, Phase, Task
from clusters.domain.placement.recovery import MoveMethod
from clusters.domain.state import State
from clusters.domain.states import RoleType
from clusters.domain.values.item_copies import changed
from clusters.domain.values.replication import LastCopy
from clusters.domain.versions.features import not_in_version
from clusters.domain.versions.profiles import PROFILES, Profile, number

UNKNOWN_REASON = ChangeReason()
MAX_TASKS = 2_000
GENERIC_TYPE = "generic-service"
WITH_STATE = (Node, Disk)

CHECKED_OBJECTS: dict[str, type[Node] | type[Role] | type[Disk]] = {"node": Node, "role": Role, "disk": Disk}


@dataclass
class Engine:
    """One cluster. `origin` is the moment of cluster time 0; `wanted` says which resources should be online."""

    tables: Tables
    origin: datetime
    facts: Facts
    random: Random
    world: World = field(default_factory=World)
    timeline: Timeline = field(default_factory=Timeline)
    journal: Journal = field(default_factory=Journal)
    tasks: dict[str, Task] = field(default_factory=dict)
    role_changes: dict[str, RoleChange] = field(default_factory=dict)
    # Starts that wait until the roles that they depend on are ready (start_order.py).
    awaiting_providers: dict[str, RoleChange] = field(default_factory=dict)
    transfers: dict[str, Transfer] = field(default_factory=dict)
    drains: dict[str, Drain] = field(default_factory=dict)
    stayed: dict[str, Message] = field(default_factory=dict)  # role -> why the last drain could not move it
    jobs: dict[str, SimulatedJob] = field(default_factory=dict)  # by the key of the role or disk, as text
    wanted: dict[str, bool] = field(default_factory=dict)
    waiting: set[str] = field(default_factory=set)  # roles that fit on no node now
    reserved: dict[str, str] = field(default_factory=dict)  # waiting role -> node where memory is kept free for it
    services: dict[str, Service] = field(default_factory=dict)
    silent: dict[str, int] = field(default_factory=dict)  # member -> since when it sends no heartbeats
    departures: dict[str, list[int]] = field(default_factory=dict)  # node -> when it left the cluster unexpectedly
    began: dict[str, int] = field(default_factory=dict)  # role -> since when it is pending or started
    online: dict[str, int] = field(default_factory=dict)  # role -> since when it is online
    memo: dict[str, Scalar] = field(default_factory=dict)  # what handlers have to remember
    jitter: float = 0.0  # share by which durations vary at random
    why: ChangeReason = UNKNOWN_REASON
    zone: tzinfo = UTC  # of the hours that administrators set; not in checkpoints, because it is configuration

    @property
    def now(self) -> int:
        """Return the milliseconds since the origin."""
        return self.timeline.now

    def moment(self, delay_ms: int = 0) -> datetime:
        """Return the present cluster time, or a later one."""
        return self.origin + timedelta(milliseconds=self.timeline.now + delay_ms)

    def local_time(self) -> datetime:
        """Return the present time in the cluster's time zone."""
        return self.moment().astimezone(self.zone)

    def after(self, delay_ms: int, timer: str, handler: str, *args: Scalar) -> None:
        """Start a timer that calls the handler `handler`."""
        self.timeline.after(delay_ms, timer, handler, *args)

    def with_jitter(self, ms: int) -> int:
        """Return a duration with the random variation of this cluster."""
        return int(ms * (1 + self.jitter * (2 * self.random.random() - 1))) if self.jitter else ms

    def run_until(self, until: int) -> None:
        """Handle all timers that expire up to and including that moment."""
        while self.step(until):
            pass

    def step(self, until: int) -> bool:
        """Handle the next timer; False if none expires by then."""
        entry = self.timeline.pop(until)
        if entry is None:
            return False
        _, _, _, handler, args = entry
        self.tables.timers[handler](self, *args)
        return True

    def put(self, item: Item) -> None:
        """Add or replace a fact, and record the change with the present cause."""
        before = self.facts.get(key_of(item))
        if before == item:
            return
        self.facts.put(item)
        self.journal.record_changes(before, item, self.moment(), self.why)
        if isinstance(item, Role) and isinstance(before, Role):
            for handler in self.tables.on_role_change:
                handler(self, before, item)
        elif isinstance(item, WITH_STATE) and isinstance(before, WITH_STATE) and item.state is not before.state:
            for react in self.tables.on_state:
                react(self)

    def change[T: Item](self, item: T, **values: Any) -> T:
        """Replace some fields of a fact."""
        after = changed(item, **values)
        self.put(after)
        return after

    def remove(self, key: Key) -> None:
        self.facts.remove(key)

    def state(self) -> State:
        """Return an immutable snapshot of all facts."""
        return self.facts.snapshot()

    @property
    def profile(self) -> Profile:
        """Return the properties of the Windows Server version that this cluster simulates."""
        return PROFILES[self.facts.cluster.profile]

    def setting(self, name: str, default: int) -> int:
        """Return a cluster property as a number."""
        return number(self.facts.cluster.properties, name, default)

    def type_of(self, resource_type: str) -> ResourceType:
        """Return how such resources behave. Copies of real clusters have further types, which behave like services."""
        return self.tables.resource_types.get(resource_type) or self.tables.resource_types[GENERIC_TYPE]

    def migration_of(self, role: Role) -> Migration | None:
        """Return how roles of that type move while they are online; None if they have to be taken offline."""
        return self.tables.migrations.get(role.type)

    def nodes_changed(self) -> None:
        """Update what depends on which nodes exist."""
        for handler in self.tables.on_nodes:
            handler(self)

    def role_ended(self, role: str, failure: Message) -> None:
        """Report that a change of the role has ended; a drain may wait for that."""
        for handler in self.tables.on_role_end:
            handler(self, role, failure)

    @contextmanager
    def caused_by(self, why: ChangeReason) -> Iterator[None]:
        """Record this reason for all changes inside the block."""
        before = self.why
        self.why = why
        try:
            yield
        finally:
            self.why = before

    def log(self, code: int, subject: Key | None = None, node: str = "", /, **params: object) -> None:
        """Write an event."""
        texts = {name: str(value) for name, value in params.items()}
        self.journal.add_event(self.moment(), level_of(code), code, subject, node, texts)

    def submit(self, key: str, command: Command) -> None:
        """Carry out a command, unless its key is known already."""
        if key not in self.tasks:
            self.report(key, Phase.RUNNING)
            self.carry_out(key, command)  # after `report`, because the handler may finish the task immediately
            self._forget_tasks()

    def cancel(self, key: str) -> None:
        """Cancel a task if that is still possible."""
        if self.is_open(key):
            for cancel in self.tables.on_cancel:
                cancel(self, key)

    def report(self, key: str, phase: Phase, message: Message = NOTHING, progress: float | None = None) -> None:
        """Record the progress of a task. A result is final. An empty key belongs to no task."""
        if key and (key not in self.tasks or self.is_open(key)):
            self.tasks[key] = Task(phase, progress, message)

    def finish(self, key: str, failure: Message = NOTHING) -> None:
        """End a task, as failed if there is a reason."""
        self.report(key, Phase.FAILED if failure else Phase.SUCCEEDED, failure)

    def is_open(self, key: str) -> bool:
        """Return whether the task is known and has not ended."""
        task = self.tasks.get(key)
        return task is not None and task.phase not in ENDINGS

    def carry_out(self, key: str, command: Command) -> None:
        """Carry out the command of an open task."""
        handler = self.tables.commands.get(type(command))
        if handler is None:
            self.finish(key, say("not-supported", command=command.name))
        elif refused := _unknown_object(self.facts, command) or not_in_version(self.facts, command):
            self.finish(key, refused)
        elif not any(holds(self, key, command) for holds in self.tables.guards):
            handler(self, key, command)

    def _forget_tasks(self) -> None:
        """Delete the oldest results; the console has read them long ago."""
        surplus = len(self.tasks) - MAX_TASKS
        for key in [key for key, task in self.tasks.items() if task.phase in ENDINGS][: max(surplus, 0)]:
            del self.tasks[key]


class ResourceType(Protocol):
    """The behaviour of a type of resource, like a resource DLL of Windows. `manner` says how it is taken offline."""

    @property
    def survives_isolation(self) -> bool:
        """Whether it continues to run, unmonitored, on a node that lost contact with the cluster (Q12, R01)."""
        ...

    def start(self, engine: Engine, resource: Resource, node: str) -> ResourceOutcome: ...
    def started(self, engine: Engine, resource: Resource, node: str) -> None: ...
    def stop(self, engine: Engine, resource: Resource, manner: str) -> ResourceOutcome: ...
    def stopped(self, engine: Engine, resource: Resource, manner: str) -> None: ...
    def ended(self, engine: Engine, resource: Resource) -> None:
        """Record that its process ended unexpectedly."""
        ...


class Migration(Protocol):
    """How roles of one type move while they are online."""

    def status(self, engine: Engine, role: Role) -> str:
        """Return the role's status while the cluster is not changing it, or "" for the status of its resources."""
        ...

    def information(self, engine: Engine, role: Role) -> Message:
        """Return what the last migration left to know, or NOTHING."""
        ...

    def move_step(self, engine: Engine, role: Role, has_arrived: bool) -> Message:
        """Return the present step of a move or a quick migration."""
        ...

    def method(self, engine: Engine, role: Role) -> MoveMethod:
        """Return the method that the cluster would choose itself."""
        ...

    def plan(
        self, engine: Engine, role: Role, target: str, mb_s: int, at: MigrationStage | None = None, elapsed_ms: int = 0
    ) -> Sequence[MigrationStage]:
        """Return the remaining stages at that network speed. Of the stage `at`, `elapsed_ms` have passed."""
        ...

    def refusal(self, engine: Engine, role: Role, target: str) -> Message:
        """Return why the live migration fails in its first tenth, or NOTHING."""
        ...

    def record_progress(self, engine: Engine, role: Role, stage: MigrationStage, percent: int) -> None:
        """Record the progress."""
        ...

    def arrived(self, engine: Engine, role: Role, source: str, plan: Sequence[MigrationStage]) -> None: ...
    def aborted(self, engine: Engine, role: Role, why: Message) -> None:
        """Record that the role stays where it is; NOTHING means that a user cancelled the migration."""
        ...

    def changed(self, engine: Engine, role: Role) -> None:
        """Update the items that depend on the role's owner or monitoring."""
        ...


@dataclass(frozen=True, slots=True)
class Tables:
    """What happens in a cluster: handlers by what calls them, and functions that are called after a change."""

    timers: Mapping[str, Callable[..., None]] = field(default_factory=dict)  # by the names that checkpoints contain
    commands: Mapping[type, Callable[[Engine, str, Any], None]] = field(default_factory=dict)  # task, command
    faults: Mapping[FaultType, Callable[[Engine, Fault, bool], None]] = field(default_factory=dict)  # on or off
    resource_types: Mapping[str, ResourceType] = field(default_factory=dict)
    migrations: Mapping[RoleType, Migration] = field(default_factory=dict)
    # What the console adds to Windows. Each returns whether it has refused a command, or lets it wait.
    guards: tuple[Callable[[Engine, str, Command], bool], ...] = ()
    on_cancel: tuple[Callable[[Engine, str], None], ...] = ()  # the key of the task
    on_role_change: tuple[Callable[[Engine, Role, Role], None], ...] = ()  # the role before and after
    on_role_end: tuple[Callable[[Engine, str, Message], None], ...] = ()  # reason of a failure
    on_storage: tuple[Callable[[Engine, str, Sequence[str]], None], ...] = ()  # these nodes reach a disk in another way
    on_network: tuple[Callable[[Engine, str, str], None], ...] = ()  # the link of a node on a network changed
    on_power: tuple[Callable[[Engine, str], None], ...] = ()  # after a node was switched off, or has booted
    on_nodes: tuple[Callable[[Engine], None], ...] = ()  # after a start of the console, and when nodes were removed
    on_state: tuple[Callable[[Engine], None], ...] = ()  # after the state of a node or disk has changed
    on_join: tuple[Callable[[Engine], None], ...] = ()  # after a node has joined
    on_taking_out: tuple[Callable[[Engine, str], None], ...] = ()  # before a machine that stays loses its role
    on_adding: tuple[Callable[[Engine, str], None], ...] = ()  # after such a machine has become a role again
    on_deleting: tuple[Callable[[Engine, str], None], ...] = ()  # before a machine is deleted
    on_life: tuple[Callable[[Engine], None], ...] = ()  # random events of demo clusters
    on_copy: tuple[Callable[[Engine], None], ...] = ()  # after the roles of an observed cluster were copied
    usage: tuple[Usage, ...] = ()  # what roles use at a moment
    copying: tuple[Callable[[Engine], Iterable[Copying]], ...] = ()  # what is being copied
    last_copies: tuple[Callable[[Engine], Mapping[str, LastCopy]], ...] = ()  # of replicated roles; at most one

    def extended_by(self, other: Tables) -> Tables:
        """Return both tables in one."""
        names = [part.name for part in fields(self)]
        return Tables(**{name: _merged(getattr(self, name), getattr(other, name)) for name in names})


def _merged(table: Any, other: Any) -> Any:
    return (*table, *other) if isinstance(table, tuple) else {**table, **other}


def _unknown_object(facts: Facts, command: Command) -> Message:
    """Return why a command is refused whose object or target node does not exist, or NOTHING."""
    subject = command.subject
    kind = CHECKED_OBJECTS.get(subject.kind)
    # A command that creates its object does not name it as one.
    if kind is not None and subject.kind in fields_in(command) and facts.find(kind, subject.id) is None:
        return say("no-such-object", key=subject)
    target = target_in(command)
    if target and not any(facts.find(kind, target) for kind in (Node, Disk)):
        return say("no-such-object", key=f"node/{target}")
    return NOTHING
