"""Results for a text that names an action and an object: "drain hv03", or "live migrate SQL-01 to"."""

from collections.abc import Iterable, Iterator
from dataclasses import replace
from itertools import chain, islice

from django.utils.translation import gettext as _

from clusters.domain.actions.definition import Action
from clusters.domain.items import Role, key_of
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message
from clusters.domain.text.search_text import Match, TypedRequest, match, normalize, requests, without_punctuation
from clusters.models import Cluster
from clusters.presenters.actions.links import opens_node_menu
from clusters.presenters.actions.node_menu import NodeMenu, Target, node_menu
from clusters.presenters.current_state import state_of
from clusters.presenters.pages.search_results import Hit, SearchCandidate, best_matches, candidate_hit
from clusters.presenters.search.offers import KINDS, Offer, offers
from clusters.presenters.search.phrases import called
from clusters.presenters.search.present_values import present_value
from clusters.presenters.search.ranking import MAX_HITS, Ranked, Searcher, rank_of
from clusters.presenters.words.copies import marked_name
from clusters.presenters.words.names import names_of
from clusters.presenters.words.sentences import sentence

MAX_CHECKED = 60
"""Objects for which the reason of a refusal is computed, to show possible ones first."""
MAX_OBJECTS = 10_000


def requested(searcher: Searcher, text: str) -> list[Ranked]:
    """Return the actions on objects that the text names."""
    for request in requests(text):
        if found := list(_on_named_objects(searcher, request)):
            return found
    return []


def _on_named_objects(searcher: Searcher, request: TypedRequest) -> Iterator[Ranked]:
    said = [(found, offer) for offer in offers() if (found := called(offer.phrases, request.action))]
    # Once for all actions, because there may be thousands of objects.
    named: dict[str, list[SearchCandidate]] = {}
    for candidate in best_matches(searcher.clusters, request.name, KINDS, MAX_OBJECTS) if said else ():
        named.setdefault(candidate.item.kind, []).append(candidate)
    for found, offer in said:
        fitting = _fitting(offer, chain.from_iterable(named.get(kind, ()) for kind in sorted(offer.kinds)))
        for candidate, hit in object_hits(searcher, offer, islice(fitting, MAX_HITS)):
            yield Ranked.of(rank_of(min(found, candidate.match)), offer.heading, hit)


def objects_to_select(searcher: Searcher, action: str) -> list[Ranked]:
    """Return the objects of an action whose complete name was entered. Those that accept the action come first."""
    found = []
    written = without_punctuation(action)
    for offer in offers():
        if called(offer.phrases, written) is Match.EXACT:
            candidates = islice(candidates_for(searcher, offer), MAX_CHECKED)
            for candidate, hit in object_hits(searcher, offer, candidates):
                is_selected = key_of(candidate.item) == searcher.selected and candidate.cluster == searcher.cluster
                rank = 2 * (not hit.refused) + is_selected
                found.append(Ranked.of(rank, offer.heading, hit))
    return found


def candidates_for(searcher: Searcher, offer: Offer, name: str = "") -> Iterator[SearchCandidate]:
    """Return the objects with this name that have the action, the best matches first."""
    return _fitting(offer, best_matches(searcher.clusters, name, offer.kinds, MAX_OBJECTS))


def _fitting(offer: Offer, candidates: Iterable[SearchCandidate]) -> Iterator[SearchCandidate]:
    for candidate in candidates:
        if offer.applies(state_of(candidate.cluster), key_of(candidate.item)):
            yield candidate


def object_hits(
    searcher: Searcher, offer: Offer, candidates: Iterable[SearchCandidate]
) -> Iterator[tuple[SearchCandidate, Hit]]:
    """Yield the action for each object, with the reason if it is refused."""
    by_cluster: dict[Cluster, list[SearchCandidate]] = {}
    for candidate in candidates:
        by_cluster.setdefault(candidate.cluster, []).append(candidate)
    for cluster, found in by_cluster.items():
        state = state_of(cluster)
        keys = [key_of(candidate.item) for candidate in found]
        reasons = offer.refusals(state, keys, searcher.rights[cluster.pk])
        names = names_of(state)
        for key, candidate in zip(keys, found, strict=True):
            yield candidate, _hit(offer, candidate, key, reasons.get(key, NOTHING), names)


def _hit(offer: Offer, candidate: SearchCandidate, key: Key, reason: Message, names: dict[str, str]) -> Hit:
    cluster = candidate.cluster
    shown = candidate_hit(candidate)
    url = offer.url(cluster.slug, key)
    opens_dialog = offer.opens_dialog(cluster.slug, key)
    is_cluster = key.kind == "cluster"
    return replace(
        shown,
        name=offer.label() if is_cluster else offer.title(shown.name),
        icon=offer.icon,
        mark=None if is_cluster else shown.mark,
        detail=marked_name(cluster) if is_cluster and offer.heading != "pages" else shown.detail,
        where="" if is_cluster and offer.heading != "pages" else marked_name(cluster),
        href=shown.href if reason or opens_dialog else url,
        dialog=url if opens_dialog and not reason else "",
        note=sentence(reason, names) or _present_value(offer, cluster, key),
        refused=bool(reason),
    )


def _present_value(offer: Offer, cluster: Cluster, key: Key) -> str:
    return present_value(offer.action, state_of(cluster), key) if offer.heading == "settings" else ""


def nodes_to_select(searcher: Searcher, text: str) -> tuple[str, list[Hit]] | None:
    """Return the heading and the nodes for a move whose text ends with "to" or with a node; None for other texts."""
    for request in requests(text):
        if request.node is None:
            return None
        for action, candidate in _moves(searcher, request):
            cluster = candidate.cluster
            key = key_of(candidate.item)
            menu = node_menu(cluster, action, key, searcher.rights[cluster.pk])
            if menu and (hits := _node_hits(menu, candidate, request.node)):
                return _("%(move)s to") % {"move": menu.title}, hits
    return None


def _moves(searcher: Searcher, request: TypedRequest) -> Iterator[tuple[Action, SearchCandidate]]:
    """Yield the requested moves with the role that matches best. Exact names of actions come first."""
    said = [(called(offer.phrases, request.action), offer) for offer in offers() if "role" in offer.kinds]
    for found, offer in sorted(said, key=lambda pair: -pair[0]):
        if found and offer.action and opens_node_menu(offer.action, [Key("role", "")]):
            for candidate in islice(candidates_for(searcher, offer, request.name), 1):
                yield offer.action, candidate


def _node_hits(menu: NodeMenu, candidate: SearchCandidate, node: str) -> list[Hit]:
    role: Role = candidate.item
    href = candidate_hit(candidate).href
    if menu.reason:
        return [Hit(menu.title, "server", None, "", href, note=menu.reason, refused=True)]
    hits = [_node_hit(target, href) for target in menu.nodes]
    owner = names_of(state_of(candidate.cluster)).get(role.owner, "")
    if owner:
        note = _("%(role)s is on this node.") % {"role": role.name}
        hits.append(Hit(owner, "server", None, "", href, note=note, refused=True))
    return [hit for hit in hits if match(normalize(hit.name), node)][:MAX_HITS]


def _node_hit(target: Target, href: str) -> Hit:
    option = target.option
    return Hit(
        name=option.label,
        icon=target.icon,
        mark=None,
        where="" if option.refused else option.detail,
        href=href,
        dialog=target.href,
        note=option.hint,
        refused=option.refused,
        meter=option.meter,
    )
