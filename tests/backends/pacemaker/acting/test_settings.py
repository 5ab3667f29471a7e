"""Settings of roles, and actions on nodes: the programs that they run, refusals, and when a setting is reached."""

import asyncio
import re
from collections.abc import Sequence
from dataclasses import replace

import pytest

from clustermgr.backends.pacemaker.acting import commands, maintenance, settings
from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.observing.queries import CIB
from clustermgr.backends.pacemaker.parsing.cib import read_cib
from clustermgr.backends.pacemaker.parsing.document import parse_xml
from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.state import allowed_nodes, owners
from clustermgr.backends.pacemaker.state.roles import priority
from clusters.contract.backend import Refused
from clusters.contract.ssh.transport import Finished
from clusters.domain.commands import (
    CleanUp,
    Command,
    Failback,
    FenceNode,
    MaintainCluster,
    MaintainNode,
    ManageRole,
    MoveDisk,
    PauseNode,
    ResumeNode,
    SetResource,
    SetRole,
    StartNode,
    StopNode,
)
from clusters.domain.items import Resource, Role
from clusters.domain.operations import Phase
from clusters.domain.states import Priority
from tests.backends.pacemaker.recordings import NODES, RecordedNode, recorded_view, script, state, text
from tests.backends.pacemaker.test_backend import changes, cluster


def programs(command: Command, name: str = "healthy") -> list[str]:
    """Return the programs that carry out a command, one line each."""
    return [" ".join(argv) for argv in commands.HANDLERS[type(command)].programs(command, recorded_view(name))]


@pytest.mark.parametrize(("level", "score"), [(Priority.HIGH, 1000), (Priority.MEDIUM, 0), (Priority.LOW, -1000)])
def test_a_priority_is_written_and_read_again(level: int, score: int) -> None:
    (line,) = programs(SetRole("vm1", (("priority", str(level)),)))
    assert line.endswith(f"--set-parameter=priority --parameter-value={score}")
    pair = f'<nvpair id="p" name="priority" value="{score}"/>'
    cib = text("healthy.cib.xml").replace('<nvpair id="vm1-meta', pair + '<nvpair id="vm1-meta', 1)
    assert priority("vm1", read_cib(cib)) == level


def test_preferred_owners_replace_earlier_ones_and_keep_moves() -> None:
    new, old = programs(SetRole("vm2", (("preferred_owners", "3,1"),)))
    assert 'rsc="vm2" score="50" node="node3"' in new
    assert 'rsc="vm2" score="49" node="node1"' in new
    assert old.endswith('<rsc_location id="vm2-prefers" />')


def view_with_preferences(*wishes: tuple[str, str]) -> View:
    """Return a view in which an administrator gave vm2 these preferred nodes and scores."""
    made = "".join(
        f'<rsc_location id="own-{place}" rsc="vm2" node="{node}" score="{score}"/>'
        for place, (node, score) in enumerate(wishes)
    )
    cib = re.sub(r'<rsc_location id="vm2-prefers"[^>]*/>', made, text("healthy.cib.xml"))
    return replace(recorded_view("healthy"), cib=read_cib(cib))


def scores_after(view: View, owners: str) -> dict[str, str]:
    """Return the score of each node after a change of the preferred owners."""
    found = {location.id: (location.node, str(location.score)) for location in view.cib.locations_of("vm2")}
    for argv in settings.role_settings(SetRole("vm2", (("preferred_owners", owners),)), view):
        for location in parse_xml(f"<all>{argv[-1]}</all>", "all").iter("rsc_location"):
            if "--delete" in argv:
                del found[location.get("id", "")]
            else:
                found[location.get("id", "")] = location.get("node", ""), location.get("score", "")
    return dict(found.values())


@pytest.mark.parametrize(("before", "owners", "scores"), [
    ([("node1", "INFINITY")], "1,3", {"node1": "1000000", "node3": "50"}),
    ([("node1", "INFINITY")], "3,1", {"node3": "INFINITY", "node1": "50"}),
    ([("node1", "INFINITY"), ("node3", "200")], "3", {"node3": "200"}),
    ([("node1", "INFINITY")], "2", {"node2": "INFINITY"}),
    ([("node1", "30"), ("node1", "20")], "1", {"node1": "50"}),
    ([("node1", "100")], "", {}),
])  # fmt: skip
def test_a_preferred_owner_keeps_the_score_that_an_administrator_chose(
    before: list[tuple[str, str]], owners: str, scores: dict[str, str]
) -> None:
    assert scores_after(view_with_preferences(*before), owners) == scores


