"""A machine outside the cluster follows its host, as its automatic start and stop actions say."""

import pytest

from clustermgr.backends.simulator.machines import VIRTUAL_MACHINES
from clustermgr.backends.simulator.machines.scenario.verbs import VOCABULARY
from clustermgr.backends.simulator.scenario import runner
from clustermgr.backends.simulator.scenario.language import parse
from clusters.domain.commands import ShutDownNode, StartNode
from vms.domain.commands import RemoveMachine, SetMachine
from vms.domain.items import Power, UnclusteredMachine

SETUP = "cluster nodes=3 witness=disk\ncsv vol1\nvm web on=N1 memory=4g state={state}"
MINUTE_MS = 60_000


@pytest.mark.parametrize(
    ("state", "start", "stop", "while_down", "afterwards"),
    [
        ("running", "if-it-ran", "save", Power.SAVED, Power.RUNNING),
        ("running", "if-it-ran", "shut-down", Power.OFF, Power.RUNNING),
        ("running", "nothing", "save", Power.SAVED, Power.SAVED),
        ("off", "if-it-ran", "save", Power.OFF, Power.OFF),
        ("off", "always", "save", Power.OFF, Power.RUNNING),
    ],
)
def test_the_machine_follows_its_host(state: str, start: str, stop: str, while_down: Power, afterwards: Power) -> None:
    lines = parse(SETUP.format(state=state)).blocks[0].lines
    engine = runner.set_up(runner.Progress(VIRTUAL_MACHINES, VOCABULARY), lines)
    engine.submit("set", SetMachine("web", (("start_action", start), ("stop_action", stop))))
    engine.submit("remove", RemoveMachine("web"))
    powers = []
    for key, command in ("stop", ShutDownNode("N1")), ("start", StartNode("N1")):
        engine.submit(key, command)
        engine.run_until(engine.now + 5 * MINUTE_MS)
        outside = engine.facts.find(UnclusteredMachine, "web")
        assert outside is not None
        powers.append(outside.machine.power)
    assert powers == [while_down, afterwards]
