"""The levels of volumes and drives, on the simulator and through the Windows backend."""

import pytest

from clusters.domain.incidents.conditions import pools
from clusters.domain.items import Role
from tests.clusters.incidents.levels.watch import HOUR, MINUTE, LabWatch
from tests.winlab.disagreeing.distortions import rows_changed

pytestmark = pytest.mark.slow

SHARED = "cluster name=LAB profile=2022 nodes=3 witness=share\ncsv vol1 on=N1 size=100g\nvm web on=N2 memory=10g\n"
POOL = "cluster name=LAB profile=2019 nodes=4 witness=share\npool S2D\ncsv vol1\nvm web on=N1\n"


@pytest.mark.thorough_variants
def test_a_machine_that_is_paused_by_its_storage_is_critical(calm_watch_of):
    watch = calm_watch_of(SHARED)
    watch.run("fail volume vol1", 10 * MINUTE)
    assert [role.status for role in watch.state.all(Role) if role.name == "web"] == ["paused-critical"]
    watch.assert_reported("critical", "volume-failed vol1")
    watch.run("heal", 10 * MINUTE)
    watch.assert_recovered()


@pytest.mark.thorough_variants
def test_a_volume_is_a_warning_at_80_percent_and_critical_at_90(calm_watch_of):
    watch = calm_watch_of(SHARED + "file archive type=disk csv=vol1 size=64g\n")
    watch.run("checkpoint web name=monday", 40 * MINUTE)
    watch.assert_reported("warning", "volume-full vol1")
    watch.run("checkpoint web name=tuesday", 20 * MINUTE)
    watch.assert_reported("critical", "volume-full vol1")
    watch.run("delete-checkpoint web name=monday with-later", 20 * MINUTE)
    watch.assert_recovered()


@pytest.mark.thorough_variants
@pytest.mark.parametrize(
    ("lines", "incident", "healing"),
    [
        ("fail drive N2-D1", "drive-failed N2-D1", "heal"),
        (
            "pause N2 drain\nsettle\nstorage-maintenance N2 on\nsettle\nresume N2",
            "storage-maintenance N2",
            "storage-maintenance N2 off",
        ),
    ],
)
def test_a_failed_drive_and_forgotten_storage_maintenance_are_warnings(calm_watch_of, lines, incident, healing):
    watch = calm_watch_of(POOL)
    watch.run(lines, 5 * MINUTE)
    watch.wait(30 * MINUTE)
    watch.assert_reported("warning", incident)
    watch.run(healing, HOUR)
    watch.assert_recovered()


@pytest.mark.thorough_variants
def test_storage_maintenance_of_a_paused_node_is_part_of_its_plan(calm_watch_of):
    watch = calm_watch_of(POOL)
    watch.run("pause N2 drain\nsettle\nstorage-maintenance N2 on", 2 * HOUR)
    watch.assert_calm("planned")


@pytest.fixture
def windows(db, monkeypatch):
    watch = LabWatch(monkeypatch, "windows", SHARED)
    watch.wait(10 * MINUTE)
    watch.assert_calm()
    return watch


def test_a_node_in_service_without_access_to_a_volume_is_a_warning(windows):
    """The simulator redirects the access of every member that has lost its path."""
    windows.distort(rows_changed("access", lambda _node, row: {"StateInfo": 0} if row["Node"] == "N3" else {}))
    windows.wait(20 * MINUTE)
    windows.assert_reported("warning", "volume-unreachable N3")
    windows.distort()
    windows.wait(5 * MINUTE)
    windows.assert_recovered()


def test_a_machine_that_windows_has_paused_on_a_volume_that_is_online_is_critical(windows):
    """The simulator pauses a machine only together with the failure of its volume."""
    windows.distort(rows_changed("machines", lambda _node, _row: {"EnabledState": 9, "HealthState": 25}))
    windows.wait(10 * MINUTE)
    windows.assert_reported("critical", "role-failed web")
    windows.distort()
    windows.wait(5 * MINUTE)
    windows.assert_recovered()


@pytest.mark.thorough_variants
def test_a_repair_that_never_ends_is_a_warning_after_its_limit(calm_watch_of, monkeypatch):
    monkeypatch.setattr(pools, "REPAIR", 90 * MINUTE)  # simulating a day of repairs takes long
    watch = calm_watch_of(POOL)
    watch.run("fail endless-repair\npause N2")
    watch.run("shut-down-node N2 restart", 5 * MINUTE)
    watch.run("resume N2", HOUR)
    watch.assert_calm()
    watch.wait(HOUR)
    assert (watch.level, watch.alerts) == ("warning", ["volume-unhealthy"])
