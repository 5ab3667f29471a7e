"""Fixtures for an installation of two processes with a real PostgreSQL and Redis."""

import os
from collections.abc import Iterator
from pathlib import Path

import pytest

from tests.servers.proxy import only_this_computer  # noqa: F401 (a fixture)
from tests.support.console_process import Console, Visitor


@pytest.fixture(scope="session")
def installation(tmp_path_factory: pytest.TempPathFactory) -> Console:
    """An installation with the demo in PostgreSQL, which all tests share."""
    if not os.environ.get("DATABASE_URL", "").startswith("postgres") or not os.environ.get("REDIS_URL"):
        pytest.fail("run these with a PostgreSQL and a Redis: .ci/servers .venv/bin/pytest -m servers")
    return Console(tmp_path_factory.mktemp("installation")).prepare()


@pytest.fixture
def consoles(installation: Console) -> Iterator[tuple[Console, Console]]:
    """Two running processes of the installation. The first one controls the clusters."""
    folder: Path = installation.folder
    with Console(folder) as first, Console(folder) as second:
        yield first.serve(), second.serve()


@pytest.fixture
def visitors(installation: Console, consoles: tuple[Console, Console]) -> tuple[Visitor, Visitor]:
    """The administrator, signed in to both processes."""
    first, second = (Visitor(console, "admin", installation.password) for console in consoles)
    return first, second
