"""Live migrations that fail although the nodes can connect, and an order that is no dependency."""

import re

import pytest

from clustermgr.backends.pacemaker.libvirt.acting.repairs.migration_timeout import timeout_command
from clustermgr.backends.pacemaker.observing.queries import CIB
from clustermgr.backends.pacemaker.parsing.cib import read_cib
from clustermgr.backends.pacemaker.parsing.default_timeouts import possible_seconds
from clustermgr.backends.pacemaker.state.failure_causes import find_cause
from clustermgr.maintenance.domain.validation.machines import files_shared, migrations_connect
from clusters.domain.commands import PauseNode, StopNode, StopRole
from clusters.domain.placement.dependents import moving_with
from clusters.domain.verdicts.loses import loses
from clusters.domain.verdicts.outage import failure
from tests.backends.pacemaker.machines.file_cluster import AGENT
from tests.backends.pacemaker.needs.two_nodes import WEB, said
from tests.backends.pacemaker.pacemaker_programs import build_cib, dummy, meta, needs_pacemaker, run_program
from vms.domain.commands import LiveMigrate
from vms.domain.items import VirtualMachine

pytestmark = needs_pacemaker

LARGE = WEB.replace(">4096<", ">65536<")
COMMANDS = (LiveMigrate("web", "2"), PauseNode("1"), StopNode("1"))
TIMEOUT = '<meta_attributes id="times">{}<nvpair id="time" name="timeout" value="{}"/></meta_attributes>'
FOR_MIGRATIONS = '<rule id="rule" score="INFINITY"><op_expression id="kind" name="migrate_to"/></rule>'
FOR_STOPS = FOR_MIGRATIONS.replace("migrate_to", "stop")
FOR_MACHINES = f'<rule id="rule" score="INFINITY"><rsc_expression id="kind" {AGENT}/></rule>'
WITHOUT_PROVIDER = FOR_MACHINES.replace('provider="heartbeat"', "")
FOR_OTHERS = FOR_MACHINES.replace("VirtualDomain", "Dummy")
AT_NIGHT = (
    '<rule id="rule" score="INFINITY"><date_expression id="night" operation="date_spec">'
    '<date_spec id="hours" hours="0-5"/></date_expression></rule>'
)
LIBVIRTD = '<clone id="libvirtd-clone"><primitive id="libvirtd" class="ocf" provider="pacemaker" type="Dummy"/></clone>'
STOPS_FIRST = '<rsc_order id="o" first="web" first-action="stop" then="libvirtd-clone" symmetrical="false"/>'


def with_operation(attributes="", inside=""):
    operation = f'<operations><op id="out" name="migrate_to" interval="0" {attributes}>{inside}</op></operations>'
    return lambda cib: cib.replace('type="VirtualDomain">', f'type="VirtualDomain">{operation}')


def with_default(timeout, rule=""):
    defaults = f"<op_defaults>{TIMEOUT.format(rule, timeout)}</op_defaults>"
    return lambda cib: cib.replace("</configuration>", f"{defaults}</configuration>")


async def answers(cluster):
    return [said((await cluster.check(command))[0]) for command in COMMANDS]


async def test_hosts_with_the_same_uuid_allow_a_failover_but_no_live_migration(case):
    cluster = case("nfs")
    own, cluster.second.uuid = cluster.second.uuid, cluster.first.uuid
    state = await cluster.observe()
    found = await answers(cluster)
    assert [answer.split()[0] for answer in found] == ["no"] * 3
    assert all("between node1, node2" in answer and "host_uuid" in answer for answer in found)
    assert loses(state, failure("1")).is_yes
    findings = [*migrations_connect(state, cluster.now), *files_shared(state, cluster.now)]
    assert [finding.message.code for finding in findings] == ["hosts-have-same-uuid"]
    cluster.second.uuid = own
    await cluster.observe()
    await cluster.observe()
    assert await answers(cluster) == ["yes"] * 3


def test_libvirts_refusal_of_equal_hosts_is_explained():
    text = "error: internal error: Attempt to migrate guest to the same host 00020003-0004-0005-0006-000700080009"
    assert find_cause(text) == "cause-same-host"


