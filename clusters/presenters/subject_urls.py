"""The page that shows the object of a problem or an incident."""

from urllib.parse import urlencode

from django.urls import reverse

from clusters.domain.keys import Key
from clusters.models import Cluster

PAGES = {"disk": "storage", "network": "networks", "operation": "operations"}
"""The list that shows the details of an object which has no page of its own."""


def subject_href(cluster: Cluster, subject: Key) -> str:
    """Return the URL of the page that shows this object."""
    if subject.kind in ("role", "node"):
        return reverse(subject.kind, args=[cluster.slug, subject.id])
    if subject.kind == "patching":
        return reverse("patching-run", args=[cluster.slug, subject.id])
    if subject.kind == "patching-schedule":
        return reverse("patching", args=[cluster.slug])
    if subject.kind == "rehearsals":
        return reverse("rehearsals", args=[cluster.slug])
    if subject.kind in ("pool", "virtual-disk", "physical-disk"):
        return reverse("pools", args=[cluster.slug])
    if subject.kind in PAGES:
        return f"{reverse(PAGES[subject.kind], args=[cluster.slug])}?{urlencode({'sel': subject.id})}"
    return reverse("cluster", args=[cluster.slug])
