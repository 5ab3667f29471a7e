"""Results for the name of an action, a setting or a page."""

from collections.abc import Iterator
from dataclasses import replace
from functools import cache, partial
from itertools import islice

from django.utils.translation import gettext_lazy as lazy

from clusters.domain.commands import CLUSTER
from clusters.domain.messages import say
from clusters.domain.text.search_text import Match, without_punctuation
from clusters.models import Cluster
from clusters.presenters.current_state import cached_until_change, state_of
from clusters.presenters.pages.search_results import Hit, SearchCandidate
from clusters.presenters.search.offers import Offer, offers
from clusters.presenters.search.phrases import Phrase, best_phrase, explanation, phrases_of
from clusters.presenters.search.places import CONSOLE_PAGES, COPY_PAGES, ConsolePage
from clusters.presenters.search.ranking import Ranked, Searcher, rank_of
from clusters.presenters.search.request_results import MAX_CHECKED, candidates_for, object_hits
from clusters.presenters.words.sentences import sentence

MAX_NODES = 3
"""Nodes that are offered together with an action for nodes."""
MAX_CLUSTERS = 3
"""With more clusters, the user selects one after the action or page."""

SELECT = {
    "cluster": lazy("Select a cluster"),
    "role": lazy("Select a role"),
    "node": lazy("Select a node"),
    "disk": lazy("Select a disk"),
    "network": lazy("Select a network"),
}


def offered(searcher: Searcher, text: str) -> Iterator[Ranked]:
    """Yield the actions, settings and pages with this name."""
    written = without_punctuation(text)
    if not written:
        return
    for offer in offers():
        rank, phrase = best_phrase(offer.phrases, written)
        if rank:
            hits = _offered(searcher, offer, rank, explanation(phrase))
            yield from (replace(hit, length=len(phrase.text)) for hit in hits)
    for page, phrases in (*console_pages(), *_copy_pages(searcher.copy)):
        rank, phrase = best_phrase(phrases, written)
        if rank:
            make = partial(console_hit, searcher, page, explanation(phrase))
            yield Ranked(rank, _heading(page), make, len(phrase.text))


def _offered(searcher: Searcher, offer: Offer, rank: int, note: str) -> Iterator[Ranked]:
    if "cluster" in offer.kinds and len(searcher.scope) <= MAX_CLUSTERS:
        for cluster in searcher.scope:
            if offer.applies(state_of(cluster), CLUSTER):
                hit = cluster_hit(searcher, offer, cluster, note)
                yield Ranked.of(rank - hit.refused, offer.heading, hit)
    elif kind := next(filter(None, (_kind_with(cluster, offer) for cluster in searcher.clusters)), ""):
        on_selected = [hit for hit in selected_hits(searcher, offer) if not hit.refused]
        yield from (Ranked.of(rank + 1, offer.heading, hit) for hit in on_selected)
        yield Ranked(rank, offer.heading, partial(_action_hit, offer, kind, note))
        if rank >= rank_of(Match.EXACT) - 1 and kind == "node" and offer.action and not on_selected:
            nodes = object_hits(searcher, offer, islice(candidates_for(searcher, offer), MAX_CHECKED))
            possible = (Ranked.of(rank, offer.heading, hit) for _candidate, hit in nodes if not hit.refused)
            yield from islice(possible, MAX_NODES)


def selected_hits(searcher: Searcher, offer: Offer) -> Iterator[Hit]:
    """Yield the action for the object that is selected on the page, if it has this action."""
    cluster = searcher.cluster
    key = searcher.selected
    item = state_of(cluster).get(key) if cluster and key else None
    if cluster and key and item and key.kind in offer.kinds and offer.applies(state_of(cluster), key):
        yield from (
            hit for _candidate, hit in object_hits(searcher, offer, [SearchCandidate(Match.EXACT, cluster, item)])
        )


@cached_until_change
def _kind_with(cluster: Cluster, offer: Offer) -> str:
    """Return the kind of the objects that have this action; "" if the cluster has none."""
    state = state_of(cluster)
    keys = (key for kind in sorted(offer.kinds) for key in state.kinds.get(kind, ()))
    return next((key.kind for key in keys if offer.applies(state, key)), "")


def cluster_hit(searcher: Searcher, offer: Offer, cluster: Cluster, note: str = "") -> Hit:
    """Return an action or page of the whole cluster."""
    candidate = SearchCandidate(Match.EXACT, cluster, state_of(cluster).cluster)
    [(_candidate, hit)] = object_hits(searcher, offer, [candidate])
    return hit if hit.refused else replace(hit, note=" · ".join(filter(None, (note, hit.note))))


def _action_hit(offer: Offer, kind: str, note: str) -> Hit:
    """Return the action without an object: it writes its name into the search field, so that the objects follow."""
    return Hit(offer.label(), offer.icon, None, str(SELECT[kind]), "", note=note, completes=f"{offer.request} ")


@cache
def console_pages() -> tuple[tuple[ConsolePage, tuple[Phrase, ...]], ...]:
    """Return the pages of the console with the texts by which they are found."""
    return tuple((page, phrases_of(page.name, [page.label])) for page in CONSOLE_PAGES)


def _copy_pages(copy: Cluster | None) -> Iterator[tuple[ConsolePage, tuple[Phrase, ...]]]:
    if copy:
        yield from ((replace(page, arguments=(copy.slug,)), phrases_of(page.name, [page.label])) for page in COPY_PAGES)


def _heading(page: ConsolePage) -> str:
    return "settings" if page.is_setting else "pages"


def console_hit(searcher: Searcher, page: ConsolePage, note: str = "") -> Hit:
    """Return a page of the console, with the reason if the user may not open it."""
    is_refused = searcher.account < page.account
    note = sentence(say("needs-superuser")) if is_refused else " · ".join(filter(None, (note, page.present_value())))
    return Hit(str(page.label), page.icon, None, "", page.url, note=note, refused=is_refused)
