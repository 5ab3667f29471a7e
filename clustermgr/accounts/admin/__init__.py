"""Users, groups, tokens and company sign-ins in the administration."""

from clustermgr.accounts.admin import company_accounts, factors, tokens, users

# Importing these modules registers their pages.
__all__ = ("company_accounts", "factors", "tokens", "users")

TEXTS = (*company_accounts.TEXTS, *factors.TEXTS, *tokens.TEXTS)
