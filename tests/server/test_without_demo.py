"""A console can start without the demo, or remove it later."""

import pytest
from django.contrib.auth.models import User
from django.core.management import CommandError, call_command

from clustermgr.server.management.commands.loaddemo import SMALL
from clusters.domain.messages import say
from clusters.models import AuditEntry, Cluster, Wall
from clusters.operations import services

pytestmark = pytest.mark.django_db


@pytest.fixture
def mixed():
    """A demo cluster of this version and of an early one, beside clusters that only resemble them."""
    services.add_cluster("renamed", "A", "simulator", {"sample": "amsterdam", "loaded": "2027-01-01T00:00:00Z"})
    services.add_cluster("utrecht", "B", "simulator", {"sample": "utrecht"}, description=SMALL)
    services.add_cluster("amsterdam", "C", "simulator", {"sample": "amsterdam"})
    services.add_cluster("rotterdam", "D", "pacemaker", {"loaded": "2027-01-01T00:00:00Z"})


def test_the_first_start_can_create_only_the_superuser(settings, tmp_path):
    settings.VAR_DIR, settings.NO_DEMO = tmp_path, True
    call_command("firststart", rehearse=True, full_demo=True)
    assert (User.objects.get().is_superuser, Cluster.objects.count(), Wall.objects.count()) == (True, 0, 0)


def test_only_the_demo_is_removed(mixed):
    wall = Wall.objects.create(name="Demo", slug="demo", all_clusters=False)
    wall.clusters.set(Cluster.objects.all())
    entries = AuditEntry.objects.count()
    call_command("removedemo", "--noinput")
    assert [cluster.name for cluster in wall.clusters.all()] == ["C", "D"]
    assert AuditEntry.objects.count() >= entries + 2


def test_nothing_is_removed_without_a_yes(mixed, monkeypatch):
    monkeypatch.setattr("builtins.input", lambda question: "")
    with pytest.raises(CommandError):
        call_command("removedemo")
    assert Cluster.objects.count() == 4


def test_nothing_is_removed_if_one_cluster_is_refused(mixed, monkeypatch):
    def refuse_second(cluster):
        if cluster.name == "B":
            raise services.Refused(say("approval-for-removal"))

    monkeypatch.setattr(services, "require_unprotected", refuse_second)
    with pytest.raises(CommandError, match=r"Nothing was removed\. B: "):
        call_command("removedemo", "--noinput")
    assert Cluster.objects.count() == 4
