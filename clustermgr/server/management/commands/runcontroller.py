"""Runs only controllers, for installations with several processes. `serve` also contains them."""

import asyncio
import signal
from typing import Any

from django.core.management.base import BaseCommand

from clustermgr.server.backups.occupancy import mark_in_use
from clustermgr.server.garbage_collection import keep_collections_short
from clustermgr.server.memory_arenas import share_memory_arenas
from clustermgr.server.upgrades.refusals import require_own_format
from clustermgr.server.upgrades.watch import Watch
from clustermgr.server.workers import run_workers


class Command(BaseCommand):
    """Runs until SIGTERM or SIGINT, then ends its leases."""

    help = "Control every cluster that no other process controls."

    def handle(self, *args: Any, **options: Any) -> None:
        mark_in_use()
        require_own_format()
        keep_collections_short()
        share_memory_arenas()
        asyncio.run(_run_until_signal())


async def _run_until_signal() -> None:
    # Cancelling ends the leases, so that another process can take over at once.
    services = asyncio.ensure_future(Watch(run_workers).run())
    loop = asyncio.get_running_loop()
    for signal_number in (signal.SIGTERM, signal.SIGINT):
        loop.add_signal_handler(signal_number, services.cancel)
    await asyncio.wait({services})
    if not services.cancelled():
        services.result()
