"""Runs a console without controllers in a separate process, for benchmarks and browser tests.

Instead of controllers, commands change its clusters: each is a line of JSON on its standard input, and is answered by a
line of JSON. Commits therefore happen inside the server, like those of controllers.
It is not in `support`, because `--beside` starts it by this name in checkouts of other versions, too.
"""

import asyncio
import json
import os
import select
import shutil
import subprocess
import sys
import tempfile
from pathlib import Path
from typing import Any

from benchmarks.support.server import processor_seconds

ROOT = Path(__file__).resolve().parent.parent
ANSWER_WITHIN_SECONDS = 300


class Console:
    """The separate process. In a `with` statement, its data is deleted at the end."""

    def __init__(self, port: int = 0, folder: Path | None = None, stock: bool = False, root: Path = ROOT) -> None:
        """Start the console of the checkout `root`."""
        self.folder = folder or Path(tempfile.mkdtemp(prefix="console-"))
        folders = filter(None, (str(root), os.environ.get("PYTHONPATH")))  # it may name other versions of libraries
        environment = {**os.environ, "CLUSTERMGR_VAR_DIR": str(self.folder), "PYTHONPATH": os.pathsep.join(folders)}
        environment |= {"DJANGO_SETTINGS_MODULE": "clustermgr.settings", "DATABASE_URL": "", "REDIS_URL": ""}
        environment["CLUSTERMGR_SOCKETS_PER_PERSON"] = "5000"  # all clients use the same account
        self._process = subprocess.Popen(
            [sys.executable, "-m", "benchmarks.console", str(port), "stock" if stock else "lean"],
            cwd=root, env=environment, stdin=subprocess.PIPE, stdout=subprocess.PIPE, text=True,
        )  # fmt: skip
        try:
            self.port: int = self._answer()["port"]
        except BaseException:  # also when interrupted, because nothing else can end the process yet
            self.kill()
            raise

    def __enter__(self) -> Console:
        return self

    def __exit__(self, *error: object) -> None:
        self.kill()
        shutil.rmtree(self.folder, ignore_errors=True)

    def ask(self, do: str, **parameters: Any) -> dict[str, Any]:
        """Send a command (see `console_commands`), and return its answer. Raises RuntimeError."""
        assert self._process.stdin is not None
        self._process.stdin.write(json.dumps({"do": do, **parameters}) + "\n")
        self._process.stdin.flush()
        return self._answer()

    @property
    def is_running(self) -> bool:
        return self._process.poll() is None

    def processor_seconds(self) -> float:
        """Return the processor time that it has used."""
        return processor_seconds(self._process.pid)

    def kill(self) -> None:
        """End the process without warning, like a power failure."""
        self._process.kill()
        self._process.wait(timeout=10)
        for pipe in (self._process.stdin, self._process.stdout):
            assert pipe is not None
            pipe.close()

    def _answer(self) -> dict[str, Any]:
        assert self._process.stdout is not None
        ready, _, _ = select.select([self._process.stdout], [], [], ANSWER_WITHIN_SECONDS)
        line = self._process.stdout.readline() if ready else ""
        if not line:
            raise RuntimeError("the console does not respond")
        answer: dict[str, Any] = json.loads(line)
        if "failed" in answer:
            raise RuntimeError(answer["failed"])
        return answer


def main(port: int, lean: bool) -> None:
    """Serve, and carry out the commands. Without `lean`, Daphne is used unchanged."""
    import django
    from daphne.server import Server  # first of all: it puts Twisted on an asyncio loop
    from django.conf import settings
    from django.core.management import call_command
    from django.utils.module_loading import import_string

    django.setup()
    from clustermgr.server.garbage_collection import keep_collections_short
    from clustermgr.server.management.commands.serve import SWITCH_SECONDS
    from clustermgr.server.memory_arenas import share_memory_arenas
    from clustermgr.server.web_server.choice import choose

    keep_collections_short()
    share_memory_arenas()
    sys.setswitchinterval(SWITCH_SECONDS)
    call_command("migrate", verbosity=0)
    call_command("collectstatic", interactive=False, verbosity=0)
    console = import_string(settings.ASGI_APPLICATION)
    settings.ROOT_URLCONF = "benchmarks.support.urls"
    commands = import_string("benchmarks.support.console_commands.Commands")()

    async def application(scope: Any, receive: Any, send: Any) -> None:
        await (commands.plain_socket if scope["path"] == "/plain/" else console)(scope, receive, send)

    async def listen() -> None:
        while not server.listening_addresses:  # noqa: ASYNC110  # Daphne does not say when it listens
            await asyncio.sleep(0.05)
        print(json.dumps({"port": server.listening_addresses[0][1]}), flush=True)
        reader = asyncio.StreamReader()
        await asyncio.get_running_loop().connect_read_pipe(lambda: asyncio.StreamReaderProtocol(reader), sys.stdin)
        while line := await reader.readline():
            command = json.loads(line)
            try:
                answer = await getattr(commands, command.pop("do"))(**command)
            except Exception as error:
                answer = {"failed": repr(error)}
            print(json.dumps(answer), flush=True)
        server.stop()

    kept: list[asyncio.Task[None]] = []  # without a reference, the garbage collector may delete the task

    def ready() -> None:
        kept.append(asyncio.get_event_loop().create_task(listen()))

    options: dict[str, Any] = {
        "application": application,
        "endpoints": [f"tcp:port={port}:interface=127.0.0.1"],
        "websocket_timeout": -1,
        "websocket_handshake_timeout": 60,
        "verbosity": 0,
    }
    server = choose().create_server(ready, **options) if lean else Server(ready_callable=ready, **options)
    server.run()


if __name__ == "__main__":
    main(int(sys.argv[1]), sys.argv[2] == "lean")
