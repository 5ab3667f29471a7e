"""Addresses of the cluster pages. A key comes last, because it may hold anything."""

import re

from django.urls import URLPattern, URLResolver, include, path, register_converter
from django.urls.converters import PathConverter

from clustermgr.accounts.views import programs, sessions, tokens
from clustermgr.alerts import views as alerts
from clustermgr.connections.views import adding, connection, self_test
from clustermgr.history.views import comparison, entrance, timebar
from clustermgr.maintenance.views import logs, patching, validation
from clustermgr.rehearsals.views import copies, from_file, recordings
from clustermgr.walls.views import screens, wall, walls
from clusters.views import (
    columns,
    dependencies,
    documents,
    find,
    incidents,
    pages,
    powershell_module,
    queries,
    readings,
    recent_events,
    reports,
    sheets,
)
from clusters.views.acting import actions, as_command, board, breaking, follow_ups, forecasts
from clusters.views.editing import networks, new_disks, new_node, new_role, placement, properties, quorum

DOTS = re.compile(r"(^|/)(~*\.\.?)(?=/|$)")
MARKED_DOTS = re.compile(r"(^|/)~(~*\.\.?)(?=/|$)")


class KeyConverter(PathConverter):
    """Any text but none: one line break in an id must not make every page that links to it fail. Browsers take parts of
    an address that are only dots for the way to another page, so those are marked."""

    regex = r"[\s\S]+"

    def to_url(self, value: str) -> str:
        """As written in an address."""
        return DOTS.sub(r"\1~\2", str(value))

    def to_python(self, value: str) -> str:
        """As the cluster calls it."""
        return MARKED_DOTS.sub(r"\1\2", value)


register_converter(KeyConverter, "key")

