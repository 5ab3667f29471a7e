"""Reads the small pictures of screens: one at a time on each node, and once for all who watch a machine.

The pictures exist only in the memory of this process.
"""

import asyncio
import logging
import time
from contextvars import Context
from dataclasses import dataclass, field
from datetime import datetime
from weakref import WeakValueDictionary

from django.utils import timezone

from clusters.contract.backend import BackendError
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.state import State
from clusters.models import Cluster
from clusters.operations import connections
from vms.domain.items import VirtualMachine
from vms.domain.screens import screen_version
from vms.screens.thumbnails import thumbnail

log = logging.getLogger(__name__)

SHARED_SECONDS = 30.0
LIMIT_SECONDS = 20.0  # includes the wait for other pictures of the node


@dataclass(frozen=True, slots=True)
class SharedPicture:
    """A PNG file, or why there is none. A failure is also shared, so that a node in trouble gets no more requests."""

    png: bytes = field(default=b"", repr=False)
    reason: Message = NOTHING
    at: datetime = field(default_factory=timezone.now)
    ends: float = field(default_factory=lambda: time.monotonic() + SHARED_SECONDS)

    @property
    def seconds_left(self) -> float:
        return max(0.0, self.ends - time.monotonic())


_Screen = tuple[int, str, str]  # cluster, machine and version
_shared: dict[_Screen, asyncio.Task[SharedPicture]] = {}
_turns = WeakValueDictionary[tuple[int, str], asyncio.Lock]()  # by cluster and node


async def shared_picture(cluster: Cluster, state: State, machine: VirtualMachine) -> SharedPicture:
    """Return the current picture of a running machine. The caller has checked the permission."""
    screen = cluster.pk, machine.id, screen_version(machine)
    task = _shared.get(screen)
    if task is None or (task.done() and not task.result().seconds_left):
        # Without the context of this request, which may end before the others that wait.
        task = _shared[screen] = asyncio.create_task(_read(cluster, state, machine), context=Context())
        task.add_done_callback(lambda done: done.get_loop().call_later(SHARED_SECONDS, _forget, screen, done))
    return await asyncio.shield(task)


def _forget(screen: _Screen, task: asyncio.Task[SharedPicture]) -> None:
    if _shared.get(screen) is task:
        del _shared[screen]


async def _read(cluster: Cluster, state: State, machine: VirtualMachine) -> SharedPicture:
    turn = _turns.setdefault((cluster.pk, machine.owner), asyncio.Lock())
    try:
        async with asyncio.timeout(LIMIT_SECONDS), turn, connections.shared_backend(cluster) as backend:
            pixels = await backend.read_screen(machine.id, state)
        return SharedPicture(await asyncio.to_thread(thumbnail, pixels))
    except BackendError as error:
        return SharedPicture(reason=error.message)
    except TimeoutError:
        return SharedPicture(reason=say("picture-late"))
    except Exception:
        log.exception("the picture of a virtual machine failed")
        return SharedPicture(reason=say("backend-failed"))
