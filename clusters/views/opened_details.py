"""The details of an object that a user opens."""

from clusters.domain.items import Role
from clusters.domain.values.traits import Trait
from clusters.ledger import notify
from clusters.models import Cluster
from clusters.presenters.current_state import moment_of, state_of
from clusters.presenters.details.details import SERVICES_TAB, Details, details


def opened_details(
    cluster: Cluster, kind: str, identity: str, tab: str, options: dict[str, str] | None = None
) -> Details | None:
    """Return the details. A Windows cluster then reads what takes too long for all machines; the page follows live."""
    found = details(cluster, kind, identity, tab, options)
    if found and not moment_of(cluster) and kind == Role.kind and Trait.WINDOWS in state_of(cluster).cluster.traits:
        notify.role_opened(cluster.pk, identity, asks_guest=tab == SERVICES_TAB)
    return found
