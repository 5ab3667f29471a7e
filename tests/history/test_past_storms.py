"""Seeded storms store pages while they run. Afterwards, the page of each moment equals what was shown then."""

import re
from datetime import datetime
from difflib import unified_diff
from random import Random

import pytest

from clusters.domain.times.moments import with_moment
from clusters.ledger import stored_states
from clusters.models import Incident, StoredState
from tests.history.observed_cluster import ObservedCluster, texts
from tests.simulation.random_scenario import RandomScenario, create_scenario
from tests.simulation.storm import create_cluster

pytestmark = pytest.mark.django_db(transaction=True)

LISTS = ("", "roles/", "nodes/?view=list", "nodes/?view=board", "disks/", "networks/", "events/", "operations/")
NOT_COMPARED = (
    "seen",
    "data-over",
    "data-apart",
    "pane-header",
    "until",
    "why-disabled",
    "data-measured",
    "columns",
    "picture",
    "instead-of-readings",
    "leads-to-now",
)
"""The age of the data, the running clock, the heading of the tree, what only earlier moments have, readings, the
picture of a screen, and the menu of columns, which offers readings only in the present."""
PROGRESS = re.compile(r"%|Draining: \d+ of \d+ roles moved\.")
"""The history does not have the progress of operations."""
IN_THE_PRESENT = {"then": "now", "This moment": "Now"}


def addresses(run: ObservedCluster, scenario: RandomScenario, chance: Random) -> list[str]:
    """Return all lists, and the pages of some objects."""
    role, node = chance.choice(scenario.roles), chance.choice(scenario.nodes)
    incidents = [f"incidents/{row.pk}/" for row in Incident.objects.filter(cluster=run.cluster)[:1]]
    objects = [
        f"roles/?sel={role}&tab=summary",
        f"roles/{role}?tab=summary",
        f"roles/{role}?tab=history",
        f"roles/{role}?tab=events",
    ]
    return [*LISTS, *objects, f"nodes/{node}?tab=summary", f"dependencies/{role}", "quorum/", *incidents]


def shown(address: str, html: str) -> list[str]:
    found = texts(html, ("strip", "tree", "main"), NOT_COMPARED)
    found = [re.sub(r"\d+\s?%", "%", text) for text in found if text != "Before and after"]
    if address == "operations/":
        return [text for text in found if not PROGRESS.fullmatch(text)]
    return [IN_THE_PRESENT.get(text, text) for text in found] if address == "quorum/" else found


def was_noticed_later(at: datetime, known: set[int]) -> bool:
    """Return whether an incident had begun that the console did not know yet. The past then shows more."""
    return Incident.objects.filter(began_at__lte=at).exclude(pk__in=known).exists()


def check_storm(seed: int, lines: int, pages: int, monkeypatch: pytest.MonkeyPatch) -> None:
    monkeypatch.setattr(stored_states, "CHANGES_PER_STATE", 25)
    scenario, chance = create_scenario(seed), Random(seed)
    run = ObservedCluster(create_cluster(scenario), monkeypatch)
    stored: list[tuple[datetime, str, list[str]]] = []
    known: dict[datetime, set[int]] = {}
    for _at, line in scenario.plan[:lines]:
        run.request(line)
        for _ in range(2):
            run.advance(chance.choice((1, 3, 10, 40)))
            known[run.at] = set(Incident.objects.values_list("pk", flat=True))
            chosen = chance.sample(addresses(run, scenario, chance), pages)
            stored += [(run.at, address, shown(address, run.page(address))) for address in chosen]
        if chance.random() < 0.7:
            stored_states.store_next(run.cluster.pk)
    run.advance(300)
    assert StoredState.objects.exists()
    chance.shuffle(stored)
    differences = []
    for at, address, then in stored:
        again = shown(address, run.client.get(with_moment(run.path + address, at)).text)
        if again != then and not was_noticed_later(at, known[at]):
            differences.append(f"{address} at {at}: {list(unified_diff(then, again, n=1, lineterm=''))[2:]}")
    assert not differences, "\n".join(sorted(differences))


@pytest.mark.thorough
def test_pages_of_a_short_storm_equal_what_was_shown(monkeypatch: pytest.MonkeyPatch) -> None:
    check_storm(3, 8, 2, monkeypatch)


@pytest.mark.thorough
@pytest.mark.parametrize("seed", range(6))
def test_pages_of_a_storm_equal_what_was_shown(seed: int, monkeypatch: pytest.MonkeyPatch) -> None:
    check_storm(seed, 14, 3, monkeypatch)
