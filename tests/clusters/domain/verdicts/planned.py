"""What the planner of a cluster says about one role."""

from dataclasses import replace

from clusters.domain.forecast import ForecastOutcome
from clusters.domain.observing.move_methods import Method


def outcome(effect, target="", role="web", **fields):
    return replace(ForecastOutcome(role, role, effect, Method.LIVE, "N1", target, "running", 0, 2000, 0), **fields)
