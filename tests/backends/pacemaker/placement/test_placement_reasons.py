"""Why roles run where they run, read by the real crm_mon."""

import os
import subprocess
from collections.abc import Iterator

import pytest

from clustermgr.backends.pacemaker.observing.queries import MONITOR
from clustermgr.backends.pacemaker.parsing.document import parse_xml
from clustermgr.backends.pacemaker.parsing.monitor import read_monitor
from clusters.domain.items import Node, Resource, Role
from clusters.domain.messages import Message
from clusters.domain.state import State
from tests.backends.pacemaker.pacemaker_programs import needs_pacemaker
from tests.backends.pacemaker.recordings import FOLDER, state, text

RULES, CONTAINERS = "rules-and-tickets", "bundles-and-remotes"


def summaries(messages: tuple[Message, ...]) -> Iterator[str]:
    """Return the code of each message, with its node, role or ticket."""
    for message in messages:
        facts = dict(message.params)
        subject = facts.get("node") or facts.get("role") or facts.get("roles") or facts.get("ticket") or ""
        yield f"{message.code} {subject}".strip()


def reasons(role: str, recorded: State | None = None) -> list[str]:
    found = (recorded or state(RULES)).find(Role, role)
    assert found
    return list(summaries(found.placement_reasons))


def test_a_role_shows_its_constraints_and_dependent_roles() -> None:
    assert reasons("db") == [
        "why-followed web", "why-apart cache", "why-followed keep", "why-before web", "why-before cache",
        "why-never node3", "why-prefers node1",
    ]  # fmt: skip


def test_a_role_names_the_role_that_it_depends_on() -> None:
    assert reasons("web") == ["why-together-must db", "why-after-must db"]


def test_a_preference_is_not_shown_as_a_requirement() -> None:
    assert reasons("cache") == ["why-apart db", "why-together keep", "why-after db", "why-stays"]


def test_the_nodes_of_a_rule_are_those_that_pacemaker_found() -> None:
    assert reasons("lone") == ["why-rule", "why-never node2", "why-never node1"]


def test_a_role_without_a_possible_node_gives_a_reason_for_each_node() -> None:
    assert reasons("far")[:3] == ["why-node-forbidden node1", "why-node-forbidden node2", "why-node-forbidden node3"]


def test_a_stopped_role_differs_from_one_that_cannot_run() -> None:
    recorded = state(RULES)
    stopped, far = recorded.find(Role, "stopped"), recorded.find(Role, "far")
    assert stopped
    assert far
    assert (stopped.persistent_online, stopped.information.code, far.persistent_online, far.information.code) == (
        False, "", True, "resource-held-stopped",
    )  # fmt: skip
    assert reasons("stopped") == ["why-stopped-by-administrator"]


def test_a_missing_ticket_is_the_reason_instead_of_the_nodes() -> None:
    assert reasons("ticketed") == [
        "why-ticket-missing berlin", "why-node-possible node1", "why-node-possible node2", "why-node-possible node3",
    ]  # fmt: skip


def test_a_granted_ticket_is_shown() -> None:
    assert "why-ticket-granted paris" in reasons("keep")


def test_a_waiting_role_names_the_role_it_waits_for() -> None:
    assert reasons("waiting")[0] == "why-earlier-stopped far"


def test_a_node_is_excluded_after_too_many_failures() -> None:
    assert reasons("tired") == ["why-node-failed node1", "why-node-failed node2", "why-node-failed node3"]


@pytest.mark.parametrize(
    ("old", "new", "first"),
    [
        ('name="node1" id="1" online="true" standby="false"', 'name="node1" id="1" online="true" standby="true"',
         "why-node-standby node1"),
        ('name="node1" id="1" online="true"', 'name="node1" id="1" online="false"', "why-node-offline node1"),
        ('stop-all-resources="false"', 'stop-all-resources="true"', "why-all-stopped"),
        ('maintenance-mode="false"', 'maintenance-mode="true"', "cluster-maintenance-mode"),
    ],
)  # fmt: skip
def test_other_reasons_for_a_stopped_role_are_shown(old: str, new: str, first: str) -> None:
    recorded = state(RULES, monitor=lambda output: output.replace(old, new))
    assert reasons("tired", recorded)[0] == first


