"""Keeps what was calculated from the answers of the nodes, until they change. The nodes are still asked every time."""

from collections.abc import Iterator, Mapping
from dataclasses import fields
from datetime import datetime, timedelta
from operator import attrgetter

from clustermgr.backends.pacemaker.parsing.monitor import Monitor
from clustermgr.backends.pacemaker.parsing.node_views import ChosenView, View
from clustermgr.backends.pacemaker.parsing.rules import Period, Rule
from clustermgr.backends.pacemaker.state import failure_policy, first_starts

_OF_MONITOR = attrgetter(*(one.name for one in fields(Monitor) if one.compare and one.name != "at"))
_OF_VIEW = attrgetter(*(one.name for one in fields(View) if one.compare and one.name not in ("monitor", "queried_at")))


class Kept[T]:
    """One result, with the inputs from which it was calculated. The inputs None never match."""

    def __init__(self) -> None:
        self._inputs: object = None
        self._result: T | None = None

    def get(self, inputs: object) -> T | None:
        if inputs is None or inputs != self._inputs:
            return None
        self._inputs = inputs  # the next ones share more objects with these, which are then not compared
        return self._result

    def keep(self, inputs: object, result: T) -> T:
        self._inputs = inputs
        self._result = result
        return result


def inputs_of_state(chosen: ChosenView, answers: Mapping[str, View]) -> object:
    """Return all that `build_state` depends on. Of the clock, that is only which dates have passed.

    An untrusted view has None, because its state also depends on the previous one.
    """
    if not chosen.trusted:
        return None
    monitor = chosen.view.monitor
    now = monitor.reference_time
    passed = [(date < now, date == now) for date in _dates(chosen.view) if date] if now else None
    views = [(_OF_VIEW(view), _OF_MONITOR(view.monitor)) for view in (chosen.view, *answers.values())]
    time = chosen.time
    waits = [time < end for end in first_starts.ends_of_waiting(chosen.view) if end] if time else None
    return monitor.at is None, passed, waits, views


def _dates(view: View) -> Iterator[datetime | None]:
    """The view itself has applied those of bans from whole nodes, and of constraints between resources."""
    yield from view.cib.expiries.values()
    for location in view.cib.locations:
        yield location.until
        yield from _dates_in(location.rule)
    for resource, errors in view.cib.excluding.items():
        if seconds := failure_policy.limits(resource.partition(":")[0], view.cib).failure_timeout_s:
            yield from (error.at + timedelta(seconds=seconds) for error in errors if error.at)


def _dates_in(condition: object) -> Iterator[datetime | None]:
    if isinstance(condition, Period):
        yield from (condition.start, condition.end)
    elif isinstance(condition, Rule):
        for inner in condition.conditions:
            yield from _dates_in(inner)
