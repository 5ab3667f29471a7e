"""A person sees all times in the zone of the browser. Addresses keep their meaning."""

import pytest

from clustermgr.walls.services.settings import new_wall
from clusters.models import Cluster
from clusters.presenters.person_zone import in_zone
from tests.bulk.office import Office

pytestmark = pytest.mark.slow


@pytest.mark.thorough_variants
@pytest.mark.parametrize(
    ("cookie", "zone", "hours"),
    [("America/New_York", "America/New_York", -5), ("", "Europe/Amsterdam", 1), ("../etc", "Europe/Amsterdam", 1)],
)
def test_an_earlier_moment_is_shown_in_the_zone_of_the_browser(db, monkeypatch, cookie, zone, hours):
    office = Office(monkeypatch)
    office.now = office.now.replace(month=1, day=12, hour=15, minute=0, second=0)
    office.client.force_login(office.user)
    office.add("A")
    Cluster.objects.update(time_zone="Europe/Amsterdam")
    office.observe(600)
    office.apply(office.choose("save", "VM-0001"))
    office.client.cookies["time_zone"] = cookie
    for at in ("15:05:00Z", "16:05:00"):  # without an offset, it is a time of the cluster
        page = office.client.get(f"/clusters/a/roles/?at={office.now:%Y-%m-%d}T{at}").text
        assert f"at {15 + hours}:05:00" in page
        assert f'data-zone="{zone}"' in page
    with in_zone(cookie):
        assert new_wall("en").time_zone == zone
