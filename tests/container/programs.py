"""Runs podman and the other programs of these tests."""

import subprocess
from pathlib import Path

SECONDS = 1800  # a build on a busy computer


def attempt(*argv: str | Path, stdin: str = "", folder: Path | None = None) -> subprocess.CompletedProcess[str]:
    """Run a program that may fail."""
    return subprocess.run(argv, input=stdin, cwd=folder, capture_output=True, text=True, timeout=SECONDS)


def run(*argv: str | Path, stdin: str = "", folder: Path | None = None) -> str:
    """Run a program and return its output."""
    done = attempt(*argv, stdin=stdin, folder=folder)
    assert done.returncode == 0, f"{argv}: {done.stdout[-2000:]}{done.stderr[-4000:]}"
    return done.stdout.strip()


def log(container: str) -> str:
    done = attempt("podman", "logs", container)
    return done.stdout + done.stderr


def inspect(container: str, field: str) -> str:
    return run("podman", "inspect", "--format", f"{{{{{field}}}}}", container)


def is_healthy(container: str) -> bool:
    """Run the health check, because podman schedules it only with systemd."""
    assert inspect(container, ".State.Status") != "exited", log(container)
    return attempt("podman", "healthcheck", "run", container).returncode == 0
