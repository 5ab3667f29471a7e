"""The schema says what each action does, and an error says what is wrong and what may be meant."""

import pytest
from django.test import Client
from django.utils import translation

from clustermgr.server.api.problem_types import explain_problem
from clusters.domain.actions.registry import ACTIONS
from clusters.domain.text.similar_names import similar_names
from clusters.operations.services import add_cluster
from clusters.presenters.words.sentences import CATALOGUE
from tests.clusters.api.ansible_actions import FRAGMENT, fragment_text
from tests.support.api_client import ApiClient, schema


@pytest.mark.slow
def test_each_action_has_a_description_of_its_own():
    actions = [methods["post"] for path, methods in schema()["paths"].items() if "/actions/" in path]
    assert len({action["summary"] for action in actions}) == len(ACTIONS)
    assert not [action["summary"] for action in actions if "…" in action["description"]]


def test_ansible_describes_the_same_actions():
    is_current = FRAGMENT.read_text(encoding="utf-8") == fragment_text(schema())
    assert is_current, "run: make generate"


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("action", "fields", "detail"),
    [
        ("live-migrate", {}, "target is not valid: A value is required."),
        ("live-migrate", {"target": ""}, "target is not valid: The value must not be empty."),
        ("save", {"objects": "DC-01"}, "objects is not valid: Send a list, also for one value."),
        ("save", {"reason": "x" * 501}, "reason is not valid: Use at most 500 characters."),
        ("save", {"kind": "x"}, "kind is not valid: Possible values: role, vm."),
        ("save", {"cpu": 1}, "cpu is not valid: This API endpoint has no such field."),
        ("save", {"reason": "\0"}, "body is not valid: a text contains a NUL"),
        ("set-machine", {"cpus": "many"}, "cpus is not valid: Send a whole number."),
        ("set-machine", {"cpus": 0}, "cpus is not valid: Enter a whole number from 1 to 2048."),
        ("set-priority", {"priority": 7}, "priority is not valid: Possible values: 3000, 2000"),
    ],
)
def test_wrong_input_is_explained_in_the_words_of_the_console(api, action, fields, detail):
    problem = api.post(f"clusters/ams/actions/{action}", {"objects": ["DC-01"], **fields}).json()
    assert problem["detail"].startswith(detail)
    assert problem["remedy"] == ""


def test_all_wrong_fields_are_named(api):
    problem = api.post("clusters/ams/actions/create-machine").json()
    assert (problem["field"], problem["remedy"]) == ("machine", "size_mb is not valid: A value is required.")


@pytest.mark.parametrize(
    ("typed", "meant"),
    [
        ("wb-01", ["WEB-01"]),
        ("EWB-01", ["WEB-01"]),
        ("WEB-O1", ["WEB-01"]),
        ("hv02", ["AMS-HV02"]),
        ("WEB-03", []),
        ("W", []),
    ],
)
def test_a_similar_name_has_one_mistake_or_contains_the_text(typed, meant):
    assert similar_names(typed, ["WEB-01", "WEB-02", "AMS-HV02"]) == meant


def test_a_wrong_name_or_action_gets_a_suggestion(api):
    assert api.get("clusters/ams/machines/DC01").json()["remedy"] == "Did you mean DC-01?"
    (refused,) = api.post("clusters/ams/actions/pause", {"objects": ["HV02"]}).json()["refused"]
    assert refused["remedy"] == "Did you mean AMS-HV02?"
    assert api.post("clusters/ams/actions/drain").json()["remedy"] == "Did you mean pause-drain?"


def test_only_visible_clusters_are_suggested(api, superuser):
    hidden = add_cluster("berlin", "BER-CLUSTER", "simulator", {})
    assert superuser.get("clusters/ber-cluster/nodes").json()["remedy"] == "Did you mean berlin?"
    assert api.get("clusters/berli").json() == api.get("clusters/berlin").json() == api.get("clusters/oslo").json()
    assert ApiClient(superuser.user, clusters=[hidden.pk]).get("clusters/amss").json()["remedy"] == ""


def test_the_type_of_an_error_explains_it(api):
    page = Client().get(api.get("clusters/ams/machines/nowhere").json()["type"])
    assert "has the name or id “NAME”" in page.content.decode()
    assert Client().get("/api/problems/nothing-like-it").status_code == 404


@pytest.mark.slow
@pytest.mark.parametrize("language", ["en", "nl"])
def test_each_code_is_explained(language):
    with translation.override(language):
        assert not [code for code in CATALOGUE if b"%(" in explain_problem(code).content]
