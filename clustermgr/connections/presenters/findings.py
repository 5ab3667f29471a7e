"""The results of connection tests: a row for each test, the worst first, and a line for each cause."""

from collections.abc import Callable, Iterable, Mapping
from dataclasses import dataclass, replace

from django.utils.functional import Promise
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clustermgr.connections.presenters.connection import MARKS
from clusters.contract.access_checks import AccessFinding, AccessVerdict
from clusters.domain.messages import Message, from_parameter, to_parameter
from clusters.presenters.words.sentences import REASONS, sentence, sentence_with_original

WORST_FIRST = (AccessVerdict.FAILED, AccessVerdict.WARNING, AccessVerdict.SKIPPED, AccessVerdict.WELL)
BAD = (AccessVerdict.FAILED, AccessVerdict.WARNING)
TEMPLATE = "connections/_findings.html"
MAX_OPEN = 3  # problems of one test that are shown without a click

ByNode = Mapping[str, tuple[AccessFinding, ...]]


@dataclass(frozen=True, slots=True)
class Problem:
    """Cause and remedy. `command` is "" if no single command helps."""

    text: str
    node: str
    command: str
    is_powershell: bool


@dataclass(frozen=True, slots=True)
class Result:
    """One test on all nodes. If it has passed only on some nodes, its verdict is SKIPPED."""

    verdict: AccessVerdict
    title: str
    shape: str
    tone: str
    word: str
    figure: str
    problems: tuple[Problem, ...]
    more: tuple[Problem, ...]
    is_partial: bool


@dataclass(frozen=True, slots=True)
class Checks:
    """The tests of one kind of cluster. Of tests with the same result, those first in `titles` are shown first."""

    titles: Mapping[str, str | Promise]
    command_for: Callable[[Message], str]
    uses_powershell: bool
    explanations: frozenset[str]  # messages that get a line of their own, although nothing is wrong
    needless: frozenset[str] = frozenset()  # messages of passed tests that differ on each node, and are left out

    def problem(self, message: Message) -> Problem:
        """Return the sentence of a message, with the command that helps."""
        return Problem(
            sentence_with_original(message), _node_in(message), self.command_for(message), self.uses_powershell
        )

    def results(self, by_node: ByNode) -> tuple[Result, ...]:
        """Return a row for each test."""
        by_check = {
            check: [(node, finding) for node, found in by_node.items() for finding in found if finding.check == check]
            for check in self.titles
        }
        rows = (self._result(check, found, len(by_node)) for check, found in by_check.items() if found)
        return tuple(sorted(rows, key=lambda row: WORST_FIRST.index(row.verdict)))

    def page_context(self, by_node: ByNode) -> dict[str, object]:
        """Return what TEMPLATE shows, except whether the tests have passed."""
        rows = self.results(by_node)
        return {"results": rows, "is_partial": any(row.is_partial for row in rows)}

    def _result(self, check: str, found: list[tuple[str, AccessFinding]], nodes: int) -> Result:
        found = sorted(found, key=lambda pair: WORST_FIRST.index(pair[1].verdict))
        explained = [(node, finding.message) for node, finding in found if self._is_explained(finding)]
        problems = self._by_cause(explained)
        others = (finding.message for _node, finding in found if not self._is_explained(finding))
        remarks = dict.fromkeys(sentence(message) for message in others if message.code not in self.needless)
        passed = sum(finding.verdict is AccessVerdict.WELL for _node, finding in found)
        worst = found[0][1].verdict
        verdict = AccessVerdict.SKIPPED if worst is AccessVerdict.WELL and passed < nodes else worst
        count = ngettext("passed on %(passed)s of %(count)s node", "passed on %(passed)s of %(count)s nodes", nodes)
        figure = count % {"passed": passed, "count": nodes} if passed or verdict in BAD else ""
        is_partial = passed > 0 and verdict is AccessVerdict.SKIPPED
        shape, tone, word = MARKS[verdict]
        return Result(
            verdict=verdict,
            title=str(self.titles[check]),
            shape=shape,
            tone=tone,
            word=_("Partly tested") if is_partial else str(word),
            figure=", ".join(filter(None, (*remarks, figure))),
            problems=problems[:MAX_OPEN],
            more=problems[MAX_OPEN:],
            is_partial=is_partial,
        )

    def _is_explained(self, finding: AccessFinding) -> bool:
        return finding.verdict in BAD or finding.message.code in self.explanations

    def _by_cause(self, messages: list[tuple[str, Message]]) -> tuple[Problem, ...]:
        """Return one problem for messages that differ only in their node."""
        causes: dict[Message, dict[str, Message]] = {}
        for node, message in messages:
            causes.setdefault(_of_any_node(message), {})[_node_in(message) or node] = message
        return tuple(self._of_cause(cause, by_node) for cause, by_node in causes.items())

    def _of_cause(self, cause: Message, by_node: dict[str, Message]) -> Problem:
        first, *others = by_node.values()
        if _node_in(first) and not others:
            return self.problem(first)
        nodes = ", ".join(by_node)
        return replace(self.problem(cause), text=f"{nodes}: {sentence_with_original(cause)}", node=nodes)


def tally(rows: Iterable[Result]) -> str:
    """Return how many tests have each result: "Failed: 1, Passed: 8"."""
    words = [row.word for row in rows]
    return ", ".join(f"{word}: {words.count(word)}" for word in dict.fromkeys(words)) or _("Not tested")


def _of_any_node(message: Message) -> Message:
    params = dict(message.params)
    if "node" in params:
        params["node"] = _("the node")
    if REASONS in params:
        params[REASONS] = to_parameter(map(_of_any_node, from_parameter(params[REASONS])))
    return replace(message, params=tuple(params.items()))


def _node_in(message: Message) -> str:
    params = dict(message.params)
    inner = map(_node_in, from_parameter(params.get(REASONS, "[]")))
    return params.get("node") or next(filter(None, inner), "")
