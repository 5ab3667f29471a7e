"""Incidents of real Pacemaker clusters, from recordings."""

from collections.abc import Iterator

import pytest

from clusters.domain.incidents.evaluation import continue_incidents
from clusters.domain.incidents.incident import Identity, Incident
from clusters.domain.incidents.observed_step import ObservedStep
from tests.backends.pacemaker.recordings import state
from tests.fixtures.ledger import after


def follow(*names: str) -> Iterator[list[str]]:
    """Return the open incidents after each of these recordings."""
    incidents: dict[Identity, Incident] = {}
    before = None
    for minute, name in enumerate(names):
        now = state(name)
        step = ObservedStep(before, now, after(60 * minute))
        incidents |= {
            incident.identity: incident
            for incident in continue_incidents(incidents.values(), step, {}, lambda keys: {})
        }
        yield [_text(incident) for incident in incidents.values() if incident.is_open]
        before = now


def _text(incident: Incident) -> str:
    roles = ", ".join(f"{role.name} {role.state}" for role in incident.roles)
    return f"{incident.rule} {incident.name}" + (f": {roles}" if roles else "")


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("name", "incidents"),
    [
        ("healthy", []),
        ("migrating", []),
        ("standby", []),
        ("vm-stopped", []),
        ("node-shutdown-clean", []),
        ("orphan-unmanaged-maintenance", []),
        ("no-coordinator", []),
        ("vm-start-failed-everywhere", ["role-failed vm3: vm3 failed"]),
        ("migration-failed-blocked", ["role-failed vm1"]),  # it runs
        ("host-crashed-fenced", ["quorum lab", "node-down node2"]),
        ("partitioned-minority", ["quorum lab: vm1 unknown, vm2 unknown, vm3 unknown"]),
    ],
)
def test_a_recorded_cluster_has_these_incidents(name: str, incidents: list[str]) -> None:
    assert [*follow(name)] == [incidents]


@pytest.mark.parametrize(
    ("name", "incidents"),
    [
        ("partitioned-unclean-majority", ["quorum lab", "node-to-be-fenced node3: vm3 unknown"]),
        ("host-crashed-fenced", ["quorum lab", "node-down node2: vm2 restarted"]),
        ("node-shutdown-clean", []),
        ("no-coordinator", []),
    ],
)
def test_an_incident_has_the_machines_of_its_node_until_the_node_returns(name: str, incidents: list[str]) -> None:
    assert [*follow("healthy", name, "healthy")] == [[], incidents, []]
