"""Compares the forecast from the state that was read through a lab with what the lab's cluster then does."""

from dataclasses import replace

from clustermgr.backends.simulator.copies.forecaster import Forecaster
from clustermgr.backends.simulator.engine import checkpoint, rest
from clustermgr.backends.simulator.forecast import MAX_FORECAST_MS, MAX_TIMERS, PREEMPTED
from clustermgr.backends.simulator.machines import VIRTUAL_MACHINES
from clustermgr.backends.simulator.machines.copies.from_state import assumptions
from clustermgr.backends.simulator.roles.placing import RETRY_MS
from clusters.domain.commands import InjectFault, MoveRole, PauseNode, StopNode
from clusters.domain.faults import Fault, FaultType
from clusters.domain.forecast import compare
from clusters.domain.items import Node, Role
from clusters.domain.observing.move_methods import methods_of
from clusters.domain.requests.claims import drained_node
from clusters.domain.states import INTERNAL_ROLES
from clusters.domain.values.node_states import IN_SERVICE


def power_failure(node):
    return InjectFault(Fault(FaultType.POWER, node))


def id_of(state, name, kind=Node):
    return next(item.id for item in state.all(kind) if item.name == name)


def answer_of(state, command, at):
    return Forecaster(VIRTUAL_MACHINES, assumptions, clock=lambda: at).answer(state, [command])


def forecast_of(state, command, at):
    """Return the forecast as the planner stores it."""
    answer = answer_of(state, command, at)
    assert answer.state is not None, answer.messages
    methods, leaving = methods_of(answer.transitions), {drained_node(command)} - {""}
    return compare(state, answer.state, methods, leaving, answer.messages, baseline=answer.baseline)


def result_of(engine, command):
    """Return what happens in a copy of the lab's own cluster, which has all that Windows does not report."""
    engine = checkpoint.fork(engine)
    for spontaneous in ("life", "balance"):
        engine.timeline.stop(spontaneous)
    before, seen = engine.state(), engine.journal.count
    undisturbed = checkpoint.fork(engine)
    engine.submit("compared", command)
    for cluster in (engine, undisturbed):
        rest.settle(cluster, MAX_FORECAST_MS, MAX_TIMERS)
        if any(name.startswith(PREEMPTED) for name in cluster.timeline.timers):  # they try again
            cluster.run_until(cluster.now + RETRY_MS)
            rest.settle(cluster, MAX_FORECAST_MS, MAX_TIMERS)
    methods, leaving = methods_of(engine.journal.since(seen)[0]), {drained_node(command)} - {""}
    return compare(before, engine.state(), methods, leaving, baseline=undisturbed.state())


def summary(forecast, state):
    """Return effect, method and node of each role, and the votes and memory afterwards, with names instead of ids."""
    names = {node.id: node.name for node in state.all(Node)}
    roles = {part.name: (part.effect, part.method, names.get(part.target)) for part in forecast.outcomes}
    has_stopped = any(finding.code == "forecast-quorum-lost" for finding in forecast.findings)
    spaces = [replace(space, node="", host_mb=0) for space in forecast.spaces]  # that share is read, not predicted
    return roles, has_stopped, forecast.afterwards, spaces


def questions(state):
    """Yield a function that makes a command, and the name and kind of its object."""
    for node in [node for node in state.nodes() if node.state in IN_SERVICE][:3]:
        yield from ((make, node.name, Node) for make in (PauseNode, StopNode, power_failure))
    for name in sorted(role.name for role in state.all(Role) if role.type not in INTERNAL_ROLES)[:2]:
        yield MoveRole, name, Role


def both(lab, state, make, name, kind=Node):
    """Return the summaries of the forecast and of the result."""
    engine = lab.engine
    predicted = forecast_of(state, make(id_of(state, name, kind)), engine.moment())
    actual = result_of(engine, make(id_of(engine.facts, name, kind)))
    return summary(predicted, state), summary(actual, engine.facts)
