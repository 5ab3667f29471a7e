"""The plan for the evacuation of a volume."""

from html import unescape

from django.test import Client
from django.urls import reverse

from clusters.models import Cluster, Operation


def test_the_page_requests_what_it_shows(alice: Client, cluster: Cluster) -> None:
    page = unescape(alice.get(reverse("evacuation", args=["ams", "csv-02"]) + "?volume=csv-01").content.decode())
    assert "virtual machines" in page
    action = page.partition('method="post" action="')[2].partition('"')[0]
    assert alice.post(action, {"key": "csv-02", "volume": "csv-01", "token": "t"}).status_code == 204
    assert Operation.objects.get().command["target"] == "csv-01"
    assert alice.get(reverse("evacuation", args=["ams", "gone"])).status_code == 404
