"""The pages of the Django admin before which people confirm that it is them."""

from django.http import HttpRequest

GUARDED = (
    "auth_user",
    "auth_group",
    "clusters_cluster",
    "clusters_grant",
    "clusters_groupgrant",
    "clusters_limitedpermission",
    "clusters_wall",  # its displays could see more clusters, or their names
    "clusters_alertaddress",  # its receiver could get the events of more clusters
    "clusters_factornotice",  # without it, a person has more time to set up a second factor
    "clusters_wrongtries",  # without them, passwords can be guessed without a pause
)
"""The tables, as the names of their URLs begin. Only superusers can change them."""
READING = ("changelist", "history")


def gives_access(request: HttpRequest) -> bool:
    """Return whether the request opens or saves a form of these tables."""
    name = request.resolver_match.url_name if request.resolver_match else None
    if not (name and request.user.is_superuser and name.startswith(tuple(f"{table}_" for table in GUARDED))):
        return False
    return request.method == "POST" or not name.endswith(READING)
