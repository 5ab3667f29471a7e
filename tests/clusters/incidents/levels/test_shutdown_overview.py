"""The overview, the strip and the tree of a cluster that shuts down and starts."""

import re
from dataclasses import replace
from datetime import timedelta
from html import unescape

import pytest
from django.template.loader import render_to_string
from django.utils import timezone

from clusters.domain import codec
from clusters.domain.actions.definition import Tier
from clusters.domain.commands import StartCluster, StopCluster
from clusters.domain.items import Role, key_of
from clusters.domain.keys import Key
from clusters.domain.limits import refuse_all
from clusters.domain.messages import say
from clusters.domain.operations import Status
from clusters.domain.placement.other_machines import OtherMachine
from clusters.domain.states import NodeState, RoleState
from clusters.domain.times.moments import with_moment
from clusters.domain.values.traits import Trait
from clusters.models import Claim, Cluster, Incident, Operation
from clusters.operations import services
from clusters.presenters.actions.menu import action_menu
from clusters.presenters.actions.notices import with_notice
from clusters.presenters.current_state import load_state_once
from clusters.presenters.dashboard.activity import newest, recent_incidents
from clusters.presenters.lists.power import power_of
from clusters.presenters.lists.servers import Server, Service
from clusters.presenters.pages.overview import present_overview
from clusters.presenters.pages.status_strip import present_strip
from clusters.presenters.pages.tree import cluster_item, flatten
from clusters.presenters.power import lines
from clusters.presenters.power.lines import lost_lines, server_lines
from clusters.presenters.power.panels import present_panels
from tests.clusters.incidents import test_plans
from tests.clusters.incidents.levels.watch import DAY, HOUR, MINUTE, LabWatch
from tests.support.api_client import ApiClient
from tests.support.responses import text

pytestmark = pytest.mark.slow

SETUP = """cluster name=LAB profile=2022 nodes=3 witness=share
csv vol1
vm web on=N1
vm db on=N2 priority=high
vm lab on=N3 priority=none
"""
SECOND = timedelta(seconds=1)
SWITCH_OFF = "You can switch the servers off now"


@pytest.fixture
def night(db, monkeypatch):
    monkeypatch.setattr(test_plans, "SETUP", f"{SETUP}----\nok\n")
    night = test_plans.Night(monkeypatch)
    night.after(HOUR, steps=2)
    return night


def loaded():
    return load_state_once(Cluster.objects.get())


def words(html):
    html = re.sub(r"<time.*?</time>", "T", html)
    return " ".join(unescape(re.sub(r"<[^>]+>", "", re.sub(r"</(p|li|h2|th|td)>", " ", html))).split())


def overview():
    cluster = loaded()
    context = {"cluster": cluster, "overview": present_overview(cluster)}
    return words(render_to_string("clusters/overview/_overview.html", context))


def strip():
    return words(render_to_string("clusters/frame/_strip.html", {"strip": present_strip(loaded())}).split("</li>")[0])


def badges():
    items = (item for item in flatten(cluster_item(loaded())) if not item.dom_id.endswith("events"))
    return {item.label: (item.badge.shape, item.badge.tone) for item in items if item.badge}


def activity():
    clusters = {loaded().pk: loaded()}
    entries = newest(clusters, recent_incidents(clusters, timezone.now()), timezone.now())
    return [" ".join(f"{entry.title} {entry.detail}".split()) for entry in entries]


def shut_down(night):
    services.request(night.cluster, StopCluster(), night.user, "Power <work>")
    night.after(timedelta())
    night.after(4 * MINUTE, steps=8)


def test_the_servers_stay_on_until_every_role_has_stopped(night):
    services.request(night.cluster, StopCluster(), night.user, "Power <work>")
    night.after(SECOND, steps=2)
    page = overview()
    assert "Shutting down By root at T, T ago: “Power <work>” 0 of 3 roles have stopped Keep the servers on." in page
    assert SWITCH_OFF not in page
    assert strip() == "Shutting down 0 of 3 roles have stopped"
    night.after(4 * MINUTE, steps=8)
    page = overview()
    assert f"Start cluster… All roles have stopped. {SWITCH_OFF}" in page
    assert "N1 Responds Stopped" in page
    assert "High 1 saved 1 Medium 1 saved 1 Stay off lab 1" in page
    assert not re.search("uorum|itness|Unknown |is shut down|Can lose", page.split("Last known:")[1])
    assert strip() == "Shut down by root at T"
    assert badges() == {"LAB": ("power", "work")}
    assert activity() == ["Shut down by root"]


def test_a_planned_shutdown_is_not_critical_for_programs(night):
    shut_down(night)
    api = ApiClient(night.user)
    (found,) = api.get("clusters", state="ok", level="planned").json()["items"]
    assert (found["state"], found["level"]) == ("ok", "planned")
    assert not api.get("clusters", state="critical").json()["items"]
    assert not api.get("clusters", level="ok").json()["items"]
    assert api.get("clusters", level="fine").status_code == 422


