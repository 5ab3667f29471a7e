"""The template tag for the time bar."""

from django import template
from django.http import HttpRequest

from clustermgr.history.presenters.timebar.bar import Bar, present_bar
from clusters.ledger.past.states import PastMoment
from clusters.models import Cluster

register = template.Library()


@register.inclusion_tag("history/bar.html")
def time_bar(request: HttpRequest, cluster: Cluster, moment: PastMoment) -> dict[str, Bar]:
    """Draw the time bar of a page that shows the cluster at an earlier moment."""
    return {"bar": present_bar(cluster, moment, request.get_full_path())}
