"""What the patching pages show of Cluster-Aware Updating."""

from dataclasses import dataclass
from datetime import datetime

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy

from clusters.domain.actions.definition import ActionContext
from clusters.domain.actions.registry import ACTIONS
from clusters.domain.commands import CLUSTER, StartUpdating
from clusters.domain.state import State
from clusters.domain.values.traits import Trait
from clusters.domain.values.updating import HAS_ROLE, Updating, UpdatingReport
from clusters.models import Cluster
from clusters.operations import services
from clusters.presenters.current_state import state_of
from clusters.presenters.editing.affinity_rules import dialog_url
from clusters.presenters.words.names import names_of
from clusters.presenters.words.sentences import sentence
from clusters.presenters.words.states import StateMark

RESULTS = {
    "Succeeded": ("good", "calm", lazy("Succeeded")),
    "Failed": ("crit", "crit", lazy("Failed")),
    "PartiallyFailed": ("warn", "warn", lazy("Partially failed")),
    "Canceled": ("warn", "warn", lazy("Cancelled")),
}
"""By the status of a report. Others are shown as Windows writes them."""


@dataclass(frozen=True, slots=True)
class LastRun:
    mark: StateMark
    started_at: datetime | None
    updates: str


@dataclass(frozen=True, slots=True)
class UpdatingPanel:
    """The content of `maintenance/patching/_updating.html`. Without the role, there is no `start_href`."""

    mark: StateMark
    text: str
    error: str
    started_at: datetime | None
    coordinator: str
    checked_at: datetime | None
    last_run: LastRun | None
    without_report: str
    start_href: str
    start_refusal: str


def present_updating(cluster: Cluster) -> UpdatingPanel | None:
    """Return the panel; None if there is neither the role, nor a run, nor an error."""
    state = state_of(cluster)
    found = state.cluster.updating
    has_role = HAS_ROLE in state.cluster.remarks
    names = names_of(state)
    is_noteworthy = found is not None and (found.is_running or bool(found.error))
    if Trait.WINDOWS not in state.cluster.traits or not (has_role or is_noteworthy):
        return None
    error = services.connection_error(cluster) or (found.error if found else None)
    running = found if found and found.is_running else None
    mark, text = _status(found, is_outdated=bool(error))
    return UpdatingPanel(
        mark, text, sentence(error, names),
        started_at=running.started_at if running else None,
        coordinator=running.coordinator if running else "",
        checked_at=found.checked_at if found else None,
        last_run=_last_run(found.report) if found and found.report else None,
        without_report=_without_report(found) if found else "",
        start_href=dialog_url(cluster.slug, StartUpdating.name, CLUSTER.kind, CLUSTER.id) if has_role else "",
        start_refusal=_start_refusal(cluster, state) if has_role else "",
    )  # fmt: skip


def _status(found: Updating | None, *, is_outdated: bool) -> tuple[StateMark, str]:
    unknown = StateMark("unknown", "warn", _("Unknown"))
    if found is None:
        return unknown, _("The console has not read yet whether a run is in progress.")
    if is_outdated and found.is_running:
        return unknown, _("A run was in progress, and the console cannot read whether it has ended.")
    if is_outdated:
        return unknown, _("The console cannot read whether a run is in progress.")
    if found.is_running:
        text = _("The cluster is updating its nodes by itself. Patching with the console has to wait.")
        return StateMark("drain", "work", _("In progress")), text
    text = _("The cluster can also update its nodes by itself. The console checks this before it patches a node.")
    return StateMark("good", "calm", _("Not running")), text


def _last_run(report: UpdatingReport) -> LastRun:
    shape, tone, word = RESULTS.get(report.status, ("unknown", "warn", report.status))
    counts = {"succeeded": report.succeeded, "failed": report.failed, "cancelled": report.cancelled}
    text = _("Updates: %(succeeded)s installed, %(failed)s failed, %(cancelled)s cancelled")
    return LastRun(
        StateMark(shape, tone, str(word)), report.started_at, "" if None in counts.values() else text % counts
    )


def _without_report(found: Updating) -> str:
    if not found.report_error:
        return "" if found.report or found.error else _("There is no report of an earlier run.")
    reason = "" if found.report_error == found.error else sentence(found.report_error)
    text = _("The report of the last run cannot be read.")
    return f"{text} {reason}".strip()


def _start_refusal(cluster: Cluster, state: State) -> str:
    context = ActionContext(state)
    reason = context.refusals.reason(StartUpdating, CLUSTER) or ACTIONS[StartUpdating.name].check(context, CLUSTER)
    return sentence(reason or services.unavailable_reason(cluster) or services.against_updating(cluster))
