"""Delete protection in details, in the overview and in its dialogs."""

from dataclasses import dataclass
from datetime import datetime
from urllib.parse import urlencode

from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clusters.domain import protections
from clusters.domain.commands import CLUSTER
from clusters.domain.keys import Key
from clusters.domain.protections import Protection
from clusters.domain.state import State
from clusters.domain.values.legible import legible
from clusters.models import Cluster


@dataclass(frozen=True, slots=True)
class ProtectionLine:
    """One protection. `href` is the dialog that switches it off."""

    name: str
    kind: str
    set_by: str
    set_at: datetime | None
    reason: str
    is_missing: bool
    href: str


def dialog_url(slug: str, key: Key, *, on: bool) -> str:
    """Return the URL of the dialog that switches the protection of the object on or off."""
    query = urlencode({"kind": "role" if key.kind == "vm" else key.kind, "key": key.id})
    return f"{reverse('protect' if on else 'unprotect', args=[slug])}?{query}"


def protection_line(cluster: Cluster, state: State, key: Key) -> ProtectionLine | None:
    """Return the protection of the object, or None."""
    protection = protections.find(state, key)
    return _line(cluster, state, protection) if protection else None


def protection_lines(cluster: Cluster, state: State) -> list[ProtectionLine]:
    """Return all protections of the cluster, by kind and name."""
    lines = (_line(cluster, state, protection) for protection in state.all(Protection))
    return sorted(lines, key=lambda line: (line.kind, line.name.casefold(), line.href))


def protected_objects_text(state: State) -> str:
    """Return how many roles and disks are protected; "" if none is."""
    count = sum(protection.subject != CLUSTER for protection in state.all(Protection))
    text = ngettext("%(count)s object has delete protection.", "%(count)s objects have delete protection.", count)
    return text % {"count": count} if count else ""


def _line(cluster: Cluster, state: State, protection: Protection) -> ProtectionLine:
    key = protection.subject
    return ProtectionLine(
        name=cluster.name if key == CLUSTER else protections.present_name(state, protection),
        kind={"role": _("Role"), "disk": _("Disk"), "cluster": _("Cluster")}[key.kind],
        set_by=protection.set_by,
        set_at=protection.set_at,
        reason=legible(protection.reason),
        is_missing=key != CLUSTER and key not in state,
        href=dialog_url(cluster.slug, key, on=False),
    )
