"""A failback stops no machine: a role whose return would do harm stays. Pacemaker's own scheduler makes the plans."""

import re

import pytest

from clustermgr.backends.pacemaker.backend import Pacemaker
from clusters.domain.commands import Failback, PauseNode, ResumeNode
from clusters.domain.messages import from_parameter
from clusters.domain.operations import Phase
from clusters.presenters.words.sentences import sentence
from tests.backends.pacemaker.acting.test_emptying import ban
from tests.backends.pacemaker.acting.test_harm_checks import APART, Hosts, bars, cib, observed, refused
from tests.backends.pacemaker.pacemaker_programs import needs_pacemaker, pairs
from tests.backends.pacemaker.recordings import RecordedNode

pytestmark = needs_pacemaker

BACK = ResumeNode("3", Failback.IMMEDIATE)
END_STANDBY = ("crm_attribute", "--node=node3", "--name=standby", "--delete")
FOLLOWS = '<rsc_colocation id="follows" rsc="db" with-rsc="web" score="INFINITY" influence="false"/>'
AFTER_DB = '<rsc_order id="after" first="db" then="web"/>'
TOGETHER = (("web", "node1"), ("db", "node1"))


def drained(roles, constraints="", **more):
    """Return a cluster in which these roles were drained from node3."""
    attributes = pairs("paused", {"standby": "on", "console-drained": roles})
    return cib(constraints, nodes={"node3": f'<instance_attributes id="p">{attributes}</instance_attributes>'}, **more)


def db_cannot_migrate(text):
    return re.sub(r'(id="db-meta-0" name="allow-migrate" value=)"true"', r'\1"false"', text)


def with_room_for_one(text):
    """Return the cluster with nodes that each have the capacity for one machine."""
    owners = r'<(?:node id="(\d)" uname="\w+"|primitive id="(web|db)" [^>]*)>'
    return re.sub(owners, lambda tag: tag[0] + utilization(f"use-{tag[1] or tag[2]}"), text)


def utilization(identity):
    return f'<utilization id="{identity}">{pairs(identity, {"cpu": 1})}</utilization>'


def returning(cluster):
    """Return the roles of each change that writes failbacks."""
    written = (argv[-1] for node in cluster.nodes for argv in node.changes() if "-to-back-" in argv[-1])
    return [re.findall(r'<rsc_location [^>]*rsc="(\w+)"', text) for text in written]


async def result(cluster, running):
    """Return the task after the node was resumed."""
    assert END_STANDBY in [argv for node in cluster.nodes for argv in node.changes()]
    cluster.becomes(cib(running=running))
    return (await cluster.backend.observe("")).tasks["k"]


def reasons(task):
    """Return the code of the reason, by role that stays."""
    staying = (dict(message.params) for message in from_parameter(dict(task.message.params)["why"]))
    return {params["role"]: from_parameter(params["why"])[0].code for params in staying}


HARMFUL = {
    "a follower has no node": (drained("web", FOLLOWS + bars("db", "node3"), running=TOGETHER), "would-stop-machines"),
    "a follower cannot migrate": (
        db_cannot_migrate(drained("web", FOLLOWS, running=TOGETHER)), "would-restart-machines",
    ),
    "the machine itself restarts": (
        db_cannot_migrate(drained("web", FOLLOWS + AFTER_DB, running=TOGETHER)), "would-be-restarted",
    ),
}  # fmt: skip


@pytest.mark.thorough_variants
@pytest.mark.parametrize(("text", "code"), HARMFUL.values(), ids=HARMFUL)
async def test_a_role_stays_if_its_return_would_do_harm(tmp_path, text, code):
    cluster = await observed(text, tmp_path, Hosts({"node1": {"web", "db"}}))
    await cluster.backend.submit("k", BACK)
    assert returning(cluster) == []
    task = await result(cluster, TOGETHER)
    assert (task.phase, reasons(task)) == (Phase.FAILED, {"web": code})


