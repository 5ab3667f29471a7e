"""Each role with each scope against each address: nothing is let in wrongly, and nothing is refused wrongly."""

import re
from itertools import product

import pytest
from django.contrib.auth.models import Permission, User
from django.db import transaction
from django.test import Client

from clusters.domain.actions.definition import Risk
from clusters.domain.actions.registry import ACTIONS
from clusters.domain.requests.scopes import Scope
from clusters.models import Grant, LimitedPermission, Operation
from tests.fixtures.api import user_with
from tests.support import sample_incident
from tests.support.api_client import ApiClient, schema

EXCEPTIONS = {
    "POST clusters/{cluster}/operations/wait": Scope.READ,
    "POST clusters/{cluster}/actions/delete-checkpoint": Scope.DESTROY,
    "POST clusters/{cluster}/protections/off": Scope.DESTROY,
    "GET clusters/{cluster}/logs": Scope.ACT,
    "GET clusters/{cluster}/logs/latest": Scope.ACT,
    "GET clusters/{cluster}/windows-reports/{report}": Scope.ACT,
    "POST clusters/{cluster}/copies": Scope.ADMIN,
    "DELETE clusters/{cluster}/copy": Scope.ADMIN,
    "POST clusters/{cluster}/copy/reset": Scope.DESTROY,
}
"""Otherwise, GET needs `read`, an action that destroys something `destroy`, and all else `act`."""
FOR_SUPERUSERS = {"audit", "silences", "alert-addresses", "alert-rules", "quiet-hours", "walls", "rights"}
"""All addresses that begin with these words need `admin`."""
HIGHEST = {"stranger": None, "reader": Scope.READ, "operator": Scope.DESTROY, "superuser": Scope.ADMIN}
HIGHEST |= {"superuser of another cluster": None}
"""By role, the highest scope that it can use in the sample cluster."""
ORDER = list(Scope)
CHECKS_EACH_OBJECT = re.compile(r"/(actions|operations|incidents|approvals|housekeeping|machines)/|/alert-silences")


def addresses():
    for path, methods in schema()["paths"].items():
        yield from ((method.upper(), path.removeprefix("/api/v1/"), details) for method, details in methods.items())


def action_of(path):
    return ACTIONS.get(path.partition("/actions/")[2])


def needed_scope(method, path):
    if (action := action_of(path)) and action.risk is Risk.DESTROYS:
        return Scope.DESTROY
    if path.partition("/")[0] in FOR_SUPERUSERS:
        return Scope.ADMIN
    return EXCEPTIONS.get(f"{method} {path}", Scope.READ if method == "GET" else Scope.ACT)


def expected_refusal(role, scope, needs, path):
    if ORDER.index(scope) < ORDER.index(needs):
        return 403
    if needs is Scope.ADMIN:
        return None if role == "superuser" else 403
    if "{cluster}" not in path:
        return None
    if HIGHEST[role] is None:
        return 404
    return 403 if ORDER.index(HIGHEST[role]) < ORDER.index(needs) else None


def client_of(role, scope, cluster):
    if role.startswith("superuser"):
        limit = None if role == "superuser" else [cluster.pk + 1]
        return ApiClient(User.objects.create_superuser("root"), scope, clusters=limit)
    if role == "stranger":
        return ApiClient(User.objects.create_user(role), scope)
    return ApiClient(user_with(role, cluster, Grant.Tier[role.upper()]), scope)


def filled(path, slug="ams"):
    return re.sub(r"{\w+}", "1", path.replace("{cluster}", slug))


def roles_and_scopes():
    """CI tries each role with the widest scope, and each scope with the highest role. `make full` tries all pairs."""
    for role, scope in product(HIGHEST, Scope):
        is_in_ci = role == "superuser" or scope is Scope.ADMIN
        yield pytest.param(role, scope, marks=pytest.mark.slow if is_in_ci else pytest.mark.thorough)


@pytest.mark.parametrize(("role", "scope"), list(roles_and_scopes()))
def test_each_address_needs_its_scope_and_permission(cluster, role, scope):
    client, wrong = client_of(role, scope, cluster), {}
    for method, path, _ in addresses():
        with transaction.atomic():
            response = client.send(method, filled(path), None if method == "GET" else {"no such field": 1})
            transaction.set_rollback(True)
        refusal = expected_refusal(role, scope, needed_scope(method, path), path)
        if response.status_code != refusal if refusal else response.status_code in (401, 403):
            wrong[f"{method} {path}"] = response.status_code, refusal
    assert not wrong


