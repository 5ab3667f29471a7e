"""A run shuts down the machines that cannot leave, and starts them again, whatever happens meanwhile."""

from dataclasses import replace

import pytest

from clustermgr.maintenance.domain.patching.restarting import left_off
from clustermgr.maintenance.domain.patching.shutdown import NamedMachine
from clustermgr.maintenance.domain.patching.stages import PatchingStage
from clustermgr.maintenance.domain.patching.steps import continue_run, continue_unseen
from clustermgr.maintenance.domain.patching.tied_machines import named_machine, tied_machines
from clusters.domain import codec
from clusters.domain.items import Node, Role
from clusters.domain.keys import Key
from clusters.domain.messages import say
from tests.maintenance.pools import patched_pool
from vms.domain.items import VirtualMachine

PLAIN = "cluster profile={} nodes=4 witness=share\ncsv vol1\n"
POOL = "cluster profile={} nodes=4 witness=share\npool S2D drives=4\ncsv vol1 layout=three-way-mirror\n"
MACHINES = "vm web on=N1\nvm gpu on=N1 possible=N1\nvm dc on=N2 possible=N2\n----\nok"


@pytest.fixture
def patched(monkeypatch):
    def start(lines="settle", cluster=PLAIN, version="2019", allowed=("gpu", "dc"), nodes=("N1", "N2"), **settings):
        monkeypatch.setattr(patched_pool, "CLUSTER", cluster + MACHINES)
        found = patched_pool.PatchedPool(version, lines, nodes, **settings)
        if cluster is PLAIN:
            found.invariants.check = lambda engine: None  # they are about pools
        state = found.engine.state()
        machines = tuple(named_machine(state, state.find(VirtualMachine, name)) for name in allowed)
        found.run = replace(found.run, may_shut_down=machines)
        return found

    return start


def places(patching):
    return [(role.owner, role.status) for role in map(patching.engine.facts.role, ("web", "gpu", "dc"))]


AS_BEFORE = [("N1", "running"), ("N1", "running"), ("N2", "running")]
ONE_NODE = ["shut-down-vm", "pause-node", "patch-node", "resume-node", "start-role"]


def test_each_machine_runs_again_before_the_next_node_begins(patched):
    patching = patched()
    assert list(tied_machines(patching.engine.state(), "N1")) == ["gpu"]
    while not patching.run.has_ended:
        patching.step()
        patching.run = codec.decode(codec.encode(patching.run))
        assert "running" in (patching.engine.facts.role(name).status for name in ("gpu", "dc"))
    assert (patching.finish(), patching.commands, places(patching)) == (["N1", "N2"], ONE_NODE * 2, AS_BEFORE)
    assert list(left_off(patching.run)) == []


@pytest.mark.slow_variants
@pytest.mark.parametrize("allowed", [(), ("web",), ("dc",)])
def test_only_named_machines_that_cannot_leave_are_shut_down(patched, allowed):
    patching = patched(allowed=allowed, nodes=["N1"])
    assert (patching.finish(), patching.commands) == ([], [])
    assert patching.first.message.code == "patching-roles-without-target"


def test_a_later_machine_of_the_same_name_is_not_covered(patched):
    patching = patched(nodes=["N1"])
    patching.run = replace(patching.run, may_shut_down=(NamedMachine("gpu", "gpu", "another"),))
    assert (patching.finish(), patching.commands) == ([], [])


def test_a_machine_that_was_off_stays_off(patched):
    patching = patched("shut-down gpu\nsettle", nodes=["N1"])
    assert (patching.finish(), patching.engine.facts.role("gpu").status) == (["N1"], "off")


def test_the_node_of_a_guest_that_does_not_shut_down_is_skipped(patched):
    patching = patched("fail guest-deaf gpu")
    assert (patching.finish(), places(patching)) == (["N2"], AS_BEFORE)
    assert (patching.first.stage, patching.first.message.code) == ("skipped", "patching-machine-keeps-running")
    assert patching.commands == ["shut-down-vm", *ONE_NODE]


def test_a_guest_that_shuts_down_too_late_is_started_again(patched):
    patching = patched("fail guest-deaf gpu", nodes=["N1"])
    patching.until(lambda: patching.first.stage is PatchingStage.SKIPPED)
    patching.do("turn-off gpu")
    assert (patching.finish(), places(patching)) == ([], AS_BEFORE)


def test_a_guest_without_the_shutdown_service_is_not_asked(patched):
    patching = patched("set vm gpu guest_shutdown=no\nsettle", nodes=["N1"])
    assert (patching.finish(), patching.commands) == ([], [])


def test_the_machine_starts_again_after_a_failed_drain_of_the_last_node(patched):
    patching = patched("fail migration-fails web\nsettle", nodes=["N1"])
    patching.finish()
    assert places(patching) == AS_BEFORE
    assert not patching.engine.facts.find(Node, "N1").paused


