"""Commands of the console stop no simulated machine unannounced, and delete no file of another one."""

from collections import UserDict
from dataclasses import replace

import pytest

from clustermgr.backends.simulator import gate
from clustermgr.backends.simulator.backend import Simulator
from clustermgr.backends.simulator.engine import checkpoint
from clustermgr.backends.simulator.machines import VIRTUAL_MACHINES, files
from clusters.domain.actions import registry
from clusters.domain.actions.command_risks import Assessment
from clusters.domain.actions.node_stops import requested_together
from clusters.domain.commands import PatchNode, ShutDownNode, StopNode
from clusters.domain.items import Disk
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, say
from clusters.domain.operations import Phase
from clusters.domain.placement.other_machines import other_machines
from clusters.domain.states import DrainState, NodeState
from tests.backends.harmful_commands import CLUSTER, HARMFUL, LEAVING, NO_DRAIN, ONE_BY_ONE, OUTSIDE, PAIR, TOO_MANY
from tests.backends.simulator.memory_store import MemoryStore, WallClock
from tests.winlab.script import Script, lines_of
from vms.domain.commands import DeleteMachine, MoveStorage
from vms.domain.hosted_machines import hosted_machines
from vms.domain.items import Power, UnclusteredMachine, VirtualMachine

HOUR_MS = 3_600_000
POOL = "cluster profile=2022 nodes=4 witness=share\npool S2D\ncsv vol1 on=N1\nvm web on=N4 csv=vol1"
DEPOT = """\
cluster observed name=DEPOT profile=2022
network lan
node HV01 memory=64g
node HV02 memory=64g
csv vol1 on=HV02
witness share
unclustered-vm dc01 on=HV01 vm_memory=48g
vm web on=HV02 memory=32g csv=vol1"""


class Names(UserDict):
    """In the simulator, names are ids."""

    def __missing__(self, name):
        return name


def script_of(lines="", cluster=CLUSTER):
    script = Script.of_scenario(f"{cluster}\n----\nok")
    script.run(lines_of(f"{lines}\nsettle"))
    return script


def carry_out(engine, command):
    gate.submit(engine, "task", command)
    engine.run_until(engine.now + HOUR_MS)
    return engine.tasks["task"]


def running(engine):
    return {(machine.name, machine.node) for machine in hosted_machines(engine.facts) if not machine.is_stopped}


@pytest.mark.slow_variants
@pytest.mark.parametrize("case", HARMFUL, ids=lambda case: case.name)
async def test_a_command_that_would_stop_a_machine_is_refused(case):
    engine, command = script_of(case.before).cluster, case.command(Names())
    before = running(engine)
    backend = Simulator(lambda: engine, VIRTUAL_MACHINES, MemoryStore(), WallClock())
    await backend.submit("task", command)
    task = (await backend.observe("")).tasks["task"]
    assert (task.phase, task.message) == (Phase.FAILED, say(case.code, node="N2", machines=case.machine))
    engine.run_until(engine.now + HOUR_MS)
    assert running(engine) == before


@pytest.mark.slow_variants
@pytest.mark.parametrize("how", ["", "command"])
def test_a_patching_run_does_not_restart_a_node_with_a_machine_that_is_no_role(how):
    script = script_of(f"patch HV01 {how}\nrun 2m", DEPOT)
    assert script.patching.run.nodes[0].message == say("machines-still-run", node="HV01", machines="dc01")
    assert script.cluster.facts.node("HV01").state is NodeState.UP


def test_a_node_keeps_running_if_its_drain_fails_also_after_a_restart_of_the_console():
    engine = script_of("fail migration-fails web").cluster
    gate.submit(engine, "task", ShutDownNode("N2", restart=True))
    engine = checkpoint.restore(checkpoint.save(engine), VIRTUAL_MACHINES)
    engine.run_until(engine.now + HOUR_MS)
    assert engine.tasks["task"].message == say("machines-still-run", node="N2", machines="web")
    node = engine.facts.node("N2")
    assert (node.state, node.drain, ("web", "N2") in running(engine)) == (NodeState.UP, DrainState.NONE, True)
    engine.submit("move", registry.command(registry.ACTIONS["move-role-best"], Key("role", "web"), {}))
    engine.run_until(engine.now + HOUR_MS)
    assert engine.facts.node("N2").state is NodeState.UP, "the restart was still armed"


def test_a_machine_that_starts_during_the_updates_prevents_the_restart():
    engine = script_of(f"turn-off dc01\nsettle\n{OUTSIDE}\npause N2 drain").cluster
    gate.submit(engine, "task", PatchNode("N2"))
    outside = engine.facts.find(UnclusteredMachine, "dc01")
    engine.change(outside, machine=replace(outside.machine, power=Power.RUNNING))
    engine.run_until(engine.now + HOUR_MS)
    assert engine.tasks["task"].message == say("machines-still-run", node="N2", machines="dc01")


@pytest.mark.parametrize("command", [StopNode("N2"), ShutDownNode("N2", restart=True)])
def test_machines_that_can_leave_do_not_close_the_gate(command):
    engine = script_of().cluster
    assert carry_out(engine, command).phase is Phase.SUCCEEDED
    assert {name for name, node in running(engine) if node != "N2"} == {"web", "dc01"}


@pytest.mark.parametrize("name", ["stop-node", "shut-down-node", "restart-node"])
def test_the_last_node_stops_because_its_dialog_says_that_all_roles_stop(name):
    engine, action, key = (
        script_of("stop-node N1\nsettle\nstop-node N3").cluster,
        registry.ACTIONS[name],
        Key("node", "N2"),
    )
    assert registry.consequences(action, engine.state(), [key])[0] == say("cluster-stops-with-node", node="N2")
    assert carry_out(engine, registry.command(action, key, {})).phase is Phase.SUCCEEDED


