"""Users choose the columns of lists. The choice applies to all their browsers, and to nobody else."""

import re
from dataclasses import replace
from itertools import product

import pytest
from django.contrib.auth.models import User
from django.test import Client
from django.utils import timezone

from clusters.domain.items import Role
from clusters.ledger import snapshots
from clusters.models import HiddenColumns
from clusters.presenters.lists.extras import ListedMachine
from clusters.presenters.lists.kinds import KINDS
from clusters.presenters.lists.rows import present_row
from tests.clusters.pages.lists import column_styles
from tests.clusters.pages.lists.test_csv_files import sheet
from tests.support import sample_cluster


def hidden_columns(browser: Client, path: str = "roles") -> str:
    """Return the numbers of the columns that the page hides."""
    found = re.search(r'data-hidden="([^"]*)"', browser.get(f"/clusters/ams/{path}/?view=list").content.decode())
    assert found
    return found[1].strip()


def choose_columns(browser: Client, kind: str, *shown: str) -> int:
    return browser.post(f"/columns/{kind}/", {"column": shown}).status_code


def test_no_column_is_hidden_by_default(bob: Client) -> None:
    assert hidden_columns(bob) == ""


def test_columns_that_are_not_selected_are_hidden(bob: Client) -> None:
    assert choose_columns(bob, "role", "status", "owner", "priority", "information") == 204
    assert hidden_columns(bob) == "3 6 7 8 9 10 11 12 13 14 15 16 17"


def shown_columns(browser: Client, path: str = "roles") -> str:
    return re.findall(r'data-shown="([^"]*)"', browser.get(f"/clusters/ams/{path}/").text)[0].strip()


def test_a_ticked_column_is_shown_at_every_width_until_the_defaults_are_restored(bob: Client) -> None:
    choose_columns(bob, "role", "status", "notes")
    assert shown_columns(bob) == "2 17"
    bob.post("/columns/role/", {"column": ["status"], "defaults": "1"})
    assert (hidden_columns(bob), shown_columns(bob)) == ("", "")


def test_a_choice_of_a_released_version_keeps_its_meaning(bob: Client) -> None:
    user = User.objects.get(username="bob")
    HiddenColumns.objects.create(user=user, kind="role", names=["priority"])
    HiddenColumns.objects.create(user=user, kind="disk", names=["capacity"])
    assert (hidden_columns(bob), shown_columns(bob)) == ("5", "")
    assert hidden_columns(bob, "disks") == "5 6 7"  # all three that Space has become


def test_a_page_without_readings_does_not_change_the_choice_of_their_column(bob: Client) -> None:
    choose_columns(bob, "role", "processor")
    bob.post("/columns/role/", {"column": ["status"], "not-offered": ["processor"]})
    assert shown_columns(bob) == "2 6"


def test_a_choice_applies_to_one_list_and_one_user(alice: Client, bob: Client) -> None:
    choose_columns(bob, "role")
    assert (hidden_columns(bob, "nodes"), hidden_columns(alice)) == ("", "")


def test_a_choice_applies_to_all_browsers_of_a_user(bob: Client) -> None:
    choose_columns(bob, "role", "status")
    other = Client()
    other.force_login(User.objects.get(username="bob"))
    assert hidden_columns(other) == hidden_columns(bob) != ""


def test_a_choice_can_be_reset(bob: Client) -> None:
    choose_columns(bob, "role")
    choose_columns(bob, "role", *(column.name for column in KINDS["role"].columns))
    assert hidden_columns(bob) == ""
    assert HiddenColumns.objects.count() == 1


@pytest.mark.slow_variants
@pytest.mark.parametrize("kind", KINDS)
def test_the_name_column_cannot_be_hidden(bob: Client, kind: str) -> None:
    choose_columns(bob, kind)
    columns = KINDS[kind].columns
    assert HiddenColumns.objects.get().names == [column.name for column in columns if column.css != "name"]


def test_the_style_sheet_has_the_widths_of_the_columns() -> None:
    """If this fails, run: make generate"""
    assert column_styles.FILE.read_text().split() == column_styles.styles().split()


def test_every_cell_has_the_class_of_its_column() -> None:
    for item in sample_cluster.items():
        if item.kind in KINDS:
            cells = present_row(item.kind, item, {}, "ams").cells
            assert [cell.css for cell in cells] == [column.css for column in KINDS[item.kind].columns]


@pytest.mark.slow
def test_cells_depend_only_on_the_fields_that_their_column_names() -> None:
    roles = [item for item in sample_cluster.items() if item.kind == "role"]
    roles.append(replace(roles[0], machines=("first", "second")))
    machines = [
        ListedMachine(True, True, timezone.now(), ("10.0.0.1",), ("one", "two"), 1, "Notes", "Debian", 4, 2048, 2),
        ListedMachine(True, False, None, (), None, None, ""),
        ListedMachine(False, False, None, (), (), 0, ""),
    ]
    for column in [column for column in KINDS["role"].columns if column.fields]:
        for one, other in product(machines if column.of_extras else roles, repeat=2):
            mixed = replace(other, **{field: getattr(one, field) for field in column.fields})
            assert column.cell(mixed, {}) == column.cell(one, {}), column.name


def test_a_file_gives_each_role_its_own_information(bob: Client, cluster) -> None:
    last = max(snapshots.current(cluster.pk).state.all(Role), key=lambda role: (not role.severity, role.name))
    sample_cluster.store(cluster, instead=(replace(last, machines=("first", "second")),))
    lines = sheet(bob, "/clusters/ams/sheets/role.csv")
    assert [line[0] for line in lines if "Contains first, second" in line] == [last.name]


def test_a_list_that_does_not_exist_has_no_columns(bob: Client) -> None:
    assert choose_columns(bob, "grant") == 404


def test_a_get_request_changes_no_columns(bob: Client) -> None:
    assert bob.get("/columns/role/").status_code == 405


def test_a_user_who_is_not_signed_in_changes_no_columns(db: None) -> None:
    choose_columns(Client(), "role")
    assert not HiddenColumns.objects.exists()