def test_the_servers_stay_on_while_a_machine_outside_the_cluster_may_run(night, monkeypatch):
    shut_down(night)
    monkeypatch.setattr(lines, "other_machines", lambda state: [OtherMachine("PILOT-01", "N1", 1024)])
    page = overview()
    assert "outside the cluster may still be running: PILOT-01. Shut them down before" in page
    assert SWITCH_OFF not in page


def test_a_good_start_ends_with_a_quiet_result(night):
    shut_down(night)
    night.after(35 * MINUTE)
    services.request(night.cluster, StartCluster(), night.user)
    night.after(SECOND, steps=2)
    assert "The cluster was shut down for 39 min. 0 of 2 roles run" in overview()
    assert strip() == "Starting 0 of 2 roles run"
    night.after(4 * MINUTE, steps=16)
    page = overview()
    assert "Nothing is down All 2 roles run again. Started by root at T, which took" in page
    assert "lab: Saved · It ran before, and stays off because its priority is No Auto Start. Start…" in page
    assert activity() == ["Started by root", "Shut down by root for 39 min"]


def test_a_role_that_does_not_come_back_has_its_cause_and_its_step(night):
    shut_down(night)
    night.outside("fail start-fails web.vm")
    night.request(StartCluster(), seconds=240)
    night.after(20 * MINUTE, steps=4)
    page = overview()
    assert "1 role did not come back 1 of 2 runs again. Started by root" in page
    assert re.search(r"web: Failed · .+? Start… lab: Saved", page)
    assert "Roles did not come back" not in page
    assert strip() == "Critical web did not come back."


@pytest.mark.thorough_variants
@pytest.mark.parametrize("fails", [False, True])
def test_a_second_shutdown_remembers_the_roles_that_were_not_back_yet(night, fails):
    night.outside("add-set first members=db delay=60\nadd-set second members=web after=first")
    shut_down(night)
    services.request(night.cluster, StartCluster(), night.user)
    for _ in range(60):
        night.after(SECOND)
        if night.script.cluster.facts.role("db").state is RoleState.PENDING:
            break
    night.after(SECOND)
    assert strip() == "Starting 0 of 2 roles run"
    Operation.objects.update(status=Status.SUCCEEDED)  # as on Windows, where the start ends with the quorum
    Claim.objects.all().delete()
    shut_down(night)
    if fails:
        night.outside("fail start-fails web.vm")
    night.request(StartCluster(), seconds=240)
    night.after(20 * MINUTE, steps=4)
    assert ("1 role did not come back 1 of 2 runs again." if fails else "All 2 roles run again.") in overview()


def test_a_shutdown_whose_request_may_be_lost_is_offered_again(night, client):
    operation = services.request(night.cluster, StopCluster(), night.user)
    reason = codec.encode(say("windows-stop-unanswered"))
    Operation.objects.filter(pk=operation.pk).update(status=Status.LOST, message=reason, ended_at=night.now)
    Claim.objects.all().delete()
    night.after(MINUTE, steps=2)
    client.force_login(night.user)
    page = words(text(client.get(f"/clusters/lab/incidents/{Incident.objects.get().pk}/")))
    assert "Shut down cluster has an unknown result" in page
    assert "The request may not have reached the cluster" in page
    assert re.search(r"The cluster is still running\. ?Shut down cluster…", page)
    assert "Shut down cluster failed" not in page


def test_servers_that_have_booted_are_not_to_be_switched_off(night):
    shut_down(night)
    night.outside("fail power N1 N2 N3")
    night.outside("heal\nfail power N3", seconds=300)
    assert "All roles have stopped. No response from N3." in overview()
    night.outside("heal", seconds=300)
    assert "All roles have stopped. All servers respond again." in overview()


def test_a_node_that_stays_off_is_named(night):
    shut_down(night)
    night.outside("fail power N3")
    assert "N3 No response since T" in overview()
    night.request(StartCluster(), seconds=240)
    night.after(20 * MINUTE, steps=4)
    assert any("N3" in line.mark.word for line in present_overview(loaded()).dashboard.answer.lines)


def test_a_cluster_that_stays_off_for_a_day_can_be_acknowledged(night):
    shut_down(night)
    night.after(DAY + MINUTE)
    answer = present_overview(loaded()).phase.answer
    assert (answer.mark.word, answer.mark.tone, answer.lines) == ("Shut down", "warn", ())
    assert "Acknowledge…" in overview()


def test_a_node_that_fails_during_the_shutdown_takes_the_headline(night):
    night.outside("fail guest-slow web seconds=200\nfail power N3", seconds=300)
    services.request(night.cluster, StopCluster(), night.user)
    night.after(SECOND, steps=2)
    page = overview()
    assert page.index("N3 is down") < page.index("Shutting down · By root") < page.index("Keep the servers on.")
    assert present_overview(loaded()).phase.answer.mark.tone == "crit"
    assert [link.mark.word for link in present_strip(loaded()).drains] == ["Shutting down"]
    assert badges()["Nodes"] == ("crit", "crit")


