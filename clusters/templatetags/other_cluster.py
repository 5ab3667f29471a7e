"""Names the cluster of a dialog that the search has opened on a page of another cluster."""

from django import template

from clusters.access import permissions, selectors
from clusters.presenters.search.open_pages import read_page

register = template.Library()


@register.simple_tag(takes_context=True)
def other_cluster(context: template.Context) -> str:
    """Return the beginning of the dialog's title, or "" on a page of the same cluster."""
    request = context.get("request")
    url = request.headers.get("HX-Current-URL", "") if request and request.resolver_match else ""
    slug = request.resolver_match.kwargs.get("slug") if request and url else None
    if not request or not slug or f"/clusters/{slug}/" in url.partition("?")[0]:
        return ""
    readable = list(selectors.clusters(permissions.audience(request.user)))
    own = next((one for one in readable if one.slug == slug), None)
    of_page = read_page(url, readable).cluster
    return f"{own.name}: " if own and of_page and own != of_page else ""
