"""The everyday pages, which the browser shows in one lasting frame (docs/developers/live.md).

A browser may request them before their link is released, so their views must change nothing.
"""

from django.urls import reverse

LASTING = {
    "start": (),
    "cluster": ("slug",),
    "roles": ("slug",),
    "nodes": ("slug",),
    "storage": ("slug",),
    "networks": ("slug",),
    "events": ("slug",),
    "operations": ("slug",),
    "role": ("slug", "key"),
    "node": ("slug", "key"),
}
"""The name of each URL, and its arguments."""
ANY = "any-value"


def lasting_paths() -> list[str]:
    """Return the paths of these pages, with `*` for each argument."""
    paths = (reverse(name, kwargs=dict.fromkeys(arguments, ANY)) for name, arguments in LASTING.items())
    return [path.replace(ANY, "*") for path in paths]
