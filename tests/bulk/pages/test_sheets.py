"""The import of CSV files."""

import unicodedata

import pytest

from clustermgr.bulk.models import BulkEdit
from clustermgr.bulk.services import edits
from clusters.domain.items import Role
from clusters.models import Operation
from tests.bulk.office import MACHINES, ROLES, text_of
from tests.support import responses

LINES = (
    ("Cluster", "Name", "Memory", "Tags", "Offline action", "Notes"),
    ("A", "vm-0002", "24 GB", "a, b", "Shut down", "café"),
)
WANTED = {"VM-0002": {"memory_mb": "24576", "tags": "a,b", "offline_action": "2", "notes": "café"}}


def text(separator):
    return "\r\n".join(separator.join(f'"{cell}"' for cell in line) for line in LINES)


def changes():
    lines = [line for part in BulkEdit.objects.filter(confirmed_at=None) for line in edits.lines_of(part)]
    assert not [line.refusal for line in lines if line.refusal]
    return {line.name: {one.setting: one.after for one in line.changes} for line in lines if line.changes}


FORMS = {
    "commas": text(",").encode(),
    "excel": f"sep=;\r\n{text(';')}\r\n\r\n".encode("utf-8-sig"),
    "windows": text(";").encode("cp1252"),
    "unicode": text("\t").encode("utf-16"),
    "dutch": text(";").replace("Name", "NAAM").replace("Memory", "geheugen").replace("Shut down", "Afsluiten").encode(),
    "a title": f"Sizes, for May;;;\n;;;\n{text(';')}\n;;;\n".encode(),
    "old line ends": text(",").replace("\r\n", "\r").encode(),
}


@pytest.mark.thorough_variants
@pytest.mark.parametrize("form", FORMS)
def test_a_file_is_read_as_programs_save_it(office, form):
    preview = office.upload(FORMS[form])
    assert text_of(preview).count("was read as Windows-1252") == (form == "windows")
    assert changes() == WANTED
    assert not Operation.objects.exists()


def test_an_accent_can_be_a_separate_character(office):
    office.add("Köln")
    office.upload(unicodedata.normalize("NFD", "Cluster,Name,Notes\nKöln,VM-0001,x"))
    assert changes() == {"VM-0001": {"notes": "x"}}


@pytest.mark.slow_variants
@pytest.mark.parametrize("language", ["en", "nl"])
@pytest.mark.parametrize("address", [f"{MACHINES}export/", f"{ROLES}export/", "/clusters/a/sheets/role.csv"])
def test_a_file_of_the_console_changes_only_what_was_edited(office, address, language):
    office.apply(office.preview("VM-0001", memory_mb=("set", "1.5"), cpus=("set", "7"), notes=("set", "=1,\n-2")))
    office.apply(office.preview("VM-0001", priority="=0"))
    office.client.cookies["django_language"] = language
    answer = office.client.get(address)
    raw = responses.text(answer).encode() if answer.streaming else answer.content
    office.upload(raw)
    assert changes() == {}
    never = b"No Auto Start" if language == "en" else b"Niet automatisch starten"
    office.apply(office.upload(raw.replace(never, b"High")))
    assert office.clusters["A"].engine.facts.find(Role, "VM-0001").priority == 3000


@pytest.mark.thorough_variants
@pytest.mark.parametrize(
    ("raw", "message"),
    [
        ("Name,RAM,Notes\nVM-0001,16,a", "These columns are ignored: RAM."),
        ("Name,,Notes\nVM-0001,16,a", "These columns are ignored: column 2."),
        ("Sizes\nName,Notes\nVM-0001,a", "Line 1 is ignored"),
        (
            "Name,Tags,Notes\nVM-0001,web,prod,Ask first",
            "Line 2 (VM-0001) is refused. It has more cells than headings.",
        ),
        ('Name,Notes\nVM-0001,"a\nVM-0002,b\nVM-0003,c', "Line 2 has a quotation mark that is not closed."),
        ('Name,Notes\nVM-0001,"a\nVM-0002,"b"', "Line 2 has a quotation mark that is not closed."),
        ("Name,Cluster,Notes\nVM-0001,Z,a", "There is no cluster named Z."),
        ("Name,Memory\nnobody,4", "There is no such virtual machine."),
        ("Name,Memory\nVM-0001,lots", "Memory: Enter an amount such as 8 GB."),
        ("Name,Memory\nVM-0001,\nVM-0001,24", "already in line 2."),
        ("Name,Memory,Geheugen\nVM-0001,24,32", "The column “Geheugen” is in the file twice."),
        ("Cluster,Memory\nA,4", "The first line must have the headings"),
        ("Name,Colour\nVM-0001,red", "No column has settings."),
        ("Name,Memory\n,\n", "The file has only headings."),
        ("\n \n", "The file is empty."),
        (b"PK\x03\x04\0\0", "This is not a CSV file."),
        ("Name,Notes\r\na,Jörg\r\nb,Müller\r\n".encode().replace("ü".encode(), b"\xc3"), "read as Windows-1252"),
        ("Name,Notes\r\na,b\r\nb,ť".encode("cp1250"), "Line 3 has a character that is not in UTF-8"),
    ],
)
def test_all_that_is_not_used_is_named(office, raw, message):
    assert message in text_of(office.upload(raw))


@pytest.mark.slow
def test_of_two_lines_for_one_machine_neither_counts_and_an_apostrophe_is_removed(office):
    office.upload("Name,Notes\nVM-0001,a\nVM-0001,b\nVM-0002,'007")
    assert changes() == {"VM-0002": {"notes": "007"}}


@pytest.mark.slow
def test_an_empty_cell_removes_only_tags_and_notes(office):
    office.apply(office.preview("VM-0001", notes=("set", "x"), anti_affinity=("add", "web")))
    office.upload("Name,Memory,Notes,Keep apart from\nVM-0001,,,")
    assert changes() == {"VM-0001": {"notes": ""}}


def test_only_staff_has_these_pages(office):
    type(office.user).objects.update(is_staff=False)
    assert {office.client.get(f"{MACHINES}{page}/").status_code for page in ("export", "import")} == {302}


@pytest.mark.slow
def test_the_file_of_a_result_can_be_edited_and_imported(office):
    result = office.apply(office.preview("VM-0001", "VM-0002", notes=("set", "ours")))
    raw = office.client.get(f"{result.request['PATH_INFO']}lines/?format=csv").content
    office.upload(raw.replace(b"ours", b"other", 1))
    assert changes() == {"VM-0001": {"notes": "other"}}
