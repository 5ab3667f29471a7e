"""Machines are created, changed, moved and deleted during random failures, and the rules of the cluster hold."""

from random import Random

import pytest

from clusters.domain.items import Disk, Role
from clusters.domain.observing.changes import diff
from tests.simulation import storm
from tests.simulation.random_scenario import RandomScenario, create_scenario
from vms.domain.items import FileType, StoredFile, UnclusteredMachine, VirtualMachine

LINES = 40


def with_machines(seed: int) -> RandomScenario:
    """Return a random scenario with commands for machines between its faults."""
    scenario, chance = create_scenario(seed), Random(seed)
    volume = scenario.volumes[0] if scenario.volumes else ""
    if volume:
        scenario.setup += [f"file image type=template csv={volume} size=4g", f"file spare-disk type=disk csv={volume}"]
    last = max((at for at, _line in scenario.plan), default=60_000)
    added = [(chance.randrange(last), _line(scenario, chance)) for _ in range(LINES)]
    if volume:
        added.append((0, f"create original template=image csv={volume} start=no"))
        added += [(chance.randrange(last), f"clone original as=new-{n} start=yes") for n in range(2, 8)]
    scenario.plan = sorted([*scenario.plan, *added], key=lambda move: move[0])
    return scenario


def _line(scenario: RandomScenario, chance: Random) -> str:
    name, node = chance.choice(("new-1", "new-2", "new-3")), chance.choice(scenario.nodes)
    machine = chance.choice([*scenario.machines, name, name])
    volume = chance.choice(scenario.volumes or ["spare"])
    return chance.choice((
        f"create {name} template=image size=10g csv={volume}", f"create {name} size=10g on={node}",
        f"create {name} file=spare-disk start=no", f"discard {name}", f"delete {name}", f"turn-off {name}",
        f"remove {name}", f"add {name}", f"pause-vm {name}", f"resume-vm {name}", f"reset {machine}",
        f"delete-saved-state {name}", f"add-disk {machine} disk=Data size=5g", f"detach-disk {machine} disk=Data",
        f"checkpoint {machine} name=one", f"apply-checkpoint {machine} name=one keep=two",
        f"delete-checkpoint {machine} name=one", f"move-storage {machine} to={volume}", f"evacuate {volume}",
        f"set vm {machine} cpus=4 tags=a,b", f"cancel {name}", f"cancel {volume}", f"live-migrate {name}",
        f"fail backup {machine} minutes=2",
    ))  # fmt: skip


@pytest.mark.thorough_variants
@pytest.mark.parametrize("seed", range(8))
def test_machines_come_and_go_during_failures(seed: int) -> None:
    engine = storm.run_scenario(with_machines(seed)).engine
    state = engine.state()
    assert not engine.jobs
    machines = {machine.id for machine in state.all(VirtualMachine)}
    assert machines == {role.id for role in state.all(Role) if role.type == "virtual-machine"}
    assert not machines & {outside.id for outside in state.all(UnclusteredMachine)}
    disks = {disk.id: disk for disk in state.all(Disk)}
    assert all(disk.volume in disks for machine in state.all(VirtualMachine) for disk in machine.disks)
    assert all(disk.used_mb <= disk.capacity_mb for disk in disks.values())
    incomplete = {file.name.removesuffix(".vhdx") for file in state.all(StoredFile) if file.type is FileType.INCOMPLETE}
    assert all(f"creation:{name}" in engine.memo for name in incomplete)


@pytest.mark.thorough
@pytest.mark.parametrize("seed", range(3))
def test_a_restart_of_the_console_changes_nothing(seed: int) -> None:
    scenario, chance = with_machines(seed), Random(seed)
    uninterrupted = storm.replay(scenario)
    restarted = storm.replay(scenario, 7_000, lambda: chance.random() < 0.2)
    assert diff(uninterrupted.state(), restarted.state()) == ()
    assert uninterrupted.jobs == restarted.jobs
