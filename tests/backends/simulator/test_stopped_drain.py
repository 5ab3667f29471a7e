"""A simulated drain that stops says which role stayed and why, until the role has left."""

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.machines import VIRTUAL_MACHINES
from clustermgr.backends.simulator.machines.scenario.verbs import VOCABULARY
from clustermgr.backends.simulator.scenario import runner
from clustermgr.backends.simulator.scenario.language import parse
from clusters.domain.commands import InjectFault, MoveRole, PauseNode
from clusters.domain.faults import Fault, FaultType
from clusters.domain.items import Node, Role
from clusters.domain.messages import NOTHING, say, to_parameter
from clusters.domain.states import DrainState

SETUP = "cluster nodes=2 witness=disk\ncsv vol1\nvm web on=N1 memory=4g\nvm db on=N1 memory=4g"


def node_and_role(engine: Engine) -> tuple[Node, Role]:
    return engine.facts.node("N1"), engine.facts.role("web")


def test_the_reason_stays_until_the_role_has_left() -> None:
    engine = runner.set_up(runner.Progress(VIRTUAL_MACHINES, VOCABULARY), parse(SETUP).blocks[0].lines)
    engine.submit("fault", InjectFault(Fault(FaultType.MIGRATION_FAILS, "web", (("percent", "50"),))))
    engine.submit("drain", PauseNode("N1", drain=True))
    engine.run_until(120_000)
    node, web = node_and_role(engine)
    assert (node.drain, web.information.code) == (DrainState.FAILED, "migration-failed")
    assert node.information == say("drain-stopped", role="web", why=to_parameter((web.information,)))
    engine.submit("move", MoveRole("web", "N2"))
    engine.run_until(240_000)
    node, web = node_and_role(engine)
    assert (node.drain, node.information, web.information) == (DrainState.DRAINED, NOTHING, NOTHING)
