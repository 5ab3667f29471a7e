"""The stored options that say how the nodes of a cluster are reached."""

from typing import Any

import pytest

from clustermgr.backends.pacemaker.options import transports
from clusters.contract.backend import Refused
from clusters.contract.ssh.transport import Local, Ssh

FILES = {"user": "root", "key_file": "/keys/id", "known_hosts_file": "/keys/known_hosts"}


def test_options_for_all_nodes_apply_to_each_node() -> None:
    one, other = transports({"nodes": {"node1": {"host": "a"}, "node2": {"host": "fe80::1", "port": "2222"}}, **FILES})
    assert isinstance(one, Ssh)
    assert isinstance(other, Ssh)
    assert (one.node, one.address.host, one.address.port, one.address.user) == ("node1", "a", 22, "root")
    assert (other.address.host, other.address.port) == ("fe80::1", 2222)


def test_an_option_of_a_node_overrides_the_common_one() -> None:
    (transport,) = transports({"nodes": {"node1": {"host": "a", "user": "console"}}, **FILES})
    assert isinstance(transport, Ssh)
    assert transport.address.user == "console"


def test_a_node_without_an_address_is_the_computer_of_the_console() -> None:
    (transport,) = transports({"nodes": {"node1": {}}})
    assert isinstance(transport, Local)


@pytest.mark.parametrize(
    ("options", "code"),
    [
        ({}, "no-nodes-configured"),
        ({"nodes": []}, "no-nodes-configured"),
        ({"nodes": {"node1": "a"}}, "address-unreadable"),
        ({"nodes": {"node1": {"host": "a"}}, "user": "root"}, "options-missing"),
        ({"nodes": {"node1": {"host": "a", "port": "ssh"}}, **FILES}, "address-unreadable"),
        ({"nodes": {"node1": {"host": "a", "port": 99999}}, **FILES}, "address-unreadable"),
        ({"nodes": {"node1": {"host": " "}}, **FILES}, "address-unreadable"),
    ],
)
def test_invalid_options_are_refused_with_a_reason(options: dict[str, Any], code: str) -> None:
    with pytest.raises(Refused) as caught:
        transports(options)
    assert caught.value.message.code == code
