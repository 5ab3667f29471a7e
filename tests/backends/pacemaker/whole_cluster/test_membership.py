"""The members of a cluster are not the addresses of its connection."""

import asyncio
import re

import pytest

from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.libvirt.backend import Libvirt
from clustermgr.backends.pacemaker.observing.queries import CIB, COROSYNC_CONF, MONITOR
from clustermgr.backends.pacemaker.whole_cluster import runs, services
from clusters.contract.backend import Refused, Unreachable
from clusters.contract.ssh.transport import Finished
from clusters.domain.commands import StartCluster, StopCluster
from clusters.domain.items import Node
from clusters.domain.messages import say
from clusters.domain.operations import Phase
from clusters.presenters.words.sentences import sentence
from tests.backends.pacemaker.recordings import KEY, NODES, RecordedNode, script, state, text
from tests.backends.pacemaker.whole_cluster.test_shutdown_and_start import result

OURS = text("corosync.conf")
OTHER = Finished(0, OURS.replace("cluster_name: lab", "cluster_name: other"), "")
NO_FILE = Finished(1, "", "cat: /etc/corosync/corosync.conf: No such file or directory\n")
WITHOUT_ITSELF = Finished(0, OURS.replace("node3", "node4"), "")
TWO_STARTS = [f"{node} start {service}" for service in ("corosync", "pacemaker") for node in NODES[:2]]


def answer_with(cluster, node, argv, finished):
    usual = cluster._state.answer
    cluster._state.answer = lambda name, asked: finished if (name, asked) == (node, argv) else usual(name, asked)


def remove_node3(cluster):
    usual = cluster._state.answer

    def answer(node, argv):
        found = usual(node, argv)
        if node == "node3" or argv not in (CIB, MONITOR):
            return found
        elements = r'(?s)<(node|node_state) (?=[^>]*name="node3")[^>]*?(/>|>.*?</\1>)'
        return Finished(found.code, re.sub(elements, "", found.out), found.err)

    cluster._state.answer = answer
    cluster.services.states |= {("node3", service): "inactive" for service in ("pacemaker", "corosync")}


def stop_all(cluster):
    for service in ("pacemaker", "corosync"):
        cluster.services.set_all(service, "inactive")


async def test_a_node_that_has_left_is_no_source_and_is_neither_stopped_nor_started(cluster):
    remove_node3(cluster)
    await cluster.look()
    cluster.silence("node3")
    seen = await cluster.look()
    assert say("former-nodes-have-address", names="node3", count=1) in seen.state.cluster.remarks
    assert [source.name for source in seen.sources if source.error or "node3" in source.name] == []
    cluster.mend()
    assert (await result(cluster, StopCluster())).phase is Phase.SUCCEEDED
    await cluster.restart()
    await cluster.look()
    await cluster.submit(KEY, StartCluster())
    assert cluster.services.calls[-4:] == TWO_STARTS
    assert not [call for call in cluster.services.calls if "node3" in call]


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("configuration", "code"),
    [(OTHER, "node-in-other-cluster"), (NO_FILE, "node-not-configured"), (WITHOUT_ITSELF, "node-not-configured")],
)
async def test_a_server_that_has_left_unseen_is_not_started(cluster, configuration, code):
    stop_all(cluster)
    answer_with(cluster, "node3", COROSYNC_CONF, configuration)
    await cluster.restart()
    assert (await cluster.look()).state.find(Node, "3").information.code == code
    await cluster.submit(KEY, StartCluster())
    assert cluster.services.calls == TWO_STARTS


async def test_the_configuration_is_read_again_just_before_the_start(cluster):
    stop_all(cluster)
    await cluster.look()
    answer_with(cluster, "node3", COROSYNC_CONF, OTHER)
    with pytest.raises(Refused) as refusal:
        await cluster.submit(KEY, StartCluster())
    assert (refusal.value.message.code, cluster.services.calls) == ("node-in-other-cluster", [])


async def test_another_cluster_is_not_believed_while_ours_is_off(cluster):
    answer_with(cluster, "node3", COROSYNC_CONF, OTHER)
    await cluster.restart()
    cluster.silence("node1", "node2")
    with pytest.raises(Unreachable):
        await cluster.look()


async def test_a_cluster_that_was_renamed_is_followed(cluster):
    for node in NODES:
        answer_with(cluster, node, COROSYNC_CONF, OTHER)
    await cluster.restart()
    assert not any(source.error for source in (await cluster.look()).sources)


async def test_a_node_without_an_address_is_named_and_its_memory_is_unknown():
    backend = Libvirt(Pacemaker([RecordedNode(node, script("healthy")) for node in NODES[:2]]))
    seen = (await backend.observe("")).state
    await backend.close()
    assert say("nodes-without-address", names="node3", count=1) in seen.cluster.remarks
    assert (seen.find(Node, "3").memory_mb, seen.find(Node, "3").cpus) == (None, None)


async def test_the_connection_to_a_former_node_is_closed_too():
    async def last_seen():
        return state("healthy")

    nodes = [RecordedNode(node, script("healthy")) for node in (*NODES, "node4")]
    backend = Pacemaker(nodes, last_seen=last_seen)
    await backend.observe("")
    await backend.close()
    assert (tuple(backend.transports), nodes[-1].closed) == (NODES, True)


async def test_a_failed_start_names_the_node_in_a_whole_sentence():
    node = RecordedNode("node3", default=Finished(1, "", "Job for corosync.service failed.\nSee the journal.\n"))
    reason = await services.run_together({"node3": node}, {"node3": services.START_COROSYNC}, "")
    assert "on node3 with exit code 1: Job for corosync.service failed. Run" in sentence(reason)


@pytest.mark.parametrize(("count", "delays"), [(5, [0] * 5), (6, [0, 0.25, 0.5, 0.75, 1, 1.25])])
async def test_more_than_five_nodes_start_corosync_one_after_the_other(monkeypatch, count, delays):
    waited = []

    async def sleep(seconds):
        waited.append(seconds)

    nodes = {f"node{number}": RecordedNode(f"node{number}") for number in range(count)}
    monkeypatch.setattr(asyncio, "sleep", sleep)
    await services.run_together(nodes, dict.fromkeys(nodes, services.START_COROSYNC), "", services.start_gap_s(count))
    assert waited == delays


async def test_a_start_waits_for_the_delay_of_sbd(cluster, monkeypatch):
    stop_all(cluster)
    await cluster.look()
    with monkeypatch.context() as patch:
        patch.setattr(runs, "PATIENCE_SECONDS", 0)
        await cluster.submit(KEY, StartCluster())
    cluster.services.set_all("pacemaker", "inactive")
    cluster.services.set_all("sbd", "activating")
    assert (await cluster.look()).tasks[KEY].phase is Phase.RUNNING
