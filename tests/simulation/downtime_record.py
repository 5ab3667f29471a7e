"""When the machines of a simulated cluster really did not run, and whether its incidents say the same."""

from collections import defaultdict
from datetime import UTC, datetime, timedelta
from typing import NamedTuple

from clustermgr.backends.simulator.machines.lookup import resource_of
from clusters.domain.incidents.downtimes import down_periods
from clusters.domain.items import Node
from clusters.incidents.records import incident_of
from clusters.models import Incident
from vms.domain.items import Power, VirtualMachine

NEVER = datetime.max.replace(tzinfo=UTC)


class Period(NamedTuple):
    """`cause` is the name of the node or volume, if the machine stopped at the moment of its failure."""

    begin: datetime
    end: datetime
    cause: str

    def __repr__(self):
        return f"{self.begin:%T} to {self.end:%T} {self.cause}"


class DowntimeRecord:
    """Looks at the processes on the simulated hardware after each timer. Call `look` after each command."""

    def __init__(self, engine):
        self.engine, self.periods = engine, defaultdict(list)
        self.failed_at, self.planned_from = {}, NEVER
        self._unseen = set()  # the machines that have stopped on an isolated node, each with that time
        self._resources = {vm.id: resource_of(engine, vm.id).id for vm in engine.facts.all(VirtualMachine)}
        step = engine.step

        def step_and_look(until):
            has_expired = step(until)
            if has_expired:
                self.look()
            return has_expired

        engine.step = step_and_look

    @property
    def down(self):
        return {machine for machine, periods in self.periods.items() if periods and periods[-1].end == NEVER}

    def look(self, cause=""):
        """`cause` has just failed."""
        now, down, world = self.engine.moment(), self.down, self.engine.world
        if cause:
            self.failed_at.setdefault(cause, now)
        for machine, resource in self._resources.items():
            vm = self.engine.facts.find(VirtualMachine, machine)
            runs = vm.power is Power.RUNNING and bool(world.runs_on(resource))
            if runs and machine in down:
                self.periods[machine][-1] = self.periods[machine][-1]._replace(end=now)
            elif not runs and machine not in down:
                self.periods[machine].append(Period(now, NEVER, cause))
                if vm.owner in world.isolated:
                    self._unseen.add((machine, now))
            elif not runs and vm.owner not in world.isolated:
                self._unseen.discard((machine, self.periods[machine][-1].begin))

    def check(self, cluster, tolerance, story, unnoticed=timedelta()):
        """Each real downtime is in the incident of its cause, and no incident has one that did not happen.

        For `unnoticed` after the failure of a node, the cluster reports nothing.
        """
        told = told_periods(cluster)
        for machine in {*told, *self.periods}:
            real = [period for period in self.periods[machine] if period.end <= self.planned_from]
            seen = "\n".join((*story, f"{cluster.name} {machine}", f"real: {real}", f"told: {told[machine]}"))
            for period in real:
                if (machine, period.begin) in self._unseen:
                    continue
                is_of_node = self.engine.facts.find(Node, period.cause) is not None
                begin = period.begin + unnoticed if is_of_node else period.begin
                assert uncovered(period._replace(begin=begin), told[machine]) <= tolerance, seen
                first = min(one for one in told[machine] if one.end > period.begin)
                if period.cause and list(self.failed_at.values()).count(period.begin) == 1:
                    assert first.cause in (period.cause, cluster.name) or first.begin < period.begin, seen
            for period in told[machine]:
                assert period.begin < self.planned_from or period.cause in self.failed_at, seen
                assert period.begin >= self.failed_at.get(period.cause, period.begin) - tolerance, seen
                assert any(abs(period.end - one.end) <= tolerance for one in self.periods[machine]), seen


def told_periods(cluster):
    """Return by the name of each role when it was down according to the incidents."""
    told = defaultdict(list)
    for incident in map(incident_of, Incident.objects.filter(cluster=cluster)):
        for role in (role for failure in (*incident.earlier, incident) for role in failure.roles):
            periods = down_periods(incident, role)
            told[role.name] += [Period(one.began_at, one.ended_at or NEVER, incident.name) for one in periods]
    return told


def uncovered(period, others):
    """Return how much of the period lies in none of the others."""
    begin, missing = period.begin, timedelta()
    for other in sorted(others):
        if other.begin < period.end and other.end > begin:
            missing += max(other.begin - begin, timedelta())
            begin = min(other.end, period.end)
    return missing + (period.end - begin)
