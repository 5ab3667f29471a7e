"""The situations that a wall must show well, produced by the simulator. `record.py` stores them."""

import json

import pytest
from django.contrib.auth.models import User
from django.db import connection, transaction
from django.test.utils import setup_test_environment

from clustermgr.backends.simulator.machines import samples
from clustermgr.maintenance.domain.patching.run import NodeWork, Run
from clustermgr.maintenance.services import patching
from clusters.domain.commands import Failback, PauseNode, ResumeNode, StartCluster, StopCluster
from clusters.domain.faults import FaultType
from clusters.domain.incidents.conditions.power import PowerStage
from clusters.domain.items import Role
from clusters.domain.states import DrainState, NodeState, RoleState
from clusters.live import updates
from clusters.models import Cluster
from clusters.operations import services
from clusters.presenters.current_state import load_state_once
from clusters.presenters.lists.summary import summarize
from tests.walls.browser.room import Room

AMS, UTR = "AMS-CLUSTER01", "UTR-CLUSTER01"


def node(room, cluster, name):
    return room.clusters[cluster].engine.facts.node(name)


def not_running(room, cluster):
    roles = room.clusters[cluster].engine.facts.all(Role)
    return [role for role in roles if role.persistent_online and role.state is not RoleState.ONLINE]


def cut_power(room, cluster, name):
    room.fail(cluster, FaultType.POWER, name)
    room.wait_until(lambda: node(room, cluster, name).state is NodeState.DOWN, cluster)


def recover(room, cluster):
    room.wait_until(lambda: not not_running(room, cluster), cluster, seconds=3)


def demo(room):
    room.add_demo()
    room.measure()
    room.open()


def planned_work(room):
    demo(room)
    works = tuple(NodeWork(f"UTR-HV0{number}") for number in (1, 2, 3))
    patching.start(room.clusters[UTR].cluster, Run(works, room.now, restarts=True), room.user, "", room.now)
    room.wait_until(lambda: node(room, UTR, "UTR-HV01").state is NodeState.DOWN, UTR, seconds=5)
    room.request(AMS, PauseNode("AMS-HV03"))
    roles = room.clusters[AMS].engine.facts

    def is_halfway():
        return any(30 <= (role.progress or 0) <= 80 for role in roles.roles_on("AMS-HV03"))

    room.wait_until(lambda: node(room, AMS, "AMS-HV03").drain_done >= 3 and is_halfway(), AMS)
    room.record("draining")


def paused(room):
    demo(room)
    room.request(AMS, PauseNode("AMS-HV02"))
    room.wait_until(lambda: node(room, AMS, "AMS-HV02").drain is DrainState.DRAINED, AMS, seconds=20)
    room.wait(1500)
    room.record("paused")
    room.request(AMS, ResumeNode("AMS-HV02", Failback.NONE))
    room.wait(5)
    room.record("resumed")


def failover(room):
    demo(room)
    cut_power(room, AMS, "AMS-HV03")
    room.wait(2)
    room.record("failed")
    room.wait_until(lambda: not room.clusters[AMS].engine.facts.roles_on("AMS-HV03"), AMS)
    room.record("last role")
    recover(room, AMS)
    room.wait(60)
    room.acknowledge("AMS-HV03")
    room.wait(120)
    room.record("recovered")


def crisis(room):
    room.add(AMS, samples.amsterdam)
    room.add("RTD-CLUSTER01", samples.rotterdam)
    room.add(UTR, nodes=2, machines=8, node_names=["UTR-HV01", "UTR-HV02"])
    room.add("ZWO-CLUSTER01", nodes=4, machines=14)
    room.measure([0])
    room.open()
    cut_power(room, AMS, "AMS-HV03")
    recover(room, AMS)
    room.acknowledge("AMS-HV03")
    room.fail(AMS, FaultType.VOLUME, "CSV-TEST-01")
    room.wait(120)
    room.wait(120)
    room.acknowledge("CSV-TEST-01")
    for cluster, name in ((AMS, "AMS-HV04"), ("RTD-CLUSTER01", "RTD-HV02"), (UTR, "UTR-HV02")):
        cut_power(room, cluster, name)
    room.fail(AMS, FaultType.STORAGE_PATH, "AMS-HV05")
    for _ in range(4):
        room.wait(30)
    room.record("crisis")


