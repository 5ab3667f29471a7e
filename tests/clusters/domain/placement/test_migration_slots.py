"""Which migrations must wait for others: F05, D01, D02, and the limit that Pacemaker may have."""

from clusters.domain.items import ClusterInfo, Item, Node, Role
from clusters.domain.messages import NOTHING, say
from clusters.domain.placement.migration_slots import Slots
from clusters.domain.state import State
from clusters.domain.states import RoleState
from clusters.domain.values.traits import Trait

NODES = tuple(Node(name, name) for name in ("n1", "n2", "n3", "n4"))


def slots(*roles: Item, profile: str = "2025", **properties: str) -> Slots:
    traits = (Trait.SIMULATED,) if profile else ()
    info = ClusterInfo("self", "lab", profile=profile, properties=tuple(properties.items()), traits=traits)
    return Slots(State.of([info, *NODES, *roles]))


def moving(name: str, owner: str, target: str, status: str = "live-migrating") -> Role:
    return Role(name, name, state=RoleState.ONLINE, status=status, owner=owner, target=target)


def test_without_migrations_no_move_waits() -> None:
    assert slots().wait_reason("n1", "n2") == NOTHING


def test_a_migration_counts_on_both_of_its_nodes() -> None:
    found = slots(moving("a", "n1", "n2"))
    assert found.wait_reason("n1", "n3") == say("slots-taken", node="n1", used=1, limit=1)
    assert found.wait_reason("n3", "n2") == say("slots-taken", node="n2", used=1, limit=1)
    assert found.wait_reason("n3", "n4") == NOTHING


def test_the_cluster_setting_limits_parallel_migrations() -> None:
    one = slots(moving("a", "n1", "n2"), MaximumParallelMigrations="2")
    two = slots(moving("a", "n1", "n2"), moving("b", "n3", "n2"), MaximumParallelMigrations="2")
    assert one.wait_reason("n4", "n2") == NOTHING
    assert two.wait_reason("n4", "n2") == say("slots-taken", node="n2", used=2, limit=2)


def test_a_queued_migration_does_not_count() -> None:
    assert slots(moving("a", "n1", "n2", status="queued")).wait_reason("n1", "n2") == NOTHING


def test_a_quick_migration_does_not_count() -> None:
    assert slots(moving("a", "n1", "n2", status="quick-migrating")).wait_reason("n1", "n2") == NOTHING


def test_windows_server_2008_r2_refuses_the_second_migration() -> None:
    found = slots(moving("a", "n1", "n2"), profile="2008R2")
    assert found.refuses
    assert found.wait_reason("n3", "n1") == say("migration-limit", node="n1", limit=1, behind="a")


def test_a_pacemaker_cluster_has_a_limit_only_if_configured() -> None:
    assert slots(moving("a", "n1", "n2"), profile="").wait_reason("n1", "n2") == NOTHING
    limited = slots(moving("a", "n1", "n2"), profile="", **{"migration-limit": "1"})
    assert limited.wait_reason("n1", "n2") == say("slots-taken", node="n1", used=1, limit=1)
