"""Defines which regions each live page has, and what each region shows.

To make a page live, register a function that returns its regions. To add a region, register a `Region` below.

A websocket names its page by the address. The address is resolved here with the user's permissions, so that the server
trusts nothing else that the browser sends.
"""

from collections.abc import Callable, Mapping
from dataclasses import replace
from typing import Any
from urllib.parse import unquote, urlencode, urlsplit

from django.db.models import Manager
from django.http import QueryDict

from clustermgr.maintenance.models import PatchingRun, ValidationRun
from clustermgr.maintenance.presenters.patching.cluster_aware_updating import present_updating
from clustermgr.maintenance.presenters.patching.page import present_run
from clustermgr.maintenance.presenters.validation.report import present_report
from clustermgr.rehearsals.presenters.recordings import present_recorder
from clustermgr.walls import live as wall_view
from clusters.access import selectors
from clusters.access.permissions import Audience
from clusters.ledger.changes_since import SOURCE
from clusters.live import board_view, regions
from clusters.live.addresses import match_of
from clusters.live.list_window import PageList
from clusters.live.regions import ALL_CLUSTERS, EVERY_KIND, Context, PageRegion, Region, Split, View
from clusters.models import Cluster, Incident
from clusters.models.cluster import all_clusters
from clusters.presenters.board.looks import LOOK, VIEW, chosen_look
from clusters.presenters.current_state import state_of
from clusters.presenters.details.details import details, present_selection
from clusters.presenters.editing.affinity_rules import present_rules
from clusters.presenters.editing.sites import present_sites
from clusters.presenters.editing.start_order import present_start_order
from clusters.presenters.incidents.listing import parse_filter, present_incidents
from clusters.presenters.lists.kinds import KINDS
from clusters.presenters.lists.specification import parse_spec
from clusters.presenters.operations.pane import Tray, tray
from clusters.presenters.pages.break_panel import power_cut, present_panel
from clusters.presenters.pages.dependency_report import present_dependencies
from clusters.presenters.pages.handover import present_handover
from clusters.presenters.pages.incident import present_incident
from clusters.presenters.pages.notices import notices
from clusters.presenters.pages.overview import present_overview
from clusters.presenters.pages.start import present_line, present_start
from clusters.presenters.pages.status_strip import present_strip
from clusters.presenters.pages.tree import TreeItem, cluster_item, cluster_line, flatten

PageContent = tuple[tuple[PageRegion, ...], PageList | None]
"""The regions of a page, and its list if it has one."""

ContentFunction = Callable[[int, Mapping[str, Any], QueryDict], PageContent]
"""Returns the content of a page for the id of its cluster and the arguments and query of its address."""

_PAGES: dict[str, tuple[ContentFunction, bool]] = {}
"""By URL name; the second value says whether the page has the status strip, the tree and the operations."""


def register(url_name: str, content_of: ContentFunction, framed: bool = True) -> None:
    """Make the page with this URL name live. A `framed` page also has the status strip, the tree and the operations."""
    _PAGES[url_name] = content_of, framed


def view_of(address: str, audience: Audience, language: str) -> View | None:
    """Return the view of an address such as "/clusters/lab/roles/?q=web".

    Returns None if the page is not live or these permissions do not allow it.
    """
    if "\0" in unquote(address):
        return None  # PostgreSQL refuses NUL characters
    if (match := match_of(address)) is None:
        return None
    return view(match.url_name or "", match.kwargs, QueryDict(urlsplit(address).query), audience, language)


