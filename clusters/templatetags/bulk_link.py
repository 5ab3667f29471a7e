"""Whether a page offers bulk edits."""

from django import template
from django.contrib.auth.models import User
from django.utils.translation import gettext as _

from clusters.access import permissions
from clusters.models import Cluster

register = template.Library()


@register.simple_tag
def missing_for_bulk_edits(user: User, cluster: Cluster) -> str:
    """Return what keeps somebody who may act from bulk edits. Staff lack nothing, and readers have no use for them."""
    if user.is_staff or not permissions.audience(user).has_actions(cluster.pk):
        return ""
    return _("Needs the staff status. An administrator can give it to your account.")


@register.filter
def may_edit_in_bulk(user: User, cluster: Cluster | None = None) -> bool:
    """Return whether the user can change something with a bulk edit: in this cluster, or in any."""
    if not getattr(user, "is_staff", False):  # shared fragments have no user
        return False
    audience = permissions.audience(user)
    return audience.has_actions(cluster.pk) if cluster else audience.has_any_actions()
