import html
import re
from dataclasses import replace

from django.test import Client
from django.utils.html import strip_tags

from clusters.domain.items import ClusterInfo
from clusters.models import Cluster, LogEntry, Operation
from clusters.presenters.current_state import state_of
from tests.support import sample_cluster


def page(client: Client) -> str:
    return client.get("/clusters/ams/").content.decode()


def without_spans(html: str) -> str:
    """Return the page without the elements that keep the parts of an enumeration on one line."""
    return re.sub(r'<span class="unbroken">(.*?)</span>', r"\1", html)


def test_the_host_server_and_the_networks_are_shown(alice: Client) -> None:
    assert '<dt>Current Host Server</dt><dd><a href="/clusters/ams/nodes/ams-hv01">AMS-HV01</a>' in page(alice)
    assert '<a href="/clusters/ams/networks/">Cluster Network 1, Migration</a>' in without_spans(page(alice))


def test_recent_events_are_counted_by_level(alice: Client) -> None:
    assert "1 critical, 1 error, 1 warning" in without_spans(page(alice))


def test_the_counted_events_are_listed_with_one_click(alice: Client) -> None:
    link = re.search(r'<a href="([^"]+)">1 critical, 1 error, 1 warning', without_spans(page(alice)))
    assert link
    assert alice.get(html.unescape(link[1])).content.decode().count('data-kind="event" data-id=') == 3


def test_the_page_says_if_there_are_no_recent_errors(alice: Client, cluster: Cluster) -> None:
    LogEntry.objects.filter(cluster=cluster, level__gte=2).delete()
    assert "No errors or warnings in the last 24 hours" in page(alice)


def test_the_witness_is_listed_with_the_core_resources(alice: Client) -> None:
    core = page(alice).partition("Cluster Core Resources")[2]
    assert core.index("Cloud witness") < core.index("Cluster Name")


def test_the_summary_has_the_votes(alice: Client) -> None:
    assert "7 of 7 present, 4 needed" in strip_tags(page(alice))


def test_reset_events_are_counted_from_that_time(alice: Client, bob: Client, cluster: Cluster) -> None:
    assert bob.post("/clusters/ams/reset-events/").status_code == 403
    assert alice.post("/clusters/ams/reset-events/").status_code == 204
    text = page(alice)
    assert "No errors or warnings</a>" in text
    assert "Counted since" in text
    assert LogEntry.objects.filter(cluster=cluster, level__gte=2).count() == 3
    assert [(operation.action, operation.requested_by_name) for operation in Operation.objects.all()] == [
        ("reset-events", "alice")
    ]


def test_name_and_address_are_core_resources(alice: Client, cluster: Cluster) -> None:
    info = replace(state_of(cluster).cluster, address="10.1.0.200")
    assert isinstance(info, ClusterInfo)
    sample_cluster.store(cluster, instead=(info,), without=("core",))
    core = page(alice).partition("Cluster Core Resources")[2]
    assert core.index("hv-ams") < core.index("10.1.0.200") < core.index("Cloud witness")


def test_a_cluster_without_its_own_address_shows_only_what_is_known(alice: Client, cluster: Cluster) -> None:
    sample_cluster.store(cluster, without=("core",))
    core = page(alice).partition("Cluster Core Resources")[2].partition("</table>")[0]
    assert core.count("<tr>") == 2  # the heading and the witness


def test_a_simulated_cluster_that_was_renamed_has_its_new_name_everywhere(alice: Client, cluster: Cluster) -> None:
    info = replace(state_of(cluster).cluster, name="HV-UTRECHT")
    assert isinstance(info, ClusterInfo)
    sample_cluster.store(cluster, instead=(info,))
    assert Cluster.objects.get().name == "HV-UTRECHT"
    assert "hv-ams" not in page(alice)


def test_properties_are_named_only_if_they_differ_from_the_defaults(alice: Client, cluster: Cluster) -> None:
    usual = (("SameSubnetDelay", "1000"), ("WitnessDynamicWeight", "1"), ("NewerProperty", "7"))
    info = replace(state_of(cluster).cluster, profile="2022", properties=usual)
    sample_cluster.store(cluster, instead=(info,))
    assert "Changed properties" not in page(alice)
    sample_cluster.store(cluster, instead=(replace(info, properties=(*usual, ("SameSubnetThreshold", "25"))),))
    assert '<a href="/clusters/ams/configuration/">SameSubnetThreshold 25</a>' in without_spans(page(alice))
