"""No action on a healthy cluster opens an incident or sends an alert within an hour, unless it breaks something."""

import re
from contextlib import nullcontext

import pytest
from django.test import Client

from clusters.domain.actions.definition import Group
from clusters.domain.actions.registry import ACTIONS
from clusters.domain.operations import Status
from clusters.domain.values.role_statuses import CRITICAL, WARNING
from tests.backends.windows.pages.visible import visible_lines
from tests.clusters.incidents.operated_clusters import OperatedSimulator, operated_windows
from tests.winlab.control import Control

pytestmark = [pytest.mark.slow, pytest.mark.django_db]

CLUSTER = """\
cluster name=LAB profile=2022 nodes=3 memory=64g witness=share AutoBalancerMode=0
csv vol1 on=N1
csv vol2 on=N2
csv empty on=N2
disk data1 data2 data3
unclustered-disk new1
role files on=N2 type=file-server disk=data1
vm web on=N2 csv=vol1 memory=2g
vm low on=N2 csv=vol2 memory=1g priority=low
vm off on=N1 csv=vol1 memory=1g state=off"""
WITH_POOL = CLUSTER.replace("\ncsv vol1", "\npool S2D\ncsv vol1")
WITH_REPLICAS = f"""{CLUSTER}
broker BRK on=N3
vm copy on=N2 csv=vol1 memory=1g state=off
replicate copy mode=replica server=DR-BRK
replicate web server=DR-BRK"""
SETUPS = {"pool": WITH_POOL, "replicas": WITH_REPLICAS}
"""By story. The others have CLUSTER."""

ON_BOTH = {
    "pauses": "pause N2; resume N2; pause-drain N2; resume-fail-back N2; set-vote N3 assigned_vote=0",
    "stop without a drain": "stop-node N2; start-node N2; stop-node N3; start-node-to-join N3",
    "restart without a drain": "restart-node N2",
    "shutdown without a drain": "shut-down-node N2",
    "restart after a drain": "pause-drain N2; restart-node N2; shut-down-node N2",
    "eviction": "pause-drain N2; evict N2",
    "stop of the cluster": "stop-cluster; start-cluster",
    "forced start": "stop-cluster; force-quorum N1, start-node N2, start-node N3",
    "settings": (
        "set-witness type=disk disk=data2; set-balancer balancer_mode=1; set-cluster property=SameSubnetThreshold "
        "value=30; set-migration-networks networks=lan; move-core target=N3"
    ),
    "volumes": (
        "move-disk vol1 target=N3; move-disk-best vol1; redirect-on vol1; redirect-off vol1; maintenance-on vol1; "
        "maintenance-off vol1; take-disk-offline vol1; bring-disk-online vol1; evacuate-volume vol2 volume=empty"
    ),
    "disks": (
        "share-disk data2; unshare-disk data2; assign-disk data2 assigned_role=files; take-disk-offline data3; "
        "bring-disk-online data3; add-disk; remove-disk data3"
    ),
    "pool": "pause-drain N2; start-storage-maintenance N2; end-storage-maintenance N2; resume N2",
    "machine that is off": (
        "shut-down web; clone-machine web clone_name=twin; start-role web; stop-machine web; "
        "create-checkpoint web label=one; start-role web; save web; move-storage web volume=vol2; "
        "move-machine web target=N3; start-role web; turn-off web; set-machine web memory_mb=4096; pause-drain N3"
    ),
    "replicas": "pause-replication web, resume-replication web; start-test-failover copy; stop-test-failover copy",
}
"""Each story is a series of actions on a new cluster. After a semicolon an hour passes, after a comma a minute."""
ON_WINDOWS = {"only on Windows": "create-windows-report; refresh-configuration web"}
ON_SIMULATOR = {
    "names and networks": (
        "add-node server=N4 cpus=8 memory_mb=65536; set-site N4 site=West; rename-cluster cluster_name=NEW; "
        "set-network lan"
    ),
    "role": (
        "move-role files target=N1; move-role-best files; stop-role files; start-role files; "
        "set-priority files priority=3000; set-preferred-owners files preferred_owners=N3; "
        "set-failover files failover_period_h=3; set-anti-affinity files anti_affinity=one; "
        "add-share files share_name=Plans; remove-share files; add-storage files; rename-role files role_name=docs; "
        "remove-role docs"
    ),
    "resources": (
        "create-role new_role=app role_type=generic-service runs=Spooler access_name=app address=10.0.0.77; "
        "add-resource app resource_type=generic-service runs=Fax; take-offline Fax; bring-online Fax; "
        "set-possible-owners Fax possible_owners=N1,N2,N3; set-policies Fax restart_threshold=3; "
        "set-dependencies Fax; remove-resource Fax"
    ),
    "rules": (
        "add-affinity-rule new_name=apart rule_type=different-nodes members=web,off; set-affinity-rule apart; "
        "remove-affinity-rule apart; add-start-set new_name=first members=web; change-start-set first members=low; "
        "remove-start-set first"
    ),
    "power": (
        "save web; delete-saved-state web; start-role web; pause-machine web; resume-machine web; reset-machine web; "
        "restart-machine web; turn-off web; shut-down-forced low"
    ),
    "moves": (
        "live-migrate web target=N1; live-migrate-best web; quick-migrate low target=N1; quick-migrate-best low; "
        "move-machine-best web; move-storage web volume=vol2"
    ),
    "machine": (
        "set-offline-action web action=0; set-monitoring web monitor_heartbeat=off; "
        "create-checkpoint web label=one; rename-checkpoint web label=two; apply-checkpoint web; delete-checkpoint web"
    ),
    "new machines": (
        "create-machine machine=new size_mb=1024; remove-machine off; add-machine; delete-machine off; "
        "remove-machine new; discard-machine machine=new"
    ),
}
NOT_TRIED = {
    "breaks a role": "simulate-failure",
    "only on Pacemaker": (
        "node-maintenance-on node-maintenance-off cluster-maintenance-on cluster-maintenance-off unmanage manage fence "
        "confirm-off clean-up set-failures set-resource-failures set-apart-always"
    ),
    "repairs a failure": "clear-quarantine repair-disk repair-machine reset-monitored resynchronize-replication",
    "have tests of their own below": "cancel-migration start-updating",
    "needs a Windows guest that the console has installed; it only ejects a DVD": "remove-answer-file",
    "sends nothing to the cluster": "configure-machine",
}
"""By reason. Faults are left out as well."""
STORIES = ON_BOTH | ON_SIMULATOR | ON_WINDOWS
CASES = [
    *(("simulator", story) for story in ON_BOTH | ON_SIMULATOR),
    *(("windows", story) for story in ON_BOTH | ON_WINDOWS),
]


