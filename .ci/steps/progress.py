"""The file in which a step notes the outcome of each test that has ended: one line of JSON for each."""

import json
from pathlib import Path


def append(path: Path, test: str, outcome: str) -> None:
    with path.open("a", encoding="utf-8") as file:
        file.write(f"\n{json.dumps([test, outcome])}")  # begins a new line, even after one that was cut off


def read(path: Path) -> dict[str, str]:
    """Return the last outcome of each test: "passed", "failed" or "skipped"."""
    if not path.exists():
        return {}
    outcomes = {}
    for line in path.read_text(encoding="utf-8").splitlines():
        try:
            test, outcome = json.loads(line)
        except ValueError:
            continue  # the test runs again
        outcomes[test] = outcome
    return outcomes
