"""The effect of one more node failure, which a page adds to a forecast as soon as it is known."""

import re

import pytest
from django.test import Client
from django.utils import timezone

from clusters.domain.forecast import Forecast, RemainingCluster
from clusters.domain.messages import say
from clusters.domain.requests.next_loss import PENDING
from clusters.ledger import snapshots
from clusters.models import Inquiry
from clusters.operations import inquiries

AFTERWARDS = RemainingCluster(7, 4, 3, 2, gone=True)


def forecast(browser: Client, afterwards: RemainingCluster | None = AFTERWARDS) -> str:
    """Request the forecast of a node's loss, store its first part, and return its address."""
    browser.post("/clusters/ams/lost/ams-hv01")
    inquiry = Inquiry.objects.get()
    known = snapshots.current(inquiry.cluster_id)
    inquiries.record_forecast(inquiry, Forecast((PENDING,), afterwards=afterwards), known, timezone.now())
    return f"/clusters/ams/inquiries/{inquiry.key}"


@pytest.mark.parametrize("afterwards", [AFTERWARDS, None], ids=["line", "finding"])
def test_only_its_own_line_is_replaced_when_it_is_known(alice: Client, afterwards: RemainingCluster | None) -> None:
    address = forecast(alice, afterwards)
    shown = alice.get(address).content.decode()
    assert "The cluster continues to run" in shown
    assert "still being calculated" in shown
    line = f"next-loss-{address.rpartition('/')[2]}"
    assert f'hx-get="{address}/next-loss" hx-trigger="every 1s" hx-select="#{line}" hx-target="#{line}"' in shown
    waiting = alice.get(f"{address}/next-loss")
    assert (waiting.status_code, waiting.headers["HX-Reswap"]) == (200, "none")  # status 204 would close a dialog
    inquiries.record_next_loss(Inquiry.objects.get(), say("forecast-next-failure-fits"))
    after = alice.get(f"{address}/next-loss").content.decode()
    (added,) = re.findall(f'<p class="next-loss" id="{line}">.*?</p>', after)
    assert re.search("all (its )?roles (re)?start on other nodes", added)
    assert "hx-get" not in added


def test_a_loss_that_is_known_later_becomes_a_warning(alice: Client) -> None:
    address = forecast(alice)
    slot = f"next-loss-warning-{address.rpartition('/')[2]}"
    assert f'<li id="{slot}" hidden>' in alice.get(address).text
    assert f'hx-select-oob="#{slot}:outerHTML"' in alice.get(address).text
    inquiries.record_next_loss(Inquiry.objects.get(), say("forecast-next-failure", count=2, node="ams-hv05"))
    assert f'<li id="{slot}" class="warn">' in alice.get(f"{address}/next-loss").text


def test_the_page_does_not_wait_for_a_calculation_that_has_stopped(alice: Client) -> None:
    address = forecast(alice)
    Inquiry.objects.update(asked_at=timezone.now() - inquiries.ANSWER_TIMEOUT)
    shown = alice.get(f"{address}/next-loss").content.decode()
    assert "could not be calculated" in shown
    assert "every 1s" not in shown
