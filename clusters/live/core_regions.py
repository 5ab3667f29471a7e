"""The regions of the pages of the core, and what each shows."""

from collections.abc import Callable, Mapping
from dataclasses import replace
from functools import partial
from typing import Any

from django.http import QueryDict

from clusters.access.permissions import Audience
from clusters.ledger.changes_since import SOURCE
from clusters.live.regions import (
    EVERY_KIND,
    GONE,
    PageRegion,
    Region,
    Split,
    by_name,
    presented,
    stored_row,
)
from clusters.models import Cluster, Incident
from clusters.models.cluster import all_clusters
from clusters.presenters.current_state import state_of
from clusters.presenters.details.details import details, present_selection
from clusters.presenters.editing.affinity_rules import present_rules
from clusters.presenters.editing.sites import present_sites
from clusters.presenters.editing.start_order import present_start_order
from clusters.presenters.incidents.listing import parse_filter, present_incidents
from clusters.presenters.operations.pane import Tray, tray
from clusters.presenters.pages.all_clusters import ClusterRows, present_rows, present_start
from clusters.presenters.pages.break_panel import power_cut, present_panel
from clusters.presenters.pages.dependency_report import present_dependencies
from clusters.presenters.pages.handover import present_handover
from clusters.presenters.pages.incident import present_incident
from clusters.presenters.pages.notices import notices
from clusters.presenters.pages.overview import present_overview
from clusters.presenters.pages.pools import present_pools
from clusters.presenters.pages.status_strip import present_strip
from clusters.presenters.pages.tree import TreeItem, cluster_line, flatten, open_item


def _details(cluster: Cluster, region: PageRegion, audience: Audience) -> Mapping[str, Any] | None:
    kind, _, identity = region.subject.partition("/")
    query = QueryDict(region.query)
    content = details(cluster, kind, identity, query.get("tab", ""), query.dict())
    return {"details": content} if content else None


def _dependency_report(cluster: Cluster, region: PageRegion, audience: Audience) -> Mapping[str, Any] | None:
    report = present_dependencies(cluster, region.subject)
    return {"report": report} if report else None


def _incident(cluster: Cluster, region: PageRegion, audience: Audience) -> Mapping[str, Any] | None:
    present = partial(present_incident, is_operator=audience.may_operate(cluster.pk))
    return stored_row("incident", Incident.objects, present)(cluster, region, audience)


def _incidents(clusters: list[Cluster], region: PageRegion, audience: Audience) -> Mapping[str, Any]:
    return {"incidents": present_incidents(clusters, parse_filter(QueryDict(region.query)))}


def _panel(cluster: Cluster, region: PageRegion, audience: Audience) -> Mapping[str, Any]:
    panel = present_panel(cluster)
    return {"panel": panel, "diagram": panel.diagram}


def _pools(cluster: Cluster, region: PageRegion, audience: Audience) -> Mapping[str, Any]:
    return {"storage": present_pools(cluster, region.subject)}


def _tree(cluster: Cluster, region: PageRegion, audience: Audience) -> Mapping[str, Any]:
    return {"item": open_item(cluster, region.subject)}


def _selection(cluster: Cluster, region: PageRegion, audience: Audience) -> Mapping[str, Any]:
    return {"selection": present_selection(cluster, region.subject, QueryDict(region.query).getlist("sel"))}


def _power_cut(cluster: Cluster, region: PageRegion, audience: Audience) -> Mapping[str, Any]:
    state = state_of(cluster)
    selected = region.subject or next((node.id for node in state.nodes()), "")
    return {"is_down": not power_cut(cluster, state, selected)[0]}


_start = presented("start", lambda clusters: present_start(all_clusters(clusters)))


def _split_tree(context: Mapping[str, Any]) -> Split:
    """Split the tree into its lines. While it has the same lines, only changed ones are sent."""
    root: TreeItem = context["item"]
    items = tuple(flatten(root))
    shape = tuple((item.dom_id, item.old, bool(item.children)) for item in items)
    # A line only shows whether it has children. With one child, it stays the same when the others change.
    lines = (replace(item, children=item.children[:1]) if item.children else item for item in items)
    pieces = tuple(("clusters/frame/_treeline.html", "item", line) for line in lines)
    return Split(("clusters/frame/_treeitem.html", "item", root), shape, pieces)


