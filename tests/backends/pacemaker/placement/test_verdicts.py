"""The verdict on the failure of a Pacemaker node, from Pacemaker Explained, and beside Pacemaker's own scheduler."""

from dataclasses import replace
from datetime import UTC, datetime

import pytest

from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.simulator.machines.rehearsals import MACHINES
from clustermgr.backends.simulator.rehearsals.series import run_all
from clustermgr.rehearsals.domain import results
from clustermgr.rehearsals.domain.comparison import by_key
from clusters.contract.backend import Question
from clusters.domain.commands import InjectFault, PauseNode
from clusters.domain.faults import Fault, FaultType
from clusters.domain.forecast import RoleEffect, compare
from clusters.domain.items import Role, key_of
from clusters.domain.messages import say
from clusters.domain.observing.move_methods import methods_of
from clusters.domain.times.comparison.differences import differences
from clusters.domain.verdicts.can_run import can_run
from clusters.domain.verdicts.forecasts import with_plan
from clusters.domain.verdicts.loses import loses
from clusters.domain.verdicts.margin import margin
from clusters.domain.verdicts.of_commands import verdict_on
from clusters.domain.verdicts.outage import drain, failure
from tests.backends.pacemaker import example_clusters
from tests.backends.pacemaker.acting.test_harm_checks import blocked, cib
from tests.backends.pacemaker.pacemaker_programs import (
    NODES,
    build_cib,
    cluster_state,
    dummy,
    meta,
    needs_pacemaker,
    pairs,
    scheduler_nodes,
)

AT = datetime(2026, 12, 1, tzinfo=UTC)
POWER_CUT = InjectFault(Fault(FaultType.POWER, "1"))


def rehearsed(state, **more):
    return run_all(state, AT, UTC, MACHINES, lambda percent: None, **more)


def test_a_machine_cannot_run_where_its_promoted_clone_cannot():
    state = example_clusters.state("disk-on-two-of-three")
    assert can_run(state, state.find(Role, "web"), "3").reasons[0].message.code == "why-partner-excluded"
    assert "web" in loses(state, failure("1")).lost_roles
    assert margin(state).nodes == 0
    report = rehearsed(state)
    outcomes = by_key(report.outcomes)
    assert outcomes["node:1"].verdict is results.RehearsalVerdict.LOSES
    assert outcomes["patching:"].verdict is results.RehearsalVerdict.BLOCKED


def test_without_a_fencing_device_no_failure_is_survived():
    state = example_clusters.state("nothing-to-fence-with")
    assert loses(state, failure("1")).lost_roles == ("web",)
    assert (margin(state).nodes, margin(state).limit) == (0, "recovery")
    report = rehearsed(state)
    assert by_key(report.outcomes)["node:1"].verdict is results.RehearsalVerdict.LOSES
    assert not any(finding.cure for finding in report.findings)


def device(name="fence", inside="", **parameters):
    attributes = f'<instance_attributes id="{name}-ia">{pairs(name, parameters)}</instance_attributes>'
    return dummy(name, attributes + inside, 'class="stonith" type="fence_xvm"')


def with_web(resources="", constraints="", defaults="", running=(), **options):
    return build_cib(dummy("web") + resources, constraints, options, defaults, running=[("web", "node1"), *running])


def fenced(devices, constraints="", levels="", **options):
    topology = f"<fencing-topology>{levels}</fencing-topology>" if levels else ""
    return with_web(devices, constraints, topology, **{"stonith-enabled": "true"}, **options)


def never(resource, *nodes, score="-INFINITY"):
    return "".join(
        f'<rsc_location id="{resource}-{node}" rsc="{resource}" node="{node}" score="{score}"/>' for node in nodes
    )


def clone(name, **values):
    return f'<clone id="{name}-clone">{meta(f"{name}-clone", **values)}{dummy(name)}</clone>'


def beside(other, score="INFINITY", more=""):
    return f'<rsc_colocation id="beside" rsc="web" with-rsc="{other}" score="{score}" {more}/>'


def beside_promoted(*offering):
    scores = {node: pairs(f"score-{node}", {"master-helper": 10}) for node in offering}
    constraint = beside("helper-clone", more='with-rsc-role="Promoted"')
    resources = dummy("web") + clone("helper", promotable="true")
    return build_cib(resources, constraint, running=[("web", "node1"), *EVERYWHERE], transient=scores)