def view(name: str, kwargs: Mapping[str, Any], query: QueryDict, audience: Audience, language: str) -> View | None:
    """Return the same for an address that is already resolved."""
    if name == "wall":
        return wall_view.find_view(kwargs["slug"], audience)
    readable = selectors.outlines(audience)
    shown = next((cluster for cluster in readable if cluster.slug == kwargs.get("slug")), None)
    clusters = tuple(cluster.pk for cluster in all_clusters(readable, shown))
    notices_of_all = tuple(PageRegion("notices", cluster) for cluster in clusters)
    with_copies = tuple(cluster.pk for cluster in readable)  # for pages that name the copies
    if name == "start":
        lines = (PageRegion("line", cluster) for cluster in clusters)
        around = (PageRegion(part, ALL_CLUSTERS) for part in ("start-strip", "start-head", "start-columns"))
        return View(with_copies, (*around, *lines, *notices_of_all), None, language, audience)
    if name in ("incidents", "handover"):
        listed = PageRegion("start-strip", ALL_CLUSTERS), PageRegion(name, ALL_CLUSTERS, query=query.urlencode())
        followed = with_copies if name == "incidents" else clusters
        return View(followed, (*listed, *notices_of_all), None, language, audience)
    if name not in _PAGES or shown is None:
        return None
    cluster_id = shown.pk
    content_of, framed = _PAGES[name]
    own, page_list = content_of(cluster_id, kwargs, query)
    others = frozenset(clusters) - {cluster_id}
    if not framed:
        return View(clusters, (*own, *notices_of_all), page_list, language, audience, others)
    frame = (PageRegion("strip", cluster_id), PageRegion("tray", cluster_id))
    tree = tuple(PageRegion("tree", cluster) for cluster in clusters)
    return View(clusters, (*own, *frame, *tree, *notices_of_all), page_list, language, audience, others)


def with_closed_clusters(whole: View) -> View:
    """Return the view of a page whose tree has no lines below the other clusters."""
    trees = {PageRegion("tree", cluster): PageRegion("closed-tree", cluster) for cluster in whole.other_clusters}
    return replace(whole, regions=tuple(trees.get(region, region) for region in whole.regions))


def _list_page(kind: str) -> ContentFunction:
    """Return the content of a page with a list and the details of the selected objects."""

    def content_of(cluster: int, kwargs: Mapping[str, Any], query: QueryDict) -> PageContent:
        selected = query.getlist("sel")
        details: tuple[PageRegion, ...] = ()
        if len(selected) == 1:
            details = (PageRegion("details", cluster, f"{kind}/{selected[0]}", query.urlencode()),)
        elif selected:
            details = (PageRegion("selection", cluster, kind, urlencode({"sel": selected}, doseq=True)),)
        return details, PageList(cluster, parse_spec(kind, query))

    return content_of


def _nodes_page(cluster: int, kwargs: Mapping[str, Any], query: QueryDict) -> PageContent:
    """Return the content of the page Nodes: the board or the list."""
    if query.get("view") == VIEW:
        return board_view.regions_of_board(cluster, chosen_look(query.get(LOOK, ""))), None
    return _list_page("node")(cluster, kwargs, query)


def _item_page(cluster: int, kwargs: Mapping[str, Any], query: QueryDict) -> PageContent:
    """Return the content of the page of one role or node."""
    return (PageRegion("item", cluster, f"{kwargs['kind']}/{kwargs['key']}", query.urlencode()),), None


def _regions_page(*names: str) -> ContentFunction:
    """Return the content of a page that has only these regions."""

    def content_of(cluster: int, kwargs: Mapping[str, Any], query: QueryDict) -> PageContent:
        return tuple(PageRegion(name, cluster) for name in names), None

    return content_of


def _report_page(region: str, identity: str = "number") -> ContentFunction:
    """Return the content of a page about one object, which this argument of its address identifies."""

    def content_of(cluster: int, kwargs: Mapping[str, Any], query: QueryDict) -> PageContent:
        return (PageRegion(region, cluster, str(kwargs[identity])), PageRegion("strip", cluster)), None

    return content_of


def _patching_page(cluster: int, kwargs: Mapping[str, Any], query: QueryDict) -> PageContent:
    own, _ = _report_page("patching")(cluster, kwargs, query)
    return (*own, PageRegion("updating", cluster)), None


