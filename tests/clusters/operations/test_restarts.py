"""A restart through the controller, on the simulator and on Windows, with the console killed at each stage."""

import asyncio
from contextlib import contextmanager
from dataclasses import replace
from datetime import timedelta

import pytest
from django.contrib.auth.models import User
from django.utils import timezone

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.server.backend_table import create_simulator
from clusters.domain import codec
from clusters.domain.actions.command_risks import Assessment
from clusters.domain.commands import InjectFault
from clusters.domain.faults import Fault, FaultType
from clusters.domain.items import Node, Role
from clusters.domain.messages import say
from clusters.domain.operations import OPEN, Status, Submit
from clusters.domain.operations import Operation as OpenOperation
from clusters.domain.requests.restarts import advance_restart
from clusters.domain.state import State
from clusters.domain.states import RoleState
from clusters.ledger import lease, processes, snapshots
from clusters.models import Operation, Transition
from clusters.operations import services
from clusters.operations.controller import Controller
from tests.backends.windows.acting.controlled_lab import QUICK
from tests.backends.windows.acting.two_machines import VM, lab_with
from tests.connections.windows.acting_console import acting_console
from tests.support.sample_cluster import NOON
from vms.domain.commands import LiveMigrate, RestartMachine, SetMachine, TurnOffMachine
from vms.domain.items import Power, VirtualMachine

database = pytest.mark.django_db(transaction=True)

STAGES = ("never", "before the stop", "during the stop", "before the start", "during the start")


class SimulatedConsole:
    """Like `ActingConsole`, with a simulator that is stored in the database."""

    def __init__(self, runner, profile):
        options = {"sample": "sized", "began": str(NOON), "profile": profile, "nodes": 2, "machines": 2}
        self.cluster = services.add_cluster("sim", "Simulated", "simulator", options)
        self.user, self._run, self._seconds = User.objects.create_superuser("root"), runner.run, 0
        self.restart()

    def restart(self):
        self._backend = create_simulator(self.cluster, lambda: self._seconds, max_step_s=3600)
        lease.revoke(self.cluster.pk)
        term = lease.acquire(self.cluster.pk, processes.own_name(), timezone.now())
        self._controller = Controller(self.cluster.pk, self._backend, term)
        self._run(self._controller.step())

    def until(self, condition, continues=False):
        for _ in range(300):
            if condition():
                return
            self._seconds += 5
            self._run(self._controller.step())
        raise AssertionError(list(Operation.objects.values()))


@contextmanager
def simulated(profile="2022"):
    with asyncio.Runner() as runner:
        yield SimulatedConsole(runner, profile), "VM-0001"


@contextmanager
def windows():
    with acting_console(lab_with()) as console:
        yield console, VM


def machine(console, name):
    state = snapshots.current(console.cluster.pk).state
    return state.find(VirtualMachine, next(role.id for role in state.all(Role) if role.name == name))


def request(console, command):
    impact = Assessment([command], snapshots.current(console.cluster.pk).state).impact
    return services.request(console.cluster, command, console.user, impact=impact)


def ended(console, operation):
    console.until(lambda: Operation.objects.get(pk=operation.pk).status not in OPEN, continues=False)
    operation.refresh_from_db()
    return operation.status, codec.decode(operation.message).code


@pytest.mark.thorough_variants
@pytest.mark.slow
@database
@pytest.mark.parametrize("kind", [simulated, windows])
@pytest.mark.parametrize("stage", STAGES)
def test_the_guest_shuts_down_once_and_starts(kind, stage, monkeypatch):
    reached, send, submit, received = [], Controller._send, Engine.submit, {}

    def send_unless_killed(controller, effect):
        part = "stop" if effect.command.name == "shut-down-vm" else "start"
        is_first = not reached and stage.endswith(part)
        reached.extend([stage] * is_first)
        if not (is_first and stage.startswith("before")):
            send(controller, effect)

    with kind() as (console, name):
        before = machine(console, name)
        if kind is simulated:
            ended(console, request(console, SetMachine(before.id, (("cpus", "7"),))))
        monkeypatch.setattr(Controller, "_send", send_unless_killed)
        monkeypatch.setattr(Engine, "submit", lambda *sent: (received.update({sent[1]: sent[2]}), submit(*sent)))
        operation = request(console, RestartMachine(before.id))
        if stage != "never":
            console.until(lambda: reached, continues=False)
            console.restart()
        assert ended(console, operation) == (Status.SUCCEEDED, "")
        after = machine(console, name)
        assert (after.power, after.cpus) == (Power.RUNNING, 7 if kind is simulated else before.cpus)
        assert after.started_at > before.started_at
        if kind is windows:
            assert [console.lab.commands.count(one) for one in ("Stop-WsfcGuest", "Start-ClusterGroup")] == [1, 1]
        else:
            assert sum(command.name == "shut-down-vm" for command in received.values()) == 1
            assert Transition.objects.filter(key=before.id, what="status").last().operation == operation