def test_an_unknown_reason_is_shown_as_unknown() -> None:
    recorded = state(RULES, monitor=lambda output: output.replace("fail-count", "novelty"))
    assert reasons("tired", recorded)[0] == "why-node-unknown node1"


def test_a_ticket_with_an_unknown_state_is_unknown() -> None:
    recorded = state(RULES, monitor=lambda output: output.replace('status="granted"', 'status="perhaps"'))
    assert "ticket-unknown paris" in list(summaries(recorded.cluster.remarks))
    assert "why-ticket-granted paris" not in reasons("keep", recorded)


def test_tickets_and_node_attributes_are_shown() -> None:
    recorded = state(RULES)
    assert list(summaries(recorded.cluster.remarks)) == ["ticket-revoked berlin", "ticket-granted paris"]
    node = recorded.find(Node, "2")
    assert node
    assert [dict(remark.params)["name"] for remark in node.remarks if remark.code == "node-attribute"] == [
        "pingd",
        "rack",
    ]


def test_fencing_and_other_work_in_progress_are_shown() -> None:
    pending = '<fence_event action="off" target="node3" client="x" origin="node1" status="pending"/>'

    def with_pending_fencing(text: str) -> str:
        text = text.replace("<tickets>", f"<fence_history>{pending}</fence_history><tickets>")
        return text.replace('VirtualDomain" role="Stopped" active', 'VirtualDomain" role="Starting" active', 1)

    remarks = list(summaries(state(RULES, monitor=with_pending_fencing).cluster.remarks))
    assert remarks[:2] == ["fencing-in-progress node3", "cluster-is-working far"]


def test_remote_nodes_and_guest_nodes_are_marked_and_containers_are_no_nodes() -> None:
    nodes = {node.name: (list(summaries(node.remarks)), node.assigned_vote) for node in state(CONTAINERS).nodes()}
    assert nodes["far-away"] == (["node-is-remote", "node-fencing-unknown far-away"], 0)
    assert nodes["guest1"] == (["node-is-guest guest-vm"], 0)
    assert sorted(nodes) == ["far-away", "guest1", "node1", "node2", "node3"]


def test_a_bundle_has_the_configured_number_of_replicas() -> None:
    recorded = state(CONTAINERS)
    role = recorded.find(Role, "httpd")
    assert role
    assert (role.status, role.information.code) == ("partial", "resource-held-stopped")
    inner = recorded.find(Resource, "apache@0")
    assert inner
    assert inner.state == "online"


def test_a_role_on_a_remote_node_has_it_as_owner() -> None:
    role = state(CONTAINERS).find(Role, "inside")
    assert role
    assert (role.status, role.owner) == ("running", "far-away")


def test_a_promotable_clone_is_online_when_every_member_has_an_instance() -> None:
    role = state(CONTAINERS).find(Role, "disk-clone")
    assert role
    assert (role.status, role.information.code) == ("running", "")


def test_the_node_of_the_promoted_instance_is_shown() -> None:
    assert "why-promoted" in {message.code for message in role_of(state(CONTAINERS), "disk-clone").placement_reasons}


@pytest.mark.parametrize(("target", "information", "status"), [
    ("", "no-instance-promoted", "partial"), ("Unpromoted", "", "running"),
])  # fmt: skip
def test_a_clone_without_a_promoted_instance_says_so(target: str, information: str, status: str) -> None:
    option = f'<nvpair id="dc-t" name="target-role" value="{target}"/>' if target else ""
    recorded = state(
        CONTAINERS,
        monitor=lambda text: text.replace('role="Promoted"', 'role="Unpromoted"'),
        cib=lambda text: text.replace('<nvpair id="dc-p"', f'{option}<nvpair id="dc-p"'),
    )
    role = role_of(recorded, "disk-clone")
    assert (role.information.code, role.status) == (information, status)


def role_of(state: State, name: str) -> Role:
    role = state.find(Role, name)
    assert role
    return role


