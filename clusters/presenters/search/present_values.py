"""The present values of settings, which results show in their second line."""

from collections.abc import Callable, Iterator
from operator import attrgetter

from django.utils.translation import gettext as _

from clusters.domain.actions.definition import Action
from clusters.domain.items import Network, Witness
from clusters.domain.keys import Key
from clusters.domain.state import State
from clusters.presenters.actions.current_values import KNOWN, current, is_read, value_text
from clusters.presenters.lists.quorum import quorum_words
from clusters.presenters.words import values
from clusters.presenters.words.names import names_of
from clusters.presenters.words.questions import question_label


def _quorum(state: State) -> str:
    words = quorum_words(state.cluster, next(iter(state.all(Witness)), None))
    return f"{words.sentence} · {words.witness}"


def _migration_networks(state: State) -> str:
    used = [network for network in state.all(Network) if network.migration_rank]
    names = [network.name for network in sorted(used, key=attrgetter("migration_rank"))]
    return _("Networks: %(names)s") % {"names": ", ".join(names) or "–"}


SENTENCES: dict[str, Callable[[State], str]] = {
    "set-witness": _quorum,
    "set-migration-networks": _migration_networks,
}
"""For settings of a cluster whose answers alone say too little."""


def present_value(action: Action | None, state: State, key: Key) -> str:
    """Return the present value of a setting of this object, or ""."""
    if action is None:
        return ""
    if describe := SENTENCES.get(action.name):
        return describe(state)
    return ", ".join(_values(action, state, key))


def _values(action: Action, state: State, key: Key) -> Iterator[str]:
    names = names_of(state)
    for question in action.questions:
        value = current(question, action, state, [key])
        if not is_read(question, action, state, [key]):
            yield f"{question_label(question.name)}: {values.NOT_READ}"
        elif value not in (None, "", ()) and (action.name, question.name) not in KNOWN:
            yield value_text(question, value, names)
