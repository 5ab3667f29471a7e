"""What a card says below its roles: why the node is not in service, and where to solve it."""

from collections.abc import Iterable

from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clusters.domain.actions.definition import ActionContext
from clusters.domain.actions.registry import ACTIONS
from clusters.domain.incidents.failed_nodes import removal_hint
from clusters.domain.items import Node, Role, key_of
from clusters.domain.messages import say
from clusters.domain.placement import hypervisors
from clusters.domain.placement.capacity import Capacity
from clusters.domain.state import State
from clusters.domain.states import DrainState
from clusters.presenters.actions.links import action_url
from clusters.presenters.board.board_facts import BoardFacts
from clusters.presenters.board.failures import NodeFailure
from clusters.presenters.current_state import state_of
from clusters.presenters.details.details import TabSubject
from clusters.presenters.details.draining import RESUMES, why_it_stayed
from clusters.presenters.lists.facts import Note
from clusters.presenters.words import states
from clusters.presenters.words.actions import action_label
from clusters.presenters.words.sentences import sentence


def card_notes(board: BoardFacts, node: Node) -> tuple[Note, ...]:
    """Return the notes of a node."""
    departed = board.departed.get(node.id, 0)
    failure = board.failures.nodes.get(node.id)
    moved = ngettext(
        "%(count)s role has moved to another node.", "%(count)s roles have moved to other nodes.", departed
    ) % {"count": departed}
    if has_stopped_drain(node):
        href = reverse("node", args=[board.cluster.slug, node.id])
        return (Note("", moved if departed else "", action_href=href, action_label=_("Solve…"), opens_page=True),)
    if node.paused and departed and node.drain != DrainState.DRAINING:
        return _with_resume(board, node, moved)
    if states.node_severity(node) == 0:
        if hypervisors.is_down(node):
            return (Note("", sentence(hypervisors.remark_of(node), board.names)),)
        is_cut_off = node.id in board.without_paths
        if is_cut_off:
            return (Note("", sentence(say("access-redirected-there", node=node.id), board.names)),)
        return _after_repair(failure) if failure else ()
    reason = sentence(removal_hint(node) or node.information, board.names)
    if failure:
        label = _("Show the incident")
        incident = Note(failure.text, reason, action_href=failure.href, action_label=label, opens_page=True)
        return incident, *_with_resume(board, node, "")
    return _with_resume(board, node, reason)


def _with_resume(board: BoardFacts, node: Node, text: str) -> tuple[Note, ...]:
    """Return a note with this text, and with the action that resumes the node if that is the next step."""
    plain = (Note("", text),) if text else ()
    if node.drain == DrainState.DRAINING:
        return plain
    is_drained = node.id in board.departed or node.drain != DrainState.NONE
    names = RESUMES if is_drained else ("resume",)
    context = ActionContext(state_of(board.cluster))
    for name in names:
        if not ACTIONS[name].check(context, key_of(node)):
            href = action_url(ACTIONS[name], board.cluster.slug, [key_of(node)])
            return (Note("", text, action_href=href, action_label=f"{action_label(name)}…"),)
    return plain


def _after_repair(failure: NodeFailure) -> tuple[Note, ...]:
    return *failure.moves_back, Note(
        "", "", action_href=failure.href, action_label=_("Show the incident"), opens_page=True
    )


def has_stopped_drain(node: Node) -> bool:
    """Return whether the node is paused and roles could not leave it."""
    return node.paused and node.drain == DrainState.FAILED


def reasons_to_stay(board: BoardFacts, state: State, roles: Iterable[Role]) -> dict[str, str]:
    """Return for each role on nodes whose drain stopped why it could not leave."""
    stopped = {node.id for node in state.nodes() if has_stopped_drain(node)}
    if not stopped:
        return {}
    capacity = Capacity(state)  # summed up once for all roles
    return {
        role.id: why_it_stayed(
            TabSubject(board.cluster, state, board.names, role.kind, role.id, role, {}), role, capacity
        )
        for role in roles
        if role.owner in stopped
    }
