"""The panel of the page Access that lists people with several accounts."""

from clustermgr.approvals.services import second_accounts
from clusters.presenters.pages.added_panels import AddedPanel

MAX_PEOPLE = 50


def second_accounts_panel() -> AddedPanel:
    """Return the accounts that count as one person."""
    groups = second_accounts.all_groups()
    context = {
        "second_accounts": groups[:MAX_PEOPLE],
        "more_second_accounts": len(groups[MAX_PEOPLE:]),
    }
    return AddedPanel("approvals/secondaccounts.html", context)
