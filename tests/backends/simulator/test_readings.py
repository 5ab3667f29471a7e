"""Simulated use of processors, memory, storage and network."""

from dataclasses import replace
from datetime import datetime, timedelta
from itertools import pairwise

import pytest

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.engine.readings import Copying, Readings
from clustermgr.backends.simulator.machines import samples
from clustermgr.backends.simulator.machines.readings import uses
from clusters.contract.backend import Reading
from clusters.domain.commands import InjectFault, MoveRole, StopRole
from clusters.domain.faults import Fault, FaultType
from clusters.domain.items import Node
from clusters.domain.keys import Key
from clusters.domain.state import State
from tests.backends.simulator.random_commands import ORIGIN, cluster
from vms.domain.commands import LiveMigrate, MoveStorage
from vms.domain.items import Power, VirtualMachine

MINUTE_MS = 60_000


@pytest.fixture
def engine() -> Engine:
    made = cluster()
    made.run_until(20 * MINUTE_MS)
    return made


def copying(engine: Engine) -> list[Copying]:
    return [copying for of in engine.tables.copying for copying in of(engine)]


def read(engine: Engine, minutes: float = 0) -> dict[Key, Reading]:
    """Return the readings now, or later if nothing changes."""
    return dict(Readings((uses,), engine.state(), engine.moment() + timedelta(minutes=minutes), copying(engine)))


def reading_of(engine: Engine, kind: str, identity: str) -> Reading | None:
    return read(engine).get(Key(kind, identity))


def test_readings_of_the_same_moment_are_equal(engine: Engine) -> None:
    again = cluster()
    again.run_until(20 * MINUTE_MS)
    assert read(engine) == read(again)


def test_readings_do_not_change_the_random_numbers_of_the_cluster(engine: Engine) -> None:
    before = engine.random.getstate()
    read(engine)
    assert engine.random.getstate() == before


def test_readings_do_not_depend_on_the_version(engine: Engine) -> None:
    before = read(engine)
    engine.change(engine.facts.cluster, profile="2016")
    assert read(engine) == before


@pytest.mark.slow
def test_readings_change_smoothly_and_differ_between_machines(engine: Engine) -> None:
    web, db = Key("role", "WEB-PROD-01"), Key("role", "SQL-PROD-01")
    hour = [read(engine, minutes / 6) for minutes in range(360)]
    steps = [abs((a[web].cpu or 0) - (b[web].cpu or 0)) for a, b in pairwise(hour)]
    assert max(steps) <= 8
    assert len({readings[web].cpu for readings in hour}) > 3
    assert [readings[web].cpu for readings in hour] != [readings[db].cpu for readings in hour]


def test_readings_do_not_exceed_the_available_memory(engine: Engine) -> None:
    for minutes in range(0, 1440, 60):
        for key, reading in read(engine, minutes).items():
            item = engine.facts.find(VirtualMachine, key.id) or engine.facts.find(Node, key.id)
            assert item
            assert 0 <= (reading.cpu or 0) <= 100
            assert 0 < (reading.memory_mb or 0) <= item.memory_mb


def test_a_machine_that_is_off_has_no_readings(engine: Engine) -> None:
    inactive = {vm.role for vm in engine.facts.all(VirtualMachine) if vm.power in (Power.OFF, Power.SAVED)}
    assert inactive
    assert not inactive & {key.id for key in read(engine)}
    engine.submit("stop", StopRole("WEB-PROD-01"))
    engine.run_until(engine.now + 5 * MINUTE_MS)
    assert reading_of(engine, "role", "WEB-PROD-01") is None


def test_the_use_of_a_node_includes_its_machines(engine: Engine) -> None:
    engine.submit("move", MoveRole("SQL-PROD-01"))
    before = reading_of(engine, "node", "AMS-HV01")
    engine.run_until(engine.now + 10 * MINUTE_MS)
    roles_on_node = [
        vm.role for vm in engine.facts.all(VirtualMachine) if vm.owner == "AMS-HV01" and vm.power is Power.RUNNING
    ]
    readings = read(engine)
    demand = sum(readings[Key("role", role)].memory_mb or 0 for role in roles_on_node)
    own = (readings[Key("node", "AMS-HV01")].memory_mb or 0) - demand
    assert 0 < own < 20_000
    assert before


