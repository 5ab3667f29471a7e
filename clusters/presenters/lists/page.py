"""A list page: column heads, quick filters, rows and paging."""

from dataclasses import dataclass, replace
from datetime import datetime

from django.urls import reverse
from django.utils import timezone
from django.utils.functional import Promise
from django.utils.translation import gettext as _

from clusters.domain.items import ClusterInfo
from clusters.domain.values.registries import Registry
from clusters.models import Cluster
from clusters.presenters import editable_csv
from clusters.presenters.current_state import state_of
from clusters.presenters.lists import listing, specification
from clusters.presenters.lists.definition import Column
from clusters.presenters.lists.extras import extras_of
from clusters.presenters.lists.kinds import KINDS
from clusters.presenters.lists.query_form import QueryForm, present_form
from clusters.presenters.lists.role_counts import role_counts
from clusters.presenters.lists.rows import Row, present_rows
from clusters.presenters.lists.specification import MINE, ListSpec
from clusters.presenters.lists.summary import ContactSummary, contact_of
from clusters.presenters.lists.until_column import UNTIL, has_until, with_until
from clusters.presenters.words.names import names_of


@dataclass(frozen=True, slots=True)
class Head:
    """A column head. `sorted` is the value of aria-sort, or empty."""

    label: str
    css: str
    href: str
    sorted: str


@dataclass(frozen=True, slots=True)
class ChipLink:
    """A quick filter with its number of objects."""

    name: str
    label: str
    count: int
    shape: str
    tone: str
    href: str
    selected: bool


@dataclass(frozen=True, slots=True)
class Edge:
    """The parts around the rows that are updated with them: quick filters, counts and paging."""

    chips: tuple[ChipLink, ...]
    matching: int
    first: int
    last: int
    before: str
    after: str
    count: int  # beside the title
    kind: str = ""


@dataclass(frozen=True, slots=True)
class ListPage:
    """The content of `clusters/lists/_list.html`."""

    spec: ListSpec
    kind: str
    title: str
    path: str
    query: str
    filter_label: str
    heads: tuple[Head, ...]
    chips: tuple[ChipLink, ...]
    rows: tuple[Row, ...]
    total: int
    count: int
    matching: int
    first: int
    last: int
    before: str
    after: str
    sorted: bool
    empty_title: str
    empty_text: str
    searched: str
    sheet: str  # URL of the list as a CSV file
    report: str  # URL of the list on paper, only for operations
    form: QueryForm | None = None  # only for events and operations
    never_responded: ContactSummary | None = None  # set if the cluster has never responded
    creation: tuple[str, str] = ("", "")  # label and URL of the page that creates an object of this list

    @property
    def sorted_at(self) -> datetime | None:
        """The present time if the list is sorted by readings, whose order does not follow them."""
        return timezone.now() if self.spec.column.is_measured and not self.has_until else None

    @property
    def has_until(self) -> bool:
        """Whether the list has the column "Until" of an earlier moment."""
        return any(head.css == UNTIL for head in self.heads)


CREATION: Registry[str, tuple[Promise, str]] = Registry()
"""By kind of list: the label and the name of the URL. `vms` adds the page for virtual machines."""


