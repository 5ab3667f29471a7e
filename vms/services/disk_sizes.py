"""Lets a Windows cluster read the sizes of the disks on a volume: only on request, because that can hang."""

from clusters.domain.items import Disk
from clusters.domain.values.traits import Trait
from clusters.ledger import notify
from clusters.models import Cluster
from clusters.presenters.current_state import state_of
from vms.domain.volumes import volume_use

MAX_READS = 200


def request_sizes(cluster: Cluster, disk: Disk) -> None:
    """Ask for the unknown sizes first, and then for the others again, because disks grow. Pages follow live."""
    state = state_of(cluster)
    if Trait.WINDOWS not in state.cluster.traits:
        return
    uses = sorted(volume_use(state, disk).machines, key=lambda use: use.used_mb is not None)
    if roles := [use.machine.role for use in uses if use.is_role][:MAX_READS]:
        notify.roles_opened(cluster.pk, roles)
