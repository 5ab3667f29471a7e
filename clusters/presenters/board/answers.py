"""What each card answers while a role is dragged over the board: whether it fits there, and if not, why.

The answers are those of the dialog and of the submenu of a move.
"""

from collections.abc import Sequence
from dataclasses import dataclass
from urllib.parse import urlencode

from django.utils.translation import gettext as _

from clusters.domain.actions import registry
from clusters.domain.actions.permits import Rights
from clusters.domain.items import Role
from clusters.domain.keys import Key
from clusters.domain.requests.dialog_commands import joint_move
from clusters.models import Cluster
from clusters.presenters.actions.links import ONLY_APPLICABLE, action_title, action_url
from clusters.presenters.actions.targets import TargetOption, joint_options, node_options
from clusters.presenters.forecasts.present_verdicts import state_with_age
from clusters.presenters.words import counts, values
from clusters.presenters.words.names import names_of
from clusters.presenters.words.sentences import sentence

MOVE_LETTER = "m"
"""The keyboard shortcut of the action that moves an object of this kind to a node that the user selects."""


@dataclass(frozen=True, slots=True)
class Answer:
    """The answer of one card. `href` is the URL of the dialog; without it, the node cannot be selected."""

    node: str
    text: str
    detail: str = ""
    href: str = ""
    is_best: bool = False
    warning: str = ""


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
    moves = (action for action in registry.ACTIONS.values() if action.sends.moves_role and action.letter == MOVE_LETTER)
    # Machines and other roles move in different ways. A mixed selection moves its machines, which keep running.
    action = min((one for one in moves if registry.applicable(one, state, keys)), key=lambda one: one.risk)
    own = registry.applicable(action, state, keys)
    dialog = action_url(action, cluster.slug, keys, page="do")
    if len(own) < len(keys):
        dialog += f"&{ONLY_APPLICABLE}=1"
        roles = [role for role in roles if action.applies(state, Key(Role.kind, role.id))]
    what = roles[0].name if len(roles) == 1 else counts.count_text("roles", len(roles))
    memory_mb = _memory_of(roles)
    size = f" ({values.exact_size(memory_mb)})" if memory_mb else ""
    entry = registry.check_action(action, state, own, rights)
    reason = sentence(entry.refusal, names_of(state))
    if len(own) == 1:
        options = node_options(state, own, optional=False, uses_migration_slot=action.uses_migration_slot)
    else:
        options = joint_options(joint_move(action, state, entry.accepts or own))
    fits = [option for option in options if option.value and not option.refused]
    answers = [_answer(option, "" if reason else dialog, option is fits[0]) for option in fits]
    answers += [Answer(option.value, option.hint) for option in options if option.value and option.refused]
    if len(roles) == 1:
        answers.append(Answer(roles[0].owner, _("%(name)s is on this node.") % {"name": roles[0].name}))
    return Answers(f"{action_title(entry.action, what)}{size}", reason, tuple(answers))


def _answer(option: TargetOption, dialog: str, is_first: bool) -> Answer:
    """Return the answer of a node that can take the role. Without a dialog, it cannot be selected."""
    href = f"{dialog}&{urlencode({'target': option.value})}" if dialog else ""
    return Answer(
        option.value, option.hint, option.detail, href, is_best=is_first and bool(href), warning=option.warning
    )


def _memory_of(roles: Sequence[Role]) -> int | None:
    """Return the memory of all these roles; None if that of one is unknown."""
    return None if any(role.memory_mb is None for role in roles) else sum(role.known_memory_mb for role in roles)