async def test_a_role_that_was_taken_offline_meanwhile_does_not_fail_the_resume(tmp_path):
    cluster = await observed(drained("web"), tmp_path)
    cluster.becomes(drained("web", web={"target_role": "Stopped"}))
    await cluster.backend.submit("k", BACK)
    cluster.becomes(cib(web={"target_role": "Stopped"}))
    assert (await cluster.backend.observe("")).tasks["k"].phase is Phase.SUCCEEDED


CROWDED = {
    "anti-affinity": drained("web db", APART),
    "capacity": with_room_for_one(drained("web db", options={"placement-strategy": "utilization"})),
}


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize("text", CROWDED.values(), ids=CROWDED)
async def test_the_other_roles_return(tmp_path, text):
    cluster = await observed(text, tmp_path)
    await cluster.backend.submit("k", BACK)
    assert returning(cluster) == [["web"]]
    task = await result(cluster, [("web", "node3"), ("db", "node2")])
    assert (task.phase, list(reasons(task))) == (Phase.FAILED, ["db"])
    assert sentence(task.message).startswith("node3 is resumed, but not all roles returned. The failback of db was")
    assert "paused" not in sentence(task.message)


@pytest.mark.slow
async def test_harmless_failbacks_are_written_in_one_change(tmp_path):
    cluster = await observed(drained("web db"), tmp_path)
    await cluster.backend.submit("k", BACK)
    assert returning(cluster) == [["web", "db"]]
    task = await result(cluster, [("web", "node3"), ("db", "node3")])
    assert (task.phase, task.message.code) == (Phase.SUCCEEDED, "")


@pytest.mark.slow
async def test_the_result_names_a_machine_that_cannot_be_live_migrated(tmp_path):
    cluster = await observed(db_cannot_migrate(drained("web db")), tmp_path)
    await cluster.backend.submit("k", BACK)
    task = await result(cluster, [("web", "node3"), ("db", "node2")])
    assert (task.phase, reasons(task)) == (Phase.SUCCEEDED, {"db": "migration-not-allowed"})


async def test_without_a_plan_no_role_returns_where_roles_can_displace_each_other(tmp_path):
    cluster = await observed(drained("web", APART), tmp_path)
    cluster.nodes = [RecordedNode(node.node, node.answers) for node in cluster.nodes]
    cluster.backend = Pacemaker(cluster.nodes)
    await cluster.backend.observe("")
    await cluster.backend.submit("k", BACK)
    assert returning(cluster) == []
    assert reasons(await result(cluster, TOGETHER)) == {"web": "failback-not-checked"}


@pytest.mark.slow
async def test_a_resume_that_would_leave_a_follower_without_a_node_is_refused(tmp_path):
    prefers = '<rsc_location id="prefers" rsc="web" node="node3" score="INFINITY"/>'
    text = drained("web", FOLLOWS + prefers + bars("db", "node3"), running=TOGETHER)
    cluster = await observed(text, tmp_path, Hosts({"node1": {"web", "db"}}))
    assert await refused(cluster, ResumeNode("3", Failback.NONE)) == ("would-stop-machines", "db")


@pytest.mark.slow
async def test_cancelling_a_drain_does_not_restart_a_machine_that_has_left(tmp_path):
    prefers = '<rsc_location id="prefers" rsc="db" node="node1" score="500"/>'
    cluster = await observed(db_cannot_migrate(cib(prefers, bans=[ban()])), tmp_path)
    await cluster.backend.submit("k", PauseNode("1"))
    cluster.backend._queue.forget_sent("k")
    for node in cluster.nodes:
        node.calls.clear()
    await cluster.backend.cancel("k")
    assert not [argv for node in cluster.nodes for argv in node.changes()]
    task = (await cluster.backend.observe("")).tasks["k"]
    assert (task.phase, task.message.code) == (Phase.FAILED, "drain-ended-node-paused")
    assert "This would restart db" in sentence(task.message)
