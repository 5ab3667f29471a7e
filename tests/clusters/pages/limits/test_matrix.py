"""Each role and limit against each action, address and API call: nothing is let in or refused wrongly.

The people, tags and nodes are drawn from a seed. `oracle` says what is expected.
"""

import re
from contextlib import contextmanager
from itertools import product
from random import Random

import pytest
from django.db import transaction
from django.urls import reverse

from clusters.access.permissions import Denied
from clusters.domain.actions import registry
from clusters.domain.actions.questions import AnswerKind
from clusters.domain.items import Resource, Role
from clusters.domain.keys import Key
from clusters.domain.requests.scopes import Scope
from clusters.ledger import snapshots
from clusters.models import Grant, Operation
from clusters.operations import services
from clusters.presenters.as_command.calls import action_call
from clusters.presenters.current_state import state_of
from tests.clusters.api import test_permissions as api_table
from tests.clusters.pages.access import test_permissions as page_table
from tests.clusters.pages.limits import people
from tests.clusters.pages.limits.oracle import ON_NODES, POSSIBLE, Given, Person, World
from tests.support import sample_cluster
from tests.support.api_client import ApiClient
from vms.domain.items import VirtualMachine

MACHINES = ("dc-02", "dev-03", "erp-db-01")
NODES = ("ams-hv01", "ams-hv02")
TAGS = ("web", "WEB", "db", "website")
OBJECTS = {
    "role": (*MACHINES, "sofs-01", "core"), "node": NODES, "resource": ("dc-02-vm", "dev-03-vm", "cluster-name"),
    "disk": ("csv-02",), "cluster": ("self",), "network": ("any",), "rule": ("any",), "set": ("any",),
    "interface": ("any",), "fault": ("power/ams-hv01",),
}  # fmt: skip
SETS = ("use", "operate-machines", "operate", "chosen")
ROLES = ("stranger", "reader", "operator", "superuser")
REFUSALS = set(
    "needs-operator needs-whole-cluster action-not-permitted only-with-tag only-on-node only-for-machine "
    "only-for-machines outside-limits restart-needs-rights".split()
)
ANSWERS = {
    "stop_other_machines": "off",
    "priority": "1000",
    "action": "1",
    "tags": "",
    "volume": "csv-01",
    "memory_mb": "2048",
}
"""Answers that affect no other objects. `tests/clusters/domain/actions/test_rights.py` has the others."""


def draw_permission(random, limit, action_set, is_certain):
    value = random.choice({"tag": TAGS, "machine": MACHINES, "node": NODES, "cluster": ("",)}[limit])
    # Also names that the limit does not allow, as they could be stored without the form.
    actions = (*random.sample(sorted(POSSIBLE[limit]), 12), *random.sample(sorted(registry.ACTIONS), 8))
    places = ["ams", *(["all"] if limit in ("tag", "cluster") else []), *([] if is_certain else ["utr"])]
    is_expired = not is_certain and random.random() < 0.3
    return Given(limit, value, action_set, actions, random.choice(places), is_expired, random.random() < 0.5)


def draw_person(random, limit, action_set):
    others = [draw_permission(random, random.choice(list(POSSIBLE)), random.choice(SETS), False) for _ in range(2)]
    given = (draw_permission(random, limit, action_set, True), *others[: random.randrange(3)])
    return Person(random.choice(ROLES[:2]), given)


def draw_world(random, cluster):
    tags = {machine: tuple(random.sample(TAGS[1:], random.randrange(3))) for machine in MACHINES}
    owners = {machine: random.choice(NODES) for machine in MACHINES}
    people.store(cluster, tags, owners)
    items = sample_cluster.items()
    return World(
        {item.id: item.owner for item in items if isinstance(item, Role)} | owners,
        {item.id: () for item in items if isinstance(item, VirtualMachine)} | tags,
        {item.id: item.role for item in items if isinstance(item, Resource)},
    )


def stored(person, cluster):
    user = people.user_with(*person.given)
    if person.role == "superuser":
        user.is_superuser = True
        user.save()
    elif person.role != "stranger":
        Grant.objects.create(user=user, cluster=cluster, tier=Grant.Tier[person.role.upper()])
    return user


def answer(question):
    by_type = {AnswerKind.NODE: "ams-hv05", AnswerKind.NODES: "ams-hv05", AnswerKind.FLAG: "on", AnswerKind.HOUR: "1"}
    by_type[AnswerKind.NUMBER] = str(max(question.least, 1))
    return ANSWERS.get(question.name, by_type.get(question.answer, next(iter(question.choices), "own")))


