"""What a URL of the console shows: the page on which a user searches, and the pages that were open before."""

from collections.abc import Sequence
from dataclasses import dataclass
from urllib.parse import urlsplit

from django.http import QueryDict
from django.urls import Resolver404, resolve

from clusters.domain.keys import Key
from clusters.models import Cluster


@dataclass(frozen=True, slots=True)
class OpenPage:
    """A page, and the object if it shows or selects exactly one. `name` is the name of its URL."""

    name: str = ""
    path: str = ""
    cluster: Cluster | None = None
    kind: str = ""  # of the objects in its list
    selected: Key | None = None


def read_page(url: str, clusters: Sequence[Cluster]) -> OpenPage:
    """Return the page at this URL. It is empty for other URLs, and for clusters that are not in the list."""
    try:
        parts = urlsplit(url)
        found = resolve(parts.path)
    except ValueError, Resolver404:
        return OpenPage()
    slug = found.kwargs.get("slug")
    kind = str(found.kwargs.get("kind", ""))
    cluster = next((cluster for cluster in clusters if cluster.slug == slug), None)
    if cluster is None:
        return OpenPage(found.view_name, parts.path) if slug is None else OpenPage()
    keys = [found.kwargs["key"]] if "key" in found.kwargs else QueryDict(parts.query).getlist("sel")
    selected = Key(kind, keys[0]) if kind and len(keys) == 1 else None
    return OpenPage(found.view_name, parts.path, cluster, kind, selected)
