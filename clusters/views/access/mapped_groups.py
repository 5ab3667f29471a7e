"""The editor of the mapped groups of one directory, provider or proxy."""

from django.http import HttpResponse
from django.utils.translation import gettext as _

from clusters.views.access.frame import manages_access, render_access_page
from clusters.views.frame import UserRequest


@manages_access
def page(request: UserRequest, source: str) -> HttpResponse:
    """Show the mapped groups."""
    return render_access_page(request, "access/base.html", "sign-in", _("Mapped groups"), {})