def _break_page(cluster: int, kwargs: Mapping[str, Any], query: QueryDict) -> PageContent:
    """Return the content of the page that simulates failures."""
    parts = (PageRegion(name, cluster) for name in ("speed", "recorder", "faults-on", "topology", "log"))
    return (*parts, PageRegion("power-cut", cluster, query.get("sel", ""))), None


only_strip = _regions_page("strip")
"""The content of a page whose other statements depend on what is entered: `static/clusters/js/live/current.js` keeps
them current."""

for _kind, _list_kind in KINDS.items():
    register(_list_kind.page, _list_page(_kind))
register("nodes", _nodes_page)
register("role", _item_page)
register("node", _item_page)
register("cluster", _regions_page("overview"))
register("break", _break_page)
register("incident", _report_page("incident"), framed=False)
register("dependencies", _report_page("dependency-report", "key"), framed=False)
register("patching-run", _patching_page, framed=False)
register("validation-report", _report_page("validation"), framed=False)
register("recordings", only_strip, framed=False)
register("recording", only_strip, framed=False)
register("copy", only_strip, framed=False)
register("reset-copy", only_strip, framed=False)
register("rehearsals", only_strip, framed=False)
register("logs", only_strip, framed=False)
register("compare", only_strip, framed=False)
register("placement", _regions_page("rules", "sites", "start-sets", "strip"), framed=False)
for _name in "plan lost audit patching add-disk add-node new-role network-settings quorum validation".split():
    register(_name, only_strip, framed=False)


def _details(cluster: Cluster, region: PageRegion, audience: Audience) -> Mapping[str, Any] | None:
    kind, _, identity = region.subject.partition("/")
    query = QueryDict(region.query)
    content = details(cluster, kind, identity, query.get("tab", ""), query.dict())
    return {"details": content} if content else None


def _stored(name: str, rows: Manager[Any], present: Callable[[Cluster, Any], object]) -> Context:
    """Return the context of a region that shows one of these rows."""

    def context(cluster: Cluster, region: PageRegion, audience: Audience) -> Mapping[str, Any] | None:
        row = rows.filter(cluster=cluster, pk=int(region.subject)).first()
        return {name: present(cluster, row)} if row else None

    return context


def _dependency_report(cluster: Cluster, region: PageRegion, audience: Audience) -> Mapping[str, Any] | None:
    report = present_dependencies(cluster, region.subject)
    return {"report": report} if report else None


def _incidents(clusters: list[Cluster], region: PageRegion, audience: Audience) -> Mapping[str, Any]:
    return {"incidents": present_incidents(clusters, parse_filter(QueryDict(region.query)))}


def _panel(cluster: Cluster, region: PageRegion, audience: Audience) -> Mapping[str, Any]:
    panel = present_panel(cluster)
    return {"panel": panel, "diagram": panel.diagram}


def _selection(cluster: Cluster, region: PageRegion, audience: Audience) -> Mapping[str, Any]:
    return {"selection": present_selection(cluster, region.subject, QueryDict(region.query).getlist("sel"))}


def _power_cut(cluster: Cluster, region: PageRegion, audience: Audience) -> Mapping[str, Any]:
    state = state_of(cluster)
    selected = region.subject or next((node.id for node in state.nodes()), "")
    return {"is_down": not power_cut(cluster, state, selected)[0]}


def _presented(name: str, present: Callable[[Any], object]) -> Context:
    return lambda shown, region, audience: {name: present(shown)}


_start = _presented("start", lambda clusters: present_start(all_clusters(clusters)))
_incident = _stored("incident", Incident.objects, present_incident)
_patching = _stored("run", PatchingRun.objects, present_run)
_validation = _stored("report", ValidationRun.objects, present_report)
GONE = "clusters/details/_gone.html"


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


