"""Networks as people type them."""

import pytest

from clusters.domain.text.typed_networks import NotANetwork, parse_networks


@pytest.mark.parametrize(
    "text",
    [
        "10.20.0.0/24", " 10.20.0.0 / 24 ,", "10.20.0.17/24", "10.20.0.0/255.255.255.0", "10.20.0.0  255.255.255.0",
        "10.20.0.*", "10.20.0.0 - 10.20.0.255", "10.20.0.0\N{EN DASH}10.20.0.255", "::ffff:10.20.0.0/120",
        "10.20.0.0/24;10.20.0.*",
    ],
)  # fmt: skip
def test_all_notations_give_the_same_network(text):
    assert parse_networks(text) == ["10.20.0.0/24"]


def test_lists_have_any_separator():
    found = parse_networks("10.0.0.1 10.*.*.*\n[2001:DB8::1]; 2001:db8::/32")
    assert found == ["10.0.0.1/32", "10.0.0.0/8", "2001:db8::1/128", "2001:db8::/32"]


@pytest.mark.parametrize(
    "part", ["office", "10.20.0", "10.0.0.256", "10.0.0.0/33", "10.0.0.9-10.0.0.1", "10.0.0.1-::1", "fe80::1%eth0", "*"]
)
def test_the_wrong_part_is_named(part):
    with pytest.raises(NotANetwork) as wrong:
        parse_networks(f"10.0.0.1, {part}")
    assert wrong.value.part == part
