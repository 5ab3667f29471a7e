"""Opens every page, fragment and reading address of the API twice, and lists the ten that are slowest the second time.

The peer is the page "Roles" in the same run. Figures are processor time of the server.
"""

import sys
import time
from argparse import Namespace
from functools import partial
from pathlib import Path
from urllib.error import HTTPError

sys.path.insert(0, str(Path(__file__).resolve().parent.parent))

from benchmarks.support.addresses import FIRST, api_addresses, page_addresses
from benchmarks.support.report import Figures, arguments, report
from benchmarks.support.server import Server, Visitor

SETTLE_SECONDS = 5
ROLES = "/clusters/bench001/roles/"
SLOWEST = 10


def slowest_pages(server: Server) -> Figures:
    visitor = Visitor(server)
    token = {"Authorization": f"Bearer {server.new_token()}"}
    seconds: dict[str, float] = {}

    def get(address: str) -> str | None:
        headers = token if address.startswith("/api/") else {}
        try:
            visitor.get(address, headers)
            used = server.processor_seconds()
            text = visitor.get(address, headers)
        except HTTPError, UnicodeDecodeError:
            return None
        seconds[address] = server.processor_seconds() - used
        return text

    page_addresses(get, FIRST)
    api_addresses(get, "bench001")
    slowest = sorted(seconds, key=seconds.__getitem__, reverse=True)[:SLOWEST]
    return {"addresses": len(seconds), "roles page, s": seconds[ROLES], **{one[:90]: seconds[one] for one in slowest}}


def measure(options: Namespace, checkout: Path) -> Figures:
    with Server(checkout, options.clusters, options.nodes, options.machines) as server:
        time.sleep(SETTLE_SECONDS)
        return slowest_pages(server)


def main() -> None:
    parser = arguments(str(__doc__))
    for name, default in (("clusters", 1), ("nodes", 64), ("machines", 8000)):
        parser.add_argument(f"--{name}", type=int, default=default)
    options = parser.parse_args()
    options.beside, options.times = None, 1  # each run has other slowest pages
    report(f"{options.clusters:,} × {options.machines:,} machines; target 0.5 s", options, partial(measure, options))


if __name__ == "__main__":
    main()
