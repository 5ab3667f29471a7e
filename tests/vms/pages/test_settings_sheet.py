"""The settings of virtual machines as a CSV file, in the administration."""

import re
from collections.abc import Callable
from html import unescape

import pytest
from django.contrib.auth.models import User
from django.core.files.uploadedfile import SimpleUploadedFile
from django.test import Client
from django.urls import reverse
from django.utils import translation

from clusters.models import Claim, Cluster, Operation
from vms.forms.settings_sheet import READERS
from vms.presenters.machine_settings import SETTINGS

EXPORT, IMPORT = reverse("admin:vms_settings_export"), reverse("admin:vms_settings_import")
LIST = reverse("admin:vms_virtualmachine_changelist")
LINES = (
    ("Cluster", "Name", "Memory", "Tags", "Offline action", "Notes"),
    ("hv-ams", "dc-02", "24 GB", "a, b", "Shut down", "café"),
    ("hv-ams", "DC-01", "", "", "", ""),
)
"""The second machine does not change: empty cells keep its settings, and it has no tags."""


@pytest.fixture
def root(cluster: Cluster) -> Client:
    client = Client()
    client.force_login(User.objects.create_superuser("root"))
    return client


def text(separator: str) -> str:
    return "\r\n".join(separator.join(f'"{cell}"' for cell in line) for line in LINES)


def upload(client: Client, raw: bytes) -> str:
    return unescape(client.post(IMPORT, {"file": SimpleUploadedFile("a.csv", raw)}).content.decode())


FORMS: dict[str, Callable[[], bytes]] = {
    "commas": lambda: text(",").encode(),
    "excel": lambda: f"sep=;\r\n{text(';')}\r\n\r\n".encode("utf-8-sig"),
    "windows": lambda: text(";").encode("cp1252"),
    "unicode": lambda: text("\t").encode("utf-16"),
    "dutch": lambda: (
        text(";").replace("Name", "NAAM").replace("Memory", "geheugen").replace("Shut down", "Afsluiten").encode()
    ),
}


@pytest.mark.slow_variants
@pytest.mark.parametrize("form", FORMS)
def test_a_file_is_read_as_programs_save_it(root: Client, form: str) -> None:
    page = upload(root, FORMS[form]())
    assert "1 virtual machine will change" in page
    assert "Memory: 16 GB → 24 GB" in page
    assert "Offline action: Save → Shut down" in page
    assert "Notes: – → café" in page
    assert not Operation.objects.exists()


def test_confirmed_changes_become_one_operation_for_each_machine(root: Client) -> None:
    upload(root, FORMS["commas"]())
    sent = {"text": text(","), "agreed": "1", "token": "a-token"}
    assert [root.post(IMPORT, sent).url for _ in range(2)] == [LIST, LIST]  # type: ignore[attr-defined]
    operation = Operation.objects.get()
    assert dict(operation.command["values"]) == {
        "memory_mb": "24576", "offline_action": "2", "tags": "a,b", "notes": "café"
    }  # fmt: skip


def test_a_busy_machine_is_named_and_tried_again(root: Client) -> None:
    root.post("/clusters/ams/do/set-priority?kind=role&key=dc-02", {"priority": "1000", "token": "other"})
    lines = "Name,Notes\nDC-02,one\nMON-01,two\nnobody,three"
    result = unescape(root.post(IMPORT, {"text": lines, "agreed": "1", "token": "sheet"}).content.decode())
    assert "1 requested, 2 refused." in result
    assert "There is no such virtual machine." in result
    assert Operation.objects.get(status="refused").subject_name == "DC-02"
    Claim.objects.all().delete()
    Operation.objects.filter(status="queued").update(status="succeeded")
    again = dict(re.findall(r'<input type="hidden" name="([\w-]+)" value="([^"]*)"', result))
    assert again["lines"] == "2"
    assert root.post(IMPORT, again).status_code == 302
    assert dict(Operation.objects.get(status="queued").command["values"]) == {"notes": "one"}


