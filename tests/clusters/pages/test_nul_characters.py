"""No name contains a NUL character: requests with one find nothing, with every database."""

import pytest
from django.test import Client

from clusters.access.permissions import EVERYTHING
from clusters.live import page_views
from clusters.models import Cluster, Operation

ADDRESSES = (
    "/find/?q=a%00b",
    "/clusters/ams/roles/?q=%00",
    "/clusters/ams/roles/?sel=%00",
    "/clusters/ams/roles/sql%00",
    "/clusters/ams/menu/node/ams%00",
    "/clusters/ams/readings/role/ams%00",
    "/clusters/ams/selection/?kind=role&sel=%00",
    "/clusters/ams/do/stop-role?kind=role&key=%00",
)


@pytest.mark.slow_variants
@pytest.mark.parametrize("address", ADDRESSES)
def test_an_address_with_a_nul_character_is_not_found(alice: Client, address: str) -> None:
    assert alice.get(address).status_code == 404


def test_an_action_with_a_nul_character_is_not_found(alice: Client) -> None:
    fields = {"key": "sql-prod-02", "token": "a", "reason": "\0"}
    assert alice.post("/clusters/ams/do/live-migrate?kind=role", fields).status_code == 404
    assert not Operation.objects.exists()


@pytest.mark.parametrize("address", ADDRESSES)
def test_an_address_with_a_nul_character_has_no_live_updates(cluster: Cluster, address: str) -> None:
    assert page_views.view_of(address, EVERYTHING, "en") is None
