"""Compares a running machine with its definition in the cluster (F21). Pure.

If they differ, the next start uses the definition, unless it is refreshed. Unknown values are never a difference.
"""

from clustermgr.backends.pacemaker.libvirt.domain_stats import Stats
from clustermgr.backends.pacemaker.libvirt.xml.domain_xml import Domain
from vms.domain.hardware import NeedKind
from vms.domain.items import Power

Drift = tuple[tuple[str, str], ...]
TRANSIENT = ".TRANSIENT"
"""libvirt marks the overlays of `<transient>` disks like this, whose data is meant to be lost."""


def drift(configured: Domain | None, stats: Stats | None, running: Domain | None) -> Drift:
    """Return each different setting with its value in the running machine.

    Memory and processors are compared at every observation, disks and networks only when `running` was read again.
    """
    if configured is None or stats is None or stats.power in (Power.OFF, Power.SAVED):
        return ()
    pairs = (
        ("cpus", _number(configured.cpus, stats.cpus)),
        ("disk", _disks(configured, running) if running else ""),
        ("memory_mb", _number(configured.memory_mb, stats.memory_mb)),
        ("network", _networks(configured, running) if running else ""),
    )
    return tuple((name, value) for name, value in pairs if value)


def undefined_disks(configured: Domain, running: Domain) -> list[str]:
    """Return the disks to which the guest writes, and which its next start would not open."""
    defined = dict(configured.disks)
    harmless = {"", *defined.values(), *(need.name for need in running.needs if need.type is NeedKind.FILE)}
    comparable = (path for name, path in running.disks if defined.get(name) != "")
    return [path for path in comparable if path not in harmless and TRANSIENT not in path]


def _number(configured: int, running: int | None) -> str:
    return str(running) if configured and running and configured != running else ""


def _disks(configured: Domain, running: Domain) -> str:
    """Return the disks if they differ. Paths that only one side has cannot be compared."""
    before = dict(configured.disks)
    now = dict(running.disks)
    moved = {name for name in before.keys() & now.keys() if before[name] and now[name] and before[name] != now[name]}
    if not moved and before.keys() == now.keys():
        return ""
    return ", ".join(f"{name} {path}".strip() for name, path in running.disks) or "-"


def _networks(configured: Domain, running: Domain) -> str:
    if configured.networks == running.networks:
        return ""
    are_known = all(configured.networks) and all(running.networks)
    is_different = are_known or len(configured.networks) != len(running.networks)
    return (", ".join(running.networks) or "-") if is_different else ""