@pytest.mark.slow_variants
@pytest.mark.parametrize(("change", "seconds"), [
    (lambda cib: cib, 20), (with_operation(), 20), (with_operation('timeout="30s"'), 30), (with_default("40"), 40),
    (with_default("40", FOR_MIGRATIONS), 40), (with_default("1h", FOR_STOPS), 20), (with_default("1h", FOR_OTHERS), 20),
], ids=["no operation", "no timeout", "own", "default", "rule", "other operation", "other agent"])  # fmt: skip
async def test_a_timeout_that_is_too_short_for_the_memory_is_named_and_repaired(change, seconds, case, tmp_path):
    cluster = case("nfs", LARGE, change)
    state = await cluster.observe()
    for answer in await answers(cluster):
        assert answer.startswith("unknown")
        assert f"after {seconds} seconds, but copying all its memory takes 55 seconds" in answer
    assert loses(state, failure("1")).is_yes
    assert "migration-timeout" in state.find(VirtualMachine, "web").repairs

    started = cluster.first.answers[CIB].out
    cib = read_cib(started)
    run_program(started, tmp_path, *timeout_command(cib.definitions["web"], 3060, cib))
    repaired = (tmp_path / "cib.xml").read_text()
    assert read_cib(repaired).definitions["web"].migration_timeout_s == 3060
    assert run_program(repaired, tmp_path, "crm_simulate", "--live-check", "--run").rstrip().endswith("Summary:")


@pytest.mark.slow_variants
@pytest.mark.parametrize("change", [
    with_operation('timeout="1min"'),
    with_operation(inside=TIMEOUT.format("", "1h")),
    with_default("120s"),
    with_default("1h", FOR_MIGRATIONS),
    with_default("1h", FOR_MACHINES),
], ids=["own", "meta attribute", "default", "rule", "agent"])  # fmt: skip
async def test_a_timeout_that_suffices_is_not_mentioned(change, case):
    cluster = case("nfs", LARGE, change)
    state = await cluster.observe()
    assert said((await cluster.check(PauseNode("1")))[0]) == "yes"
    assert "migration-timeout" not in state.find(VirtualMachine, "web").repairs


@pytest.mark.slow_variants
@pytest.mark.parametrize("rule", [AT_NIGHT, WITHOUT_PROVIDER], ids=["hours", "no provider"])
async def test_a_timeout_whose_rule_only_pacemaker_can_evaluate_is_unknown(rule, case):
    cluster = case("nfs", LARGE, with_default("1h", rule))
    state = await cluster.observe()
    for answer in await answers(cluster):
        assert answer.startswith("unknown")
        assert "may time out after 20 seconds" in answer
    assert "migration-timeout" in state.find(VirtualMachine, "web").repairs


@pytest.mark.parametrize("rule", [
    "", FOR_MIGRATIONS, FOR_STOPS, FOR_MACHINES, FOR_OTHERS,
], ids=["no rule", "migrations", "stops", "machines", "others"])  # fmt: skip
def test_the_default_timeout_is_that_of_the_scheduler(rule, tmp_path):
    machine = dummy("web", meta("web", allow_migrate="true"), AGENT)
    away = '<rsc_location id="away" rsc="web" node="node1" score="-INFINITY"/>'
    text = with_default("40", rule)(build_cib(machine, away, running=[("web", "node1")]))
    # Without a digest of the parameters, the scheduler plans a restart, unless the record is of a recurring check.
    text = re.sub('operation="start" (.*?) interval="0"', 'operation="monitor" \\1 interval="10000"', text)
    graph = tmp_path / "graph.xml"
    run_program(text.replace("_start_0", "_monitor_10000"), tmp_path, "crm_simulate", "-L", f"--save-graph={graph}")
    cib = read_cib(text)
    for task in ("migrate_to", "stop"):
        planned = re.search(f'operation="{task}".*?CRM_meta_timeout="(\\d+)000"', graph.read_text(), re.DOTALL)
        assert possible_seconds(cib.default_timeouts, cib.definitions["web"].agent, task) == {int(planned[1])}


async def test_a_service_that_only_stops_after_a_machine_does_not_depend_on_it(case):
    def change(cib):
        cib = cib.replace("</resources>", f"{LIBVIRTD}</resources>")
        return cib.replace("<constraints>", f"<constraints>{STOPS_FIRST}")

    cluster = case("nfs", change=change)
    assert not moving_with(await cluster.observe(), "web")
    assert said((await cluster.check(StopRole("web")))[0]) == "yes"
