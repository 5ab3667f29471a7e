"""The demo of the first start: its past day, its planned work, and the tour on it."""

from collections import Counter
from datetime import UTC, date, datetime, time, timedelta

import pytest
from django.contrib.auth.models import User
from django.core.management import call_command
from django.utils import timezone

from clustermgr.backends.simulator.engine import checkpoint
from clustermgr.backends.simulator.machines import VIRTUAL_MACHINES, samples
from clustermgr.maintenance.models import PatchingRun, PatchingSchedule
from clustermgr.maintenance.presenters.patching.schedule import present_schedule
from clustermgr.maintenance.services import patching, scheduled_runs
from clustermgr.server import first_hour
from clustermgr.server.demo_schedule import repetition_from
from clusters.domain.commands import ClearFault, InjectFault, MoveRole, PauseNode, ResumeNode
from clusters.domain.faults import Fault, FaultType
from clusters.domain.incidents.conditions.problems import find_problems
from clusters.domain.items import Disk
from clusters.domain.operations import Status
from clusters.domain.placement.apart import meetings
from clusters.domain.states import DiskUse
from clusters.ledger import snapshots
from clusters.ledger.simulator_store import CHECKPOINT
from clusters.models import Blob, Cluster, Incident, Operation, Transition
from clusters.operations import services
from clusters.presenters.lists.summary import shown_roles, summarize
from clusters.presenters.pages.first_steps import DRAINED_NODE, FAILING_NODE, MACHINE
from tests.simulation.simulated_site import SimulatedCluster
from vms.domain.commands import LiveMigrate, MoveStorage, SetMachine, SetOfflineAction
from vms.domain.items import OfflineAction, VirtualMachine

HOUR = timedelta(hours=1)
MINUTE = timedelta(minutes=1)


@pytest.fixture
def started_at(transactional_db, settings, tmp_path):
    settings.VAR_DIR = tmp_path
    before = timezone.now()
    call_command("firststart", rehearse=True, full_demo=True)
    return before


