"""The IP address of a client behind a reverse proxy."""

import pytest

from clusters.access.signin import client_ip


@pytest.mark.parametrize(
    ("entry", "address"),
    [
        ("192.0.2.7", "192.0.2.7"),
        ("192.0.2.7:50123", "192.0.2.7"),
        ("2001:db8::7:443", "2001:db8::7:443"),
        ("[2001:db8::7]", "2001:db8::7"),
        ("[2001:db8::7]:50123", "2001:db8::7"),
    ],
)
def test_a_port_is_no_part_of_the_address(rf, settings, entry, address):
    settings.PROXIES = 1
    assert client_ip(rf.get("/", headers={"X-Forwarded-For": f"198.51.100.1, {entry}"})) == address
