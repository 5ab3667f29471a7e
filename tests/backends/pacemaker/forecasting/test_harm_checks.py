"""What the checks decide when an answer is missing, and the checks of jobs, failbacks and forecasts."""

from contextlib import nullcontext
from dataclasses import replace
from types import SimpleNamespace

import pytest

from clustermgr.backends.pacemaker.acting import settings
from clustermgr.backends.pacemaker.forecasting import confirmations
from clustermgr.backends.pacemaker.forecasting.own_commands import MoveLive
from clustermgr.backends.pacemaker.forecasting.refusals import expected_refusals
from clustermgr.backends.pacemaker.parsing.monitor import Attribute, Unit
from clusters.contract.backend import Refused
from clusters.domain import commands
from clusters.domain.messages import from_parameter, say
from clusters.domain.values.impact import NO_HARM
from tests.backends.pacemaker.acting.test_fencing_checks import LEFT
from tests.backends.pacemaker.acting.test_harm_checks import APART, NODE3_PAUSED, UNMANAGED, bars, cib
from tests.backends.pacemaker.forecasting.small_view import Hypervisors, checks, instance, move, node, now, role, view
from tests.backends.pacemaker.pacemaker_programs import NODES, needs_pacemaker, read_view
from tests.support.small_cluster import cluster

ENOUGH = 99
"""The scheduler makes all plans in time."""
STOP_VOLUME = commands.StopRole("volume-clone")
TO_NODE3 = commands.SetResource("web", (("possible_owners", "3"),))
RESUME = commands.ResumeNode("3", commands.Failback.IMMEDIATE)
CANNOT_MIGRATE = {"allow_migrate": "false"}
EMPTY = {name: set() for name in NODES}


@pytest.mark.parametrize(("machines", "connected", "reason"), [
    (EMPTY, NODES, None),
    (EMPTY | {"node3": {"outsider"}}, NODES, say("would-remove-storage", machines="outsider")),
    (EMPTY | {"node3": None}, NODES, say("no-proof-of-unused-storage", nodes="node3")),
    (EMPTY, ("node1", "node2"), say("no-proof-of-unused-storage", nodes="node3")),
], ids=["unused", "used", "no answer", "no connection"])  # fmt: skip
async def test_a_volume_stops_only_if_each_of_its_nodes_says_that_it_is_unused(machines, connected, reason):
    refusal = await checks(Hypervisors(machines), nodes=connected).command_refusal(STOP_VOLUME, view(), now())
    assert (refusal or None) == reason


async def test_a_refusal_does_not_name_a_machine_that_is_known_to_be_gone():
    before = view(
        role("web", "1", managed=False), role("db", "2", managed=False), *(node(n, standby=True) for n in "12")
    )
    gone_or_silent = checks(Hypervisors({"node1": set(), "node2": None}))
    refusal = await gone_or_silent.command_refusal(commands.MaintainCluster(on=False), before, now())
    assert refusal == say("may-stop-machines", machines="db")


class SilentAboutFiles(Hypervisors):
    async def using(self, node, folders, ignored):
        return None


GUEST = node("guest", guest_resource="db")
OUTSIDER = {"node3": {"outsider"}, "guest": {"outsider"}}
# The node, the facts, the hypervisors, and the nodes to which the console has a connection.
STANDBY = {
    "the files of a machine are unknown": ("3", (), SilentAboutFiles(OUTSIDER), NODES, "no-proof-of-empty-node"),
    "a host without a connection": ("3", (), Hypervisors(), ("node1",), "no-proof-of-empty-node"),
    "a guest node without a connection": ("guest", (GUEST,), Hypervisors(OUTSIDER), NODES, ""),
    "a guest node that runs a machine": (
        "guest", (GUEST,), Hypervisors({"guest": {"web"}}), (*NODES, "guest"), "machines-still-run",
    ),
    "no storage stops": ("guest", (GUEST,), SilentAboutFiles(OUTSIDER), (*NODES, "guest"), ""),
}  # fmt: skip