def list_page(cluster: Cluster, spec: ListSpec) -> ListPage:
    """Return one window of the list with its heads, quick filters and paging."""
    kind = KINDS[spec.kind]
    path = reverse(KINDS[spec.kind].page, args=[cluster.slug])
    found = listing.find(cluster, spec)
    if spec.offset >= found.matching:
        spec = replace(spec, offset=0)
    names = names_of(state_of(cluster))
    rows = listing.rows(cluster, spec.kind, found.keys)
    extra_of = extras_of(spec.kind).finder(cluster)
    listed = [rows[key] for key in found.keys if key in rows]
    shown = present_rows(spec.kind, listed, names, cluster.slug, [extra_of(item) for item in listed])
    heads = tuple(_head(spec, path, column) for column in kind.columns)
    if has_until(cluster, spec.kind):
        shown = with_until(cluster, spec, shown, rows)
        heads = (*heads, Head(_("Until"), UNTIL, "", ""))
    around = edge(cluster, spec, found.matching, len(shown))
    sheet = reverse("list-sheet", args=[cluster.slug, spec.kind]) + spec.url(offset=0, limit=specification.LIMIT)
    if spec.kind == "role":
        sheet += f"{'&' if '?' in sheet else '?'}{editable_csv.PARAMETER}=1"
    return ListPage(
        spec=spec,
        kind=spec.kind,
        title=str(kind.title),
        path=path,
        query=spec.url(),
        searched=str(kind.searched),
        filter_label=_("Filter: name, node, state") if spec.kind in ("role", "disk") else _("Filter"),
        heads=heads,
        chips=around.chips,
        rows=shown,
        total=listing.total(cluster, spec.kind),
        count=around.count,
        matching=found.matching,
        first=around.first,
        last=around.last,
        before=around.before,
        after=around.after,
        sorted=spec.sort != kind.sort,
        sheet=sheet,
        report=reverse("audit", args=[cluster.slug]) + spec.url(offset=0) if spec.kind == "operation" else "",
        empty_title=str(kind.empty[0]),
        empty_text=str(kind.empty[1]),
        form=present_form(cluster, spec) if spec.kind in listing.STORED else None,
        never_responded=_contact_if_never_responded(cluster) if not shown and spec.kind != "operation" else None,
        creation=_creation(cluster, spec.kind),
    )


def _creation(cluster: Cluster, kind: str) -> tuple[str, str]:
    if kind not in CREATION:
        return "", ""
    label, page = CREATION[kind]
    return str(label), reverse(page, args=[cluster.slug])


def _contact_if_never_responded(cluster: Cluster) -> ContactSummary | None:
    return contact_of(cluster) if state_of(cluster).find(ClusterInfo, "self") is None else None


def edge(cluster: Cluster, spec: ListSpec, matching: int, shown: int) -> Edge:
    """Return the parts around a window that shows `shown` of `matching` rows."""
    path = reverse(KINDS[spec.kind].page, args=[cluster.slug])
    offset = spec.offset if spec.offset < matching else 0
    last = offset + shown
    return Edge(
        chips(cluster, spec),
        matching,
        offset + 1,
        last,
        path + spec.url(offset=max(0, offset - spec.limit)) if offset else "",
        path + spec.url(offset=last) if last < matching else "",
        _count(cluster, spec.kind, matching),
        spec.kind,
    )


def _count(cluster: Cluster, kind: str, matching: int) -> int:
    """The whole list of roles counts as the tree does: without the volumes, which Pacemaker runs like roles."""
    if kind == "role" and matching == (roles := role_counts(cluster)).listed:
        return roles.total
    return matching


def chips(cluster: Cluster, spec: ListSpec) -> tuple[ChipLink, ...]:
    """Return the quick filters with their counts."""
    path = reverse(KINDS[spec.kind].page, args=[cluster.slug])
    of_all_users = (
        ChipLink(
            chip.name,
            str(chip.label % {"count": count}),
            count,
            chip.shape,
            chip.tone,
            path + spec.url(chip=spec.toggled(chip), offset=0),
            chip in spec.quick_filters,
        )
        for chip, count in listing.counts(cluster, spec)
    )
    return (*_own_chip(cluster, spec, path), *of_all_users)


def _own_chip(cluster: Cluster, spec: ListSpec, path: str) -> tuple[ChipLink, ...]:
    count, is_selected = listing.own_count(cluster, spec), spec.chip == MINE
    if not (count or is_selected):
        return ()
    label = _("My machines (%(count)s)") % {"count": count}
    href = path + spec.url(chip="" if is_selected else MINE, offset=0)
    return (ChipLink(MINE, label, count, "running", "calm", href, is_selected),)


def _head(spec: ListSpec, path: str, column: Column) -> Head:
    if not column.order:
        return Head(str(column.label), column.css, "", "")
    is_sorted = spec.sort.removeprefix("-") == column.name
    is_reversed = spec.sort.startswith("-")
    is_descending = column.order[0].startswith("-") != is_reversed
    next_sort = column.name if not is_sorted or is_reversed else f"-{column.name}"
    order = "descending" if is_descending else "ascending"
    direction = order if is_sorted else ""
    return Head(str(column.label), column.css, path + spec.url(sort=next_sort, offset=0), direction)
