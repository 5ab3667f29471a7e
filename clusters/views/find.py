"""Searches all clusters or the open copy, and the actions, settings, pages and manual of the console."""

from django.http import HttpResponse
from django.shortcuts import render
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from clusters.access import permissions, selectors
from clusters.domain.actions.definition import Tier
from clusters.domain.text.search_text import normalize
from clusters.models.cluster import all_clusters
from clusters.presenters.current_state import load_states_once
from clusters.presenters.pages.notices import notices
from clusters.presenters.pages.places import Account
from clusters.presenters.pages.search_results import MASKED_NAME_FINDERS, MAX_ON_PAGE, Hit, find_all
from clusters.presenters.search.corrections import corrections
from clusters.presenters.search.manual import Reach, sections
from clusters.presenters.search.open_pages import OpenPage, read_page
from clusters.presenters.search.ranking import ResultGroup, Searcher, with_numbers
from clusters.presenters.search.results import search, sections_only, things_to_do
from clusters.presenters.search.suggestions import suggestions
from clusters.views.frame import Crumb, UserRequest, themes
from clusters.views.login_required import signed_in

MAX_LETTERS = 100
MAX_RECENT = 8
MAX_SECTIONS = 20


@signed_in
@require_safe
def find(request: UserRequest) -> HttpResponse:
    """Return a fragment for the search box, or a page with more results."""
    text = request.GET.get("q", "")[:MAX_LETTERS]
    searcher = _searcher(request)
    query = text.strip()
    masked = tuple(hit for find_masked in MASKED_NAME_FINDERS for hit in find_masked(searcher.clusters, query))
    if request.htmx:
        return render(
            request, "clusters/search/_hits.html", _hits(searcher, text, masked, request.GET.getlist("recent"))
        )
    results = find_all(searcher.clusters, query, MAX_ON_PAGE)
    to_do = [result.hit for group in things_to_do(searcher, text) for result in group.results]
    hits = [*masked, *to_do, *results.hits, *sections(normalize(text), Reach.TEXT, MAX_SECTIONS)]
    context = {
        "hits": hits or sections(normalize(text), Reach.SIMILAR, MAX_SECTIONS),
        "full": results.full,
        "most": MAX_ON_PAGE,
        "query": query,
        "cluster": searcher.copy,
        "notices_by_cluster": tuple(map(notices, searcher.clusters)),
        "crumbs": (Crumb(_("Find")),),
        "themes": themes(),
    }
    return render(request, "clusters/search/find.html", context)


def _hits(searcher: Searcher, text: str, masked: tuple[Hit, ...], recent: list[str]) -> dict[str, object]:
    """Return what the search dialog shows for a text. Typing mistakes are corrected if nothing else is found."""
    query = text.strip()
    correction = ""
    if not query:
        groups = with_numbers(suggestions(searcher, recent[:MAX_RECENT]))
    elif not (groups := search(searcher, text, masked)):
        groups, correction = _second_attempt(searcher, query)
    here = searcher.cluster.name if searcher.cluster else ""
    return {"groups": groups, "query": query, "correction": correction, "here": here, "cluster": searcher.copy}


def _second_attempt(searcher: Searcher, query: str) -> tuple[tuple[ResultGroup, ...], str]:
    """Return the results for a corrected query, with that correction, or else similar sections of the manual."""
    for correction in corrections(searcher, query):
        if correction != normalize(query) and (groups := search(searcher, correction)):
            return groups, correction
    # The last correction has the words of the manual.
    groups = sections_only(correction)
    return groups, correction if groups and correction != normalize(query) else ""


def _searcher(request: UserRequest) -> Searcher:
    """Return the user with all permissions, and the content of the open page."""
    audience = permissions.audience(request.user)
    readable = load_states_once(selectors.clusters(audience).order_by("name", "pk"))
    page = read_page(request.htmx.current_url or "", readable)
    # Pages of a copy name it, because their URL is not always sent, and says nothing about a disabled copy.
    if slug := request.GET.get("copy"):
        readable = [cluster for cluster in readable if cluster.slug == slug]
        page = page if page.cluster in readable else OpenPage(cluster=next(iter(readable), None))
    clusters = all_clusters(readable, page.cluster)
    may_configure = permissions.may_configure(request.user)
    rights = {cluster.pk: Tier.SUPERUSER if may_configure else audience.rights(cluster.pk) for cluster in clusters}
    if may_configure:
        account = Account.SUPERUSER
    elif request.user.is_staff:
        account = Account.STAFF
    else:
        account = Account.USER
    clusters.sort(key=lambda cluster: cluster is not page.cluster)
    return Searcher(clusters, rights, account, page)
