"""Chooses the MAC address of a network adapter. Pure."""

from hashlib import sha256

PREFIX = "52:54:00"  # of QEMU


def fixed_mac(uuid: str, adapter: str) -> str:
    """Return the address of an adapter of a machine. It is the same at every start and on every node, so that the guest
    recognizes the adapter."""
    digits = sha256(f"{uuid}/{adapter}".encode()).hexdigest()
    return f"{PREFIX}:{digits[:2]}:{digits[2:4]}:{digits[4:6]}"
