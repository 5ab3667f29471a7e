"""Pacemaker mounts a cloned volume after a node has joined, and unmounts it before the node leaves."""

import re
from itertools import pairwise

import pytest

from clustermgr.backends.pacemaker.acting.drains import cancelled_drain_task, resume_task
from clustermgr.backends.pacemaker.acting.maintenance import node_start_task
from clustermgr.backends.pacemaker.acting.stalls import MIN_OBSERVATIONS, MIN_STALL_SECONDS, Stalls
from clustermgr.backends.pacemaker.observing.reuse import inputs_of_state
from clustermgr.backends.pacemaker.state.snapshot import build_state
from clusters.domain.commands import Failback, ResumeNode, StartNode
from clusters.domain.events import narration
from clusters.domain.items import Role
from clusters.domain.log import Level
from clusters.domain.observing.changes import ItemChange
from clusters.domain.operations import RUNNING, SUCCEEDED, Phase
from clusters.domain.state import State
from tests.backends.pacemaker.pacemaker_programs import JOINED, NODES, build_cib, meta, needs_pacemaker, read_view
from tests.backends.pacemaker.reading.test_first_mount import FILE_SYSTEM, PROBED_AT, chosen

pytestmark = needs_pacemaker

PENDING = -1, 193
STEPS = {
    "probing": ("monitor", 7, *PENDING),
    "probed": ("monitor", 7, 0, 7),
    "mounting": ("start", 0, *PENDING),
    "mounted": ("start", 0, 0, 0),
    "mount failed": ("start", 0, 0, 1),
    "unmounting": ("stop", 0, *PENDING),
    "unmounted": ("stop", 0, 0, 0),
    "unmount failed": ("stop", 0, 0, 1),
}
"""The task, the exit code that is expected, the status and the exit code."""
RESUME = ResumeNode("1", Failback.NONE)
BAN = '<rsc_location id="ban" rsc="vol-clone" node="node1" score="-INFINITY"/>'
SHUTDOWN = '<nvpair id="shutdown" name="shutdown" value="1700000000"/>'
STANDBY = '<nvpair id="standby" name="standby" value="on"/>'


def cib(step, constraints="", on_node1="", **settings):
    """Return a cluster whose volume is mounted on node2 and node3, and is at that step on node1."""
    clone = f'<clone id="vol-clone">{meta("vol-clone", **settings)}{FILE_SYSTEM}</clone>'
    text = build_cib(clone, constraints, running=[("vol", node) for node in NODES], transient={"node1": on_node1})
    if step == "joined":
        return re.sub("<lrm_resource .*?</lrm_resource>", "", text, count=1)
    task, expected, status, code = STEPS[step]
    record = (
        f'<lrm_rsc_op id="vol_last_0" operation_key="vol_{task}_0" operation="{task}" interval="0" rc-code="{code}" '
        f'op-status="{status}" call-id="{status or 2}" transition-key="2:1:{expected}:x" crm_feature_set="3.16.1" '
        f'transition-magic="{status}:{code};2:1:{expected}:x" last-rc-change="{PROBED_AT.timestamp():.0f}"/>'
    )
    return re.sub("<lrm_rsc_op .*?/>", record, text, count=1)


def start_task(text, folder):
    return node_start_task(StartNode("1"), read_view(text, folder))


@pytest.mark.parametrize("step", ["joined", "probing", "probed", "mounting"])
def test_the_start_of_a_node_waits_for_its_volume(step, tmp_path):
    assert start_task(cib(step), tmp_path).phase is Phase.RUNNING


@pytest.mark.parametrize(("step", "phase"), [("unmounted", Phase.RUNNING), ("mounted", Phase.SUCCEEDED)])
def test_a_resume_waits_for_the_volume(step, phase, tmp_path):
    assert resume_task("k", RESUME, {}, read_view(cib(step), tmp_path)).phase is phase


def test_a_cancelled_drain_stays_cancelled_if_the_volume_is_never_mounted(tmp_path):
    assert cancelled_drain_task("k", RESUME, {}, read_view(cib("unmounted"), tmp_path)).ending is Phase.CANCELLED


@pytest.mark.parametrize(
    "text",
    [
        pytest.param(cib("mounted"), id="mounted"),
        pytest.param(cib("mount failed"), id="failed"),
        pytest.param(cib("probed", BAN), id="banned"),
        pytest.param(cib("probed", on_node1=STANDBY), id="paused"),
        pytest.param(cib("probed", target_role="Stopped"), id="disabled"),
        pytest.param(cib("probed", is_managed="false"), id="unmanaged"),
        pytest.param(cib("probed", clone_max=2), id="enough instances"),
    ],
)
def test_the_start_of_a_node_ends_if_no_mount_will_follow(text, tmp_path):
    assert start_task(text, tmp_path) == SUCCEEDED


@pytest.mark.parametrize(("step", "result"), [("probed", SUCCEEDED), ("mounting", RUNNING)])
def test_the_start_of_a_node_succeeds_if_pacemaker_stays_idle(step, result, tmp_path):
    task = start_task(cib(step), tmp_path)
    stalls = Stalls(iter(range(0, 1000, int(MIN_STALL_SECONDS))).__next__)
    assert [stalls.with_stall("start", task) for _ in range(MIN_OBSERVATIONS)][-1].phase is result.phase


def state_of(text, folder, seconds=5):
    return build_state(chosen(text, folder, seconds), {}, "", State())


def errors(texts, folder):
    """Return the ids of the errors that are logged while the cluster goes through these steps."""
    states = pairwise(state_of(text, folder) for text in texts)
    changes = [ItemChange(key, old.get(key), item) for old, new in states for key, item in new.items()]
    return {entry.code for entry in narration.entries(changes, PROBED_AT) if entry.level is Level.ERROR}


AWAY = cib("unmounted").replace(JOINED, 'in_ccm="false" crmd="offline" join="down" expected="down"', 1)


def test_a_join_logs_no_error(tmp_path):
    assert not errors([AWAY, *map(cib, ["joined", "probing", "probed", "mounting", "mounted"])], tmp_path)


@pytest.mark.slow_variants
@pytest.mark.parametrize("why", [SHUTDOWN, STANDBY], ids=["stop", "pause"])
def test_an_orderly_unmount_logs_no_error(why, tmp_path):
    steps = [cib(step, on_node1=why) for step in ("mounted", "unmounting", "unmounted")]
    assert not errors([cib("mounted"), *steps, AWAY], tmp_path)


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("texts", "expected"),
    [
        pytest.param([AWAY, cib("probed"), cib("mount failed")], {1205}, id="mount"),
        pytest.param(
            [cib("mounted"), cib("unmount failed", on_node1=SHUTDOWN)], {1069, 1205, 1677, 5142}, id="unmount"
        ),
        pytest.param([cib("mounted"), cib("unmounted")], {1205, 5142}, id="node at work"),
    ],
)
def test_a_failure_of_the_volume_is_logged(texts, expected, tmp_path):
    assert errors(texts, tmp_path) == expected


def test_a_volume_that_does_not_follow_the_node_in_time_is_incomplete(tmp_path):
    early, late = (state_of(cib("probed"), tmp_path, seconds).find(Role, "vol-clone") for seconds in (5, 121))
    assert (early.status, early.information.code) == ("starting", "")
    assert (late.status, late.information.code) == ("partial", "clone-lacks")
    first, last = (inputs_of_state(chosen(cib("probed"), tmp_path, seconds), {}) for seconds in (5, 121))
    assert first != last
