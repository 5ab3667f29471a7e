"""The warning of admin pages about old data. These pages are not live, so it is true when they are opened."""

from collections.abc import Iterable

from django.utils import timezone
from django.utils.translation import gettext as _

from clustermgr.bulk.presenters import texts
from clusters.ledger.ages import read_ages
from clusters.models import Cluster


def old_data_warning(clusters: Iterable[Cluster]) -> str:
    """Return "" if the data of all these clusters is current."""
    names = {cluster.pk: cluster.name for cluster in clusters}
    current = {cluster for cluster, age in read_ages(names, timezone.now()).items() if not age.is_unread}
    old = sorted(name for cluster, name in names.items() if cluster not in current)
    if not old:
        return ""
    text = _("The console has no current data of %(names)s. This page shows the last known state.")
    return text % {"names": texts.first_names(old, 5)}
