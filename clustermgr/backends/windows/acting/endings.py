"""The exceptions with which a procedure ends without success."""

from typing import ClassVar

from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.operations import Phase


class Ended(Exception):
    phase: ClassVar[Phase]

    def __init__(self, message: Message = NOTHING) -> None:
        super().__init__(message.code)
        self.message = message


class Failed(Ended):
    """The command has not reached its goal."""

    phase = Phase.FAILED


class Declined(Failed):
    """Windows refused a call. `error_id` and `win32` (0: none) do not depend on the language."""

    def __init__(self, message: Message, error_id: str, win32: int) -> None:
        super().__init__(message)
        self.error_id = error_id
        self.win32 = win32


class Unread(Failed):
    """A node did not return a read."""


class Cancelled(Ended):
    phase = Phase.CANCELLED


class Unknown(Ended):
    """A call was sent, and the console cannot find out what became of it."""

    phase = Phase.UNKNOWN


class NoEffect(Unknown):
    """Windows has accepted a call, and shows neither its effect nor a failure."""

    def __init__(self) -> None:
        super().__init__(say("windows-no-effect-yet"))
