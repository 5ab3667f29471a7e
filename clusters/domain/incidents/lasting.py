"""Finds the problems that are normal for a while after a node has started, and open an incident only if they last."""

from collections.abc import Iterator, Mapping
from datetime import datetime, timedelta

from clusters.domain.incidents.incident import Identity, ObjectProblem
from clusters.domain.incidents.rules import RULES, RuleCode
from clusters.domain.items import Node, key_of
from clusters.domain.messages import Message
from clusters.domain.placement import hypervisors
from clusters.domain.pools.mirrors import CopyState, mirrors_of
from clusters.domain.state import State
from clusters.domain.states import NodeState
from clusters.domain.values.node_states import IN_SERVICE

OPENS_AFTER: Mapping[str, timedelta] = {
    RuleCode.HYPERVISOR_DOWN: timedelta(minutes=1),
    RuleCode.MIRROR_DEGRADED: timedelta(minutes=15),
}


class LastingProblems:
    """Remembers since when each problem is seen. A new process counts again, but open incidents stay open."""

    def __init__(self) -> None:
        self._since: dict[Identity, datetime] = {}

    @property
    def is_counting(self) -> bool:
        return bool(self._since)

    def observe(self, state: State, now: datetime) -> list[ObjectProblem]:
        """Return the problems of the state that have lasted long enough."""
        present = [*_hypervisor_problems(state), *_mirror_problems(state)] if state.cluster.has_quorum else []
        self._since = {problem.identity: min(self._since.get(problem.identity, now), now) for problem in present}
        return [problem for problem in present if now - self._since[problem.identity] >= OPENS_AFTER[problem.rule]]


def is_lasting_problem_over(rule: str, node: Node, state: State) -> bool:
    """Return whether the node is certainly free of that problem. A paused node does not show its mirrors."""
    if rule == RuleCode.HYPERVISOR_DOWN:
        return node.state in IN_SERVICE and not hypervisors.remark_of(node)
    return _is_active(node) and all(problem.subject != key_of(node) for problem in _mirror_problems(state))


def _hypervisor_problems(state: State) -> Iterator[ObjectProblem]:
    for node in filter(hypervisors.is_down, state.nodes()):
        if not node.paused or state.roles_on(node.id):  # updates stop libvirt on a drained node
            yield _problem(RuleCode.HYPERVISOR_DOWN, node, hypervisors.remark_of(node))


def _mirror_problems(state: State) -> Iterator[ObjectProblem]:
    """A node that is paused or away explains a missing copy, and a missing contact."""
    nodes = {node.id: node for node in state.nodes()}
    are_all_active = all(map(_is_active, nodes.values()))
    for mirror in mirrors_of(state):
        for copy in mirror.copies:
            if copy.state is CopyState.BEHIND or (are_all_active and copy.state is CopyState.DISCONNECTED):
                yield _problem(RuleCode.MIRROR_DEGRADED, nodes[copy.node], copy.remark)
            elif are_all_active and len(mirror.copies) == 1:
                yield _problem(RuleCode.MIRROR_DEGRADED, nodes[copy.node], mirror.only_copy(copy.node))


def _is_active(node: Node) -> bool:
    return node.state is NodeState.UP and not node.paused


def _problem(rule: RuleCode, node: Node, summary: Message) -> ObjectProblem:
    return ObjectProblem(rule.value, key_of(node), node.name, RULES[rule].level, summary)