@pytest.mark.thorough
def test_the_first_start_has_a_past_day_and_planned_work(started_at, client):
    assert Cluster.objects.count() == 4
    for cluster in Cluster.objects.all():
        assert started_at <= Blob.objects.get(cluster=cluster, name=CHECKPOINT).at <= timezone.now()
        state = snapshots.current(cluster.pk).state
        assert not find_problems(state)
        used = [
            round(disk.space.percent) for disk in state.all(Disk) if disk.use in (DiskUse.SHARED_VOLUME, DiskUse.ROLE)
        ]
        assert len(set(used)) == len(used) > 1
    assert set(Operation.objects.values_list("status", "requested_by_name")) == {(Status.SUCCEEDED, "demo")}
    incident = Incident.objects.get()
    cluster, now = incident.cluster, incident.cluster.demo_loaded_at
    assert (incident.rule, incident.key, (now - incident.began_at) // HOUR) == ("node-down", "AMS-HV04", 6)
    assert 50 * MINUTE < incident.ended_at - incident.began_at < 54 * MINUTE
    assert abs(Transition.objects.filter(kind="node", key="AMS-HV04").earliest("at").at - incident.began_at) < MINUTE
    for action, minutes_ago in (("pause-node", 1080), ("resume-node", 985), ("live-migrate", 25)):
        operation = Operation.objects.filter(action=action).latest("pk")
        for moment in (operation.requested_at, operation.submitted_at, operation.ended_at):
            assert abs(now - moment - minutes_ago * MINUTE) < 5 * MINUTE
    state = snapshots.current(cluster.pk).state
    assert sorted(Counter(role.owner for role in shown_roles(state)).values()) == [10, 10, 10, 10, 10, 11]
    # Moves keep an uptime, and the failure begins it again.
    new = {vm.id for vm in state.all(VirtualMachine) if vm.started_at and vm.started_at > now - 24 * HOUR}
    assert new == {role["id"] for role in incident.roles}
    scheduled_runs.step(PatchingSchedule.objects.get())
    schedule = present_schedule(cluster, state)
    assert (schedule.problems, schedule.excess) == ((), "")
    assert 2 <= (schedule.next_at - now).days <= 9
    client.force_login(User.objects.get())
    assert "0 of 6 tried." in client.get("/").text


@pytest.mark.thorough
def test_the_start_after_an_interrupted_one_has_a_whole_demo(transactional_db, settings, tmp_path, monkeypatch):
    def interrupt(*arguments):
        raise KeyboardInterrupt

    settings.VAR_DIR = tmp_path
    with monkeypatch.context() as patch:
        patch.setattr(first_hour, "simulate", interrupt)
        with pytest.raises(KeyboardInterrupt):
            call_command("firststart")
    assert Cluster.objects.count() == 1
    call_command("firststart")
    assert set(Blob.objects.filter(name=CHECKPOINT).values_list("cluster__slug", flat=True)) == {"amsterdam", "utrecht"}
    assert (Incident.objects.filter(key="AMS-HV04").count(), User.objects.count()) == (1, 1)
    assert not (tmp_path / "unfinished-demo").exists()


def test_the_first_start_keeps_a_demo_that_it_did_not_add(db, settings, tmp_path):
    settings.VAR_DIR = tmp_path
    cluster = services.add_cluster("amsterdam", "AMS", "simulator", {"loaded": "2027-01-01T00:00:00Z"})
    call_command("firststart")
    assert Cluster.objects.get() == cluster


def test_the_first_window_is_some_days_ahead_on_every_day():
    for today in (date(2027, 1, 1) + timedelta(days=days) for days in range(365)):
        first = repetition_from(today).next_day(datetime.combine(today, time(), UTC), UTC)
        assert 3 <= (first - today).days <= 9


def test_the_machines_of_the_tour_may_go_to_any_node():
    state = samples.amsterdam(timezone.now()).state()
    assert not any(meetings(state, {MACHINE: node.id, "WEB-PROD-01": node.id}) for node in state.nodes())


class Tour:
    """Continues the large cluster of the demo, and collects all that its pages would list as wrong."""

    def __init__(self, monkeypatch):
        self.cluster = Cluster.objects.get(slug="amsterdam")
        saved = Blob.objects.get(cluster=self.cluster, name=CHECKPOINT)
        self.engine = checkpoint.restore(bytes(saved.body), VIRTUAL_MACHINES)
        self.site = SimulatedCluster(self.cluster, self.engine, timedelta(), cursor=self.engine.journal.count)
        self.now = timezone.now()
        monkeypatch.setattr(timezone, "now", lambda: self.now)

    def wait(self, seconds):
        self.now += timedelta(seconds=seconds)
        self.site.observe(self.now)
        return {issue.problem.subject.id for issue in summarize(Cluster.objects.get(pk=self.cluster.pk)).issues}

    def step(self, *commands):
        for command in commands:
            services.request(self.cluster, command, User.objects.get())
        return {name for seconds in (1, 10, 30, 60, 300) for name in self.wait(seconds)}


@pytest.mark.thorough
def test_the_tour_and_the_planned_work_raise_no_unannounced_warning(started_at, monkeypatch):
    tour = Tour(monkeypatch)
    assert not tour.step(LiveMigrate(MACHINE, DRAINED_NODE), SetOfflineAction("WEB-PROD-01", OfflineAction.SHUT_DOWN))
    assert not tour.step(MoveRole("WEB-PROD-01", DRAINED_NODE))
    assert tour.step(PauseNode(DRAINED_NODE)) | tour.step(ResumeNode(DRAINED_NODE)) <= {DRAINED_NODE}
    assert tour.step(InjectFault(Fault(FaultType.POWER, FAILING_NODE))) == {FAILING_NODE}
    assert tour.step(ClearFault(FaultType.POWER, FAILING_NODE)) == {FAILING_NODE}
    assert not tour.step(*(LiveMigrate(role["id"], FAILING_NODE) for role in Incident.objects.latest("pk").roles))
    assert not tour.step(MoveStorage("DC-PROD-02", "CSV-PROD-02"))
    assert not tour.step(*(SetMachine(f"VDI-0{number}", (("memory_mb", "9216"),)) for number in range(1, 9)))
    schedule = present_schedule(tour.cluster, tour.engine.state())
    assert (schedule.problems, schedule.excess) == ((), "")
    tour.wait((schedule.next_at - tour.now).total_seconds() + 1)
    scheduled_runs.step(PatchingSchedule.objects.get())
    while (run := PatchingRun.objects.get()).ended_at is None and tour.now < schedule.next_at + 8 * HOUR:
        patching.step(run)
        tour.wait(90)
    assert all(work.was_patched for work in patching.run_of(run).nodes)
    assert set(Operation.objects.values_list("status", flat=True)) == {Status.SUCCEEDED}
    assert sorted(Incident.objects.values_list("rule", "key")) == [
        ("node-down", FAILING_NODE),
        ("node-down", "AMS-HV04"),
    ]
