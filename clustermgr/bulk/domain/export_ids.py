"""The last cell of each exported line. With it, an import tells the edited cells from what others have changed."""

import re
from collections.abc import Iterable
from dataclasses import dataclass
from hashlib import blake2s

from clusters.domain.observing.identities import identity_of
from vms.domain.shared_settings import SHARED, PresentValues

PATTERN = re.compile(r"([\dT:-]{16}Z)/(\w{1,8})/(\d{1,18})/(\w{1,20})", re.ASCII)
SETTINGS_OF_1_5 = tuple(
    "memory_mb memory_min_mb memory_max_mb cpus processor_compatibility dvd boot_order protected_network "
    "monitor_heartbeat monitor_applications monitored_services offline_action start_action start_delay_s stop_action "
    "secure_boot tags notes switch vlan priority preferred_owners possible_owners anti_affinity apart_always "
    "failover_threshold failover_period_h retry_period_s failback failback_from_h failback_to_h".split()
)
RELEASED_DIGESTS = (SETTINGS_OF_1_5,)
"""The settings in the digests of released versions. Add those of each release that has a new setting."""


@dataclass(frozen=True, slots=True)
class ExportId:
    """Names the state from which a CSV file was exported.

    `time` is for people. `cluster` is `Cluster.instance`, and `seq` the position in its history.

    The `digest` proves that values are the exported ones, also after a restore or after old history was deleted.
    """

    time: str
    cluster: str
    seq: int
    digest: str

    def __str__(self) -> str:
        return f"{self.time}/{self.cluster}/{self.seq}/{self.digest}"


def parse_export_id(cell: str) -> ExportId | None:
    found = PATTERN.fullmatch(cell)
    return ExportId(found[1], found[2], int(found[3]), found[4]) if found else None


def digest_of(values: PresentValues, role: str) -> str:
    """Return the digest of the role and its settings. The page Roles exports the memory that a role uses."""
    return _digest(values, role, SHARED)


def accepted_digests(values: PresentValues, role: str) -> set[str]:
    """Return that digest, and those that released versions would have exported."""
    return {_digest(values, role, names) for names in {tuple(SHARED), *RELEASED_DIGESTS}}


def _digest(values: PresentValues, role: str, names: Iterable[str]) -> str:
    found = values.role(role)
    settings = (values.of(setting, role) for setting in names)
    known = [value if isinstance(value, str) else None for value in settings]
    content = (role, identity_of(values.state, role), found and found.memory_mb, known)
    return blake2s(ascii(content).encode(), digest_size=5).hexdigest()
