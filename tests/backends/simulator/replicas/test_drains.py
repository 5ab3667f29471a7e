"""Drains of a node with a test machine."""

import pytest

from clustermgr.backends.simulator.machines import membership
from clustermgr.server.backend_table.setups import engine_from_setup
from clusters.domain.verdicts.loses import OutageAnalysis
from clusters.domain.verdicts.outage import Manner, Outage
from tests.backends.simulator.replicas.test_two_engines import do
from tests.backends.simulator.setups.comparing import text_of

SETUP = """cluster nodes=3 witness=share
csv vol1 on=N3
vm x1 on=N1
vm x2 on=N1
vm x3 on=N1
vm web on=N1 state=off
replicate web mode=replica server=LAB-BRK"""


def settle(engine):
    engine.run_until(engine.now + 120_000)


@pytest.fixture
def engine():
    engine = engine_from_setup(SETUP)
    do(engine, "test-failover web")
    settle(engine)
    return engine


@pytest.mark.parametrize("is_copy", [False, True])
def test_a_test_machine_that_is_no_role_prevents_the_drain(engine, is_copy):
    membership.take_out(engine, "web - Test")
    if is_copy:
        engine = engine_from_setup(text_of(engine.state(), engine.moment()))
    verdict = OutageAnalysis(engine.state()).apply_outage(Outage(nodes=("N1",), manner=Manner.DRAIN))
    assert [reason.message.code for reason in verdict.reasons] == ["test-machine-cannot-move"]
    assert do(engine, "pause N1 drain") == "test-machine-cannot-move"
    settle(engine)
    assert (engine.facts.node("N1").paused, engine.facts.role("web").owner) == (False, "N1")
    assert not do(engine, "pause N1")
    do(engine, "stop-test-failover web")
    do(engine, "pause N1 drain")
    settle(engine)
    assert engine.facts.node("N1").drain == "drained"


def test_a_drain_succeeds_if_its_stuck_role_is_deleted_meanwhile(engine):
    do(engine, "fail migration-fails 'web - Test'")
    do(engine, "pause N1 drain")
    while not engine.drains["N1"].failed:
        engine.run_until(engine.now + 100)
    assert not do(engine, "stop-test-failover web")
    settle(engine)
    assert (engine.facts.node("N1").drain, list(engine.facts.roles_on("N1"))) == ("drained", [])
