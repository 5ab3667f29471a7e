"""Runs blocking jobs in their order. Its thread ends between them, because most sessions are idle most of the time."""

import threading
from collections import deque
from collections.abc import Callable

LINGER_SECONDS = 0.5  # calls often come in a row


class Worker:
    """No two jobs run at the same time. A job must not raise an exception."""

    def __init__(self, name: str) -> None:
        self._name = name
        self._jobs = deque[Callable[[], None]]()
        self._added = threading.Condition()
        self._has_thread = False
        self._is_ending = False

    def add(self, job: Callable[[], None], *, is_last: bool = False) -> None:
        """Ignore the job if the last one was added before."""
        with self._added:
            if self._is_ending:
                return
            if not self._has_thread:
                threading.Thread(target=self._work, name=self._name, daemon=True).start()
            self._has_thread = True
            self._is_ending = is_last
            self._jobs.append(job)
            self._added.notify()

    def _work(self) -> None:
        while job := self._next_job():
            job()

    def _next_job(self) -> Callable[[], None] | None:
        with self._added:
            self._added.wait_for(lambda: self._jobs or self._is_ending, LINGER_SECONDS)
            self._has_thread = bool(self._jobs)
            return self._jobs.popleft() if self._jobs else None
