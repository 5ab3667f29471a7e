"""URLs of the wizard, and of the pages Connection and Self-test."""

from django.urls import path

from clustermgr.connections.views import adding, connection, consent, endpoint, self_test

urlpatterns = [
    path("clusters/add/", adding.kind, name="add"),
    path("clusters/add/<slug:step>/", adding.step, name="add-step"),
    path("clusters/<slug:slug>/connection/", connection.page, name="connection"),
    path("clusters/<slug:slug>/connection/tests/", connection.test, name="connection-tests"),
    path("clusters/<slug:slug>/connection/change/<slug:step>/", connection.change, name="connection-change"),
    path("clusters/<slug:slug>/connection/former-node/", connection.remove_address, name="connection-former-node"),
    path("clusters/<slug:slug>/connection/name/", connection.rename, name="connection-name"),
    path("clusters/<slug:slug>/connection/time-zone/", connection.time_zone, name="connection-time-zone"),
    path("clusters/<slug:slug>/connection/switch/", connection.switch, name="connection-switch"),
    path("clusters/<slug:slug>/connection/patch-command/", connection.patch_command, name="connection-patch-command"),
    path(
        "clusters/<slug:slug>/connection/migration-transport/",
        connection.migration_transport,
        name="connection-migration-transport",
    ),
    path("clusters/<slug:slug>/connection/allow-actions/", consent.allow_actions, name="connection-allow-actions"),
    path("clusters/<slug:slug>/connection/delegation/", consent.delegation, name="connection-delegation"),
    path("clusters/<slug:slug>/connection/endpoint/", endpoint.page, name="connection-endpoint"),
    path("clusters/<slug:slug>/connection/remove/", connection.remove, name="connection-remove"),
    path("clusters/<slug:slug>/self-test/", self_test.page, name="connection-self-test"),
    path("clusters/<slug:slug>/self-test/switch/", self_test.switch, name="connection-self-test-switch"),
    path("clusters/<slug:slug>/self-test/progress/", self_test.progress, name="connection-self-test-progress"),
    path("clusters/<slug:slug>/self-test/recording/", self_test.recording, name="connection-self-test-recording"),
    path("clusters/<slug:slug>/self-test/actions/", self_test.switch_actions, name="connection-self-test-actions"),
    path(
        "clusters/<slug:slug>/self-test/actions/progress/",
        self_test.actions_progress,
        name="connection-self-test-actions-progress",
    ),
]