def many_clusters(room):
    for number in range(100):
        room.add(
            f"{'AMS BER CPH DUB FRA HEL LIS MAD OSL PAR'.split()[number // 10]}-CL{number % 10 + 1:02}",
            nodes=2 + number % 5,
            machines=2,
        )
    room.measure([0])
    room.open()
    room.fail("PAR-CL04", FaultType.WITNESS, "")
    room.clusters["OSL-CL02"].is_unreachable = True
    room.fail("FRA-CL03", FaultType.VOLUME, "CSV01")
    for _ in range(3):
        room.wait(120, "PAR-CL04", "OSL-CL02", "FRA-CL03")
    room.record("trouble")


def large(room):
    room.add("FRA-CLUSTER01", samples.large)
    room.measure([0])
    room.open()
    name = room.clusters["FRA-CLUSTER01"].engine.facts.nodes()[26].id
    for role in room.clusters["FRA-CLUSTER01"].engine.facts.roles_on(name)[:2]:
        resource = room.clusters["FRA-CLUSTER01"].engine.facts.resources_of(role.id)[0]
        room.fail("FRA-CLUSTER01", FaultType.START_FAILS, resource.id)
    cut_power(room, "FRA-CLUSTER01", name)
    room.wait_until(lambda: len(not_running(room, "FRA-CLUSTER01")) == 2, seconds=10)
    room.record("two down")


def no_response(room):
    demo(room)
    room.clusters[UTR].is_unreachable = True
    for _ in range(3):
        room.wait(60)
    room.record("silent")


def long_names(room):
    nodes = [f"hyperv-knooppunt-{number}.datacenter-oost.example.org" for number in range(1, 5)]
    cluster = "Productiecluster <b>Oost</b> & uitwijk, tweede zaal"
    room.add(cluster, lambda began: samples.sized(began, "OOST", "2025", 4, 30, node_names=nodes))
    room.add(AMS, samples.amsterdam)
    room.measure([0])
    room.open()
    room.fail(AMS, FaultType.STORAGE_PATH, "AMS-HV05")
    cut_power(room, cluster, nodes[1])
    room.wait(2)
    room.record("failed")


def power_work(room):
    room.add_demo()
    room.add("RTD-CLUSTER01", nodes=3, machines=9)
    room.measure([0])
    room.open()

    def stage(name):
        power = summarize(load_state_once(Cluster.objects.get(name=name))).power
        return power.stage if power else None

    services.request(room.clusters[AMS].cluster, StopCluster(), room.user, "Power work in hall 2, CHG-20817")
    room.wait(1)
    room.wait(4)
    room.record("stopping")
    room.wait_until(lambda: stage(AMS) is PowerStage.OFF, AMS, seconds=10)
    room.wait(1500)
    room.record("off")
    room.clusters["UTR-CLUSTER01"].engine.submit("outside", StopCluster())
    room.wait_until(lambda: stage("UTR-CLUSTER01") is PowerStage.OFF_FROM_OUTSIDE, seconds=10)
    room.wait(120)
    room.record("outside")
    room.request(AMS, StartCluster())
    room.wait(20)
    room.record("starting")


SITUATIONS = {
    "calm": (demo, {}),
    "planned work": (planned_work, {}),
    "paused": (paused, {"metres": 8}),
    "power work": (power_work, {}),
    "failover": (failover, {}),
    "masked": (failover, {"masked": True}),
    "crisis": (crisis, {}),
    "many clusters": (many_clusters, {}),
    "large": (large, {}),
    "night": (no_response, {"hour": 2}),
    "long names": (long_names, {"language": "nl"}),
}


def record(folder, names):
    setup_test_environment()
    connection.settings_dict["TEST"]["MIGRATE"] = False
    connection.creation.create_test_db(verbosity=0, autoclobber=True, serialize=False)
    for name in names or SITUATIONS:
        produce, settings = SITUATIONS[name]
        with transaction.atomic(), pytest.MonkeyPatch.context() as monkeypatch:
            updates.clear_caches()
            room = Room(User.objects.create_superuser("operator"), monkeypatch, **settings)
            produce(room)
            (folder / f"{name}.json").write_text(json.dumps(room.film))
            transaction.set_rollback(True)
