"""The failures of a call. Each class says what is certain afterwards; its message names the cause and the remedy."""

from collections.abc import Mapping

from clusters.contract.backend import BackendError
from clusters.domain.messages import Message


class RemotingError(BackendError):
    """A call has failed."""


class Lost(RemotingError):
    """There is no session on the node. Nothing was changed, so the call can be tried again."""


class ServiceStopped(Lost):
    """The node responds, but its Cluster service does not run."""


class LogonRefused(Lost):
    """One node has refused the account. The password may be right, so other nodes can be asked."""


class WrongPassword(RemotingError):
    """Windows refused the account, or no password can be used. Another try could lock the account."""


class Unexpected(RemotingError):
    """The call did not end in time, or its output cannot be read."""


class CallRefused(RemotingError):
    """PowerShell or the cluster refused the call. `error_id` and `win32` (0: none) do not depend on the language.

    `text` is the whole original one. `targets` are the names that it is about: properties, or a missing command.
    `code_texts` are the node's texts of Win32 codes, if the error has no code.
    """

    def __init__(
        self,
        message: Message,
        error_id: str,
        win32: int = 0,
        *,
        node: str = "",
        text: str = "",
        targets: tuple[str, ...] = (),
    ) -> None:
        super().__init__(message)
        self.error_id = error_id
        self.win32 = win32
        self.node = node
        self.text = text
        self.targets = targets
        self.code_texts: Mapping[int, str] = {}
