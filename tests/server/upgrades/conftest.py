"""A version with two migrations, and a database that has them. Tests run no real migrations."""

from datetime import timedelta

import pytest
from django.db import connections
from django.utils import timezone

from clustermgr.server.upgrades import stored_format, watch
from clustermgr.server.upgrades.stored_format import Difference
from clusters.models import Process

OWN = frozenset({("clusters", "0001_first"), ("clusters", "0002_second")})


@pytest.fixture
def applied(db, monkeypatch):
    """The migrations of the database, which a test can change."""
    migrations = set(OWN)
    monkeypatch.setattr(stored_format, "own_migrations", lambda: OWN)
    monkeypatch.setattr(stored_format, "_applied", lambda: frozenset(migrations))
    monkeypatch.setattr(watch, "_mismatch", Difference())
    monkeypatch.setattr(connections["default"], "close", lambda: None)  # it has the test's transaction
    return migrations


def other_process(seconds_ago=0, **fields):
    """Register a process on another computer."""
    at = timezone.now() - timedelta(seconds=seconds_ago)
    usual = {"name": "elsewhere.7.1.a", "computer": "web-2", "pid": 7, "controls": True, "version": "0.9+abc"}
    return Process.objects.create(**usual | {"stored_format": "1-old", "started_at": at, "seen_at": at} | fields)
