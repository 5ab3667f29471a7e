"""The page Sign-in: all ways to sign in, and their state."""

from django.contrib.auth.models import User
from django.http import HttpResponse
from django.utils.translation import gettext as _
from django.views.decorators.http import require_safe

from clustermgr.accounts.views.access.sign_in_methods import directory, factor, openid, proxy
from clusters.views.access_frame import manages_access, render_access_page
from clusters.views.frame import UserRequest


@manages_access
@require_safe
def page(request: UserRequest) -> HttpResponse:
    """Show the ways to sign in."""
    local = User.objects.filter(is_active=True, company_account=None, program=None)
    content = {
        "local_accounts": local.count(),
        **openid.context(request),
        **directory.context(request),
        **factor.context(request),
        **proxy.context(request),
    }
    return render_access_page(request, "accounts/access/signin.html", _("Sign-in"), content)