def _split_operations(context: Mapping[str, Any]) -> Split:
    """Split the pane into its operations. While they are the same ones, only changed ones are sent."""
    pane: Tray = context["tray"]
    # The heading depends only on whether there are any operations.
    heading = ("clusters/operations/_trayhead.html", "tray", replace(pane, ops=pane.ops[:1]))
    pieces = tuple(("clusters/operations/_op.html", "op", op) for op in pane.ops)
    return Split(
        ("clusters/operations/_tray.html", "tray", pane), tuple(op.dom_id for op in pane.ops), (heading, *pieces)
    )


def _rows(clusters: list[Cluster], region: PageRegion, audience: Audience) -> Mapping[str, Any]:
    return {"shown": present_rows(all_clusters(clusters), audience)}


def _split_rows(context: Mapping[str, Any]) -> Split:
    """Split the start page into its clusters. While they keep their places, only changed ones are sent."""
    shown: ClusterRows = context["shown"]
    shape = shown.load_href, tuple(row.slug for row in shown.rows)
    rows = (("clusters/start/_row.html", "row", row) for row in shown.rows)
    return Split(("clusters/start/_clusters.html", "shown", shown), shape, tuple(rows))


def _rendered_on_change(name: str, template: str, variable: str, present: Callable[[Any], object]) -> Region:
    """Return a region that is rendered only if its value differs, which it does after few changes."""

    def split(context: Mapping[str, Any]) -> Split:
        return Split((template, variable, context[variable]), context[variable], ())

    return Region(name, template, EVERY_KIND, presented(variable, present), split=split)


CORE_REGIONS = by_name(
    Region("strip", "clusters/frame/_strip.html", EVERY_KIND, presented("strip", present_strip)),
    Region("tray", "clusters/operations/_tray.html", EVERY_KIND, presented("tray", tray), split=_split_operations),
    _rendered_on_change("notices", "clusters/frame/_notices.html", "notices", notices),
    _rendered_on_change("closed-tree", "clusters/frame/_treeitem.html", "item", cluster_line),
    Region("tree", "clusters/frame/_treeitem.html", EVERY_KIND, _tree, split=_split_tree),
    Region("start-strip", "clusters/start/_startstrip.html", EVERY_KIND, _start, personal=True),
    Region("start-head", "clusters/start/_starthead.html", EVERY_KIND, _start, personal=True),
    Region("start-clusters", "clusters/start/_clusters.html", EVERY_KIND, _rows, personal=True, split=_split_rows),
    Region("overview", "clusters/overview/_overview.html", EVERY_KIND, presented("overview", present_overview)),
    Region(
        "details", "clusters/details/_details.html", EVERY_KIND, _details, otherwise="clusters/details/_nodetails.html"
    ),
    Region("pools", "clusters/pools/_pools.html", EVERY_KIND, _pools),
    Region("selection", "clusters/details/_nodetails.html", EVERY_KIND, _selection),
    Region("item", "clusters/details/_item.html", EVERY_KIND, _details, otherwise=GONE),
    Region("speed", "clusters/faults/_speed.html", frozenset({"cluster", "fault"}), _panel),
    Region("faults-on", "clusters/faults/_faulton.html", frozenset({"fault", "node"}), _panel),
    Region("topology", "clusters/faults/_topology.svg", EVERY_KIND, _panel),
    Region("power-cut", "clusters/faults/_powercut.html", frozenset({"node"}), _power_cut),
    Region("log", "clusters/faults/_log.html", frozenset({"event", SOURCE}), _panel),
    Region("incident", "clusters/incidents/_incident.html", EVERY_KIND, _incident, personal=True, otherwise=GONE),
    Region(
        "dependency-report",
        "clusters/roles/_dependencies.html",
        frozenset({"resource", "role", "set"}),
        _dependency_report,
        otherwise=GONE,
    ),
    Region("rules", "clusters/placement/_rules.html", EVERY_KIND, presented("rules", present_rules)),
    Region(
        "sites",
        "clusters/placement/_sites.html",
        frozenset({"node", "cluster", "limits"}),
        presented("sites", present_sites),
    ),
    Region(
        "start-sets",
        "clusters/placement/_sets.html",
        frozenset({"set", "role", "limits"}),
        presented("start_order", present_start_order),
    ),
    Region(
        "handover",
        "clusters/reports/_handover.html",
        EVERY_KIND,
        presented("handover", present_handover),
        personal=True,
    ),
    Region(
        "incidents",
        "clusters/incidents/_list.html",
        frozenset({"incident", "cluster", SOURCE}),
        _incidents,
        personal=True,
    ),
)
