"""Pages of an earlier moment: what they refuse, how they keep their moment, and what they say when it has no state."""

import re
from datetime import timedelta
from html import unescape

import pytest
from django.contrib.auth.models import User

from clusters.contract.backend import Unreachable
from clusters.domain.messages import say
from clusters.domain.times.moments import with_moment, write_moment
from clusters.models import Operation
from clusters.presenters.lists import moves
from tests.history.observed_cluster import ObservedCluster, texts
from tests.simulation.random_scenario import create_scenario
from tests.simulation.storm import create_cluster

pytestmark = pytest.mark.django_db(transaction=True)

SCENARIO = create_scenario(3)


@pytest.fixture
def run(monkeypatch: pytest.MonkeyPatch) -> ObservedCluster:
    return ObservedCluster(create_cluster(SCENARIO), monkeypatch)


@pytest.mark.slow
def test_page_keeps_its_moment_and_changes_nothing(run: ObservedCluster) -> None:
    at, node = run.at, SCENARIO.nodes[0]
    run.advance(5)
    run.request(f"pause {node}")
    run.advance(5)
    now = texts(run.page("nodes/?view=list"), ("main", "strip"))
    followed = {name: history._number for name, history in moves._histories.items()}

    html = run.page(f"nodes/?view=list&sel={node}", at)

    assert "Paused" in now
    assert "Paused" not in texts(html, ("rows",))
    assert "LAB on 5 January 2026 at 08:00:00" in texts(html, ("past-band",))
    assert 'id="at"' not in html  # without a position, the page opens no websocket
    assert 'hx-post="/clusters/lab/do/' not in html
    links = re.findall(r'(?<!data-present)\s+href="(/clusters/lab/[^"]*)"', re.sub(r"\s+", " ", html))
    assert len(links) > 10
    assert [link for link in links if not re.search("[?&]at=", unescape(link))] == []
    assert {name: history._number for name, history in moves._histories.items()} == followed
    assert texts(run.page("nodes/?view=list"), ("main", "strip")) == now

    action = f"{run.path}do/resume?kind=node&key={node}"
    from_page = {"HX-Request": "true", "HX-Current-URL": with_moment(f"http://testserver{run.path}nodes/", at)}
    for refused in (run.client.post(with_moment(action, at)), run.client.post(action, headers=from_page)):
        assert refused.status_code == 409
        assert "Nothing can be changed at an earlier moment" in refused.text
    assert Operation.objects.count() == 1
    run.client.force_login(User.objects.create_user("stranger"))
    assert "do not have access" in run.page("roles/", at, status=404)


def test_moments_without_a_state_say_why(run: ObservedCluster) -> None:
    at, role = run.at, SCENARIO.files[0]
    run.advance(5)
    run.request(f"stop {role}")
    run.advance(60)
    run.request(f"remove-role {role}")
    run.advance(60)
    run.advance(60)

    assert "The history begins on 5 January 2026 at 08:00:00" in run.page("", at - timedelta(seconds=1), 404)
    assert "This page cannot show an earlier moment" in run.page("patching/", at, 404)
    assert run.client.get(f"{run.path}?at=yesterday").status_code == 400
    assert run.client.get(with_moment(run.path, at + timedelta(days=1)))["Location"] == run.path
    assert run.client.get(f"{run.path}look-back/")["Location"] == f"{run.path}roles/?at={write_moment(run.at)}"
    assert f"{role} was removed on 5 January 2026" in run.page(f"roles/{role}", run.at, 404)


@pytest.mark.slow
def test_time_without_a_response_is_not_shown_as_healthy(run: ObservedCluster) -> None:
    began = run.at
    run.advance(10)
    run.error = Unreachable(say("not-observed"))
    run.advance(10)
    run.advance(10)
    run.error = None
    run.advance(10)
    run.advance(10)

    strips = [texts(run.page("", began + timedelta(seconds=later)), ("strip",)) for later in (15, 30, 45)]

    assert ["No response since" in strip for strip in strips] == [False, True, False]
