"""A node whose libvirt does not respond gets no machines, although Pacemaker's scheduler prefers it."""

from dataclasses import replace
from datetime import UTC, datetime, timedelta

import pytest

from clustermgr.backends.pacemaker.libvirt.host_queries import DOMSTATS
from clustermgr.maintenance.domain.patching.run import NodeWork, Run
from clustermgr.maintenance.domain.patching.stages import PatchingStage
from clustermgr.maintenance.domain.patching.steps import continue_run
from clustermgr.maintenance.domain.patching.tied_machines import tied_machines
from clusters.contract.backend import Question, Refused
from clusters.contract.ssh.errors import TimedOut
from clusters.contract.ssh.transport import Finished
from clusters.domain.commands import InjectFault, MoveRole, PauseNode, StopRole
from clusters.domain.faults import Fault, FaultType
from clusters.domain.incidents.conditions.problems import is_healthy
from clusters.domain.items import Node, Role, key_of
from clusters.domain.keys import Key
from clusters.domain.placement import choice, hypervisors
from clusters.domain.verdicts.loses import loses
from clusters.domain.verdicts.margin import margin
from clusters.domain.verdicts.outage import drain, failure
from tests.backends.pacemaker.machines.file_cluster import AGENT, CONFIG, FileCluster, domain
from tests.backends.pacemaker.pacemaker_programs import build_cib, dummy, meta, needs_pacemaker, pairs
from tests.support.assessments import Assessments
from vms.domain.commands import LiveMigrate

pytestmark = [needs_pacemaker, pytest.mark.slow]

AT = datetime(2026, 3, 1, tzinfo=UTC)
NO_SOCKET = "error: failed to connect to the hypervisor\nerror: Failed to connect socket to '/run/libvirt/sock-ro': "
CRASHED = Finished(1, "", NO_SOCKET + "Connection refused")


class Hosts(FileCluster):
    """`web` runs on node1, and Pacemaker's next choice is node2. `faults` are results of the query, by node."""

    def __init__(self, folder):
        values = f'<instance_attributes id="values">{pairs("value", {"config": CONFIG})}</instance_attributes>'
        check = '<operations><op id="check" name="monitor" interval="10s"/></operations>'
        web = dummy("web", values + check + meta("web", allow_migrate="true", resource_stickiness=100), AGENT)
        preference = '<rsc_location id="next" rsc="web" node="node2" score="10"/>'
        super().__init__(build_cib(web, preference), folder, domain())
        self.faults = {}
        self.backend = self.connect()

    async def answer(self, node, argv, stdin):
        fault = self.faults.get(node) if argv == DOMSTATS else None
        if isinstance(fault, Exception):
            raise fault
        if argv[0] == "crm_attribute":
            return Finished(0, "", "")
        if "nodeinfo" in argv:
            return Finished(0, "CPU(s): 8\nMemory size: 16000000 KiB\n", "")
        return fault or await super().answer(node, argv, stdin)

    async def state_with(self, **faults):
        self.faults = faults
        return (await self.backend.observe("")).state


@pytest.fixture
async def hosts(tmp_path):
    hosts = Hosts(tmp_path)
    yield hosts
    await hosts.backend.close()


async def test_only_a_stopped_or_hanging_libvirt_is_down(hosts):
    late = TimedOut("node2", program="virsh", seconds=8)
    forbidden = Finished(1, "", NO_SOCKET + "Permission denied")
    for fault, is_down in [
        (late, False),
        (None, False),
        (late, False),
        (late, True),
        (None, False),
        (forbidden, False),
    ]:
        assert hypervisors.is_down((await hosts.state_with(node2=fault)).find(Node, "2")) is is_down


async def test_verdicts_and_forecasts_do_not_count_the_node(hosts):
    state = await hosts.state_with(node2=CRASHED)
    ranking = choice.rank(state, "web", {"1"})
    assert (ranking.best, ranking.refusal("2").code) == ("3", "hypervisor-down")
    assert "hypervisor-may-be-tried" in {reason.message.code for reason in loses(state, failure("1")).missing}
    for command in (LiveMigrate("web"), PauseNode("1"), InjectFault(Fault(FaultType.POWER, "1"))):
        assert (await hosts.backend.ask(Question("forecast", command))).state.find(Role, "web").owner == "3"
    state = await hosts.state_with(node2=CRASHED, node3=CRASHED)
    assert (loses(state, drain("1")).lost_roles, margin(state).nodes) == (("web",), 0)
    assert "hypervisor" not in str(tied_machines(state, "1"))


@pytest.mark.thorough_variants
@pytest.mark.parametrize("command", [LiveMigrate("web"), MoveRole("web"), PauseNode("1")])
async def test_pacemaker_is_told_another_target(hosts, command):
    await hosts.state_with(node2=CRASHED)
    await hosts.backend.submit("op", command)
    targets = hosts.find(".//rsc_location[@rsc='web']/rule[@score='INFINITY']/expression")
    assert [target.get("value") for target in targets] == ["node3"]


@pytest.mark.thorough_variants
@pytest.mark.parametrize("has_scheduler", [True, False])
@pytest.mark.parametrize("down", [("node2", "node3"), ("node1",)])
async def test_nothing_is_sent_without_libvirt_on_source_and_target(hosts, down, has_scheduler):
    hosts.has_scheduler = has_scheduler
    await hosts.state_with(**dict.fromkeys(down, CRASHED))
    with pytest.raises(Refused) as refused:
        await hosts.backend.submit("drain", PauseNode("1"))
    assert refused.value.message.code.startswith("hypervisor-")
    await hosts.backend.submit("chosen", LiveMigrate("web", "2"))
    await hosts.backend.submit("best", LiveMigrate("web"))
    tasks = (await hosts.backend.observe("")).tasks
    assert (tasks["chosen"].phase, tasks["best"].phase, hosts.changes) == ("failed", "failed", 0)


async def test_a_machine_is_not_stopped_without_its_libvirt(hosts):
    state = await hosts.state_with(node1=CRASHED)
    reason = hosts.backend.refusal(StopRole, Key("role", "web"))
    assert reason == loses(state, drain("1")).reasons[0].message == hypervisors.departure_refusal("1")


async def test_the_incident_opens_after_a_minute_and_ends_with_an_answer(hosts):
    down, healthy = await hosts.state_with(node2=CRASHED), await hosts.state_with()
    problems = Assessments()
    assert not problems.due(down, AT)
    (problem,) = problems.due(down, AT + timedelta(minutes=1))
    assert (problem.rule, problem.name) == ("hypervisor-down", "node2")
    assert [is_healthy(problem.rule, state.find(Node, "2"), state) for state in (down, healthy)] == [False, True]


async def test_a_run_resumes_a_restarted_node_only_with_libvirt(hosts):
    state = await hosts.state_with(node2=CRASHED)
    paused = replace(state.find(Node, "2"), paused=True)
    state = state.with_changes([(key_of(paused), paused)])
    run = Run((replace(NodeWork("2").at(PatchingStage.RESTARTING, AT), has_left=True),), AT)
    assert continue_run(run, state, {}, AT).nodes[0].stage is PatchingStage.RESTARTING
    assert continue_run(run, hypervisors.as_if_responding(state), {}, AT).nodes[0].stage is PatchingStage.RETURNING
