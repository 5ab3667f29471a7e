"""The name of a copy where it appears beside real clusters."""

from django.utils.translation import gettext as _

from clusters.models import Cluster


def marked_name(cluster: Cluster, shown: str = "") -> str:
    """Return the name, or `shown` in its place. That of a copy ends with "(copy)", unless it has the word already."""
    name = shown or cluster.name
    if not cluster.is_copy or _("copy") in name.casefold().split():
        return name
    return _("%(name)s (copy)") % {"name": name}
