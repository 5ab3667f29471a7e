"""A cluster that cannot be connected, because its stored options are wrong. It reports the reason."""

from collections.abc import Callable

from clusters.contract.backend import Answer, Observation, Pixels, Question, Refused, Stream, Unreachable
from clusters.domain.commands import Command
from clusters.domain.messages import Message
from clusters.domain.state import State


class Unusable:
    """Refuses everything with one reason, until somebody corrects the options."""

    def __init__(self, reason: Message) -> None:
        self._reason = reason

    async def observe(self, cursor: str) -> Observation:
        raise Unreachable(self._reason)

    async def submit(self, key: str, command: Command) -> None:
        raise Refused(self._reason)

    async def cancel(self, key: str) -> None:
        """Nothing is under way."""

    async def ask(self, question: Question) -> Answer:
        return Answer((self._reason,))

    async def open_screen(self, role: str, state: State) -> Stream:
        raise Refused(self._reason)

    async def read_screen(self, role: str, state: State) -> Pixels:
        raise Refused(self._reason)

    def watch(self, wake: Callable[[], None]) -> None:
        """Nothing happens here."""

    async def close(self) -> None:
        """Nothing is kept."""
