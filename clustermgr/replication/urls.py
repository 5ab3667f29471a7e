"""URLs of the page Replication."""

from django.urls import path

from clustermgr.replication.views import failover_steps, page

urlpatterns = [
    path("replication/", page.page, name="replication"),
    path("replication/failover-steps/", failover_steps.page, name="failover-steps"),
    path("replication/replicas.csv", page.sheet, name="replication-sheet"),
]
