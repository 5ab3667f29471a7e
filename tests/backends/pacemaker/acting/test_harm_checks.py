"""No command stops a machine as a side effect. Pacemaker's own scheduler makes the plans."""

import re
from dataclasses import dataclass, field
from datetime import timedelta
from hashlib import md5
from xml.etree.ElementTree import tostring

import pytest

from clustermgr.backends.pacemaker.acting import settings, stalls
from clustermgr.backends.pacemaker.acting.emptying import next_step
from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.hypervisor import NoHypervisor
from clustermgr.backends.pacemaker.parsing.node_bans import Purpose
from clustermgr.backends.pacemaker.state import emptying
from clustermgr.backends.pacemaker.state.moves import MoveKind
from clusters.contract.backend import Refused
from clusters.domain import commands
from clusters.domain.items import Node
from clusters.domain.keys import Key
from clusters.domain.operations import Phase
from clusters.domain.requests.out_of_service import refusal
from clusters.domain.states import DrainState
from tests.backends.pacemaker.acting.test_emptying import STANDBY, Cluster, ban
from tests.backends.pacemaker.pacemaker_programs import (
    NODES,
    build_cib,
    cluster_state,
    dummy,
    meta,
    needs_pacemaker,
    pairs,
    read_view,
    scheduler_nodes,
)
from tests.backends.pacemaker.recordings import RecordedNode, script

pytestmark = needs_pacemaker

MACHINE = 'class="ocf" provider="heartbeat" type="VirtualDomain"'
FILE_SYSTEM = 'class="ocf" provider="heartbeat" type="Filesystem"'
FOLDER = f'<instance_attributes id="volume-where">{pairs("where", {"directory": "/srv/volume"})}</instance_attributes>'
IN_STANDBY = f'<instance_attributes id="paused">{pairs("paused", {"standby": "on"})}</instance_attributes>'
APART = '<rsc_colocation id="apart" rsc="db" with-rsc="web" score="-INFINITY"/>'
WITHOUT_WEB = "!^(volume-clone|web)$"
ON_THEIR_NODES = (("web", "node1"), ("db", "node2"))


def bars(machine, *nodes):
    ids = {node: f"console-bars-{machine}-{node[-1]}" for node in nodes}
    return "".join(
        f'<rsc_location id="{ids[node]}" rsc="{machine}" node="{node}" score="-INFINITY"/>' for node in nodes
    )


def cib(constraints="", running=ON_THEIR_NODES, bans=(), web=None, **more):
    """Return a cluster with a volume, and two machines that can be live migrated unless `web` says otherwise."""
    machines = (("web", web or {}), ("db", {}))
    resources = f'<clone id="volume-clone">{dummy("volume", FOLDER, FILE_SYSTEM)}</clone>' + "".join(
        dummy(name, meta(name, **{"allow_migrate": "true", "resource_stickiness": 100} | own), MACHINE)
        for name, own in machines
    )
    written = "".join(tostring(emptying.constraint(pause), encoding="unicode") for pause in bans)
    text = build_cib(resources, constraints + written, running=[*(("volume", n) for n in NODES), *running], **more)
    return re.sub(r'<lrm_rsc_op id="(\w+)_last_0"', with_digest, text)


def with_digest(record):
    """Without the digest of its parameters, Pacemaker would restart a resource."""
    parameters = ' directory="/srv/volume"' if record[1] == "volume" else ""
    digest = md5(f" <parameters{parameters}/>\n".encode(), usedforsecurity=False).hexdigest()
    return f'{record[0]} op-digest="{digest}"'


def being_probed(text):
    """Return the cluster after a clean-up of web, before the probes have ended."""
    return re.sub(r'<lrm_resource id="web".*?</lrm_resource>', "", text)


def blocked(text):
    """Return the cluster after a live migration of web from node1 to node2 has failed."""
    operation = '<operations><op id="o" name="migrate_to" interval="0" on-fail="block"/></operations>'
    failure = (
        '<lrm_rsc_op id="web_last_failure_0" rc-code="1" call-id="9" operation_key="web_migrate_to_0" '
        'operation="migrate_to" transition-key="3:2:0:x" transition-magic="0:1;3:2:0:x" crm_feature_set="3.16.1" '
        'op-status="0" interval="0" migrate_source="node1" migrate_target="node2" last-rc-change="1700000000"/>'
    )
    text = text.replace(f'<primitive id="web" {MACHINE}>', f'<primitive id="web" {MACHINE}>{operation}')
    return re.sub(r'(<lrm_resource id="web".*?)(</lrm_resource>)', rf"\1{failure}\2", text, count=1)


