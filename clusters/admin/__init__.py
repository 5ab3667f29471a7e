"""The administration pages: configuration and permissions, and all tables.

Observed objects and history are read-only.
"""

from clusters.admin import access, credentials, identities, names, observed, processes, records

# Importing these modules registers their pages.
__all__ = ("access", "credentials", "identities", "names", "observed", "processes", "records")

TEXTS = (*names.TEXTS, *credentials.TEXTS, *identities.TEXTS, *processes.TEXTS)