def cases(state):
    """Yield each action with each of its objects, and answers."""
    for action in registry.ACTIONS.values():
        answers = {question.name: answer(question) for question in action.questions if question.name != "tags"}
        for kind in sorted(action.kinds & OBJECTS.keys()):
            keys = (Key(kind, identity) for identity in OBJECTS[kind])
            yield from ((action, key, answers) for key in keys if key not in state or action.applies(state, key))


@contextmanager
def rolled_back():
    kept = dict(snapshots._snapshots)
    with transaction.atomic():
        yield
        transaction.set_rollback(True)
    snapshots._snapshots.update(kept)


class Examination:
    """Sends the requests of one person in one world, and collects the answers that differ from the oracle."""

    def __init__(self, cluster, person, user, world):
        self.cluster, self.person, self.user, self.world = cluster, person, user, world
        self.browser, self.api = people.browser_of(user), ApiClient(user)
        self.state, self.wrong, self.verdicts = state_of(cluster), [], []

    def compare(self, way, action, key, is_let_in):
        expected = self.person.may(self.world, action, key.kind, key.id)
        self.verdicts.append(expected)
        if is_let_in != expected:
            self.wrong.append((way, action, str(key), "let in" if is_let_in else "refused"))

    def is_let_in(self, response):
        if not self.person.reads:
            assert response.status_code == 404
        return self.person.reads and response.status_code != 403

    def service(self, action, key, answers):
        try:
            command = registry.command(action, key, answers)
        except ValueError:
            assert action.name not in ON_NODES
            return
        # These set values that other actions ask for, too, or that the page of all settings has.
        is_shared = action.name in ("set-failures", "set-resource-failures", "set-machine", "set-monitoring")
        if is_shared and not self.person.may(self.world, action.name, key.kind, key.id) and self.has_twin(key):
            return
        try:
            with rolled_back():
                services.request(self.cluster, command, self.user)
        except (Denied, services.Refused) as refusal:
            self.compare("service", action.name, key, not isinstance(refusal, Denied))
        else:
            self.compare("service", action.name, key, True)

    def has_twin(self, key):
        twins = ("set-failover", "set-policies", "configure-machine")
        return any(self.person.may(self.world, name, key.kind, key.id) for name in twins)

    def page(self, action, key, answers):
        address = f"{reverse('do', args=['ams', action.name])}?kind={key.kind}"
        with rolled_back():
            response = self.browser.post(address, {"key": key.id, **answers})
            is_stored = Operation.objects.exists()
        self.compare("page", action.name, key, self.is_let_in(response) or is_stored)

    def api_call(self, action, key, answers):
        is_open = action.name in ON_NODES
        fields = action_call(self.state, action, [key], answers, "").fields if is_open else {}
        with rolled_back():
            response = self.api.post(f"clusters/ams/actions/{action.name}", {"objects": [key.id], **fields})
        # An unknown checkpoint is found before there is a command to check.
        if not (response.status_code in (404, 422) and "checkpoint" in answers and self.person.reads):
            self.compare("API", action.name, key, self.is_let_in(response))

    def menus(self):
        for key in (Key(kind, identity) for kind, ids in OBJECTS.items() for identity in ids):
            if key in self.state and self.person.reads:
                for item in self.api.get("clusters/ams/actions", kind=key.kind, object=key.id).json()["items"]:
                    self.compare("menu", item["name"], key, (item["refusal"] or {}).get("code") not in REFUSALS)

    def machine_pages(self):
        for machine in MACHINES:
            key = Key("role", machine)
            with rolled_back():
                ticket = self.browser.post(reverse("machine-screen-ticket", args=["ams", machine]))
                picture = self.browser.get(reverse("machine-screen-picture", args=["ams", machine]))
                patch = self.api.send("PATCH", f"clusters/ams/machines/{machine}/settings", {"notes": "x"})
            self.compare("ticket", "open-screen", key, self.is_let_in(ticket))
            self.compare("picture", "open-screen", key, self.is_let_in(picture))
            self.compare("API settings", "configure-machine", key, self.is_let_in(patch))

    def other_addresses(self, reader, operator):
        """Whatever is not opened to limited permissions answers as it does to a reader."""
        model = operator if self.person.operates else reader
        for name, method in product(page_table.CLUSTER_ADDRESSES, ("get", "post")):
            if (method, name) not in OPEN_PAGES:
                self.same(name, [getattr(asking.browser, method) for asking in (self, model)], page_table.address(name))
        for method, path, _ in api_table.addresses():
            if "{cluster}" in path and "/actions/" not in path and not OPEN_CALLS.search(f"{method} {path}"):
                body = None if method == "GET" else {"no such field": 1}
                senders = [asking.api.send for asking in (self, model)]
                # Addresses for superusers refuse before they look for the cluster, which reveals nothing either.
                missing = self.api.send(method, api_table.filled(path.replace("{cluster}", "missing")), body)
                self.same(
                    path, senders, method, api_table.filled(path), body, hidden={missing.status_code} & {403, 404}
                )

    def same(self, name, senders, *arguments, hidden=(404, 405)):
        statuses = []
        for send in senders:
            with rolled_back():
                statuses.append(send(*arguments).status_code)
        self.verdicts.append(statuses[0] not in (403, 404))
        if statuses[0] not in ((statuses[1],) if self.person.reads else hidden):
            self.wrong.append((name, arguments, statuses))


