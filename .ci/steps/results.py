"""The stored result of a step, and the state of the checkout for which it holds."""

import hashlib
import json
import os
import subprocess
from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass
from pathlib import Path

GOOD, FAILED, INTERRUPTED, NOT_RUN = "good", "FAILED", "unfinished", "not run"
TEST_VARIABLES = ("KILLS", "EXAMPLES", "SOAK_", "PROCESSES_", "LAB_", "PYTEST_ADDOPTS", "DATABASE_URL", "REDIS_URL")


@dataclass
class Result:
    """The outcome of a step. Time and counts include the attempts that it has resumed."""

    name: str
    fingerprint: str = ""
    commit: str = ""
    outcome: str = INTERRUPTED
    seconds: int = 0
    passed: int = 0
    failed: int = 0
    skipped: int = 0

    def save(self, folder: Path) -> None:
        (folder / "result").write_text(json.dumps(asdict(self)), encoding="utf-8")


def load(folder: Path) -> Result | None:
    try:
        return Result(**json.loads((folder / "result").read_text(encoding="utf-8")))
    except FileNotFoundError, ValueError:
        return None


def current_commit() -> str:
    return _git("describe", "--always", "--dirty", "--exclude=*").decode().strip()


def fingerprint(arguments: Sequence[str], environment: Mapping[str, str]) -> str:
    """Return a digest of the command, its variables, the commit, and all changes that are not committed."""
    variables = sorted(item for item in environment.items() if item[0].startswith(TEST_VARIABLES))
    interpreter = Path(".venv/bin/python").resolve()
    digest = hashlib.sha256(repr((arguments, variables, interpreter)).encode())
    digest.update(_git("rev-parse", "HEAD") + _git("diff", "--binary", "HEAD"))
    for name in _git("ls-files", "-z", "--others", "--exclude-standard").split(b"\0"):
        path = Path(os.fsdecode(name))
        if path.is_file():
            digest.update(name + path.read_bytes())
    return digest.hexdigest()


def _git(*arguments: str) -> bytes:
    return subprocess.run(["git", *arguments], stdout=subprocess.PIPE, check=True, timeout=120).stdout
