"""No drive stays in storage maintenance mode, or a person is told."""

from dataclasses import replace

import pytest

from clustermgr.maintenance.domain.patching.run import RESTORED, hold
from clustermgr.maintenance.domain.patching.steps import continue_unseen
from clusters.domain.messages import say
from tests.maintenance.pools.patched_pool import NODES, VERSIONS, PatchedPool, in_mode, procedure

pytestmark = pytest.mark.slow_variants

STEPS = [(version, command) for version in VERSIONS for command in procedure(version)]


def after(version, command, **settings):
    pool = PatchedPool(version, **settings)
    pool.until(lambda: command in pool.commands)
    return pool


@pytest.mark.parametrize(
    ("version", "fault"), [("2019", "storage-maintenance-fails"), ("2019", "patch-fails"), ("2025", "patch-fails")]
)
def test_an_unattended_run_ends_the_mode_of_a_failed_node_and_continues(version, fault):
    assert PatchedPool(version, f"fail {fault} N2").finish() == ["N1", "N3", "N4"]


@pytest.mark.parametrize("fault", ["storage-maintenance-fails", "patch-fails"])
def test_the_mode_is_off_while_a_person_decides_and_on_for_the_next_attempt(fault):
    pool = PatchedPool("2019", f"fail {fault} N1", ["N1"], unattended=False)
    pool.until(lambda: in_mode(pool.engine))
    pool.until(lambda: pool.first.needs_person)
    pool.wait(2)
    assert not in_mode(pool.engine)
    pool.do("heal")
    pool.decide("retry", "N1")
    assert pool.finish() == ["N1"]
    assert pool.commands[-6:] == ["resume-node", *procedure("2019")]  # a paused node is not repaired


@pytest.mark.parametrize(("version", "command"), STEPS)
def test_a_stopped_run_returns_its_node(version, command):
    pool = after(version, command)
    pool.decide("stop")
    pool.decide("skip", "N1")
    pool.finish()
    assert {node.state for node in pool.engine.facts.nodes()} == {"up"}


@pytest.mark.parametrize("command", procedure("2019"))
def test_a_run_that_is_ended_now_ends_the_mode_first(command):
    pool = after("2019", command)
    sent = len(pool.commands)
    pool.decide("end")
    pool.finish()
    assert set(pool.commands[sent:]) <= {"mode-off"}


@pytest.mark.thorough_variants
@pytest.mark.parametrize(("version", "command"), STEPS)
def test_after_hours_without_a_console_the_run_only_ends_the_mode(version, command):
    pool = after(version, command)
    sent = len(pool.commands)
    pool.do("run 5h")
    pool.wait(6)
    assert (pool.incidents, in_mode(pool.engine)) == (["patching-held-up"], set())
    assert set(pool.commands[sent:]) <= {"mode-off" if version == "2019" else "resume-node"}
    pool.decide("resume")
    assert pool.finish() == list(NODES)


@pytest.mark.parametrize("command", procedure("2019"))
def test_a_restored_run_ends_a_mode_that_began_after_the_backup(command):
    pool = after("2019", command)
    run, sent = pool.run, dict(pool.sent)
    pool.until(lambda: pool.run.nodes[1].stage == "restarting")
    pool.run, pool.sent = hold(run, RESTORED), sent
    pool.results = {token: pool.results[token] for token in sent}
    last = list(sent)[-1]
    pool.results[last] = replace(pool.results[last], succeeded=False, message=say("open-in-backup"))
    pool.engine.tasks.clear()
    assert in_mode(pool.engine) == {"N2"}
    count = len(sent)
    pool.wait(10)
    assert (in_mode(pool.engine), set(pool.commands[count:])) == (set(), {"mode-off"})


def test_a_failed_end_is_an_incident_and_is_repeated_before_the_node_is_resumed():
    pool = PatchedPool("2019", nodes=["N1"])
    pool.failing["mode-off"] = say("outcome-unknown")
    pool.until(lambda: pool.commands.count("mode-off") == 3)
    assert pool.incidents == ["patching-mode-not-ended"]
    assert "resume-node" not in pool.commands
    pool.failing.clear()
    assert pool.finish() == ["N1"]


@pytest.mark.parametrize("version", VERSIONS)
def test_the_run_stays_open_for_a_node_that_returns_late(version):
    pool = PatchedPool(version)
    pool.until(lambda: pool.first.has_left)
    pool.do("fail power N1")
    pool.wait(25)
    pool.decide("stop")
    assert pool.incidents == ["patching-mode-unreachable"]
    pool.do("heal")
    assert pool.finish() == ["N1"]


def test_a_run_can_be_ended_although_the_cluster_does_not_respond():
    pool = after("2019", "patch-node")
    pool.decide("end")
    pool.run = continue_unseen(pool.run, pool.seen(), pool.results, pool.engine.moment())
    assert pool.incidents == ["patching-mode-unreachable"]
    pool.decide("end")
    assert (pool.run.has_ended, pool.first.storage_mode.phase) == (True, "left")


@pytest.mark.thorough_variants
@pytest.mark.parametrize("nodes", [NODES[:1], NODES])
def test_a_node_that_may_still_restart_is_not_resumed_for_its_repair(nodes):
    pool = PatchedPool("2019", nodes=nodes)
    pool.run = replace(pool.run, accepted_failures=1)
    pool.failing["patch-node"] = say("outcome-unknown")
    pool.until(lambda: pool.incidents)
    assert pool.incidents == ["patching-mode-until-resumed"]
    pool.wait(125)
    assert pool.incidents
    assert pool.commands == procedure("2019")[:-1]
    pool.failing.clear()
    pool.do("resume N1")
    pool.decide("resume")
    assert pool.finish() == list(nodes[1:])


@pytest.mark.slow
def test_only_a_person_resumes_a_node_that_may_still_restart():
    pool = PatchedPool("2025")
    pool.failing["patch-node"] = say("outcome-unknown")
    pool.wait(20)
    assert (pool.incidents, pool.commands) == (["patching-mode-until-resumed"], ["pause-node", "patch-node"])
    pool.failing.clear()
    pool.do("resume N1")
    assert pool.finish() == ["N2", "N3", "N4"]