@pytest.mark.slow_variants
@pytest.mark.parametrize("at_once", [1, 2])
@pytest.mark.parametrize("trouble", ["settle", "fail migration-fails web\nsettle", "no start"])
def test_no_machine_is_shut_down_while_another_is_still_off(patched, trouble, at_once):
    patching = patched(trouble.replace("no start", "settle"), nodes=("N1", "N2", "N3", "N4"), at_once=at_once)
    if trouble == "no start":
        patching.failing["start-role"] = say("deadline-passed")
    while not (patching.run.has_ended or patching.run.paused):
        patching.step()
        assert "running" in (patching.engine.facts.role(name).status for name in ("gpu", "dc"))


def test_a_machine_that_is_missing_from_one_observation_is_still_started(patched):
    patching = patched(nodes=["N1"])
    patching.until(lambda: patching.first.stage is PatchingStage.PATCHING)
    seen = patching.seen
    patching.seen = lambda: seen().with_changes([(Key(Role.kind, "gpu"), None)])
    patching.step()
    patching.seen = seen
    assert (patching.finish(), places(patching)) == (["N1"], AS_BEFORE)


def test_a_slow_guest_is_still_watched_after_it_was_missing_from_one_observation(patched):
    patching = patched("fail guest-deaf gpu", nodes=["N1"])
    patching.until(lambda: patching.first.stage is PatchingStage.SKIPPED)
    seen = patching.seen
    patching.seen = lambda: seen().with_changes([(Key(Role.kind, "gpu"), None)])
    patching.step()
    patching.seen = seen
    patching.step()
    patching.do("turn-off gpu")
    assert (patching.finish(), places(patching)) == ([], AS_BEFORE)


def test_a_machine_that_the_run_could_not_ask_stays_off_if_a_person_shuts_it_down(patched):
    patching = patched(nodes=["N1"])
    engine = patching.engine
    run = continue_run(patching.run, engine.state(), {}, engine.moment())
    refused = replace(run.nodes[0].shutdowns[0], problem=say("deadline-passed"))
    run = run.with_node(replace(run.nodes[0], shutdowns=(refused,)))
    patching.do("run 4m")
    patching.run = continue_run(run, engine.state(), {}, engine.moment())
    patching.do("shut-down gpu\nsettle")
    assert (patching.finish(), patching.commands, patching.first.stage) == ([], [], "skipped")


@pytest.mark.parametrize("is_ended", [False, True])
def test_only_ending_the_run_gives_up_a_machine_of_a_silent_cluster(patched, is_ended):
    patching = patched(nodes=["N1"])
    patching.until(lambda: patching.first.stage is PatchingStage.PATCHING)
    patching.decide("stop")
    patching.until(lambda: patching.first.stage is PatchingStage.DONE)
    patching.run = continue_unseen(patching.run, patching.engine.state(), patching.results, patching.engine.moment())
    assert not patching.run.has_ended
    if is_ended:
        patching.decide("end")
        assert (patching.run.has_ended, [one.machine.name for one in left_off(patching.run)]) == (True, ["gpu"])
    else:
        assert (patching.finish(), places(patching), list(left_off(patching.run))) == (["N1"], AS_BEFORE, [])


@pytest.mark.parametrize("stage", [PatchingStage.DRAINING, PatchingStage.PATCHING])
def test_the_machine_starts_again_after_a_stop(patched, stage):
    patching = patched()
    patching.until(lambda: patching.first.stage is stage)
    patching.decide("stop")
    assert (patching.finish(), places(patching)) == (["N1"], AS_BEFORE)


def test_a_machine_whose_node_does_not_return_is_named(patched):
    patching = patched(nodes=["N1"], runs_command=False, restarts=True)
    patching.until(lambda: patching.first.stage is PatchingStage.RESTARTING)
    patching.do("fail power N1")
    assert patching.finish() == []
    assert [one.machine.name for one in left_off(patching.run)] == ["gpu"]


def test_a_late_run_names_the_machine_and_starts_it_after_a_stop(patched):
    patching = patched()
    patching.until(lambda: "pause-node" in patching.commands)
    patching.do("run 2h")
    patching.step()
    assert (patching.run.is_held, [one.machine.name for one in left_off(patching.run)]) == (True, ["gpu"])
    patching.decide("stop")
    assert (patching.finish(), places(patching)) == ([], AS_BEFORE)


def test_a_machine_that_the_drain_has_given_another_owner_starts_on_its_own_node(patched):
    patching = patched(nodes=["N1"], allowed=("gpu", "web"), fails_back=False)
    web = patching.engine.facts.find(VirtualMachine, "web")
    patching.engine.put(replace(web, host_parts=(("VMAssignableDevice", "not-live"),)))
    assert (patching.finish(), places(patching)) == (["N1"], AS_BEFORE)
    assert "move-role" in patching.commands


@pytest.mark.slow
def test_with_a_pool_and_a_backup(patched):
    patching = patched("fail backup gpu minutes=10", POOL)
    patching.wait(5)
    assert patching.first.stage is PatchingStage.WAITING
    assert (patching.finish(), places(patching)) == (["N1", "N2"], AS_BEFORE)


def test_no_machine_is_stopped_in_vain_where_the_pool_needs_a_complete_drain(patched):
    patching = patched(cluster=POOL, version="2025", nodes=["N1"])
    assert (patching.finish(), patching.commands) == ([], [])
    assert patching.first.message.code == "patching-pool-needs-empty-node"
