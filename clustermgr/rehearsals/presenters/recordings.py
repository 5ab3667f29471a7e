"""Recorded rehearsals: the recorder of the break panel, the list, and the page of one."""

import json
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import datetime

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clustermgr.rehearsals.domain.recordings.evaluation import Comparison, Evaluation
from clustermgr.rehearsals.domain.recordings.repetition import BETTER, WORSE, Change, Difference, Repetition
from clustermgr.rehearsals.domain.recordings.steps import Step, decode_steps
from clustermgr.rehearsals.models import Recording
from clustermgr.rehearsals.services import recorded_steps
from clustermgr.rehearsals.words import recordings as words
from clusters.domain import codec
from clusters.models import Cluster, Operation
from clusters.presenters.current_state import state_of
from clusters.presenters.pages.added_panels import AddedPanel
from clusters.presenters.words import states
from clusters.presenters.words.actions import operation_label
from clusters.presenters.words.names import Names, names_of, subject_name
from clusters.presenters.words.sentences import sentence
from clusters.presenters.words.states import StateMark

MAX_PANEL_STEPS = 5


@dataclass(frozen=True, slots=True)
class StepLine:
    """`time` counts from the beginning of the recording; `reason` says why the step has not succeeded."""

    number: int
    time: str
    action: str
    subject: str
    mark: StateMark
    reason: str


@dataclass(frozen=True, slots=True)
class Recorder:
    """The content of `rehearsals/recordings/_recorder.html`, with the last steps."""

    slug: str
    is_recording: bool = False
    steps: tuple[StepLine, ...] = ()
    has_random_events: bool = False


@dataclass(frozen=True, slots=True)
class ComparedStep:
    """`deviations` has the name of a role, what the forecast said, and what happened."""

    step: StepLine
    mark: StateMark
    predicted: tuple[str, ...]
    happened: tuple[str, ...]
    was_shown: bool
    is_cut_short: bool
    deviations: tuple[tuple[str, str, str], ...]
    more: int


@dataclass(frozen=True, slots=True)
class DifferenceLine:
    step: StepLine
    mark: StateMark
    text: str
    names: str
    more: int
    reason: str


@dataclass(frozen=True, slots=True)
class RecordingPage:
    """`gaps` says by step what the scenario lacks."""

    duration: str
    answer: str
    steps: tuple[ComparedStep, ...]
    gaps: tuple[tuple[StepLine, tuple[str, ...]], ...]
    verdict: str
    differences: tuple[DifferenceLine, ...]
    absent_nodes: str


@dataclass(frozen=True, slots=True)
class ListedRecording:
    number: int
    name: str
    recorded_on: str
    started_at: datetime
    steps: int
    repeated_at: datetime | None
    mark: StateMark | None


def present_recorder(cluster: Cluster) -> Recorder:
    """Return the recording that is in progress."""
    row = recorded_steps.open_recording(cluster)
    if row is None:
        return Recorder(cluster.slug)
    state = state_of(cluster)
    last = list(enumerate(recorded_steps.read_steps(row, state), start=1))[-MAX_PANEL_STEPS:]
    names = names_of(state)
    return Recorder(cluster.slug, True, tuple(_line(number, step, names) for number, step in last), state.cluster.alive)


def recorder_panel(cluster: Cluster) -> AddedPanel:
    """Return the recorder as a part of the break panel."""
    return AddedPanel("rehearsals/recordings/_recorder.html", {"recorder": present_recorder(cluster)})


def present_listed(row: Recording) -> ListedRecording:
    """Return a recording with the worst difference of its latest repetition."""
    changes = [difference.change for difference in _repetition(row).differences]
    worst = _change_mark(min(changes, key=list(Change).index)) if changes else StateMark("good", "calm", _("Same"))
    mark = worst if row.repeated_at else None
    at = row.repeated_at
    if row.has_job_failed:
        mark = StateMark("unk", "unk", _("No result"))
        at = None
    return ListedRecording(row.pk, row.name, row.recorded_on_name, row.started_at, len(row.steps), at, mark)


