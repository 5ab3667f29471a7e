"""URLs of the page Requests."""

from django.urls import path

from clustermgr.approvals import views

urlpatterns = [
    path("access/requests/", views.page, name="approvals"),
    path("access/requests/count", views.count, name="approval-count"),
    path("access/requests/levels/", views.level, name="approval-general-level"),
    path("access/requests/levels/<slug:slug>/", views.level, name="approval-level"),
    path("access/requests/<slug:key>/forecast", views.forecast, name="approval-forecast"),
    path(
        "clusters/<slug:slug>/requests/<slug:key>/<slug:decision>/command/", views.as_command, name="approval-command"
    ),
    *(
        path(
            f"access/requests/<slug:key>/{decision}", views.decide, {"decision": decision}, name=f"approval-{decision}"
        )
        for decision in views.DECISIONS
    ),
]
