"""Patching runs over six nodes. A small simulated cluster carries out what the run requests."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest

from clustermgr.maintenance.domain.patching.requests import RequestResult, requests
from clustermgr.maintenance.domain.patching.run import DECISIONS, NodeWork, Run
from clustermgr.maintenance.domain.patching.stages import PatchingStage
from clustermgr.maintenance.domain.patching.steps import continue_run
from clusters.domain.commands import PatchNode, PauseNode, ResumeNode, ShutDownNode
from clusters.domain.items import ClusterInfo, Node, Role
from clusters.domain.messages import NOTHING, say
from clusters.domain.requests.out_of_service import refusal, run_refusal
from clusters.domain.state import State
from clusters.domain.states import DrainState, NodeState, RoleState, RoleType
from clusters.domain.values.traits import Trait

START = datetime(2026, 12, 12, 20, tzinfo=UTC)
NAMES = tuple(f"N{number}" for number in range(1, 7))
MINUTE = timedelta(minutes=1)


class Site:
    """Six nodes that carry out requests immediately. A restart takes five minutes. The `lost` nodes stay down."""

    def __init__(self, *lost: str, roles: tuple[Role, ...] = (), confirms: bool = False) -> None:
        self.nodes = {name: Node(name, name, memory_mb=64_000) for name in NAMES}
        self.lost, self.roles, self.confirms = lost, roles, confirms
        self.returns_at: dict[str, datetime] = {}
        self.results: dict[str, RequestResult] = {}
        self.now = START
        self.least_up = len(NAMES)
        self.traits, self.profile = ClusterInfo("self", "C").traits, ""

    @property
    def state(self) -> State:
        up = sum(node.state is not NodeState.DOWN for node in self.nodes.values())
        info = ClusterInfo("self", "C", has_quorum=True, votes_present=up, votes_needed=4)
        info = replace(info, traits=self.traits, profile=self.profile)
        return State.of([info, *self.nodes.values(), *self.roles])

    def set(self, name: str, **changes: object) -> None:
        self.nodes[name] = replace(self.nodes[name], **changes)

    def restart(self, name: str) -> None:
        self.set(name, state=NodeState.DOWN)
        if name not in self.lost:
            self.returns_at[name] = self.now + 5 * MINUTE

    def carry_out(self, run: Run) -> None:
        for request in requests(run):
            if request.token in self.results:
                continue
            match request.command:
                case PauseNode(node=name):
                    self.set(name, paused=True, state=NodeState.PAUSED, drain=DrainState.DRAINED)
                case ResumeNode(node=name):
                    self.set(name, paused=False, state=NodeState.UP, drain=DrainState.NONE)
                case ShutDownNode(node=name) | PatchNode(node=name):
                    self.restart(name)
            self.results[request.token] = RequestResult(is_open=False, succeeded=True)

    def pass_minutes(self, run: Run, minutes: int) -> Run:
        """Continue the run each minute until it ends."""
        for _ in range(minutes):
            run = continue_run(run, self.state, self.results, self.now)
            if run.has_ended:
                break
            self.carry_out(run)
            for work in run.nodes:
                if self.confirms and work.stage is PatchingStage.DRAINED:
                    self.restart(work.node)
                    run = DECISIONS["confirm"](run, work.node, self.now)
            self.now += MINUTE
            for name, at in list(self.returns_at.items()):
                if self.now >= at:
                    self.set(name, state=NodeState.PAUSED)
                    del self.returns_at[name]
            self.least_up = min(self.least_up, sum(node.state is NodeState.UP for node in self.nodes.values()))
        return run


def run_of(**settings: object) -> Run:
    return Run(tuple(NodeWork(name) for name in NAMES), START, **settings)  # type: ignore[arg-type]


def stages(run: Run) -> list[str]:
    return [work.stage for work in run.nodes]


@pytest.mark.parametrize("how", ["restarts", "runs_command", ""], ids=["restart", "patch command", "person"])
def test_six_nodes_are_patched_one_after_the_other(how: str) -> None:
    site = Site(confirms=not how)
    run = site.pass_minutes(run_of(**{how: True} if how else {}), 100)
    assert run.has_ended
    assert all(work.was_patched for work in run.nodes)
    assert site.least_up == 5
    ends = [work.reached[-1].at for work in run.nodes]
    begins = [work.reached[0].at for work in run.nodes]
    assert all(begin >= end for begin, end in zip(begins[1:], ends, strict=False))


def test_an_attended_run_asks_about_a_node_that_is_not_back_and_continues_without_it() -> None:
    site = Site("N2")
    run = site.pass_minutes(run_of(restarts=True), 60)
    assert stages(run) == ["done", "failed", "waiting", "waiting", "waiting", "waiting"]
    assert run.nodes[1].needs_person
    assert run.nodes[1].message == say("patching-node-not-returned", node="N2")
    run = site.pass_minutes(DECISIONS["go-on"](run, "N2", site.now), 60)
    assert run.has_ended
    assert stages(run) == ["done", "failed", "done", "done", "done", "done"]


def test_an_unattended_run_pauses_when_a_third_of_the_nodes_have_failed() -> None:
    site = Site("N1", "N3")
    run = site.pass_minutes(run_of(restarts=True, unattended=True), 100)
    assert stages(run) == ["failed", "done", "failed", "waiting", "waiting", "waiting"]
    assert run.paused
    assert run.message == say("patching-too-many-failed", count=2)


@pytest.mark.parametrize("unattended", [True, False])
def test_a_node_that_comes_back_late_returns_to_service(unattended: bool) -> None:
    site = Site("N1")
    run = site.pass_minutes(run_of(restarts=True, unattended=unattended), 20)
    site.set("N1", state=NodeState.PAUSED)
    run = site.pass_minutes(run, 100)
    assert all(work.was_patched for work in run.nodes)


def test_no_node_begins_while_the_run_is_paused_or_before_its_time() -> None:
    site = Site()
    paused = DECISIONS["pause"](run_of(restarts=True), "", START)
    assert set(stages(site.pass_minutes(paused, 5))) == {"waiting"}
    later = replace(run_of(restarts=True), begins_at=site.now + timedelta(hours=1))
    assert set(stages(site.pass_minutes(later, 50))) == {"waiting"}
    assert site.pass_minutes(later, 100).has_ended


def test_a_stopped_run_returns_the_node_in_progress_and_ends() -> None:
    site = Site()
    run = DECISIONS["stop"](site.pass_minutes(run_of(restarts=True), 2), "", site.now)
    run = site.pass_minutes(run, 20)
    assert run.has_ended
    assert stages(run) == ["done", *["waiting"] * 5]


@pytest.mark.parametrize("decision", ["skip", "confirm"])
def test_a_run_that_is_stopped_while_it_waits_for_a_person_ends_with_that_node(decision: str) -> None:
    site = Site()
    run = DECISIONS["stop"](site.pass_minutes(run_of(), 3), "", site.now)
    assert not run.has_ended
    run = site.pass_minutes(DECISIONS[decision](run, "N1", site.now), 10)
    assert run.has_ended
    assert run.nodes[0].was_patched is (decision == "confirm")
    assert site.nodes["N1"].state is NodeState.UP


def test_a_stopped_run_ends_if_a_user_has_resumed_its_drained_node() -> None:
    site = Site()
    run = site.pass_minutes(run_of(), 3)
    site.nodes["N1"] = replace(site.nodes["N1"], paused=False, drain=DrainState.NONE)
    run = continue_run(DECISIONS["stop"](run, "", site.now), site.state, {}, site.now)
    assert (run.has_ended, run.nodes[0].was_patched, list(requests(run))) == (True, False, [])


def test_nobody_has_to_patch_a_node_whose_drain_ends_after_the_run_was_stopped() -> None:
    site = Site()
    run = DECISIONS["stop"](continue_run(run_of(), site.state, {}, site.now), "", site.now)
    run = site.pass_minutes(run, 5)
    assert run.has_ended
    assert PatchingStage.DRAINED not in {step.stage for step in run.nodes[0].reached}
    assert site.nodes["N1"].state is NodeState.UP


@pytest.mark.parametrize("minutes", [1, 2, 3])
def test_every_run_can_be_ended_at_once(minutes: int) -> None:
    site = Site("N1")
    run = DECISIONS["end"](site.pass_minutes(run_of(restarts=True), minutes), "", site.now)
    assert run.has_ended
    assert run.nodes[0].message == say("patching-ended-early", node="N1")
    assert not list(requests(run))


def test_a_node_that_is_confirmed_without_a_restart_has_no_time_of_a_restart() -> None:
    site = Site()
    run = site.pass_minutes(run_of(), 3)
    run = site.pass_minutes(DECISIONS["confirm"](run, "N1", site.now), 6)
    assert run.nodes[0].was_patched
    assert run.nodes[0].restarted_at is None
    site.restart("N2")
    left = site.now
    run = site.pass_minutes(run, 2)
    run = site.pass_minutes(DECISIONS["confirm"](run, "N2", site.now), 10)
    assert run.nodes[1].restarted_at == left


def test_a_skipped_node_is_put_back_and_does_not_count_as_patched() -> None:
    site = Site()
    run = site.pass_minutes(run_of(), 3)
    assert run.nodes[0].stage is PatchingStage.DRAINED
    run = site.pass_minutes(DECISIONS["skip"](run, "N1", site.now), 2)
    assert run.nodes[0].stage is PatchingStage.DONE
    assert not run.nodes[0].was_patched
    assert site.nodes["N1"].state is NodeState.UP


def test_a_node_whose_drain_fails_can_be_tried_again() -> None:
    site = Site()
    run = continue_run(run_of(), site.state, {}, site.now)
    (request,) = requests(run)
    reason = say("no-quorum")
    run = continue_run(run, site.state, {request.token: RequestResult(is_open=False, message=reason)}, site.now)
    assert (run.nodes[0].needs_person, run.nodes[0].message) == (True, reason)
    assert not list(requests(run))
    (again,) = requests(DECISIONS["retry"](run, "N1", site.now))
    assert again.token != request.token


def test_a_node_whose_drain_fails_stays_in_service_if_the_run_continues_without_it() -> None:
    site = Site()
    run = continue_run(run_of(restarts=True), site.state, {}, site.now)
    site.set("N1", paused=True, state=NodeState.PAUSED, drain=DrainState.FAILED)
    site.results[next(requests(run)).token] = RequestResult(is_open=False, message=say("drain-failed"))
    run = continue_run(run, site.state, site.results, site.now)
    run = site.pass_minutes(DECISIONS["go-on"](run, "N1", site.now), 60)
    assert run.has_ended
    assert [work.was_patched for work in run.nodes] == [False, True, True, True, True, True]
    assert not site.nodes["N1"].paused


def test_an_unattended_run_returns_nodes_whose_drain_fails_and_pauses_after_a_third() -> None:
    site, run = Site(), run_of(restarts=True, unattended=True)
    for _ in range(20):
        run = continue_run(run, site.state, site.results, site.now)
        for request in requests(run):
            if isinstance(request.command, PauseNode):
                site.set(request.node, paused=True, state=NodeState.PAUSED, drain=DrainState.FAILED)
                site.results[request.token] = RequestResult(is_open=False, message=say("drain-failed"))
        site.carry_out(run)
    assert run.paused
    assert stages(run) == ["done", "done", "waiting", "waiting", "waiting", "waiting"]
    assert not any(work.was_patched for work in run.nodes)
    assert not any(node.paused for node in site.nodes.values())


def test_a_node_is_not_drained_if_its_roles_have_no_other_place() -> None:
    large = Role("big", "BIG", RoleType.VIRTUAL_MACHINE, RoleState.ONLINE, "running", owner="N1", memory_mb=60_000)
    others = (replace(large, id=f"big{n}", name=f"BIG{n}", owner=f"N{n}") for n in range(2, 7))
    site = Site(roles=(large, *others))
    assert refusal(site.state, "N1") == say("patching-roles-without-target", node="N1", role="BIG", count=1)
    run = site.pass_minutes(run_of(restarts=True), 3)
    assert set(stages(run)) == {"waiting"}
    assert run.nodes[0].message.code == "patching-roles-without-target"


@pytest.mark.parametrize("unattended", [True, False])
def test_a_run_does_not_wait_for_ever_for_nodes_that_cannot_be_drained(unattended: bool) -> None:
    bound = Role("web", "WEB", RoleType.VIRTUAL_MACHINE, RoleState.ONLINE, "running", owner="N1", memory_mb=90_000)
    site = Site(roles=(bound,))
    run = site.pass_minutes(run_of(restarts=True, unattended=unattended), 60)
    assert run.has_ended is unattended
    assert stages(run) == ["failed" if unattended else "waiting", *["done"] * 5]
    assert run.nodes[0].needs_person is not unattended
    assert run.nodes[0].message == say("patching-roles-without-target", node="N1", role="WEB", count=1)
    if not unattended:  # the reason may disappear without a decision
        site.roles = ()
        assert site.pass_minutes(run, 20).nodes[0].was_patched


def test_a_version_without_a_drain_patches_only_nodes_that_are_empty_and_paused() -> None:
    role = Role("web", "WEB", RoleType.VIRTUAL_MACHINE, RoleState.ONLINE, "running", owner="N2", memory_mb=1000)
    site = Site(roles=(role,))
    site.traits, site.profile = (Trait.SIMULATED,), "2008R2"
    site.set("N1", paused=True, state=NodeState.PAUSED)
    site.set("N2", paused=True, state=NodeState.PAUSED)
    refused = say("patching-without-drain", version="Windows Server 2008 R2")
    assert run_refusal(site.state, ["N1"]) == NOTHING
    assert [run_refusal(site.state, nodes) for nodes in (["N2"], ["N3"], ["N1", "N3"])] == [refused] * 3
    run = replace(run_of(fails_back=False), nodes=(NodeWork("N1"),))
    run = site.pass_minutes(run, 2)
    assert stages(run) == ["drained"]
    assert site.pass_minutes(DECISIONS["confirm"](run, "N1", site.now), 10).nodes[0].was_patched


def test_a_node_is_not_drained_if_the_cluster_would_lose_its_quorum() -> None:
    site = Site()
    for name in ("N2", "N3"):
        site.set(name, state=NodeState.DOWN)
    assert refusal(site.state, "N1").code == "patching-costs-quorum"
    assert refusal(Site().state, "N1") == NOTHING


def test_two_nodes_leave_together_only_if_the_cluster_keeps_its_quorum_without_both() -> None:
    site = Site()
    site.set("N6", state=NodeState.DOWN)
    run = site.pass_minutes(run_of(at_once=2), 5)
    assert stages(run) == ["drained", *["waiting"] * 5]
    assert run.nodes[1].message == say("patching-costs-quorum", node="N2")
    assert stages(Site().pass_minutes(run_of(at_once=2), 5))[:3] == ["drained", "drained", "waiting"]


def test_two_nodes_leave_together_only_if_the_others_can_take_the_roles_of_both() -> None:
    large = Role("r1", "R1", RoleType.VIRTUAL_MACHINE, RoleState.ONLINE, "running", owner="N1", memory_mb=40_000)
    others = (replace(large, id=f"r{n}", name=f"R{n}", owner=f"N{n}") for n in range(2, 6))
    site = Site(roles=(large, *others))
    run = continue_run(run_of(at_once=2), site.state, {}, site.now)
    assert stages(run)[:2] == ["draining", "waiting"]
    assert run.nodes[1].message.code == "patching-roles-without-target"


def test_a_drained_node_is_not_restarted_if_the_cluster_would_lose_its_quorum_by_now() -> None:
    site = Site()
    run = continue_run(run_of(restarts=True), site.state, {}, site.now)
    site.carry_out(run)
    site.set("N5", state=NodeState.DOWN)
    site.set("N6", state=NodeState.DOWN)
    run = site.pass_minutes(run, 30)
    assert (run.nodes[0].stage, run.nodes[0].message.code) == ("draining", "patching-costs-quorum")
    site.set("N6", state=NodeState.UP)
    assert site.pass_minutes(run, 10).nodes[0].was_patched


def test_a_node_that_a_user_has_resumed_is_drained_again_before_its_restart() -> None:
    site = Site()
    run = continue_run(run_of(restarts=True), site.state, {}, site.now)
    site.carry_out(run)
    run = continue_run(run, site.state, site.results, site.now)
    assert run.nodes[0].stage is PatchingStage.RESTARTING
    site.set("N1", paused=False, state=NodeState.UP, drain=DrainState.NONE)
    run = continue_run(run, site.state, site.results, site.now)
    assert [type(request.command) for request in requests(run)] == [PauseNode]


def test_a_failed_restart_waits_for_a_decision() -> None:
    site = Site()
    run = continue_run(run_of(restarts=True), site.state, {}, site.now)
    site.carry_out(run)
    run = continue_run(run, site.state, site.results, site.now)
    (request,) = requests(run)
    results = {**site.results, request.token: RequestResult(is_open=False, message=say("no-quorum"))}
    run = continue_run(run, site.state, results, site.now)
    run = continue_run(run, site.state, results, site.now + 60 * MINUTE)
    assert (run.nodes[0].stage, run.nodes[0].message) == (PatchingStage.RESTARTING, say("no-quorum"))


def test_a_user_who_drains_or_resumes_the_node_does_not_stop_the_run() -> None:
    site = Site()
    run = continue_run(run_of(), site.state, {}, site.now)
    site.set("N1", paused=True, state=NodeState.PAUSED, drain=DrainState.DRAINED)
    run = continue_run(run, site.state, {}, site.now)
    assert run.nodes[0].stage is PatchingStage.DRAINED
    run = DECISIONS["skip"](run, "N1", site.now)
    site.set("N1", paused=False, state=NodeState.UP, drain=DrainState.NONE)
    assert continue_run(run, site.state, {}, site.now).nodes[0].stage is PatchingStage.DONE


def test_a_node_that_fails_before_its_drain_waits_again() -> None:
    site = Site()
    run = continue_run(run_of(), site.state, {}, site.now)
    site.set("N1", state=NodeState.DOWN)
    run = continue_run(run, site.state, {}, site.now)
    assert (run.nodes[0].stage, run.nodes[0].message.code) == (PatchingStage.WAITING, "node-down")


def test_a_failed_resumption_is_requested_once() -> None:
    site = Site()
    run = DECISIONS["skip"](site.pass_minutes(run_of(unattended=True), 3), "N1", site.now)
    run = run.with_node(replace(run.nodes[0], has_left=True))
    (request,) = requests(run)
    results = {**site.results, request.token: RequestResult(is_open=False, message=say("no-quorum"))}
    for _ in range(3):
        run = continue_run(replace(run, paused=True), site.state, results, site.now)
    assert run.nodes[0].stage is PatchingStage.FAILED
    assert run.nodes[0].message == say("no-quorum")


def test_a_run_with_too_many_failures_continues_when_a_user_resumes_it() -> None:
    site = Site("N1", "N3")
    run = site.pass_minutes(run_of(restarts=True, unattended=True), 100)
    run = site.pass_minutes(DECISIONS["resume"](run, "", site.now), 100)
    assert not run.paused
    assert run.nodes[3].message.code == "patching-costs-quorum"  # two of six nodes are down


def test_a_run_does_not_end_while_its_last_node_needs_a_decision() -> None:
    site = Site("N6")
    run = site.pass_minutes(run_of(restarts=True), 100)
    assert run.nodes[5].needs_person
    assert not run.has_ended
    ended = DECISIONS["go-on"](run, "N6", site.now)
    assert ended.has_ended
    assert ended.nodes[5].message == say("patching-node-not-returned", node="N6")


def test_a_node_that_was_removed_for_a_while_is_drained_before_its_restart() -> None:
    site = Site()
    node = site.nodes.pop("N1")
    run = continue_run(run_of(restarts=True), site.state, {}, site.now)
    assert run.nodes[0].message == say("patching-node-removed", node="N1")
    site.nodes["N1"] = node
    run = continue_run(DECISIONS["retry"](run, "N1", site.now), site.state, {}, site.now)
    assert [type(request.command) for request in requests(run)] == [PauseNode]
