"""The backend of the killed console. Its cluster runs in the process of the test."""

import asyncio
import json
import os
from collections.abc import Callable
from datetime import datetime
from typing import Any

from clusters.contract.backend import Answer, Backend, Observation, Question, Unreachable
from clusters.domain import codec
from clusters.domain.commands import Command
from clusters.domain.log import Transition
from clusters.domain.messages import say
from clusters.domain.operations import Task
from clusters.domain.state import State
from clusters.models import Cluster

INTERVAL_SECONDS = 0.05
MAX_LINE_LENGTH = 2**24  # bytes: observations contain the keys of all operations so far


class Remote:
    """Sends requests to the cluster. ENGINE_PORT contains its port."""

    async def observe(self, cursor: str) -> Observation:
        answer = await self._ask(do="observe", cursor=cursor)
        return Observation(
            datetime.fromisoformat(answer["at"]),
            State.of(codec.decode(item) for item in answer["items"]),
            codec.decode_as(dict[str, Task], answer["tasks"]),
            codec.decode_as(tuple[Transition, ...], answer["transitions"]),
            cursor=answer["cursor"],
            interval_s=INTERVAL_SECONDS,
        )

    async def submit(self, key: str, command: Command) -> None:
        await self._ask(do="submit", key=key, command=codec.encode(command))

    async def cancel(self, key: str) -> None:
        await self._ask(do="cancel", key=key)

    async def ask(self, question: Question) -> Answer:
        return Answer()

    def watch(self, wake: Callable[[], None]) -> None:
        return None

    async def close(self) -> None:
        return None

    async def _ask(self, **request: Any) -> Any:
        try:
            reader, writer = await asyncio.open_connection(
                "127.0.0.1", int(os.environ["ENGINE_PORT"]), limit=MAX_LINE_LENGTH
            )
        except OSError as error:
            raise Unreachable(say("connection-refused")) from error
        writer.write(json.dumps(request).encode() + b"\n")
        answer = await reader.readline()
        writer.close()
        return json.loads(answer)


def connect(cluster: Cluster) -> Backend:
    """Return the backend. The settings of the killed console name this function."""
    return Remote()