@pytest.mark.parametrize(("on", "facts", "hypervisors", "connected", "code"), STANDBY.values(), ids=STANDBY)
async def test_standby_needs_a_whole_answer_of_each_node_that_can_have_machines(
    on, facts, hypervisors, connected, code
):
    assert (await checks(hypervisors, nodes=connected).emptied_node_refusal(on, view(*facts))).code == code


@pytest.mark.parametrize(("copies", "code"), [("3", ""), ("23", "mirror-needs-node")])
async def test_a_node_keeps_its_mirror_only_for_other_copies(copies, code):
    members = tuple(instance("data", on, agent="ocf:linbit:drbd") for on in copies)
    before = view(Unit("mirror", "clone", False, members))
    is_current = Attribute("node3", "master-data", "10000")
    before = replace(before, monitor=replace(before.monitor, attributes=(is_current,)))
    assert (await checks().restart_refusal("3", before)).code == code


async def test_without_a_plan_no_machine_fails_back_to_a_hypervisor_that_is_down():
    down = checks(Hypervisors(down=frozenset("3")))
    refused = await down.failbacks_refusal(RESUME, [move("web", "node3")], (), view(), now())
    assert refused == {"web": say("hypervisor-down", node="3")}


@pytest.mark.parametrize(("age_s", "waiting", "is_kept"), [(299, (), True), (301, {"k"}, True), (301, (), False)])
def test_a_confirmation_is_kept_while_its_command_can_still_be_sent(monkeypatch, age_s, waiting, is_kept):
    kept = confirmations.Confirmations()
    kept.state = cluster()
    monkeypatch.setattr(confirmations, "time", SimpleNamespace(monotonic=lambda: 0))
    kept.add("k", commands.StopRole("web"), NO_HARM)
    monkeypatch.setattr(confirmations, "time", SimpleNamespace(monotonic=lambda: age_s))
    kept.forget_old(waiting)
    with pytest.raises(Refused, match="more-than-confirmed") if is_kept else nullcontext():
        kept.require("k")


def with_scheduler(text, folder, plans=ENOUGH, **hypervisors):
    return checks(Hypervisors(**hypervisors), text=text, plans=plans), read_view(text, folder)


WEB_DISPLACES_DB = APART + bars("db", "node1", "node3")
STOPS_DB = say("would-stop-machines", machines="db")


@needs_pacemaker
async def test_a_harmful_move_is_refused_although_the_plan_without_it_is_late(tmp_path):
    slow, before = with_scheduler(cib(WEB_DISPLACES_DB, web={"priority": 1000}), tmp_path, plans=1)
    assert await slow.moves_refusal([move("web", "node2")], (), before, now()) == {"web": STOPS_DB}


@needs_pacemaker
async def test_a_harmful_command_is_refused_although_the_plan_without_it_is_late(tmp_path):
    prefers = '<rsc_location id="prefers" rsc="web" node="node2" score="INFINITY"/>'
    text = cib(WEB_DISPLACES_DB + prefers, web={"priority": 1000, **UNMANAGED})
    slow, before = with_scheduler(text, tmp_path, plans=1)
    assert await slow.command_refusal(commands.ManageRole("web", on=True), before, now()) == STOPS_DB


@needs_pacemaker
@pytest.mark.slow
async def test_the_stop_of_a_node_is_checked_as_its_drain_because_its_dialog_asks_about_quorum(tmp_path):
    made, before = with_scheduler(cib(states={"node3": LEFT}), tmp_path)
    assert not await made.command_refusal(commands.StopNode("1"), before, now())


JOBS = {
    "a stop": (cib(**NODE3_PAUSED), ENOUGH, "would-stop-machines"),
    "a restart": (cib(web=CANNOT_MIGRATE), ENOUGH, "would-restart-machines"),
    "a live migration": (cib(), ENOUGH, ""),
    "no plan": (cib(), 0, "stops-not-checked"),
}


