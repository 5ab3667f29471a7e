"""The page of a node that is being drained: progress, and whether the node is safe to reboot."""

import re
from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest
from django.test import Client

from clusters.domain import codec
from clusters.domain.commands import PauseNode
from clusters.domain.items import Disk, Node, Role
from clusters.domain.states import DrainState, RoleState
from clusters.ledger import snapshots
from clusters.models import Cluster, Operation, Transition
from tests.support import sample_cluster

NODE = "/clusters/ams/nodes/ams-hv03"


def text(page: str) -> str:
    """Return the text of a page without its markup."""
    return " ".join(re.sub(r"<[^>]+>", " ", page).split())


def test_a_drain_shows_its_progress_and_that_the_node_is_not_safe_to_reboot(alice: Client) -> None:
    page = alice.get(NODE).content.decode()
    assert "DRAINING 5 / 16" in page
    assert "AMS-HV03 is not safe to reboot." in page


def test_each_remaining_role_shows_its_target_node(alice: Client) -> None:
    steps = alice.get(NODE).content.decode().partition('id="steps"')[2]
    assert "SQL-PROD-02" in steps
    assert "AMS-HV03 → AMS-HV05" in steps


def test_roles_that_cannot_be_moved_are_counted(alice: Client, cluster: Cluster) -> None:
    role = snapshots.current(cluster.pk).state.find(Role, "sql-prod-02")
    assert role is not None
    sample_cluster.store(cluster, instead=(replace(role, status="move-blocked", severity=2),))
    assert "· 1 blocked" in alice.get(NODE).content.decode()


def test_an_empty_node_is_safe_to_reboot(alice: Client, cluster: Cluster) -> None:
    drained = Node("ams-hv03", "AMS-HV03", paused=True, drain=DrainState.DRAINED, drain_done=16, drain_total=16)
    state = snapshots.current(cluster.pk).state
    roles = [item for item in state.all(Role) if "ams-hv03" in (item.owner, item.target)]
    moved = [replace(role, owner="ams-hv01", target="", home="ams-hv03") for role in roles]
    disks = [replace(disk, owner="ams-hv01") for disk in state.all(Disk) if disk.owner == "ams-hv03"]
    sample_cluster.store(cluster, instead=(drained, *moved, *disks))
    page = alice.get(NODE).content.decode()
    assert "SAFE TO REBOOT" in page
    assert "Moved" in page


@pytest.fixture
def drain(cluster: Cluster) -> Operation:
    """The drain of the sample cluster as a requested operation."""
    now = datetime.now(UTC)
    return Operation.objects.create(
        key="op-drain", cluster=cluster, subject_kind="node", subject="ams-hv03", subject_name="AMS-HV03", seq=1,
        action="pause-node", command=codec.encode(PauseNode("ams-hv03")), requested_by_name="alice", requested_at=now,
        status="running", token="drain",
    )  # fmt: skip


def record_changes(drain: Operation, role: str, *changes: tuple[str, str, str, int]) -> None:
    """Record changes of a role, each as field, old value, new value, and seconds after noon."""
    for field, before, after, seconds in changes:
        at = sample_cluster.NOON + timedelta(seconds=seconds)
        Transition.objects.create(
            cluster=drain.cluster, seq=1, at=at, recorded_at=at, kind="role", key=role, what=field,
            before=before, after=after, cause="drain", operation=drain,
        )  # fmt: skip


LIVE = (
    ("status", "running", "queued", 0), ("status", "queued", "live-migrating", 4),
    ("owner", "ams-hv03", "ams-hv01", 17), ("status", "live-migrating", "running", 17),
)  # fmt: skip


def empty_node(cluster: Cluster, role: str = "", **values: object) -> None:
    """Move all roles away from the node. `values` are the current values of the role with this id."""
    node = Node("ams-hv03", "AMS-HV03", paused=True, drain=DrainState.DRAINED, drain_done=16, drain_total=16)
    state = snapshots.current(cluster.pk).state
    roles = [role for role in state.all(Role) if "ams-hv03" in (role.owner, role.target)]
    moved = [replace(role, owner="ams-hv01", target="", status="running", severity=0) for role in roles]
    current = [replace(other, **values) if other.id == role else other for other in moved]
    sample_cluster.store(cluster, instead=(node, *current))


