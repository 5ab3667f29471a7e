"""A forecast lists the effects of its commands, not those of other operations and failures."""

from clustermgr.backends.simulator.engine import checkpoint
from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.forecast import forecast
from clustermgr.backends.simulator.machines import samples
from clusters.domain.commands import Command, InjectFault, PauseNode, StopRole
from clusters.domain.faults import Fault, FaultType
from clusters.domain.forecast import Forecast, RoleEffect, compare
from clusters.domain.messages import say
from clusters.domain.observing.move_methods import methods_of
from tests.backends.simulator.random_commands import ORIGIN
from vms.domain.commands import EvacuateVolume

DRAINED = "AMS-HV01"


def drain_during(engine: Engine, *commands: Command) -> Forecast:
    """Return the forecast of a drain that begins just after these commands."""
    for number, command in enumerate(commands):
        engine.submit(f"other-{number}", command)
    engine.run_until(engine.now + 1000)
    before = engine.state()
    answer = forecast(checkpoint.fork(engine), [PauseNode(DRAINED)])
    assert answer.state
    methods = methods_of(answer.transitions)
    return compare(before, answer.state, methods, {DRAINED}, answer.messages, baseline=answer.baseline)


def test_a_role_that_is_already_stopping_is_no_effect_of_the_drain() -> None:
    engine = samples.amsterdam(ORIGIN)
    other = next(role for role in engine.facts.roles_on("AMS-HV06") if role.name.startswith("VDI"))
    forecast = drain_during(engine, StopRole(other.id))
    assert forecast.count(RoleEffect.STOPS) == 0
    assert say("forecast-in-progress", count=1) in forecast.findings


def test_the_failover_of_another_node_is_no_effect_of_the_drain() -> None:
    forecast = drain_during(samples.amsterdam(ORIGIN), InjectFault(Fault(FaultType.POWER, "AMS-HV05")))
    assert {outcome.source for outcome in forecast.outcomes} == {DRAINED}


def test_without_other_changes_the_forecast_does_not_mention_them() -> None:
    forecast = drain_during(samples.amsterdam(ORIGIN))
    assert not [message for message in forecast.findings if message.code == "forecast-in-progress"]


def test_a_forecast_does_not_wait_for_disks_that_are_being_copied() -> None:
    engine = samples.amsterdam(ORIGIN)
    engine.submit("evacuation", EvacuateVolume("CSV-PROD-02"))
    engine.run_until(engine.now + 1000)
    answer = forecast(checkpoint.fork(engine), [InjectFault(Fault(FaultType.POWER, DRAINED))])
    (takes,) = [message for message in answer.messages if message.code.startswith("forecast-takes")]
    assert takes.code == "forecast-takes"
    assert int(dict(takes.params)["seconds"]) < 300


def test_the_duration_of_other_changes_is_not_that_of_the_command() -> None:
    engine = samples.amsterdam(ORIGIN)
    engine.submit("other", PauseNode("AMS-HV05"))
    engine.run_until(engine.now + 1000)
    machine = engine.facts.roles_on("AMS-HV01")[0].id
    answer = forecast(checkpoint.fork(engine), [InjectFault(Fault(FaultType.MIGRATION_FAILS, machine))])
    assert not [message for message in answer.messages if message.code.startswith("forecast-takes")]
