"""Words that files have instead of a value, and the read-only columns of the page Roles."""

import csv

import pytest

from tests.bulk.office import edited, planned, text_of

MACHINE = "VM-0001"
CHOSEN = "processor,address,uptime,volume,offline-action,guest-system,processors,disk-size,checkpoints,notes,tags,other"


@pytest.mark.thorough_variants
@pytest.mark.parametrize(
    ("heading", "cell", "value"),
    [("Notes", "unknown", "unknown"), ("Notes", "Onbekend", "Onbekend"), ("Tags", "unchanged", "unchanged"),
     ("Notes", "'unknown", "unknown")],
)  # fmt: skip
def test_an_edited_text_can_be_the_word_of_a_placeholder(office, heading, cell, value):
    file = edited(office.export(), MACHINE, **{heading: cell})
    assert planned(office.upload(file)) == {MACHINE: {heading.lower(): value}}


@pytest.mark.slow
def test_a_placeholder_that_keeps_a_value_is_named(office):
    without_id = office.upload("Name,Notes\nVM-0001,unknown\nVM-0002,'unknown")
    assert planned(without_id) == {"VM-0002": {"notes": "unknown"}}
    assert "keep the current value of: Notes." in text_of(without_id)
    number = office.upload(edited(office.export(), MACHINE, Memory="unchanged", Notes="new"))
    assert planned(number) == {MACHINE: {"notes": "new"}}
    assert "keep the current value of: Memory." in text_of(number)


@pytest.mark.slow
def test_the_file_of_a_result_keeps_such_a_note_apart_from_its_placeholder(office):
    result = office.apply(office.preview(MACHINE, notes=("set", "unchanged")))
    file = office.export(f"{result.request['PATH_INFO']}lines/?format=csv&editable=1")
    office.change(MACHINE, notes="other")
    assert planned(office.upload(file)) == {MACHINE: {"notes": "unchanged"}}


def test_the_chosen_columns_of_roles_are_exported_and_not_imported(office):
    office.change(MACHINE, notes="First\nSecond", cpus=6, ip_addresses=("10.0.0.9", "fd00::1"))
    file = office.export(f"/clusters/a/sheets/role.csv?editable=1&columns={CHOSEN}")
    lines = list(csv.DictReader(file.removeprefix("\ufeff").splitlines()))
    line = next(line for line in lines if line["Name"] == MACHINE)
    assert sum(heading.endswith(" (read-only)") for heading in line) == 9
    assert list(line)[-1] == "Export ID"
    shown = [line[f"{name} (read-only)"] for name in ("IP Address", "Processors", "Notes")]
    assert shown == ["10.0.0.9, fd00::1", "6", "First"]
    assert line["Uptime (read-only)"].startswith("since 20")
    preview = office.upload(edited(file, MACHINE, Tags="web", **{"Processors (read-only)": "2"}))
    assert planned(preview) == {MACHINE: {"tags": "web"}}
    assert "Processors (read-only)" in text_of(preview)
