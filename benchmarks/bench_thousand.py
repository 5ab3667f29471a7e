"""Measures 1,000 small clusters behind nginx: a restart, the idle server, and a node's failure on three open pages.

nginx has the manual's `location`, without TLS. The delay lasts from the commit until the page shows it.
"""

import os
import re
import socket
import subprocess
import sys
import tempfile
import time
from argparse import Namespace
from collections.abc import Iterator
from contextlib import closing, contextmanager
from datetime import UTC, datetime
from functools import partial
from pathlib import Path
from secrets import token_hex

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))

from benchmarks.support.browser import WAIT_MILLISECONDS, chromium, open_page, page_delays
from benchmarks.support.installation import Installation, Process
from benchmarks.support.report import ROOT, Figures, arguments, report
from benchmarks.support.server import ADD_CLUSTERS, Server, Visitor

IDLE_SECONDS = 20
SETTLE_SECONDS = 90  # a minute after its first reading, the state of each cluster is stored
PAGES = {"start page": "/", "roles page": "/clusters/bench001/roles/", "wall": "/wall/wall/"}
TARGETS = {**{f"delay of the {name}, ms": 1000 for name in PAGES}, "incidents after a restart": 0}
ADD_WALL = "from clustermgr.walls.models import Wall; Wall.objects.get_or_create(name='Wall', slug='wall')"
NGINX = """daemon off; master_process off; pid nginx.pid; events {{}}
http {{
    access_log off;
    map $http_upgrade $connection_upgrade {{ default upgrade; '' close; }}
    server {{ listen 127.0.0.1:{port}; {location} }}
}}"""


@contextmanager
def nginx(address: str) -> Iterator[str]:
    """Yield the address of a proxy for this one."""
    location = re.search(
        r"location / \{.*?\n    \}", (ROOT / "docs/run/install.md").read_text(encoding="utf-8"), re.DOTALL
    )
    assert location
    with socket.create_server(("127.0.0.1", 0)) as free:
        port = free.getsockname()[1]
    with tempfile.TemporaryDirectory() as folder:
        text = NGINX.format(port=port, location=location[0].replace("http://127.0.0.1:8000", address))
        Path(folder, "nginx.conf").write_text(text, encoding="utf-8")
        with subprocess.Popen(["nginx", "-p", folder, "-c", "nginx.conf", "-e", "stderr"]) as process:
            try:
                yield f"http://127.0.0.1:{port}"
            finally:
                process.terminate()


def _count(server: Server, query: str, *values: object) -> int:
    with closing(server.database()) as database:
        return int(database.execute(query, values).fetchone()[0] or 0)


def _restart(server: Server) -> Figures:
    incidents = partial(_count, server, "SELECT count(*) FROM clusters_incident")
    before = incidents()
    server.restart()
    serving, since = time.monotonic() - server.started_at, f"{datetime.now(UTC):%Y-%m-%d %H:%M:%S}"
    read = "SELECT count(DISTINCT cluster_id) FROM clusters_source WHERE seen_at >= ?"
    server.wait_until(lambda: _count(server, read, since) == server.count, pause_seconds=1)
    all_read = time.monotonic() - server.started_at
    time.sleep(IDLE_SECONDS)
    return {
        "start until pages answer, s": serving,
        "until all clusters are read, s": all_read,
        "idle processor, %": server.processor_share(IDLE_SECONDS),
        "memory, MB": server.process_status("VmRSS") / 1024,
        "incidents after a restart": incidents() - before,
    }


def _failure(server: Server) -> Figures:
    visitor = Visitor(server)
    cluster = _count(server, "SELECT id FROM clusters_cluster WHERE slug = 'bench001'")
    stored = "SELECT min(seq) FROM clusters_node WHERE cluster_id = ? AND state != 'up'"
    with nginx(server.address) as address, chromium(address, visitor.cookie("sessionid")) as context:
        pages = {name: context.new_page() for name in PAGES}
        for name, page in pages.items():
            page.goto(address + PAGES[name], timeout=WAIT_MILLISECONDS)
        open_page(context, address + PAGES["roles page"]).close()
        time.sleep(IDLE_SECONDS / 2)
        visitor.confirm("/clusters/bench001/do/break-power?kind=node", key="BENCH001-HV01", token=token_hex(16))
        server.wait_until(lambda: _count(server, stored, cluster) > 0, pause_seconds=0.01)
        commit = [(time.time(), _count(server, stored, cluster))]
        return {f"delay of the {name}, ms": page_delays(page, cluster, commit)[0] for name, page in pages.items()}


def measure(options: Namespace, checkout: Path) -> Figures:
    with Server(checkout, options.clusters, nodes=2, machines=10, data=options.data) as server:
        server.run_code(ADD_WALL)
        return {**_restart(server), **_failure(server)}


def measure_processes(options: Namespace, checkout: Path) -> Figures:
    add_clusters = ADD_CLUSTERS.format(count=options.clusters, nodes=2, machines=10)
    with Installation(checkout, options.processes, add_clusters) as installation:
        began = time.monotonic()
        read = "SELECT count(DISTINCT cluster_id) FROM clusters_role"
        installation.wait_until(lambda: installation.number(read) == options.clusters)
        all_read = time.monotonic() - began
        time.sleep(SETTLE_SECONDS)
        before = sum(installation.processor_seconds().values())
        time.sleep(SETTLE_SECONDS)
        return {
            "first start until all clusters are read, s": all_read,
            "idle processor, %": 100 * (sum(installation.processor_seconds().values()) - before) / SETTLE_SECONDS,
            "memory, MB": sum(map(_memory_mb, installation.processes)),
            "incidents": installation.number("SELECT count(*) FROM clusters_incident"),
        }


def _memory_mb(process: Process) -> float:
    pages = int(Path(f"/proc/{process.pid}/statm").read_text(encoding="ascii").split()[1])
    return pages * os.sysconf("SC_PAGE_SIZE") / 2**20


def main() -> None:
    parser = arguments(str(__doc__))
    parser.add_argument("--clusters", type=int, default=1000)
    parser.add_argument("--data", type=Path, metavar="FOLDER", help="use a copy of this data folder")
    parser.add_argument("--processes", type=int, help="measure the start of so many, with PostgreSQL and Redis")
    options = parser.parse_args()
    chosen, targets = (measure_processes, {"incidents": 0}) if options.processes else (measure, TARGETS)
    report(f"{options.clusters:,} clusters", options, partial(chosen, options), targets)


if __name__ == "__main__":
    main()