def test_two_constraints_for_one_node_are_one_preferred_owner() -> None:
    """Otherwise undoing the setting would never succeed."""
    view = view_with_preferences(("node1", "30"), ("node1", "20"))
    assert owners.preferred("vm2", view.cib) == ("1",)
    assert settings.role_settings_task(SetRole("vm2", (("preferred_owners", "1"),)), view).phase is Phase.SUCCEEDED


def test_preferred_owners_are_read_as_they_were_written() -> None:
    (new, _) = commands.HANDLERS[SetRole].programs(
        SetRole("vm2", (("preferred_owners", "3,1"),)), recorded_view("healthy")
    )
    inside = new[-1].removeprefix("<constraints>")
    written = text("healthy.cib.xml").replace('<rsc_location id="vm2-prefers"', '<gone id="vm2-prefers"')
    assert owners.preferred("vm2", read_cib(written.replace("</constraints>", inside, 1))) == ("3", "1")


def test_a_constraint_on_several_roles_is_not_changed() -> None:
    refs = '<resource_set id="s"><resource_ref id="vm1"/><resource_ref id="vm3"/></resource_set>'
    both = f'<constraints><rsc_location id="both" node="node3" score="-INFINITY">{refs}</rsc_location>'
    view = replace(recorded_view("healthy"), cib=read_cib(text("healthy.cib.xml").replace("<constraints>", both)))
    command = SetResource("vm1", (("possible_owners", "1,2,3"),))
    assert settings.values_refusal(command, view).code == "constraint-shared"
    assert not any("both" in " ".join(argv) for argv in commands.HANDLERS[SetResource].programs(command, view))


def test_setting_possible_owners_bans_the_other_nodes() -> None:
    (line,) = programs(SetResource("vm1", (("possible_owners", "1,3"),)))
    assert 'rsc="vm1" score="-INFINITY" node="node2"' in line
    assert "node1" not in line


@pytest.mark.parametrize(
    ("values", "code"),
    [
        ((("failback", "on"),), "setting-not-with-pacemaker"),
        ((("priority", "0"),), "pacemaker-starts-all"),
        ((("priority", "high"),), "pacemaker-starts-all"),
        ((("preferred_owners", "9"),), "no-such-node"),
    ],
)
async def test_a_setting_that_pacemaker_does_not_have_is_refused(
    values: tuple[tuple[str, str], ...], code: str
) -> None:
    backend, nodes = cluster("healthy")
    await backend.observe("")
    with pytest.raises(Refused) as caught:
        await backend.submit("k", SetRole("vm1", values))
    assert caught.value.message.code == code
    assert not changes(nodes)


def test_a_setting_succeeds_when_the_configuration_contains_it() -> None:
    view = recorded_view("healthy")
    assert settings.role_settings_task(SetRole("vm2", (("preferred_owners", "2"),)), view).phase is Phase.SUCCEEDED
    assert settings.role_settings_task(SetRole("vm2", (("preferred_owners", "3"),)), view).phase is Phase.RUNNING


@pytest.mark.parametrize(("name", "value", "change"), [
    ("failover_threshold", "3", "--set-parameter=migration-threshold --parameter-value=3"),
    ("failover_threshold", "", "--delete-parameter=migration-threshold"),
    ("failover_period_h", "2", "--set-parameter=failure-timeout --parameter-value=7200"),
])  # fmt: skip
def test_failure_limits_of_a_role_are_meta_attributes(name: str, value: str, change: str) -> None:
    assert programs(SetRole("vm1", ((name, value),))) == [f"crm_resource --resource=vm1 --meta {change}"]


@pytest.mark.parametrize(("name", "value", "change"), [
    ("restart_threshold", "5", "--set-parameter=migration-threshold --parameter-value=5"),
    ("retry_period_s", "600", "--set-parameter=failure-timeout --parameter-value=600"),
    ("retry_period_s", "", "--delete-parameter=failure-timeout"),
])  # fmt: skip
def test_failure_limits_of_a_resource_are_meta_attributes(name: str, value: str, change: str) -> None:
    assert programs(SetResource("vm1", ((name, value),))) == [f"crm_resource --resource=vm1 --meta {change}"]


