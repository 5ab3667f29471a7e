"""Which document explains a page of the console."""

from collections.abc import Mapping

from clusters.presenters.documents.library import address_of

OF_PAGES: Mapping[str, str] = {
    "alerts": "alerts", "incidents": "alerts", "incident": "alerts",
    "walls": "walls",
    "break": "simulator",
    "connection": "pacemaker", "add": "pacemaker", "add-step": "pacemaker",
    "connection-self-test": "windows#run-the-self-test",
    "patching": "actions#patch-several-nodes", "patching-run": "actions#patch-several-nodes",
    "new-machine": "machines", "machine-settings": "machines",
    "copy": "rehearsals#copy-a-cluster", "rehearsals": "rehearsals#ready-made-rehearsals",
    "compare": "history#compare-two-moments",
    "health": "monitoring",
    **dict.fromkeys("tokens token-new token-renew program program-new program-token".split(), "api#tokens"),
    **dict.fromkeys("access access-give access-change access-person access-group".split(), "access#the-page-access"),
    "access-sign-in": "access", "mapped-groups": "access#mapped-groups", "mapped-group": "access#mapped-groups",
    "openid-add": "access#openid-connect", "openid-provider": "access#openid-connect",
    "directory": "access#active-directory-and-ldap",
    "factors": "access#set-up-a-second-factor", "factor-rule": "access#require-it", "all-sessions": "access#sessions",
    "approvals": "access#approval-by-a-second-person",
    **dict.fromkeys("audit-log audit-receiver audit-receiver-add".split(), "access#audit-log"),
}  # fmt: skip
"""By URL name of a page: the document that explains it, and the section. Other pages are explained by the terms."""


def explanation_of(page: str) -> str:
    """Return the address of the document that explains the page with this URL name."""
    return address_of(OF_PAGES.get(page, "terms"))
