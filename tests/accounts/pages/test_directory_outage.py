"""An outage of the directory ends the access of its own people only."""

import sys
from datetime import timedelta

import pytest
from django.contrib.auth.models import User
from django.utils import timezone

from clustermgr.accounts.models import Directory
from clusters.models import CompanyAccount
from tests.accounts.directories.people import check_everybody


@pytest.mark.django_db
def test_people_of_other_sources_keep_their_access(monkeypatch):
    monkeypatch.setitem(sys.modules, "ldap", None)  # counts as a directory that is down
    directory = Directory.objects.create(pk=Directory.ONLY_ID, name="Example", servers=["ldaps://127.0.0.1"])
    limit = timedelta(minutes=directory.outage_minutes)
    for name, source, age in (
        ("unconfirmed", directory.source, 2 * limit),
        ("confirmed", directory.source, limit / 2),
        ("of a provider", "openid-1", 2 * limit),
        ("of a proxy", "proxy", 2 * limit),
    ):
        user, checked_at = User.objects.create_user(name), timezone.now() - age
        CompanyAccount.objects.create(user=user, source=source, identifier=name, checked_at=checked_at)
    check_everybody()
    assert [user.username for user in User.objects.filter(is_active=False)] == ["unconfirmed"]
