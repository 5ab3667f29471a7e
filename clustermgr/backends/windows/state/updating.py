"""Reads the objects of the cmdlets for Cluster-Aware Updating, and adds the result to the state."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import UTC, datetime
from typing import Any

from clustermgr.backends.windows.state.records import YEARS, Record
from clusters.domain.items import key_of
from clusters.domain.state import State
from clusters.domain.values.item_copies import updated
from clusters.domain.values.updating import AT_WORK, Updating, UpdatingReport

# Names of an enumeration, the same in every language.
NO_RUN = "RunNotInProgress"
RUN = "RunInProgress"
MAX_STATUS = 40


@dataclass(slots=True)
class Checked:
    """The last check. The state with it is the same object while that without it is."""

    updating: Updating | None = None
    _last: tuple[State, State] = field(default_factory=lambda: (State(), State()))

    def added_to(self, state: State) -> State:
        if state is not self._last[0]:
            self._last = state, _with_updating(state, self.updating)
        return self._last[1]


def run_in(output: Sequence[Any], at: datetime) -> Updating:
    """Return what `Get-CauRun` says. Raises ValueError for objects that neither are a run nor deny one."""
    for record in map(_record, output):
        if record.raw("RunId"):
            return Updating(at, True, record.time("RunStartTime"), record.text("CurrentOrchestrator"))
    words = {str(part) for part in output}
    if RUN not in words and words - {NO_RUN}:
        raise ValueError(min(words - {NO_RUN}))
    return Updating(at, RUN in words)


def report_in(output: Sequence[Any]) -> UpdatingReport | None:
    """Return what `Get-CauReport -Last` says; None if there was no run yet. Raises ValueError."""
    if not output:
        return None
    record = _record(output[-1])
    if not (status := record.text("Status", MAX_STATUS)):
        raise ValueError(str(output[-1]))
    counts = (record.number(f"CountOf{result}Results") for result in ("Succeeded", "Failed", "Canceled"))
    return UpdatingReport(status, _utc(record.text("StartTimestamp")), *counts)


def _utc(text: str) -> datetime | None:
    """Reports have their times in UTC, also where they do not say so."""
    try:
        moment = datetime.fromisoformat(text)
    except ValueError:
        return None
    return moment.replace(tzinfo=moment.tzinfo or UTC).astimezone(UTC) if moment.year in YEARS else None


def _record(output: Any) -> Record:
    values = {**getattr(output, "adapted_properties", {}), **getattr(output, "extended_properties", {})}
    plain = [value if value is None or isinstance(value, int) else str(value) for value in values.values()]
    return Record({name: place for place, name in enumerate(values)}, plain)


def _with_updating(state: State, updating: Updating | None) -> State:
    old = state.cluster
    remarks = tuple(remark for remark in old.remarks if remark != AT_WORK)
    is_at_work = updating is not None and updating.is_running and not updating.error
    info = updated(old, updating=updating, remarks=(AT_WORK, *remarks) if is_at_work else remarks)
    return state if info == old else state.with_changes([(key_of(info), info)])
