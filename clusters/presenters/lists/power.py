"""The shutdown and the start of a whole cluster, as all pages show them. Times are in cluster time."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta

from clusters.domain.incidents.circumstances import RUNNING, RUNNING_OR_STARTING, PowerCycle
from clusters.domain.incidents.conditions.power import START, STOPPED, PowerPhase, PowerStage
from clusters.domain.items import Role
from clusters.domain.placement.recovery import by_priority
from clusters.domain.states import Priority, RoleState
from clusters.models import Cluster, Incident, Operation
from clusters.presenters.current_state import cached_until_change, state_of
from clusters.presenters.lists.circumstances import assessed_at, open_rows, power_phase, records_of
from clusters.presenters.lists.servers import Server, Service, have_returned, servers_of

RESULT_SHOWN = timedelta(hours=1)


@dataclass(frozen=True, slots=True)
class Power:
    """`since`, `who`, `reason` and `operation` are those of the shutdown, and from STARTING on those of the start.

    `expected` and `left_off` ran before. Only the former start with the cluster. All lists of roles have only
    workloads, the most important first.
    """

    stage: PowerStage
    cycle: PowerCycle
    since: datetime
    who: str
    reason: str
    operation: Operation | None
    servers: tuple[Server, ...]
    expected: tuple[Role, ...]
    left_off: tuple[Role, ...]
    not_stopped: tuple[Role, ...]  # before the start: not seen to stop, whether they ran before or not
    coming: tuple[Role, ...]  # of the expected ones: they wait, or are starting
    lost: tuple[Role, ...]  # of the expected ones: they did not come back
    ended_at: datetime | None = None  # of the start
    have_servers_returned: bool = False  # at least one, after it has been silent

    @property
    def ran_before(self) -> int:
        return len(self.expected) + len(self.left_off)

    @property
    def stopped(self) -> int:
        """How many of the roles that ran before have stopped."""
        return max(self.ran_before - len(self.not_stopped), 0)

    @property
    def back(self) -> int:
        """How many of the expected roles have run again."""
        return len(self.expected) - len(self.coming) - len(self.lost)

    @property
    def may_switch_off(self) -> bool:
        """Whether every role was seen to stop, and no node waits to form the cluster again."""
        is_idle = all(server.service is not Service.WAITING for server in self.servers)
        return self.stage in STOPPED and self.cycle.stopped_at is not None and is_idle and not self.not_stopped

    @property
    def silent(self) -> tuple[Server, ...]:
        return tuple(server for server in self.servers if not server.responds)


@cached_until_change
def power_of(cluster: Cluster) -> Power | None:
    """Return None for a cluster in normal operation. STARTED means that roles did not come back."""
    phase = power_phase(cluster)
    return _present(cluster, phase) if phase else None


@cached_until_change
def finished_start(cluster: Cluster) -> Power | None:
    """Return the result of a recent start, while all its roles run and nothing has failed since. It takes queries."""
    if power_phase(cluster) or not state_of(cluster).cluster.has_quorum:
        return None
    cycle = records_of(cluster).power
    if cycle is None or cycle.formed_at is None or assessed_at(cluster) - cycle.formed_at > RESULT_SHOWN:
        return None
    start = _present(cluster, PowerPhase(PowerStage.STARTED, cycle))
    if any(role.status not in RUNNING for role in start.expected):
        return None
    if any(row.began_at > cycle.formed_at for row in open_rows(cluster)):
        return None
    later = Incident.objects.filter(cluster=cluster, began_at__gt=start.ended_at, began_at__lte=assessed_at(cluster))
    return None if later.exists() else start


def _present(cluster: Cluster, phase: PowerPhase) -> Power:
    number = phase.beginning.operation
    operation = Operation.objects.filter(cluster=cluster, pk=number).first() if number.isdecimal() else None
    roles = [role for role in state_of(cluster).all(Role) if role.is_workload]
    expected, left_off = _ran_before(cluster, phase, roles)
    servers = servers_of(cluster, phase.cycle.stop.at)
    has_formed = phase.cycle.formed_at is not None
    if has_formed:
        coming = tuple(role for role in phase.coming if role.is_workload)
    else:
        coming = expected if phase.stage is PowerStage.STARTING else ()
    return Power(
        stage=phase.stage,
        cycle=phase.cycle,
        since=phase.beginning.at,
        who=operation.requested_by_name if operation else "",
        reason=operation.reason if operation else "",
        operation=operation,
        servers=servers,
        expected=expected,
        left_off=left_off,
        not_stopped=() if has_formed else tuple(by_priority(filter(_may_run, roles))),
        coming=coming,
        lost=phase.lost,
        ended_at=_end_of_start(cluster, phase, expected),
        have_servers_returned=phase.stage in STOPPED and have_returned(cluster, servers, phase.cycle.stopped_at),
    )


def _may_run(role: Role) -> bool:
    """A role that has failed may have resources that still run."""
    return role.state is not RoleState.OFFLINE


def _ran_before(
    cluster: Cluster, phase: PowerPhase, roles: Sequence[Role]
) -> tuple[tuple[Role, ...], tuple[Role, ...]]:
    """Return those that start with the cluster, and the others. The simulator wants no role online while it stops."""
    stopped = records_of(cluster).returning(phase.cycle).stopped
    has_formed = phase.cycle.formed_at is not None
    expected, left_off = [], []
    for role in by_priority(roles):
        runs = role.status in RUNNING
        if role.id not in stopped and (has_formed or role.status not in RUNNING_OR_STARTING):
            continue
        is_wanted = role.persistent_online or phase.stage is PowerStage.STOPPING
        if (is_wanted and role.priority > Priority.NO_AUTO_START) or (has_formed and runs):
            expected.append(role)
        else:
            left_off.append(role)
    return tuple(expected), tuple(left_off)


def _end_of_start(cluster: Cluster, phase: PowerPhase, expected: Sequence[Role]) -> datetime | None:
    """A role that only an operator starts does not prolong the start."""
    formed_at = phase.cycle.formed_at
    if phase.stage is not PowerStage.STARTED or formed_at is None:
        return None
    first_runs = records_of(cluster).returning(phase.cycle).first_runs(formed_at + START)
    automatic = (role.id for role in expected if role.priority > Priority.NO_AUTO_START)
    return max((first_runs.get(role, formed_at) for role in automatic), default=formed_at)
