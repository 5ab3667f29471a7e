"""Lists of nodes and addresses as users type, save and paste them."""

from typing import Any

import pytest
from django.core.exceptions import ValidationError
from django.test import Client
from hypothesis import example, given, settings
from hypothesis import strategies as st

from clustermgr.connections.forms.wizard import AccountField
from clusters.forms import host_addresses
from tests.connections.wizard_client import WizardClient

quick = settings(max_examples=150)
ONE = {"n1": {"host": "10.0.0.1"}}


@pytest.mark.parametrize("line", [
    "n1 10.0.0.1", "10.0.0.1 n1", "10.0.0.1\tn1", "n1: 10.0.0.1", "- n1 10.0.0.1", "* n1 10.0.0.1", "\ufeffn1 10.0.0.1",
    "n1\u00a010.0.0.1", "  n1   10.0.0.1  ", "n1 10.0.0.1 # first rack", "# nodes\nn1 10.0.0.1\r\n\r\n#n2 10.0.0.2",
])  # fmt: skip
def test_a_list_of_nodes_is_read_in_every_format(line: str) -> None:
    assert host_addresses.parse_nodes(line) == ONE


@pytest.mark.parametrize(("line", "nodes"), [
    ("N1 LOCAL", {"N1": {}}),
    ("n1:2222", {"n1": {"host": "n1", "port": 2222}}),
    ("fe80::1%eth0 n1", {"n1": {"host": "fe80::1%eth0"}}),
    ("- n1", {"n1": {"host": "n1"}}),
])  # fmt: skip
def test_clear_addresses_are_read(line: str, nodes: dict[str, dict[str, Any]]) -> None:
    assert host_addresses.parse_nodes(line) == nodes


@pytest.mark.parametrize(("line", "invalid"), [
    ("10.0.0.1", "10.0.0.1"), ("local", "local"), ("-", "-"), ("n1 10.0.0.300", "10.0.0.300"), ("n1 a:b:c", "a:b:c"),
    ("n1, n2", "n1,"), ("10.0.0.1 n1 n1.example.org", "10.0.0.1 n1 n1.example.org"), ("n1 a\nN1 b", "N1"),
    ("n1 ssh://a", "ssh://a"), ("n1 root@a", "root@a"), ("n1=10.0.0.1", "n1=10.0.0.1"), ("n1 a:²", "a:²"),
])  # fmt: skip
def test_an_invalid_address_is_refused_by_name(line: str, invalid: str) -> None:
    with pytest.raises(ValidationError) as caught:
        host_addresses.parse_nodes(line)
    assert invalid in caught.value.messages[0]


WORDS = st.sampled_from([
    "n1", "N2", "10.0.0.1", "10.0.0.300", "fe80::1", "[fe80::1]:22", "local", "#", "-", ":", "\ufeff", "\u00a0",
    "a:99999",
])  # fmt: skip
LISTS = st.lists(st.lists(WORDS | st.text(max_size=6), max_size=4).map(" ".join), max_size=5).map("\n".join)


def read(text: str) -> tuple[dict[str, Any], str]:
    """Return the nodes, and the message if the text is refused."""
    try:
        return host_addresses.parse_nodes(text), ""
    except ValidationError as refused:
        return {}, refused.messages[0]


@pytest.mark.slow
@quick
@given(LISTS)
@example("0-")
@example("0" * 5000)
@example("n1 a:" + "9" * 5000)
def test_any_list_is_accepted_or_refused_with_the_invalid_text(text: str) -> None:
    found, refusal = read(text)
    assert not refusal or any(
        word[: host_addresses.MAX_SHOWN] in refusal for word in host_addresses.without_invisible(text).split()
    )
    again = "\n".join(f"{name} {host_addresses.format_address(where)}" for name, where in found.items())
    assert read(again) == (found, "")


@pytest.mark.parametrize("entered", ["root", "root ", " root\n", "\ufeffroot", "root\u00a0"])
def test_invisible_characters_around_an_account_are_removed(entered: str) -> None:
    assert AccountField().clean(entered) == "root"


def test_a_name_with_invisible_characters_is_refused(superuser: Client) -> None:
    wizard = WizardClient(superuser)
    wizard.answer("", backend="pacemaker")
    answer = wizard.answer("name", name="\u202etxt", slug="lab")
    assert "The name contains invisible characters: [U+202E]txt." in answer.content.decode()
