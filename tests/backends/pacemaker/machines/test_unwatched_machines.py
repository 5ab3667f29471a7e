"""While Pacemaker does not look at a machine, its host says whether it runs. Incidents and history follow that."""

import re
from dataclasses import replace

import pytest

from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.observing.queries import CIB, MONITOR
from clustermgr.backends.pacemaker.state.failure_causes import find_cause
from clustermgr.backends.pacemaker.state.nodes import node_items
from clusters.contract.ssh.transport import Finished
from clusters.domain.incidents.evaluation import continue_incidents
from clusters.domain.incidents.incident import Incident, IncidentOutcome
from clusters.domain.incidents.observed_step import ObservedStep
from clusters.domain.incidents.rules import IncidentLevel, RuleCode
from clusters.domain.items import Node, Role, key_of
from clusters.domain.keys import Key
from clusters.domain.messages import say
from clusters.domain.observing.move_methods import Method
from clusters.domain.states import NodeState, RoleState
from clusters.presenters.details.why import method_at, with_ends
from clusters.presenters.words.incident_texts import incident_title
from tests.backends.pacemaker.machines.test_libvirt import cluster, machine, machine_statistics
from tests.backends.pacemaker.recordings import RecordedNode, chosen_view, recorded_view, script, state, text
from tests.fixtures.ledger import after
from vms.domain.items import Power

BLOCKED = "migration-failed-blocked"
OWNER = state(BLOCKED).find(Node, state(BLOCKED).find(Role, "vm1").owner)


async def observe(name, hosts, monitor=str, cib=str):
    """Observe a recording in which the definition of vm1 can be read."""
    backend, nodes = cluster(name, hosts)
    definition = Finished(0, text("vm2.dumpxml.xml").replace("vm2", "vm1"), "")
    for node in nodes.values():
        node.answers |= {
            ("cat", "--", "/srv/ClusterStorage/Volume1/vm1/vm1.xml"): definition,
            MONITOR: Finished(0, monitor(text(f"{name}.crm_mon.xml")), ""),
            CIB: Finished(0, cib(text(f"{name}.cib.xml")), ""),
        }
    return await backend.observe("")


def incidents_after(*states):
    """Return the incidents after these states, which are 26 seconds apart."""
    known = {}
    for number, (before, now) in enumerate(zip((None, *states), states, strict=False)):
        step = ObservedStep(before, now, after(26 * number))
        known |= {new.identity: new for new in continue_incidents(known.values(), step, {}, lambda keys: {})}
    return {(incident.rule, incident.name): incident for incident in known.values()}


async def test_a_blocked_machine_that_has_ended_is_failed_and_its_incident_is_critical():
    runs, ended = await observe(BLOCKED, {OWNER.name: machine_statistics("vm1")}), await observe(BLOCKED, {})
    assert (runs.state.find(Role, "vm1").status, machine(runs, "vm1").power) == ("move-blocked", Power.RUNNING)
    assert (ended.state.find(Role, "vm1").status, machine(ended, "vm1").power) == ("failed", Power.OFF)
    incident = incidents_after(runs.state, ended.state)[RuleCode.ROLE_FAILED, "vm1"]
    assert (incident.level, incident.summary.code) == (IncidentLevel.CRITICAL, "blocked-guest-ended")
    assert [(role.state, role.stopped_at) for role in incident.roles] == [(IncidentOutcome.FAILED, after(26))]


def test_a_blocked_machine_belongs_to_the_incident_of_its_node():
    before = state(BLOCKED)
    lost = replace(before.find(Role, "vm1"), state=RoleState.UNKNOWN, status="unknown")
    changes = [(key_of(item), item) for item in (lost, replace(OWNER, state=NodeState.DOWN))]
    incident = incidents_after(before, before.with_changes(changes))[RuleCode.NODE_DOWN, OWNER.name]
    assert "vm1" in [role.id for role in incident.roles]


@pytest.mark.parametrize(
    ("hosts", "shown"),
    [({"node1": machine_statistics("vm1")}, ("running", "1")), ({}, ("unknown", ""))],
    ids=["found", "not found"],
)
async def test_a_machine_that_is_being_probed_is_shown_where_it_runs(hosts, shown):
    def stopped(monitor):
        running = r'(<resource id="vm1"[^>]*role=)"Started"([^>]*>)\s*<node [^>]*/>'
        return re.sub(running, r'\1"Stopped"\2', monitor)

    def erased(cib):
        return re.sub(r'<lrm_resource id="vm1".*?</lrm_resource>', "", cib, flags=re.DOTALL)

    role = (await observe("healthy", hosts, stopped, erased)).state.find(Role, "vm1")
    assert (role.status, role.owner) == shown


@pytest.mark.parametrize(("times", "status"), [(1, "running"), (2, "failed")])
async def test_two_owners_are_believed_only_if_a_second_reading_has_them_too(times, status):
    there = '<node name="node2" id="2" cached="true"/>'
    twice = re.sub(rf'(<resource id="vm2".*?)({there})', r'\1\2<node name="node1" id="1"/>',
                   text("standby.crm_mon.xml"), count=1, flags=re.DOTALL)  # fmt: skip
    first_answers = [Finished(0, twice, "")] * times

    class Changing(RecordedNode):
        async def run(self, argv, deadline_s, stdin=""):
            is_first = tuple(argv) == MONITOR and first_answers
            return first_answers.pop() if is_first else await super().run(argv, deadline_s, stdin)

    backend = Pacemaker([Changing("node1", script("standby"))])
    assert (await backend.observe("")).state.find(Role, "vm2").status == status


@pytest.mark.parametrize(
    ("own_view", "shown"), [("no-coordinator", NodeState.JOINING), ("partitioned-minority", NodeState.ISOLATED)]
)
def test_a_node_that_was_just_started_is_isolated_only_after_it_has_found_nobody(own_view, shown):
    chosen = chosen_view("node-shutdown-clean")
    (stopped,) = [node.name for node in chosen.view.monitor.nodes if node.online is False]
    nodes = node_items(chosen, {stopped: recorded_view(own_view, stopped)})
    assert [node.state for node in nodes if node.name == stopped] == [shown]


def test_a_live_migration_without_a_recorded_end_explains_only_the_first_move_after_it():
    migrations = with_ends(((after(0), None, "live-migrating"),), [after(300), after(5)])
    assert [method_at(migrations, after(seconds)) for seconds in (5, 300)] == [Method.LIVE, Method.UNKNOWN]


def test_storage_that_is_not_shared_is_not_blamed_on_the_cache():
    assert find_cause("Unsafe migration: Migration without shared storage is unsafe") == "cause-storage-not-shared"
    assert find_cause("Unsafe migration: Migration may lead to data corruption if disks use cache") == "cause-unsafe"


def test_a_patching_run_that_waits_for_a_drain_has_its_own_title():
    level, summary = IncidentLevel.WARNING, say("drain-held", node="node3", roles="web")
    incident = Incident(RuleCode.PATCHING_WAITS, Key("patching", "1"), "lab", level, level, after(0), summary)
    assert incident_title(incident) == "The patching run of lab is waiting for an answer"
