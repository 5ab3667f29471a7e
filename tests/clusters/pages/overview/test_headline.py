"""All pages show the same headline: what is down, and what the cluster can still lose."""

import re
from dataclasses import replace

import pytest
from django.utils import timezone

from clustermgr.backends.simulator.machines import VIRTUAL_MACHINES
from clustermgr.backends.simulator.machines.scenario.verbs import VOCABULARY
from clustermgr.backends.simulator.scenario import runner
from clustermgr.backends.simulator.scenario.language import parse
from clusters.domain.items import Resource
from clusters.domain.states import AccessState, DrainState, NodeState, RoleState
from clusters.domain.values.role_statuses import role_severity
from clusters.domain.verdicts.outage import failure
from clusters.models import Operation, Source
from clusters.presenters.current_state import clear_caches
from tests.clusters.domain.verdicts.small_cluster import WEB, WINDOWS, access, node
from tests.clusters.domain.verdicts.small_cluster import cluster as small_cluster
from tests.rehearsals.pages.test_rehearsals import observe
from tests.simulation.weak_clusters import suffer
from tests.support.responses import text

PAGES = ("/", "/clusters/ams/", "/clusters/ams/roles/", "/handover/")
INFO = replace(WINDOWS, survives=1)
RUNNING = replace(WEB, status="running")
PINNED = Resource("vm", "vm", "web", "virtual-machine", possible_owners=("N1",))


def show(cluster, *items):
    observe(cluster, small_cluster(INFO, RUNNING, *items))


def waiting(name):
    return replace(
        WEB, id=name, name=name, state=RoleState.OFFLINE, status="waiting", severity=role_severity("waiting")
    )


@pytest.mark.slow_variants
@pytest.mark.parametrize("page", PAGES)
def test_a_pinned_machine_is_named_with_its_limit(bob, cluster, page):
    show(cluster, PINNED)
    shown = text(bob.get(page))
    assert "cannot lose a node" in shown.lower()
    assert "Limit: owners" in shown
    assert "If N1 fails: web would stay offline." in shown


@pytest.mark.slow_variants
@pytest.mark.parametrize("page", PAGES)
def test_roles_that_wait_are_down(bob, cluster, page):
    show(cluster, *map(waiting, "ABCDE"))
    assert "A, B, C and 2 more are down." in text(bob.get(page))
    assert "Critical" in text(bob.get(page))


def test_nodes_are_named_if_no_role_is_down_and_nothing_is_claimed_about_unknown_ones(bob, cluster):
    show(cluster)
    assert "Nothing is down" in text(bob.get(PAGES[1]))
    show(cluster, node("N3", state=NodeState.DOWN))
    assert "N3 is down." in text(bob.get(PAGES[1]))
    show(cluster, node("N3", state=NodeState.UNKNOWN))
    assert "is down" not in text(bob.get(PAGES[1]))


def test_properties_warn_before_the_only_other_owner_is_taken_away(alice, cluster):
    show(cluster, replace(PINNED, possible_owners=None))
    address = "/clusters/ams/do/set-possible-owners?kind=resource"
    answer = alice.post(address, {"key": "vm", "possible_owners": "N1"})
    assert "If N1 fails after this change, web would stay offline." in text(answer)
    assert not Operation.objects.exists()


@pytest.mark.slow
def test_a_role_shows_its_restricted_owners_and_a_stopped_drain_offers_to_change_them(alice, cluster):
    show(cluster, PINNED, node("N1", paused=True, drain=DrainState.FAILED))
    assert re.search(r"Possible owners</dt><dd>(<[^>]+>)*N1\b", text(alice.get("/clusters/ams/roles/web")))
    assert (
        "properties/?kind=role&amp;key=web&amp;setting=possible_owners"
        in alice.get("/clusters/ams/nodes/N1").content.decode()
    )


def test_the_board_shows_a_node_without_a_path(bob, cluster):
    show(cluster, access("N2", state=AccessState.BLOCK_REDIRECTED, reason="NoDiskConnectivity"))
    assert "N2 has no path to the storage." in text(bob.get("/clusters/ams/nodes/?view=board"))


def test_an_open_dialog_learns_that_its_node_has_failed(alice, cluster):
    show(cluster)
    address = "/clusters/ams/do/live-migrate?kind=role&key=web"
    asks_again = alice.get(address).context["dialog"].nodes_href
    assert alice.get(asks_again).status_code == 204
    show(cluster, node("N2", state=NodeState.DOWN))
    assert "The node is down." in text(alice.get(asks_again))
    refused = alice.post(address, {"key": "web", "target": "N2"})
    assert refused.context["dialog"].error.startswith("The node is down.")


PROMISES = {
    "capacity/?count=0&memory=8&lost=N1": "Yes, everything keeps running.",
    "do/live-migrate?kind=role&key=web": "Fits",
    "roles/web?tab=where": ">fits<",
}


@pytest.mark.slow_variants
@pytest.mark.parametrize("page", PROMISES)
def test_old_data_promises_nothing(alice, cluster, page):
    show(cluster)
    assert PROMISES[page] in text(alice.get(f"/clusters/ams/{page}"))
    Source.objects.update(failing_since=timezone.now())
    clear_caches()
    shown = text(alice.get(f"/clusters/ams/{page}"))
    assert PROMISES[page] not in shown
    assert "The console has no current data of this cluster." in shown


def test_a_machine_that_the_simulator_cannot_restart_is_named_as_down(bob, cluster):
    lines = "cluster nodes=2 memory=16g witness=share\ncsv data\nvm large on=N1 memory=12g\nvm other on=N2 memory=8g"
    engine = runner.set_up(runner.Progress(VIRTUAL_MACHINES, VOCABULARY), parse(f"{lines}\n----\nok\n").blocks[0].lines)
    observe(cluster, suffer(engine, failure("N1"))[0].state())
    for page in PAGES:
        assert "large is down." in text(bob.get(page))
