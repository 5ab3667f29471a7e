"""A script imports a CSV file with the same meaning and the same consent as a person."""

import re

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile

from clustermgr.bulk.models import BulkEdit
from clusters.models import Operation
from tests.bulk.office import MACHINES, ROLES, hidden_fields, text_of

IMPORT = f"{MACHINES}import/"
FILE = "Name,Notes,Preferred owners\nVM-0001,x,A-HV02"


def as_text(office, text):
    return {"text": text, "agreed": "1", "token": "t"}


def after_upload(office, text):
    return hidden_fields(office.upload(text))


def send(office, fields):
    response = office.client.post(IMPORT, fields | {"confirm": "1"})
    office.work()
    return response


@pytest.mark.slow_variants
@pytest.mark.parametrize("address", [MACHINES, ROLES])
@pytest.mark.parametrize("way", [as_text, after_upload])
def test_without_confirm_nothing_is_applied_and_the_field_is_named(office, way, address):
    response = office.client.post(f"{address}import/", way(office, FILE))
    assert (response.status_code, "Add the field confirm=1" in response.text) == (400, True)
    assert not BulkEdit.objects.exclude(confirmed_at=None).exists()


@pytest.mark.slow_variants
@pytest.mark.parametrize("value", ["0", "False", "no", ""])
def test_a_confirmation_that_says_no_applies_nothing(office, value):
    assert office.client.post(IMPORT, as_text(office, FILE) | {"confirm": value}).status_code == 400
    assert not BulkEdit.objects.exclude(confirmed_at=None).exists()


@pytest.mark.slow_variants
@pytest.mark.parametrize("way", [as_text, after_upload])
def test_all_columns_count_and_a_repeated_request_changes_nothing_more(office, way):
    fields = way(office, FILE)
    assert send(office, fields).status_code == 302
    operations = Operation.objects.count()
    assert (send(office, fields).status_code, Operation.objects.count()) == (302, operations)
    role = office.clusters["A"].engine.facts.role("VM-0001")
    assert (office.machine("VM-0001").notes, role.preferred_owners) == ("x", ("A-HV02",))


@pytest.mark.slow_variants
@pytest.mark.parametrize(("encoding", "assumed"), [("utf-8", None), ("utf-16-le", None), ("cp1250", "Windows-1252")])
def test_the_response_and_the_result_name_an_assumed_encoding(office, encoding, assumed):
    file = SimpleUploadedFile("a.csv", "Name,Notes\nVM-0001,węzeł".encode(encoding))
    response = send(office, {"file": file, "agreed": "1", "token": "t"})
    assert response.get("Assumed-Encoding") == assumed
    assert ("was read as Windows-1252" in text_of(office.client.get(response["Location"]))) == bool(assumed)
    assert office.machine("VM-0001").notes == ("wêze³" if assumed else "węzeł")


def test_a_refused_file_names_an_assumed_encoding(office):
    file = SimpleUploadedFile("a.csv", "Name,Notes\nwęzeł,x".encode("cp1250"))
    response = send(office, {"file": file, "agreed": "1", "token": "t"})
    assert (response.status_code, response["Assumed-Encoding"]) == (422, "Windows-1252")
    assert "was read as Windows-1252" in text_of(response)


def test_a_text_that_is_not_utf_8_is_refused(office):
    body = "agreed=1&confirm=1&token=t&text=Name,Notes%0AVM-0001,caf%E9"
    response = office.client.post(IMPORT, body, content_type="application/x-www-form-urlencoded")
    assert response.status_code == 422
    assert "Line 2 has a character that is not in UTF-8" in text_of(response)


@pytest.mark.slow
def test_a_placeholder_keeps_the_value_and_a_dash_removes_it(office):
    office.change("VM-0001", notes="mine", tags=("web",))
    send(office, as_text(office, "Name,Notes,Tags\nVM-0001,unchanged,-"))
    machine = office.machine("VM-0001")
    assert (machine.notes, machine.tags) == ("mine", ())


@pytest.mark.slow
def test_a_harmful_effect_needs_consent(office):
    fields = as_text(office, "Name,Memory,Offline action\nVM-0001,2,Turn off") | {"ask-reason": "smaller"}
    preview = send(office, fields)
    assert "Accept each consequence." in text_of(preview)
    assert not Operation.objects.exists()
    send(office, fields | {"accept": re.findall(r'name="accept" value="(\w+)"', preview.text)})
    assert Operation.objects.get().reason == "smaller"


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("text", "status"),
    [
        ("Name,Memory,Offline action\nVM-0001,2,Turn off", 422),
        ("Name,Notes\nnobody,x", 422),
        ("Name,Memory\nVM-0001,much", 422),
        ("Name,Notes\nVM-0001,mine", 200),
    ],
)
def test_the_status_tells_a_refused_import_from_one_without_changes(office, text, status):
    office.change("VM-0001", notes="mine")
    assert send(office, as_text(office, text)).status_code == status
    assert not BulkEdit.objects.exclude(confirmed_at=None).exists()


def test_response_and_result_name_what_is_not_used(office):
    response = send(office, as_text(office, 'Name,Notes,Rack,"Größe, neu"\nVM-0001,x,4,3\nnobody,y,,'))
    assert (response.status_code, response["Ignored-Columns"]) == (302, "Rack, Gr%C3%B6%C3%9Fe%2C neu")
    result = text_of(office.client.get(response.url))
    assert "These columns are ignored: Rack, Größe, neu." in result
    assert "There is no such virtual machine." in result
