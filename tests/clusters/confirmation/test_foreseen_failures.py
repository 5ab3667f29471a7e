"""An operation that fails in the forecast never reads as one that succeeds."""

import pytest

from clustermgr.backends.simulator.machines import samples
from clusters.domain.actions import registry
from clusters.domain.commands import InjectFault, PauseNode
from clusters.domain.faults import Fault, FaultType
from clusters.domain.forecast import Forecast
from clusters.domain.items import Resource
from clusters.domain.keys import Key
from clusters.domain.messages import say, to_parameter
from clusters.domain.state import State
from clusters.domain.values.impact import Down
from clusters.presenters.confirmation.remarks import Shown, remarks_of
from clusters.presenters.confirmation.sources import Effect, Place, Sources
from clusters.presenters.forecasts.forecast import Foresight
from tests.backends.simulator.random_commands import ORIGIN
from tests.clusters.confirmation.test_every_action import Case
from tests.impacts.drawing import cluster_of
from vms.domain.commands import LiveMigrate
from vms.domain.hardware import VirtualDisk
from vms.domain.items import VirtualMachine


@pytest.fixture
def engine():
    return samples.amsterdam(ORIGIN)


def after(engine, command, ms=1000):
    engine.submit(str(command), command)
    engine.run_until(engine.now + ms)


def block_of(engine, action, kind, name, **answers):
    return Case(registry.ACTIONS[action], engine, [Key(kind, name)], answers).block


def critical(block):
    return " ".join(warning.text for warning in block.warnings if warning.tone == "crit")


def test_a_guest_that_does_not_shut_down_loses_its_power(engine):
    after(engine, InjectFault(Fault(FaultType.GUEST_DEAF, "BUILD-02")))
    assert block_of(engine, "take-offline", "role", "BUILD-02").answer.headline == "The operation would fail"
    lines = block_of(engine, "take-disk-offline", "disk", "CSV-TEST-01").table.lines
    cut = [(line.name, line.why) for line in lines if line.down is Down.POWER_CUT]
    assert ("BUILD-02", "The guest does not shut down in time") in cut


def test_a_node_that_a_machine_cannot_leave_does_not_restart(engine):
    role = next(role for role in engine.facts.roles_on("AMS-HV03") if role.name.startswith("VDI"))
    for resource in engine.state().all(Resource):
        if resource.role == role.id:
            engine.change(resource, possible_owners=("AMS-HV03",))
    block = block_of(engine, "restart-node", "node", "AMS-HV03")
    assert block.answer.headline == "The operation would fail"
    assert role.name in critical(block)


def test_a_volume_with_the_data_disk_of_a_running_machine_stays_online(engine):
    machine = engine.facts.find(VirtualMachine, "WEB-PROD-01")
    engine.change(machine, disks=(*machine.disks, VirtualDisk("data", "Data", "CSV-SQL-01", 1024, 512)))
    block = block_of(engine, "take-disk-offline", "disk", "CSV-SQL-01")
    assert block.answer.headline == "The operation would fail"
    assert "WEB-PROD-01" in critical(block)


@pytest.mark.parametrize("action", ["evict", "stop-node"])
def test_a_node_that_the_pool_needs_stays(action):
    engine = cluster_of("cluster profile=2022 nodes=3 witness=share", "pool S2D", "csv vol1", "vm web on=N1 csv=vol1")
    after(engine, InjectFault(Fault(FaultType.POWER, "N3")), ms=600_000)
    block = block_of(engine, action, "node", "N2")
    assert block.answer.headline == "The operation would fail"
    assert "N2 keeps running, because roles would lose their storage." in critical(block)
    assert critical(block).count("All its volumes would go offline.") == 1


def test_a_drain_to_a_paused_node_names_the_target(engine):
    after(engine, PauseNode("AMS-HV01", drain=False))
    assert "The target AMS-HV01" in critical(block_of(engine, "pause-drain", "node", "AMS-HV03", target="AMS-HV01"))


@pytest.mark.slow
def test_a_drain_does_not_pause_a_machine_that_is_being_live_migrated(engine):
    paused = block_of(engine, "pause-drain", "node", "AMS-HV03").paused_roles
    for role in paused:
        engine.submit(role, LiveMigrate(role))
    engine.run_until(engine.now + 500)
    assert len(paused) > 1
    assert block_of(engine, "pause-drain", "node", "AMS-HV03").paused_roles == []


@pytest.mark.parametrize(
    ("refusal", "codes"),
    [
        (say("would-fence-machines", nodes="n1, n2", machines="web"), ["would-fence-machines"]),
        (say("would-fence-unclean-node", node="n2", machines="web"), ["would-fence-unclean-node"]),
        (
            say("would-fence-unclean-node", node="n3", machines="db"),
            ["fenced-when-managed", "would-fence-unclean-node"],
        ),
        (say("would-stop-machines", machines="web"), ["fenced-when-managed", "would-stop-machines"]),
    ],
)
def test_a_refused_fencing_is_said_once(refusal, codes):
    forecast = Forecast((say("would-be-refused", why=to_parameter([refusal])),))
    effects = [Effect(say("fenced-when-managed", node="n2"), "crit")]
    sources = Sources(State(), Place.DIALOG, effects=effects, foresight=Foresight(forecast=forecast))
    assert [effect.message.code for effect in remarks_of(Shown(sources, (), None, has_table=False))] == codes
