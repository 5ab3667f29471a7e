"""The latest action test, for the page Self-test."""

from collections import Counter
from collections.abc import Iterator
from dataclasses import dataclass

from django.utils.translation import gettext_lazy as lazy

from clustermgr.connections.domain.action_test import ActionTest, StepResult, StepVerdict
from clustermgr.connections.domain.own_machine import named_like_tests
from clustermgr.connections.domain.step_results import remains
from clustermgr.connections.models import ActionTestRun
from clustermgr.connections.presenters.connection import MARKS, HostRow
from clustermgr.connections.presenters.self_test import ResultGroup
from clustermgr.connections.services import action_tests
from clustermgr.connections.words.action_test import ROUND_TITLES, STEP_TITLES
from clusters.contract.access_checks import AccessVerdict
from clusters.models import Cluster
from clusters.operations.services import unavailable_reason
from clusters.presenters.current_state import state_of
from clusters.presenters.words.names import names_of
from clusters.presenters.words.sentences import sentence

STEP_MARKS = {
    StepVerdict.FAILED: MARKS[AccessVerdict.FAILED],
    StepVerdict.INCONCLUSIVE: ("off", "calm", lazy("Not proven")),
    StepVerdict.NOT_TESTED: MARKS[AccessVerdict.SKIPPED],
    StepVerdict.PASSED: MARKS[AccessVerdict.WELL],
}
"""The worst first."""


@dataclass(frozen=True, slots=True)
class ActionPanel:
    """`obstacle` says why no test can start, or why the open one waits. `step` is empty unless a test is open."""

    obstacle: str
    leftovers: tuple[str, ...]
    row: ActionTestRun | None = None
    test: ActionTest | None = None
    step: str = ""
    stopped: str = ""
    groups: tuple[ResultGroup, ...] = ()


def action_panel(cluster: Cluster) -> ActionPanel:
    state = state_of(cluster)
    names = names_of(state)
    found = named_like_tests(state)
    refusal = action_tests.start_refusal(cluster)
    row = next(iter(action_tests.recent(cluster)), None)
    if row is None:
        return ActionPanel(sentence(refusal, names), tuple(sentence(message, names) for _name, message in found))
    test = action_tests.RUNS.read(row)
    left = [message for name, message in found if test.has_ended or name != test.machine]
    if test.has_ended and test.may_exist:
        left.insert(0, remains(test))
    return ActionPanel(
        obstacle=sentence(refusal if test.has_ended else unavailable_reason(cluster) or test.obstacle, names),
        leftovers=tuple(sentence(message, names) for message in left),
        row=row,
        test=test,
        step="" if test.has_ended else str(STEP_TITLES[test.step.kind]),
        stopped=sentence(test.stopped, names),
        groups=tuple(_groups(test, names)) if test.has_ended else (),
    )


def _groups(test: ActionTest, names: dict[str, str]) -> Iterator[ResultGroup]:
    for action, title in ROUND_TITLES.items():
        results = [one for one in test.results if one.step.offline_action == action and one.verdict in STEP_MARKS]
        counts = Counter(result.verdict for result in results)
        present = [verdict for verdict in STEP_MARKS if counts[verdict]]
        if not present:
            continue
        shape, tone, _word = STEP_MARKS[present[0]]
        yield ResultGroup(
            name=str(title),
            shape=shape,
            tone=tone,
            counts=" · ".join(f"{STEP_MARKS[verdict][2]}: {counts[verdict]}" for verdict in present),
            is_open=any(result.message and result.verdict is not StepVerdict.PASSED for result in results),
            rows=tuple(_row(result, names) for result in results),
        )


def _row(result: StepResult, names: dict[str, str]) -> HostRow:
    shape, tone, word = STEP_MARKS[result.verdict]
    return HostRow(str(STEP_TITLES[result.step.kind]), shape, tone, str(word), sentence(result.message, names))
