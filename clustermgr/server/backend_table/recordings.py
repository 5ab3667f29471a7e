"""The calculations for recorded rehearsals, with virtual machines. They run in a process without the database."""

from collections.abc import Mapping
from datetime import datetime
from zoneinfo import ZoneInfo

from clustermgr.backends.simulator.copies.forecaster import Forecaster
from clustermgr.backends.simulator.copies.from_state import engine_from_state
from clustermgr.backends.simulator.copies.replacing import Replacements
from clustermgr.backends.simulator.machines import VIRTUAL_MACHINES
from clustermgr.backends.simulator.machines.copies import from_state as copies
from clustermgr.backends.simulator.machines.copies.new_names import RULES
from clustermgr.backends.simulator.machines.scenario.command_lines import WRITERS
from clustermgr.backends.simulator.machines.scenario.verbs import VOCABULARY
from clustermgr.backends.simulator.recordings import history, repeating
from clustermgr.backends.simulator.recordings.scenario_text import write_scenario
from clustermgr.backends.simulator.scenario.progress import Progress
from clustermgr.rehearsals.domain.recordings.evaluation import Evaluation
from clustermgr.rehearsals.domain.recordings.repetition import Repetition
from clustermgr.rehearsals.domain.recordings.steps import Recorded
from clustermgr.server.backend_table.setups import write_setup
from clusters.domain.state import State


def evaluate(recorded: Recorded) -> tuple[str, Evaluation]:
    """Return the recording as a scenario, and compare each step with its forecast."""
    first = recorded.state()
    zone = ZoneInfo(recorded.zone)
    periods = history.periods_of(recorded, first)
    setup = write_setup(first, recorded.began, zone, first.cluster.name)
    text, written = write_scenario(setup, periods, Progress(VIRTUAL_MACHINES, VOCABULARY), WRITERS)
    forecaster = Forecaster(VIRTUAL_MACHINES, copies.assumptions, zone)
    comparisons = tuple(history.compare_period(period, recorded.began, forecaster) for period in periods)
    return text, Evaluation(comparisons, written)


def repeat(recorded: Recorded, state: State, at: datetime, zone: str, numbers: Mapping[str, int]) -> Repetition:
    """Return what ends differently on a copy of this state than on one of the recording's first state.

    `numbers` are those of the replaced names in the recording, if it has any.
    """
    old = engine_from_state(recorded.state(), recorded.began, VIRTUAL_MACHINES, ZoneInfo(recorded.zone))
    new = engine_from_state(state, at, VIRTUAL_MACHINES, ZoneInfo(zone))
    ids = _real_ids(state, numbers) if numbers else {}
    return repeating.repeat(old, new, recorded.steps, recorded.duration_ms, ids)


def _real_ids(state: State, numbers: Mapping[str, int]) -> dict[str, str]:
    """Return the ids of the objects by those that they have in a copy with these numbers."""
    # Not the reverse of `replaced_ids`: in Pacemaker, a role and its resource can have the same id.
    replacements = Replacements(state, RULES, numbers)
    items = (item for kind in repeating.NAMED_KINDS for item in state.kinds.get(kind, {}).values())
    return {replacements.replaced(item).id: item.id for item in items if type(item) in RULES}
