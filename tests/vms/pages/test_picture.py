"""The small picture of a machine's screen: who gets it, how often it is read, and what the audit log says."""

import asyncio
import struct
import zlib
from base64 import b64decode
from dataclasses import replace
from datetime import timedelta

import pytest
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from clustermgr.walls.models import Wall
from clusters.contract.backend import Pixels, Refused
from clusters.domain.faults import FaultType
from clusters.domain.items import ActiveFault, key_of
from clusters.domain.limits import refuse_all
from clusters.domain.messages import say
from clusters.domain.state import State
from clusters.domain.values.traits import Trait
from clusters.ledger import snapshots
from clusters.ledger.past import states as past
from clusters.models import AuditEntry, Cluster, Grant
from clusters.operations import connections
from clusters.presenters.current_state import at_moment
from clusters.presenters.details.details import find_subject
from tests.fixtures.pages import _browser
from tests.support import sample_cluster
from tests.walls.live.test_screens import pair
from vms.domain.items import Heartbeat, Power, VirtualMachine
from vms.presenters.picture import present_picture
from vms.presenters.simulated_screen import simulated_screen
from vms.screens import pictures, tickets
from vms.screens.thumbnails import thumbnail

MACHINE = "dc-01"
URL = f"/clusters/ams/roles/{MACHINE}/screen/picture/"


class Node:
    """A backend that counts the pictures. Those of the machines in `late` wait."""

    def __init__(self):
        self.read, self.late, self.error = [], {}, None

    async def read_screen(self, role, state):
        self.read.append(role)
        if role in self.late:
            await self.late[role].wait()
        if self.error:
            raise self.error
        return Pixels(8, 6, b"\x10\x20\x30\0" * 48)


@pytest.fixture
def node(monkeypatch):
    node = Node()
    monkeypatch.setattr(pictures, "_shared", {})
    monkeypatch.setitem(connections.CONTROLLED, 0, node)
    return node


@pytest.fixture
def real(cluster, node, monkeypatch):
    """The sample cluster is no simulated one, and `node` has its screens."""
    monkeypatch.setitem(connections.CONTROLLED, cluster.pk, node)
    sample_cluster.store(cluster, instead=(replace(state_of(cluster).cluster, traits=()),))
    return node


def state_of(cluster):
    return snapshots.current(cluster.pk).state


def change(cluster, **fields):
    state = state_of(cluster)
    sample_cluster.store(cluster, instead=(state.cluster, replace(state.find(VirtualMachine, MACHINE), **fields)))


def decoded(png):
    """Return the size and the rows of a PNG file."""
    width, height = struct.unpack(">II", png[16:24])
    rows = zlib.decompress(png[41:-16])
    return (width, height), [rows[begin + 1 : begin + 1 + 3 * width] for begin in range(0, len(rows), 1 + 3 * width)]


def audited():
    entries = AuditEntry.objects.filter(event="screen-picture-shown").order_by("pk")
    return [(entry.person, entry.subject) for entry in entries]


def test_an_operator_gets_the_picture_and_nothing_may_store_it(alice, real):
    response = alice.get(URL)
    assert decoded(b64decode(response.json()["png"])) == ((8, 6), [b"\x10\x20\x30" * 8] * 6)
    assert "no-store" in response["Cache-Control"]


def test_the_permission_is_checked_also_for_a_shared_picture(alice, bob, charlie, real):
    assert "png" in alice.get(URL).json()
    Grant.objects.filter(user__username="alice").update(tier=Grant.Tier.READER)
    assert [client.get(URL).status_code for client in (alice, bob, charlie, Client())] == [403, 403, 404, 302]
    assert audited() == [("alice", "DC-01")]


def test_the_display_of_a_wall_gets_no_picture(alice, real):
    display = pair(Wall.objects.create(name="Operations room", slug="room"))
    assert "png" in alice.get(URL).json()
    assert display.get("/wall/room/").status_code == 200
    assert "login" in display.get(URL).headers["Location"]
    assert audited() == [("alice", "DC-01")]


def test_a_stopped_machine_has_no_picture_although_one_is_shared(alice, cluster, real):
    alice.get(URL)
    change(cluster, power=Power.OFF)
    response = alice.get(URL)
    assert (response.status_code, response.json()) == (409, {"reason": "No picture while it is off"})
    picture = present_picture(find_subject(cluster, "role", MACHINE))
    assert (picture.source, picture.reason) == ("", "No picture while it is off")


def test_an_earlier_moment_has_no_picture(alice, cluster, real):
    at = past.present_moment(cluster.pk)
    assert alice.get(URL, {"at": at.isoformat()}).status_code == 404
    assert not real.read
    assert present_picture(find_subject(at_moment(cluster, past.moment_at(cluster.pk, at)), "role", MACHINE)) is None


def test_a_read_only_cluster_has_no_pictures(alice, cluster, real):
    subject = find_subject(cluster, "role", MACHINE)
    assert present_picture(subject).source == URL
    assert present_picture(replace(subject, state=refuse_all(subject.state, say("cluster-read-only")))) is None


def test_the_setting_turns_pictures_off(alice, cluster, settings):
    settings.SCREEN_PICTURES = False
    assert alice.get(URL).status_code == 404
    assert present_picture(find_subject(cluster, "role", MACHINE)) is None