def test_unchanged_values_of_a_form_are_ignored() -> None:
    """Otherwise a form with a field that Pacemaker does not have would be refused."""
    submitted = SetRole("vm1", (("failover_threshold", "7"), ("failover_period_h", "1"), ("failback", "off")))
    assert settings.changed(submitted, state("healthy")).values == (("failover_threshold", "7"),)
    on = SetRole("vm1", (("failback", "on"),))
    assert settings.changed(on, state("healthy")) == on


def test_all_nodes_can_be_possible_owners_again() -> None:
    all_nodes = SetResource("vm1", (("possible_owners", "all"),))
    assert programs(all_nodes) == []
    assert not settings.values_refusal(all_nodes, recorded_view("healthy"))
    assert settings.resource_settings_task(all_nodes, recorded_view("healthy")).phase is Phase.SUCCEEDED


BANNED = (
    '<rsc_location id="cli-ban-vm1-on-node3" rsc="vm1" role="Started" node="node3" score="-INFINITY"/>',
    '<rsc_location id="a-while" rsc="vm1"><rule id="w" score="-INFINITY"><expression id="we" attribute="#uname" '
    'operation="eq" value="node3"/><date_expression id="wd" operation="lt" end="2099-01-01 00:00:00Z"/></rule>'
    "</rsc_location>",
)


@pytest.mark.parametrize("ban", BANNED)
def test_a_temporary_ban_is_not_a_setting_of_possible_owners(ban: str) -> None:
    """Otherwise changing the possible owners would make the ban permanent."""
    cib = text("healthy.cib.xml").replace("<constraints>", f"<constraints>{ban}")
    view, all_nodes = (
        replace(recorded_view("healthy"), cib=read_cib(cib)),
        SetResource("vm1", (("possible_owners", "all"),)),
    )
    assert settings.resource_settings_task(all_nodes, view).phase is Phase.SUCCEEDED
    assert [*settings.resource_settings(all_nodes, view)] == []
    resource = state("healthy", cib=lambda cib_xml: cib_xml.replace("<constraints>", f"<constraints>{ban}"))
    assert {part.possible_owners for part in resource.all(Resource) if part.role == "vm1"} == {None}


@pytest.mark.parametrize("command", [
    SetResource("vm1", (("possible_owners", "1,3"),)), SetRole("vm1", (("preferred_owners", ""),)),
])  # fmt: skip
def test_possible_owners_cannot_be_set_in_an_opt_in_cluster(
    command: SetResource | SetRole,
) -> None:
    option = '<nvpair id="opt-in" name="symmetric-cluster" value="false"/></cluster_property_set>'
    view = replace(
        recorded_view("healthy"), cib=read_cib(text("healthy.cib.xml").replace("</cluster_property_set>", option, 1))
    )
    assert allowed_nodes.possible_owners("vm1", view) == ("1",)  # the preferred node is the only possible owner
    assert settings.values_refusal(command, view).code == "owners-opt-in"


@pytest.mark.parametrize(("score", "level"), [
    ("INFINITY", Priority.HIGH), ("+5", Priority.HIGH), ("-INFINITY", Priority.LOW), ("0", Priority.MEDIUM),
])  # fmt: skip
def test_every_priority_score_is_read_as_a_level(score: str, level: int) -> None:
    pair = f'<meta_attributes id="p"><nvpair id="pp" name="priority" value="{score}"/></meta_attributes>'
    cib = re.sub(r'(<primitive id="vm1"[^>]*>)', rf"\1{pair}", text("healthy.cib.xml"))
    assert priority("vm1", read_cib(cib)) == level


def test_an_existing_ban_is_not_replaced_by_the_same_one() -> None:
    """The existing ban may also disable resource discovery, for a node without the agent."""
    facts = 'rsc="vm1" node="node3" score="-INFINITY" resource-discovery="never"'
    cib = text("healthy.cib.xml").replace("<constraints>", f'<constraints><rsc_location id="no-agent" {facts}/>')
    view = replace(recorded_view("healthy"), cib=read_cib(cib))
    (new,) = settings.resource_settings(SetResource("vm1", (("possible_owners", "1"),)), view)
    assert 'node="node2" />' in new[-1]
    assert "node3" not in new[-1]


