"""A move uses the machine's offline action; history and events say which one (F10-F13)."""

import pytest

from clustermgr.backends.simulator.machines import VIRTUAL_MACHINES
from clustermgr.backends.simulator.machines.scenario.verbs import VOCABULARY
from clustermgr.backends.simulator.scenario import runner
from clustermgr.backends.simulator.scenario.language import parse
from clusters.domain.commands import MoveRole
from clusters.domain.messages import say

SETUP = "cluster nodes=2 witness=disk\ncsv vol1\nvm web on=N1 memory=4g offline={action}"


@pytest.mark.parametrize(
    ("action", "event"), [("save", 18510), ("shut-down", 18504), ("shut-down-forced", 18504), ("turn-off", 18502)]
)
def test_a_move_names_the_offline_action_that_ran(action: str, event: int) -> None:
    lines = parse(SETUP.format(action=action)).blocks[0].lines
    engine = runner.set_up(runner.Progress(VIRTUAL_MACHINES, VOCABULARY), lines)
    engine.submit("op", MoveRole("web", "N2"))
    engine.run_until(60_000)
    moved = [found for found in engine.journal.transitions.values() if (found.key.id, found.what) == ("web", "owner")]
    assert moved[0].evidence == say("offline-action-ran", action=action.replace("-", "_"))
    assert event in {entry.code for entry in engine.journal.log.values()}
