"""The text and the first step of an incident follow its real cause, on each kind of cluster that can have it."""

import asyncio
from dataclasses import replace
from datetime import timedelta

import pytest

from clustermgr.alerts.domain.stages import AlertStage
from clustermgr.alerts.services.report import report
from clustermgr.backends.pacemaker.state.snapshot import build_state
from clustermgr.walls.presenters.problems import problems
from clustermgr.walls.presenters.settings import WallSettings
from clusters.contract.backend import MAIN_SOURCE, Observation, Source
from clusters.domain.actions.definition import Tier
from clusters.domain.commands import CLUSTER
from clusters.domain.incidents.incident import Incident
from clusters.domain.incidents.node_evidence import FENCED
from clusters.domain.incidents.rules import IncidentLevel
from clusters.domain.items import Disk, Node, Resource, Role, key_of
from clusters.domain.log import Level, LogEntry
from clusters.domain.messages import say
from clusters.domain.state import State
from clusters.domain.states import DiskState, NodeState, RoleState
from clusters.presenters.actions.cures import CLEAN_UP, possible_cures
from clusters.presenters.actions.links import refusal_text
from clusters.presenters.current_state import state_of
from clusters.presenters.incidents.cause_steps import paused_machine_steps
from clusters.presenters.incidents.steps import next_steps
from clusters.presenters.pages.incident import present_incident
from clusters.presenters.words.sentences import sentence
from tests.backends.pacemaker import recordings
from tests.backends.pacemaker.machines import test_libvirt
from tests.backends.windows.acting.controlled_lab import controlled
from tests.support.sample_cluster import NOON
from tests.support.watched_cluster import WatchedCluster, WatchedSimulation
from tests.winlab.disagreeing.distortions import rows_changed
from tests.winlab.lab import Lab
from tests.winlab.tables.columns import ROW
from vms.domain.items import VirtualMachine

pytestmark = [pytest.mark.django_db, pytest.mark.slow]

TWO_MACHINES = """cluster profile=2022 nodes=3 witness=share
csv vol1 on=N1
vm web on=N1 memory=4g
vm db on=N2 memory=4g"""


def on_windows(*changes, lines=(), events=()):
    """Return the lab as the console stores it. A change is a table, a column with its value, and the new values."""

    def distortion(table, column, name, values):
        return rows_changed(table, lambda _node, row: values if row[column] == name else {})

    async def observe():
        lab = Lab.scenario(TWO_MACHINES)
        async with controlled(lab) as console:
            await console.read_everything()
            for node in lab.nodes.values():
                node.distortions = [distortion(*change) for change in changes]
            for line in lines:
                lab.run(line)
            for event in events:
                lab.nodes["N1"].write_event("System", ROW["log"](Time=lab.engine.moment(), Level=3, **event))
            lab.advance(30)
            await console.read_everything()
            await console.until(lambda: not events or codes(console.observations) >= {one["Id"] for one in events}, 1)
            return console.observations

    observations = asyncio.run(observe())
    watched = WatchedCluster(observations[0].at, "windows")
    for observation in observations:
        watched.store(observation)
    return watched


def codes(observations):
    return {entry.code for observation in observations for entry in observation.log}


def watching(*states, backend="pacemaker"):
    watched = WatchedCluster(NOON, backend)
    for state in states:
        show(watched, state)
    return watched


def show(watched, state, log=()):
    at = watched.now + timedelta(minutes=2)
    watched.store(Observation(at, state, log=tuple(log), sources=(Source(MAIN_SOURCE, at),)))


def changed(state, *items):
    return state.with_changes((key_of(item), item) for item in items)


def named(state, kind, name):
    return next(item for item in state.all(kind) if item.name == name)


def page_of(watched, rule):
    return present_incident(watched.cluster, watched.incidents().get(rule=rule), is_operator=True)


def titles(steps):
    return [step.title for step in steps]


def text_of(phrase):
    return "".join(part.text for part in phrase)


def steps_for(watched, rule, item, summary):
    """Return the steps of an incident that is built by hand."""
    level = IncidentLevel.WARNING
    return next_steps(watched.cluster, Incident(rule, key_of(item), item.name, level, level, NOON, say(summary)), {})