def test_a_changed_preference_keeps_its_resource_discovery() -> None:
    facts = 'rsc="vm1" node="node3" score="30" resource-discovery="never"'
    cib = text("healthy.cib.xml").replace("<constraints>", f'<constraints><rsc_location id="liked" {facts}/>')
    view = replace(recorded_view("healthy"), cib=read_cib(cib))
    programs = settings.role_settings(SetRole("vm1", (("preferred_owners", "2,3"),)), view)
    assert 'node="node3" resource-discovery="never"' in next(programs)[-1]


def test_a_resource_set_without_a_ban_does_not_prevent_a_setting() -> None:
    refs = '<resource_set id="s"><resource_ref id="vm1"/></resource_set>'
    both = f'<rsc_location id="looks" node="node3" score="0" resource-discovery="never">{refs}</rsc_location>'
    cib = text("healthy.cib.xml").replace("<constraints>", f"<constraints>{both}")
    view = replace(recorded_view("healthy"), cib=read_cib(cib))
    assert not settings.values_refusal(SetResource("vm1", (("possible_owners", "1,3"),)), view)


@pytest.mark.parametrize(("command", "program"), [
    (MaintainCluster(on=True), "crm_attribute --name=maintenance-mode --update=true"),
    (MaintainCluster(on=False), "crm_attribute --name=maintenance-mode --delete"),
    (ManageRole("a", on=False), "crm_resource --resource=a --meta --set-parameter=is-managed --parameter-value=false"),
    (ManageRole("a", on=True), "crm_resource --resource=a --meta --delete-parameter=is-managed"),
])  # fmt: skip
def test_maintenance_runs_these_programs(command: Command, program: str) -> None:
    assert programs(command) == [program]


def test_a_single_role_cannot_be_managed_during_maintenance() -> None:
    left = {
        role: maintenance.manage_refusal(role, recorded_view("orphan-unmanaged-maintenance")).code
        for role in ("vm3", "unmanaged")
    }
    assert left == {"vm3": "unmanaged-during-maintenance", "unmanaged": ""}


async def test_a_disk_moves_with_its_role_and_a_volume_has_no_owner() -> None:
    backend, nodes = cluster("groups-and-clones")
    await backend.observe("")
    assert backend.refusal(MoveDisk, MoveDisk("storage").subject).code == "volume-has-no-owner"
    with pytest.raises(Refused):
        await backend.submit("k", MoveDisk("storage"))
    assert not changes(nodes)


def test_actions_on_nodes_run_these_programs() -> None:
    assert programs(MaintainNode("1", on=True)) == ["crm_attribute --node=node1 --name=maintenance --update=true"]
    assert programs(CleanUp("vm1")) == ["crm_resource --cleanup --resource=vm1"]
    assert programs(FenceNode("2")) == ["stonith_admin --fence=node2 --timeout=60"]


def test_fencing_uses_the_configured_action() -> None:
    (argv,) = maintenance.fence(FenceNode("2"), recorded_view("one-link-down"))
    action = recorded_view("one-link-down").cib.options.get("stonith-action")
    assert (action, argv[1]) == ("off", "--fence=node2")


async def test_a_node_is_never_asked_to_fence_itself() -> None:
    backend, nodes = cluster("healthy")
    await backend.observe("")
    assert backend.view
    itself = next(name.id for name in backend.view.monitor.nodes if name.name == backend.view.node)
    await backend.submit("k", FenceNode(itself))
    await backend.observe("")
    fencing_nodes = [node.node for node in nodes if any(argv[0] == "stonith_admin" for argv in node.calls)]
    assert fencing_nodes
    assert fencing_nodes != [backend.view.node]


def first_missing(recording: str) -> str:
    return next((node.id for node in recorded_view(recording).monitor.nodes if not node.online), "")


@pytest.mark.parametrize(("changes", "phase"), [
    ({}, Phase.SUCCEEDED), ({"status": "failed"}, Phase.RUNNING), ({"target": "another"}, Phase.RUNNING),
])  # fmt: skip
def test_a_node_that_had_left_is_fenced_when_the_history_says_so(changes, phase) -> None:
    fenced = recorded_view("host-crashed-fenced")
    before = replace(fenced, monitor=replace(fenced.monitor, fencings=()))
    attempts = tuple(replace(attempt, **changes) for attempt in fenced.monitor.fencings)
    after = replace(fenced, monitor=replace(fenced.monitor, fencings=attempts))
    assert maintenance.fencing_task(FenceNode(first_missing("host-crashed-fenced")), before, after).phase is phase


