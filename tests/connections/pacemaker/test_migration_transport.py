"""The setting for live migrations on the page Connection."""

import pytest
from django.core.management import CommandError, call_command
from django.test import Client

from clusters.models import Cluster

ADDRESS = "/clusters/lab/connection/migration-transport/"


def test_a_superuser_chooses_how_live_migrations_connect(superuser: Client, real_cluster: Cluster) -> None:
    for chosen, stored in (("tls", "tls"), ("carrier pigeon", "tls"), ("", None)):
        assert superuser.post(ADDRESS, {"migration_transport": chosen}).status_code == 302
        real_cluster.refresh_from_db()
        assert real_cluster.options.get("migration_transport") == stored
    assert "Automatic: like existing virtual machines" in superuser.get("/clusters/lab/connection/").content.decode()


@pytest.mark.django_db
def test_addcluster_refuses_an_unknown_transport() -> None:
    with pytest.raises(CommandError, match="Choose ssh, tls or tcp"):
        call_command("addcluster", "lab", "--option", "migration_transport=pigeon", "--node", "a=10.0.0.1")
