"""The levels of the volumes of a Pacemaker cluster, and of the machines on them."""

import pytest
from django.contrib.auth.models import User

from clusters.domain.commands import StopRole
from clusters.domain.keys import Key
from clusters.domain.log import Cause, Transition
from clusters.models import Operation
from clusters.operations import services
from clusters.presenters.pages.attention import attention_lines
from tests.backends.pacemaker.pacemaker_programs import NODES, needs_pacemaker
from tests.clusters.incidents.levels.pacemaker_watch import FOLDER, machine, volume
from tests.clusters.incidents.levels.watch import DAY, HOUR, MINUTE

pytestmark = [pytest.mark.slow, needs_pacemaker]

MACHINES_NEED_VOLUME = "".join(
    f'<rsc_order id="{name}-after" first="vol1-clone" then="{name}"/>'
    f'<rsc_colocation id="{name}-with" rsc="{name}" with-rsc="vol1-clone" score="INFINITY"/>'
    for name in ("web", "db")
)
PAUSED_BY_IO_ERROR = 3, 5


@pytest.mark.thorough
def test_a_volume_is_a_warning_at_80_percent_and_critical_at_90(pacemaker):
    pacemaker.layout.used_percent = 79
    pacemaker.read(20 * MINUTE)
    pacemaker.assert_calm()
    for percent, level in ((80, "warning"), (90, "critical")):
        pacemaker.layout.used_percent = percent
        pacemaker.read(20 * MINUTE)
        pacemaker.assert_reported(level, "volume-full vol1")
    pacemaker.heal()
    pacemaker.assert_recovered()


@pytest.mark.thorough
def test_a_machine_that_is_paused_by_its_storage_is_critical(pacemaker):
    pacemaker.layout.power["web"] = PAUSED_BY_IO_ERROR
    pacemaker.read(10 * MINUTE)
    pacemaker.assert_reported("critical", "role-failed web")
    pacemaker.heal()
    pacemaker.assert_recovered()


def test_a_volume_that_no_node_can_mount_is_critical(pacemaker):
    layout = pacemaker.layout
    layout.constraints = MACHINES_NEED_VOLUME
    layout.running |= {"vol1": [], "web": [], "db": []}
    layout.starts = {("vol1", node): "failed" for node in NODES}
    pacemaker.read(10 * MINUTE)
    pacemaker.assert_reported("critical", "volume-failed vol1", "role-failed vol1-clone")  # the clone is a role too
    pacemaker.heal()
    pacemaker.assert_recovered()


def take_offline(layout):
    layout.resources["vol1"] = volume("vol1", FOLDER, target_role="Stopped")
    layout.constraints = MACHINES_NEED_VOLUME
    layout.running |= {"vol1": [], "web": [], "db": []}


def take_offline_after_its_machines(layout):
    take_offline(layout)
    layout.resources |= {name: machine(name, target_role="Stopped") for name in ("web", "db")}


def begin_maintenance(layout):
    layout.resources["vol1"] = volume("vol1", FOLDER, maintenance="true")


@pytest.mark.thorough_variants
@pytest.mark.parametrize(
    ("change", "line", "name"),
    [
        (take_offline_after_its_machines, "The volume vol1 is offline", "vol1"),
        (begin_maintenance, "vol1-clone is unmanaged", "vol1-clone"),
    ],
)
def test_a_volume_with_machines_that_is_out_of_service_is_planned_for_half_an_hour(pacemaker, change, line, name):
    change(pacemaker.layout)
    pacemaker.read(25 * MINUTE)
    pacemaker.assert_calm("planned")
    assert pacemaker.lines == [line]
    pacemaker.restart()
    pacemaker.wait(10 * MINUTE)
    pacemaker.assert_reported("warning", f"out-of-service {name}")
    pacemaker.heal()
    pacemaker.assert_recovered()


def test_machines_that_should_run_and_wait_for_an_offline_volume_are_critical_after_half_an_hour(pacemaker):
    take_offline(pacemaker.layout)
    pacemaker.read(25 * MINUTE)
    pacemaker.assert_calm("planned")
    pacemaker.wait(10 * MINUTE)
    pacemaker.assert_reported("critical", "out-of-service vol1", "role-failed db", "role-failed web")
    pacemaker.heal()
    pacemaker.assert_recovered()


def test_a_volume_whose_role_the_console_has_stopped_is_planned_for_a_day(pacemaker):
    operation = services.request(
        pacemaker.cluster, StopRole("vol1-clone"), User.objects.create_superuser("eva"), "fsck"
    )
    now = pacemaker.now
    Operation.objects.filter(pk=operation.pk).update(status="succeeded", submitted_at=now, ended_at=now)
    stop = Transition(now, Key("role", "vol1-clone"), "state", "online", "offline", Cause.USER, operation=operation.key)
    take_offline_after_its_machines(pacemaker.layout)
    pacemaker.read(DAY - HOUR, transitions=[stop])
    pacemaker.assert_calm("planned")
    assert [line.text for line in attention_lines(pacemaker.loaded())] == ["By eva: fsck"]
    pacemaker.wait(2 * HOUR)
    pacemaker.assert_reported("warning", "out-of-service vol1")


def test_an_unused_volume_that_is_offline_is_no_problem(pacemaker):
    pacemaker.layout.resources["empty"] = volume("empty", "/srv/empty", target_role="Stopped")
    pacemaker.layout.running["empty"] = []
    pacemaker.read(2 * DAY)
    pacemaker.assert_calm()


def test_a_node_in_service_that_cannot_mount_a_volume_is_a_warning(pacemaker):
    pacemaker.layout.running["vol1"] = ["node1", "node2"]
    pacemaker.layout.starts = {("vol1", "node3"): "failed"}
    pacemaker.read(10 * MINUTE)
    pacemaker.assert_reported("warning", "volume-unreachable node3")
    pacemaker.wait(HOUR)
    pacemaker.assert_reported("warning", "volume-unreachable node3")
    assert len(pacemaker.lines) == 1
    pacemaker.heal()
    pacemaker.assert_recovered()


def test_a_node_that_a_constraint_keeps_from_a_volume_is_no_problem(pacemaker):
    pacemaker.layout.running["empty"] = ["node1", "node2"]
    pacemaker.layout.constraints = '<rsc_location id="not-there" rsc="empty-clone" node="node3" score="-INFINITY"/>'
    pacemaker.read(DAY)
    pacemaker.assert_calm()


@pytest.mark.thorough
def test_a_node_without_a_volume_that_the_nodes_mount_themselves_is_a_warning(pacemaker):
    del pacemaker.layout.resources["vol1"]
    pacemaker.read(HOUR)
    pacemaker.assert_calm()
    pacemaker.layout.running["vol1"] = ["node1", "node2"]
    pacemaker.read(10 * MINUTE)
    pacemaker.assert_reported("warning", "volume-unreachable node3")
    pacemaker.layout.running["vol1"] = [*NODES]
    pacemaker.read(5 * MINUTE)
    pacemaker.assert_recovered()
