"""Programs are accounts that cannot sign in. The page Tokens and the command `createtoken` create them."""

# ruff: noqa: F811 (imported fixtures)

from io import StringIO

import pytest
from django.contrib.auth.models import User
from django.core.management import CommandError, call_command
from django.test import Client

from clusters.models import ApiToken, Cluster, Grant, Program
from tests.accounts.pages.test_tokens import PASSWORD, call, create, erin, lab, root, secret_in  # noqa: F401 (fixtures)

pytestmark = pytest.mark.usefixtures("lab")


def add(browser, name="pipeline", **answers):
    return browser.post("/tokens/programs/new/", {"name": name, "cluster-lab": "2", **answers})


def createtoken(line):
    output = StringIO()
    call_command("createtoken", *line.split(" "), stdout=output, stderr=StringIO())
    return output.getvalue()


def test_a_new_program_continues_with_its_first_token(root):
    secret = secret_in(create(root, add(root)["Location"], scope="act"))
    assert ApiToken.objects.get().owner.username == "pipeline"
    assert call(secret).status_code == 200
    assert "Operator: LAB-CLUSTER" in root.get("/tokens/").text


def test_a_program_cannot_sign_in_even_with_a_password(root):
    add(root)
    user = Program.objects.get().user
    assert not user.has_usable_password()
    user.set_password(PASSWORD)
    user.save()
    assert "Wrong user name" in Client().post("/accounts/login/", {"username": "pipeline", "password": PASSWORD}).text


def test_only_superusers_create_tokens_of_programs(root, erin):
    assert create(erin, add(root)["Location"]).status_code == 404
    assert "pipeline" not in erin.get("/tokens/").text


def test_a_change_keeps_permissions_that_the_form_did_not_contain(root):
    add(root)
    program, later = Program.objects.get(), Cluster.objects.create(slug="later", name="Later", backend="simulator")
    assert 'value="2" selected' in root.get(f"/tokens/programs/{program.pk}/").text
    Grant.objects.create(user=program.user, cluster=later, tier=Grant.Tier.READER)
    root.post(f"/tokens/programs/{program.pk}/", {"name": "Pipeline", "cluster-lab": ""})
    assert list(Grant.objects.values_list("user__username", "cluster__slug")) == [("Pipeline", "later")]


def test_wrong_names_are_refused(root):
    for name, message in (("ROOT", "exists already"), ("night job", "without spaces"), ("", "is required")):
        assert message in add(root, name).text
    assert User.objects.count() == 1


def test_deleting_a_program_ends_its_tokens_and_a_person_is_not_a_program(root):
    secret, program = secret_in(create(root, add(root)["Location"])), Program.objects.get()
    assert "backup" in root.get(f"/tokens/programs/{program.pk}/delete/").text
    root.post(f"/tokens/programs/{program.pk}/delete/")
    assert call(secret).status_code == 401
    assert root.post(f"/tokens/programs/{root.user.pk}/delete/").status_code == 404


def test_the_command_prints_only_a_token_that_works(erin):
    output = createtoken("deploy --user ERIN --scope Act --days 30 --cluster lab-cluster --network 10.0.0.*")
    assert output.count("\n") == 1
    assert call(output.strip(), "10.0.0.9").status_code == 200
    assert call(output.strip(), "10.0.1.9").status_code in (401, 403)
    token = ApiToken.objects.get()
    assert (token.owner, token.scopes, (token.expires_at - token.created_at).days) == (erin.user, ["read", "act"], 30)


def test_the_command_creates_a_program_once_and_never_raises_its_permissions():
    for _run in range(2):
        createtoken("inventory --program ansible --cluster lab")
    with pytest.raises(CommandError, match="not an operator"):
        createtoken("patch --program ansible --cluster lab --scope act")
    assert (Grant.objects.get().tier, Program.objects.get().user.api_tokens.count()) == (Grant.Tier.READER, 2)


def test_a_refused_command_leaves_nothing(erin):
    Cluster.objects.create(slug="other", name="Other", backend="simulator")
    for options, message in (
        ("--user frank", "no user frank"),
        ("--user erin --cluster other", "no permission for: other"),
        ("--user erin --network=", "--network is empty"),
        ("--program erin", "is a person"),
        ("--program new", "needs permissions"),
        ("--program new --cluster none", "Clusters: lab, other"),
        ("--program new --cluster lab --days 366", "--days: A token is valid for 1 to 365 days"),
        ("--program a/b --cluster lab", "--program: Use only letters"),
    ):
        with pytest.raises(CommandError, match=message):
            createtoken(f"deploy {options}")
    assert (User.objects.count(), ApiToken.objects.count()) == (1, 0)


@pytest.mark.parametrize("page", ["", "delete/", "token/"])
def test_a_number_that_is_too_large_for_the_database_is_not_found(root, page):
    assert root.get(f"/tokens/programs/{10**30}/{page}").status_code == 404
