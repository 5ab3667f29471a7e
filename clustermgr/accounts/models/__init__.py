"""Directories, OpenID providers, and the rule for second factors."""

from clustermgr.accounts.models.directory import Directory
from clustermgr.accounts.models.factor import FactorNotice, FactorRule
from clustermgr.accounts.models.openid import OpenIdLinkRequest, OpenIdProvider, OpenIdRenewal, OpenIdRevocation

__all__ = (
    "Directory",
    "FactorNotice",
    "FactorRule",
    "OpenIdLinkRequest",
    "OpenIdProvider",
    "OpenIdRenewal",
    "OpenIdRevocation",
)