def test_a_removed_resource_of_newer_versions_is_orphaned() -> None:
    newer = state("healthy", monitor=lambda text: text.replace('orphaned="false"', 'removed="true"'))
    assert role_of(newer, "vm1").information.code == "resource-orphaned"


def test_a_guest_node_whose_machine_is_off_says_so() -> None:
    off = 'name="guest1" id="guest1" online="'
    node = state(CONTAINERS, monitor=lambda output: output.replace(off + "true", off + "false")).find(Node, "guest1")
    assert node
    assert (node.state, node.information.code) == ("down", "node-guest-off")


def test_an_ignored_failure_is_shown_and_changes_no_state() -> None:
    old = 'managed="true" failed="false" failure_ignored="false" nodes_running_on="1"'
    new = 'managed="true" failed="true" failure_ignored="true" nodes_running_on="1"'
    role = state("healthy", monitor=lambda output: output.replace(old, new)).find(Role, "vm1")
    assert role
    assert (role.status, role.information.code, role.severity) == ("running", "resource-failure-ignored", 2)


def test_a_locked_resource_names_its_node() -> None:
    locked = ('nodes_running_on="0"/>', 'nodes_running_on="0" locked_to="node2"/>')
    recorded = state(RULES, monitor=lambda output: output.replace(*locked))
    far = recorded.find(Role, "far")
    assert far
    assert far.information.code == "resource-locked-to"
    assert "why-locked node2" in reasons("far", recorded)


def located(constraint: str) -> State:
    return state(RULES, cib=lambda output: output.replace("<constraints>", f"<constraints>{constraint}"))


def test_a_ban_of_a_resource_set_applies_to_each_resource() -> None:
    refs = '<resource_set id="s"><resource_ref id="web"/><resource_ref id="keep"/></resource_set>'
    recorded = located(f'<rsc_location id="both" node="node3" score="-INFINITY">{refs}</rsc_location>')
    assert all("why-never node3" in reasons(role, recorded) for role in ("web", "keep"))
    web = recorded.find(Resource, "web")
    assert web
    assert web.possible_owners == ("1", "2")


def test_a_ban_by_a_pattern_applies_to_matching_resources() -> None:
    recorded = located('<rsc_location id="p" rsc-pattern="^we" node="node3" score="-INFINITY"/>')
    assert "why-never node3" in reasons("web", recorded)
    assert "why-never node3" not in reasons("keep", recorded)


def test_a_complex_pattern_is_shown_at_every_role() -> None:
    recorded = located('<rsc_location id="p" rsc-pattern="(w|k)e+.*p?$" node="node3" score="-INFINITY"/>')
    assert all("why-rule" in reasons(role, recorded) for role in ("web", "keep", "lone"))


@needs_pacemaker
@pytest.mark.parametrize("name", [RULES, CONTAINERS])
def test_the_installed_crm_mon_gives_the_recorded_output(name: str) -> None:
    environment = {**os.environ, "CIB_file": str(FOLDER / f"{name}.cib.xml"), "TZ": "UTC"}
    process = subprocess.run(MONITOR, env=environment, capture_output=True, text=True, check=True, timeout=30)
    installed, recorded = read_monitor(process.stdout), read_monitor(text(f"{name}.crm_mon.xml"))
    assert (installed.units, installed.bans, installed.tickets) == (recorded.units, recorded.bans, recorded.tickets)


@needs_pacemaker
def test_the_scheduler_excludes_the_same_nodes() -> None:
    argv = ("crm_simulate", f"--xml-file={FOLDER / RULES}.cib.xml", "--show-scores", "--output-as=xml")
    process = subprocess.run(argv, capture_output=True, text=True, check=True, timeout=30)
    weights = parse_xml(process.stdout, "pacemaker-result").iterfind("allocations/node_weight")
    scores = {(weight.get("id"), weight.get("node")): weight.get("score") for weight in weights}
    exclusions = ("why-node-forbidden", "why-node-failed", "why-never")
    recorded = state(RULES)
    excluded = {
        (role.id, dict(message.params)["node"])
        for role in recorded.all(Role)
        for message in role.placement_reasons
        if message.code in exclusions
    }
    assert len(excluded) == 9
    assert {scores[pair] for pair in excluded} == {"-INFINITY"}