@dataclass
class Hosts(NoHypervisor):
    """The machines that run, by node. All have their files on the volume, except those that are `local`."""

    machines: dict = field(default_factory=lambda: {"node1": {"web"}, "node2": {"db"}, "node3": set()})
    local: frozenset = frozenset()

    async def running(self, node):
        found = self.machines.get(node.node)
        return None if found is None else frozenset(found)

    async def using(self, node, folders, ignored):
        assert set(folders) == {"/srv/volume"}
        found = await self.running(node)
        return None if found is None else found - self.local - set(ignored)


async def observed(text, folder, hosts=None):
    cluster = Cluster(folder, text)
    cluster.backend.harm_checks.hypervisor = hosts or Hosts()
    await cluster.backend.observe("")
    return cluster


async def refused(cluster, command):
    """Return the reason and its parameters; None if the command was sent. A refused one changes nothing."""
    try:
        await cluster.backend.submit("k", command)
    except Refused as reason:
        if changes := [argv for node in cluster.nodes for argv in node.changes()]:
            pytest.fail(f"refused after {changes}")
        return reason.message.code, dict(reason.message.params).get("machines")
    return None


UNMANAGED, ONLY_NODE3 = {"is_managed": "false"}, bars("web", "node1", "node2")
NODE3_PAUSED = {"nodes": {"node3": IN_STANDBY}}
PREFERS_NODE3 = '<rsc_location id="prefers" rsc="web" node="node3" score="500"/>'
STOPS_WEB, RESTARTS_WEB = ("would-stop-machines", "web"), ("would-restart-machines", "web")
HARMFUL = {
    "stop the service of the only possible owner": (
        cib(bars("web", "node2", "node3")), commands.StopNode("1"), ("drain-would-stop", None),
    ),
    "drain a paused node again": (
        cib(bars("web", "node2", "node3"), bans=[ban(pattern=WITHOUT_WEB, key="old")]), commands.PauseNode("1"),
        ("drain-would-stop", None),
    ),
    "allow only a paused node": (
        cib(**NODE3_PAUSED), commands.SetResource("web", (("possible_owners", "3"),)), STOPS_WEB,
    ),
    "forbid the node of a machine that cannot migrate": (
        cib(web={"allow_migrate": "false"}), commands.SetResource("web", (("possible_owners", "3"),)), RESTARTS_WEB,
    ),
    "manage a machine without a node": (
        cib(ONLY_NODE3, web=UNMANAGED, **NODE3_PAUSED), commands.ManageRole("web", on=True), STOPS_WEB,
    ),
    "end maintenance": (
        cib(ONLY_NODE3, options={"maintenance-mode": "true"}, **NODE3_PAUSED), commands.MaintainCluster(on=False),
        STOPS_WEB,
    ),
    "clean up a machine without a node": (blocked(cib(ONLY_NODE3, **NODE3_PAUSED)), commands.CleanUp("web"), STOPS_WEB),
    "start a blocked machine without a node": (
        blocked(cib(ONLY_NODE3, **NODE3_PAUSED)), commands.StartRole("web"), STOPS_WEB,
    ),
    "resume the preferred owner of a machine that cannot migrate": (
        cib(PREFERS_NODE3, web={"allow_migrate": "false"}, **NODE3_PAUSED),
        commands.ResumeNode("3", commands.Failback.NONE), RESTARTS_WEB,
    ),
    "stop the volume of a machine without constraints": (
        cib(), commands.StopRole("volume-clone"), ("would-remove-storage", "db, web"),
    ),
}  # fmt: skip
HARMLESS = {
    "allow only another node": (cib(), commands.SetResource("web", (("possible_owners", "3"),))),
    "clean up": (blocked(cib()), commands.CleanUp("web")),
    "manage": (cib(ONLY_NODE3, web=UNMANAGED), commands.ManageRole("web", on=True)),
    "drain with an announced restart": (cib(web={"allow_migrate": "false"}), commands.PauseNode("1")),
    "a setting while a stop is planned anyway": (
        cib(ONLY_NODE3, **NODE3_PAUSED), commands.SetRole("db", (("priority", "3000"),)),
    ),
    "stop a volume whose machines stop with it": (
        cib("".join(f'<rsc_colocation id="{m}-c" rsc="{m}" with-rsc="volume-clone" score="INFINITY"/>'
                    for m in ("web", "db"))),
        commands.StopRole("volume-clone"),
    ),
}  # fmt: skip


