"""What each card answers while a role is dragged over the board: whether it fits there, and if not, why.

The answers are those of the dialog and of the submenu of a move.
"""

from collections.abc import Mapping, Sequence
from dataclasses import dataclass
from urllib.parse import urlencode

from django.utils.translation import gettext as _

from clusters.domain.actions import registry
from clusters.domain.actions.permits import Rights
from clusters.domain.bookings import INACTIVE
from clusters.domain.items import Role
from clusters.domain.keys import Key
from clusters.domain.placement.capacity import Capacity
from clusters.domain.placement.needs import Way
from clusters.domain.verdicts.can_run import can_run_together
from clusters.domain.verdicts.verdict import Limit
from clusters.models import Cluster
from clusters.presenters.actions.links import action_title, address
from clusters.presenters.actions.targets import TargetOption, node_options
from clusters.presenters.forecasts.present_verdicts import state_with_age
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
    state = state_with_age(cluster)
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
        capacity = Capacity(state)
        way = Way.LIVE if entry.action.uses_migration_slot else Way.STARTS
        answers = [_with_room(answer, roles, way, capacity, names) for answer in answers]
    return Answers(f"{action_title(entry.action, what)}{size}", reason, tuple(answers))


def _answer(option: TargetOption, dialog: str, is_first: bool) -> Answer:
    """Return the answer of a node that can take the role. Without a dialog, it cannot be selected."""
    href = f"{dialog}&{urlencode({'target': option.value})}" if dialog else ""
    return Answer(option.value, option.hint, option.detail, href, is_best=is_first and bool(href))


def _memory_of(roles: Sequence[Role]) -> int | None:
    """Return the memory of all these roles; None if that of one is unknown."""
    return None if any(role.memory_mb is None for role in roles) else sum(role.known_memory_mb for role in roles)


def _with_room(answer: Answer, roles: Sequence[Role], way: Way, capacity: Capacity, names: Mapping[str, str]) -> Answer:
    """Return the answer for several roles together. Those that are offline only get another owner."""
    node = capacity.by_id.get(answer.node)
    if not answer.href or node is None:
        return answer
    coming = [role for role in roles if role.owner != node.id and role.state not in INACTIVE]
    verdict = can_run_together(capacity.state, coming, node.id, way, capacity)
    text = _("All of them fit") if verdict.is_yes else _("Not all of them fit") if verdict.reasons else _("Possible")
    first = next(iter(verdict.reasons or verdict.missing), None)
    if first and not (verdict.reasons and first.limit is Limit.MEMORY):
        return Answer(node.id, text, sentence(first.message, names), answer.href)
    figures = {"needed": values.memory(_memory_of(coming)), "free": values.memory(max(capacity.free_mb(node), 0))}
    return Answer(node.id, text, _("%(needed)s needed, %(free)s free") % figures, answer.href)
