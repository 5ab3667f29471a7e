"""The button of the sign-in page for people who come through the proxy, and the page after they sign out."""

from django.http import HttpRequest, HttpResponse
from django.shortcuts import redirect, render
from django.views.decorators.http import require_POST, require_safe

from clustermgr.accounts.domain.proxy_sign_in import ProxyPerson
from clustermgr.accounts.services.proxy import accounts
from clustermgr.accounts.services.proxy.headers import named_in_request, proxy_settings


@require_POST
def sign_in(request: HttpRequest) -> HttpResponse:
    """Sign in the person whom the proxy names."""
    person = named_in_request(request)
    if not isinstance(person, ProxyPerson):
        return render(request, "accounts/proxy/direct.html", status=403)
    return accounts.sign_in(request, person, request.POST.get("next", ""))


@require_safe
def signed_out(request: HttpRequest) -> HttpResponse:
    """Continue to the sign-out of the proxy, or say that the person is still signed in there."""
    if request.user.is_authenticated:
        return redirect("start")
    url = proxy_settings().sign_out_url
    response = render(request, "accounts/proxy/signedout.html", {"sign_out_url": url})
    if url:  # not a redirect: browsers refuse to follow a form to another site
        response["Refresh"] = f"0; url={url}"
    return response
