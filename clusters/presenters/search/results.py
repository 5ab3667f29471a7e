"""The best results for a text: objects, actions, settings, pages, terms, events and documents.

"drain hv03" offers the drain of that node, and "live migrate SQL-01 to" lists the nodes. Each result opens a page or a
dialog; none changes anything by itself.
"""

from collections.abc import Iterable, Iterator
from dataclasses import replace
from functools import partial

from django.conf import settings
from django.utils.translation import get_language
from django.utils.translation import gettext as _

from clusters.domain.items import key_of
from clusters.domain.text.questions import task_of
from clusters.domain.text.search_text import Match, match, normalize, object_name
from clusters.presenters.documents.terms import all_terms
from clusters.presenters.pages.search_results import Hit, SearchCandidate, best_matches, candidate_hit, event_hits
from clusters.presenters.search.manual import Reach, sections
from clusters.presenters.search.name_results import offered
from clusters.presenters.search.offers import KINDS
from clusters.presenters.search.open_pages import OpenPage
from clusters.presenters.search.ranking import (
    MAX_HITS,
    Ranked,
    ResultGroup,
    Searcher,
    best_groups,
    rank_of,
    with_numbers,
)
from clusters.presenters.search.request_results import nodes_to_select, objects_to_select, requested
from clusters.presenters.search.suggestions import frequent_actions

MAX_EVENTS = 3
MAX_SECTIONS = 6
MAX_SECTIONS_OF_LONG_LIST = 3
OF_POOLS = ("pool", "virtual-disk", "physical-disk")
"""They have no actions."""
NAMED_AFTER_USE = ("disk", "network", *OF_POOLS)
"""Their names are often those of actions: who enters "live migration" does not mean the network for it."""

BELOW_ACTIONS = 5
"""Ranks between a term and an action with the same name: Enter opens the first result, and a term only explains."""


def search(searcher: Searcher, text: str, masked: Iterable[Hit] = ()) -> tuple[ResultGroup, ...]:
    """Return the best results, after the objects that have this masked name on a wall.

    A space after the name of an action asks for its objects.
    """
    wanted = normalize(text)
    if nodes := nodes_to_select(searcher, wanted):
        return with_numbers([nodes])
    if text[-1].isspace() and (objects := objects_to_select(searcher, wanted)):
        return best_groups(objects, wanted)
    found = [Ranked.of(rank_of(Match.EXACT), "masked", hit) for hit in masked]
    found += [*_objects(searcher, wanted), *_tasks(searcher, wanted)]
    found += _explained(wanted)
    # Last, because only the database can search them.
    if wanted.isdecimal() or len(found) < MAX_HITS:
        found += _events(searcher, wanted)
    # The manual has examples with names of machines, which are no answer to a search for one.
    is_name = any(result.heading in ("role", "node") for result in found)
    most = MAX_SECTIONS_OF_LONG_LIST if len(found) > MAX_HITS - MAX_SECTIONS else MAX_SECTIONS
    in_manual = sections(wanted, Reach.HEADING if is_name else Reach.TEXT, most)
    # A section that has all words can have them by chance, and the answer can lack one.
    if in_manual and not found:
        return sections_only(wanted)
    return best_groups(found, wanted, in_manual)


def sections_only(text: str) -> tuple[ResultGroup, ...]:
    """Return the sections of the manual that fit a question best, even if they lack some of its words."""
    wanted = normalize(text)
    return best_groups((), wanted, sections(wanted, Reach.SIMILAR, MAX_SECTIONS))


def things_to_do(searcher: Searcher, text: str) -> tuple[ResultGroup, ...]:
    """Return only actions, settings and pages, for a page that lists objects and events itself."""
    wanted = normalize(text)
    if not wanted:
        return ()
    objects = objects_to_select(searcher, wanted) if text[-1].isspace() else []
    return best_groups(objects or _tasks(searcher, wanted), "")


def _tasks(searcher: Searcher, wanted: str) -> list[Ranked]:
    """Return the actions, settings and pages that the text names, also as a question."""
    task = task_of(wanted)
    return [*requested(searcher, task), *offered(searcher, task)]


def _objects(searcher: Searcher, wanted: str) -> Iterator[Ranked]:
    """Yield the objects with this name, and frequent actions if there is only one."""
    found = best_matches(searcher.clusters, wanted, KINDS, MAX_HITS)
    found = found or best_matches(searcher.clusters, object_name(wanted.split()), KINDS, MAX_HITS)
    for candidate in (*found, *best_matches(searcher.clusters, wanted, OF_POOLS, MAX_HITS)):
        yield Ranked(_rank(candidate), candidate.item.kind, partial(candidate_hit, candidate))
    if len(found) == 1:
        [candidate] = found
        page = OpenPage(cluster=candidate.cluster, selected=key_of(candidate.item))
        yield from (Ranked.of(1, "actions", hit) for hit in frequent_actions(replace(searcher, page=page)))


def _rank(candidate: SearchCandidate) -> int:
    """Return the rank of an object. Actions whose name matches equally well come before disks and networks."""
    if candidate.item.kind not in NAMED_AFTER_USE:
        return rank_of(candidate.match)
    return rank_of(candidate.match) - (2 if candidate.match is Match.EXACT else 1)


def _events(searcher: Searcher, wanted: str) -> Iterator[Ranked]:
    rank = rank_of(Match.EXACT if wanted.isdecimal() else Match.PARTS)
    for hit in event_hits(searcher.clusters, wanted, MAX_EVENTS):
        yield Ranked.of(rank, "events", hit)


def _explained(text: str) -> Iterator[Ranked]:
    """Yield the terms that begin with the normalized text, in any language."""
    in_each_language = zip(*(all_terms(language) for language, _name in settings.LANGUAGES), strict=True)
    for shown, translations in zip(all_terms(get_language() or "en"), in_each_language, strict=True):
        found = max(match(normalize(name), text) for term in translations for name in term.names)
        if found >= Match.BEGINNING:
            name, note = ", ".join(shown.names), f"{shown.meaning[:1].upper()}{shown.meaning[1:]}."
            hit = Hit(name, "info-circle", None, _("Term"), "", note=note, completes=shown.names[0])
            yield Ranked.of(rank_of(found) - BELOW_ACTIONS, "terms", hit)
