"""The command line of `.ci/run` and `.ci/full`."""

import argparse
import os
import signal
import subprocess
import sys
import time
from collections.abc import Sequence
from pathlib import Path

from steps import results
from steps.results import GOOD, NOT_RUN, Result
from steps.runner import Runner
from steps.table import SUITES

COMMANDS = {"ci": ".ci/run", "full": ".ci/full"}


def main(suite: str, arguments: Sequence[str]) -> int:
    os.chdir(Path(__file__).resolve().parents[2])
    folder = Path(".ci/results", suite)
    steps = {step.name: step for step in SUITES[suite]}
    parser = argparse.ArgumentParser(COMMANDS[suite], description="Run all steps, or resume the named ones.")
    parser.add_argument("names", nargs="*", metavar="STEP", help=", ".join(steps))
    parser.add_argument("--list", action="store_true", help="list the steps, each with its last result")
    options = parser.parse_args(arguments)
    for name in options.names:
        if name not in steps:
            for other, its_steps in SUITES.items():
                if any(step.name == name for step in its_steps):
                    parser.error(f"The step '{name}' belongs to {COMMANDS[other]}.")
            parser.error(f"There is no step '{name}'. Choose from: {', '.join(steps)}")
    names = list(dict.fromkeys(options.names or steps))
    if options.list:
        _print_table([results.load(folder / name) or Result(name, outcome="no result") for name in names])
        return 0

    runner = Runner(folder, by_name=bool(options.names))
    signal.signal(signal.SIGINT, runner.interrupt)
    signal.signal(signal.SIGTERM, runner.interrupt)
    began = time.monotonic()
    ended = runner.run([steps[name] for name in names])
    _print_summary(folder, ended, seconds=round(time.monotonic() - began))
    # A computer that cannot start containers can still pass a whole run, but not the step for containers.
    accepted = (GOOD,) if options.names else (GOOD, NOT_RUN)
    return int(any(result.outcome not in accepted for result in ended))


def _print_summary(folder: Path, ended: Sequence[Result], seconds: int) -> None:
    """List the slowest test files and the steps. The last line counts all tests."""
    times = [path for result in ended for path in (folder / result.name).glob("times")]
    if times and Path(".venv/bin/python").exists():
        print(flush=True)
        subprocess.run([".venv/bin/python", "-m", "tests.support.times", *times], check=False, timeout=120)
    print()
    _print_table(ended)
    print(f"\nThis run took {seconds // 60} min {seconds % 60} s. The output is in {folder}/STEP/output.")
    counts = f"{sum(result.passed for result in ended)} passed, {sum(result.failed for result in ended)} failed"
    incomplete = [result.name for result in ended if result.outcome in (NOT_RUN, results.INTERRUPTED)]
    if incomplete:
        counts += f"; not run or unfinished: {', '.join(incomplete)}"
    print(counts)


def _print_table(rows: Sequence[Result]) -> None:
    line = "{:20} {:11} {:>8} {:>7} {:>7} {:>8}  {}"
    print(line.format("step", "result", "seconds", "passed", "failed", "skipped", "commit"))
    for row in rows:
        print(line.format(row.name, row.outcome, row.seconds, row.passed, row.failed, row.skipped, row.commit))


if __name__ == "__main__":
    sys.exit(main(sys.argv[1], sys.argv[2:]))
