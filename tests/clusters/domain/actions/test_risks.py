"""What happens if an action fails: dialogs warn of it where the cluster reports it."""

from dataclasses import replace

import pytest

from clusters.domain.actions.registry import ACTIONS, consequences, failure_effects
from clusters.domain.actions.risks import MIGRATION, STOP
from clusters.domain.items import Disk, Resource, Role
from clusters.domain.keys import Key
from clusters.domain.messages import Message, say
from clusters.domain.state import State
from clusters.domain.states import DiskUse, RoleState, RoleType
from clusters.domain.values.role_statuses import WARNING
from tests.support.small_cluster import FILES, VM, WEB, cluster

RISKY = replace(WEB, severity=WARNING, failing=(say("fails-restarts-on-node"), STOP, MIGRATION))
OFF = replace(RISKY, state=RoleState.OFFLINE)
FENCED = say("failed-stop-fences", node="HV01", count=2)
STOPPING = (
    "save", "shut-down", "shut-down-forced", "turn-off", "stop-machine", "quick-migrate", "quick-migrate-best",
    "move-machine", "move-machine-best",
)  # fmt: skip


def risks_of(action: str, state: State, kind: str, *ids: str) -> tuple[Message, ...]:
    return failure_effects(ACTIONS[action], state, [Key(kind, identity) for identity in ids])


@pytest.mark.parametrize("action", STOPPING)
def test_an_action_that_stops_a_machine_warns_of_a_failed_stop(action: str) -> None:
    assert risks_of(action, cluster(RISKY), "vm", "web") == (FENCED,)
    assert consequences(ACTIONS[action], cluster(RISKY), [Key("vm", "web")])[-1] == FENCED


def test_only_a_role_with_a_problem_gets_the_warning() -> None:
    healthy = replace(RISKY, severity=0)
    assert risks_of("shut-down", cluster(healthy), "vm", "web") == ()
    has_failed = replace(healthy, failed_nodes=(say("failed-there", node="N2"),))
    assert risks_of("shut-down", cluster(has_failed), "vm", "web") == (FENCED,)


def test_fencing_devices_are_not_counted_among_the_roles_of_the_node() -> None:
    device = replace(FILES, id="fence", type=RoleType.CORE)
    assert risks_of("shut-down", cluster(RISKY, device), "vm", "web") == (FENCED,)


@pytest.mark.parametrize("action", ["live-migrate", "live-migrate-best"])
def test_a_live_migration_warns_of_its_failure(action: str) -> None:
    assert risks_of(action, cluster(RISKY), "vm", "web") == (MIGRATION,)


@pytest.mark.parametrize("action", ["stop-role", "move-role", "move-role-best"])
def test_an_action_on_any_role_warns_of_a_failed_stop(action: str) -> None:
    assert risks_of(action, cluster(replace(FILES, severity=WARNING, failing=(STOP,))), "role", "fs") == (FENCED,)


def test_several_roles_on_one_node_give_one_warning() -> None:
    assert risks_of(
        "stop-role", cluster(RISKY, replace(FILES, severity=WARNING, failing=(STOP,))), "role", "web", "fs"
    ) == (FENCED,)


@pytest.mark.parametrize("action", ["pause-drain", "stop-node"])
def test_a_drain_warns_of_failed_stops_and_migrations(action: str) -> None:
    assert risks_of(action, cluster(RISKY), "node", "N1") == (FENCED, say("failed-migrations-reboot", count=1))


@pytest.mark.parametrize("action", [*STOPPING, "live-migrate"])
@pytest.mark.parametrize("role", [WEB, OFF])
def test_without_a_reported_risk_there_is_no_warning(action: str, role: Role) -> None:
    assert risks_of(action, cluster(role, VM), "vm", "web") == ()


def test_a_resource_has_its_own_risk() -> None:
    risky, safe = (Resource(name, name, "web", failing=rules) for name, rules in (("a", (STOP,)), ("b", ())))
    state = cluster(RISKY, risky, safe)
    assert risks_of("take-offline", state, "resource", "a") == (FENCED,)
    assert risks_of("take-offline", state, "resource", "b") == ()


def test_moving_a_disk_has_the_risk_of_its_role() -> None:
    disk = Disk("d", "d", use=DiskUse.ROLE, role="web", owner="N1")
    assert risks_of("move-disk", cluster(RISKY, disk), "disk", "d") == (FENCED,)


def test_the_warning_for_a_role_on_several_nodes_names_no_node() -> None:
    assert risks_of("stop-role", cluster(replace(RISKY, owner="")), "role", "web") == (STOP,)


def test_removing_a_machine_gives_no_warning_of_a_stop() -> None:
    assert risks_of("remove-machine", cluster(RISKY), "vm", "web") == ()
