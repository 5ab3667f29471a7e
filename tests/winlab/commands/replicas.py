"""The functions of the module for Hyper-V Replica, with its checks. tests/powershell runs the real ones."""
# ruff: noqa: A002 (`id` is the name of the parameter)

from dataclasses import replace

from clustermgr.backends.simulator.machines.replicas import failover_tests
from clusters.domain.commands import Command, StartRole
from clusters.domain.items import Role
from clusters.domain.values.replication import IN_FAILOVER, RECEIVING, ReplicationState
from tests.winlab import errors, ids
from tests.winlab.commands.call import Call, translates
from tests.winlab.commands.objects import find
from tests.winlab.commands.refusals import SimulatorRefused, hyperv_error, not_in_lab
from tests.winlab.tables.replication import machine_under_test
from vms.domain import commands
from vms.domain.items import Power, UnclusteredMachine, VirtualMachine

ACTIONS = {
    "Pause": ("Suspend-VMReplication", commands.PauseReplication),
    "Resume": ("Resume-VMReplication", commands.ResumeReplication),
    "Resynchronize": ("Resume-VMReplication", commands.Resynchronize),
}


@translates("", "Set-WsfcReplication")
def change(call: Call, id: str, action: str) -> None:
    cmdlet, command = ACTIONS[action]
    _submit(call, cmdlet, command(_ordinary(call, id).id))


@translates("", "Start-WsfcTestFailover")
def create(call: Call, id: str) -> None:
    replica = _ordinary(call, id, of_replica=True)
    if machine_under_test(call.lab.view, replica):
        raise errors.of_module("WsfcTestChanged", "The replica has a test machine already.")
    if replica.replication.state not in (ReplicationState.REPLICATING, ReplicationState.PAUSED):
        raise hyperv_error("Start-VMFailover", "InvalidState", call.lab.is_german)
    if failover_tests.create(call.engine, replica.id):
        raise hyperv_error("Start-VMFailover", "OperationFailed", call.lab.is_german)
    test = call.lab.replicas.tests[replica.id] = call.facts.role(replica.id).replication.test
    call.lab.view.unregistered.discard(test.role)
    if not call.lab.replicas.adds_roles:
        call.submit(commands.RemoveMachine(test.role))


@translates("", "Start-WsfcTestMachine")
def start(call: Call, id: str, test_id: str) -> None:
    test = _test(call, _ordinary(call, id, of_replica=True), test_id)
    if outside := next((found for found in call.facts.all(UnclusteredMachine) if found.machine == test), None):
        call.put(replace(outside, machine=replace(test, power=Power.RUNNING)))
    elif test.power is Power.OFF:
        _submit(call, "Start-VM", StartRole(test.id))


@translates("", "Stop-WsfcTestFailover")
def stop(call: Call, id: str, test_id: str) -> None:
    replica = _ordinary(call, id, of_replica=True)
    test = _test(call, replica, test_id)
    call.lab.replicas.tests.pop(replica.id, None)
    if not call.lab.replicas.leaves:
        _submit(call, "Stop-VMFailover", commands.StopTestFailover(replica.id))
        return
    _submit(call, "Stop-VM", commands.TurnOffMachine(test.id))
    call.put(replace(replica, replication=replace(replica.replication, test=None)))
    if call.lab.replicas.leaves == "role":
        call.lab.view.unregistered.add(test.id)


def _submit(call: Call, cmdlet: str, command: Command) -> None:
    try:
        call.submit(command)
    except SimulatorRefused:
        raise hyperv_error(cmdlet, "OperationFailed", call.lab.is_german) from None


def _ordinary(call: Call, identity: str, of_replica: bool = False) -> Role:
    machine = find(call, "Machine", identity).item
    role = call.facts.find(Role, machine.id)
    if role is None or role.replication is None:
        raise not_in_lab(f"{call.cmdlet} for a machine that the simulator does not replicate")
    is_replica = role.replication_mode in RECEIVING and machine.power is Power.OFF
    if role.replication.state in IN_FAILOVER or (of_replica and not is_replica):
        raise errors.of_module("WsfcFailoverPossible", f"The replication has the state '{role.replication.state}'.")
    return role


def _test(call: Call, replica: Role, identity: str) -> VirtualMachine:
    test = machine_under_test(call.lab.view, replica)
    if test is None or ids.machine_id(test) != ids.plain(identity):
        raise errors.of_module("WsfcTestChanged", f"The replica has no test machine with the id '{identity}'.")
    return test
