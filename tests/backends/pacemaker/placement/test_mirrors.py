"""DRBD keeps its last good copy: in verdicts, drains, patching runs and incidents."""

from datetime import UTC, datetime, timedelta

import pytest

from clustermgr.backends.pacemaker.acting import drains
from clustermgr.backends.pacemaker.forecasting.harm_checks import HarmChecks
from clustermgr.maintenance.domain.patching.run import NodeWork, Run
from clustermgr.maintenance.domain.patching.stages import PatchingStage
from clustermgr.maintenance.domain.patching.steps import continue_run
from clusters.domain.commands import Failback, PauseNode, ResumeNode, StopNode
from clusters.domain.incidents.conditions.problems import is_healthy
from clusters.domain.items import Node, Role
from clusters.domain.verdicts.can_run import can_run
from clusters.domain.verdicts.loses import loses
from clusters.domain.verdicts.margin import margin
from clusters.domain.verdicts.outage import drain, failure
from tests.backends.pacemaker.pacemaker_programs import (
    NODES,
    build_cib,
    cluster_state,
    dummy,
    meta,
    needs_pacemaker,
    pairs,
    read_view,
    run_program,
)
from tests.support.assessments import Assessments

pytestmark = needs_pacemaker

AT = datetime(2026, 3, 1, tzinfo=UTC)
CONSTRAINTS = (
    '<rsc_location id="only-votes" rsc="mirror" node="node3" score="-INFINITY"/>'
    '<rsc_colocation id="on-primary" rsc="files" with-rsc="mirror" with-rsc-role="Promoted" score="INFINITY"/>'
    '<rsc_colocation id="on-files" rsc="web" with-rsc="files" score="INFINITY"/>'
    '<rsc_location id="usual" rsc="web" node="node1" score="10"/>'
)


def mirrored(folder, second, first=10000, **parameters):
    """Return a cluster whose primary is node1, with these promotion scores."""
    values = f'<instance_attributes id="values">{pairs("value", parameters)}</instance_attributes>'
    drbd = dummy("r0", values, 'class="ocf" provider="linbit" type="drbd"')
    resources = f'<clone id="mirror">{meta("mirror", promotable="true", clone_max=2)}{drbd}</clone>'
    scores = dict(zip(NODES, (first, second), strict=False))
    transient = {node: pairs(node, {"master-r0": score}) for node, score in scores.items() if score}
    cib = build_cib(resources + dummy("files") + dummy("web"), CONSTRAINTS, transient=transient)
    run_program(cib, folder, "crm_simulate", "--live-check", "--simulate", f"--save-output={folder}/started.xml")
    return (folder / "started.xml").read_text()


@pytest.mark.slow_variants
@pytest.mark.parametrize(("score", "more", "of_failure", "of_drain"), [
    (10000, {}, "yes", "yes"),
    (10, {}, "no", "no"),
    (None, {}, "no", "no"),
    (1000, {}, "unknown", "no"),
    (9999, {}, "no", "no"),
    (100, {"first": 100, "adjust_master_score": "0 5 50 100"}, "yes", "yes"),
    (10000, {"adjust_master_score": "many"}, "unknown", "no"),
    (None, {"remove_master_score_if_peer_primary": "true"}, "unknown", "no"),
])  # fmt: skip
def test_the_primary_may_go_only_if_another_copy_is_current(score, more, of_failure, of_drain, tmp_path):
    state = cluster_state(mirrored(tmp_path, score, **more), tmp_path)
    assert (loses(state, failure("1")).answer, loses(state, drain("1")).answer) == (of_failure, of_drain)
    assert margin(state).for_one_node.answer == of_failure


def test_a_node_that_catches_up_may_go_but_is_no_target(tmp_path):
    state = cluster_state(mirrored(tmp_path, 10), tmp_path)
    assert loses(state, drain("2")).is_yes
    assert can_run(state, state.find(Role, "web"), "2").reasons[0].message.code == "mirror-behind"


async def test_each_step_that_stops_the_good_copy_is_refused(tmp_path):
    view = read_view(mirrored(tmp_path, 10), tmp_path)
    checks = HarmChecks({}, lambda: AT)
    reasons = [await checks.command_refusal(command, view, AT) for command in (PauseNode("1"), StopNode("1"))]
    reasons += [await checks.emptied_node_refusal("1", view), await checks.restart_refusal("1", view)]
    assert {reason.code for reason in reasons} == {"mirror-needs-node"}
    assert not await checks.command_refusal(PauseNode("2"), view, AT)


@pytest.mark.slow
def test_a_run_waits_for_the_mirror_and_pauses_after_two_hours(tmp_path):
    behind, current = (cluster_state(mirrored(tmp_path, score), tmp_path) for score in (10, 10000))
    run = Run((NodeWork("1"),), AT, unattended=True)
    for minute in range(120):
        run = continue_run(run, behind, {}, AT + timedelta(minutes=minute))
    assert (run.nodes[0].stage, run.nodes[0].message.code) == (PatchingStage.WAITING, "patching-waits-for-storage")
    later = AT + timedelta(hours=2)
    assert continue_run(run, current, {}, later).nodes[0].stage is PatchingStage.DRAINING
    assert continue_run(run, behind, {}, later).message.code == "patching-mirror-too-long"


def test_a_run_does_not_take_both_copies_at_once(tmp_path):
    state = cluster_state(mirrored(tmp_path, 10000), tmp_path)
    assert "mirror-only-copy" in {
        reason.message.code for reason in loses(state, drain("1"), after=[drain("2")]).reasons
    }


def test_only_a_lasting_state_is_an_incident(tmp_path):
    behind, current = (cluster_state(mirrored(tmp_path, score), tmp_path) for score in (10, 10000))
    problems = Assessments()
    for minute, state in ((0, behind), (10, current), (11, behind), (25, behind)):
        assert not problems.due(state, AT + timedelta(minutes=minute))
    (problem,) = problems.due(behind, AT + timedelta(minutes=26))
    assert (problem.rule, problem.name) == ("mirror-degraded", "node2")
    assert [is_healthy(problem.rule, state.find(Node, "2"), state) for state in (behind, current)] == [False, True]


@pytest.mark.slow_variants
@pytest.mark.parametrize(("score", "returning"), [(10, []), (None, []), (10000, ["web"])])
def test_a_failback_leaves_out_a_role_whose_copy_is_not_current(score, returning, tmp_path):
    run_program(
        mirrored(tmp_path, score), tmp_path, "crm_attribute", "-N", "node2", "-n", "console-drained", "-v", "web"
    )
    view = read_view((tmp_path / "cib.xml").read_text(), tmp_path)
    command = ResumeNode("2", Failback.IMMEDIATE)
    assert [move.role for move in drains.plan_failbacks("key", command, view, AT)] == returning
    reasons = [reason.code for reason in drains.not_migratable(command, view).values()]
    assert reasons == ([] if returning else ["failback-without-copy"])
