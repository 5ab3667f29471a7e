"""The URLs of the console. Each app has its own in `urls.py`."""

from django.contrib import admin
from django.urls import include, path

from clustermgr.server.health.page import fault_line, health
from clustermgr.server.metrics.page import metrics

handler400 = "clustermgr.server.error_pages.bad_request"
handler500 = "clustermgr.server.error_pages.server_failure"

# The first match counts: accounts replace the sign-in of the administration, "clusters/add/file/" is no step of the
# wizard, and "clusters/add/" is no cluster.
urlpatterns = [
    path("", include("clustermgr.accounts.urls")),
    path("admin/", admin.site.urls),
    path("health/details/", health, name="health"),
    path("health/faults/", fault_line, name="health-faults"),
    path("metrics", metrics),  # the URL that Prometheus uses by default
    path("i18n/", include("django.conf.urls.i18n")),
    path("", include("clustermgr.rehearsals.urls")),
    path("", include("clustermgr.connections.urls")),
    path("", include("clustermgr.alerts.urls")),
    path("", include("clustermgr.approvals.urls")),
    path("", include("clustermgr.auditlog.urls")),
    path("", include("clustermgr.history.urls")),
    path("", include("clustermgr.housekeeping.urls")),
    path("", include("clustermgr.maintenance.urls")),
    path("", include("clustermgr.replication.urls")),
    path("", include("clustermgr.walls.urls")),
    path("", include("vms.urls")),
    path("", include("clusters.urls")),
]
