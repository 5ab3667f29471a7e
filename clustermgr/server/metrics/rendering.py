"""Writes the metrics in the text format of Prometheus.

Most clusters are the same at the next request, so the text of each cluster is kept until it changes.
"""

from collections import Counter
from collections.abc import Iterable, Mapping
from datetime import datetime

from prometheus_client import generate_latest
from prometheus_client.core import CounterMetricFamily, GaugeMetricFamily
from prometheus_client.core import Metric as Family

from clustermgr.server.health.parts import silent_faults
from clustermgr.server.metrics.definitions import (
    AGE,
    CONSOLE_FAULTS,
    OF_CLUSTERS,
    OF_ROLES,
    PROCESSES,
    Metric,
    Values,
    values_of,
    values_of_roles,
)
from clustermgr.server.metrics.figures import Figures, read_contacts, read_figures
from clustermgr.server.metrics.nodes_and_volumes import OF_NODES_AND_VOLUMES, values_of_nodes_and_volumes
from clustermgr.server.upgrades import registry
from clusters.ledger import lease
from clusters.models import Cluster
from clusters.models.cluster import all_clusters
from clusters.presenters.current_state import load_states_once, version_of

Texts = Mapping[Metric, str]

_texts: dict[int, tuple[object, Texts]] = {}
"""By cluster: its version, and the lines of each metric."""


def render(now: datetime, *, with_roles: bool) -> str:
    """Return the metrics of all enabled clusters but copies, whose rehearsed failures would raise alerts."""
    enabled = load_states_once(Cluster.objects.filter(enabled=True).order_by("slug"))
    clusters = all_clusters(enabled)
    contacts = read_contacts(clusters, now)
    versions = {cluster.pk: (version_of(cluster), contacts[cluster.pk], with_roles) for cluster in clusters}
    texts = {pk: _texts[pk][1] for pk, version in versions.items() if pk in _texts and _texts[pk][0] == version}
    for figures in read_figures([cluster for cluster in clusters if cluster.pk not in texts], contacts):
        pk = figures.cluster.pk
        texts[pk] = _write_cluster(figures, with_roles=with_roles)
        _texts[pk] = versions[pk], texts[pk]
    ages = {cluster.slug: contacts[cluster.pk].age_s for cluster in clusters}
    parts = [_write(AGE, {(slug,): round(age, 1) for slug, age in ages.items() if age is not None})]
    for metric in (*OF_CLUSTERS, *OF_NODES_AND_VOLUMES, *(OF_ROLES if with_roles else ())):
        parts.append(_write(metric, {}))  # its name, type and help text
        parts += [texts[cluster.pk].get(metric, "") for cluster in clusters]
    faults: Values = {(kind,): len(found) for kind, found in silent_faults().items()}
    return "".join(
        (*parts, _write(PROCESSES, _processes(), of_cluster=False), _write(CONSOLE_FAULTS, faults, of_cluster=False))
    )


def forget(cluster_id: int) -> None:
    """Forget a cluster that was removed."""
    _texts.pop(cluster_id, None)


def _write_cluster(figures: Figures, *, with_roles: bool) -> Texts:
    """Return the lines of each metric, without its name, type and help text."""
    found = values_of(figures) | values_of_nodes_and_volumes(figures) | (values_of_roles(figures) if with_roles else {})
    slug = figures.cluster.slug
    samples = {metric: {(slug, *labels): value for labels, value in values.items()} for metric, values in found.items()}
    return {metric: _write(metric, values).removeprefix(_write(metric, {})) for metric, values in samples.items()}


def _processes() -> Values:
    now = lease.clock()
    alive = (process for process in registry.listed(now) if registry.is_alive(process, now))
    return Counter((process.version, process.stored_format) for process in alive)


def _write(metric: Metric, values: Values, *, of_cluster: bool = True) -> str:
    kind = CounterMetricFamily if metric.name.endswith("_total") else GaugeMetricFamily
    family = kind(metric.name, metric.help, labels=("cluster", *metric.labels) if of_cluster else metric.labels)
    for labels, value in sorted(values.items()):
        family.add_metric(labels, value)
    return generate_latest(_Single(family)).decode()


class _Single:
    """Passes one metric to the library."""

    def __init__(self, family: Family) -> None:
        self._family = family

    def collect(self) -> Iterable[Family]:
        return (self._family,)
