"""Whether a node that shuts down keeps libvirt and its guests running until Pacemaker has migrated them."""

from clusters.contract.ssh.errors import TransportError
from clusters.contract.ssh.transport import Transport, query

LIBVIRT_UNITS = (
    "libvirt-guests.service",
    "libvirtd.service",
    "virtqemud.service",
    "virtlogd.service",
    "virt-guest-shutdown.target",  # libvirt orders the scope of each guest before it
)
EARLIER_UNITS = query("systemctl", "show", "--property=After", "--value", "pacemaker.service")
DEADLINE_SECONDS = 5.0


async def stops_pacemaker_first(host: Transport) -> bool | None:
    """Return None if systemd does not say. A unit that it knows is always ordered after some others."""
    try:
        finished = await host.run(EARLIER_UNITS, DEADLINE_SECONDS)
    except TransportError:
        return None
    units = set(finished.out.split())
    if finished.code != 0 or not units:
        return None
    return units.issuperset(LIBVIRT_UNITS)