OPEN_PAGES = {
    ("post", name)
    for name in "do forecast command properties properties-command properties-changes "
    "machine-screen-ticket acknowledge-all inquiry-again housekeeping-keep".split()
} | {
    ("get", name)
    for name in "machine-screen-rdp machine-screen-picture inquiry inquiry-age inquiry-next-loss inquiry-why "
    "housekeeping-keep".split()
}
OPEN_CALLS = re.compile(
    r"^POST .*/(acknowledge|operations/.*/(cancel|undo|repeat)|approvals/.*/(approve|reject|withdraw))$"
    r"|^PATCH .*/machines/.*/settings$|^(POST|DELETE) .*/(alert-silences|housekeeping/)"
)
"""These check each object. They are examined above, in `test_requests.py`, or in the tests of their feature."""


@pytest.fixture(autouse=True)
def other_cluster(cluster):
    services.add_cluster("utr", "hv-utr", "simulator")


def examine(cluster, person, random, rounds, most=None):
    """Return the examinations of the person; between them, tags change and machines move."""
    user, done = stored(person, cluster), []
    for _ in range(rounds):
        examination = Examination(cluster, person, user, draw_world(random, cluster))
        all_cases = list(cases(examination.state))
        for case in random.sample(all_cases, most * 10) if most else all_cases:
            examination.service(*case)
        # Each action on one of its objects. Later rounds repeat only what depends on tags and nodes.
        one_each = {case[0].name: case for case in random.sample(all_cases, len(all_cases))}
        sent = [case for name, case in one_each.items() if not done or name in ON_NODES]
        for case in sent[:most]:
            examination.page(*case)
            examination.api_call(*case)
        if not most:
            examination.menus()
            examination.machine_pages()
        done.append(examination)
    return done


def with_role(cluster, role, world):
    return Examination(cluster, Person(role), stored(Person(role), cluster), world)


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize(("limit", "action_set"), [("tag", "operate-machines"), ("node", "operate")])
def test_a_sample_of_actions_agrees_with_the_oracle(cluster, limit, action_set):
    random = Random(3)
    person = Person("stranger", (Given(limit, {"tag": "web", "node": NODES[0]}[limit], action_set),))
    (examination,) = examine(cluster, person, random, rounds=1, most=10)
    examination.machine_pages()
    assert not examination.wrong
    assert set(examination.verdicts) == {True, False}


@pytest.mark.thorough
@pytest.mark.parametrize("who", [*ROLES, "expired", *map(":".join, product(POSSIBLE, SETS))])
def test_everything_agrees_with_the_oracle(cluster, who, record_property):
    random = Random(who)
    if who == "expired":
        person = Person("stranger", (Given("cluster", "", "operate", is_expired=True),))
    else:
        person = Person(who) if who in ROLES else draw_person(random, *who.split(":"))
    done = examine(cluster, person, random, rounds=2 if person.valid else 1)
    if who in ("stranger", "expired") or who.endswith(":operate"):
        done[-1].other_addresses(*(with_role(cluster, role, done[-1].world) for role in ("reader", "operator")))
    record_property("verdicts", sum(len(examination.verdicts) for examination in done))
    assert not [wrong for examination in done for wrong in examination.wrong], person


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("scope", "only", "status"),
    [(Scope.ACT, None, 202), (Scope.ACT, 0, 202), (Scope.READ, None, 403), (Scope.ACT, 1, 404)],
)
def test_scopes_and_clusters_of_a_token_narrow_limited_permissions(cluster, scope, only, status):
    people.store(cluster, {"dev-03": ("web",), "dc-02": ("web",)})
    user = people.user_with(Given("tag", "web", "operate", cluster="all"))
    api = ApiClient(user, scope, clusters=None if only is None else [cluster.pk + only])
    assert api.post("clusters/ams/actions/shut-down", {"objects": ["dc-02"]}).status_code == status
    assert api.post("clusters/ams/actions/turn-off", {"objects": ["dc-02"], "confirm": "DC-02"}).status_code == 403
