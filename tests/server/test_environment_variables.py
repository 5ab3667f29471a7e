"""Settings are read as users write them, and an invalid value is refused with the name of its variable."""

import os
from unittest.mock import patch

import pytest
from hypothesis import given, settings
from hypothesis import strategies as st

from clustermgr.server.configuration import environment
from clustermgr.server.configuration.environment import SettingError

seeded = settings(max_examples=60, database=None)
blanks = st.text(" \t\n", max_size=2)
quotes = st.sampled_from(["", '"', "'"])
anything = st.text(st.characters(exclude_characters="\0", exclude_categories=["Cs"]), max_size=40)
labels = st.from_regex(r"[a-z][a-z0-9-]{0,8}[a-z]", fullmatch=True)
host_names = st.lists(labels, min_size=1, max_size=3).map(".".join)
ports = st.sampled_from(["", ":8443"])


def value(read, text, *others):
    with patch.dict(os.environ, {"SOME_SETTING": text}):
        return read("SOME_SETTING", *others)


def is_refused(read, text):
    """Whether the value is refused by the name of its variable."""
    try:
        value(read, text)
    except SettingError as error:
        return str(error).startswith("SOME_SETTING: ")
    return False


@seeded
@given(st.sampled_from(sorted(environment.YES | environment.NO)), st.booleans(), blanks, quotes)
def test_a_switch_is_read_in_any_spelling(word, capitals, blank, quote):
    text = f"{blank}{quote}{word.upper() if capitals else word}{blank}{quote}{blank}"
    assert value(environment.is_on, text) is (word in environment.YES)


@seeded
@given(anything)
def test_a_switch_is_yes_no_or_refused(word):
    assert is_refused(environment.is_on, word) or value(environment.is_on, word) in (True, False)


@seeded
@given(st.integers(1, 10**9 - 1), blanks, quotes)
def test_a_number_is_read_in_any_spelling(number, blank, quote):
    assert value(environment.number, f"{blank}{quote}{number}{quote}{blank}", 5) == number


@pytest.mark.parametrize("text", ["0", "-1", "1.5", "²", "70000", "1 000", "abc", "9" * 5000])
def test_an_invalid_port_is_refused(text):
    with pytest.raises(SettingError, match=r"SOME_SETTING.* is not a whole number from 1 to 65535"):
        value(environment.number, text, 8000, 1, 65535)


@pytest.mark.slow
@seeded
@given(host_names, st.sampled_from(["", "http://", "https://", "HTTPS://"]), ports, st.sampled_from(["", "/", "/a?b"]))
def test_the_host_name_of_an_address_is_used(host, scheme, port, path):
    assert value(environment.hosts, f" {scheme}{host.upper()}{port}{path} ,") == [host]


@pytest.mark.slow
@seeded
@given(host_names, ports, st.sampled_from(["", "/", "/admin/"]))
def test_an_origin_has_the_format_of_browsers(host, port, path):
    expected = [f"https://{host}{port}"]
    assert value(environment.origins, f"https://{host}{port}{path}") == expected
    assert value(environment.origins, f"{host}{port}") == expected
    assert value(environment.origins, expected[0]) == expected


@seeded
@given(anything)
def test_hosts_and_origins_are_read_or_refused(text):
    for read in (environment.hosts, environment.origins):
        assert is_refused(read, text) or all(value(read, text))


@pytest.mark.parametrize(
    ("text", "read"),
    [
        ("a.example;b.example c.example", ["a.example", "b.example", "c.example"]),
        ("192.0.2.5:8443, [2001:DB8::1]:80, 2001:db8::1", ["192.0.2.5", "[2001:db8::1]", "[2001:db8::1]"]),
        (".example.org,*", [".example.org", "*"]),
        ("bücher.example", ["xn--bcher-kva.example"]),
    ],
)
def test_a_list_of_hosts_is_read(text, read):
    assert value(environment.hosts, text) == read


def test_the_default_port_is_removed_from_an_origin():
    text = "https://a.example:443,http://a.example:80,https://*.example.org"
    assert value(environment.origins, text) == ["https://a.example", "http://a.example", "https://*.example.org"]


@pytest.mark.parametrize(
    "text", ["short", "fifteen-letters", "a token with spaces in it", "sécrèt-à-dèux-fois", "x" * 20 + "\n" + "y"]
)
def test_a_weak_or_invalid_secret_is_refused_without_showing_it(text):
    with pytest.raises(SettingError, match=r"^SOME_SETTING: ") as refusal:
        value(environment.secret, text)
    assert text not in str(refusal.value)


def test_a_secret_is_read_in_quotes_or_is_missing():
    assert value(environment.secret, ' "0f1e2d3c4b5a6978" ') == "0f1e2d3c4b5a6978"
    assert value(environment.secret, " ") == ""