def operated(kind, setup, monkeypatch):
    if kind == "windows":
        return operated_windows(setup, monkeypatch)
    return nullcontext(OperatedSimulator(setup, monkeypatch))


def assert_calm(cluster, after):
    cluster.wait_an_hour()
    if "force-quorum" in after:  # which is critical until the other nodes have joined
        assert cluster.alarms()[0] == "quorum LAB: incident-forced-quorum"
    else:
        assert (cluster.alarms(), CRITICAL in cluster.severities) == ([], False), after
    assert cluster.severities[-1] < WARNING, after
    cluster.severities.clear()


def test_every_action_is_tried_or_has_a_reason():
    tried = {line.split()[0] for story in STORIES.values() for line in re.split("[,;] ", story)}
    not_tried = {name for names in NOT_TRIED.values() for name in names.split()}
    assert tried | not_tried == {name for name, action in ACTIONS.items() if action.group is not Group.BREAK}
    assert not tried & not_tried


@pytest.mark.thorough_variants
@pytest.mark.parametrize(("kind", "story"), CASES)
def test_an_action_on_a_healthy_cluster_raises_no_alarm(kind, story, monkeypatch):
    with operated(kind, SETUPS.get(story, CLUSTER), monkeypatch) as cluster:
        for lines in STORIES[story].split("; "):
            for line in lines.split(", "):
                assert cluster.carry_out(line) == {Status.SUCCEEDED}, line
                cluster.wait_a_minute()
            assert_calm(cluster, after=lines)


def test_an_eviction_outside_the_console_is_named_once(monkeypatch):
    with operated_windows(CLUSTER, monkeypatch) as cluster:
        cluster.outside("evict N3\nsettle")
        cluster.wait_a_minute()
        assert cluster.alarms() == []
        cluster.wait_an_hour()
        assert cluster.alarms()[0] == "former-node LAB: former-nodes-have-address"
        client = Client()
        client.force_login(cluster.user)
        lines = visible_lines(client.get("/clusters/lab/").text, "main")
        assert sum("N3 has left the cluster." in line for line in lines) == 1


def test_a_cancelled_live_migration_raises_no_alarm(monkeypatch):
    cluster = OperatedSimulator(CLUSTER.replace("memory=2g", "memory=32g"), monkeypatch)
    cluster.request("live-migrate web target=N1")
    for seconds in (0, 2):
        cluster.observe(seconds)
    assert cluster.carry_out("cancel-migration web") == {Status.SUCCEEDED}
    assert_calm(cluster, after="cancel-migration")


@pytest.mark.thorough
def test_cluster_aware_updating_raises_no_alarm(monkeypatch):
    with operated_windows(CLUSTER, monkeypatch) as cluster:
        Control([cluster.lab]).carry_out("cau add-role")
        cluster.wait_a_minute()
        assert cluster.carry_out("start-updating") == {Status.SUCCEEDED}
        while not cluster.lab.cau.reports:
            cluster.observe(15)
        assert cluster.lab.cau.reports[0].succeeded == 3
        assert_calm(cluster, after="start-updating")
