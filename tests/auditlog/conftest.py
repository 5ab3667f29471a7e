"""The sample cluster and its users, and a superuser who has signed in."""

import pytest
from django.contrib.auth.models import User
from django.test import Client

from tests.fixtures.pages import alice, bob, charlie, cluster, pretend  # noqa: F401 (fixtures)


@pytest.fixture
def root(db):
    client = Client(REMOTE_ADDR="192.0.2.7")
    client.force_login(User.objects.create_superuser("root", password="a long enough password"))
    return client
