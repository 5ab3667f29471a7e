"""The administration pages: configuration and permissions, all tables, and actions on many objects with a preview.

Observed objects and history are read-only.
"""

from clustermgr.accounts.admin import company_accounts, factors, tokens
from clustermgr.accounts.admin import users as people
from clustermgr.alerts import admin as alerting
from clustermgr.approvals import admin as approvals
from clustermgr.auditlog import admin as audit
from clustermgr.connections import admin as self_tests
from clustermgr.rehearsals import admin as drills
from clustermgr.walls import admin as walls
from clusters.admin import access, credentials, identities, names, observed, processes, records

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
