"""Records when a console stores a change, from outside: the sequence numbers in its database, observed all the time."""

import threading
import time
from contextlib import closing

from benchmarks.support.server import Server

PAUSE_SECONDS = 0.002


class Commits(threading.Thread):
    """Records the commits of one cluster while it is used in a `with` statement: `found` is (time, sequence number)."""

    def __init__(self, server: Server, slug: str) -> None:
        super().__init__(daemon=True)
        self.found: list[tuple[float, int]] = []
        self._server, self._slug = server, slug
        self._is_over = threading.Event()
        with closing(server.database()) as database:
            self.cluster: int = database.execute("SELECT id FROM clusters_cluster WHERE slug = ?", (slug,)).fetchone()[
                0
            ]

    def __enter__(self) -> Commits:
        self.start()
        return self

    def __exit__(self, *error: object) -> None:
        self._is_over.set()
        self.join()

    def run(self) -> None:
        with closing(self._server.database()) as database:
            version, seq = None, self._server.positions()[self.cluster]
            while not self._is_over.wait(PAUSE_SECONDS):
                # This changes with each commit of another process, and costs much less than reading a table.
                now = database.execute("PRAGMA data_version").fetchone()[0]
                if now == version:
                    continue
                at, version = time.time(), now
                query = "SELECT seq FROM clusters_ledger WHERE cluster_id = ?"
                found = database.execute(query, (self.cluster,)).fetchone()[0]
                if found != seq:
                    seq = found
                    self.found.append((at, seq))
