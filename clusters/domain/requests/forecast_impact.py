"""What the forecast of a cluster's own scheduler adds to the impact that a person confirms."""

from dataclasses import replace

from clusters.domain.actions.command_risks import Assessment
from clusters.domain.forecast import Forecast
from clusters.domain.impacts.grades import Treatment, interrupted
from clusters.domain.items import Role
from clusters.domain.values.impact import ANY_ROLE, DOWN, LOST, Down, Impact, combined, of_entries, role_key


def added_by(forecast: Forecast, assessed: Assessment) -> Impact:
    """Return the interruptions that only the scheduler foresees.

    A forecast reloads by itself. If it carried the other ones too, it would confirm changes that nobody has read.
    """
    state, own = assessed.state, assessed.harms
    if ANY_ROLE in own.objects:
        return Impact(has_forecast=True)
    find = state.finder(Role)
    # A forecast does not say how a role stops. Where the command decides that, the offline action does not apply.
    decided = {one.role for one in own.interruptions() if one.is_lost}
    stopping = (role for role in forecast.stopping if role not in decided)
    decided_or_harsh = decided | {one.role for one in own.interruptions() if one.down >= Down.SHUT_DOWN}
    restarting = (role for role in forecast.restarting if role not in decided_or_harsh)
    foreseen = (
        *interrupted(state, map(find, stopping), Treatment.TAKEN_OFFLINE, is_lost=True),
        *interrupted(state, map(find, restarting), Treatment.TAKEN_OFFLINE),
        *interrupted(state, map(find, forecast.pausing), Treatment.SAVED),
    )
    added: list[tuple[str, str, int]] = []
    for interruption in foreseen:
        key = interruption.key
        if interruption.down > own.grade(key, DOWN):
            added.append((key, DOWN, int(interruption.down)))
        if interruption.is_lost and not own.grade(key, LOST):
            added.append((key, LOST, 1))
    terminated = (key for key in map(role_key, forecast.terminated) if own.grade(key, DOWN) < Down.POWER_CUT)
    added += [(key, DOWN, int(Down.POWER_CUT)) for key in terminated]
    return replace(of_entries(added), has_forecast=True)


def foreseen_by(forecast: Forecast, assessed: Assessment) -> Impact:
    """Return how the roles are interrupted that the forecast says are harmed."""
    harmed = map(role_key, (*forecast.stopping, *forecast.restarting, *forecast.pausing))
    return combined(assessed.harms.only(harmed), added_by(forecast, assessed))
