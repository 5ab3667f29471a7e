"""Which addresses of a guest are kept, and which one a search text means."""

from itertools import repeat

import pytest

from clusters.domain.text.ip_addresses import MAX_ADDRESSES, found_address, usable_addresses


@pytest.mark.parametrize(
    "text",
    [
        *("127.0.0.1", "::1", "::ffff:127.0.0.1", "169.254.169.254", "fe80::1%eth0", "0.0.0.0", "0.1.2.3", "::"),  # noqa: S104
        *("224.0.0.1", "ff02::1", "255.255.255.255", "10.0.0.256", "10.0.0.1\n", "-oProxyCommand=x", "{{ 1 }}", ""),
    ],
)
def test_local_and_invalid_addresses_are_left_out(text):
    assert usable_addresses([text]) == ()


def test_addresses_are_written_one_way_and_ipv4_comes_first():
    reported = ["2001:DB8:0::1%<b>", "192.0.2.9", "::ffff:192.0.2.9", "192.0.2.1"]
    assert usable_addresses(reported) == ("192.0.2.9", "192.0.2.1", "2001:db8::1")


def test_the_number_of_addresses_is_limited():
    assert len(usable_addresses(f"192.0.2.{host}" for host in range(1, 200))) == MAX_ADDRESSES
    assert usable_addresses(repeat("192.0.2.1")) == ("192.0.2.1",)


@pytest.mark.parametrize(
    ("word", "found"),
    [
        ("192.0.2.51", "192.0.2.51"), ("192.0.", "192.0.2.51"), ("192.0.2.5", ""), ("0.2.51", ""), ("19", ""),
        ("2001:db8:0::0001", "2001:db8::1"), ("[2001:db8::1]", "2001:db8::1"), ("2001:db8::", "2001:db8::1"),
        ("db", ""),
    ],
)  # fmt: skip
def test_a_word_finds_a_whole_address_or_its_beginning(word, found):
    assert found_address(("192.0.2.51", "2001:db8::1"), word) == found
