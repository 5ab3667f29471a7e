"""Runs steps in the current folder. A step that fails does not stop the others."""

import fcntl
import os
import shlex
import signal
import subprocess
import sys
import threading
import time
from collections import Counter
from collections.abc import Mapping, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import suppress
from io import BytesIO
from itertools import groupby
from pathlib import Path
from typing import BinaryIO

from steps import progress, results
from steps.results import FAILED, GOOD, INTERRUPTED, NOT_RUN, Result
from steps.step import Step


class Runner:
    """Keeps the output and result of each step below `folder`. Steps that were chosen `by_name` resume."""

    def __init__(self, folder: Path, by_name: bool) -> None:
        self._folder = folder
        self._by_name = by_name
        self._process_groups: set[int] = set()
        self._is_interrupted = False
        self._printing = threading.Lock()

    def run(self, steps: Sequence[Step]) -> list[Result]:
        ended: list[Result] = []
        for is_concurrent, neighbours in groupby(steps, lambda step: step.is_concurrent and not self._by_name):
            if is_concurrent:
                with ThreadPoolExecutor(len(os.sched_getaffinity(0))) as pool:
                    ended += pool.map(self._run_buffered, neighbours)
            else:
                ended += [self._run_locked(step, sys.stdout.buffer) for step in neighbours]
        return ended

    def interrupt(self, *_signal: object) -> None:
        """Send Ctrl+C to the running steps, so that they stop their servers, and begin no further step."""
        self._is_interrupted = True
        for group in list(self._process_groups):
            with suppress(ProcessLookupError):
                os.killpg(group, signal.SIGINT)

    def _run_buffered(self, step: Step) -> Result:
        output = BytesIO()
        result = self._run_locked(step, output)
        with self._printing:
            _write(output.getvalue(), sys.stdout.buffer)
        return result

    def _run_locked(self, step: Step, terminal: BinaryIO) -> Result:
        if self._is_interrupted:
            return Result(step.name)
        folder = self._folder / step.name
        folder.mkdir(parents=True, exist_ok=True)
        with (folder / "output").open("ab") as log:
            try:
                fcntl.flock(log, fcntl.LOCK_EX | fcntl.LOCK_NB)
            except BlockingIOError:
                _write(f"The step {step.name} is already running in this checkout.\n".encode(), terminal)
                return Result(step.name)
            return self._run(step, folder, outputs=(log, terminal))

    def _run(self, step: Step, folder: Path, outputs: Sequence[BinaryIO]) -> Result:
        arguments = step.arguments(folder)
        # Without bytecode, each of the many programs would compile all modules again.
        environment = {**os.environ, "PYTHONDONTWRITEBYTECODE": "", "STEP_FOLDER": str(folder)}
        if self._by_name:
            environment = {**step.defaults_alone, **environment}
        result = self._begin(step, folder, results.fingerprint(arguments, environment))
        heading = f"{step.name} ({result.commit}, {time.strftime('%Y-%m-%d %H:%M')}): {shlex.join(arguments)}"
        _write(f"\n===== {heading}\n".encode(), *outputs)
        began = time.monotonic()
        exit_code = self._execute(arguments, environment, outputs)
        result.seconds += round(time.monotonic() - began)
        self._conclude(step, result, exit_code, Counter(progress.read(folder / "progress").values()))
        result.save(folder)
        _write(f"===== {step.name}: {result.outcome} after {result.seconds} s\n".encode(), *outputs)
        return result

    def _begin(self, step: Step, folder: Path, fingerprint: str) -> Result:
        """Store that the step is unfinished. Keep its passed tests only if they were run with the same code."""
        result = Result(step.name, fingerprint, results.current_commit())
        earlier = results.load(folder)
        if self._by_name and earlier and earlier.outcome != GOOD and earlier.fingerprint == fingerprint:
            result.seconds = earlier.seconds
        else:
            (folder / "progress").unlink(missing_ok=True)
            (folder / "times").unlink(missing_ok=True)
        result.save(folder)
        return result

    def _execute(self, arguments: Sequence[str], environment: Mapping[str, str], outputs: Sequence[BinaryIO]) -> int:
        try:
            process = subprocess.Popen(
                arguments,
                env=environment,
                stdin=subprocess.DEVNULL,
                stdout=subprocess.PIPE,
                stderr=subprocess.STDOUT,
                start_new_session=True,
            )
        except FileNotFoundError:
            _write(f"{arguments[0]} is missing. Run `make install` first.\n".encode(), *outputs)
            return 1
        with process:
            assert process.stdout
            self._process_groups.add(process.pid)
            while chunk := os.read(process.stdout.fileno(), 65536):
                _write(chunk, *outputs)
        self._process_groups.remove(process.pid)
        return process.returncode

    def _conclude(self, step: Step, result: Result, exit_code: int, tests: Counter[str]) -> None:
        """Set the outcome and the counts. A step without tests counts as one test."""
        result.passed, result.failed, result.skipped = tests["passed"], tests["failed"], tests["skipped"]
        if self._is_interrupted:
            result.outcome = INTERRUPTED
        elif exit_code or result.failed:
            result.outcome = FAILED
            result.failed = max(result.failed, 1)
        elif result.skipped and not (step.allows_skips and result.passed):
            result.outcome = NOT_RUN
        else:
            result.outcome = GOOD
            result.passed = max(result.passed, 1)


def _write(data: bytes, *outputs: BinaryIO) -> None:
    for output in outputs:
        output.write(data)
        output.flush()
