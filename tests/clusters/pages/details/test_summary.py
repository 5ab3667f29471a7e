"""The first block of a summary: is the machine well, where does it run, and what has happened last."""

import re
from dataclasses import replace
from html import unescape

import pytest
from django.template.loader import render_to_string

from clusters.domain.commands import PauseNode
from clusters.domain.items import Disk, Node
from clusters.domain.states import NodeState
from clusters.models import Cluster
from clusters.presenters.current_state import load_state_once, state_of
from clusters.presenters.details.details import details
from tests.clusters.incidents import test_plans
from tests.clusters.incidents.levels.watch import HOUR, MINUTE, LabWatch
from tests.support import sample_cluster
from vms.domain.commands import LiveMigrate, PauseMachine, ResumeMachine, ShutDownMachine
from vms.domain.hardware import VirtualDisk
from vms.domain.items import Heartbeat, VirtualMachine

SETUP = "cluster name=LAB profile=2022 nodes=3 witness=share\ncsv vol1\nvm web on=N1\nvm db on=N2\n"


def words(html):
    html = re.sub(r"<time.*?</time>", "T", html)
    return " ".join(unescape(re.sub(r"<[^>]+>", " ", html)).split())


def summary(name="web", kind="role"):
    cluster = load_state_once(Cluster.objects.get())
    found = next(key for key in state_of(cluster).kinds[kind] if state_of(cluster).get(key).name == name)
    return details(cluster, kind, found.id).body


def shown(body, **context):
    return words(render_to_string("clusters/details/_summary.html", {"body": body, **context}))


@pytest.fixture(params=["simulator", "windows"])
def watch(request, db, monkeypatch):
    watch = LabWatch(monkeypatch, request.param, SETUP)
    watch.wait(HOUR)
    return watch


@pytest.fixture
def night(db, monkeypatch):
    monkeypatch.setattr(test_plans, "SETUP", f"{SETUP}----\nok\n")
    night = test_plans.Night(monkeypatch)
    night.after(HOUR, steps=2)
    return night


def changed_machine(cluster, **changes):
    machine = state_of(cluster).find(VirtualMachine, "dc-02")
    sample_cluster.store(cluster, instead=(replace(machine, **changes),))
    return summary("DC-02")


@pytest.mark.thorough_variants
@pytest.mark.slow
def test_a_healthy_machine_names_its_node_and_has_no_problem(watch):
    body = summary()
    assert "Running on N1 Up for T , since T Heartbeat: OK" in shown(body)
    assert (body.headline.mark.tone, body.problem, body.progress) == ("calm", None, None)


@pytest.mark.thorough_variants
@pytest.mark.slow
def test_a_failover_is_the_last_event(watch):
    watch.run("fail power N1", 10 * MINUTE)
    assert re.search(r"from N1: Failover\.", " ".join(event.text for event in summary().last_events))


@pytest.mark.slow
def test_a_machine_that_was_restarted_does_not_read_as_failed(db, monkeypatch):
    watch = LabWatch(monkeypatch, "simulator", SETUP)
    watch.wait(HOUR)
    watch.run("fail guest-crash web", 5 * MINUTE)
    assert summary().last_events[0].text == "Failed. It runs again."


@pytest.mark.thorough_variants
@pytest.mark.slow
def test_a_machine_that_cannot_start_is_red_and_has_its_incident(watch):
    watch.run("fail start-fails web.vm\nfail guest-crash web", HOUR)
    body = summary()
    assert (body.headline.mark.tone, body.headline.text.link) == ("crit", "")
    assert body.problem.text
    assert "/incidents/" in body.problem.incident_href


@pytest.mark.slow
def test_a_machine_that_was_shut_down_is_calm_and_names_who_asked(night):
    night.request(ShutDownMachine("web"))
    body = summary()
    assert (body.headline.mark.tone, body.problem) == ("calm", None)
    assert re.search(r"Off For T , since T Owner node N1 .* T Shut down, requested by \w+\.", shown(body))


@pytest.mark.slow
def test_a_migration_shows_its_progress_and_is_then_one_event(night):
    night.request(LiveMigrate("web", "N3"), seconds=2)
    assert re.search(r"Live migrating to N3 .*Still on N1 .* \d+ % .*by \w+, T Cancel migration…", shown(summary()))
    night.after(5 * MINUTE, steps=10)
    (event,) = summary().last_events
    assert event.text == "Live migration from N1, requested by root."
    assert event.evidence.startswith("The guest paused for")


