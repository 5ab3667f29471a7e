"""The administration pages: configuration and permissions, all tables, and actions on many objects with a preview.

Observed objects and history are read-only.
"""

from clusters.admin import (
    access,
    alerting,
    approvals,
    audit,
    company_accounts,
    credentials,
    drills,
    factors,
    identities,
    names,
    observed,
    people,
    processes,
    records,
    self_tests,
    tokens,
    walls,
)

# Importing these modules registers their pages.
__all__ = (
    "access",
    "alerting",
    "approvals",
    "audit",
    "company_accounts",
    "credentials",
    "drills",
    "factors",
    "identities",
    "names",
    "observed",
    "people",
    "processes",
    "records",
    "self_tests",
    "tokens",
    "walls",
)
