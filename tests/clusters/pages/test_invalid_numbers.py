"""Invalid numbers in an address are ignored."""

import pytest
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext

from clusters.models import Cluster, LogEntry

NUMBERS = ("²²", "٣", "-1", "9" * 30, "9" * 5000)
ADDRESSES = (
    "/find/?q={}",
    "/clusters/ams/events/?sel={}",
    "/clusters/ams/events/?sel={}&sel=1",
    "/clusters/ams/events/?offset={}",
    "/clusters/ams/operations/?limit={}",
    "/clusters/ams/selection/?kind=event&sel={}",
    "/clusters/ams/sheets/event.csv?offset={}",
)


@pytest.mark.thorough_variants
@pytest.mark.parametrize("number", NUMBERS, ids=["power", "arabic", "negative", "large", "endless"])
@pytest.mark.parametrize("address", ADDRESSES)
def test_an_invalid_number_is_ignored(alice: Client, address: str, number: str) -> None:
    assert alice.get(address.format(number)).status_code == 200


def test_several_selected_events_are_read_in_one_query(alice: Client, cluster: Cluster) -> None:
    keys = [str(pk) for pk in LogEntry.objects.filter(cluster=cluster).values_list("pk", flat=True)]
    assert len(keys) > 1
    with CaptureQueriesContext(connection) as queries:
        alice.get(f"/clusters/ams/events/?{'&'.join(f'sel={key}' for key in keys)}")
    by_id = [query for query in queries.captured_queries if '"clusters_logentry"."id" IN' in query["sql"]]
    assert len(by_id) == 2  # the list and the selection
    assert not [query for query in queries.captured_queries if '"clusters_logentry"."id" =' in query["sql"]]
