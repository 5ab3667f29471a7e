"""The dialogs of *Shut down cluster* and *Start cluster*."""

import json
import re
from dataclasses import replace

import pytest

from clusters.domain.forecast import Forecast
from clusters.domain.items import ClusterInfo, Node, Role
from clusters.domain.messages import NOTHING, say, to_parameter
from clusters.domain.state import State
from clusters.domain.states import NodeState, Priority
from clusters.domain.values.traits import Trait
from clusters.ledger import snapshots
from clusters.models import Operation
from clusters.presenters.confirmation.role_groups import groups_of_shutdown
from tests.clusters.confirmation.reading import Block, plain
from tests.clusters.confirmation.test_sources_that_differ import Form
from tests.support import sample_cluster
from tests.support.form_fields import Fields
from vms.domain.items import OfflineAction, VirtualMachine

STOP = "stop-cluster?kind=cluster&key=self"
START = "start-cluster?kind=cluster&key=self"
STOPS_ALL = (say("forecast-quorum-lost"), say("forecast-many-nodes-leave", count=6), say("forecast-takes", seconds=120))


def change(cluster, *changes):
    """Each change is a kind, an id and new values."""
    state = snapshots.current(cluster.pk).state
    changed = [replace(state.find(kind, identity), **values) for kind, identity, values in changes]
    sample_cluster.store(cluster, instead=tuple(changed))


def action(machine, chosen, **more):
    return VirtualMachine, machine, {"offline_action": chosen, **more}


def stopped(cluster, *, silent=(), traits=(Trait.FENCING,), code="cluster-service-stopped", hint=NOTHING, **more):
    responding = {"state": NodeState.DOWN, "information": say(code, node="a node")}
    unknown = {"state": NodeState.UNKNOWN, "information": NOTHING}
    change(
        cluster,
        (ClusterInfo, "self", {"has_quorum": None if silent else False, "traits": traits, "hint": hint, **more}),
        (Role, "dc-01", {"priority": Priority.NO_AUTO_START}),
        (Role, "dc-02", {"persistent_online": False}),
        *((Node, node, unknown if node in silent else responding) for node in sample_cluster.NODES),
    )


def rows(page):
    body = page.partition("role-groups")[2].partition("<tbody")[2].partition("</tbody>")[0]
    return [list(map(plain, re.findall(r"<t[hd].*?</t[hd]>", row))) for row in re.findall(r"<tr.*?</tr>", body)]


def opened(browser, dialog):
    return browser.get(f"/clusters/ams/do/{dialog}").text


def send(browser, dialog, page, **entered):
    return browser.post(f"/clusters/ams/do/{dialog}", Fields(page).values | entered)


def test_the_harshest_way_comes_first_and_each_line_says_what_the_next_start_does(alice, cluster):
    change(
        cluster,
        action("dev-01", OfflineAction.TURN_OFF),
        action("dev-02", OfflineAction.SHUT_DOWN, guest_shutdown=False),
        action("vdi-01", OfflineAction.SHUT_DOWN_FORCED),
        action("dc-01", OfflineAction.SHUT_DOWN),
        (Role, "dev-01", {"priority": Priority.NO_AUTO_START}),
    )
    page = Form(alice, STOP).answered(Forecast(STOPS_ALL, terminated=("dc-02",)))
    assert rows(page)[:5] == [
        ["Turn off Like cutting the power", "1", "DEV-01", "Stays off: No Auto Start"],
        ["Turn off", "1", "DEV-02 The guest cannot be asked to shut down", "Starts again"],
        ["Turn off", "1", "DC-02 The guest does not shut down in time", "Starts again"],
        ["Shut down (forced) Unsaved work is lost", "1", "VDI-01", "Starts again"],
        ["Shut down Closes the applications", "1", "DC-01", "Starts again"],
    ]
    block = Block(page)
    running = sum(int(row[1]) for row in rows(page) if not row[0].startswith("Not running"))
    assert (block.answer, block.tone) == (f"{running} roles will stop, and 4 can lose data", "crit")
    assert not block.warnings


def test_a_shutdown_that_loses_no_data_is_calm(alice, cluster):
    form = Form(alice, STOP)
    for page in form.page, form.answered(Forecast(STOPS_ALL)):
        assert re.fullmatch(r"\d+ roles will stop", Block(page).answer)
        assert (Block(page).tone, Block(page).warnings) == ("", [])
        assert not re.search("Not safe|quorum|cannot be undone|Any role", plain(page))
    assert f"Type {cluster.name} to continue" in form.page


def test_one_machine_is_named_and_can_be_shut_down_first(alice, cluster):
    change(cluster, action("dev-01", OfflineAction.TURN_OFF))
    page = opened(alice, STOP)
    assert Block(page).detail == "DEV-01 has the offline action Turn off. Shut it down first…"
    assert "/do/shut-down?kind=role&amp;key=dev-01" in page


def test_an_unread_machine_is_never_called_safe(alice, cluster):
    items = [one for one in sample_cluster.items() if not (isinstance(one, VirtualMachine) and one.id == "dev-01")]
    first = groups_of_shutdown(State.of(items), ()).groups[0]
    assert (first.heading.title, [role.name for role in first.roles]) == ("Unknown", ["DEV-01"])
    assert first.can_lose_data


