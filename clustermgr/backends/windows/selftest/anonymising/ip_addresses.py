"""Replaces IP addresses so that addresses of the same subnet stay in one subnet, whatever its size."""

from collections.abc import Iterable
from hashlib import blake2s
from ipaddress import IPv4Address, IPv4Network, IPv6Address, IPv6Network, ip_network

Address = IPv4Address | IPv6Address
Network = IPv4Network | IPv6Network
RANGES = tuple(map(ip_network, (
    "0.0.0.0/32", "10.0.0.0/8", "127.0.0.0/8", "169.254.0.0/16", "172.16.0.0/12", "192.168.0.0/16",
    "::/128", "fc00::/7", "fe80::/64",
)))  # fmt: skip
"""Addresses stay in these ranges, which have a meaning of their own and identify no organisation."""


class IpAddresses:
    """Inverts each bit or not, depending on a secret key and on the bits before it."""

    def __init__(self, key: bytes, networks: Iterable[Network]) -> None:
        """The addresses of `networks` keep the zeros at their end."""
        self._key = key
        self._fixed: dict[tuple[int, int, int], int] = {}
        for known in RANGES:  # the first bit after the range changes, so that no address stays as it is by chance
            self._fixed[_prefix(known.network_address, known.prefixlen)] = 1
        for known in RANGES:
            self._keep(known.network_address, range(known.prefixlen))
        for network in networks:
            self._keep(network.network_address, range(network.prefixlen, network.max_prefixlen))

    def replace(self, address: Address) -> Address:
        inverted = 0
        for length in range(address.max_prefixlen):
            prefix = _prefix(address, length)
            bit = self._fixed[prefix] if prefix in self._fixed else self._secret_bit(prefix)
            inverted = inverted << 1 | bit
        return type(address)(int(address) ^ inverted)

    def _keep(self, address: Address, lengths: range) -> None:
        self._fixed |= {_prefix(address, length): 0 for length in lengths}

    def _secret_bit(self, prefix: tuple[int, int, int]) -> int:
        return blake2s(repr(prefix).encode(), key=self._key, digest_size=1).digest()[0] & 1


def _prefix(address: Address, length: int) -> tuple[int, int, int]:
    return address.version, length, int(address) >> (address.max_prefixlen - length)