def test_a_paused_machine_uses_memory_and_no_processor(engine: Engine) -> None:
    vm = engine.facts.find(VirtualMachine, "WEB-PROD-01")
    assert vm
    engine.put(replace(vm, power=Power.PAUSED))
    reading = reading_of(engine, "role", "WEB-PROD-01")
    assert reading
    assert (reading.cpu, bool(reading.memory_mb)) == (0, True)


@pytest.mark.parametrize("role", [f"WEB-PROD-{number:02}" for number in range(1, 7)])
def test_a_machine_that_hangs_uses_all_or_none_of_its_processors(engine: Engine, role: str) -> None:
    vm = engine.facts.find(VirtualMachine, role)
    assert vm
    engine.put(replace(vm, monitor_heartbeat=False))
    engine.submit("hang", InjectFault(Fault(FaultType.GUEST_HANG, role)))
    hour = [read(engine, minutes)[Key("role", role)] for minutes in range(0, 60, 10)]
    assert len(set(hour)) == 1
    assert hour[0].cpu in (0, 100)


def test_an_unreachable_node_has_no_readings(engine: Engine) -> None:
    engine.submit("cut", InjectFault(Fault(FaultType.POWER, "AMS-HV02")))
    roles_on_node = {role.id for role in engine.facts.roles_on("AMS-HV02")}
    assert not {"AMS-HV02", *roles_on_node} & {key.id for key in read(engine)}
    engine.run_until(engine.now + MINUTE_MS)
    assert reading_of(engine, "node", "AMS-HV02") is None


def test_the_memory_use_of_a_started_machine_increases() -> None:
    fresh = cluster()
    early, late = read(fresh)[Key("role", "SQL-PROD-01")], read(fresh, 15)[Key("role", "SQL-PROD-01")]
    assert (early.memory_mb or 0) < 0.6 * (late.memory_mb or 0)


def test_every_running_machine_uses_storage_and_network(engine: Engine) -> None:
    for key, reading in read(engine).items():
        assert min(reading.read_mb_s or 0, reading.written_mb_s or 0, reading.requests_s or 0) > 0, key
        assert min(reading.received_mb_s or 0, reading.sent_mb_s or 0) > 0, key


def test_a_live_migration_loads_the_network_of_both_nodes(engine: Engine) -> None:
    before = read(engine)
    engine.submit("move", LiveMigrate("SQL-PROD-01", "AMS-HV02"))
    engine.run_until(engine.now + 5_000)
    source = engine.transfers["SQL-PROD-01"].source
    mb_s, during = engine.transfers["SQL-PROD-01"].mb_s, read(engine)
    sent, received = (during[Key("node", source)].sent_mb_s or 0), (during[Key("node", "AMS-HV02")].received_mb_s or 0)
    assert min(sent, received) > mb_s > 500 > (before[Key("node", source)].sent_mb_s or 0)


def test_a_copied_disk_loads_the_storage(engine: Engine) -> None:
    engine.submit("copy", MoveStorage("WEB-PROD-01", "CSV-PROD-01"))
    engine.run_until(engine.now + 5_000)
    role = engine.facts.role("WEB-PROD-01")
    for key in (Key("role", role.id), Key("node", role.owner)):
        assert min(read(engine)[key].read_mb_s or 0, read(engine)[key].written_mb_s or 0) > 400


def test_readings_are_calculated_only_when_needed() -> None:
    queries: list[object] = []

    def query(state: State, at: datetime) -> tuple[()]:
        queries.append(state)
        return ()

    state = samples.utrecht(ORIGIN).state()
    lazy = Readings((query,), state, ORIGIN)
    assert not queries
    assert {key.id for key in lazy} == {node.id for node in state.nodes()}
    assert len(lazy) == len(state.nodes())
    assert len(queries) == 1
