"""With --times FILE, a run appends a line for each test: seconds, seconds of the processor, and the test.

`python -m tests.support.times FILE…` lists the slowest files. A file that takes much longer than its processor time
waits, or lets a program work that is still running, such as Chromium.
"""

import os
import sys
import time
from collections import Counter
from pathlib import Path

import pytest

SLOWEST = 20


def pytest_addoption(parser):
    parser.addoption(
        "--times", type=lambda name: Path(name).resolve(), help="append the time of each test to this file"
    )


@pytest.hookimpl(wrapper=True)
def pytest_runtest_protocol(item):
    began, used = time.monotonic(), _processor_seconds()
    try:
        return (yield)
    finally:
        if path := item.config.getoption("times"):
            with path.open("a", encoding="utf-8") as file:
                file.write(f"{time.monotonic() - began:.3f} {_processor_seconds() - used:.3f} {item.nodeid}\n")


def slowest_files(lines):
    took, used, count = Counter(), Counter(), Counter()
    for line in lines:
        seconds, processor, test = line.split(" ", 2)
        file = test.partition("::")[0]
        took[file] += float(seconds)
        used[file] += float(processor)
        count[file] += 1
    yield f"{'seconds':>8} {'processor':>9} {'tests':>6}  file"
    for file, seconds in took.most_common(SLOWEST):
        yield f"{seconds:8.0f} {used[file]:9.0f} {count[file]:6}  {file}"


def _processor_seconds():
    """Programs that the test has started count when they have ended."""
    times = os.times()
    return time.process_time() + times.children_user + times.children_system


if __name__ == "__main__":
    recorded = "".join(Path(name).read_text(encoding="utf-8") for name in sys.argv[1:])
    print(*slowest_files(recorded.splitlines()), sep="\n")
