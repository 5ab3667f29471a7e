"""What is wrong in one cluster, in the words of a wall. The core decides what is wrong, and in which order."""

from collections.abc import Sequence
from dataclasses import replace

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clustermgr.walls.presenters.findings import Finding, Progress
from clustermgr.walls.presenters.power import reason_of
from clustermgr.walls.presenters.settings import WallSettings
from clusters.domain.incidents.conditions.power import PowerStage
from clusters.domain.incidents.lost_quorum import QUORUM_IN_DOUBT
from clusters.domain.incidents.rules import OF_CONTACT, RuleCode
from clusters.domain.items import Role
from clusters.models import Cluster
from clusters.presenters.board.names import WallNames
from clusters.presenters.current_state import cached_until_change, state_of
from clusters.presenters.lists.causes import CommonCause, restarting
from clusters.presenters.lists.clocks import wall_time
from clusters.presenters.lists.down import MAX_NAMES, are_down
from clusters.presenters.lists.issues import Issue, is_said_by_title
from clusters.presenters.lists.power import Power
from clusters.presenters.lists.summary import ClusterSummary, summarize
from clusters.presenters.pages.power_line import is_phase_issue, stage_title
from clusters.presenters.words.incident_texts import incident_title
from clusters.presenters.words.names import names_of


@cached_until_change
def problems(cluster: Cluster, settings: WallSettings) -> tuple[Finding, ...]:
    """Return the worst problems. `ClusterSummary.issues_by_harm` counts all."""
    summary = summarize(cluster)
    found = [_finding(cluster, issue, settings) for issue in summary.issues]
    if summary.contact.old:
        is_current = [_is_about_silence(issue, summary) for issue in summary.issues]
        return tuple(map(_as_last_known, found, is_current, strict=False))
    return tuple(found)


def _is_about_silence(issue: Issue, summary: ClusterSummary) -> bool:
    if is_phase_issue(summary, issue):
        return True
    return issue.problem.rule in OF_CONTACT or (summary.contact.without_quorum and issue is summary.issues[0])


def _as_last_known(finding: Finding, is_current: bool) -> Finding:
    if is_current:
        return replace(finding, progress=None)
    detail = f"[{finding.detail}]" if finding.detail else ""
    return replace(finding, title=f"[{finding.title}]", detail=detail, progress=None)


def named_down(roles: Sequence[Role], names: WallNames) -> str:
    """Return the sentence that names the first of these roles."""
    shown = names.of_objects(Role.kind, {role.id: role.name for role in roles[:MAX_NAMES]})
    return are_down([shown.get(role.id, "") for role in roles])


def _finding(cluster: Cluster, issue: Issue, settings: WallSettings) -> Finding:
    names, problem, cause = settings.names(cluster), issue.problem, issue.cause
    title, detail = _lost_paths(issue, names) if issue.nodes else _texts(issue, names)
    finding = Finding(
        cluster=cluster.pk,
        rank=issue.rank,
        title=title,
        detail=detail,
        where="" if names.of_cluster in title else names.of_cluster,
        since=summarize(cluster).contact.failing_since if problem.rule in OF_CONTACT else None,
        is_node_down=problem.rule == RuleCode.NODE_DOWN and not problem.cause_ended_at,
    )
    summary = summarize(cluster)
    if summary.power and is_phase_issue(summary, issue):
        finding = _as_phase(finding, summary.power, names, settings)
    elif summary.power and problem.rule == RuleCode.NOT_BACK:
        finding = replace(finding, lost=len(summary.power.lost))
    if cause is None:
        return finding
    since = wall_time(cluster, cause.began_at)
    has_progress = cause.affected and not finding.stage
    return replace(
        finding,
        rank=cause.rank._replace(began=since.timestamp()),
        since=since,
        cause=cause.number,
        roles_down=len(cause.down),
        who=settings.account(cause.seen_by),
        acknowledged_at=cause.rows[0].acknowledged_at if cause.is_acknowledged else None,
        progress=Progress(cause.running, restarting(cause.down), cause.affected) if has_progress else None,
        progress_label=_("Running again"),
    )


def _as_phase(finding: Finding, power: Power, names: WallNames, settings: WallSettings) -> Finding:
    """The names of a few roles would suggest that the others run."""
    if power.stage is PowerStage.OFF_FROM_OUTSIDE:
        return replace(finding, detail="", stage=power.stage)
    overdue = _("Longer than planned.")
    detail = f"{overdue} {reason_of(power, settings)}".strip()
    return replace(
        finding, title=stage_title(power.stage, names.of_cluster), detail=detail, where="", stage=power.stage
    )


def _texts(issue: Issue, names: WallNames) -> tuple[str, str]:
    problem, summary = issue.problem, summarize(names.cluster)
    title = incident_title(replace(problem, name=names.of_subject(problem.subject, problem.name)))
    if problem.rule == RuleCode.NO_RESPONSE:
        return title, "" if problem.summary.code == QUORUM_IN_DOUBT else _last_known(summary)
    if problem.rule == RuleCode.ROLES_TOGETHER and names.shows_sentences:
        return issue.title, ""
    if problem.rule == RuleCode.QUORUM and summary.unknown_roles:
        return title, ""  # the names of a few roles would suggest that the others run
    if issue.cause and (about_roles := _about_roles(issue.cause, issue.kind, names)):
        return title, about_roles
    return title, "" if is_said_by_title(problem) else names.sentence(
        problem.summary, names_of(state_of(names.cluster))
    )


def _about_roles(cause: CommonCause, kind: str, names: WallNames) -> str:
    if starting := restarting(cause.down):
        text = ngettext("%(count)s is restarting.", "%(count)s are restarting.", starting) % {"count": starting}
        return _("It is restarting.") if kind == Role.kind else text
    if cause.down and kind != Role.kind:
        return named_down(cause.down, names)
    if cause.affected and cause.running == cause.affected:
        text = _("Its role runs again.") if cause.affected == 1 else _("Its %(count)s roles run again.")
        return text % {"count": cause.affected}
    return ""


def _lost_paths(issue: Issue, names: WallNames) -> tuple[str, str]:
    real = names_of(state_of(names.cluster))
    nodes = names.of_objects("node", {node: real.get(node, node) for node in issue.nodes})
    count = issue.volumes
    text = ngettext("No direct path to %(count)s volume", "No direct path to %(count)s volumes", count)
    return ", ".join(nodes.values()), f"{text % {'count': count}}."


def _last_known(summary: ClusterSummary) -> str:
    if summary.never_responded:
        return ""
    count = summary.down_roles
    down = ngettext("%(count)s role was down.", "%(count)s roles were down.", count) % {"count": count}
    text = down if count else _("No role was down.")
    return f"[{text}]"
