"""The page Access: who may do what, and why."""

from django.http import HttpResponse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from clusters.views.access.frame import render_access_page
from clusters.views.frame import UserRequest
from clusters.views.login_required import signed_in


@signed_in
@require_safe
def page(request: UserRequest) -> HttpResponse:
    """Show the permissions."""
    return render_access_page(request, "access/base.html", "access", _("Access"), {})
