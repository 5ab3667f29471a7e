"""What the app for the audit log adds to the core."""

from clustermgr.auditlog import admin
from clusters.extending import Extension
from clusters.live.page_views import LIVE_PAGES, ONLY_STRIP

EXTENSION = Extension(
    texts=admin.TEXTS,
    pages=(LIVE_PAGES.register_unique({"audit": ONLY_STRIP}),),
    api=("clustermgr.auditlog.api",),
    workers=(
        "clustermgr.auditlog.worker.sealing.AuditWorker",
        "clustermgr.auditlog.worker.forwarding.ForwardingWorker",
    ),
)