def test_an_exported_file_changes_nothing(root: Client) -> None:
    exported = root.get(EXPORT).content
    assert b"DC-02" in exported
    assert "0 virtual machines will change" in upload(root, exported)
    assert "sheet-refused" not in upload(root, exported)


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("raw", "message"),
    [
        (b"Name,Memory\nnobody,4", "There is no such virtual machine."),
        (b"Name,Memory\nDC-02,lots", "Memory: lots is not valid."),
        (b"Name,Processors\nDC-02,\xb2", "is not valid."),
        (b"Cluster,Memory\nhv-ams,4", "The first line must have the headings"),
        (b"Name,Colour\nDC-02,red", "No column has settings."),
        (b"Name,Memory\n,\n", "The file has only headings."),
        (b"\n \n", "The file is empty."),
        (b"PK\x03\x04\0\0", "This is not a CSV file."),
        (b"x" * 2_200_000, "The file is larger than 2 MB."),
    ],
)
def test_unreadable_values_are_explained(root: Client, raw: bytes, message: str) -> None:
    assert message in upload(root, raw)


def test_only_staff_has_these_pages(alice: Client) -> None:
    assert {alice.get(page).status_code for page in (EXPORT, IMPORT)} == {302}


@pytest.mark.parametrize("language", ["en", "nl"])
@pytest.mark.parametrize("megabytes", [100, 1000, 1025, 1536, 2000, 4096, 12345, 1572864])
def test_exported_memory_is_read_as_the_same_amount(megabytes: int, language: str) -> None:
    memory = next(setting for setting in SETTINGS if setting.field == "memory")
    with translation.override(language):
        assert READERS["memory"](memory.show(str(megabytes))) == str(megabytes)


def test_a_damaged_letter_is_named_with_its_line(root: Client) -> None:
    damaged = "Name,Notes\r\ndc-01,Jörg\r\ndc-02,Müller\r\n".encode().replace("ü".encode(), b"\xc3")
    assert "Line 3 contains a damaged character." in upload(root, damaged)


@pytest.mark.parametrize("text", ["8", "8.0", "8,0", "8E+00", "8.0E+00"])
def test_processors_are_read_as_spreadsheets_write_them(text: str) -> None:
    assert READERS["cpus"](text) == "8"


@pytest.mark.parametrize("text", ["8,000", "8.5", "8E+99", "0.0", "-8.0", "8.0.0", ""])
def test_other_numbers_of_processors_are_refused(text: str) -> None:
    with pytest.raises(ValueError, match=r"^"):
        READERS["cpus"](text)


TWICE = "Name,Cluster,Notes\nDC-01,hv-ams,one\nDC-02,hv-ams,two\ndc-02,,three\nMON-01,hv-ams,four\nDC-02,ams,two"


def test_the_preview_refuses_further_lines_of_a_machine_and_names_the_first(root: Client) -> None:
    page = upload(root, TWICE.encode())
    assert "3 virtual machines will change" in page
    assert page.count("This virtual machine is already in line 3.") == 2


def test_a_machine_that_is_twice_in_the_file_does_not_stop_the_import(root: Client) -> None:
    result = root.post(IMPORT, {"text": TWICE, "agreed": "1", "token": "sheet"}).content.decode()
    assert "3 requested, 2 refused." in result
    notes = {row.subject_name: dict(row.command["values"])["notes"] for row in Operation.objects.all()}
    assert notes == {"DC-01": "one", "DC-02": "two", "MON-01": "four"}


@pytest.mark.parametrize("first", ["DC-02,", "DC-02,lots"])
def test_a_second_line_is_also_refused_if_the_first_changes_nothing(root: Client, first: str) -> None:
    page = upload(root, f"Name,Memory\n{first}\nDC-02,24".encode())
    assert "0 virtual machines will change" in page
    assert "already in line 2." in page


def test_a_column_that_is_twice_in_the_file_is_named(root: Client) -> None:
    assert "The column “Geheugen” is in the file twice." in upload(root, b"Name,Memory,Geheugen\nDC-02,24,32")
