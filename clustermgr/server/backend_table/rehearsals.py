"""The ready-made rehearsals, with virtual machines."""

from datetime import datetime
from functools import lru_cache
from zoneinfo import ZoneInfo

from clustermgr.backends.simulator.machines.rehearsals import MACHINES
from clustermgr.backends.simulator.rehearsals.series import NO_PLANS, run_all
from clustermgr.rehearsals.domain.judged import Plans
from clustermgr.rehearsals.domain.results import Report
from clustermgr.rehearsals.services.low_priority import report_progress
from clusters.domain.state import State


def run_rehearsals(state: State, at: datetime, time_zone: str, plans: Plans = NO_PLANS) -> Report:
    """Run all rehearsals on a copy of the state. This is called in a process of its own."""
    # The cache keeps the same percentage from being sent again.
    return run_all(state, at, ZoneInfo(time_zone), MACHINES, lru_cache(maxsize=1)(report_progress), plans=plans)
