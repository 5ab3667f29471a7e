"""Commands of several steps, which the console carries out in the background.

Nothing of a job is stored in the console. If it stops, the controller sends the command again, and the job recognizes
by what exists which steps are done.
"""

import asyncio
import contextlib
import logging
from collections import Counter
from collections.abc import Awaitable, Callable, Mapping
from dataclasses import replace

from clusters.contract.backend import Refused, Unreachable
from clusters.contract.ssh.errors import TransportError
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.operations import Phase, Task

log = logging.getLogger(__name__)

RETRY_SECONDS = 5.0  # after a node did not respond
MAX_RESULTS = 512
ENDED = (Phase.SUCCEEDED, Phase.FAILED, Phase.CANCELLED)
CANNOT_BE_CANCELLED = say("cannot-be-cancelled")
PART = "-part-"  # separates the key of an operation from the name of a part


class Cancelled(Exception):
    """The work has ended because a user cancelled it. `message` says what could not be undone."""

    def __init__(self, message: Message = NOTHING) -> None:
        super().__init__()
        self.message = message


class Job:
    """The progress of one command. `is_cancelled` is set when a user cancels it.

    `next_observation` waits until the cluster was observed again. With a `failure`, the job fails when its work has
    ended, so that a step can leave the files of a machine complete."""

    def __init__(self, key: str, follow: Callable[[str], Awaitable[Task]], observed: Observed) -> None:
        self.key = key
        self.task = Task(Phase.RUNNING, against_cancelling=CANNOT_BE_CANCELLED)
        self.is_cancelled = asyncio.Event()
        self.failure = NOTHING
        self._follow = follow
        self.next_observation = observed
        self._repeated: Counter[str] = Counter()

    def report(self, step: Message = NOTHING, progress: float | None = None, cancellable: bool = False) -> None:
        """Show the present step to users."""
        against = NOTHING if cancellable else CANNOT_BE_CANCELLED
        self.task = Task(Phase.RUNNING, progress, step, against)

    def part_key(self, name: str) -> str:
        """Return the key of a part of this job."""
        return f"{self.key}{PART}{name}"

    def new_part_key(self, name: str) -> str:
        """Return a key for a part that each attempt must carry out again. The cluster ignores a key that it knows."""
        self._repeated[name] += 1
        return self.part_key(f"{name}-{self._repeated[name]}")

    async def in_cluster(self, name: str, start: Callable[[str], Awaitable[None]]) -> None:
        """Start a change of the cluster as a part of this job, and wait until it has ended. Raises Refused.

        `name` must be unique in the job: after a restart, the part is recognized by it.
        """
        key = self.part_key(name)
        await start(key)
        ended = await self._follow(key)
        if ended.phase is not Phase.SUCCEEDED:
            raise Refused(ended.message or say("cancelled-in-cluster"))


Observed = Callable[[], Awaitable[None]]
"""Waits for the next observation of the cluster."""

Work = Callable[[Job], Awaitable[Message]]
"""Carries out a command and returns a message about its result, or NOTHING.

Raises Refused, Cancelled or Unreachable. If a node did not respond, it is called again."""


class Jobs:
    """The jobs in progress, and the results of ended ones."""

    def __init__(self) -> None:
        self._jobs: dict[str, Job] = {}
        self._tasks: dict[str, asyncio.Task[None]] = {}
        self._observed: Mapping[str, Task] = {}
        self._new_observation = asyncio.Event()

    def begin(self, key: str, work: Work) -> None:
        """Start a job, unless it was started already."""
        if key not in self._jobs:
            self._jobs[key] = Job(key, self._follow, self._next)
            self._tasks[key] = asyncio.create_task(self._run(self._jobs[key], work))

    def __contains__(self, key: str) -> bool:
        return key in self._jobs

    def is_running(self, key: str) -> bool:
        return key in self._tasks

    def cancel(self, key: str) -> None:
        """Ask a job to end. It reports whether it could."""
        self._jobs[key].is_cancelled.set()

    def with_tasks(self, observed: Mapping[str, Task]) -> dict[str, Task]:
        """Return the observed tasks without the parts of jobs, but with the jobs."""
        self._observed = observed
        self._new_observation.set()
        self._new_observation = asyncio.Event()
        whole = {key: task for key, task in observed.items() if PART not in key}
        return {**whole, **{key: job.task for key, job in self._jobs.items()}}

    async def close(self) -> None:
        """Stop. The next console continues the jobs."""
        for task in self._tasks.values():
            task.cancel()
        await asyncio.gather(*self._tasks.values(), return_exceptions=True)

    async def _next(self) -> None:
        await self._new_observation.wait()

    async def _follow(self, key: str) -> Task:
        """Return the task of a part when it has ended."""
        while (task := self._observed.get(key)) is None or task.phase not in ENDED:
            await self._new_observation.wait()
        return task

    async def _run(self, job: Job, work: Work) -> None:
        while job.task.phase not in ENDED:
            try:
                job.task = Task(Phase.SUCCEEDED, 1.0, await work(job))
            except Cancelled as cancelled:
                job.task = Task(Phase.CANCELLED, message=cancelled.message)
            except Refused as refused:
                job.task = Task(Phase.FAILED, message=refused.message)
            except (Unreachable, TransportError) as error:  # try again: every step recognizes that it is done
                job.task = replace(job.task, message=error.message)
                if job.is_cancelled.is_set():  # the wait below would return without giving other tasks a turn
                    await asyncio.sleep(RETRY_SECONDS)
                with contextlib.suppress(TimeoutError):
                    async with asyncio.timeout(RETRY_SECONDS):
                        await job.is_cancelled.wait()
            except Exception:  # a user must not wait for a job that has ended
                log.exception("The job %s has failed.", job.key)
                job.task = Task(Phase.FAILED, message=say("job-failed"))
            if job.failure:
                job.task = Task(Phase.FAILED, message=job.failure)
        del self._tasks[job.key]
        while len(self._jobs) - len(self._tasks) > MAX_RESULTS:
            del self._jobs[next(key for key in self._jobs if key not in self._tasks)]