def _rendered_on_change(name: str, template: str, variable: str, present: Callable[[Any], object]) -> Region:
    """Return a region that is rendered only if its value differs, which it does after few changes."""

    def split(context: Mapping[str, Any]) -> Split:
        return Split((template, variable, context[variable]), context[variable], ())

    return Region(name, template, EVERY_KIND, _presented(variable, present), split=split)


regions.register(
    Region("strip", "clusters/frame/_strip.html", EVERY_KIND, _presented("strip", present_strip)),
    Region(
        "tray",
        "clusters/operations/_tray.html",
        frozenset({"operation", "role", "incident", SOURCE}),
        _presented("tray", tray),
        split=_split_operations,
    ),
    _rendered_on_change("notices", "clusters/frame/_notices.html", "notices", notices),
    _rendered_on_change("closed-tree", "clusters/frame/_treeitem.html", "item", cluster_line),
    Region("tree", "clusters/frame/_treeitem.html", EVERY_KIND, _presented("item", cluster_item), split=_split_tree),
    Region("line", "clusters/start/_line.html", EVERY_KIND, _presented("line", present_line)),
    Region("start-strip", "clusters/start/_startstrip.html", EVERY_KIND, _start, personal=True),
    Region("start-head", "clusters/start/_starthead.html", EVERY_KIND, _start, personal=True),
    Region("start-columns", "clusters/start/_startcols.html", EVERY_KIND, _start, personal=True),
    Region("overview", "clusters/overview/_overview.html", EVERY_KIND, _presented("overview", present_overview)),
    Region(
        "details", "clusters/details/_details.html", EVERY_KIND, _details, otherwise="clusters/details/_nodetails.html"
    ),
    Region("selection", "clusters/details/_nodetails.html", EVERY_KIND, _selection),
    Region("item", "clusters/details/_item.html", EVERY_KIND, _details, otherwise="clusters/frame/_removed.html"),
    Region("speed", "clusters/faults/_speed.html", frozenset({"cluster", "fault"}), _panel),
    Region(
        "recorder",
        "rehearsals/recordings/_recorder.html",
        frozenset({"operation", "cluster"}),
        _presented("recorder", present_recorder),
    ),
    Region("faults-on", "clusters/faults/_faulton.html", frozenset({"fault"}), _panel),
    Region("topology", "clusters/faults/_topology.svg", EVERY_KIND, _panel),
    Region("power-cut", "clusters/faults/_powercut.html", frozenset({"node"}), _power_cut),
    Region("log", "clusters/faults/_log.html", frozenset({"event", SOURCE}), _panel),
    Region("incident", "clusters/incidents/_incident.html", EVERY_KIND, _incident, otherwise=GONE),
    Region("patching", "maintenance/patching/_run.html", frozenset({"patching", "node"}), _patching, otherwise=GONE),
    Region(
        "updating",
        "maintenance/patching/_updating.html",
        frozenset({"cluster", "limits", "patching", SOURCE}),
        _presented("updating", present_updating),
    ),
    Region("validation", "maintenance/validation/_report.html", frozenset({"validation"}), _validation, otherwise=GONE),
    Region(
        "dependency-report",
        "clusters/roles/_dependencies.html",
        frozenset({"resource", "role", "set"}),
        _dependency_report,
        otherwise=GONE,
    ),
    Region("rules", "clusters/placement/_rules.html", EVERY_KIND, _presented("rules", present_rules)),
    Region(
        "sites",
        "clusters/placement/_sites.html",
        frozenset({"node", "cluster", "limits"}),
        _presented("sites", present_sites),
    ),
    Region(
        "start-sets",
        "clusters/placement/_sets.html",
        frozenset({"set", "role", "limits"}),
        _presented("start_order", present_start_order),
    ),
    Region(
        "handover",
        "clusters/reports/_handover.html",
        EVERY_KIND,
        _presented("sections", present_handover),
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
