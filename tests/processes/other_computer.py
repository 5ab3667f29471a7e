"""Settings for a process that counts as running on another computer: no other process can see that it has ended."""

from clustermgr.settings import *  # noqa: F403
from clusters.ledger import processes

processes._machine = lambda: "elsewhere"  # type: ignore[assignment]
