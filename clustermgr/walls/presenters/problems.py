"""What is wrong in one cluster, in the words of a wall. The core decides what is wrong, and in which order."""

from collections.abc import Sequence
from dataclasses import replace

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clustermgr.walls.presenters.findings import Finding, Progress
from clustermgr.walls.presenters.settings import WallSettings
from clusters.domain.incidents.harm import Harm
from clusters.domain.incidents.incident import Incident
from clusters.domain.incidents.rules import RuleCode
from clusters.domain.items import Role
from clusters.incidents.records import without_roles
from clusters.models import Cluster
from clusters.presenters.board.names import WallNames
from clusters.presenters.current_state import cached_until_change, state_of
from clusters.presenters.lists.causes import CommonCause, restarting
from clusters.presenters.lists.clocks import wall_time
from clusters.presenters.lists.doubts import DOUBT, doubt_title
from clusters.presenters.lists.down import MAX_NAMES, are_down, failure_title
from clusters.presenters.lists.issues import Issue
from clusters.presenters.lists.summary import ClusterSummary, summarize
from clusters.presenters.pages.attention import silence_title
from clusters.presenters.words.names import names_of


@cached_until_change
def problems(cluster: Cluster, settings: WallSettings) -> tuple[Finding, ...]:
    """Return the worst problems. `ClusterSummary.issues_by_harm` counts all."""
    summary, names = summarize(cluster), settings.names(cluster)
    found = [
        _of_cause(cluster, issue.cause, settings) if issue.cause else _of_state(summary, issue, names)
        for issue in summary.issues
    ]
    if summary.contact.old:
        return tuple(_as_last_known(one, summary.contact.without_quorum and one is found[0]) for one in found)
    return tuple(found)


def _as_last_known(finding: Finding, is_lost_quorum: bool) -> Finding:
    if is_lost_quorum or finding.harm is Harm.UNKNOWN:
        return replace(finding, progress=None)
    detail = f"[{finding.detail}]" if finding.detail else ""
    return replace(finding, title=f"[{finding.title}]", detail=detail, progress=None)


def named_down(roles: Sequence[Role], names: WallNames) -> str:
    """Return the sentence that names the first of these roles."""
    shown = names.of_objects(Role.kind, {role.id: role.name for role in roles[:MAX_NAMES]})
    return are_down([shown.get(role.id, "") for role in roles])


def _of_cause(cluster: Cluster, cause: CommonCause, settings: WallSettings) -> Finding:
    names, first = settings.names(cluster), cause.rows[0]
    incident = without_roles(first)
    title, detail = _lost_paths(cause, names) if cause.nodes else _texts(incident, cause, names)
    since = wall_time(cluster, cause.began_at)
    is_node_down = incident.rule == RuleCode.NODE_DOWN and not incident.cause_ended_at
    return Finding(
        cluster=cluster.pk,
        rank=cause.rank._replace(began=since.timestamp()),
        title=title,
        detail=detail,
        where="" if names.of_cluster in title else names.of_cluster,
        since=since,
        cause=cause.number,
        who=settings.account(cause.seen_by),
        acknowledged_at=first.acknowledged_at if cause.is_acknowledged else None,
        progress=Progress(cause.running, restarting(cause.down), cause.affected) if cause.affected else None,
        progress_label=_("Running again"),
        is_node_down=is_node_down,
    )


def _texts(incident: Incident, cause: CommonCause, names: WallNames) -> tuple[str, str]:
    kind = incident.subject.kind
    title = failure_title(replace(incident, name=names.of_subject(incident.subject, incident.name)))
    if incident.rule == RuleCode.NO_RESPONSE:
        return title, _last_known(summarize(names.cluster))
    if incident.rule == RuleCode.ROLES_TOGETHER and names.shows_sentences:
        return failure_title(incident, names_of(state_of(names.cluster))), ""
    if incident.rule == RuleCode.QUORUM and summarize(names.cluster).unknown_roles:
        return title, ""  # the names of a few roles would suggest that the others run
    if starting := restarting(cause.down):
        text = ngettext("%(count)s is restarting.", "%(count)s are restarting.", starting) % {"count": starting}
        return title, _("It is restarting.") if kind == Role.kind else text
    if cause.down and kind != Role.kind:
        return title, named_down(cause.down, names)
    if cause.affected and cause.running == cause.affected:
        text = _("Its role runs again.") if cause.affected == 1 else _("Its %(count)s roles run again.")
        return title, text % {"count": cause.affected}
    is_in_title = incident.summary.code == f"incident-{incident.rule}"
    return title, "" if is_in_title else names.sentence(incident.summary, names_of(state_of(names.cluster)))


def _lost_paths(cause: CommonCause, names: WallNames) -> tuple[str, str]:
    real = names_of(state_of(names.cluster))
    nodes = names.of_objects("node", {node: real.get(node, node) for node in cause.nodes})
    count = len(cause.rows)
    text = ngettext("No direct path to %(count)s volume", "No direct path to %(count)s volumes", count)
    return ", ".join(nodes.values()), f"{text % {'count': count}}."


def _of_state(summary: ClusterSummary, issue: Issue, names: WallNames) -> Finding:
    """Return a problem that has no incident."""
    finding = Finding(cluster=names.cluster.pk, rank=issue.rank, title="")
    if issue.kind == DOUBT:
        title = doubt_title(issue.rank.harm, names.of_cluster)
        return replace(finding, title=title, since=summary.contact.failing_since)
    if issue.kind == "witness":
        return replace(finding, title=f"{names.of_cluster}: {issue.mark.word}")
    if issue.kind != "cluster":
        title = f"{names.of_object(issue.kind, issue.id, issue.name)}: {issue.mark.word}"
        detail = issue.text if names.shows_sentences else ""
        is_down = issue.kind == "node" and issue.mark.shape == "down"
        return replace(finding, title=title, detail=detail, where=names.of_cluster, is_node_down=is_down)
    if title := silence_title(summary, names.of_cluster):
        return replace(finding, title=title, detail=_last_known(summary), since=summary.contact.failing_since)
    is_forced = summary.info is not None and summary.info.forced
    return replace(finding, title=f"{names.of_cluster}: {summary.quorum.sentence}", is_verdict=not is_forced)


def _last_known(summary: ClusterSummary) -> str:
    if summary.never_responded:
        return ""
    count = summary.down_roles
    down = ngettext("%(count)s role was down.", "%(count)s roles were down.", count) % {"count": count}
    text = down if count else _("No role was down.")
    return f"[{text}]"
