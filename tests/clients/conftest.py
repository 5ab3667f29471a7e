"""One running console for the tests of all clients. Each test adds the simulated cluster that it changes."""

import itertools
from collections.abc import Callable, Iterator
from dataclasses import dataclass

import pytest

from tests.support.console_process import Console
from tests.support.migrated_database import with_database

CREATE_TOKENS = """
from django.contrib.auth.models import User
from django.utils import timezone
from clusters.access import tokens
from clusters.api.powers import present_powers
user = User.objects.create_superuser("admin", password="admin")
for scope in ("admin", "read"):
    print(tokens.create(user, scope, [scope], timezone.now(), powers=present_powers())[1])
"""


@dataclass(frozen=True)
class Served:
    console: Console
    url: str
    token: str  # may do everything
    read_token: str


@pytest.fixture(scope="session")
def served(tmp_path_factory: pytest.TempPathFactory) -> Iterator[Served]:
    """A console without clusters. The user `admin` has the password `admin`."""
    with Console(with_database(tmp_path_factory.mktemp("console"))) as console:
        console.manage("collectstatic", "--no-input", "--verbosity", "0")
        token, read_token = console.manage("shell", "--no-imports", "--command", CREATE_TOKENS).split()
        yield Served(console, console.serve().address, token, read_token)


@pytest.fixture(scope="session")
def add_cluster(served: Served) -> Callable[..., str]:
    """Add a simulated cluster with these options of its backend, and return its id. It is observed soon afterwards."""
    numbers = itertools.count(1)

    def add(**options: object) -> str:
        slug = f"test{next(numbers)}"
        command = f"from clusters.operations.services import add_cluster; add_cluster({slug!r}, {slug!r}, 'simulator', {options!r})"  # noqa: E501
        served.console.manage("shell", "--no-imports", "--command", command)
        return slug

    return add
