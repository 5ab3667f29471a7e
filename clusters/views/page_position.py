"""The position of a page: the point in the history of its clusters from which its websocket continues."""

from collections.abc import Sequence

from django.http import HttpRequest
from django.utils import timezone
from django.utils.translation import get_language

from clusters.access.permissions import Audience
from clusters.ledger import positions
from clusters.ledger.ages import read_ages
from clusters.live import page_views, updates
from clusters.live.list_window import ROW_TOKENS
from clusters.models import Cluster
from clusters.presenters.current_state import state_of
from clusters.presenters.words.names import names_of


def read_position(request: HttpRequest, audience: Audience) -> positions.Position:
    """Return the position of this page. Call this before reading anything that the page shows."""
    # `page_views` also decides which clusters the page's websocket reports.
    if not (match := request.resolver_match):
        return ()
    view = page_views.view(match.url_name or "", match.kwargs, request.GET, audience, get_language() or "en")
    return positions.now(view.clusters) if view else ()


def position_of(url: str, audience: Audience) -> positions.Position:
    """Do the same for the page with this URL."""
    view = page_views.view_of(url, audience, get_language() or "en")
    return positions.now(view.clusters) if view else ()


def store_rows(cluster: Cluster, keys: Sequence[str]) -> str:
    """Return the token of the rows that a page shows; "" if there are none."""
    return ROW_TOKENS.store(tuple(keys), names_of(state_of(cluster))) if keys else ""


def render_position(at: positions.Position, token: str = "") -> str:
    """Return the element with the position of the page. `token` stands for the rows of its list."""
    if not at:
        return ""
    ages = updates.format_ages(read_ages((mark.cluster for mark in at), timezone.now()).items())
    return updates.position_element(at, token, ages)
