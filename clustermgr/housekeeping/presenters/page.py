"""The page Housekeeping: the answer, what is not included, the totals and a part of the findings."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from dataclasses import asdict, dataclass, replace
from urllib.parse import urlencode

from django.core.paginator import Paginator
from django.http import QueryDict
from django.utils.translation import gettext as _

from clustermgr.housekeeping.domain.findings import FindingKind
from clustermgr.housekeeping.presenters.lines import FindingLine, amount_text, present_line
from clustermgr.housekeeping.services.survey import Found, Survey, matching
from clustermgr.housekeeping.words import KINDS, KindText
from clusters.domain.messages import Message
from clusters.models import Cluster
from clusters.presenters.current_state import state_of
from clusters.presenters.words import values
from clusters.presenters.words.names import names_of
from clusters.presenters.words.sentences import sentence

LARGEST = 10  # of each kind, while no kind is chosen
PER_PAGE = 50
MAX_FILTER = 200


@dataclass(frozen=True, slots=True)
class FindingFilter:
    """The parameters of the URL."""

    q: str = ""
    kind: str = ""
    kept: str = ""
    page: str = ""

    @classmethod
    def parse(cls, query: QueryDict) -> FindingFilter:
        kind = query.get("kind", "")
        text = query.get("q", "")[:MAX_FILTER]
        return cls(text, kind if kind in KINDS else "", query.get("kept", ""), query.get("page", ""))

    def query(self, page: str = "", **changes: str) -> str:
        changed = asdict(replace(self, page=page, **changes))
        return "?" + urlencode({name: value for name, value in changed.items() if value})


@dataclass(frozen=True, slots=True)
class KindTotal:
    """`count` is None if nothing was found, but not everything was examined."""

    text: KindText
    count: int | None
    frees: str
    href: str
    is_chosen: bool


@dataclass(frozen=True, slots=True)
class Housekeeping:
    """`gaps` has each sentence once, with the names of its clusters. `links` are texts with their URLs."""

    chosen: FindingFilter
    answer: str
    gaps: Sequence[tuple[str, str]]
    totals: Sequence[KindTotal]
    lines: Sequence[FindingLine]
    extent: str
    links: Sequence[tuple[str, str]]


def present_housekeeping(survey: Survey, chosen: FindingFilter) -> Housekeeping:
    findings = matching(survey.found, chosen.q)
    by_kind: dict[FindingKind, list[Found]] = {kind: [] for kind in FindingKind}
    for found in findings:
        if bool(found.kept) == bool(chosen.kept):
            by_kind[found.waste.kind].append(found)
    shown, extent, links = _part(by_kind, chosen)
    if chosen.kept:
        links.append((_("Show the findings that are not kept"), chosen.query(kept="")))
    elif kept := sum(found.kept is not None for found in findings):
        links.append((_("Kept on purpose: %(count)s") % {"count": kept}, chosen.query(kept="yes", kind="")))
    return Housekeeping(
        chosen,
        _("These findings are kept on purpose.") if chosen.kept else _answer(by_kind),
        _gaps(survey),
        [
            _total(kind, of_kind, chosen, kind in survey.incomplete and not chosen.kept)
            for kind, of_kind in by_kind.items()
            if of_kind or kind is not FindingKind.UNMERGED_DISK  # rare, and only on Windows
        ],
        [present_line(found) for found in shown],
        extent,
        links,
    )


def gap_text(cluster: Cluster, gap: Message) -> str:
    return sentence(gap, names_of(state_of(cluster)))


def _part(
    by_kind: Mapping[FindingKind, list[Found]], chosen: FindingFilter
) -> tuple[Sequence[Found], str, list[tuple[str, str]]]:
    """Return the findings to show, which part of all they are, and links to the other parts."""
    if not chosen.kind:
        shown = [found for of_kind in by_kind.values() for found in of_kind[:LARGEST]]
        total = sum(map(len, by_kind.values()))
        text = _("The largest of each kind: %(shown)s of %(total)s. Choose a kind to see the others.")
        return shown, text % {"shown": len(shown), "total": total} if len(shown) < total else "", []
    page = Paginator(by_kind[FindingKind(chosen.kind)], PER_PAGE).get_page(chosen.page)
    links = []
    if page.has_previous():
        links.append((_("Previous page"), chosen.query(str(page.number - 1))))
    if page.has_next():
        links.append((_("Next page"), chosen.query(str(page.number + 1))))
    extent = _("Page %(number)s of %(total)s.") % {"number": page.number, "total": page.paginator.num_pages}
    return list(page), extent if links else "", links


def _known_mb(findings: Sequence[Found]) -> int:
    return sum(found.waste.frees_mb or 0 for found in findings)


def _total(kind: FindingKind, findings: Sequence[Found], chosen: FindingFilter, is_incomplete: bool) -> KindTotal:
    is_known = all(found.waste.frees_mb is not None for found in findings)
    frees = amount_text(kind, _known_mb(findings) if is_known else None)
    is_chosen = kind == chosen.kind
    count = None if is_incomplete and not findings else len(findings)
    return KindTotal(KINDS[kind], count, frees, chosen.query(kind="" if is_chosen else kind), is_chosen)


def _answer(by_kind: Mapping[FindingKind, list[Found]]) -> str:
    disk_mb = sum(_known_mb(findings) for kind, findings in by_kind.items() if kind.is_about_disks)
    memory_mb = sum(_known_mb(findings) for kind, findings in by_kind.items() if not kind.is_about_disks)
    sizes = {"disk": values.size(disk_mb), "memory": values.size(memory_mb)}
    sentences = []
    if disk_mb and memory_mb:
        sentences.append(_("Up to %(disk)s of disk and %(memory)s of memory could be freed.") % sizes)
    elif disk_mb:
        sentences.append(_("Up to %(disk)s of disk could be freed.") % sizes)
    elif memory_mb:
        sentences.append(_("Up to %(memory)s of memory could be freed.") % sizes)
    if unknown := sum(found.waste.frees_mb is None for findings in by_kind.values() for found in findings):
        sentences.append(_("Findings of unknown size: %(count)s.") % {"count": unknown})
    return " ".join(sentences) or _("The console found nothing to free in what it could examine.")


def _gaps(survey: Survey) -> list[tuple[str, str]]:
    clusters = defaultdict(list)
    for cluster, gap in survey.gaps:
        clusters[gap_text(cluster, gap)].append(cluster.name)
    return [(text, ", ".join(names)) for text, names in clusters.items()]
