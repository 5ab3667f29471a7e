"""Writes a recording as a scenario. The scenario is run meanwhile, so that its transcripts and expectations hold."""

import shlex
from collections.abc import Iterator, Sequence
from dataclasses import dataclass

from clustermgr.backends.simulator.recordings.command_lines import Writers, line_for
from clustermgr.backends.simulator.scenario import expecting, runner
from clustermgr.backends.simulator.scenario.language import RULE, ScenarioLine, parse
from clustermgr.backends.simulator.scenario.progress import Progress
from clustermgr.backends.simulator.scenario.transcript import text
from clustermgr.rehearsals.domain.recordings.evaluation import Written
from clustermgr.rehearsals.domain.recordings.steps import Request, Step
from clusters.domain.items import Disk, Item, Node, Role, key_of
from clusters.domain.operations import Status
from clusters.domain.state import State

MAX_EXPECTATIONS = 400  # for each step; its transcript has all changes
EXPECTED_FIELDS: dict[type[Node] | type[Disk] | type[Role], tuple[str, ...]] = {
    Node: ("state",), Disk: ("state",), Role: ("status", "owner"),
}  # fmt: skip
RESULTS = (Status.SUCCEEDED, Status.FAILED, Status.CANCELLED)


@dataclass(frozen=True, slots=True)
class Period:
    """A step, until the next one begins, with the states that were recorded at both ends."""

    step: Step
    until_ms: int
    before: State
    after: State


def write_scenario(
    setup: str, periods: Sequence[Period], progress: Progress, writers: Writers
) -> tuple[str, tuple[Written, ...]]:
    """Return the scenario, and what it has of each step. Raises ScenarioError if the set-up is not valid."""
    first = parse(setup).blocks[0]
    began = runner.set_up(progress, first.lines).now
    blocks = [_block(first.source, progress)]
    written = []
    for number, period in enumerate(periods, start=1):
        lines = [f"# Step {number}"]
        left_out = 0
        for request in period.step.requests:
            lines += _wait(progress, began + request.at_ms)
            if line := _send(progress, request, writers):
                lines.append(line)
            else:
                left_out += 1
                lines.append(_comment(f"Left out, because scenarios cannot express it: {_describe(request)}"))
        lines += _wait(progress, began + period.until_ms)
        expectations, other_results = _expect(progress, period)
        blocks.append(_block([*lines, *expectations], progress))
        written.append(Written(left_out, other_results))
    return "\n\n".join(blocks) + "\n", tuple(written)


def _block(lines: Sequence[str], progress: Progress) -> str:
    transcript = progress.output or ["ok"]
    progress.output = []
    return "\n".join([*lines, RULE, *transcript])


def _comment(words: str) -> str:
    return f"# {' '.join(words.split())}"


def _describe(request: Request) -> str:
    command = request.command()
    return f"{'cancel ' if request.is_cancellation else ''}{command.name} {command.subject}"


def _wait(progress: Progress, until_ms: int) -> list[str]:
    wait_ms = until_ms - progress.cluster.now
    if wait_ms <= 0:
        return []
    duration = f"{wait_ms / 1000:.3f}".rstrip("0").rstrip(".") + "s"
    runner.run_line(progress, ScenarioLine(0, "run", (duration,), {}))
    return [f"run {duration}"]


def _send(progress: Progress, request: Request, writers: Writers) -> str:
    """Carry out the request, and return its line; "" if there is none."""
    command = request.command()
    if request.is_cancellation:
        subject = command.subject
        if subject not in progress.keys or not _is_one_word(subject.id) or "=" in subject.id:
            return ""
        runner.run_line(progress, ScenarioLine(0, "cancel", (subject.id,), {}))
        return shlex.join(["cancel", subject.id])
    found = line_for(progress.cluster, progress.vocabulary, writers, command)
    if found is None:
        return ""
    runner.run_line(progress, found[1])
    return found[0]


def _is_one_word(word: str) -> bool:
    return word.splitlines() == [word] and "\xa0" not in word


def _expect(progress: Progress, period: Period) -> tuple[list[str], int]:
    """Return the recorded results as lines, and the number of those that the scenario does not reach."""
    lines = []
    other_results = 0
    state = progress.cluster.state()
    step = period.step
    for item, field in _results(period):
        recorded = getattr(item, field)
        reached = getattr(state.get(key_of(item)), field, None)
        words = ("cluster" if item.kind == "cluster" else str(key_of(item)), field, text(recorded))
        if recorded != reached:
            other_results += 1
            lines.append(_comment(f"Recorded, but {text(reached)} in this scenario: {' '.join(words)}"))
        elif len(lines) < MAX_EXPECTATIONS:
            lines += _if_true(progress, words)
    if len(step.requests) == 1 and step.status in RESULTS:
        lines[:0] = _if_true(progress, ("operation", step.subject, step.status.value))
    return lines[:MAX_EXPECTATIONS], other_results


def _results(period: Period) -> Iterator[tuple[Item, str]]:
    """Yield the fields that have changed in the recording."""
    yield period.after.cluster, "has_quorum"
    for kind, names in EXPECTED_FIELDS.items():
        for item in sorted(period.after.all(kind), key=key_of):
            former = period.before.get(key_of(item))
            if any(getattr(item, name) != getattr(former, name, None) for name in names):
                yield from ((item, name) for name in names)


def _if_true(progress: Progress, words: tuple[str, ...]) -> list[str]:
    """Return the line of an expectation, unless it fails or cannot be written."""
    if not all(map(_is_one_word, words)) or words[2] == "not":
        return []
    expecting.check(progress, ScenarioLine(0, "expect", words, {}))
    failures = progress.failures
    progress.failures = []
    return [] if failures else [shlex.join(["expect", *words])]