@pytest.mark.parametrize(
    ("chosen", "count", "shown"),
    [(OfflineAction.SAVE, 8, 8), (OfflineAction.SAVE, 9, 2), (OfflineAction.TURN_OFF, 9, 9)],
)
def test_only_names_that_lose_no_data_fold(chosen, count, shown):
    machines = (sample_cluster.machine(f"VM{number}", "N1", offline_action=chosen) for number in range(count))
    (group,) = groups_of_shutdown(State.of(item for items in machines for item in items), ()).groups
    assert (len(group.unfolded), len(group.folded)) == (shown, count - shown)


def test_a_warning_of_the_backend_is_shown(alice):
    block = Block(Form(alice, STOP).answered(Forecast((*STOPS_ALL, say("drain-running")))))
    assert (block.tone, block.warnings) == ("warn", ["A drain is already in progress."])


def test_a_refusal_of_the_backend_is_the_answer(alice):
    refusal = say("would-be-refused", why=to_parameter([say("drain-running")]))
    block = Block(Form(alice, STOP).answered(Forecast((refusal,))))
    assert (block.answer, block.warnings) == ("The operation would fail", ["A drain is already in progress."])


def test_a_harsher_offline_action_is_shown_before_anything_stops(alice, cluster):
    page = opened(alice, STOP)
    change(cluster, action("dev-01", OfflineAction.TURN_OFF))
    again = send(alice, STOP, page, typed=cluster.name)
    assert "DEV-01: “Power cut, stays offline” instead of “Saved or paused" in again.text
    assert not Operation.objects.exists()
    send(alice, STOP, again.text, typed=cluster.name)
    assert Operation.objects.get().impact["objects"] == {"any-role": {"down": 5, "lost": 1}}


@pytest.mark.parametrize(
    ("silent", "refusal"),
    [((), "The cluster is already shut down."), (("ams-hv03",), "The cluster does not run on any node that responds.")],
)
def test_a_cluster_that_is_shut_down_says_so(alice, cluster, silent, refusal):
    stopped(cluster, silent=silent)
    page = opened(alice, STOP)
    assert (refusal in page, rows(page)) == (True, [])


def test_a_start_counts_the_roles_and_names_those_that_stay_off(alice, cluster):
    stopped(cluster, code="windows-cluster-service-stopped", traits=())
    page = opened(alice, START)
    starting, *others = rows(page)
    assert (Block(page).answer, Block(page).tone) == (f"{starting[1]} roles will start", "")
    assert [row[2:] for row in others] == [
        ["DC-01, DEV-03", "No Auto Start"],
        ["DC-02, SQL-TST-02", "Stopped earlier"],
    ]


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    "kind",
    [{"code": "windows-cluster-service-stopped", "traits": ()}, {"hint": say("fencing-disabled")}],
)
def test_a_silent_server_is_named_and_needs_no_consent_without_fencing(alice, cluster, kind):
    stopped(cluster, silent=("ams-hv03",), **kind)
    page = opened(alice, START)
    assert Block(page).answer.endswith("roles will start, but AMS-HV03 does not respond")
    send(alice, START, page)
    assert Operation.objects.get().status == "queued"


def test_pacemaker_fences_only_the_nodes_that_the_person_has_read(alice, cluster):
    stopped(cluster, silent=("ams-hv03",))
    page = opened(alice, START)
    assert Block(page).answer.endswith("roles will start, and 1 node will be fenced")
    assert Block(page).warnings[0].startswith("AMS-HV03 does not respond.")
    assert "Type the name exactly" in send(alice, START, page).text
    stopped(cluster, silent=("ams-hv04",))
    again = send(alice, START, page, typed=cluster.name)
    assert "more than was confirmed. AMS-HV04 does not respond." in again.text
    assert not Operation.objects.exists()
    send(alice, START, again.text, typed=cluster.name)
    assert Operation.objects.get().status == "queued"


@pytest.mark.parametrize(("count", "is_too_few"), [(3, False), (4, True)])
def test_a_start_without_a_majority_promises_no_role(alice, cluster, count, is_too_few):
    stopped(cluster, silent=sample_cluster.NODES[:count], votes=6)
    assert (Block(opened(alice, START)).answer == "Too few servers respond for a quorum") is is_too_few


def test_without_a_response_the_nodes_are_not_called_started(alice, cluster):
    stopped(cluster, silent=sample_cluster.NODES)
    assert "No node is known to be stopped." in opened(alice, START)


def test_the_field_of_the_stops_names_no_machine_that_is_saved(alice):
    (field,) = Fields(opened(alice, STOP)).values["stops"]
    assert json.loads(field)["objects"].keys() == {"any-machine", "any-other-role"}


def test_names_stay_text(alice, cluster):
    change(cluster, (Role, "dev-01", {"name": "<i>DEV"}), (Role, "dev-02", {"name": "<i>TEST"}))
    page = opened(alice, STOP)
    assert ("<i>" in page, page.count("<bdi>&lt;i&gt;")) == (False, 2)
