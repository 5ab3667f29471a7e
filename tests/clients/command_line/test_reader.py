"""ccon reads Unicode, and refuses other encodings."""

import io
from contextlib import suppress

import pytest
from ccon.errors import WrongUse
from ccon.text_files import input_line, input_text, text_of
from hypothesis import given
from hypothesis import strategies as st

from tests.project.test_text_files import TEXT, UNREADABLE
from tests.support.saved_forms import UNICODE


@pytest.mark.parametrize("form", UNICODE)
def test_unicode_is_read_whatever_the_code_page_of_the_computer(monkeypatch, form):
    for read, lines in ((input_text, TEXT.splitlines()), (input_line, ["Name"])):
        monkeypatch.setattr("sys.stdin", io.TextIOWrapper(io.BytesIO(UNICODE[form](TEXT)), encoding="cp1251"))
        assert read().splitlines() == lines


@pytest.mark.parametrize("kind", UNREADABLE)
def test_anything_else_is_refused_with_its_line(kind):
    raw, _error, line = UNREADABLE[kind]
    with pytest.raises(WrongUse, match=f"file: line {line} is not text in UTF-8"):
        text_of(raw, "file")


@given(st.binary(max_size=12))
def test_any_bytes_are_read_or_refused(raw):
    with suppress(WrongUse):
        assert "\0" not in text_of(raw, "file")