@needs_pacemaker
@pytest.mark.slow_variants
@pytest.mark.parametrize(("text", "plans", "code"), JOBS.values(), ids=JOBS)
async def test_the_step_of_a_job_stops_no_machine_whatever_the_hypervisors_say(tmp_path, text, plans, code):
    empty, before = with_scheduler(text, tmp_path, plans, machines=EMPTY)
    assert (await empty.programs_refusal(list(settings.resource_settings(TO_NODE3, before)), before)).code == code


@needs_pacemaker
@pytest.mark.slow
@pytest.mark.parametrize(("may_restart", "code"), [(True, ""), (False, "would-restart-machines")])
async def test_a_drain_restarts_a_machine_only_if_a_dialog_has_said_so(tmp_path, may_restart, code):
    made, before = with_scheduler(cib(web=CANNOT_MIGRATE), tmp_path)
    assert (await made.command_refusal(commands.PauseNode("1"), before, now(), may_restart)).code == code


@needs_pacemaker
@pytest.mark.slow
@pytest.mark.parametrize(("text", "down", "plans", "codes"), [
    (cib(bars("web", "node3"), **NODE3_PAUSED), "", 1, {"web": "failback-not-checked", "db": "failback-not-checked"}),
    (cib(**NODE3_PAUSED), "1", ENOUGH, {"web": "hypervisor-holds-machines"}),
], ids=["the search for the harmful one is late", "one hypervisor is down"])  # fmt: skip
async def test_only_failbacks_that_have_passed_together_are_sent(tmp_path, text, down, plans, codes):
    made, before = with_scheduler(text, tmp_path, plans, down=frozenset(down))
    refused = await made.failbacks_refusal(RESUME, [move("web", "node3"), move("db", "node3")], (), before, now())
    assert {name: why.code for name, why in refused.items()} == codes


@needs_pacemaker
@pytest.mark.slow
async def test_a_failback_pulls_no_machine_away_from_a_hypervisor_that_is_down(tmp_path):
    follows = '<rsc_colocation id="near" rsc="db" with-rsc="web" score="1000"/>'
    text = cib(follows + bars("db", "node1") + bars("web", "node2"), **NODE3_PAUSED)
    made, before = with_scheduler(text, tmp_path, down=frozenset("2"))
    refused = await made.failbacks_refusal(RESUME, [move("web", "node3")], (), before, now())
    assert refused == {"web": say("hypervisor-holds-machines", node="2")}


FORECASTS = {
    "a harmful command": (cib(**NODE3_PAUSED), [TO_NODE3], ["would-stop-machines"]),
    "a harmless command": (cib(), [TO_NODE3], []),
    "several commands, which are checked when they are sent": (
        cib(**NODE3_PAUSED), [TO_NODE3, commands.ResumeNode("3")], [],
    ),
    "a move to a forbidden node": (cib(bars("web", "node3")), [MoveLive("web", "3")], ["target-forbidden"]),
    "a live migration that would restart": (cib(web=CANNOT_MIGRATE), [MoveLive("web", "3")], ["would-be-restarted"]),
    "a move that is meant to restart": (cib(web=CANNOT_MIGRATE), [commands.MoveRole("web", "3")], []),
    "a move to its own node, or of a deleted role": (cib(), [MoveLive("web", "1"), MoveLive("gone", "3")], []),
}  # fmt: skip


@needs_pacemaker
@pytest.mark.slow_variants
@pytest.mark.parametrize(("text", "requested", "codes"), FORECASTS.values(), ids=FORECASTS)
async def test_a_forecast_says_why_the_request_would_be_refused(tmp_path, text, requested, codes):
    made, before = with_scheduler(text, tmp_path)
    findings = await expected_refusals(requested, made, before, now())
    reasons = [[why.code for why in from_parameter(dict(finding.params)["why"])] for finding in findings]
    assert reasons == ([codes] if codes else [])
