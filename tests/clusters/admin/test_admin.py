"""The administration pages show states, types and causes in words, in the user's language."""

import re
from typing import Any

import pytest
from django.apps import apps
from django.contrib import admin
from django.contrib.auth.models import User
from django.db.models import Model
from django.test import Client
from django.urls import reverse
from django.utils import timezone

from clusters import models
from clusters.access import throttle
from clusters.domain.commands import StopRole
from clusters.operations import services
from vms.models import VirtualMachine

RAW = re.compile(
    r">\s*(online|offline|running|queued|up|drain-?ing|none|cluster-client|csv|live-migrating|role|vm)\s*<"
)
MODELS = [model for app in ("clusters", "vms") for model in apps.get_app_config(app).get_models()]


@pytest.fixture
def root(cluster: models.Cluster) -> Client:
    person = User.objects.create_superuser("root")
    services.request(cluster, StopRole("dc-01"), person, "a reason")
    throttle.count_attempt(throttle.SignInAttempt("mallory", "192.0.2.1"), timezone.now())
    client = Client()
    client.force_login(person)
    return client


def table(client: Client, model: type[Model], **query: str) -> str:
    view = f"admin:{model._meta.app_label}_{model._meta.model_name}_changelist"
    return str(client.get(reverse(view), query).content.decode())


def details(client: Client, row: Model) -> str:
    view = f"admin:{row._meta.app_label}_{row._meta.model_name}_change"
    return str(client.get(reverse(view, args=[row.pk])).content.decode())


@pytest.mark.thorough_variants
@pytest.mark.parametrize("model", MODELS)
def test_no_column_and_no_filter_shows_a_raw_value(root: Client, model: type[Model]) -> None:
    assert not RAW.findall(table(root, model))


@pytest.mark.thorough_variants
@pytest.mark.parametrize(
    ("model", "words"),
    [
        (models.Node, "Up|Draining|No drain"),
        (models.Disk, "Online|Cluster Shared Volume"),
        (models.Network, "Cluster and client"),
        (models.Role, "Live migrating|Medium|Virtual Machine"),
        (models.Operation, "Take offline|Requested"),
        (models.Transition, "owner|Manual"),
        (models.LogEntry, "Error"),
        (models.WrongTries, "User name and IP address"),
        (VirtualMachine, "Off|Medium|Save"),
    ],
)
def test_columns_use_the_words_of_the_console(root: Client, model: type[Model], words: str) -> None:
    page = table(root, model)
    assert not [word for word in words.split("|") if word not in page]


def test_a_filter_in_words_finds_stored_values(root: Client) -> None:
    assert '<a href="?state=up">Up</a>' in table(root, models.Node)
    assert "ams-hv01" in table(root, models.Node, state="up").lower()
    assert "0 nodes" in table(root, models.Node, state="down")


def test_a_numeric_filter_is_shown_in_words(root: Client) -> None:
    page = table(root, models.Role)
    assert '<a href="?priority=2000">Medium</a>' in page


def test_a_column_that_is_shown_in_words_can_be_sorted(root: Client) -> None:
    assert "o=3" in table(root, models.Node)
    assert "AMS-HV01" in table(root, models.Node, o="-3").upper()


def test_details_are_in_words_and_read_only(root: Client, cluster: models.Cluster) -> None:
    page = details(root, models.Role.objects.get(cluster=cluster, key="dc-02"))
    assert "Virtual Machine" in page
    assert "Medium" in page or "High" in page
    assert not re.search(r'name="(state|priority|_save)"', page)


def test_the_administration_is_available_in_dutch(root: Client) -> None:
    root.cookies["django_language"] = "nl"
    page = table(root, models.Node)
    assert "Wordt leeggemaakt" in page
    assert not RAW.findall(page)


def test_every_observed_table_can_be_searched_and_filtered() -> None:
    pages: dict[Any, Any] = admin.site._registry
    assert not [
        model.__name__
        for model in MODELS
        if issubclass(model, models.Observed) and not (pages[model].search_fields and pages[model].list_filter)
    ]


def test_a_search_matches_hidden_identifiers_only_as_a_whole() -> None:
    """Otherwise an action for all results includes rows that do not show the search text."""
    hidden = {
        f"{model.__name__}.{field}"
        for model, page in admin.site._registry.items()
        for field in page.search_fields
        if not field.startswith("=") and field.partition("__")[0] not in page.list_display
    }
    prose = {"Cluster.description", "AlertMessage.text"}
    in_first_column = {"Group.name", "Silence.node"}
    assert hidden == prose | in_first_column


@pytest.mark.slow
def test_the_start_page_begins_with_bulk_edits_and_offers_only_tables_with_a_task(root: Client) -> None:
    used = root.get("/admin/").text
    assert re.findall(r'<form action="(/admin/\w+/\w+/)"', used) == [
        "/admin/vms/virtualmachine/",
        "/admin/clusters/role/",
    ]
    assert "/admin/auth/user/" in used
    for page in ("/admin/", "/admin/clusters/", "/admin/auth/user/"):
        assert "/admin/clusters/blob/" not in root.get(page).text
    assert root.get("/admin/clusters/blob/").status_code == 200


def test_the_start_page_leads_to_the_machines_with_an_offline_action(root):
    href = re.search(r'<a href="([^"]+)">Save</a>', root.get("/admin/").content.decode())[1]
    listed = root.get(href).context
    assert listed["title"] == "Select machines to change"
    assert {machine.offline_action for machine in listed["cl"].result_list} == {1}
