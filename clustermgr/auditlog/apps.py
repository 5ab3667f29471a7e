"""The app for the audit log."""

from clusters import extending


class AuditlogConfig(extending.App):
    name = "clustermgr.auditlog"
