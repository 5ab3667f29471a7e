"""The names of nodes and the address of a new simulated cluster."""

import pytest

from clusters.domain.editing.new_clusters import address_refusal, names_refusal, node_names


@pytest.mark.parametrize(
    ("text", "code"),
    [
        ("", ""), ("hv1 hv2", ""), ("hv1,\n hv2;", ""), ("hv1", "node-names-missing"), ("hv1 HV1", "node-name-twice"),
        ("hv1 <b>", "node-name-not-possible"), ("hv1 hv2.example.org", "node-name-not-possible"),
    ],
)  # fmt: skip
def test_each_node_has_its_own_name(text: str, code: str) -> None:
    assert names_refusal(node_names(text), 2).code == code


@pytest.mark.parametrize(
    ("address", "code"),
    [
        ("", ""), ("10.1.0.200", ""), ("192.168.7.4", ""), ("fd00::7", ""), ("10.1.0.3", "address-of-nodes"),
        ("10.1.0", "not-an-address"), ("10.1.0.200/24", "not-an-address"),
    ],
)  # fmt: skip
def test_the_address_is_free(address: str, code: str) -> None:
    assert address_refusal(address).code == code