WATCHDOG = {"have-watchdog": "true", "stonith-watchdog-timeout": "10s"}
RIVALS = '<rsc_colocation id="rivals" rsc="db" with-rsc="rival" score="-INFINITY"/>'
FIRST, OTHERS = device("first", pcmk_host_list="node1"), device("others", pcmk_host_list="node2,node3")
EVERYWHERE = [("helper", node) for node in NODES]
CASES = {
    "listed": (fenced(device(pcmk_host_list="node1 node2 node3")), "yes"),
    "mapped": (fenced(device(pcmk_host_map="NODE1:1;node2:2,3")), "yes"),
    "any node": (fenced(device(pcmk_host_check="none")), "yes"),
    "not listed": (fenced(OTHERS), "no"),
    "asked from the device": (fenced(device()), "unknown"),
    "device disabled": (fenced(device(inside=meta("fence", target_role="Stopped"), pcmk_host_list="node1")), "no"),
    "device only on the node itself": (fenced(FIRST, never("first", "node2", "node3")), "no"),
    "level with a device that can": (
        fenced(FIRST + OTHERS, levels='<fencing-level id="l" index="1" target="node1" devices="first"/>'), "yes",
    ),
    "level with a device that cannot": (
        fenced(FIRST + OTHERS, levels='<fencing-level id="l" index="1" target-pattern="^n" devices="first,others"/>'),
        "no",
    ),
    "watchdog": (fenced(OTHERS, **WATCHDOG), "yes"),
    "watchdog for other nodes": (
        fenced(device("watchdog", pcmk_host_list="node2 node3"), **WATCHDOG), "no",
    ),
    "only a crash dump": (fenced(FIRST.replace("fence_xvm", "fence_kdump")), "no"),
    "maintenance mode": (with_web(**{"maintenance-mode": "true"}), "no"),
    "pinned": (with_web(constraints=never("web", "node2", "node3")), "no"),
    "one node avoided": (with_web(constraints=never("web", "node2", score=-50)), "yes"),
    "all others avoided": (with_web(constraints=never("web", "node2", "node3", score=-50)), "unknown"),
    "beside a clone": (with_web(clone("helper"), beside("helper-clone"), running=EVERYWHERE), "yes"),
    "beside a clone that runs only here": (
        with_web(clone("helper", clone_max=1), beside("helper-clone"), running=EVERYWHERE[:1]), "unknown",
    ),
    "away from a clone": (
        with_web(clone("helper", clone_max=2), beside("helper-clone", "-INFINITY"), running=EVERYWHERE[1:]), "unknown",
    ),
    "beside a promoted clone": (beside_promoted("node1", "node2"), "yes"),
    "beside a clone that can be promoted only here": (beside_promoted("node1"), "unknown"),
    "beside a role that avoids a third": (
        with_web(dummy("db") + dummy("rival"), beside("db") + RIVALS, running=[("db", "node1"), ("rival", "node2")]),
        "unknown",
    ),
    "at the site of another role": (
        with_web(dummy("db"), beside("db", more='node-attribute="site"'), running=[("db", "node2")]), "unknown",
    ),
    "a clone with one allowed node": (
        with_web(clone("helper"), never("helper-clone", "node2", "node3"), running=EVERYWHERE[:1]), "no",
    ),
}  # fmt: skip


@pytest.mark.slow_variants
@needs_pacemaker
@pytest.mark.parametrize("case", CASES)
def test_a_fact_gives_its_answer(case, tmp_path):
    text, answer = CASES[case]
    state = cluster_state(text, tmp_path)
    assert loses(state, failure("1")).answer == answer
    assert margin(state).for_one_node.answer == answer or answer == "yes"


@needs_pacemaker
def test_a_blocked_machine_stops_a_drain_but_restarts_after_its_node_is_fenced(tmp_path):
    state = cluster_state(blocked(cib()), tmp_path)
    assert (loses(state, drain("1")).lost_roles, loses(state, failure("1")).lost_roles) == (("web",), ())


