"""The lines about sign-in by a proxy on the page Sign-in."""

from typing import Any

from clustermgr.accounts.domain.proxy_sign_in import ProxyPerson
from clustermgr.accounts.services.proxy.accounts import SOURCE
from clustermgr.accounts.services.proxy.headers import named_in_request, proxy_settings
from clusters.models import DirectoryGroup
from clusters.views.frame import UserRequest


def context(request: UserRequest) -> dict[str, Any]:
    """Return the values for accounts/sign_in_methods/proxy.html."""
    proxy = proxy_settings()
    named = named_in_request(request)
    addresses = (network if network.num_addresses > 1 else network.network_address for network in proxy.networks)
    return {
        "proxy_addresses": ", ".join(map(str, addresses)),
        "proxy_header": proxy.name_header,
        "proxy_has_groups": bool(proxy.networks) and DirectoryGroup.objects.filter(source=SOURCE).exists(),
        "proxy_person": named if isinstance(named, ProxyPerson) else None,
    }
