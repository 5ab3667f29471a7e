"""A run interrupts only what its plan has shown, and opens no incident if it goes as planned."""

from datetime import UTC, datetime

import pytest

from clustermgr.backends.simulator.machines import samples
from clustermgr.maintenance.api.patching_values import describe_run
from clustermgr.maintenance.domain.patching.impacts import impact_of_run
from clustermgr.maintenance.models import PatchingRun
from clustermgr.maintenance.services import patching
from clusters.domain.commands import PauseNode, SetCluster, SetResource, SetRole
from clusters.domain.items import Role
from clusters.domain.states import RoleType
from clusters.models import Incident, Operation
from clusters.operations import services
from tests.clusters.confirmation.reading import Block
from tests.history.observed_cluster import ObservedCluster, texts
from tests.support.form_fields import Fields
from tests.winlab.script import Script
from vms.domain.commands import PauseMachine, SetOfflineAction
from vms.domain.items import OfflineAction

pytestmark = [pytest.mark.slow, pytest.mark.django_db(transaction=True)]

CLUSTER = """cluster nodes=3 AutoBalancerMode=0
csv vol1
vm web on=N1
vm low1 on=N1 priority=low
vm low2 on=N1 priority=low
vm gpu on=N1 possible=N1
----
ok"""
RUN = {"node": ["N1"], "how": "restart", "fails_back": "on", "shut_down": "gpu"}
LIVE = {"live_migrates_all": "on"}


@pytest.fixture
def lab(monkeypatch):
    return ObservedCluster(Script.of_scenario(CLUSTER).cluster, monkeypatch)


def as_shown(lab, form):
    shown = lab.client.get(f"{lab.path}patching/interruptions/", form).content.decode()
    return form | {"impact": Fields(shown.replace("disabled", "")).values["impact"]}


def start(lab, form):
    assert lab.client.post(f"{lab.path}patching/", as_shown(lab, form)).status_code == 302


def run():
    return patching.run_of(PatchingRun.objects.get())


def until(lab, condition=lambda: run().has_ended, seconds=20):
    for _ in range(400):
        patching.step(PatchingRun.objects.get())
        lab.advance(seconds)
        if condition():
            return
    raise AssertionError(run())


def reported(lab):
    return set(
        texts(lab.page(f"patching/{PatchingRun.objects.get().pk}/"), ("interrupted",), ("header", "thead", "td"))
    )


def planned():
    return {one.role for one in impact_of_run(run()).interruptions() if one.role}


def owners(lab):
    return {role.id: role.owner for role in lab.engine.state().all(Role) if role.type is RoleType.VIRTUAL_MACHINE}


def make_worse(lab):
    """A paused machine leaves by its offline action."""
    for command in (SetOfflineAction("web", OfflineAction.TURN_OFF), PauseMachine("web")):
        services.request(lab.cluster, command, lab.user)
        lab.advance(5)
        lab.advance(5)


@pytest.mark.thorough_variants
@pytest.mark.parametrize(("option", "expected"), [({}, {"gpu", "low1", "low2"}), (LIVE, {"gpu"})])
def test_the_report_lists_what_the_plan_has_shown(lab, option, expected):
    before = owners(lab)
    start(lab, RUN | option)
    until(lab)
    assert reported(lab) == planned() == expected
    assert owners(lab) == before
    assert not list(Incident.objects.values_list("rule", "key", "summary", "began_at"))
    assert {row.action for row in Operation.objects.all() if row.impact is None} == {"start-role"}


def test_the_plan_follows_the_form_and_comes_back_with_a_difference(lab):
    assert "live_migrates_all" in Fields(lab.page("patching/")).values
    assert "2 of 3 nodes can be drained" in lab.page("patching/")
    assert "All 3 nodes can be drained" in lab.page("patching/interruptions/?node=N1&node=N2&node=N3&shut_down=gpu")
    form = as_shown(lab, RUN | LIVE)
    assert "--live-migrate-all on" in lab.client.post(f"{lab.path}patching/command/", form).content.decode()
    make_worse(lab)
    refused = lab.client.post(f"{lab.path}patching/", form).content.decode()
    assert "web: “Power cut, restart” instead of" in refused
    assert lab.client.post(f"{lab.path}patching/", Fields(refused).values).status_code == 302


