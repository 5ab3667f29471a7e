"""Numbers that users type are read with one meaning, or refused."""

import re
from contextlib import suppress

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from clusters.domain.actions.questions import AnswerKind, Question
from clusters.domain.text.amounts import UNITS, amount


@pytest.mark.parametrize(
    ("text", "unit", "value"),
    [
        ("8192", "mb", 8192),
        (" 8192 ", "mb", 8192),
        ("8192 MB", "mb", 8192),
        ("8 GB", "mb", 8192),
        ("8gb", "mb", 8192),
        ("8,5 GB", "mb", 8704),
        ("8.5 GB", "mb", 8704),
        ("0.125 GB", "mb", 128),
        ("8 192", "mb", 8192),
        ("8\u202f192", "mb", 8192),
        ("8'192", "mb", 8192),
        ("1.048.576", "mb", 1048576),
        ("2 TB", "mb", 2097152),
        ("5 minuten", "s", 300),
        ("1,5 s", "ms", 1500),
        ("2 dagen", "h", 48),
        ("50 %", "%", 50),
    ],
)
def test_clear_numbers_are_read(text, unit, value):
    assert amount(text, unit) == value


@pytest.mark.parametrize(
    "text", ["", "8.192", "8,192", "8,5", "-1", "²", "٣", "1e3", "8 GB", "8..5", "1 2", "9" * 5000, "0x10", "1.000,5"]
)
def test_ambiguous_numbers_are_refused(text):
    with pytest.raises(ValueError, match="^" + re.escape(text)):
        amount(text)


def test_a_number_with_a_unit_is_converted():
    memory = Question("memory_mb", AnswerKind.NUMBER, least=1)
    assert memory.accepts("8 GB")
    assert memory.read("8 GB") == "8192"
    assert not memory.accepts("8.192")
    assert not memory.accepts("0 GB")


@pytest.mark.slow
@settings(max_examples=300)
@given(st.text("0123456789.,' gGmMbBs²-\u202f", max_size=12) | st.text(max_size=8), st.sampled_from(["", *UNITS]))
def test_any_text_is_a_whole_number_or_refused(text, unit):
    with suppress(ValueError):
        assert amount(text, unit) >= 0


@settings(max_examples=100)
@given(st.integers(0, 10**15))
def test_a_formatted_number_is_read_back(number):
    assert amount(str(number)) == number
    assert amount(f"{number:,}".replace(",", " ")) == number
