"""Several processes of the console behind nginx, with their own PostgreSQL and Redis (docs/run/processes.md)."""

import json
import signal
import subprocess
from collections.abc import Iterator, Mapping
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from pathlib import Path
from typing import Any

from tests.processes.services import SECONDS, Postgresql, Redis, services
from tests.processes.waiting import wait_until
from tests.servers.proxy import NGINX, SITE, printed, wait_for
from tests.support.console_process import Console
from tests.support.free_ports import free_port

ADDRESS = "127.0.0.1"
OTHER_COMPUTER = {"DJANGO_SETTINGS_MODULE": "tests.processes.other_computer"}
_NEW_CERTIFICATE = "openssl req -x509 -noenc -newkey ec -pkeyopt ec_paramgen_curve:prime256v1 -subj /"
_EVENTS = printed("worker_rlimit_nofile 16384;")


class Nginx:
    """The documented site for these ports. It has a master process, so that it can reload."""

    def __init__(self, folder: Path, ports: list[int]) -> None:
        self._folder = folder
        self._server: subprocess.Popen[bytes] | None = None
        self.port, self.certificate = free_port(), folder / "console.pem"
        files = f"-keyout console.key -out console.pem -addext subjectAltName=IP:{ADDRESS}"
        command = f"{_NEW_CERTIFICATE} {files}".split()
        subprocess.run(command, cwd=folder, check=True, timeout=SECONDS, capture_output=True)
        (folder / "site.conf").write_text(self._site(ports))
        # Workers must be able to write to the folder, which only its owner can.
        main = NGINX.replace("master_process off;", f"user {folder.owner()};").replace("events {}", _EVENTS)
        (folder / "nginx.conf").write_text(main)

    def start(self) -> None:
        command = ["nginx", "-p", str(self._folder), "-c", "nginx.conf", "-e", "stderr"]
        with (self._folder / "nginx.log").open("a") as log:
            self._server = subprocess.Popen(command, stderr=log)
        wait_for(self.port)

    def reload(self) -> None:
        """Reload the configuration, and wait until a new worker runs."""
        assert self._server
        children = Path(f"/proc/{self._server.pid}/task/{self._server.pid}/children")
        before = set(children.read_text().split())
        self._server.send_signal(signal.SIGHUP)
        wait_until(lambda: set(children.read_text().split()) - before, "nginx has a new worker")

    def stop(self) -> None:
        if self._server:
            self._server.terminate()
            self._server.wait(SECONDS)

    def _site(self, ports: list[int]) -> str:
        upstream = printed("upstream console {")
        for place in range(3):
            line = next(line for line in upstream.splitlines(keepends=True) if f"{ADDRESS}:800{place}" in line)
            upstream = upstream.replace(line, line.replace(f"800{place}", str(ports[place])) if ports[place:] else "")
        site = SITE.replace(f"http://{ADDRESS}:8000", "http://console").replace("/etc/ssl", str(self._folder))
        site = site.replace("listen 443", f"listen {ADDRESS}:{self.port}")
        return upstream + site.replace("listen 80;", f"listen {ADDRESS}:{free_port()};")


@dataclass(frozen=True)
class Installation:
    """The parts of an installation. Each process keeps its port when it starts again."""

    postgresql: Postgresql
    redis: Redis
    nginx: Nginx
    processes: list[Console]
    ports: list[int]

    def start(self, *places: int) -> None:
        """Start these processes at the same time, or all, and wait until they listen."""
        with ThreadPoolExecutor() as threads:
            wanted = places or range(len(self.processes))
            list(threads.map(lambda place: self.processes[place].serve(self.ports[place]), wanted))

    def call(self, function: str, *arguments: object) -> Any:
        """Call the function with this dotted name in a command of the installation, and return its result."""
        code = (
            "import json; from django.utils.module_loading import import_string;"
            f"print(json.dumps(import_string({function!r})(*{arguments!r})))"
        )
        return json.loads(self.processes[0].manage("shell", "--no-imports", "--command", code).splitlines()[-1])


@contextmanager
def installation(folder: Path, *settings: Mapping[str, str]) -> Iterator[Installation]:
    """Prepare one to three processes with these further settings, without users and clusters. `start` starts them."""
    with ExitStack() as stack:
        postgresql, redis = stack.enter_context(services())
        shared = {"DATABASE_URL": postgresql.url, "REDIS_URL": redis.url, "CLUSTERMGR_HTTPS": "yes"}
        processes = [stack.enter_context(Console(folder, **{**shared, **own})) for own in settings]
        processes[0].manage("check")  # creates the keys, which all commands must share
        with ThreadPoolExecutor() as threads:
            list(threads.map(lambda name: processes[0].manage(name, "--no-input"), ("migrate", "collectstatic")))
        ports = [free_port() for _ in processes]
        nginx = Nginx(folder, ports)
        stack.callback(nginx.stop)
        nginx.start()
        yield Installation(postgresql, redis, nginx, processes, ports)
