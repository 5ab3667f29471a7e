"""ccon reads the same text as the console."""

import io

import pytest
from ccon import text_files
from ccon.errors import WrongUse
from hypothesis import given
from hypothesis import strategies as st

from clusters.domain.text.text_files import NotText, text_of
from tests.project.test_text_files import TEXT, UNREADABLE
from tests.support.saved_forms import SAVED

FILES = [*(save(TEXT) for save in SAVED.values()), *(raw for raw, _error, _line in UNREADABLE.values())]


def require_same(raw):
    try:
        expected = text_of(raw)
    except NotText as error:
        with pytest.raises(WrongUse, match=f"file: line {error.line} "):
            text_files.text_of(raw, "file")
    else:
        assert text_files.text_of(raw, "file") == expected


def test_saved_and_damaged_files():
    for raw in FILES:
        require_same(raw)


@given(st.binary(max_size=12) | st.builds(str.encode, st.text(max_size=8), st.sampled_from(["utf-8", "utf-16"])))
def test_any_bytes(raw):
    require_same(raw)


@pytest.mark.parametrize("encoding", ["cp1251", "utf-8", "utf-16"])
def test_a_computer_with_another_code_page_reads_that_and_unicode(monkeypatch, encoding):
    monkeypatch.setattr("sys.stdin", io.TextIOWrapper(io.BytesIO("сервер".encode(encoding)), encoding="cp1251"))
    assert text_files.input_text() == "сервер"
