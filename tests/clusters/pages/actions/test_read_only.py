"""The strip says "Read-only" once, and entries that are refused for that reason are only grey."""

import pytest
from django.template.loader import render_to_string
from django.test import Client

from clusters.domain.items import Limits
from clusters.domain.limits import ANY
from clusters.domain.messages import say
from clusters.models import Cluster
from clusters.presenters.current_state import load_state_once
from clusters.presenters.pages.status_strip import present_strip
from clusters.presenters.words.sentences import CATALOGUE
from clusters.presenters.words.short_reasons import MAX_WORDS, SHORT_REASONS, short_reason
from tests.clusters.live.simulated_browser import read
from tests.support import sample_cluster

ROLES = "/clusters/ams/roles/?sel=dc-02"


def make_read_only(cluster: Cluster, code: str = "cluster-read-only") -> None:
    Cluster.objects.filter(pk=cluster.pk).update(backend="pacemaker")
    sample_cluster.store(cluster, instead=(Limits(ANY, refuses=((ANY, say(code)),)),))


def test_roles_says_read_only_once(alice: Client, cluster: Cluster) -> None:
    make_read_only(cluster)
    page = alice.get(ROLES).text
    assert page.count("Read-only") == 1
    assert "Read-only" in read(page).find("strip").text()
    assert 'class="remark"' not in page.partition('class="object-name"')[2]
    assert "grey" in read(page).find("act-power").attrs["class"]
    assert "Allow actions…" not in page
    assert "Read-only" in read(alice.get("/clusters/ams/menu/role/dc-02").text).find("menu-head").text()


@pytest.mark.slow_variants
@pytest.mark.parametrize(("code", "is_setting"), [("cluster-read-only", True), ("windows-account-is-reader", False)])
def test_only_the_page_of_an_administrator_has_the_link(
    admin_client: Client, cluster: Cluster, code: str, is_setting: bool
) -> None:
    make_read_only(cluster, code)
    assert read(admin_client.get(ROLES).text).find("own-rights").text() == "Allow actions…"
    strip = present_strip(load_state_once(Cluster.objects.get(pk=cluster.pk)))
    shared = render_to_string("clusters/frame/_strip.html", {"strip": strip})
    assert ("data-by-setting" in shared) is is_setting
    assert "Read-only" in shared
    assert read(shared).find("own-rights").attrs.keys() == {"id", "data-personal", "hidden"}


def test_a_reader_learns_that_the_account_is_the_cause(alice: Client, bob: Client) -> None:
    page = bob.get(ROLES).text
    assert page.count("Read-only") == 1
    assert read(page).find("own-rights").text() == "Read-only for your account"
    assert "Read-only" not in alice.get(ROLES).text


def test_short_reasons_have_three_words_and_belong_to_known_codes() -> None:
    assert max(len(str(words).split()) for words in SHORT_REASONS.values()) == MAX_WORDS
    assert not [code for code in SHORT_REASONS if code not in CATALOGUE]
    assert short_reason("other", "Not online.") == "Not online"
    assert short_reason("other", "Other roles must start first.") == ""
    assert short_reason("no-checkpoints", "The virtual machine has no checkpoints.") == "No checkpoints"