urlpatterns: list[URLPattern | URLResolver] = [
    path("", pages.start, name="start"),
    path("access/requests/", include("clustermgr.approvals.urls")),
    path("access/audit/", include("clustermgr.auditlog.views")),
    path("access/", include("clustermgr.accounts.views.access.rights_urls")),
    path("access/sign-in/directory/", include("clustermgr.accounts.views.access.directory")),
    path("find/", find.find, name="find"),
    path("help/terms/<slug:language>/", documents.terms, name="terms"),
    path("help/<slug:name>/", documents.document, name="document"),
    path("downloads/ClusterConsole.zip", powershell_module.download, name="powershell-module"),
    path("wall/", screens.screen, name="screen"),
    path("wall/<slug:slug>/", wall.wall, name="wall"),
    path("walls/", walls.page, name="walls"),
    path("walls/save/", walls.save, name="walls-save"),
    path("walls/delete/", walls.delete, name="walls-delete"),
    path("walls/find/", walls.find, name="walls-find"),
    path("walls/approve/", walls.approve, name="walls-approve"),
    path("walls/revoke/", walls.revoke, name="walls-revoke"),
    path("handover/", reports.handover, name="handover"),
    path("incidents/", incidents.listing, name="incidents"),
    path("columns/<slug:kind>/", columns.choose, name="columns"),
    path("views/<slug:kind>/", board.choose, name="view"),
    path("queries/save/", queries.save, name="query-save"),
    path("queries/<int:number>/delete/", queries.delete, name="query-delete"),
    path("alerts/", alerts.alerts, name="alerts"),
    path("alerts/addresses/add/", alerts.address, name="alert-address-add"),
    path("alerts/addresses/<int:number>/", alerts.address, name="alert-address"),
    path("alerts/addresses/<int:number>/test/", alerts.test, name="alert-test"),
    path("alerts/messages/<int:number>/retry/", alerts.retry, name="alert-retry"),
    path("alerts/quiet-hours/", alerts.quiet_hours, name="alert-quiet-hours"),
    path("alerts/rules/", alerts.rules, name="alert-rules"),
    path("alerts/silences/", alerts.silences, name="alert-silences"),
    path("sessions/", sessions.page, name="sessions"),
    path("sessions/end/", sessions.end, name="sessions-end"),
    path("tokens/", tokens.page, name="tokens"),
    path("tokens/new/", tokens.new, name="token-new"),
    path("tokens/<int:renewed>/renew/", tokens.new, name="token-renew"),
    path("tokens/<int:number>/end/", tokens.end, name="token-end"),
    path("tokens/programs/new/", programs.edit, name="program-new"),
    path("tokens/programs/<int:number>/", programs.edit, name="program"),
    path("tokens/programs/<int:number>/delete/", programs.delete, name="program-delete"),
    path("tokens/programs/<int:program>/token/", tokens.new, name="program-token"),
    path("clusters/add/", adding.kind, name="add"),
    path("clusters/add/file/", from_file.page, name="add-file"),
    path("clusters/add/<slug:step>/", adding.step, name="add-step"),
    path("clusters/<slug:slug>/", pages.cluster, name="cluster"),
    path("clusters/<slug:slug>/protections/", include("clusters.views.editing.protections")),
    path("clusters/<slug:slug>/rehearsals/", include("clustermgr.rehearsals.views.runs")),
    path("clusters/<slug:slug>/connection/", connection.page, name="connection"),
    path("clusters/<slug:slug>/connection/tests/", connection.test, name="connection-tests"),
    path("clusters/<slug:slug>/connection/change/<slug:step>/", connection.change, name="connection-change"),
    path("clusters/<slug:slug>/connection/name/", connection.rename, name="connection-name"),
    path("clusters/<slug:slug>/connection/time-zone/", connection.time_zone, name="connection-time-zone"),
    path("clusters/<slug:slug>/connection/switch/", connection.switch, name="connection-switch"),
    path(
        "clusters/<slug:slug>/connection/patch-command/", connection.patch_command, name="connection-patch-command"
    ),
    path(
        "clusters/<slug:slug>/connection/migration-transport/",
        connection.migration_transport,
        name="connection-migration-transport",
    ),
    path("clusters/<slug:slug>/connection/remove/", connection.remove, name="connection-remove"),
    path("clusters/<slug:slug>/self-test/", self_test.page, name="connection-self-test"),
    path("clusters/<slug:slug>/self-test/switch/", self_test.switch, name="connection-self-test-switch"),
    path("clusters/<slug:slug>/self-test/progress/", self_test.progress, name="connection-self-test-progress"),
    path("clusters/<slug:slug>/self-test/recording/", self_test.recording, name="connection-self-test-recording"),
    path("clusters/<slug:slug>/look-back/", entrance.begin, name="look-back"),
    path("clusters/<slug:slug>/look-back/now/", entrance.now, name="look-back-now"),
    path("look-back/", timebar.of_all_clusters, name="timebar-clusters"),
    path("clusters/<slug:slug>/moment/", timebar.moment, name="timebar-moment"),
    path("clusters/<slug:slug>/branch/", pages.branch, name="branch"),
    path("clusters/<slug:slug>/incidents/acknowledge/", incidents.acknowledge_all, name="acknowledge-all"),
    path("clusters/<slug:slug>/incidents/<int:number>/", incidents.incident, name="incident"),
    path("clusters/<slug:slug>/incidents/<int:number>/acknowledge/", incidents.acknowledge, name="acknowledge"),
    path("clusters/<slug:slug>/patching/", patching.plan, name="patching"),
    path("clusters/<slug:slug>/patching/<int:number>/", patching.run, name="patching-run"),
    path("clusters/<slug:slug>/patching/<int:number>/decide/", patching.decide, name="patching-decide"),
    path("clusters/<slug:slug>/patching/<int:number>.csv", sheets.patching, name="patching-sheet"),
    path("clusters/<slug:slug>/validation/", validation.plan, name="validation"),
    path("clusters/<slug:slug>/validation/latest/", validation.latest, name="validation-latest"),
    path("clusters/<slug:slug>/validation/windows/<int:number>/", validation.windows_report, name="windows-report"),
    path("clusters/<slug:slug>/validation/<int:number>/", validation.report, name="validation-report"),
    path("clusters/<slug:slug>/validation/<int:number>/cancel/", validation.cancel, name="validation-cancel"),
    path("clusters/<slug:slug>/validation/<int:number>.csv", sheets.validation, name="validation-sheet"),
    path("clusters/<slug:slug>/copy/", copies.page, name="copy"),
    path("clusters/<slug:slug>/copy/reset/", copies.reset, name="reset-copy"),
    path("clusters/<slug:slug>/logs/", logs.page, name="logs"),
    path("clusters/<slug:slug>/logs/progress/", logs.progress, name="logs-progress"),
    path("clusters/<slug:slug>/logs/cancel/", logs.cancel, name="logs-cancel"),
    path("clusters/<slug:slug>/placement/", placement.page, name="placement"),
    path("clusters/<slug:slug>/new-role/", new_role.page, name="new-role"),
    path("clusters/<slug:slug>/new-role/summary/", new_role.summary, name="new-role-summary"),
    path("clusters/<slug:slug>/dependencies/<key:key>", dependencies.report, name="dependencies"),
    path("clusters/<slug:slug>/add-disk/", new_disks.page, name="add-disk"),
    path("clusters/<slug:slug>/reset-events/", recent_events.reset, name="reset-events"),
    path("clusters/<slug:slug>/add-node/", new_node.page, name="add-node"),
    path("clusters/<slug:slug>/add-node/checks/", new_node.checks, name="add-node-checks"),
    path("clusters/<slug:slug>/network-settings/", networks.page, name="network-settings"),
    path("clusters/<slug:slug>/network-settings/changes/", networks.changes, name="network-changes"),
    path("clusters/<slug:slug>/node-answers/", board.answers, name="node-answers"),
    path("clusters/<slug:slug>/node-matches/", board.matches, name="node-matches"),
    path("clusters/<slug:slug>/processors/", board.processors, name="processors"),
    path("clusters/<slug:slug>/quorum/", quorum.page, name="quorum"),
    path("clusters/<slug:slug>/quorum/changes/", quorum.changes, name="quorum-changes"),
    path("clusters/<slug:slug>/compare/", comparison.page, name="compare"),
    path("clusters/<slug:slug>/compare.csv", comparison.sheet, name="compare-sheet"),
    path("clusters/<slug:slug>/audit/", reports.audit, name="audit"),
    path("clusters/<slug:slug>/selection/", pages.selection, name="selection"),
    path("clusters/<slug:slug>/break/", breaking.panel, name="break"),
    path("clusters/<slug:slug>/break/recording/", recordings.switch, name="recording-switch"),
    path("clusters/<slug:slug>/recordings/", recordings.listing, name="recordings"),
    path("clusters/<slug:slug>/recordings/<int:number>/", recordings.page, name="recording"),
    path("clusters/<slug:slug>/recordings/<int:number>.txt", recordings.scenario, name="recording-scenario"),
    path("clusters/<slug:slug>/break/faults/", breaking.faults, name="break-faults"),
    path("clusters/<slug:slug>/menu/", actions.menu, name="menu-root"),
    path("clusters/<slug:slug>/menu/<slug:kind>/<key:key>", actions.menu, name="menu"),
    path("clusters/<slug:slug>/properties/", properties.properties, name="properties"),
    path("clusters/<slug:slug>/do/<slug:action>", actions.perform, name="do"),
    path("clusters/<slug:slug>/command/<slug:action>", as_command.of_action, name="command"),
    path("clusters/<slug:slug>/properties/command/", as_command.of_properties, name="properties-command"),
    path("clusters/<slug:slug>/plan/<slug:action>", actions.plan, name="plan"),
    path("clusters/<slug:slug>/targets/<slug:action>", actions.targets, name="targets"),
    path("clusters/<slug:slug>/forecast/<slug:action>", forecasts.action_forecast, name="forecast"),
    path("clusters/<slug:slug>/lost/<key:key>", forecasts.node_failure, name="lost"),
    path("clusters/<slug:slug>/inquiries/<slug:key>", forecasts.inquiry, name="inquiry"),
    path("clusters/<slug:slug>/inquiries/<slug:key>/age", forecasts.age, name="inquiry-age"),
    path("clusters/<slug:slug>/inquiries/<slug:key>/next-loss", forecasts.next_loss, name="inquiry-next-loss"),
    path("clusters/<slug:slug>/inquiries/<slug:key>/again", forecasts.repeat, name="inquiry-again"),
    path("clusters/<slug:slug>/inquiries/<slug:key>/why/<key:role>", forecasts.why, name="inquiry-why"),
    path("clusters/<slug:slug>/readings/<slug:kind>/<key:key>", readings.readings, name="readings"),
    path("clusters/<slug:slug>/usage/<slug:kind>/<key:key>", readings.usage, name="usage"),
    path("clusters/<slug:slug>/roles-on/<key:node>", readings.roles_on_node, name="node-roles"),
    path("clusters/<slug:slug>/sheets/<slug:kind>.csv", sheets.listed, name="list-sheet"),
    path("clusters/<slug:slug>/sheets/<slug:kind>/<key:key>", sheets.moves, name="move-sheet"),
    path("clusters/<slug:slug>/cancel/<slug:key>", follow_ups.cancel, name="cancel"),
    path("clusters/<slug:slug>/undo/<slug:key>", follow_ups.undo, name="undo"),
    path("clusters/<slug:slug>/again/<slug:key>", follow_ups.again, name="again"),
    *(
        path(f"clusters/<slug:slug>/{place}/", pages.listing, {"kind": kind}, name=name)
        for kind, name, place in (
            ("role", "roles", "roles"), ("node", "nodes", "nodes"), ("disk", "storage", "disks"),
            ("network", "networks", "networks"), ("event", "events", "events"),
            ("operation", "operations", "operations"),
        )
    ),
    path("clusters/<slug:slug>/roles/<key:key>", pages.item, {"kind": "role"}, name="role"),
    path("clusters/<slug:slug>/nodes/<key:key>", pages.item, {"kind": "node"}, name="node"),
]  # fmt: skip