async def planned(text, command, folder):
    backend = Pacemaker(scheduler_nodes(text, folder))
    state = (await backend.observe("")).state
    answer = await backend.ask(Question("forecast", command))
    leaving = {command.node} if isinstance(command, PauseNode) else set()
    return state, compare(state, answer.state, methods_of(answer.transitions), leaving)


@pytest.mark.thorough_variants
@needs_pacemaker
@pytest.mark.parametrize(
    ("case", "answer"),
    [("all others avoided", "no"), ("beside a clone that runs only here", "yes"), ("not listed", "no")],
)
async def test_the_scheduler_decides_on_constraints_but_not_on_fencing(case, answer, tmp_path):
    state, plan = await planned(CASES[case][0], POWER_CUT, tmp_path)
    assert with_plan(loses(state, failure("1")), plan, state, [POWER_CUT]).answer == answer
    outcome = by_key(rehearsed(state, plans={"1": plan}).outcomes)["node:1"]
    assert (outcome.verdict is results.RehearsalVerdict.SURVIVES, outcome.lost) == (
        answer == "yes",
        int(answer == "no"),
    )


@needs_pacemaker
async def test_a_cloned_volume_is_not_interrupted_by_a_drain(tmp_path):
    _state, plan = await planned(cib(), PauseNode("1"), tmp_path)
    assert [(outcome.role, outcome.effect) for outcome in plan.outcomes] == [("web", RoleEffect.MOVES)]
    assert plan.interrupted == 0


def with_memory(state, small):
    """Give `web` 32 GB, the node `small` 4 GB, and the others 64 GB."""
    nodes = [replace(node, memory_mb=(4 if node.id == small else 64) * 1024) for node in state.nodes()]
    changed = [*nodes, replace(state.find(Role, "web"), memory_mb=32 * 1024)]
    return state.with_changes((key_of(item), item) for item in changed)


@pytest.mark.slow_variants
@needs_pacemaker
@pytest.mark.parametrize("command", [POWER_CUT, PauseNode("1")], ids=["power cut", "drain"])
async def test_only_the_plan_shows_whether_a_machine_is_sent_to_a_node_without_room(command, tmp_path):
    """Pacemaker Explained, "Utilization and Placement Strategy": the default strategy ignores capacities."""
    state, plan = await planned(with_web(), command, tmp_path)
    chosen = plan.outcomes[0].target
    [other] = {"2", "3"} - {chosen}
    for small, answer in (chosen, "no"), (other, "yes"):
        sized = with_memory(state, small)
        assert margin(sized).for_one_node.answer == "unknown"
        # A drain tells Pacemaker which nodes to choose.
        assert verdict_on(sized, [command]).answer == ("unknown" if command is POWER_CUT else "yes")
        assert with_plan(verdict_on(sized, [command]), plan, sized, [command]).answer == answer
    assert verdict_on(with_memory(state, small=""), [command]).is_yes


@needs_pacemaker
def test_nothing_starts_while_a_lost_node_is_not_fenced(tmp_path):
    """Pacemaker Explained, `requires`: with fencing, a resource starts only when all lost nodes have been fenced."""
    resources = dummy("web") + device(pcmk_host_list="node1 node2 node3")
    lost = {"node3": 'in_ccm="false" crmd="offline" join="down" expected="member"'}
    running = [("web", "node1"), ("fence", "node2")]
    state = cluster_state(
        build_cib(resources, options={"stonith-enabled": "true"}, running=running, states=lost), tmp_path
    )
    failed = replace(state.cluster, remarks=(say("node-fencing-failed", node="node3"),))
    for now, answer in (state, "unknown"), (state.with_changes([(key_of(failed), failed)]), "no"):
        assert loses(now, drain("1")).answer == can_run(now, now.find(Role, "web"), "2").answer == answer


@needs_pacemaker
def test_a_paused_node_does_not_remove_a_resource_of_a_clone(tmp_path):
    resources = dummy("web") + clone("helper")
    standby = {"node3": f'<instance_attributes id="paused">{pairs("paused", {"standby": "on"})}</instance_attributes>'}
    before = cluster_state(build_cib(resources, running=EVERYWHERE), tmp_path)
    after = cluster_state(build_cib(resources, running=EVERYWHERE[:2], nodes=standby), tmp_path)
    for found in differences(before, after), differences(after, before):
        assert {difference.item.kind for difference in found} == {"node"}
