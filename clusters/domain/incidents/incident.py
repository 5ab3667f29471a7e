"""An incident and the roles that it affects, as values."""

from dataclasses import dataclass
from datetime import datetime, timedelta
from enum import StrEnum

from clusters.domain.incidents.rules import RULES, IncidentLevel, RuleCode, family
from clusters.domain.items import Item, key_of
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message

Identity = tuple[str, Key]
"""The family of the rule, and the object: the same for all stages of a problem, and for its incident."""


UNOBSERVED = "incident-node-unobserved"
"""The summary of a failure that the console found in the records of the cluster."""


class IncidentOutcome(StrEnum):
    """The outcome for an affected role."""

    RESTARTED = "restarted"  # it runs again; later changes of the role are not recorded here
    STARTING = "starting"
    WAITING = "waiting"  # for memory, for another role, or for an operator
    FAILED = "failed"
    UNKNOWN = "unknown"  # it may still be running
    STOPPED = "stopped"  # it need not run again: a user stopped or removed it, or nobody started it for a day


SETTLED = frozenset({IncidentOutcome.RESTARTED, IncidentOutcome.STOPPED})
"""The incident does not wait for roles with these outcomes."""

NOT_SERVING = frozenset({IncidentOutcome.STARTING, IncidentOutcome.WAITING, IncidentOutcome.FAILED})


@dataclass(frozen=True, slots=True)
class AffectedRole:
    """A role that the problem interrupted.

    `node` is where it runs, starts or failed. `reason` says why it does not run. `since` is the time (cluster time) of
    the latest outcome, and `stopped_at` that of the failure that interrupted the role.
    """

    id: str
    name: str
    state: IncidentOutcome
    node: str
    since: datetime
    reason: Message = NOTHING
    stopped_at: datetime | None = None  # None: when the incident began
    former: tuple[AffectedRole, ...] = ()  # its last restarts before it was interrupted again, the oldest first
    is_workload: bool = True  # False: a volume that the cluster runs as a role. No count includes it
    keeps_memory: bool = False  # it was saved or paused, so it is resumed instead of restarted
    is_estimated: bool = False  # nobody saw it stop: `stopped_at` is the earliest possible time

    @property
    def is_resumed(self) -> bool:
        return self.state is IncidentOutcome.RESTARTED and self.keeps_memory


@dataclass(frozen=True, slots=True)
class NodeBoot:
    node: str
    name: str
    at: datetime


@dataclass(frozen=True, slots=True)
class Gap:
    """A time in which the console could not see the cluster run, and what it found afterwards (see `gaps`).

    The roles that ran again after an interruption are among those of the incident.
    """

    since: datetime
    seq: int  # of the last state before it
    until: datetime | None = None  # None: it lasts
    is_final: bool = False  # no more facts are awaited
    is_reading: bool = False  # the log of a node is still to be read
    nodes: int = 0  # of the cluster
    boots: tuple[NodeBoot, ...] = ()  # the last one of each node
    unread_nodes: tuple[str, ...] = ()  # names of those of which it is not known whether they booted
    found_down: tuple[str, ...] = ()  # ids of the roles that were not running at its end
    still_down: int = 0  # of those
    unexplained: int = 0  # machines whose uptime began again without a known failure
    undecided: int = 0  # roles of which it is not known whether they were interrupted

    @property
    def is_complete(self) -> bool:
        """Whether the incident has all roles that were interrupted."""
        return self.until is not None and not (self.still_down or self.unexplained or self.undecided)


@dataclass(frozen=True, slots=True)
class EarlierFailure:
    """A failure of the same object shortly before the present one. Times are in cluster time."""

    began_at: datetime
    ended_at: datetime
    summary: Message = NOTHING
    affected: int = 0  # roles
    restarted: int = 0
    roles: tuple[AffectedRole, ...] = ()  # earlier versions did not keep them for all failures
    cause_ended_at: datetime | None = None
    gap: Gap | None = None

    @property
    def lasted(self) -> timedelta:
        return max(self.ended_at - self.began_at, timedelta(0))


class Standing(StrEnum):
    """What a problem means now. Only one that is due opens an incident."""

    DUE = "due"
    EARLY = "early"  # pages show it at its level already
    PLANNED = "planned"  # pages show it as planned work
    USUAL = "usual"  # pages do not show it: it is normal for a while


@dataclass(frozen=True, slots=True)
class ObjectProblem:
    """A problem of one object. `summary` says what is wrong.

    One that is not due becomes so when it has lasted for `wait`. Without that, its reporter decides when.
    """

    rule: str
    subject: Key
    name: str
    level: IncidentLevel
    summary: Message
    since: datetime | None = None  # cluster time, if known
    standing: Standing = Standing.DUE
    wait: timedelta | None = None
    restarts_on_progress: bool = False  # the time counts again whenever the summary changes
    operation: str = ""  # the number of the console's operation that explains it

    @property
    def identity(self) -> Identity:
        return family(self.rule), self.subject

    @property
    def due_at(self) -> datetime | None:
        """For planned work, this is the end of its plan."""
        return None if self.since is None or self.wait is None else self.since + self.wait


def problem_of(rule: RuleCode, item: Item, summary: Message, level: IncidentLevel | None = None) -> ObjectProblem:
    """Return a problem that is due. Without a level, it has that of its rule."""
    return ObjectProblem(rule.value, key_of(item), item.name, level or RULES[rule].level, summary)


@dataclass(frozen=True, slots=True)
class Incident:
    """A problem from its beginning to its end, with the roles that it affected. Times are in cluster time.

    It is open until its cause is gone and its roles run again. If the problem returns soon after that, the same
    incident is opened again, and `times` increases. Everything else then describes the present failure; `earlier` has
    the former ones.
    """

    rule: str
    subject: Key
    name: str
    level: IncidentLevel  # at present
    highest_level: IncidentLevel  # of this failure so far
    began_at: datetime
    summary: Message
    roles: tuple[AffectedRole, ...] = ()
    cause_ended_at: datetime | None = None  # the cause is gone, but some roles do not run yet
    ended_at: datetime | None = None
    times: int = 1
    number: int | None = None  # on pages; None before it is stored
    earlier: tuple[EarlierFailure, ...] = ()  # the oldest first
    gap: Gap | None = None

    @property
    def identity(self) -> Identity:
        return family(self.rule), self.subject

    @property
    def workloads(self) -> tuple[AffectedRole, ...]:
        """Return the affected roles without volumes."""
        return tuple(role for role in self.roles if role.is_workload)

    @property
    def is_observed(self) -> bool:
        """Return whether it is known when the node and its roles were running again."""
        return self.summary.code != UNOBSERVED

    @property
    def is_open(self) -> bool:
        return self.ended_at is None

    @property
    def lasted(self) -> timedelta | None:
        """Return how long the failure lasted; None while it is open. Clocks can go back, but this is never negative."""
        return None if self.ended_at is None else max(self.ended_at - self.began_at, timedelta(0))

    def restarted_after(self, role: AffectedRole) -> timedelta:
        """Return the time from the failure until the role was running again."""
        return max(role.since - (role.stopped_at or self.began_at), timedelta(0))
