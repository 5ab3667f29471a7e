"""One person with two accounts is no second person."""

import pytest
from django.contrib.auth.models import Group, User
from django.urls import reverse
from django.utils import timezone

from clustermgr.accounts.services.proxy.accounts import SOURCE as PROXY
from clustermgr.approvals.services import second_accounts
from clusters.access import company_accounts, programs
from clusters.models import Approval, DirectoryGroup, Grant, GroupGrant, Operation
from tests.approvals.requests.conftest import HTMX, PAGE, TURN_OFF, browser_of, decide, turn_off
from tests.support.api_client import ApiClient
from tests.support.dialog_posts import send_dialog

PROVIDER, DIRECTORY = "openid-1", "directory-1"


@pytest.fixture
def sign_in(cluster):
    """Return the function that admits an operator as a sign-in does."""
    group = Group.objects.create(name="Operators")
    GroupGrant.objects.create(group=group, cluster=cluster, tier=Grant.Tier.OPERATOR)
    for source in (PROVIDER, DIRECTORY, PROXY):
        DirectoryGroup.objects.create(source=source, identifier="cn=ops", group=group)

    def admit(source, name, email=""):
        identifier = name if source == PROXY else f"id-{User.objects.count()}"
        return company_accounts.admit(source, identifier, name, email, ["cn=ops"], timezone.now())

    return admit


@pytest.mark.thorough_variants
@pytest.mark.parametrize(
    ("first", "second"),
    [
        ((PROVIDER, "a.smit", "anna@example.org"), (DIRECTORY, "anna", "Anna@Example.org")),
        ((PROVIDER, "anna@example.org"), (DIRECTORY, "anna", "anna@example.org")),
        ((PROXY, "piet"), (PROXY, "Piet")),
        ((PROXY, "company\\piet"), (PROXY, "COMPANY\\piet")),
        ((DIRECTORY, "anna"), (PROVIDER, "Anna")),
    ],
)
def test_the_second_account_cannot_decide_and_access_shows_both(sign_in, root, olga, first, second):
    requester, other = sign_in(*first), sign_in(*second)
    assert requester != other
    approval, twin = turn_off(browser_of(requester)), browser_of(other)
    assert [decide(twin, approval, what, reason="x").status_code for what in ("approve", "reject", "withdraw")] == [
        403
    ] * 3
    answer = ApiClient(other).post(f"clusters/ams/approvals/{approval.key}/approve")
    assert (answer.json()["code"], Operation.objects.count()) == ("approval-same-person", 0)
    assert "have the same name or email address" in twin.get(PAGE).text
    (group,) = root.get(reverse("access")).context["second_accounts"]
    assert [account.number for account in group] == [requester.pk, other.pk]
    assert decide(olga, approval).status_code == 302


def test_different_people_are_no_pair(sign_in, root):
    for name in ("operator-2", "operator-3", "anna", "annabel"):
        sign_in(DIRECTORY, name)
    User.objects.create_user("anna-2")
    assert second_accounts.all_groups() == []
    assert "count as one person" not in root.get(reverse("access")).text


def test_the_second_account_of_the_creator_of_a_token_cannot_decide(sign_in, cluster):
    creator = User.objects.create_superuser("root", "anna@example.org")
    script = ApiClient(programs.save(None, "deploy", "", {cluster.pk: Grant.Tier.OPERATOR}).user, by=creator)
    script.post("clusters/ams/actions/shut-down", {"objects": ["DC-02"]})
    assert decide(browser_of(sign_in(PROVIDER, "anna", "anna@example.org")), Approval.objects.get()).status_code == 403


def test_two_accounts_of_one_person_are_not_enough_for_approval(sign_in, rule):
    root = browser_of(User.objects.create_superuser("root", "anna@example.org"))
    sign_in(PROVIDER, "anna", "anna@example.org")
    assert "No other person" in send_dialog(root, TURN_OFF, {"typed": "DC-02"}, headers=HTMX).text
    rule.delete()
    assert "at least two people" in root.post(f"{PAGE}levels/ams/", {"level": "destroys"}).text
