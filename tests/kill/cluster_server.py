"""Serves the test cluster on a socket, so that it keeps running and keeps its record when the console is killed.

Each request and each answer is one line of JSON. Some answers are delayed, so that the console can be killed during
a call."""

import asyncio
import json
from random import Random
from threading import Event, Thread
from typing import Any

from clusters.domain import codec
from tests.support.fake_cluster import FakeCluster

TICK_SECONDS = 0.1
LATE_SECONDS = 0.15
START_SECONDS = 60


class ClusterServer:
    """Listens on `port`, in its own thread."""

    def __init__(self, engine: FakeCluster, chance: Random) -> None:
        self.engine = engine
        self.port = 0
        self._chance = chance
        self._loop = asyncio.new_event_loop()
        self._ready = Event()
        self._stop = asyncio.Event()
        self._thread = Thread(target=lambda: self._loop.run_until_complete(self._serve()))

    def __enter__(self) -> ClusterServer:
        self._thread.start()
        assert self._ready.wait(START_SECONDS)
        return self

    def __exit__(self, *error: object) -> None:
        self._loop.call_soon_threadsafe(self._stop.set)
        self._thread.join()
        self._loop.close()

    async def _serve(self) -> None:
        server = await asyncio.start_server(self._answer, "127.0.0.1", 0)
        self.port = server.sockets[0].getsockname()[1]
        clock = asyncio.create_task(self._tick())
        self._ready.set()
        await self._stop.wait()
        clock.cancel()
        server.close()

    async def _tick(self) -> None:
        while True:
            await asyncio.sleep(TICK_SECONDS)
            self.engine.tick(TICK_SECONDS)

    async def _answer(self, reader: asyncio.StreamReader, writer: asyncio.StreamWriter) -> None:
        line = await reader.readline()
        if not line.endswith(b"\n"):
            writer.close()  # the console was killed during the request
            return
        request = json.loads(line)
        if self._chance.random() < 0.5:
            await asyncio.sleep(self._chance.random() * LATE_SECONDS)
        answer = self._act(request)
        if self._chance.random() < 0.5:
            await asyncio.sleep(self._chance.random() * LATE_SECONDS)
        writer.write(json.dumps(answer).encode() + b"\n")
        writer.close()

    def _act(self, request: dict[str, Any]) -> Any:
        match request["do"]:
            case "observe":
                seen = self.engine.look(request["cursor"])
                return {
                    "at": codec.encode(seen.at),
                    "items": [codec.encode(item) for item in seen.state.values()],
                    "tasks": codec.encode(seen.tasks),
                    "transitions": codec.encode(seen.transitions),
                    "cursor": seen.cursor,
                }
            case "submit":
                return self.engine.receive(request["key"], codec.decode(request["command"]))
            case "cancel":
                return self.engine.cancel(request["key"])
        raise ValueError(request)
