"""The lines about OpenID Connect on the page Sign-in."""

from typing import Any

from django.utils import timezone

from clustermgr.accounts.domain.openid_claims import Problem
from clustermgr.accounts.models import OpenIdProvider
from clustermgr.accounts.services.openid import faults, linking
from clustermgr.accounts.services.openid.sentences import SENTENCES
from clusters.models import CompanyAccount, DirectoryGroup
from clusters.views.frame import UserRequest


def context(request: UserRequest) -> dict[str, Any]:
    """Return the values for accounts/sign_in_methods/openid.html."""
    return {"openid_providers": [_line(provider) for provider in OpenIdProvider.objects.order_by("name", "pk")]}


def _line(provider: OpenIdProvider) -> dict[str, Any]:
    fault = faults.fault_of(provider)
    problems = set(provider.renewals.exclude(problem="").values_list("problem", flat=True))
    return {
        "provider": provider,
        "people": CompanyAccount.objects.filter(source=provider.source, removed_at=None).count(),
        "is_mapped": DirectoryGroup.objects.filter(source=provider.source).exists(),
        "problems": [SENTENCES[problem] for problem in Problem if problem in problems],
        "fault": SENTENCES[fault] if fault and fault not in problems else "",
        "link_requests": linking.waiting(provider, timezone.now()),
    }
