"""The styles and scripts that all pages need. They are joined when static files are collected."""

from django import template
from django.conf import settings
from django.core.files.storage import storages
from django.templatetags.static import static
from django.utils.html import format_html_join
from django.utils.safestring import SafeString

register = template.Library()

JOINED: dict[str, tuple[str, ...]] = {
    # In the folder of tokens.css, which names the font by a relative path.
    "clusters/css/frame/console.css": (
        "clusters/css/frame/tokens.css",
        "clusters/css/frame/base.css",
        "clusters/css/frame/bars.css",
        "clusters/css/frame/tree.css",
        "clusters/css/lists/list.css",
        "clusters/css/lists/columns.css",
        "clusters/css/lists/details.css",
        "vms/css/checkpoints.css",
        "clusters/css/frame/overlays.css",
        "clusters/css/frame/refusals.css",
        "clusters/css/forms/outcome.css",
        "clusters/css/forms/forms.css",
        "accounts/css/signin.css",
        "clusters/css/pages/start.css",
        "clusters/css/forms/plans.css",
        "clusters/css/forms/moves.css",
        "clusters/css/forms/confirmation.css",
        "clusters/css/forms/deciding.css",
        "clusters/css/pages/pages.css",
        "clusters/css/lists/readings.css",
        "clusters/css/lists/shares.css",
        "clusters/css/forms/properties.css",
        "clusters/css/forms/propertyfields.css",
        "clusters/css/forms/command.css",
        "history/css/around.css",
        "clusters/css/frame/widths.css",
        "clusters/css/frame/tabs.css",
        "clusters/css/frame/pageactions.css",
        "clusters/css/frame/search.css",
        "clusters/css/frame/adapt.css",
        "clusters/css/frame/stale.css",
        "clusters/css/frame/requests.css",
        "accounts/css/viewas.css",
        "clusters/css/frame/print.css",
        "clusters/css/frame/notices.css",
        "clusters/css/frame/terms.css",
        "clusters/css/frame/oldbrowser.css",
    ),
    "clusters/js/console.js": (
        "clusters/js/visits/eachpage.js",
        "clusters/js/visits/address.js",
        "clusters/js/live/morph.js",
        "clusters/js/live/times.js",
        "clusters/js/live/announce.js",
        "clusters/js/live/ages.js",
        "clusters/js/live/unread.js",
        "clusters/js/live/places.js",
        "clusters/js/live/steady.js",
        "clusters/js/live/frames.js",
        "clusters/js/live/newversion.js",
        "clusters/js/live/live.js",
        "clusters/js/live/errors.js",
        "clusters/js/requests/busy.js",
        "clusters/js/requests/request.js",
        "clusters/js/requests/htmx.js",
        "clusters/js/frame/panes.js",
        "clusters/js/frame/tabs.js",
        "clusters/js/lists/selectionstate.js",
        "clusters/js/lists/list.js",
        "clusters/js/lists/sorting.js",
        "clusters/js/actions/menu.js",
        "clusters/js/actions/openmenus.js",
        "clusters/js/actions/wholereason.js",
        "clusters/js/actions/pages.js",
        "clusters/js/actions/outcome.js",
        "clusters/js/actions/impact.js",
        "clusters/js/actions/order.js",
        "clusters/js/actions/findnode.js",
        "clusters/js/actions/movers.js",
        "clusters/js/frame/find.js",
        "clusters/js/frame/recent.js",
        "clusters/js/frame/keys.js",
        "clusters/js/frame/notices.js",
        "clusters/js/frame/readers.js",
        "clusters/js/live/readings.js",
        "clusters/js/live/misclicks.js",
        "clusters/js/frame/print.js",
        "clusters/js/frame/copy.js",
        "clusters/js/actions/command.js",
        "clusters/js/actions/early.js",
        "clusters/js/live/current.js",
        "clusters/js/live/liveframe.js",
        "clusters/js/live/starting.js",
        "clusters/js/properties/changes.js",
        "clusters/js/properties/owners.js",
        "clusters/js/properties/sections.js",
        "clusters/js/properties/closing.js",
        "clusters/js/requests/leaving.js",
        "accounts/js/passkeys.js",
        "clusters/js/frame/terms.js",
        "clusters/js/visits/loading.js",
        "clusters/js/visits/showing.js",
        "clusters/js/visits/visits.js",
    ),
    "clusters/js/board/all.js": tuple(
        f"clusters/js/board/{name}.js" for name in ("arrange", "select", "carry", "highlight")
    ),
    "walls/css/all.css": tuple(f"walls/css/{name}.css" for name in ("tokens", "base", "wall", "map", "adapt")),
    "walls/js/all.js": (
        "walls/js/compatibility.js",
        "clusters/js/live/morph.js",
        "clusters/js/live/times.js",
        "clusters/js/live/announce.js",
        "clusters/js/live/ages.js",
        "clusters/js/live/frames.js",
        "clusters/js/live/newversion.js",
        "clusters/js/live/live.js",
        "walls/js/shapes.js",
        "walls/js/layout.js",
        "walls/js/stacks.js",
        "walls/js/tiles.js",
        "walls/js/nodes.js",
        "walls/js/routes.js",
        "walls/js/map.js",
        "walls/js/chart.js",
        "walls/js/ages.js",
        "walls/js/recovery.js",
        "walls/js/wall.js",
    ),
}
"""The sources of each joined file, in their order."""


@register.simple_tag
def joined(name: str) -> SafeString:
    """Load the joined file, or its sources where nothing joins them."""
    is_joined = getattr(storages["staticfiles"], "joins_files", False) and not settings.DEBUG
    element = '<link rel="stylesheet" href="{}">' if name.endswith(".css") else '<script src="{}" defer></script>'
    return format_html_join("", element, ((static(one),) for one in ((name,) if is_joined else JOINED[name])))