@pytest.mark.slow_variants
@pytest.mark.parametrize(("text", "command", "reason"), HARMFUL.values(), ids=HARMFUL)
async def test_a_command_that_would_stop_a_machine_is_refused(tmp_path, text, command, reason):
    assert await refused(await observed(text, tmp_path), command) == reason


@pytest.mark.slow_variants
@pytest.mark.parametrize(("text", "command"), HARMLESS.values(), ids=HARMLESS)
async def test_a_command_without_such_an_effect_is_sent(tmp_path, text, command):
    cluster = await observed(text, tmp_path)
    assert await refused(cluster, command) is None
    assert [argv for node in cluster.nodes for argv in node.changes()]


@pytest.mark.slow
@pytest.mark.parametrize(("on_node1", "reason"), [(set(), None), (None, STOPS_WEB)], ids=["gone", "no answer"])
async def test_only_the_hypervisor_can_say_that_a_blocked_machine_is_gone(tmp_path, on_node1, reason):
    cluster = await observed(blocked(cib(ONLY_NODE3, **NODE3_PAUSED)), tmp_path, Hosts({"node1": on_node1}))
    assert await refused(cluster, commands.CleanUp("web")) == reason


@pytest.mark.slow
async def test_a_move_that_leaves_another_machine_without_a_node_is_refused(tmp_path):
    cluster = await observed(cib(APART + bars("db", "node1", "node3"), web={"priority": 1000}), tmp_path)
    await cluster.backend.move_role("k", "web", "2", MoveKind.LIVE)
    task = (await cluster.backend.observe("")).tasks["k"]
    assert (task.phase, task.message.params) == (Phase.FAILED, (("machines", "db"),))
    assert not [argv for node in cluster.nodes for argv in node.changes()]


@pytest.mark.slow_variants
@pytest.mark.parametrize(("owners", "reason"), [("3", ("may-stop-machines", "web")), ("1,3", None)])
async def test_without_a_plan_the_node_of_a_running_machine_cannot_be_forbidden(tmp_path, owners, reason):
    cluster = Cluster(tmp_path, cib())
    cluster.nodes = [RecordedNode(node.node, node.answers) for node in scheduler_nodes(cib(), tmp_path)]
    cluster.backend = Pacemaker(cluster.nodes)
    cluster.backend.harm_checks.hypervisor = Hosts()
    await cluster.backend.observe("")
    assert await refused(cluster, commands.SetResource("web", (("possible_owners", owners),))) == reason


def test_other_possible_owners_never_forbid_all_nodes_in_between(tmp_path):
    view = read_view(cib(bars("web", "node2", "node3")), tmp_path)
    programs = settings.resource_settings(commands.SetResource("web", (("possible_owners", "2"),)), view)
    assert [argv[1] for argv in programs] == ["--delete", "--modify"]


@pytest.mark.slow_variants
@pytest.mark.parametrize("purpose", Purpose)
def test_a_node_is_not_empty_while_a_role_is_being_probed(tmp_path, purpose):
    pause = ban(purpose, WITHOUT_WEB)
    assert list(next_step(pause, read_view(being_probed(cib(bans=[pause])), tmp_path))) == []


def test_a_role_that_is_being_probed_is_not_told_to_leave(tmp_path):
    assert emptying.plan_ban("k", "1", Purpose.PAUSE, read_view(being_probed(cib()), tmp_path)).pattern == WITHOUT_WEB


async def drained(tmp_path, hosts):
    """Return a cluster in which, according to Pacemaker, all roles have just left node1."""
    cluster = await observed(cib(running=[("web", "node2"), ("db", "node2")], bans=[ban()]), tmp_path, hosts)
    await cluster.backend.submit("k", commands.PauseNode("1"))
    return cluster


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("hosts", "code"),
    [
        (Hosts({"node1": {"web"}}, local=frozenset({"web"})), "machines-still-run"),
        (Hosts({"node1": {"outsider"}}), "machines-still-run"),
        (Hosts({}), "no-proof-of-empty-node"),
    ],
    ids=["a role", "a machine outside the cluster", "no answer"],
)
async def test_standby_needs_the_word_of_the_hypervisor(tmp_path, monkeypatch, hosts, code):
    monkeypatch.setattr(stalls, "MIN_STALL_SECONDS", 0)
    monkeypatch.setattr(stalls, "START_GRACE", stalls.START_GRACE * 0)
    cluster = await drained(tmp_path, hosts)
    for _ in range(stalls.MIN_OBSERVATIONS + 1):
        seen = await cluster.backend.observe("")
    assert (seen.tasks["k"].phase, seen.tasks["k"].message.code) == (Phase.FAILED, code)
    assert cluster.programs() == []


