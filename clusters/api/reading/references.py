"""Gives the description of an object what it needs of other objects, and notes what that was."""

from collections.abc import Callable, Iterable
from functools import cached_property
from typing import Any, cast

from clusters.api.schemas import MessageOut, message_json
from clusters.domain.items import Item
from clusters.domain.keys import Key
from clusters.domain.messages import Message
from clusters.domain.state import State
from clusters.presenters.words.names import Names, names_of


class Lookups:
    """All that a description can ask about a state."""

    def __init__(self, state: State) -> None:
        self.state = state

    @cached_property
    def names(self) -> Names:
        return names_of(self.state)

    def item(self, key: Key) -> Item | None:
        return self.state.get(key)

    def name(self, key: Key) -> str | None:
        item = self.state.get(key)
        return item.name if item else None

    def name_in_sentence(self, identity: str) -> str | None:
        return self.names.get(identity)


Question = tuple[Callable[[Lookups, Any], object], object]
Answers = dict[Question, object]


def are_unchanged(answers: Answers, lookups: Lookups) -> bool:
    """Return whether another state gives the same answers."""
    for (ask, argument), before in answers.items():
        answer = ask(lookups, argument)
        if answer is not before and answer != before:
            return False
    return True


class References:
    """The other objects of a state. `answers` has all that was read of them."""

    def __init__(self, lookups: Lookups) -> None:
        self._lookups = lookups
        self.answers: Answers = {}

    def item[T: Item](self, kind: type[T], identity: str) -> T | None:
        """Return another object. Use `name` if that is enough, because names seldom change."""
        return cast("T | None", self.ask(Lookups.item, Key(kind.kind, identity)))

    def name(self, kind: type[Item], identity: str) -> str | None:
        """Return the name of another object; None if there is no such object."""
        return cast("str | None", self.ask(Lookups.name, Key(kind.kind, identity))) if identity else None

    def names(self, kind: type[Item], identities: Iterable[str]) -> list[str | None]:
        """Return the names in the order of the ids."""
        return [self.name(kind, identity) for identity in identities]

    def message(self, message: Message) -> MessageOut | None:
        """Return a message with its sentence; None if it is empty."""
        return message_json(message, _NotedNames(self)) if message else None

    def messages(self, messages: Iterable[Message]) -> list[MessageOut]:
        return [message_json(message, _NotedNames(self)) for message in messages if message]

    def ask(self, ask: Callable[[Lookups, Any], object], argument: object) -> object:
        """Return the answer of one of the lookups, and note it."""
        answer = self.answers[ask, argument] = ask(self._lookups, argument)
        return answer


class _NotedNames(dict[str, str]):
    """Names for sentences, which read them with `get`."""

    def __init__(self, references: References) -> None:
        self._references = references

    def __bool__(self) -> bool:
        return True

    def get(self, identity: str, default: Any = None, /) -> Any:
        name = self._references.ask(Lookups.name_in_sentence, identity)
        return default if name is None else name