@pytest.mark.slow
def test_a_node_names_its_roles_and_its_last_request(night):
    assert "Up, with 1 role" in shown(summary("N1", "node").summary)
    night.request(PauseNode("N1"))
    assert re.search(r"Paused, drained No roles .* T Drain, requested by", shown(summary("N1", "node").summary))


@pytest.mark.slow
def test_a_machine_on_an_isolated_node_names_that_and_claims_no_heartbeat(db, monkeypatch):
    watch = LabWatch(monkeypatch, "simulator", SETUP)
    watch.wait(HOUR)
    watch.run("fail isolate N1")
    text = shown(summary())
    assert ("Unmonitored on N1" in text, "Heartbeat" in text) == (True, False)
    assert "N1" in summary().problem.text


@pytest.mark.thorough_variants
@pytest.mark.slow
def test_a_machine_without_its_volume_marks_it_and_is_not_offered_a_start(watch):
    watch.run("fail volume vol1", 2 * MINUTE)
    body = summary()
    assert (body.headline.mark.tone, body.key_facts[2].fact.mark.tone) == ("crit", "crit")
    assert "start-role" not in render_to_string("clusters/details/_summary.html", {"body": body})


@pytest.mark.slow
def test_a_paused_machine_offers_resume_and_still_names_its_last_move(night):
    for command in (LiveMigrate("web", "N3"), PauseMachine("web"), ResumeMachine("web"), PauseMachine("web")):
        night.request(command)
    body = summary()
    assert "resume-machine" in body.problem.step.href
    assert [event.text.split(",")[0] for event in body.last_events] == ["Pause", "Live migration from N1"]


@pytest.mark.parametrize(
    ("heartbeat", "has_services", "tone"),
    [(Heartbeat.LOST, False, "warn"), (Heartbeat.NO_CONTACT, True, "warn"), (Heartbeat.NO_CONTACT, False, "calm")],
)
def test_a_missing_heartbeat_is_amber_unless_the_guest_cannot_have_one(cluster, heartbeat, has_services, tone):
    body = changed_machine(cluster, heartbeat=heartbeat, guest_shutdown=has_services)
    assert (body.headline.mark.tone, ", no heartbeat" in shown(body)) == (tone, tone == "warn")


def test_each_of_many_addresses_and_volumes_stands_once(cluster):
    addresses = tuple(f"10.0.0.{number}" for number in range(1, 7))
    volumes = list(state_of(cluster).all(Disk))[:4]
    disks = tuple(VirtualDisk(id=one.id, name=f"Disk {place}", volume=one.id) for place, one in enumerate(volumes))
    body = changed_machine(cluster, ip_addresses=addresses, disk=volumes[0].id, disks=disks)
    text = shown(body)
    assert [text.count(address) for address in addresses] == [1] * 6
    assert [(key.fact.label, key.more) for key in body.key_facts] == [
        ("IP address", 5), ("Guest", 0), ("Volume", 3), ("Tags", 0)
    ]  # fmt: skip
    assert [fact.text for fact in body.groups[1].facts if fact.label == "Volume"] == sorted(
        one.name for one in volumes[1:]
    )


def test_a_name_that_looks_like_a_placeholder_stays_text(cluster, bob):
    node = state_of(cluster).find(Node, state_of(cluster).find(VirtualMachine, "dc-02").owner)
    sample_cluster.store(cluster, instead=(replace(node, name="<i>%(link)s"),))
    assert ">&lt;i&gt;%(link)s</a>" in bob.get("/clusters/ams/roles/dc-02").text


def test_a_selection_uses_the_problems_that_the_page_has_computed(bob, django_assert_max_num_queries):
    bob.get("/clusters/ams/roles/")
    with django_assert_max_num_queries(20):
        assert "Running on" in bob.get("/clusters/ams/selection/?kind=role&sel=dc-02").text


@pytest.mark.parametrize(("state", "is_said"), [(NodeState.UP, True), (NodeState.UNKNOWN, False)])
def test_an_unknown_node_is_not_said_to_have_no_roles(cluster, state, is_said):
    sample_cluster.store(cluster, instead=(Node("empty", "EMPTY", state=state),))
    assert ("No roles" in shown(summary("EMPTY", "node").summary)) is is_said