async def test_a_machine_on_a_local_disk_does_not_hold_back_standby(tmp_path):
    cluster = await drained(tmp_path, Hosts({"node1": {"outsider"}}, local=frozenset({"outsider"})))
    await cluster.backend.observe("")
    assert [argv for _, argv in cluster.programs()] == STANDBY


async def test_a_drain_does_not_continue_after_the_cluster_was_silent_for_an_hour(tmp_path):
    cluster = await drained(tmp_path, Hosts({"node1": set()}))
    later = cluster.backend._now() + timedelta(hours=1)
    cluster.backend._now = lambda: later
    assert (await cluster.backend.observe("")).tasks["k"].message.code == "overdue-not-sent-again"
    assert cluster.programs() == []


@pytest.mark.slow
async def test_a_drain_that_has_stopped_does_not_continue_by_itself(tmp_path):
    pause = ban(pattern=WITHOUT_WEB)
    cluster = await observed(cib(web=UNMANAGED, bans=[pause]), tmp_path)
    await cluster.backend.submit("k", commands.PauseNode("1"))
    assert (await cluster.backend.observe("")).tasks["k"].message.code == "drain-held"
    for node in cluster.nodes:
        node.calls.clear()
    for later in (being_probed(cib(bans=[pause])), cib(bans=[pause]), cib(running=[("web", "node3")], bans=[ban()])):
        cluster.becomes(later)
        node = (await cluster.backend.observe("")).state.find(Node, "1")
        assert (node.paused, node.drain, node.information.code) == (True, DrainState.FAILED, "drain-unfinished")
    assert not [argv for node in cluster.nodes for argv in node.changes()]


async def test_an_open_drain_does_not_release_a_role_that_has_no_other_node(tmp_path):
    pause = ban(pattern=WITHOUT_WEB)
    cluster = await observed(cib(bars("web", "node2", "node3"), bans=[pause]), tmp_path)
    await cluster.backend.submit("k", commands.PauseNode("1"))
    cluster.backend._queue.forget_sent("k")
    await cluster.backend.observe("")
    assert not [argv for node in cluster.nodes for argv in node.changes() if argv[0] == "cibadmin"]


async def test_the_patch_command_does_not_restart_a_node_on_which_a_machine_runs():
    backend = Pacemaker([RecordedNode(node, script("standby")) for node in NODES], patch_command=("patch",))
    backend.harm_checks.hypervisor = Hosts({"node1": {"outsider"}}, local=frozenset({"outsider"}))
    await backend.observe("")
    with pytest.raises(Refused, match="machines-still-run"):
        await backend.submit("k", commands.PatchNode("1"))


async def test_the_refusals_of_a_blocked_machine_name_the_failure(tmp_path):
    backend = (await observed(blocked(cib()), tmp_path)).backend
    assert backend.refusal(commands.ManageRole, Key("role", "web")).code == "resource-blocked-now"
    assert backend.refusal(commands.StopNode, Key("node", "1")).code == "service-needed"
    assert backend.refusal(commands.StopNode, Key("node", "2")).code == "blocked-on-target"


@pytest.mark.parametrize("text", [blocked(cib()), cib(web=UNMANAGED)], ids=["blocked", "unmanaged"])
def test_a_patching_run_knows_that_a_held_machine_stops_its_drain(tmp_path, text):
    state = cluster_state(text, tmp_path)
    assert (refusal(state, "1").code, refusal(state, "3").code) == ("patching-roles-held", "")


@pytest.mark.slow_variants
@pytest.mark.parametrize("kind", [commands.PauseNode, commands.StopNode])
async def test_a_drain_stops_a_running_machine_if_that_was_accepted(tmp_path, kind):
    cluster = await observed(cib(bars("web", "node2", "node3")), tmp_path)
    assert await refused(cluster, kind("1", accept=("owners",))) is None
