"""What machines do when their host starts or stops: the automatic start and stop actions.

The cluster moves its machines away from a host that shuts down, and starts them itself. The stop action is therefore
for machines that had to stay, and both are for machines outside the cluster.
"""

from dataclasses import replace

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.nodes.power import SHUTTING_DOWN
from vms.domain.items import Power, StartAction, StopAction, UnclusteredMachine, VirtualMachine

IN_USE = frozenset({Power.RUNNING, Power.PAUSED})
RAN = "ran"
DID_NOT_RUN = "did-not-run"


def power_after_stop(engine: Engine, machine: VirtualMachine, node: str) -> Power:
    """Return the state of a running machine after its host has stopped. Only a host that shuts down in order can save
    it."""
    is_saved = machine.stop_action is StopAction.SAVE and engine.memo.get(SHUTTING_DOWN) == node
    return Power.SAVED if is_saved and engine.world.reaches(node, machine.disk) else Power.OFF


def node_switched(engine: Engine, node: str) -> None:
    """Stop the machines outside the cluster with their host, and start them with it."""
    for machine in engine.facts.all(UnclusteredMachine):
        if machine.node == node:
            _follow_host(engine, machine, f"host-stopped:{machine.id}")


def _follow_host(engine: Engine, outside: UnclusteredMachine, memo: str) -> None:
    machine = outside.machine
    is_on = outside.node in engine.world.powered
    power = machine.power
    if not is_on and memo not in engine.memo:
        engine.memo[memo] = RAN if power in IN_USE else DID_NOT_RUN
        power = power_after_stop(engine, machine, outside.node) if power in IN_USE else power
    elif is_on and (before := engine.memo.pop(memo, None)):
        power = Power.RUNNING if _starts(machine.start_action, before == RAN) else power
    if power is not machine.power:
        engine.change(outside, machine=replace(machine, power=power))


def _starts(action: StartAction | None, did_run: bool) -> bool:
    return action is StartAction.ALWAYS or (action is StartAction.IF_IT_RAN and did_run)
