"""What each card answers while a role is dragged over the board: whether it fits there, and if not, why.

The answers are those of the dialog and of the submenu of a move.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from urllib.parse import urlencode

from django.utils.translation import gettext as _

from clusters.domain.actions import registry
from clusters.domain.actions.permits import Rights
from clusters.domain.items import Node, Role
from clusters.domain.keys import Key
from clusters.domain.state import State
from clusters.models import Cluster
from clusters.presenters.actions.links import action_title, address
from clusters.presenters.actions.targets import TargetOption, node_options
from clusters.presenters.current_state import state_of
from clusters.presenters.words import counts, values
from clusters.presenters.words.names import names_of
from clusters.presenters.words.sentences import sentence

MOVE_LETTER = "m"
"""The keyboard shortcut of the action that moves an object of this kind to a node that the user selects."""


@dataclass(frozen=True, slots=True)
class Answer:
    """The answer of one card. `href` is the address of the dialog; without it, the node cannot be selected."""

    node: str
    text: str
    detail: str = ""
    href: str = ""
    is_best: bool = False


@dataclass(frozen=True, slots=True)
class Answers:
    """The content of `clusters/board/answers.html`. `reason` says why the roles cannot be moved at all."""

    title: str
    reason: str
    nodes: tuple[Answer, ...]


def present_answers(cluster: Cluster, ids: Sequence[str], rights: Rights) -> Answers | None:
    """Return whether these roles can move to each node; None if none of them exists any more."""
    state = state_of(cluster)
    roles = [role for role in (state.find(Role, identity) for identity in ids) if role]
    if not roles:
        return None
    keys = [Key(Role.kind, role.id) for role in roles]
    names = names_of(state)
    what = roles[0].name if len(roles) == 1 else counts.count_text("roles", len(roles))
    memory_mb = _memory_of(roles)
    size = f" ({values.memory(memory_mb)})" if memory_mb else ""
    entry = next((found for found in registry.menu(state, keys, rights) if found.action.letter == MOVE_LETTER), None)
    if entry is None:
        return Answers(f"{what}{size}", _("These roles cannot be moved together. Move them one by one."), ())
    reason = sentence(entry.refusal, names)
    options = node_options(state, keys, optional=False, uses_migration_slot=entry.action.uses_migration_slot)
    dialog = address(entry.action, cluster.slug, keys, page="do")
    fits = [option for option in options if option.value and not option.refused]
    answers = [_answer(option, "" if reason else dialog, option is fits[0]) for option in fits]
    answers += [Answer(option.value, option.hint) for option in options if option.value and option.refused]
    if len(roles) == 1:
        answers.append(Answer(roles[0].owner, _("%(name)s is on this node.") % {"name": roles[0].name}))
    else:
        answers = [_with_room(answer, state, roles) for answer in answers]
    return Answers(f"{action_title(entry.action, what)}{size}", reason, tuple(answers))


def _answer(option: TargetOption, dialog: str, is_first: bool) -> Answer:
    """Return the answer of a node that can take the role. Without a dialog, it cannot be selected."""
    href = f"{dialog}&{urlencode({'target': option.value})}" if dialog else ""
    return Answer(option.value, option.hint, option.detail, href, is_best=is_first and bool(href))


def _memory_of(roles: Sequence[Role]) -> int | None:
    """Return the memory of all these roles; None if that of one is unknown."""
    return None if any(role.memory_mb is None for role in roles) else sum(role.known_memory_mb for role in roles)


def _with_room(answer: Answer, state: State, roles: Sequence[Role]) -> Answer:
    """Return the answer with the memory that several roles need together."""
    node = state.find(Node, answer.node)
    needed = _memory_of([role for role in roles if role.owner != answer.node])
    if not answer.href or node is None or node.memory is None or needed is None:
        return answer
    free = node.memory.free_mb
    figures = {"needed": values.memory(needed), "free": values.memory(free)}
    text = _("Not all of them fit") if needed > free else _("All of them fit")
    detail = _("%(needed)s needed, %(free)s free") % figures
    return Answer(answer.node, text, detail, answer.href)
