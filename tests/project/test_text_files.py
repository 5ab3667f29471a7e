"""Files that people save are read by one reader in the console and one in ccon."""

import ast
import re

import pytest

from clusters.contract.text_files import DamagedText, NotText, SavedText, guess_text, text_of
from tests.support.saved_forms import SAVED, UNICODE
from tests.support.source_code import PRODUCT, calls, imports, modules, within

pytestmark = pytest.mark.slow

READERS = ("clusters.contract.text_files", "ccon.text_files")
PASS_ON = {
    "clustermgr.connections.forms.windows": "clustermgr.connections.services.windows.authorities",
    "clustermgr.server.management.cluster_files": "clustermgr.backends.simulator.scenario.encoding",
    "clustermgr.server.management.commands.scenario": "clustermgr.backends.simulator.scenario.encoding",
    "clustermgr.rehearsals.forms": "clustermgr.backends.simulator.scenario.encoding",
    "clustermgr.bulk.forms.upload": "clustermgr.bulk.forms.table",
}
"""Modules that get the bytes of a person's file, with the module that gives them to the reader."""
NOT_SAVED_BY_PEOPLE = frozenset(
    """
    clients.ccon.ccon.completion clients.ccon.ccon.schema
    clustermgr.server.api.dispatch clustermgr.server.backups.postgresql clustermgr.server.database_in_use
    clustermgr.server.novnc clustermgr.connections.services.node_script
    clustermgr.server.start.notes clustermgr.server.start.static_files clustermgr.server.upgrades.shared_files
    clustermgr.server.upgrades.version
    clustermgr.backends.windows.endpoint.files clustermgr.backends.windows.endpoint.roles
    clustermgr.backends.windows.module_code clustermgr.backends.windows.recorder.script
    clusters.ledger.processes clusters.presenters.documents.library clusters.presenters.downloads.archives
    clustermgr.server.backups.sqlite clustermgr.rehearsals.services.low_priority
    """.split()
)
"""Modules that read only what programs have written."""
TEXT = "Name\nJörg’s café €\n"
UNREADABLE = {
    "a zip file": (b"PK\3\4\0\0\xff\x81", NotText, 1),
    "UTF-16 appended to UTF-8": (b"one\n" + "two\n".encode("utf-16-le"), NotText, 2),
    "half a letter": ("Jörg\n\nM".encode() + b"\xc3ller", DamagedText, 3),
    "half a letter after a mark": (b"\xef\xbb\xbfone\n\xe9", DamagedText, 2),
    "UTF-16 that is cut off": ("one\ntwo".encode("utf-16")[:-1], DamagedText, 2),
    "Windows-1252": ("one\ncafé".encode("cp1252"), DamagedText, 2),
    "Windows-1250": ("one\nwęzeł\n".encode("cp1250"), DamagedText, 2),
    "the code page of MS-DOS": ("one\nMüller".encode("cp850"), DamagedText, 2),
}


@pytest.mark.parametrize("form", UNICODE)
def test_every_form_of_unicode_gives_the_text(form):
    raw = UNICODE[form](TEXT)
    assert text_of(raw).splitlines() == TEXT.splitlines()
    assert guess_text(raw) == SavedText(text_of(raw), "")


@pytest.mark.parametrize(
    ("raw", "text"),
    [
        (TEXT.encode("cp1252"), TEXT),
        (b"caf\xe9", "café"),
        ("węzeł".encode("cp1250"), "wêze³"),
        ("ö\n".encode() + "ö\n".encode("cp1252"), "Ã¶\nö\n"),
    ],
)
def test_a_guess_names_its_encoding(raw, text):
    assert guess_text(raw) == SavedText(text, "Windows-1252")


@pytest.mark.parametrize("text", ["", "Cluster,Name,Memory,Tags\nA,VM-0001,24 GB,web\nA,VM-0002,8 GB,db\n", "a\1\2"])
def test_ascii_is_no_guess(text):
    assert guess_text(text.encode()) == SavedText(text, "")


@pytest.mark.parametrize(("encoding", "assumed"), [("utf-8", ""), ("cp1252", "Windows-1252")])
def test_the_last_letter_of_a_long_file_counts(encoding, assumed):
    text = "web;a note\n" * 30_000 + "db;Köln\n"
    assert guess_text(text.encode(encoding)) == SavedText(text, assumed)


@pytest.mark.parametrize("form", ["UTF-8 with mark", "UTF-16"])
def test_files_that_were_joined_have_no_mark_inside(form):
    assert text_of(SAVED[form]("one\n") + SAVED[form]("two\n")) == "one\r\ntwo\r\n"


@pytest.mark.parametrize("kind", UNREADABLE)
def test_the_line_that_cannot_be_read_is_named(kind):
    raw, error, line = UNREADABLE[kind]
    with pytest.raises(NotText) as raised:
        text_of(raw)
    assert (raised.type, raised.value.line) == (error, line)


def test_no_module_bypasses_the_reader():
    sources = {module.name: module for module in modules(*PRODUCT, "clients/ccon/ccon")}
    wrong = []
    for name in sources.keys() - NOT_SAVED_BY_PEOPLE - {"clients.ccon.ccon.text_files"}:
        for call, node in calls(sources[name]):
            kind = _kind_of_reading(call, node)
            if kind == "text" or (kind == "bytes" and not _uses_reader(sources[PASS_ON.get(name, name)])):
                wrong.append(f"{sources[name].at(node)}: {call}")
        if re.search(r"\bin sys\.stdin\b", sources[name].text):
            wrong.append(f"{name}: sys.stdin")
    assert not wrong, "read bytes and give them to `text_of`, or add the module to PASS_ON or NOT_SAVED_BY_PEOPLE"
    assert sources.keys() >= NOT_SAVED_BY_PEOPLE


@pytest.mark.parametrize(
    ("code", "kind"),
    [
        ("path.read_text()", "text"),
        ("open(name)", "text"),
        ("path.open(encoding='utf-8')", "text"),
        ("gzip.open(path, 'rt')", "text"),
        ("sys.stdin.read()", "text"),
        ("json.load(sys.stdin)", "text"),
        ("argparse.FileType('r')", "text"),
        ("path.open('rb')", "bytes"),
        ("sys.stdin.buffer.read()", "bytes"),
        ("forms.FileField()", "bytes"),
        ("path.open('w')", ""),
        ("connection.open()", ""),
    ],
)
def test_each_way_of_reading_is_found(code, kind):
    node = ast.parse(code, mode="eval").body
    assert _kind_of_reading(ast.unparse(node.func), node) == kind


def _kind_of_reading(call, node):
    """Return "text" or "bytes" if the call reads a file, an upload or standard input, otherwise ""."""
    arguments = [ast.unparse(value) for value in (*node.args, *(keyword.value for keyword in node.keywords))]
    if re.search(r"\.read_text$|^sys\.stdin\.read|^argparse\.FileType$|^fileinput\.", call) or "sys.stdin" in arguments:
        return "text"
    if re.search(r"\.read_bytes$|^sys\.stdin\.buffer\.|\bFileField$", call):
        return "bytes"
    if call.rpartition(".")[2] != "open":
        return ""
    if mode := next((text for text in arguments if re.fullmatch(r"'[rwax][bt+]*'", text)), ""):
        return "" if "r" not in mode else "bytes" if "b" in mode else "text"
    is_file = re.search(r"(?i)^open$|(path|file)\w*\.open$|^Path\(", call)
    return "text" if is_file or any(keyword.arg == "encoding" for keyword in node.keywords) else ""


def _uses_reader(module):
    return any(within(target, *READERS) for target, _node in imports(module))
