"""Roles and resources are created, changed and removed during random failures, and the rules of the cluster hold."""

from random import Random

import pytest

from clusters.domain.items import Disk, Resource, Role
from clusters.domain.observing.changes import diff
from clusters.domain.states import DiskUse
from tests.simulation import storm
from tests.simulation.random_scenario import RandomScenario, create_scenario

LINES = 40
PARTS = ("ip", "name", "service", "ip2", "name2", "service2")


def with_roles(seed: int) -> RandomScenario:
    """Return a random scenario with commands for roles between its faults."""
    scenario, chance = create_scenario(seed), Random(seed)
    last = max((at for at, _line in scenario.plan), default=60_000)
    added = [(chance.randrange(last), _line(scenario, chance)) for _ in range(LINES)]
    scenario.plan = sorted([*scenario.plan, *added], key=lambda move: move[0])
    return scenario


def _line(scenario: RandomScenario, chance: Random) -> str:
    role = chance.choice(("new-1", "new-2", *scenario.files))
    resource, other = (f"{role}.{chance.choice(PARTS)}" for _ in range(2))
    return chance.choice((
        f"configure-role {role} type=file-server disk=spare on={chance.choice(scenario.nodes)}",
        f"configure-role {role} type=generic-service runs=Spooler", f"remove-role {role}",
        f"add-resource {role} type=generic-service runs=Spooler", f"add-resource {role} type=physical-disk runs=spare",
        f"add-resource {role} type=client-access-point runs=AP{chance.randint(1, 99)}", f"remove-resource {resource}",
        "remove-resource spare", f"set dependencies {role}.service all=none any={role}.name,{role}.name2",
        f"set dependencies {role}.name all=none any={role}.ip,{role}.ip2", f"set dependencies {resource} all={other}",
        f"add-share {role} share=Data disk=spare", f"remove-share {role} share=Data", f"start {role}", f"move {role}",
        f"simulate-failure {resource}", f"take-offline {resource}", f"bring-online {resource}",
    ))  # fmt: skip


@pytest.mark.thorough_variants
@pytest.mark.parametrize("seed", range(8))
def test_roles_come_and_go_during_failures(seed: int) -> None:
    engine = storm.run_scenario(with_roles(seed)).engine
    state = engine.state()
    assert not engine.jobs
    roles = {role.id for role in state.all(Role)}
    assert {resource.role for resource in state.all(Resource)} <= roles
    assert {disk.role for disk in state.all(Disk) if disk.use is DiskUse.ROLE} <= roles
    assert engine.wanted.keys() == {resource.id for resource in state.all(Resource)}


@pytest.mark.thorough
@pytest.mark.parametrize("seed", range(3))
def test_a_restart_of_the_console_changes_nothing(seed: int) -> None:
    scenario, chance = with_roles(seed), Random(seed)
    uninterrupted = storm.replay(scenario)
    restarted = storm.replay(scenario, 7_000, lambda: chance.random() < 0.2)
    assert diff(uninterrupted.state(), restarted.state()) == ()
