import pytest
from django.contrib.auth.models import Group, User
from django.core.cache import cache
from django.test import Client

from clustermgr.accounts.models import OpenIdProvider
from clustermgr.accounts.services.openid import provider_secrets
from clusters.models import DirectoryGroup
from tests.accounts.openid.signer import CLIENT_ID, ISSUER, SECRET, Signer


@pytest.fixture
def signer(db, monkeypatch):
    """A provider whose group "operators" is mapped. No request leaves the process."""
    provider = OpenIdProvider.objects.create(name="Company", issuer=ISSUER, client_id=CLIENT_ID, is_enabled=True)
    provider_secrets.save(provider_secrets.client_name(provider), SECRET)
    group = Group.objects.create(name="Team")
    DirectoryGroup.objects.create(source=provider.source, identifier="operators", group=group)
    signer = Signer(provider)
    monkeypatch.setattr("requests.adapters.HTTPAdapter.send", signer.send)
    cache.clear()
    return signer


@pytest.fixture
def root(db):
    """The browser of a local superuser."""
    browser = Client()
    browser.force_login(User.objects.create_superuser("root", "root@example.org", "password of root"))
    return browser
