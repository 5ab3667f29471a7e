"""What speaks against letting Pacemaker manage roles again. The backend's tests compare this with its scheduler."""

from dataclasses import replace

import pytest

from clusters.domain.actions.command_risks import Assessment
from clusters.domain.actions.definition import ActionContext, Risk
from clusters.domain.actions.registry import ACTIONS
from clusters.domain.commands import MaintainCluster, MaintainNode, ManageRole
from clusters.domain.items import Resource
from clusters.domain.messages import say
from clusters.domain.states import NodeState, RoleState, RoleType
from clusters.domain.verdicts.of_commands import verdict_on
from tests.clusters.domain.verdicts.small_cluster import PACEMAKER, WEB, cluster, node

MANAGE, END_ON_N1, END = ManageRole("web", on=True), MaintainNode("N1", on=False), MaintainCluster(on=False)
OFFLINE = replace(WEB, state=RoleState.OFFLINE, owner="")
SERVICE = {"type": RoleType.GENERIC_SERVICE}
OUTSIDE = replace(WEB, status="running-outside", information=say("runs-on-another-host"))
ON_N2_TOO = Resource("web@N2", "web", "web", owner="N2")


def noted(name, code, state=NodeState.DOWN):
    return node(name, state=state, remarks=(say(code, node=name),))


def shutting_down(name):
    return node(name, information=say("node-shutting-down", node=name))


def without_hypervisor(name):
    return noted(name, "hypervisor-down", NodeState.UP)


CASES = {
    "a healthy cluster": ([], END, "yes"),
    "the role's node has stopped": ([noted("N1", "fenced-when-managed")], MANAGE, "no fenced-when-managed"),
    "another role's node has": ([noted("N2", "fenced-when-managed")], MANAGE, "yes"),
    "a node of a clone has": ([noted("N2", "fenced-when-managed"), ON_N2_TOO], MANAGE, "no fenced-when-managed"),
    "the role stays unmanaged": ([noted("N1", "fenced-when-managed")], END, "yes"),
    "unmanaging is harmless": ([noted("N1", "fenced-when-managed")], ManageRole("web", on=False), "yes"),
    "a node's mode": ([noted("N1", "fenced-after-node-maintenance")], END_ON_N1, "no fenced-after-node-maintenance"),
    "a node with only a volume": (
        [noted("N2", "fenced-after-node-maintenance")], MaintainNode("N2", on=False),
        "no fenced-after-node-maintenance",
    ),
    "another node's mode": ([noted("N2", "fenced-after-node-maintenance")], END_ON_N1, "yes"),
    "the cluster's mode": (
        [noted("N2", "fenced-after-cluster-maintenance")], END, "no fenced-after-cluster-maintenance",
    ),
    "its start": ([noted("N2", "fenced-after-cluster-maintenance")], MaintainCluster(on=True), "yes"),
    "the node is shutting down": ([shutting_down("N1")], MANAGE, "unknown node-shutting-down"),
    "another one is": ([shutting_down("N2")], MANAGE, "yes"),
    "the hypervisor is down": ([without_hypervisor("N1")], MANAGE, "unknown hypervisor-down"),
    "a service needs none": ([without_hypervisor("N1"), replace(WEB, **SERVICE)], MANAGE, "yes"),
    "nor does a running machine elsewhere": ([without_hypervisor("N2")], END, "yes"),
    "the machine may be started there": ([without_hypervisor("N2"), OFFLINE], END, "unknown hypervisor-may-be-tried"),
    "a service may": ([without_hypervisor("N2"), replace(OFFLINE, **SERVICE)], END, "yes"),
    "no fencing": ([noted("N2", "left-without-fencing"), OFFLINE], MANAGE, "unknown left-without-fencing"),
    "no fencing, and no start": (
        [noted("N2", "left-without-fencing"), replace(OFFLINE, persistent_online=False)], MANAGE, "yes",
    ),
    "another remark of a node": ([noted("N2", "node-is-remote"), OFFLINE], MANAGE, "yes"),
    "the machine was moved by hand": ([OUTSIDE], MANAGE, "no runs-on-another-host"),
    "a maintenance mode names it": ([OUTSIDE], END, "no about-objects"),
    "a silent node": ([noted("N2", "left-and-silent"), OFFLINE], MANAGE, "unknown left-and-silent"),
    "the cluster does not want it to run": ([replace(OUTSIDE, persistent_online=False)], END, "yes"),
    "it belongs to another node": ([replace(OUTSIDE, owner="N2")], END_ON_N1, "yes"),
    "the role is gone": ([], ManageRole("gone", on=True), "yes"),
}  # fmt: skip


@pytest.mark.parametrize("case", CASES)
def test_a_fact_gives_its_answer(case):
    items, command, expected = CASES[case]
    verdict = verdict_on(cluster(PACEMAKER, *items), [command])
    assert " ".join([verdict.answer, *(one.message.code for one in verdict.reasons or verdict.missing)]) == expected


@pytest.mark.parametrize(
    ("action", "command"), [("manage", MANAGE), ("node-maintenance-off", END_ON_N1), ("cluster-maintenance-off", END)]
)
def test_no_action_hands_back_a_machine_that_would_start_twice(action, command):
    assert ACTIONS[action].check(ActionContext(cluster(PACEMAKER, OUTSIDE)), command.subject)
    assert not ACTIONS[action].check(ActionContext(cluster(PACEMAKER)), command.subject)


def test_a_fencing_raises_the_risk_also_for_a_node_without_roles():
    state = cluster(PACEMAKER, noted("N2", "fenced-after-cluster-maintenance"))
    assessment = Assessment([END], state)
    assert (assessment.risk, assessment.effects[0].code) == (Risk.DESTROYS, "fenced-after-cluster-maintenance")
    assert Assessment([MaintainCluster(on=True)], state).risk is Risk.INTERRUPTS