def redirected(state, file_system=0, block=0):
    values = {"StateInfo": state, "FileSystemRedirectedIOReason": file_system, "BlockRedirectedIOReason": block}
    return "access", "Name", "vol1", values


def test_a_filter_driver_is_named_and_the_paths_are_not_blamed():
    event = {"Id": 5125, "Values": ["Volume1", "scanner.sys", "vol1"], "Message": "Active drivers found: scanner.sys"}
    watched = on_windows(redirected(3, file_system=2), events=[event])
    page = page_of(watched, "volume-redirected")
    reason = "Windows redirects all access because of an incompatible file system filter driver."
    assert page.answer.headline == reason
    assert titles(page.steps) == ["Update or remove the filter driver"]
    assert "Active drivers found: scanner.sys" in [happening.text for happening in page.happenings]
    assert reason in [finding.detail for finding in problems(watched.cluster, WallSettings("Wall", "UTC", 1))]


def test_a_lost_path_keeps_its_advice():
    page = page_of(on_windows(lines=["fail storage-path vol1@N2"]), "volume-redirected")
    assert page.answer.headline == "No direct path to this volume: N2."
    assert titles(page.steps) == ["Check the storage paths of the nodes"]


@pytest.mark.thorough_variants
@pytest.mark.parametrize(
    ("change", "step"),
    [
        (redirected(3, file_system=4), "Update or remove the filter driver"),
        (redirected(3, file_system=8 | 16), "Wait until BitLocker has finished"),
        (redirected(3), "Read the events of the volume"),
        (redirected(4, block=1 | 2), "Check the storage paths of the nodes"),
    ],
)
def test_each_reason_of_a_redirection_has_its_step(change, step):
    assert titles(page_of(on_windows(change), "volume-redirected").steps) == [step]


@pytest.mark.thorough_variants
@pytest.mark.parametrize("change", [redirected(3, file_system=8), redirected(4, block=2), redirected(4, block=4)])
def test_a_redirection_by_design_is_no_problem(change):
    watched = on_windows(change)
    assert not watched.incidents()
    assert named(state_of(watched.cluster), Disk, "vol1").state is DiskState.ONLINE


def paused_on_windows():
    watched = on_windows(("machines", "ElementName", "web", {"EnabledState": 9, "HealthState": 25}))
    state = state_of(watched.cluster)
    return state, named(state, Disk, "vol1"), "windows"


def paused_on_pacemaker():
    hosts = test_libvirt.HEALTHY | {"node1": test_libvirt.machine_statistics("vm1", state=3, reason=5)}
    state = asyncio.run(test_libvirt.cluster("healthy", hosts)[0].observe("")).state
    volume = Disk("vol1", "vol1")
    return changed(state, volume, replace(state.find(VirtualMachine, "vm1"), disk="vol1")), volume, "pacemaker"


@pytest.mark.thorough_variants
@pytest.mark.parametrize("paused", [paused_on_windows, paused_on_pacemaker])
def test_a_full_volume_is_named_and_resume_is_offered_once_there_is_room(paused):
    state, volume, backend = paused()
    watched = watching(backend=backend)

    def page_with(used_mb):
        show(watched, changed(state, replace(volume, capacity_mb=100_000, used_mb=used_mb)))
        return page_of(watched, "role-failed")

    page = page_with(99_900)
    assert page.title.endswith("is paused because of its storage")
    assert page.diagnosis.cause == "the volume vol1 is full"
    assert [(step.title, step.href.partition("?")[2]) for step in page.steps] == [
        ("Make room on vol1", f"sel={volume.id}")
    ]
    resume = f"Resume {page.subject}"
    assert titles(page_with(95_000).steps) == ["Make room on vol1", resume]  # all that ext4 gives to others than root
    assert titles(page_with(50_000).steps) == [resume, "Check the volume vol1"]


