"""Windows and Pacemaker number their nodes. No page shows such an id, and none takes a figure for a node."""

import re
from datetime import UTC, datetime
from difflib import SequenceMatcher
from html import unescape

import pytest
from django.contrib.auth.models import User
from django.db import transaction
from django.test import Client
from django.urls import reverse

from clustermgr.walls.models import Wall
from clusters.contract.backend import Observation, Source
from clusters.domain.actions.questions import AnswerKind
from clusters.domain.actions.registry import ACTIONS
from clusters.domain.commands import SetResource, SetRole
from clusters.domain.messages import say
from clusters.domain.state import State
from clusters.ledger import lease, ledger
from clusters.ledger.pace import Pace
from clusters.models import Operation
from clusters.operations import services
from clusters.presenters.actions.current_values import value_text
from clusters.presenters.words.sentences import sentence
from tests.clusters.pages.access.test_permissions import CLUSTER_ADDRESSES, address
from tests.support import sample_cluster, sample_incident
from tests.support.responses import text
from tests.support.sample_windows import with_ids
from vms.domain.commands import LiveMigrate, SetMachine

NUMBERS = dict(zip(sample_cluster.NODES, ("1", "2", "3", "4", "6", "900"), strict=True))
"""The ids are figures that the sample has in its settings."""
NAMES = {number: node.upper() for node, number in NUMBERS.items()}
QUESTIONS = {(question.name, question.answer): question for action in ACTIONS.values() for question in action.questions}
OBJECTS = {
    "cluster": "self", "node": "ams-hv04", "role": "dc-02", "vm": "dc-02", "resource": "dc-02-vm", "disk": "csv-02",
    "network": "net-1",
}  # fmt: skip
COMMANDS = (
    SetResource("dc-01-vm", (("restart_threshold", "2"),)),
    SetRole("ca-01", (("failover_period_h", "4"), ("preferred_owners", "ams-hv02"))),
    SetMachine("dev-01", (("cpus", "2"),)),
    LiveMigrate("mon-01", "ams-hv04"),
)
WITH_TABS = ("roles/sql-prod-02", "roles/gis-01", "nodes/ams-hv03", "disks/?sel=csv-03", "networks/?sel=net-1")
VARYING = re.compile(r"\d{4}-\d\d-\d\d[ T]?|\d\d:\d\d(:\d\d)?|\b\d+ (s|min)\b|op-[0-9a-f]+")


def store(ids):
    """Store the sample cluster with these ids, with an incident and operations. Return a superuser's browser."""
    cluster, now = services.add_cluster("ams", "hv-ams", "simulator"), datetime.now(UTC)
    history = {"transitions": with_ids(sample_cluster.moves(), ids), "log": with_ids(sample_cluster.log(""), ids)}
    state = State.of(with_ids(tuple(sample_cluster.items()), ids))
    observation = Observation(sample_cluster.NOON, state, sources=(Source("engine", now),), **history)
    ledger.commit(cluster.pk, lease.acquire(cluster.pk, "a-test", now), observation, (), now, Pace())
    sample_incident.store(cluster, with_ids(sample_incident.incident(), ids))
    Wall.objects.create(name="Room", slug="room")
    user, browser = User.objects.create_superuser("root"), Client()
    for command in COMMANDS:
        services.request(cluster, with_ids(command, ids), user)
    browser.force_login(user)
    return browser


def shown(browser, path):
    """Return the words that a reader sees or hears."""
    page = re.sub(r"<script.*?</script>", "", text(browser.get(path)), flags=re.DOTALL)
    labels = re.findall(r'(?:aria-label|title|placeholder|data-was)="([^"]*)"', page)
    return VARYING.sub("", unescape(" ".join([re.sub(r"<[^>]*>", " ", page), *labels]))).split()


def test_only_answers_that_are_nodes_are_shown_as_nodes():
    named = {name for (name, _), question in QUESTIONS.items() if value_text(question, "4", NAMES) == "AMS-HV04"}
    nodes = {name for name, answer in QUESTIONS if answer in (AnswerKind.NODE, AnswerKind.NODES)}
    assert named == nodes | {"owner"}  # of a clone: no target of a move, so it is a text with known values


def test_figures_and_names_in_a_message_are_not_taken_for_nodes():
    assert sentence(say("unheard-of", node="4", role="2", tags="1, 2"), NAMES) == (
        "Unheard of: node AMS-HV04, role 2, tags 1, 2"
    )


@pytest.mark.django_db
def test_properties_and_the_list_of_operations_show_figures_as_figures():
    browser = store(NUMBERS)
    properties = text(browser.get(reverse("properties", args=["ams"]), {"kind": "role", "key": "dc-02"}))
    assert re.search(r"Was: 6\b", properties)
    operations = text(browser.get("/clusters/ams/sheets/operation.csv"))
    assert "Maximum restarts in the specified period: 1 → 2" in operations
    assert "Processors: 4 → 2" in operations
    assert "6 → 4; Preferred owners, in this order: AMS-HV01, AMS-HV01 → AMS-HV02" in operations


def with_own_ids(path, ids):
    return re.sub(r"ams-hv0\d", lambda node: ids.get(node[0], node[0]), path)


def paths(browser, ids):
    """Yield all addresses of a cluster, each tab of each kind of object, all dialogs, and the pages of all clusters."""
    yield from (address(name) for name in CLUSTER_ADDRESSES if name != "node-matches")  # a list of ids for scripts
    yield from ("/", "/handover/", "/incidents/", "/wall/room/", "/access/", "/alerts/")
    yield from (f"/find/?q={words}" for words in ("dc-02 failures", "dc-02 processors", "dc-02 owners", "hv04"))
    yield from (f"/clusters/ams/sheets/{kind}.csv" for kind in ("role", "node", "disk", "network", "operation"))
    operations = [f"operations/?sel={key}" for key in Operation.objects.order_by("pk").values_list("key", flat=True)]
    for page in (*WITH_TABS, *operations):
        path = f"/clusters/ams/{page}"
        tabs = re.findall(r"[?;&]tab=(\w+)", text(browser.get(with_own_ids(path, ids))))
        yield from (f"{path}{'&' if '?' in path else '?'}tab={tab}" for tab in sorted({"", *tabs}))
    for kind, key in OBJECTS.items():
        names = sorted(name for name, action in ACTIONS.items() if kind in action.kinds)
        yield from (f"/clusters/ams/do/{name}?kind={kind}&key={key}" for name in names)
        yield f"{reverse('properties', args=['ams'])}?kind={kind}&key={key}"


def all_pages(ids):
    with transaction.atomic():
        browser = store(ids)
        pages = {path: shown(browser, with_own_ids(path, ids)) for path in paths(browser, ids)}
        transaction.set_rollback(True)
    return pages


@pytest.mark.thorough
@pytest.mark.django_db
def test_every_page_reads_the_same_with_numbered_nodes():
    named, numbered = all_pages({}), all_pages(NUMBERS)
    differences = [
        f"{path}: {' '.join(one[max(0, start - 3) : end + 1])} | {' '.join(other[max(0, first - 3) : last + 1])}"
        for (path, one), other in zip(named.items(), numbered.values(), strict=True)
        if one != other
        for kind, start, end, first, last in SequenceMatcher(None, one, other, autojunk=False).get_opcodes()
        if kind != "equal"
    ]
    assert not differences, "\n".join(differences)
