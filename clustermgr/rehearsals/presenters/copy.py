"""What a copy of a cluster contains."""

from dataclasses import dataclass

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clusters.domain.affinity import AffinityRule
from clusters.domain.items import Disk, GroupSet, Network
from clusters.domain.state import State
from clusters.presenters.lists.summary import shown_roles
from clusters.presenters.words.counts import count_text


@dataclass(frozen=True, slots=True)
class Copied:
    """A kind of objects with their number, and which of their properties the copy has."""

    objects: str
    properties: str = ""


def copied_parts(state: State) -> tuple[Copied, ...]:
    """Return the parts that the cluster has."""
    counted = (
        ("nodes", len(state.nodes()), _("with memory, processors, site and votes")),
        (
            "roles",
            len(shown_roles(state)),
            _("with state, owner, priority, preferred and possible owners, failover, failback and offline action"),
        ),
        ("storage", len(state.all(Disk)), _("with size and free space")),
        ("networks", len(state.all(Network)), _("with use, speed and order for live migration")),
    )
    parts = [Copied(count_text(kind, count), properties) for kind, count, properties in counted if count]
    parts.append(Copied(_("Quorum and witness")))
    if count := len(state.all(AffinityRule)):
        parts.append(Copied(ngettext("%(count)s affinity rule", "%(count)s affinity rules", count) % {"count": count}))
    if count := len(state.all(GroupSet)):
        text = ngettext("%(count)s group set", "%(count)s group sets", count)
        parts.append(Copied(text % {"count": count}, _("with the start order")))
    return tuple(parts)
