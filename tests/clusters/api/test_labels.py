"""Labels for people stay out of the data for programs."""

from dataclasses import replace

import pytest

from clusters.domain.actions.registry import ACTIONS
from clusters.domain.items import key_of
from clusters.domain.keys import Key
from clusters.domain.unclustered_disks import UnclusteredDisk
from clusters.ledger import snapshots
from clusters.presenters.actions.fields import dialog_field
from tests.support.api_client import schema

DUTCH = {"Accept-Language": "nl"}
OBJECTS = {
    "cluster": [],
    "vm": "DC-01",
    "role": "SOFS-01",
    "node": "AMS-HV02",
    "disk": "CSV-01",
    "resource": "dc-01-vm",
}
FOR_PEOPLE = {"title", "detail", "remedy", "summary", "description", "text", "warnings"}
"""The fields that may depend on the language."""
TITLED_BY_NAME = ("alert-rules", "clusters/ams/events")
"""The `name` of their items is a title. Programs have the `id` of a rule, and the `code` of an event."""


def questions(client, headers=None):
    """Yield the action and the question for each question in the menus of all kinds of objects."""
    for kind, name in OBJECTS.items():
        for action in client.get("clusters/ams/actions", headers, kind=kind, object=name).json()["items"]:
            yield from ((action["name"], question) for question in action["questions"])


def differing_fields(english, dutch, field=""):
    if isinstance(english, dict):
        for name in english:
            yield from differing_fields(english[name], dutch[name], name)
    elif isinstance(english, list):
        for one, other in zip(english, dutch, strict=True):
            yield from differing_fields(one, other, field)
    elif english != dutch:
        yield field


@pytest.mark.slow_variants
@pytest.mark.parametrize("headers", [None, DUTCH])
def test_each_option_that_stands_for_an_object_has_its_name(api, cluster, headers):
    names = {item.id: item.name for _key, item in snapshots.current(cluster.pk).state.items()}
    options = [
        (action, option)
        for action, question in questions(api, headers)
        for option in question["options"] or ()
        if option["value"] in names
    ]
    assert {"move-storage", "evacuate-volume", "clone-machine", "live-migrate"} <= {action for action, _ in options}
    assert [(action, option) for action, option in options if option["name"] != names[option["value"]]] == []


def test_the_dialog_shows_the_free_space_of_a_volume(cluster):
    state = snapshots.current(cluster.pk).state
    action = ACTIONS["move-storage"]
    field = dialog_field(action.questions[0], action, state, [Key("role", "dc-01")], {})
    assert field.options
    assert all(option.label.endswith(" free)") for option in field.options)


@pytest.mark.slow
def test_a_replacement_has_the_name_of_its_disk(api, cluster, monkeypatch):
    known = snapshots.current(cluster.pk)
    spare = UnclusteredDisk("spare", "Spare", capacity_mb=64 * 1024 * 1024)
    state = known.state.with_changes([(key_of(spare), spare)])
    monkeypatch.setitem(snapshots._snapshots, cluster.pk, replace(known, state=state))
    options = next(question["options"] for _action, question in questions(api) if question["name"] == "replacement")
    assert [option["name"] for option in options] == ["Spare"]


@pytest.mark.thorough
def test_only_texts_for_people_depend_on_the_language(superuser):
    assert superuser.post("clusters/ams/actions/save", {"objects": ["DC-01"]}).json()["operations"]
    templates = (path for path, methods in schema()["paths"].items() if "get" in methods)
    paths = (path.removeprefix("/api/v1/").replace("{cluster}", "ams") for path in templates)
    differing = {}
    for path in (path for path in paths if "{" not in path and not path.endswith("/actions")):
        english = superuser.get(path)
        if english.status_code == 200 and english["Content-Type"].startswith("application/json"):
            fields = set(differing_fields(english.json(), superuser.get(path, DUTCH).json()))
            differing[path] = fields - {"name"} if path in TITLED_BY_NAME else fields
    assert "title" in differing["clusters/ams/operations"]
    assert {path: fields - FOR_PEOPLE for path, fields in differing.items() if fields - FOR_PEOPLE} == {}