def test_a_finished_drain_counts_the_moves_by_method(alice: Client, cluster: Cluster, drain: Operation) -> None:
    record_changes(drain, "sql-prod-02", *LIVE)
    empty_node(cluster)
    result = text(alice.get(NODE).content.decode().partition("What happened")[2])
    assert "1 × live migration longest: sql-prod-02, 13 s" in result


def test_each_moved_role_shows_its_method(alice: Client, cluster: Cluster, drain: Operation) -> None:
    record_changes(drain, "sql-prod-02", *LIVE)
    empty_node(cluster)
    steps = text(alice.get(NODE).content.decode().partition('id="steps"')[2])
    assert "SQL-PROD-02 Moved AMS-HV03 → AMS-HV01 Live migration, 13 s" in steps


def test_a_role_that_is_off_has_only_changed_its_owner(alice: Client, cluster: Cluster, drain: Operation) -> None:
    record_changes(drain, "dev-03", ("status", "off", "moving", 0), ("owner", "ams-hv03", "ams-hv01", 0))
    off = snapshots.current(cluster.pk).state.find(Role, "dev-03")
    assert off is not None
    sample_cluster.store(cluster, instead=(replace(off, owner="ams-hv01"),))
    steps = text(alice.get(NODE).content.decode().partition('id="steps"')[2])
    assert "DEV-03 Moved AMS-HV03 → AMS-HV01 Owner change" in steps


def test_a_role_that_the_drain_stopped_is_not_shown_as_moved(alice: Client, cluster: Cluster, drain: Operation) -> None:
    record_changes(drain, "sql-prod-02", ("status", "running", "stopping", 0), ("owner", "ams-hv03", "", 2),
         ("status", "stopping", "failed", 2))  # fmt: skip
    empty_node(cluster, "sql-prod-02", owner="", status="failed", severity=4)
    page = text(alice.get(NODE).content.decode())
    assert "1 role stopped sql-prod-02" in page
    assert "SQL-PROD-02 Stopped" in page
    assert "SQL-PROD-02 Moved" not in page


@pytest.mark.slow_variants
@pytest.mark.parametrize(("status", "severity"), [("failed", 4), ("starting", 1)])
def test_later_changes_of_a_role_do_not_change_the_result_of_the_drain(
    alice: Client, cluster: Cluster, drain: Operation, status: str, severity: int
) -> None:
    record_changes(drain, "sql-prod-02", *LIVE)
    empty_node(cluster, "sql-prod-02", state=RoleState.FAILED, status=status, severity=severity)
    page = text(alice.get(NODE).content.decode())
    assert "1 × live migration" in page
    assert "SQL-PROD-02 Moved AMS-HV03 → AMS-HV01 Live migration, 13 s" in page
    assert "still moving to another node" not in page


def test_a_moved_role_that_is_not_online_yet_is_shown(alice: Client, cluster: Cluster, drain: Operation) -> None:
    record_changes(drain, "dc-02", ("owner", "ams-hv03", "ams-hv01", 1))
    role = snapshots.current(cluster.pk).state.find(Role, "dc-02")
    assert role is not None
    sample_cluster.store(cluster, instead=(replace(role, owner="ams-hv01", status="quick-migrating", severity=1),))
    page = text(alice.get(NODE).content.decode())
    assert "1 role is still moving to another node." in page
    assert "DC-02 Quick migrating AMS-HV03 → AMS-HV01" in page


def test_a_migrating_role_shows_its_progress_and_a_waiting_one_none(alice: Client) -> None:
    steps = alice.get(NODE).content.decode().partition('id="steps"')[2]
    assert 'value="37"' in steps
    assert "APP-PROD-04 0 %" not in steps


def test_a_node_in_service_shows_no_drain(alice: Client) -> None:
    assert 'id="drain"' not in alice.get("/clusters/ams/nodes/ams-hv01").content.decode()
