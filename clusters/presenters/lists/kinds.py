"""The lists of the console."""

from django.utils.functional import Promise
from django.utils.translation import gettext_lazy as lazy
from django.utils.translation import ngettext_lazy

from clusters.domain.operations import OPEN
from clusters.domain.values.replication import UNHEALTHY
from clusters.presenters.lists.columns import disks, events, networks, nodes, operations, roles
from clusters.presenters.lists.definition import Chip, ListKind
from clusters.presenters.words import states
from clusters.presenters.words.names import subject_name


def counted(one: str, many: str) -> Promise:
    return ngettext_lazy(one, many, "count")


_ROLE_CHIPS = (
    Chip("failed", counted("%(count)s failed", "%(count)s failed"), "severity", (4,), "crit", "crit"),
    Chip("unknown", counted("%(count)s unknown", "%(count)s unknown"), "severity", (3,), "unknown", "unk"),
    Chip(
        "attention", counted("%(count)s needs attention", "%(count)s need attention"), "severity", (2,), "warn", "warn"
    ),
    Chip("busy", counted("%(count)s moving or busy", "%(count)s moving or busy"), "severity", (1,), "moving", "work"),
    Chip(
        "changed",
        counted("%(count)s changed outside the cluster", "%(count)s changed outside the cluster"),
        "drift",
        (),
        "warn",
        "warn",
    ),
    Chip(
        "away",
        counted("%(count)s away from original node", "%(count)s away from original node"),
        "home",
        (),
        "drain",
        "calm",
    ),
    Chip(
        "replication-problem",
        counted("%(count)s replication problem", "%(count)s replication problems"),
        "replication_health",
        UNHEALTHY,
        "warn",
        "warn",
    ),
    Chip(
        "replication",
        counted("%(count)s replicated", "%(count)s replicated"),
        "replication_mode",
        (),
        "running",
        "calm",
    ),
)
_EVENT_CHIPS = (
    Chip("critical", counted("%(count)s critical", "%(count)s critical"), "level", (4,), "crit", "crit"),
    Chip("error", counted("%(count)s error", "%(count)s errors"), "level", (3,), "crit", "crit"),
    Chip("warning", counted("%(count)s warning", "%(count)s warnings"), "level", (2,), "warn", "warn"),
    Chip("information", counted("%(count)s information", "%(count)s information"), "level", (1,), "running", "calm"),
)
_OPERATION_CHIPS = (
    Chip(
        "open", counted("%(count)s open", "%(count)s open"), "status", tuple(map(str, sorted(OPEN))), "moving", "work"
    ),
    Chip("failed", counted("%(count)s failed", "%(count)s failed"), "status", ("failed",), "crit", "crit"),
    Chip("refused", counted("%(count)s refused", "%(count)s refused"), "status", ("refused",), "warn", "warn"),
    Chip(
        "unknown",
        counted("%(count)s with unknown result", "%(count)s with unknown result"),
        "status",
        ("lost", "unknown"),
        "unknown",
        "unk",
    ),
)

KINDS: dict[str, ListKind] = {
    "role": ListKind(
        title=lazy("Roles"),
        page="roles",
        columns=roles.ROLE_COLUMNS,
        file_columns=roles.ROLE_FILE_COLUMNS,
        sort="status",
        search=("name", "owner", "tags", "machines"),
        searched=lazy("The filter searches names, states, tags, IP addresses and owner nodes."),
        empty=(
            lazy("No roles on this cluster"),
            lazy("A role is a virtual machine or service that the cluster keeps running."),
        ),
        is_calm=lambda role: role.severity == 0 and not role.drift and role.replication_health not in UNHEALTHY,
        chips=_ROLE_CHIPS,
    ),
    "node": ListKind(
        title=lazy("Nodes"),
        page="nodes",
        columns=nodes.NODE_COLUMNS,
        file_columns=nodes.NODE_FILE_COLUMNS,
        sort="name",
        search=("name", "hardware", "site"),
        searched=lazy("The filter searches names, states, hardware and sites."),
        empty=(lazy("No nodes found yet"), lazy("Nodes appear here as soon as the cluster responds.")),
        is_calm=lambda node: states.node_severity(node) == 0,
    ),
    "disk": ListKind(
        title=lazy("Disks"),
        page="storage",
        columns=disks.DISK_COLUMNS,
        file_columns=disks.DISK_FILE_COLUMNS,
        sort="name",
        search=("name", "path", "owner"),
        searched=lazy("The filter searches names, states, paths and owner nodes."),
        empty=(
            lazy("No clustered disks"),
            lazy("Disks and Cluster Shared Volumes appear here after they are added to the cluster."),
        ),
        is_calm=lambda disk: states.is_calm(states.DISK, disk.state),
    ),
    "network": ListKind(
        title=lazy("Networks"),
        page="networks",
        columns=networks.NETWORK_COLUMNS,
        sort="name",
        search=("name", "subnet"),
        searched=lazy("The filter searches names, states and subnets."),
        empty=(lazy("No networks"), lazy("The cluster has not reported any networks yet.")),
        is_calm=lambda network: states.is_calm(states.NETWORK, network.state),
    ),
    "event": ListKind(
        title=lazy("Cluster Events"),
        page="events",
        columns=events.EVENT_COLUMNS,
        sort="at",
        search=("text", "code"),
        searched=lazy("The filter searches objects, nodes, levels, event IDs and descriptions."),
        empty=(lazy("No events"), lazy("Cluster events appear here, newest first.")),
        is_calm=lambda event: event.level < 2,
        chips=_EVENT_CHIPS,
        combines_chips=True,
        key="pk",
        name=lambda event, names: str(event.code),
    ),
    "operation": ListKind(
        title=lazy("Operations"),
        page="operations",
        columns=operations.OPERATION_COLUMNS,
        sort="at",
        search=("subject_name", "requested_by_name", "token_name", "action", "reason"),
        searched=lazy("The filter searches objects, states, users and reasons."),
        empty=(
            lazy("No operations yet"),
            lazy("Each operation is listed here with its user, time, reason and result."),
        ),
        is_calm=lambda operation: states.is_calm(states.OPERATION, operation.status),
        chips=_OPERATION_CHIPS,
        key="key",
        name=subject_name,
    ),
}