class Fencing(RecordedNode):
    """A node whose fencing device takes its time, and then fails."""

    def __init__(self, node: str, recording: str) -> None:
        super().__init__(node, script(recording))
        self.gate = asyncio.Event()

    async def run(self, argv: Sequence[str], deadline_s: float, stdin: str = "") -> Finished:
        if argv[0] != "stonith_admin":
            return await super().run(argv, deadline_s, stdin)
        await self.gate.wait()
        return Finished(1, "", "No such device")


@pytest.mark.usefixtures("idle_clock")
@pytest.mark.parametrize("recording", ["healthy", "node-shutdown-clean", "host-crashed-fenced"])
async def test_a_slow_fencing_is_followed_until_it_fails(recording: str) -> None:
    nodes = [Fencing(name, recording) for name in NODES]
    backend = Pacemaker(nodes)
    await backend.observe("")
    async with asyncio.timeout(1):
        await backend.submit("k", FenceNode(first_missing(recording) or "2"))
    assert (await backend.observe("")).tasks["k"].phase is Phase.RUNNING
    for node in nodes:
        node.gate.set()
    await asyncio.gather(*backend._background._tasks)
    task = (await backend.observe("")).tasks["k"]
    assert (task.phase, "No such device" in dict(task.message.params).values()) == (Phase.FAILED, True)


@pytest.mark.parametrize(("name", "phase"), [
    ("node-shutdown-clean", Phase.SUCCEEDED), ("host-crashed-fenced", Phase.FAILED), ("healthy", Phase.RUNNING),
])  # fmt: skip
def test_stopping_a_node_fails_if_it_was_fenced(name: str, phase: Phase) -> None:
    view = recorded_view(name)
    down = next((node.id for node in view.monitor.nodes if node.online is False), "2")
    assert maintenance.node_stop_task(StopNode(down), view).phase is phase


async def test_a_forced_start_is_refused() -> None:
    backend, _ = cluster("node-shutdown-clean")
    await backend.observe("")
    with pytest.raises(Refused) as caught:
        await backend.submit("k", StartNode("2", force_quorum=True))
    assert caught.value.message.code == "only-normal-start"


async def test_drained_roles_are_stored_at_the_node_and_fail_back() -> None:
    backend, nodes = cluster("healthy")
    await backend.observe("")
    await backend.submit("drain", PauseNode("1"))
    assert ("crm_attribute", "--node=node1", "--name=console-drained", "--update=vm1") in changes(nodes)
    backend, nodes = drained_cluster()
    await backend.observe("")
    await backend.submit("back", ResumeNode("1", Failback.IMMEDIATE))
    begun = next(argv for argv in changes(nodes) if argv[0] == "cibadmin")
    assert 'id="console-live-to-back-1-back"' in begun[-1]


async def test_a_resume_without_failback_moves_no_role() -> None:
    backend, nodes = drained_cluster()
    await backend.observe("")
    await backend.submit("back", ResumeNode("1", Failback.NONE))
    assert {argv[0] for argv in changes(nodes)} == {"crm_attribute"}


def drained_cluster() -> tuple[Pacemaker, list[RecordedNode]]:
    """Return the cluster with node1 in standby, and its drained machine on another node."""
    backend, nodes = cluster("standby")
    for node in nodes:
        answers = dict(node.answers)
        answers[CIB] = Finished(0, with_drained_role(answers[CIB].out), "")
        node.answers = answers
    return backend, nodes


def test_a_drained_role_shows_the_node_that_it_came_from() -> None:
    role = state("standby", cib=with_drained_role).find(Role, "vm1")
    assert role
    assert role.home == "1"


def with_drained_role(cib: str) -> str:
    """Change the recording: the console has stored the drained role at node1."""
    pair = '<nvpair id="nodes-1-driven" name="console-drained" value="vm1"/>'
    return cib.replace('<nvpair id="nodes-1-standby"', pair + '<nvpair id="nodes-1-standby"', 1)
