"""The audit: operations of a period with old and new values, on paper and as CSV."""

from datetime import timedelta

import pytest
from django.contrib.auth.models import User
from django.test import Client
from django.utils import timezone

from clusters.domain.commands import SetClock, SetMigrationNetworks, SetNode, SetRole, SetWitness
from clusters.models import Cluster, Operation
from clusters.operations import services
from tests.clusters.pages.lists.test_csv_files import sheet
from tests.support.responses import text


@pytest.mark.thorough_variants
@pytest.mark.parametrize(
    ("command", "change"),
    [
        (SetRole("dev-01", (("priority", "3000"),)), "Startup priority: Medium → High"),
        (SetNode("ams-hv02", (("assigned_vote", "0"),)), "Assigned vote: One vote → No vote"),
        (SetWitness("share", share=r"\\fs\witness"), r"Path of the file share: – → \\fs\witness"),
        (SetClock(10.0), "Speed: 1× → 10×"),
        (SetMigrationNetworks(("net-2",)), "Networks for live migration: Cluster Network 1, Migration → Migration"),
    ],
)
@pytest.mark.parametrize("has_lines", [True, False], ids=["stored", "from the history"])
def test_settings_have_old_and_new_values(alice, cluster, command, change, has_lines):
    services.request(cluster, command, User.objects.get(username="alice"), "ticket 7")
    if not has_lines:
        Operation.objects.update(setting_lines=None)
    lines = sheet(alice, "/clusters/ams/sheets/operation.csv?last=day")
    assert change in lines[1][lines[0].index("Settings")]
    page = text(alice.get("/clusters/ams/audit/?last=day"))
    assert change in page
    assert "ticket 7" in page


@pytest.mark.slow
def test_the_period_limits_list_file_and_report(bob: Client, cluster: Cluster) -> None:
    now = timezone.now()
    for node, age in (("ams-hv02", timedelta(hours=2)), ("ams-hv03", timedelta(days=3))):
        operation = services.request(
            cluster, SetNode(node, (("assigned_vote", "0"),)), User.objects.create_superuser(node)
        )
        Operation.objects.filter(pk=operation.pk).update(requested_at=now - age)
    day = f"{now - timedelta(days=3):%Y-%m-%d}"
    for query, count in {"": 2, "last=hour": 0, "last=day": 1, "last=week": 2, f"from={day}&to={day}": 1}.items():
        assert len(sheet(bob, f"/clusters/ams/sheets/operation.csv?{query}")) == 1 + count
        assert text(bob.get(f"/clusters/ams/audit/?{query}")).count('<th scope="row">') == count
        assert f"/clusters/ams/audit/?{query}".replace("&", "&amp;") in text(
            bob.get(f"/clusters/ams/operations/?{query}")
        )