def test_looking_back_offers_no_start(night, client):
    shut_down(night)
    then = night.script.cluster.moment()
    night.after(10 * MINUTE)
    client.force_login(night.user)
    assert 'id="start-cluster"' in text(client.get("/clusters/lab/"))
    night.request(StartCluster())
    page = text(client.get(with_moment("/clusters/lab/", then), follow=True))
    assert "All roles have stopped." in page
    assert 'id="start-cluster"' not in page


@pytest.mark.thorough_variants
def test_a_stop_from_outside_is_red_and_survives_silent_servers(calm_watch_of):
    watch = calm_watch_of(SETUP)
    watch.run("stop-cluster", 5 * MINUTE)
    page = overview()
    assert "Shut down from outside At T, T ago. All 3 nodes left the cluster in order. Start cluster…" in page
    assert "It may have been UPS software. Acknowledge…" in page
    assert badges() == {"LAB": ("power", "crit")}
    assert activity() == ["Shut down from outside"]
    watch.fall_silent()
    watch.wait(HOUR)
    page = overview()
    assert "All roles have stopped. No server responds." in page
    assert page.count("No response since T") == 3
    shown = present_strip(loaded())
    assert (shown.old, shown.failing_since, shown.quorum, shown.witness) == (False, None, "", "")
    assert not cluster_item(loaded()).old


def test_pacemaker_would_fence_a_silent_server(db, monkeypatch):
    watch = LabWatch(monkeypatch, "simulator", SETUP)
    watch.wait(HOUR)
    watch.run("stop-cluster", 5 * MINUTE)
    watch.run("fail power N3", 5 * MINUTE)
    assert "fences" not in overview()
    info = replace(watch.state.cluster, traits=(Trait.FENCING,))
    watch.see(watch.state.with_changes([(key_of(info), info)]))
    Cluster.objects.update(backend="pacemaker")
    page = overview()
    assert "Switch N3 on before you start. Pacemaker fences a node that is missing." in page
    assert "Name Server Pacemaker" in page


def test_nodes_that_elect_a_coordinator_respond(db, monkeypatch):
    watch = LabWatch(monkeypatch, "simulator", SETUP)
    watch.wait(HOUR)
    watch.run("stop-cluster", 5 * MINUTE)
    electing = say("no-coordinator-yet", nodes="N1, N2")
    items = [replace(node, state=NodeState.UNKNOWN, information=electing) for node in watch.state.nodes()]
    items += [replace(role, state=RoleState.UNKNOWN) for role in watch.state.all(Role)]
    watch.see(watch.state.with_changes((key_of(item), item) for item in items))
    page = overview()
    assert "The cluster may start by itself. N1 and N2 wait for the other nodes." in page
    assert "N2 Responds Waiting N3 No response" in page


@pytest.mark.thorough_variants
def test_a_read_only_cluster_offers_no_start(calm_watch_of):
    watch = calm_watch_of(SETUP)
    watch.run("stop-cluster", 5 * MINUTE)
    watch.see(refuse_all(watch.state, say("cluster-read-only")))
    assert "Start cluster…" not in overview()


def test_roles_that_were_not_seen_to_stop_are_named(night):
    shut_down(night)
    power = power_of(loaded())
    (line,) = server_lines(loaded(), replace(power, not_stopped=power.expected))
    assert line.mark.word == "db and web were not seen to stop."
    assert SWITCH_OFF not in line.text


def test_a_large_cluster_has_few_lines(night):
    shut_down(night)
    power = power_of(loaded())
    node, role = power.servers[0].node, replace(power.expected[0], state=RoleState.FAILED)
    servers = [Server(replace(node, id=f"N{n}", name=f"N{n}"), n != 40, Service.STOPPED) for n in range(64)]
    roles = tuple(replace(role, name=f"vm{n}") for n in range(8000))
    large = replace(power, servers=tuple(servers), expected=roles, lost=roles)
    assert [line.name for line in present_panels(loaded(), large).servers] == ["N40", "63 nodes"]
    lines = list(lost_lines(loaded(), large, ()))
    assert (len(lines), lines[-1].text) == (6, "Also not back: vm5, vm6, vm7 and 7992 more.")


def test_the_menus_of_a_cluster_that_is_shut_down_say_so_once(night):
    shut_down(night)
    cluster = loaded()
    power = action_menu(cluster, [Key("role", "web")], Tier.OPERATOR, "web", submenu="power")
    menu = with_notice(power, cluster, Tier.OPERATOR)
    refused = {(item.remark, item.reason) for group in menu.groups for item in group.items}
    assert (menu.notice, refused) == ("Shut down", {("", "The cluster is shut down. Start it first.")})
