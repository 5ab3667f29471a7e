"""The downloads for a browser. The API answers the same URLs for a token."""

from django.http import HttpResponse
from django.views.decorators.http import require_safe

from clusters.presenters.downloads.offered import download_response
from clusters.views.frame import UserRequest
from clusters.views.login_required import signed_in


@signed_in
@require_safe
def download(request: UserRequest, name: str) -> HttpResponse:
    """Return a client, or a file for monitoring."""
    return download_response(name)