@pytest.mark.slow
@pytest.mark.parametrize("role", ["superuser of this cluster", "operator of all clusters", "staff"])
def test_only_a_superusers_token_for_all_clusters_administers(cluster, role):
    user = User.objects.create_user("anna", is_staff=True, is_superuser=role.startswith("superuser"))
    if role == "staff":
        user.user_permissions.set(Permission.objects.all())
    LimitedPermission.objects.create(
        user=user, limit_kind="cluster", action_set="use" if role == "staff" else "operate"
    )
    client = ApiClient(user, Scope.ADMIN, clusters=[cluster.pk] if user.is_superuser else None)
    asked = [(method, filled(path)) for method, path, _ in addresses() if needed_scope(method, path) is Scope.ADMIN]
    assert {client.send(method, path).json()["code"] for method, path in asked} == {"api-needs-superuser"}


@pytest.mark.slow
def test_a_limited_right_reaches_only_addresses_that_check_each_object(cluster):
    user = User.objects.create_user("anna")
    LimitedPermission.objects.create(
        user=user, cluster=cluster, limit_kind="node", limit_value="ams-hv01", action_set="operate"
    )
    client = ApiClient(user, Scope.ADMIN)
    assert not [
        f"{method} {path}"
        for method, path, _ in addresses()
        if needed_scope(method, path) is not Scope.READ
        and not CHECKS_EACH_OBJECT.search(path)
        and client.send(method, filled(path)).status_code != 403
    ]


@pytest.mark.slow
@pytest.mark.parametrize("role", ["stranger", "superuser of another cluster"])
def test_no_answer_depends_on_a_hidden_cluster(cluster, api, role):
    sample_incident.store(cluster, sample_incident.incident())
    assert api.post("clusters/ams/actions/pause", {"objects": ["ams-hv01"]}).status_code == 202
    client = client_of(role, Scope.ADMIN, cluster)
    asked = [("clusters/ams", {}), ("clusters/amx", {})]
    for method, path, details in addresses():
        if method == "GET" and "{" not in path and needed_scope(method, path) is Scope.READ:
            names = {parameter["name"] for parameter in details["parameters"]}
            queries = ({}, {"count": "yes"}, {"cluster": "ams"}, {"cluster": "amx"}, {"after": "1"})
            needed = {"q": "ams"} if path == "search" else {}
            asked += [(path, query | needed) for query in queries if query.keys() <= names]
    before = [client.get(path, **query).getvalue() for path, query in asked]
    cluster.delete()
    assert [client.get(path, **query).getvalue() for path, query in asked] == before


def test_the_schema_names_the_scope_of_each_address():
    assert not [path for method, path, details in addresses() if details["x-scope"] != needed_scope(method, path)]


@pytest.mark.slow
def test_no_address_answers_without_a_token(cluster):
    browser = Client()
    browser.force_login(User.objects.create_superuser("root"))
    assert {browser.generic(method, f"/api/v1/{filled(path)}").status_code for method, path, _ in addresses()} == {401}


def test_a_hidden_cluster_looks_like_a_missing_one(cluster):
    stranger = client_of("stranger", Scope.DESTROY, cluster)
    assert stranger.get("clusters/ams/nodes").content == stranger.get("clusters/nowhere/nodes").content
    assert stranger.get("clusters").json()["items"] == []
    assert b"dc-02" not in stranger.get("inventory").content.lower()


@pytest.mark.slow_variants
@pytest.mark.parametrize("query", ["yes", "YES", "on", "t", " yes", "no", "", "2", ["yes", "no"], ["no", "yes"]])
def test_a_token_that_only_reads_requests_nothing_however_it_writes_the_check(api, query):
    before = Operation.objects.count()
    response = ApiClient(api.user, Scope.READ).post(
        "clusters/ams/actions/pause", {"objects": ["ams-hv01"]}, check=query
    )
    assert response.status_code in (200, 403)
    assert Operation.objects.count() == before