@pytest.mark.thorough_variants
@pytest.mark.slow
@database
@pytest.mark.parametrize("kind", [simulated, windows])
@pytest.mark.parametrize("reaction", ["none", "cancel", "turn off"])
def test_nothing_starts_after_a_guest_has_ignored_the_shutdown(kind, reaction, monkeypatch):
    monkeypatch.setattr("tests.connections.windows.acting_console.QUICK", short_patience(reaction))
    with kind() as (console, name):
        role = machine(console, name).id
        if kind is windows:
            console.lab.run(f"fail guest-deaf {name}")
        else:
            ended(console, request(console, InjectFault(Fault(FaultType.GUEST_DEAF, role))))
        operation = request(console, RestartMachine(role))
        console.until(lambda: Operation.objects.get(pk=operation.pk).status == Status.RUNNING, continues=False)
        if reaction == "cancel":
            services.cancel(Operation.objects.get(pk=operation.pk), console.user)
        elif reaction == "turn off":
            ended(console, request(console, TurnOffMachine(role)))
        status, code = ended(console, operation)
        assert code == ("replaced-by" if reaction == "turn off" else "restart-ends-with-stop")
        assert (status != Status.SUCCEEDED, operation.has_stopped) == (True, False)
        assert (machine(console, name).power is Power.OFF) == (reaction == "turn off")


def short_patience(reaction):
    return replace(QUICK, guest_shutdown_s=0.3) if reaction == "none" else QUICK


@database
def test_a_machine_stays_off_if_the_restart_is_cancelled_during_its_shutdown():
    with simulated() as (console, name):
        operation = request(console, RestartMachine(name))
        console.until(lambda: Operation.objects.get().status == Status.RUNNING)
        services.cancel(Operation.objects.get(), console.user)
        assert ended(console, operation) == (Status.CANCELLED, "restart-cancelled-while-off")
        assert machine(console, name).power is Power.OFF


@database
def test_a_second_request_cannot_count_on_the_memory_of_an_open_restart():
    with simulated("2012R2") as (console, name):
        first = machine(console, name)
        ended(console, request(console, LiveMigrate("VM-0002", first.owner)))
        node = snapshots.current(console.cluster.pk).state.find(Node, first.owner)
        for role in (name, "VM-0002"):
            size = str(node.memory_for_machines_mb * 2 // 3 // 1024 * 1024)
            ended(console, request(console, SetMachine(role, (("memory_mb", size),))))
        request(console, RestartMachine(name))
        second = RestartMachine("VM-0002")
        with pytest.raises(services.Refused, match="restart-beside-open-operations") as refused:
            request(console, second)
        state = snapshots.current(console.cluster.pk).state
        assert services.expected_refusal(console.cluster, second, state) == refused.value.message


@database
def test_a_machine_restarts_on_another_node_if_a_later_migration_has_taken_the_memory_for_its_settings():
    with simulated("2012R2") as (console, name):
        first = machine(console, name)
        node = snapshots.current(console.cluster.pk).state.find(Node, first.owner)
        ended(console, request(console, SetMachine(name, (("memory_mb", str(node.memory_for_machines_mb)),))))
        restart = request(console, RestartMachine(name))
        request(console, LiveMigrate("VM-0002", node.id))
        assert ended(console, restart) == (Status.SUCCEEDED, "")
        assert machine(console, name).owner != node.id
        assert machine(console, name).memory_mb == node.memory_for_machines_mb


@pytest.mark.parametrize(
    ("power", "started_s", "role", "is_overdue", "result"),
    [
        (Power.RUNNING, -60, {}, False, "repeats"),
        (Power.RUNNING, -60, {}, True, "ends"),
        (Power.RUNNING, 60, {}, False, "ends"),
        (Power.RUNNING, None, {}, False, "ends"),
        (Power.STARTING, None, {}, False, "ends"),
        (Power.OFF, None, {}, True, "repeats"),
        (Power.OFF, None, {"state": RoleState.FAILED}, False, "ends"),
        (Power.UNKNOWN, None, {}, False, "waits"),
        (Power.UNKNOWN, None, {"information": say("guest-not-known")}, False, "repeats"),
    ],
)
def test_a_forgotten_stop_is_repeated_only_for_the_same_run(power, started_s, role, is_overdue, result):
    started_at = None if started_s is None else NOON + timedelta(seconds=started_s)
    state = State.of(
        (VirtualMachine("web", "web", "web", power=power, started_at=started_at), Role("web", "web", **role))
    )
    stored = OpenOperation("1", RestartMachine("web"), Status.RUNNING, submitted_at=NOON, is_overdue=is_overdue)
    after, effects = advance_restart(stored, None, NOON + timedelta(days=1), (), state)
    assert after.status == (Status.UNKNOWN if result == "ends" else Status.RUNNING)
    assert effects == ((Submit("1", stored.command.stop),) if result == "repeats" else ())
    cancelled, effects = advance_restart(replace(stored, cancel_requested=True), None, NOON, (), state)
    assert (cancelled.status, effects) == (Status.UNKNOWN, ())
