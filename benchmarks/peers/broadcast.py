"""Sends texts to all its clients with `broadcast()` of the `websockets` library, for comparison."""

import asyncio
import json
import sys
import time

from websockets.asyncio.server import ServerConnection, broadcast, serve

open_sockets: set[ServerConnection] = set()


async def keep_open(socket: ServerConnection) -> None:
    """Keep the connection until the client closes it."""
    open_sockets.add(socket)
    try:
        await socket.wait_closed()
    finally:
        open_sockets.discard(socket)


async def main() -> None:
    """Send the text of each line of standard input, and answer with the time before."""
    async with serve(keep_open, "127.0.0.1", 0, compression=None) as server:
        print(json.dumps({"port": next(iter(server.sockets)).getsockname()[1]}), flush=True)
        reader = asyncio.StreamReader(limit=2**20)
        await asyncio.get_running_loop().connect_read_pipe(lambda: asyncio.StreamReaderProtocol(reader), sys.stdin)
        while line := await reader.readline():
            at = time.time()
            broadcast(open_sockets, json.loads(line)["text"])
            print(json.dumps({"at": at}), flush=True)


if __name__ == "__main__":
    asyncio.run(main())
