"""A request needs a valid token, and a token never allows more than its owner may do."""

from datetime import timedelta

import pytest
from django.test import Client
from django.utils import timezone

from clusters.access import permissions, tokens
from clusters.domain.commands import StopRole
from clusters.domain.requests.scopes import Scope, included
from clusters.models import ApiToken, Cluster, Grant
from clusters.operations import services
from tests.support.api_client import ApiClient


def refusal(response):
    return response.status_code, response.json()["code"]


def permissions_of(client):
    return {row["id"]: row["permission"] for row in client.get("me").json()["clusters"]}


@pytest.mark.slow
def test_a_token_shows_its_account_and_permissions(api):
    me = api.get("me").json()
    assert (me["account"], me["scopes"], me["superuser"]) == ("alice", ["read", "act", "destroy"], False)
    assert permissions_of(api) == {"ams": "operator"}
    assert api.text[-64:] not in str(list(ApiToken.objects.values()))


def test_a_token_for_a_removed_cluster_does_not_reach_a_new_one_with_the_same_id(api):
    kept = Cluster.objects.get(slug="ams")
    reused_id = kept.pk + 100
    ApiToken.objects.update(clusters=[kept.pk, reused_id])
    kept.save()
    Cluster.objects.create(pk=reused_id, slug="later", name="Later", backend="simulator")
    assert ApiToken.objects.get().clusters == [kept.pk]


def test_a_session_is_no_token(api):
    browser = Client()
    browser.force_login(api.user)
    response = browser.get("/api/v1/me")
    assert refusal(response) == (401, "token-missing")
    assert response["WWW-Authenticate"] == "Bearer"


def test_wrong_tokens_have_to_wait_but_a_right_one_works(api):
    wrong = {"Authorization": f"Bearer {api.text[:-64]}{'0' * 64}"}
    assert [api.get("me", wrong).status_code for _ in range(6)] == [401] * 5 + [429]
    assert int(api.get("me", wrong)["Retry-After"]) > 0
    assert api.get("me").status_code == 200


def test_an_ended_or_expired_token_is_refused(api):
    assert refusal(ApiClient(api.user, lifetime=timedelta(0)).get("me")) == (401, "token-expired")
    tokens.end(api.token, timezone.now())
    assert refusal(api.get("me")) == (401, "token-ended")


def test_a_token_loses_what_its_owner_loses(api):
    Grant.objects.update(tier=Grant.Tier.READER)
    assert permissions_of(api) == {"ams": "reader"}
    api.user.is_active = False
    api.user.save()
    assert refusal(api.get("me")) == (401, "token-owner-disabled")


@pytest.mark.parametrize(("network", "status"), [("127.0.0.0/8", 200), ("192.0.2.0/24", 401), ("::1/128", 401)])
def test_a_token_works_only_in_its_networks(api, network, status):
    assert ApiClient(api.user, networks=[network]).get("me").status_code == status


def test_a_token_for_other_clusters_makes_no_superuser(superuser, cluster):
    limited = ApiClient(superuser.user, Scope.ADMIN, clusters=[cluster.pk + 1])
    assert superuser.get("me").json()["superuser"]
    assert not limited.get("me").json()["superuser"]
    assert permissions_of(limited) == {}


def test_services_refuse_a_token_that_only_reads_and_name_one_that_acts(api, cluster):
    with pytest.raises(permissions.Denied):
        services.request(cluster, StopRole("dc-02"), permissions.limited_to(ApiClient(api.user, Scope.READ).token))
    operation = services.request(cluster, StopRole("dc-02"), permissions.limited_to(api.token))
    assert (operation.requested_by_name, operation.token_name) == ("alice", "script")


def test_a_scope_includes_the_lower_ones():
    assert included(["destroy"]) == (Scope.READ, Scope.ACT, Scope.DESTROY)
    assert included(["of-a-later-version"]) == ()


@pytest.mark.parametrize(
    ("method", "path", "expected"),
    [
        ("GET", "nowhere", (404, "not-found")),
        ("GET", "me%00", (404, "not-found")),
        ("PUT", "me", (405, "api-wrong-method")),
    ],
)
def test_each_error_is_a_problem(api, method, path, expected):
    response = api.send(method, path)
    assert (refusal(response), response["Content-Type"]) == (expected, "application/problem+json")
