"""People with a local account, and a directory that is only an authentication backend."""

from pathlib import Path
from typing import Any

import pytest
from django.contrib.auth.backends import BaseBackend
from django.contrib.auth.models import User
from django.utils import timezone
from pytest_django.fixtures import Settings

from clusters.access.company_accounts import SourceUnavailable
from clusters.access.passwords import SESSION_BACKEND
from clusters.models import CompanyAccount
from tests.accounts.factors.steps import PASSWORD


@pytest.fixture(autouse=True)
def own_keys(settings: Settings, tmp_path: Path) -> None:
    settings.CREDENTIAL_KEYS, settings.CREDENTIAL_KEYS_FILE = "", tmp_path / "keys"


@pytest.fixture
def erin(db: None) -> User:
    return User.objects.create_user("erin", password=PASSWORD)


@pytest.fixture
def root(db: None) -> User:
    return User.objects.create_superuser("root", password=PASSWORD)


class Directory(BaseBackend):
    is_down = False

    def authenticate(self, request: Any, username: str = "", password: str = "") -> User | None:
        if self.is_down:
            raise SourceUnavailable("The directory does not respond.")
        return User.objects.get(username="anna") if (username, password) == ("anna", PASSWORD) else None


@pytest.fixture
def anna(db: None, settings: Settings) -> User:
    """A person of the directory."""
    settings.AUTHENTICATION_BACKENDS = [SESSION_BACKEND, f"{__name__}.Directory"]
    user = User.objects.create_user("anna")
    CompanyAccount.objects.create(user=user, source="directory-1", identifier="1", checked_at=timezone.now())
    return user
