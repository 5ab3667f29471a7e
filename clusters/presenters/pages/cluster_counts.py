"""The kind of a cluster and the counts of its nodes and roles, in words."""

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clusters.domain.placement.guest_nodes import hosts_among
from clusters.domain.states import NodeState
from clusters.domain.values.node_states import IN_SERVICE
from clusters.domain.values.role_statuses import RoleStatus
from clusters.domain.versions.windows_versions import windows_version
from clusters.presenters.lists.summary import ClusterSummary
from clusters.presenters.words import counts, states

MAX_STATUSES = 4  # on the line of a cluster


def nodes_up(summary: ClusterSummary) -> str:
    """Return how many nodes are up. Paused ones are counted apart, because they take no roles."""
    servers = hosts_among(summary.nodes)
    running = [node for node in servers if node.state in IN_SERVICE]
    paused = sum(node.paused or node.state is NodeState.PAUSED for node in running)
    up = _("%(up)s of %(all)s up") % {"up": len(running) - paused, "all": len(servers)}
    also = _("%(count)s paused") % {"count": paused}
    return f"{up}, {also}" if paused else up


def kind_text(summary: ClusterSummary, *, is_brief: bool = False) -> str:
    if summary.is_copy:
        kind = _("copy")
    elif summary.simulated:
        kind = _("simulated")
    else:
        kind = _("real")
    profile = summary.profile
    if summary.simulated and profile:
        year = profile.replace("R2", " R2")
        profile = year if is_brief else _("%(profile)s profile") % {"profile": year}
    elif summary.info and (version := windows_version(summary.info)):
        profile = version.label
    return " · ".join(part for part in (profile, kind) if part)


def roles_text(summary: ClusterSummary) -> str:
    total = counts.count_text("roles", summary.roles)
    return f"{total}: {', '.join(status_counts(summary))}" if summary.roles else total


def status_counts(summary: ClusterSummary) -> list[str]:
    """Return the numbers of roles with the most common statuses, such as "58 running"."""
    statuses = sorted(summary.statuses.items(), key=lambda pair: (-pair[1], pair[0]))[:MAX_STATUSES]
    statuses.sort(key=lambda pair: pair[0] != RoleStatus.RUNNING)
    parts = [f"{count}\N{NO-BREAK SPACE}{_status_word(status)}" for status, count in statuses]
    if others := summary.roles - sum(count for _status, count in statuses):
        parts.append(ngettext("%(count)s other", "%(count)s others", others) % {"count": others})
    return parts


def running_count(summary: ClusterSummary) -> str:
    return f"{summary.statuses.get(RoleStatus.RUNNING, 0)}\N{NO-BREAK SPACE}{_status_word(RoleStatus.RUNNING)}"


def _status_word(status: str) -> str:
    word = states.mark(states.ROLE, status).word
    return word[:1].lower() + word[1:]