def test_each_person_and_machine_is_recorded_once_an_hour(alice, cluster, real):
    dave = _browser("dave", cluster, Grant.Tier.OPERATOR)
    for client, url in ((alice, URL), (alice, URL), (dave, URL), (alice, URL.replace(MACHINE, "dc-02"))):
        client.get(url)
    assert audited() == [("alice", "DC-01"), ("dave", "DC-01"), ("alice", "DC-02")]
    assert real.read == [MACHINE, "dc-02"]
    AuditEntry.objects.update(at=timezone.now() - timedelta(minutes=61))
    alice.get(URL)
    assert audited()[3:] == [("alice", "DC-01")]


def test_a_failure_is_explained_and_not_recorded(alice, real):
    real.error = Refused(say("picture-needs-password"))
    assert alice.get(URL).json()["reason"] == "No picture, because the screen needs a password"
    assert not audited()


@pytest.mark.parametrize(("traits", "read"), [((), []), ((Trait.WINDOWS,), [MACHINE])])
def test_qemu_is_not_asked_while_a_vm_console_is_open(alice, cluster, real, traits, read):
    sample_cluster.store(cluster, instead=(replace(state_of(cluster).cluster, traits=traits),))
    ticket = alice.post(reverse("machine-screen-ticket", args=["ams", MACHINE])).json()["ticket"]
    assert tickets.use(ticket, alice.session.session_key, cluster, MACHINE)
    assert ("png" in alice.get(URL).json(), real.read) == (bool(read), read)


def test_a_simulated_machine_has_the_screen_of_its_vm_console(alice, cluster):
    change(cluster, heartbeat=Heartbeat.LOST)
    drawing = alice.get(URL).json()["drawing"].strip()
    assert "ran into a problem" in drawing
    assert drawing in alice.get(reverse("machine-screen", args=["ams", MACHINE])).content.decode()
    assert audited() == [("alice", "DC-01")]


@pytest.mark.parametrize(
    ("system", "heartbeat", "hangs", "shown"),
    [
        ("Debian 13", Heartbeat.OK, False, "web login: _"),
        ("Debian 13", Heartbeat.NO_CONTACT, False, "Starting ..."),
        ("Debian 13", Heartbeat.NO_CONTACT, True, "watchdog: BUG: soft lockup"),
        ("Debian 13", Heartbeat.LOST, True, "Kernel panic - not syncing:"),
        ("Windows 11", Heartbeat.NO_CONTACT, True, "Please wait ..."),
    ],
)
def test_a_simulated_screen_shows_what_the_guest_does(system, heartbeat, hangs, shown):
    fault = ActiveFault("guest-hang/web", "web", FaultType.GUEST_HANG, "web")
    state = State().with_changes([(key_of(fault), fault)] if hangs else [])
    assert shown in simulated_screen(state, running("web", guest_os=system, heartbeat=heartbeat)).lines


def running(name, owner="n1", **fields):
    return VirtualMachine(name, name, name, power=Power.RUNNING, owner=owner, **fields)


def picture_of(machine):
    return asyncio.ensure_future(pictures.shared_picture(Cluster(pk=0), State(), machine))


async def test_twenty_watchers_cause_one_picture_also_if_the_first_leaves(node):
    node.late["web"] = asyncio.Event()
    first, *others = [picture_of(running("web")) for _ in range(20)]
    await picture_of(running("db", "n2"))
    first.cancel()
    node.late["web"].set()
    assert all(picture.png for picture in await asyncio.gather(*others, picture_of(running("web"))))
    assert node.read.count("web") == 1


async def test_a_picture_is_read_again_after_a_move_or_a_restart(node):
    for machine in (running("web"), running("web", "n2"), running("web", "n2", started_at=timezone.now())):
        await picture_of(machine)
    assert node.read == ["web"] * 3


async def test_an_old_picture_is_read_again_and_leaves_the_memory(node, monkeypatch):
    monkeypatch.setattr(pictures, "SHARED_SECONDS", 0)
    for _ in range(2):
        await picture_of(running("web"))
    assert node.read == ["web"] * 2
    for _ in range(5):
        await asyncio.sleep(0)
    assert not pictures._shared


async def test_a_slow_picture_delays_only_the_pictures_of_its_node(node):
    node.late["web"] = asyncio.Event()
    waiting = [picture_of(running("web")), picture_of(running("mail"))]
    assert (await picture_of(running("db", "n2"))).png
    assert node.read == ["web", "db"]
    node.late["web"].set()
    await asyncio.gather(*waiting)
    assert node.read == ["web", "db", "mail"]


async def test_a_picture_that_never_comes_ends_with_a_reason(node, monkeypatch):
    monkeypatch.setattr(pictures, "LIMIT_SECONDS", 0)
    node.late["web"] = asyncio.Event()
    assert (await picture_of(running("web"))).reason.code == "picture-late"


@pytest.mark.parametrize(
    ("size", "small"),
    [((320, 240), (320, 240)), ((720, 400), (240, 133)), ((1366, 768), (273, 153)), ((2000, 2), (285, 1))],
)
def test_a_thumbnail_is_small_and_keeps_its_proportions(size, small):
    found, rows = decoded(thumbnail(Pixels(*size, b"\xff\x80\x01\x07" * size[0] * size[1])))
    assert (found, set(rows)) == (small, {b"\xff\x80\x01" * small[0]})


def test_a_thumbnail_averages_fine_lines():
    _, rows = decoded(thumbnail(Pixels(640, 4, (b"\xfe\xfe\xfe\0" + bytes(4)) * 320 * 4)))
    assert rows == [b"\x7f" * 3 * 320] * 2
