"""A role that follows another one keeps it from nodes, but never from its last: compared with the real scheduler."""

import random
import re

import pytest

from clustermgr.backends.pacemaker.state.exclusions import exclusions
from tests.backends.pacemaker.pacemaker_programs import (
    NODES,
    build_cib,
    dummy,
    meta,
    needs_pacemaker,
    read_view,
    run_program,
)
from tests.backends.pacemaker.placement.test_exclusions import attributes, location, together

pytestmark = needs_pacemaker


def cib_of(allowed, ties="ab", disabled="", standby="", running=""):
    """`allowed` has the digits of the nodes of each role. In the tie "ab", a follows b. Running roles are on node1."""
    resources = (dummy(role, meta(role, target_role="Stopped") if role in disabled else "") for role in allowed)
    bans = (location(role, node) for role, digits in allowed.items() for node in NODES if node[-1] not in digits)
    constraints = "".join((*bans, *(together(*tie) for tie in ties.split())))
    nodes = {f"node{digit}": attributes(f"node{digit}", standby="on") for digit in standby}
    return build_cib("".join(resources), constraints, nodes=nodes, running=[(role, "node1") for role in running])


def left(cib, folder):
    """Return the digits of the nodes that the console leaves to each role."""
    view = read_view(cib, folder)
    excluded = {unit.id: exclusions(unit, view) for unit in view.monitor.units}
    return {role: "".join(node[-1] for node in NODES if node not in excluded[role]) for role in excluded}


def placed(cib, folder):
    """Return the digit of the node on which Pacemaker runs each role that it does not stop."""
    plan = run_program(cib, folder, "crm_simulate", "--simulate", "--live-check")
    return dict(re.findall(r"\* (\w)\s.*Started node(\d)", plan.partition("Revised Cluster Status")[2]))


CASES = {
    "no common node": (cib_of({"a": "2", "b": "1"}), {"a": "", "b": "1"}, {"b": "1"}),
    "one common node": (cib_of({"a": "23", "b": "12"}), {"a": "2", "b": "2"}, {"a": "2", "b": "2"}),
    "the common node is paused": (cib_of({"a": "23", "b": "12"}, standby="2"), {"a": "2", "b": "12"}, {"b": "1"}),
    "the follower is turned off": (cib_of({"a": "2", "b": "12"}, disabled="a"), {"a": "2", "b": "2"}, {"b": "2"}),
    "in the middle of a chain": (
        cib_of({"a": "2", "b": "12", "c": "13"}, "ab bc"), {"a": "", "b": "1", "c": "13"}, {"b": "1", "c": "1"}
    ),
    "beside one that runs": (
        cib_of({"a": "13", "b": "12", "c": "2"}, "ab cb", running="ab"),
        {"a": "1", "b": "1", "c": ""}, {"a": "1", "b": "1"},
    ),
}  # fmt: skip


@pytest.mark.thorough_variants
@pytest.mark.parametrize("name", CASES)
def test_a_stopped_follower_leaves_its_leader_a_node(name, tmp_path):
    cib, nodes, placement = CASES[name]
    assert (left(cib, tmp_path), placed(cib, tmp_path)) == (nodes, placement)


def test_the_leader_is_offered_no_node_where_a_running_follower_would_stop(tmp_path):
    cib = cib_of({"a": "1", "b": "12"}, standby="1", running="ab")
    assert placed(cib, tmp_path) == {"b": "2"}
    assert left(cib, tmp_path)["b"] == "1"


@pytest.mark.slow
@pytest.mark.thorough_variants
@pytest.mark.parametrize("seed", range(100))
def test_pacemaker_starts_no_role_on_a_node_that_the_console_excludes(seed, tmp_path):
    chance, roles = random.Random(seed), "abcd"
    allowed = {role: "".join(chance.sample("123", chance.choice([1, 2, 2, 3, 3]))) for role in roles}
    ties = " ".join(role + chance.choice(roles[place + 1 :]) for place, role in enumerate(roles[:-1]))
    cib = cib_of(allowed, ties, chance.choice(["", "", "a", "b"]), chance.choice(["", "", "1"]))
    nodes = left(cib, tmp_path)
    assert not {role: node for role, node in placed(cib, tmp_path).items() if node not in nodes[role]}
