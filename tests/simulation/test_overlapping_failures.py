"""Two things go wrong in each of two clusters, in any order and at any distance. Incidents and wall keep them apart."""

import re
from datetime import timedelta
from random import Random

import pytest
from django.contrib.auth.models import User

from clustermgr.walls.presenters.answer import present_answer
from clustermgr.walls.presenters.settings import WallSettings
from clusters.domain.commands import ClearFault, InjectFault, StartCluster, StartRole, StopCluster
from clusters.domain.faults import Fault, FaultType
from clusters.domain.incidents.incident import NOT_SERVING
from clusters.domain.items import Disk
from clusters.domain.states import DiskUse
from clusters.incidents.acknowledging import acknowledge
from clusters.incidents.records import incident_of
from clusters.models import Cluster, Incident
from clusters.operations import services
from clusters.presenters.current_state import load_state_once
from tests.bulk.office import Office
from tests.clusters.incidents.levels.watch import LabWatch
from tests.simulation.downtime_record import DowntimeRecord

WALL = WallSettings("Wall", "UTC", 1.0, shows_accounts=True)
PAIRS = (
    ("node", "volume"),
    ("node", "volume"),
    ("node", "node"),
    ("volume", "volume"),
    ("isolation", "volume"),
    ("isolation", "node"),
    ("node", "warning"),
    ("volume", "warning"),
    ("shutdown", "warning"),
    ("shutdown", "node"),
    ("warning", "warning"),
)
DISTANCES = (0, 2, 5, 15, 25, 45, 90, 300)
TOLERANCE = timedelta(seconds=1)
READING_TIME = timedelta(seconds=3)