def test_a_machine_whose_node_has_lost_the_volume_is_not_offered_resume():
    watched = WatchedSimulation(TWO_MACHINES)
    watched.run("fail volume vol1", 30)
    state = state_of(watched.cluster)
    web = named(state, Role, "web")
    assert sentence(web.information).startswith("The virtual machine is paused, because its storage")
    assert titles(paused_machine_steps(watched.cluster, web)) == ["Restore the access to vol1"]
    assert refusal_text("resume-machine", state, key_of(web), Tier.OPERATOR) == sentence(web.information)


def test_a_failed_fencing_is_not_announced_as_coming_and_its_roles_are_unknown():
    lost = recordings.state("partitioned-unclean-majority")
    node = next(node for node in lost.nodes() if node.state is NodeState.UNKNOWN)
    failed = say("node-fencing-failed", node=node.name, count=2, at=NOON.isoformat(), devices="fence")
    before = recordings.state("healthy")
    unknown = [role for role in lost.all(Role) if role.state is RoleState.UNKNOWN and role.is_workload]
    before = changed(before, *(replace(before.find(Role, role.id), owner=node.id) for role in unknown))
    watched = watching(before, changed(lost, replace(node, remarks=(failed,))))
    page = page_of(watched, "node-to-be-fenced")
    assert page.title == f"The cluster cannot fence {node.name}"
    assert [step.href.partition("?")[0].rpartition("/")[2] for step in page.steps if step.is_action] == ["confirm-off"]
    assert titles(page.steps).index("Check the fencing device") == 0
    message = report(watched.incidents().get(rule="node-to-be-fenced"), AlertStage.BEGAN)
    assert message.subject.endswith(": 2 roles unknown")
    assert message.sections[0].title == "Unknown: 2 roles"


def test_a_stopped_pacemaker_stays_the_cause_after_the_fencing():
    healthy = recordings.state("healthy")
    node = named(healthy, Node, "node2")
    watched = watching(healthy)
    for state, code in ((NodeState.DOWN, "cluster-service-stopped"), (NodeState.UNKNOWN, "node-unclean")):
        show(watched, changed(healthy, replace(node, state=state, information=say(code, node="node2"))))
    fenced = replace(node, state=NodeState.DOWN, information=say("node-fenced", node="node2"))
    show(watched, changed(healthy, fenced), [LogEntry(watched.now, Level.ERROR, FENCED, key_of(node))])
    page = present_incident(watched.cluster, watched.incidents().get(kind="node"))
    assert page.diagnosis.cause == "its cluster service stopped"
    assert "Pacemaker was stopped there" in text_of(page.diagnosis.text)
    assert "Find out who stopped Pacemaker there" in titles(page.steps)


@pytest.mark.parametrize(
    ("edit", "said"),
    [
        (str, "No role is running on node3."),
        (lambda xml: xml.replace('"node2" id="2" cached', '"node3" id="3" cached'), "Still active on node3: vm2."),
    ],
)
def test_without_quorum_the_page_says_what_the_responding_node_runs(edit, said):
    watched = watching(recordings.state("healthy"), recordings.state("partitioned-minority", monitor=edit))
    assert said in text_of(page_of(watched, "quorum").diagnosis.text)


def test_a_node_that_corosync_does_not_know_names_its_removal():
    chosen = recordings.chosen_view("node-shutdown-clean")
    [left] = [node for node in chosen.view.monitor.nodes if node.online is False]
    addresses = {pair: address for pair, address in chosen.view.addresses.items() if pair[1] != left.id}
    for view, is_removed in ((chosen.view, False), (replace(chosen.view, addresses=addresses), True)):
        state = build_state(replace(chosen, view=view), {view.node: view}, "", State())
        [step] = steps_for(watching(state), "out-of-service", state.find(Node, left.id), "incident-node-left-off")
        assert (f"crm_node --force --remove {left.name}" in step.text) is is_removed


