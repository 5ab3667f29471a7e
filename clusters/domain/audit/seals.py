"""Signs entries and seals them into a chain.

The signature covers the content of an entry, so that a row that somebody else has inserted does not become valid by
being sealed. The seal covers the signature, the number and the previous seal. Both name their key: `keyid.digest`.
"""

import hmac
import json
from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime
from enum import StrEnum

from clusters.domain.audit.entry import AuditRecord, time_text

Parts = Sequence[object]


class End(StrEnum):
    """An end of the chain."""

    DELETED = "deleted"
    LAST = "last"


@dataclass(frozen=True, slots=True)
class ChainLink:
    """A place in the chain. Number 0 is before the first entry."""

    number: int = 0
    seal: str = ""


class Keys:
    """The first key signs, and every key verifies."""

    def __init__(self, secrets: Sequence[str]) -> None:
        self._by_id = {_digest(secret.encode(), ["id"])[:8]: secret.encode() for secret in secrets}

    def sign(self, parts: Parts) -> str:
        """Return the proof for these values."""
        name, key = next(iter(self._by_id.items()))
        return f"{name}.{_digest(key, parts)}"

    def knows(self, proof: str) -> bool:
        """Return whether the key of the proof is there."""
        return proof.partition(".")[0] in self._by_id

    def verifies(self, proof: str, parts: Parts) -> bool:
        """Return whether one of the keys has made the proof for these values."""
        name, _dot, digest = proof.partition(".")
        key = self._by_id.get(name)
        return key is not None and hmac.compare_digest(digest.encode(), _digest(key, parts).encode())

    def verifies_end(self, proof: str, end: End, link: ChainLink) -> bool:
        """Return whether the console has stored this end of the chain."""
        return link == ChainLink() or self.verifies(proof, end_parts(end, link))


def content_parts(entry: AuditRecord) -> Parts:
    """Return what the signature covers."""
    who = (entry.person, entry.way, entry.token, entry.address)
    return ("entry", entry.key, time_text(entry.at), entry.event, *who, entry.cluster, entry.subject, entry.details)


def seal_parts(previous_seal: str, number: int, sealed_at: datetime | None, signature: str) -> Parts:
    """Return what the seal covers."""
    return ("seal", previous_seal, number, time_text(sealed_at), signature)


def end_parts(end: End, link: ChainLink) -> Parts:
    """Return what the proof of an end covers. It differs from the seal, so that no other entry can become the end."""
    return (end.value, link.number, link.seal)


_canonical = json.JSONEncoder(sort_keys=True, separators=(",", ":")).encode


def _digest(key: bytes, parts: Parts) -> str:
    return hmac.digest(key, _canonical(parts).encode(), "sha256").hex()
