"""Addresses of the page Requests."""

from django.urls import path

from clustermgr.approvals import views as approvals

urlpatterns = [
    path("", approvals.page, name="approvals"),
    path("count", approvals.count, name="approval-count"),
    path("levels/", approvals.level, name="approval-general-level"),
    path("levels/<slug:slug>/", approvals.level, name="approval-level"),
    path("<slug:key>/forecast", approvals.forecast, name="approval-forecast"),
    *(
        path(f"<slug:key>/{decision}", approvals.decide, {"decision": decision}, name=f"approval-{decision}")
        for decision in approvals.DECISIONS
    ),
]
