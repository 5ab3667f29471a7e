"""What the app for the audit log adds to the core."""

from clusters.extending import Extension

EXTENSION = Extension(
    api=("clustermgr.auditlog.api",),
)
