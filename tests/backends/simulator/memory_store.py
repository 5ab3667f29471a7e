"""A store in memory, and a wall clock that only the test moves."""

from collections.abc import Sequence
from dataclasses import dataclass, field
from datetime import datetime

from clustermgr.backends.simulator.backend import Input, Saved
from clusters.domain.commands import Command
from tests.backends.simulator.random_commands import ORIGIN


@dataclass
class MemoryStore:
    """A store in memory that survives a restart of the simulator."""

    checkpoint: bytes | None = None
    at: datetime | None = None
    saved_at: datetime = ORIGIN
    promised: dict[str, Command | None] = field(default_factory=dict)
    inputs: list[Input] = field(default_factory=list)

    async def load(self) -> Saved:
        inputs = [requests for requests in self.inputs if requests.at and requests.at >= self.saved_at]
        came = {requests.key for requests in self.inputs}
        yet = [Input(None, key, command) for key, command in self.promised.items() if key not in came]
        return Saved(self.checkpoint, self.at, [*inputs, *yet])

    async def save(self, checkpoint: bytes, at: datetime) -> None:
        self.checkpoint, self.saved_at = checkpoint, at

    async def record_arrivals(self, at: datetime, requests: Sequence[tuple[str, bool]]) -> None:
        self.inputs += [Input(at, key, None if ends else self.promised.get(key)) for key, ends in requests]


class WallClock:
    def __init__(self) -> None:
        self.seconds = 0.0

    def __call__(self) -> float:
        return self.seconds