def present_recording(row: Recording) -> RecordingPage | None:
    """Return the page of a recording; None until it is evaluated."""
    if row.evaluation is None:
        return None
    evaluation: Evaluation = codec.decode_as(Evaluation, row.evaluation)
    steps = decode_steps(row.steps)
    repetition = _repetition(row)
    names = names_of(state_of(row.cluster))
    lines = [_line(number, step, names) for number, step in enumerate(steps, start=1)]
    real = dict(repetition.real_names)
    repeated = [_line(number, _with_names(step, real), names) for number, step in enumerate(steps, start=1)]
    gaps = zip(lines, map(words.written_lines, evaluation.written), strict=True)
    return RecordingPage(
        _clock(row.duration_ms),
        _answer(evaluation.comparisons),
        tuple(map(_compared, lines, steps, evaluation.comparisons, strict=False)),
        tuple((line, texts) for line, texts in gaps if texts),
        _verdict(repetition.differences),
        tuple(_difference(repeated[difference.step], difference, names) for difference in repetition.differences),
        ", ".join(repetition.absent_nodes),
    )


def _repetition(row: Recording) -> Repetition:
    repetition: Repetition = codec.decode_as(Repetition, row.repetition) if row.repetition else Repetition(())
    return repetition


def _clock(ms: int) -> str:
    minutes, seconds = divmod(ms // 1000, 60)
    return f"{minutes // 60}:{minutes % 60:02}:{seconds:02}"


def _with_names(step: Step, names: Names) -> Step:
    return replace(step, names=(*step.names, *names.items()), subject_name=names.get(step.subject, step.subject_name))


def _line(number: int, step: Step, present: Names) -> StepLine:
    names = {**present, **dict(step.names)}
    command = json.loads(step.requests[0].stored)
    action = operation_label(step.action, command)
    first = Operation(subject_kind=step.subject_kind, subject=step.subject, subject_name=step.subject_name)
    subject = subject_name(first, names)
    if more := len(step.requests) - 1:
        subject = _("%(name)s and %(count)s more") % {"name": subject, "count": more}
    if step.is_cancellation:
        action = _("Cancel: %(action)s") % {"action": action}
    mark = states.mark(states.OPERATION, step.status)
    return StepLine(number, _clock(step.at_ms), action, subject, mark, sentence(step.message, names))


def _compared(line: StepLine, step: Step, comparison: Comparison) -> ComparedStep:
    if comparison.predicted is None:
        mark = StateMark("unk", "unk", _("No forecast"))
    else:
        mark = StateMark("good", "calm", _("Same")) if comparison.agrees else StateMark("warn", "warn", _("Different"))
    deviations = tuple(
        (role.name, words.effect_text(role.predicted), words.effect_text(role.happened))
        for role in comparison.deviations
    )
    return ComparedStep(
        step=line,
        mark=mark,
        predicted=words.tally_lines(comparison.predicted) if comparison.predicted else (),
        happened=words.tally_lines(comparison.happened),
        was_shown=step.shown is not None,
        is_cut_short=comparison.is_cut_short and not comparison.agrees,
        deviations=deviations,
        more=comparison.deviating - len(deviations),
    )


def _answer(comparisons: Sequence[Comparison]) -> str:
    predicted = [comparison for comparison in comparisons if comparison.predicted]
    if not predicted:
        return _("No step has a forecast.")
    count = sum(not comparison.agrees for comparison in predicted)
    different = ngettext(
        "%(count)s step ended differently from its forecast.",
        "%(count)s steps ended differently from their forecasts.",
        count,
    )
    return different % {"count": count} if count else _("Every forecast came true.")


def _verdict(differences: Sequence[Difference]) -> str:
    if count := len({difference.step for difference in differences if difference.change in WORSE}):
        text = ngettext("%(count)s step would now end worse.", "%(count)s steps would now end worse.", count)
    elif count := len({difference.step for difference in differences if difference.change is Change.MISSING}):
        text = ngettext(
            "%(count)s step could not be repeated completely.",
            "%(count)s steps could not be repeated completely.",
            count,
        )
    else:
        return _("No step would end worse.") if differences else _("Every step would end in the same way.")
    return text % {"count": count}


def _change_mark(change: Change) -> StateMark:
    if change in WORSE:
        return StateMark("crit", "crit", _("Worse"))
    if change is Change.MISSING:
        return StateMark("warn", "warn", _("Skipped"))
    return StateMark("good", "calm", _("Better")) if change in BETTER else StateMark("off", "calm", _("Different"))


def _difference(line: StepLine, difference: Difference, names: Names) -> DifferenceLine:
    more = difference.count - len(difference.names) if difference.names else 0
    return DifferenceLine(
        line, _change_mark(difference.change), words.difference_text(difference), ", ".join(difference.names), more,
        sentence(difference.reason, names),
    )  # fmt: skip