@pytest.mark.thorough
def test_a_worse_drain_stops_no_machine_and_continues_without_its_cause(lab):
    start(lab, RUN)
    make_worse(lab)
    until(lab, lambda: run().nodes[0].needs_person, seconds=300)
    assert "web: “Power cut, restart” instead of" in lab.page(f"patching/{PatchingRun.objects.get().pk}/")
    assert not Operation.objects.filter(token__startswith="patching").exists()
    for line in ("resume-vm web", "set role web priority=low"):  # the rule covers this
        lab.request(line)
        lab.advance(5)
    until(lab)
    assert run().nodes[0].was_patched


@pytest.mark.thorough
def test_a_worse_failback_is_left_out_and_the_node_returns(lab):
    start(lab, RUN)
    until(lab, lambda: run().nodes[0].stage == "restarting")
    make_worse(lab)
    until(lab, seconds=60)
    assert owners(lab)["web"] != "N1"
    assert lab.engine.facts.role("gpu").status == "running"
    assert run().nodes[0].remark.code == "patching-without-failback"


@pytest.mark.thorough
def test_a_failed_live_migration_pauses_no_machine_and_keeps_its_cause(lab):
    before = owners(lab)
    lab.request("fail migration-fails low1")
    start(lab, RUN | LIVE | {"unattended": "on"})
    until(lab)
    (node,) = describe_run("lab", PatchingRun.objects.get(), {})["nodes"]
    assert (node["stage"], node["message"]["code"]) == ("done", "patching-migration-failed")
    assert (reported(lab), owners(lab)) == ({"gpu"}, before)


def test_a_node_that_does_not_return_is_an_incident_also_without_a_person(lab):
    start(lab, RUN | {"node": ["N2"], "unattended": "on"})
    until(lab, lambda: lab.engine.facts.node("N2").state == "down")
    lab.request("fail power N2")
    assert not Incident.objects.exists()
    until(lab, seconds=300)
    assert Incident.objects.filter(rule="node-down", key="N2", ended_at=None).exists()


@pytest.mark.thorough
@pytest.mark.parametrize("option", [{}, LIVE, LIVE | {"at_once": "2"}], ids=["drain", "live", "two"])
def test_the_demo(monkeypatch, option):
    lab = ObservedCluster(samples.amsterdam(datetime(2026, 1, 5, 8, tzinfo=UTC)), monkeypatch)
    state = lab.engine.state()
    before = owners(lab)
    pin = SetResource(state.resources_of("MON-01")[0].id, (("possible_owners", before["MON-01"]),))
    for command in (pin, SetCluster((("AutoBalancerMode", "0"),))):
        services.request(lab.cluster, command, lab.user)
    lab.advance(5)
    lab.advance(5)
    incidents = list(Incident.objects.values_list("rule", "key", "times"))
    start(lab, RUN | option | {"node": [node.id for node in state.nodes()], "shut_down": "MON-01"})
    until(lab, seconds=45)
    assert all(work.was_patched for work in run().nodes)
    assert reported(lab) == planned()
    assert not option or reported(lab) & before.keys() == {"MON-01"}
    assert "at_once" in option or owners(lab) == before
    assert list(Incident.objects.values_list("rule", "key", "times")) == incidents


@pytest.mark.thorough_variants
@pytest.mark.parametrize(
    ("command", "reason"),
    [
        (
            SetRole("low1", (("preferred_owners", "N1"), ("failback", "on"))),
            "Failback to a preferred owner, without live migration",
        ),
        (PauseNode("N1"), "Failback after an earlier drain, without live migration"),
    ],
)
def test_the_plan_says_why_failback_pauses_a_machine(lab, command, reason):
    plan = "patching/interruptions/?node=N1&fails_back=on&live_migrates_all=on&shut_down=gpu"
    assert "Failback" not in lab.page(plan)
    services.request(lab.cluster, command, lab.user)
    lab.advance(5)
    lab.advance(600)
    assert Block(lab.page(plan)).rows["low1"][1] == reason
