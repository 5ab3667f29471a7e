"""The interface through which the console fetches the log files of the nodes of a cluster."""

from collections.abc import Awaitable, Callable
from dataclasses import dataclass
from typing import Protocol


@dataclass(frozen=True, slots=True)
class LogPart:
    """The next bytes of a file. `size` is that of the whole file, if it is known. `name` may come from the node."""

    name: str
    data: bytes
    size: int | None = None


Received = Callable[[LogPart], Awaitable[None]]


class LogSource(Protocol):
    """Has connections of its own, so that it works in every process and does not delay the control of the cluster."""

    async def read(self, node: str, minutes: int, received: Received) -> None:
        """Pass on the files with the last minutes of the node with this name, one after the other.

        The node waits while `received` runs. Returns only if all files are whole, otherwise raises BackendError.
        Several nodes may be read at the same time. Nothing stays on the node, also after a cancellation.
        """
        ...

    async def close(self) -> None: ...