@pytest.mark.parametrize(
    ("setup", "line", "step"),
    [
        ("cluster nodes=2 witness=none", "", "Configure a witness"),
        ("cluster nodes=2 witness=share", "fail witness", "Check the witness"),
        ("cluster nodes=3 witness=none", "", "Add a node with a vote"),
        ("cluster nodes=3 witness=none", "fail power N3", "Start more nodes"),
    ],
)
def test_the_step_for_a_small_margin_adds_a_vote_that_exists(setup, line, step):
    watched = WatchedSimulation(setup)
    watched.run(line, 400)
    assert titles(steps_for(watched, "quorum", state_of(watched.cluster).cluster, "incident-no-margin")) == [step]


def test_on_pacemaker_the_witness_is_a_quorum_device():
    state = recordings.state("healthy")
    state = state.with_changes([(key_of(named(state, Node, "node3")), None)])
    [step] = steps_for(watching(state), "quorum", state.cluster, "incident-no-margin")
    assert step.title == "Configure a quorum device"


def test_a_clean_up_is_offered_only_with_failures():
    state = recordings.state("healthy")
    waiting = replace(state.find(Role, "vm1"), status="waiting", severity=2)
    counted = replace(waiting, failing=(say("failed-times", resource="vm1", node="node1", count=1),))
    offers = [
        list(possible_cures(changed(state, one), "lab", "vm1", {"clean-up": CLEAN_UP})) for one in (waiting, counted)
    ]
    assert [len(cures) for cures in offers] == [0, 1]


def first_action(steps):
    return steps[0].href.partition("?")[0].rpartition("/")[2] if steps[0].is_action else ""


def test_a_stuck_machine_is_offered_turn_off():
    watched = on_windows(
        ("groups", "Name", "web", {"State": 4}),
        ("resources", "Name", "Virtual Machine web", {"State": 130}),
        ("machines", "ElementName", "web", {"EnabledState": 4, "Heartbeat": None}),
    )
    web = named(state_of(watched.cluster), Role, "web")
    assert first_action(steps_for(watched, "role-degraded", web, "incident-role-stuck")) == "turn-off"


def test_a_hung_guest_is_looked_at_before_it_is_reset():
    watched = WatchedSimulation(TWO_MACHINES)
    web = named(state_of(watched.cluster), Role, "web")
    steps = steps_for(watched, "role-degraded", web, "incident-heartbeat-lost")
    assert titles(steps)[:2] == ["Look at the VM console of web", "Reset web"]


@pytest.mark.parametrize(("rule", "code"), [("core-resource", 4), ("out-of-service", 3)])
def test_a_cluster_name_that_has_failed_or_is_offline_is_offered_bring_online(rule, code):
    watched = on_windows(("resources", "Name", "Cluster Name", {"State": code}))
    name = named(state_of(watched.cluster), Resource, "Cluster Name")
    assert first_action(steps_for(watched, rule, name, "")) == "bring-online"


@pytest.mark.parametrize(
    ("line", "kind", "name", "action"),
    [
        ("pause N3 drain", Node, "N3", "resume-fail-back"),
        ("stop-node N3", Node, "N3", "start-node"),
        ("stop-cluster", None, "", "start-cluster"),
        ("take-offline vol1", Disk, "vol1", "bring-disk-online"),
        ("set disk vol1 maintenance=on", Disk, "vol1", "maintenance-off"),
        ("set disk vol1 redirected=on", Disk, "vol1", "redirect-off"),
    ],
)
def test_work_that_has_not_ended_is_offered_its_end(line, kind, name, action):
    watched = WatchedSimulation(TWO_MACHINES)
    watched.run(line, 300)
    state = state_of(watched.cluster)
    item = named(state, kind, name) if kind else state.get(CLUSTER)
    assert first_action(steps_for(watched, "out-of-service", item, "incident-node-left-off")) == action


def test_on_pacemaker_maintenance_modes_are_offered_their_end():
    state = recordings.state("orphan-unmanaged-maintenance")
    state = changed(state, replace(state.cluster, hint=say("cluster-maintenance-mode")))
    watched = watching(state)
    node = next(node for node in state.nodes() if node.information.code == "node-maintenance")
    role = state.find(Role, "unmanaged")
    actions = [first_action(steps_for(watched, "out-of-service", item, "")) for item in (state.cluster, node, role)]
    assert actions == ["cluster-maintenance-off", "node-maintenance-off", "manage"]