class Storm(Office):
    """`attention` is the chance that the console observes in a second in which something has changed."""

    def __init__(self, monkeypatch, seed, profiles=("2008R2", "2012R2", "2025", "2025"), attention=0.3):
        super().__init__(monkeypatch)
        self.chance, self.story, self.records = Random(seed), [f"seed {seed}"], {}
        self.shut_down, self.attention = set(), attention
        for name in ("AMS", "UTR"):
            profile = self.chance.choice(profiles)
            self.records[name] = DowntimeRecord(self.add(name, nodes=4, machines=6, profile=profile).engine)
            self.story.append(f"{name} is {profile}")

    def begin(self, name, kind):
        engine = self.clusters[name].engine
        if kind == "shutdown":
            self.shut_down.add(name)
            self.records[name].planned_from = self.now
            self.request(name, StopCluster())
            return
        nodes = [node.id for node in engine.facts.nodes()]
        volumes = [disk.id for disk in engine.facts.all(Disk) if disk.use is not DiskUse.WITNESS]
        shared = [disk.id for disk in engine.facts.all(Disk) if disk.use is DiskUse.SHARED_VOLUME]
        lost_paths = [Fault(FaultType.STORAGE_PATH, f"{volume}@{nodes[0]}") for volume in shared[:1]]
        faults = {
            "node": [Fault(FaultType.POWER, node) for node in nodes],
            "isolation": [Fault(FaultType.ISOLATE, node) for node in nodes],
            "volume": [Fault(FaultType.VOLUME, volume) for volume in volumes],
            "warning": [Fault(FaultType.WITNESS), *lost_paths],
        }
        self.fail(name, self.chance.choice(faults[kind][:2]))  # few targets, so that failures often share machines

    def fail(self, name, fault):
        self.submit(name, InjectFault(fault), fault.target)

    def request(self, name, command):
        self.story.append(f"{self.now:%T} {name} {command}")
        services.request(self.clusters[name].cluster, command, self.user)
        self.clusters[name].observe(self.now)

    def submit(self, name, command, cause=""):
        self.story.append(f"{self.now:%T} {name} {command}")
        self.clusters[name].engine.submit(f"storm-{len(self.story)}", command)
        self.records[name].look(cause)

    def wait(self, seconds):
        """Observe each cluster soon after it has changed, and read the wall."""
        for second in range(1, seconds + 1):
            self.now += timedelta(seconds=1)
            for one in self.clusters.values():
                one.engine.run_until((self.now - one.engine.origin) // timedelta(milliseconds=1))
            has_changed = any(one.engine.journal.count > one.cursor for one in self.clusters.values())
            if second == seconds or (has_changed and self.chance.random() < self.attention):
                self.observe(0)
                self.acknowledge_one()
                self.check_wall()

    def acknowledge_one(self):
        """Each incident has a person of its own."""
        rows = list(Incident.objects.filter(ended_at=None, acknowledged_at=None))
        if rows and self.chance.random() < 0.15:
            row = self.chance.choice(rows)
            acknowledge(row, User.objects.get_or_create(username=f"for-{row.pk}", is_superuser=True)[0], "", self.now)

    def check_wall(self):
        answer = present_answer([load_state_once(cluster) for cluster in Cluster.objects.order_by("pk")], WALL)
        seen = "\n".join((*self.story, f"{self.now:%T} {answer}"))
        person = next((fact.value for fact in answer.facts if fact.label == "Who is on it"), None)
        if re.match(r"\d+ clusters? ", answer.headline):
            assert (answer.why[:3] in self.shut_down, answer.look, person) == (True, "work", None), seen
        if answer.headline in ("No role is down", "Nothing is down"):
            assert all(one.engine.facts.cluster.has_quorum for one in self.clusters.values()), seen
        if answer.cause is None:
            assert (person, answer.roles_down) == (None, 0), seen
            return
        row = Incident.objects.get(pk=answer.cause)
        assert person == (f"for-{row.pk}" if row.acknowledged_at else "Nobody"), seen
        if row.rule not in ("volume-redirected", "witness"):  # which are named after a node, and the cluster
            assert row.name in answer.why, seen
        if re.fullmatch(r"\d+ nodes? down", answer.headline):
            assert (row.rule, row.cause_ended_at) == ("node-down", None), seen
        own = [role for role in incident_of(row).workloads if role.state in NOT_SERVING]
        if answer.roles_down and row.rule != "quorum":
            share = re.search(r"explains (\d+) of them", answer.why)
            assert len(own) == (int(share[1]) if share else answer.roles_down), seen
            assert set(re.findall(r"VM-\d+", answer.why)) <= {role.name for role in own}, seen

    def repair(self):
        """End the faults, start what has not started by itself, and compare the downtimes."""
        for name in self.clusters:
            self.submit(name, ClearFault())
        self.wait(300)
        for name, record in self.records.items():
            if name in self.shut_down:
                self.request(name, StartCluster())
                self.wait(300)
            for machine in sorted(record.down):
                self.submit(name, StartRole(machine))
        self.wait(120)
        for name, record in self.records.items():
            assert not record.down, self.story
            record.check(self.clusters[name].cluster, TOLERANCE, self.story)


@pytest.mark.slow
def test_a_volume_fails_just_after_a_node_while_the_other_cluster_is_shut_down(db, monkeypatch):
    site = Storm(monkeypatch, seed=0, profiles=("2025",), attention=0.05)
    site.fail("AMS", Fault(FaultType.WITNESS))
    site.begin("UTR", "shutdown")
    site.wait(60)
    site.fail("AMS", Fault(FaultType.POWER, "AMS-HV02"))
    site.wait(15)
    site.fail("AMS", Fault(FaultType.VOLUME, "CSV02"))
    site.observe(1)
    site.wait(60)
    site.repair()


@pytest.mark.thorough
@pytest.mark.parametrize("seed", range(60))
def test_two_failures_at_once_stay_apart(db, monkeypatch, seed):
    site = Storm(monkeypatch, seed)
    events = [(name, kind) for name in site.clusters for kind in site.chance.choice(PAIRS)]
    site.chance.shuffle(events)
    site.wait(60)
    for name, kind in events:
        site.begin(name, kind)
        site.wait(site.chance.choice(DISTANCES))
    site.wait(site.chance.choice((30, 400)))
    site.repair()


MISSED_HEARTBEATS = {"2012R2": timedelta(seconds=10), "2025": timedelta(seconds=20)}
"""By version: how long after its last heartbeat Windows reports the failure of a node."""
WINDOWS = """\
cluster name=LAB profile={profile} nodes=4 witness=share
csv vol1 on=N1
csv vol2 on=N2
vm web on=N1 csv=vol1
vm app on=N2 csv=vol1
vm test on=N2 csv=vol2
vm build on=N3 csv=vol2"""


@pytest.mark.thorough
@pytest.mark.parametrize("seed", range(20))
def test_the_windows_backend_reads_each_downtime(db, monkeypatch, seed):
    chance = Random(seed)
    story = [chance.choice(list(MISSED_HEARTBEATS))]
    watch = LabWatch(monkeypatch, "windows", WINDOWS.format(profile=story[0]))
    record = DowntimeRecord(watch.lab.engine)

    def run(line, seconds, cause=""):
        story.append(f"{watch.lab.engine.moment():%T} {line}")
        watch.lab.run(line)
        record.look(cause)
        watch.wait(timedelta(seconds=seconds))

    run("run 1s", 60)
    for fault in chance.sample(("power N1", "power N2", "power N3", "volume vol1", "volume vol2"), 2):
        run(f"fail {fault}", chance.choice(DISTANCES), fault.split()[1])
    run("run 1s", chance.choice((30, 400)))
    run("heal", 300)
    for machine in sorted(record.down):
        run(f"start {machine}", 60)
    assert not record.down, story
    record.check(watch.cluster, READING_TIME, story, MISSED_HEARTBEATS[story[0]])