def at_once(engine, commands):
    """The console restarts while they are in progress."""
    for command in commands:
        gate.submit(engine, command.node, command)
    engine = checkpoint.restore(checkpoint.save(engine), VIRTUAL_MACHINES)
    engine.run_until(engine.now + HOUR_MS)
    return engine, [engine.tasks[command.node] for command in commands]


@pytest.mark.parametrize("kind", LEAVING)
@pytest.mark.parametrize(("cluster", "nodes"), TOO_MANY.values(), ids=TOO_MANY)
def test_of_two_nodes_that_cannot_both_leave_the_second_stays(cluster, nodes, kind):
    engine = script_of(cluster=cluster).cluster
    before = dict(running(engine))
    engine, (first, second) = at_once(engine, [kind(node) for node in nodes])
    assert (first.phase, second.message.code) == (Phase.SUCCEEDED, "machines-still-run")
    assert dict(running(engine)).keys() == before.keys()


@pytest.mark.parametrize("before", ["", NO_DRAIN])
@pytest.mark.parametrize("kind", LEAVING)
def test_two_nodes_leave_if_the_third_has_room(kind, before):
    engine, tasks = at_once(script_of(before, ONE_BY_ONE).cluster, [kind("N2"), kind("N3")])
    assert ([task.phase for task in tasks], running(engine)) == ([Phase.SUCCEEDED] * 2, {("web", "N1")})


def test_a_node_that_waits_for_its_turn_can_be_kept():
    engine = script_of().cluster
    for node in ("N2", "N3"):
        gate.submit(engine, node, StopNode(node))
    assert engine.tasks["N3"].message == say("another-node-is-leaving")
    engine.cancel("N3")
    engine.run_until(engine.now + HOUR_MS)
    assert (engine.tasks["N3"].phase, engine.facts.node("N3").state) == (Phase.CANCELLED, NodeState.UP)


@pytest.mark.parametrize("kind", [*LEAVING, lambda node: ShutDownNode(node, restart=True)])
@pytest.mark.parametrize(
    ("cluster", "stops"),
    [(PAIR, True), (TOO_MANY["no quorum"][0], True), (CLUSTER, False), ("cluster nodes=2 witness=share", False)],
)
def test_a_request_for_several_nodes_announces_that_it_stops_all_roles(cluster, stops, kind):
    state = script_of(cluster=cluster).cluster.state()
    effects = Assessment(requested_together(state, [kind("N1"), kind("N2")]), state).effects
    assert (say("cluster-stops-with-nodes") in effects) == stops


@pytest.mark.parametrize("before", ["", NO_DRAIN])
@pytest.mark.parametrize("kind", [StopNode, ShutDownNode])
@pytest.mark.parametrize("cluster", [PAIR, CLUSTER, *(cluster for cluster, _nodes in TOO_MANY.values())])
def test_all_nodes_leave_if_one_request_names_them(cluster, kind, before):
    engine = script_of(before, cluster).cluster
    commands = requested_together(engine.state(), [kind(node.id) for node in engine.facts.nodes()])
    engine, tasks = at_once(engine, commands)
    assert [(task.phase, task.message) for task in tasks] == [(Phase.SUCCEEDED, NOTHING)] * len(commands)
    assert {node.state for node in engine.facts.nodes()} == {NodeState.DOWN}


@pytest.mark.parametrize("before", ["", NO_DRAIN])
def test_a_shutdown_can_accept_that_machines_outside_the_cluster_stop(before):
    engine = script_of(f"{before}\nremove dc01").cluster
    node = next(machine.node for machine in other_machines(engine.state()))
    engine, (refused,) = at_once(engine, [ShutDownNode(node)])
    assert refused.message.code == "machines-still-run"
    gate.submit(engine, "accepted", ShutDownNode(node, stop_other_machines=True))
    engine.run_until(engine.now + HOUR_MS)
    assert (engine.tasks["accepted"].phase, engine.facts.node(node).state) == (Phase.SUCCEEDED, NodeState.DOWN)


def test_the_dialog_of_forced_quorum_announces_that_machines_stop():
    state, action = script_of("stop-cluster").cluster.state(), registry.ACTIONS["force-quorum"]
    assert say("force-quorum-stops-machines") in registry.consequences(action, state, [Key("node", "N2")])


def with_shared_disk():
    engine = script_of("turn-off web").cluster
    web, other = (engine.facts.find(VirtualMachine, name) for name in ("web", "dc01"))
    path = files.path_of(engine, "web", web.disks[0])
    engine.change(other, disks=(*other.disks, replace(web.disks[0], id="shared", path=path.upper())))
    return engine, path


def test_a_disk_that_another_machine_has_is_not_deleted():
    engine, path = with_shared_disk()
    used_mb = engine.facts.find(Disk, "vol1").used_mb
    task = carry_out(engine, DeleteMachine("web"))
    assert (task.phase, task.message) == (Phase.SUCCEEDED, say("hyperv-files-kept", files=path))
    assert engine.facts.find(Disk, "vol1").used_mb == used_mb


def test_a_disk_that_another_machine_has_is_not_moved():
    engine, path = with_shared_disk()
    assert carry_out(engine, MoveStorage("web", "vol2")).message == say("hyperv-file-used-by", file=path, name="dc01")


def test_all_nodes_of_a_pool_leave_after_a_warning():
    engine = script_of(cluster=POOL).cluster
    commands = requested_together(engine.state(), [ShutDownNode(node.id) for node in engine.facts.nodes()])
    assert say("pool-stops-before-last-node") in Assessment(commands, engine.state()).effects
    _engine, tasks = at_once(engine, commands)
    assert [task.phase for task in tasks] == [Phase.SUCCEEDED] * 4
