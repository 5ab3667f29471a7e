"""The sample cluster `ams` of the page tests, and clients with tokens. No controller runs in these tests."""

import pytest
from django.contrib.auth.models import User

from clusters.domain.requests.scopes import Scope
from clusters.models import Grant
from tests.api.api_client import ApiClient
from tests.web.conftest import cluster, pretend  # noqa: F401 (fixtures)


@pytest.fixture
def api(cluster):  # noqa: F811
    """Alice, an operator, with all scopes but `admin`."""
    return ApiClient(user_with("alice", cluster, Grant.Tier.OPERATOR))


@pytest.fixture
def reader(cluster):  # noqa: F811
    """Bob, a reader, with the same scopes."""
    return ApiClient(user_with("bob", cluster, Grant.Tier.READER))


@pytest.fixture
def superuser(cluster):  # noqa: F811
    return ApiClient(User.objects.create_superuser("root"), Scope.ADMIN)


def user_with(name, granted, tier):
    user = User.objects.create_user(name)
    Grant.objects.create(user=user, cluster=granted, tier=tier)
    return user
