"""Runs the workers that the apps name in their extensions: everything that a console does without a request."""

import asyncio
from collections.abc import Callable

from django.utils.module_loading import import_string

from clusters.extending import extensions
from clusters.workers.loop import Worker

# Loaded with this module, because loading them on the event loop would delay the first pages.
WORKERS: tuple[Callable[[], Worker], ...] = tuple(
    import_string(name) for extension in extensions() for name in extension.workers
)


async def run_workers() -> None:
    """Run until cancelled, then wait until all workers have ended. If one of them fails, the others end, too."""
    async with asyncio.TaskGroup() as group:
        for create in WORKERS:
            group.create_task(create().run())
