"""What a message about an incident says, as a value. `mails` writes it as plain text and as HTML."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass
from datetime import datetime
from zoneinfo import ZoneInfo

from django.conf import settings
from django.urls import reverse
from django.utils.formats import date_format
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clustermgr.alerts.domain.stages import AlertStage
from clusters.domain.incidents.incident import NOT_SERVING, AffectedRole, IncidentOutcome
from clusters.domain.incidents.incident import Incident as Value
from clusters.domain.incidents.lost_quorum import SHUT_DOWN_OUTSIDE
from clusters.domain.incidents.node_causes import NodeCause
from clusters.domain.incidents.rules import IncidentLevel, RuleCode
from clusters.domain.state import State
from clusters.domain.values.legible import legible
from clusters.incidents import records
from clusters.ledger import snapshots
from clusters.ledger.snapshots import Snapshot, cluster_time
from clusters.ledger.sources import MAIN
from clusters.models import Cluster, Incident, Source
from clusters.presenters.incidents.diagnosis import causes_text
from clusters.presenters.incidents.failed_nodes import failed_nodes_of, latest_failures
from clusters.presenters.incidents.gap_phrases import gap_phrase, is_told_afterwards
from clusters.presenters.incidents.steps import MAX_STEPS, next_steps
from clusters.presenters.lists.quorum import quorum_words, with_margin
from clusters.presenters.moment_urls import record_url
from clusters.presenters.words.copies import marked_name
from clusters.presenters.words.durations import duration
from clusters.presenters.words.incident_texts import (
    BY_SEVERITY,
    incident_title,
    restarted_text,
    role_outcome,
    unsettled_text,
)
from clusters.presenters.words.names import Names, names_of
from clusters.presenters.words.sentences import sentence

MAX_SUBJECT = 180  # characters
MAX_ROLES = 100  # in one section
IN_TITLE = frozenset({"incident-node-down", "incident-witness"})


@dataclass(frozen=True, slots=True)
class ReportRow:
    """A line of a section: a name or a time, a word with its colour, and a text."""

    text: str
    name: str = ""
    word: str = ""
    tone: str = ""
    is_link: bool = False  # the text is a URL


@dataclass(frozen=True, slots=True)
class Section:
    title: str
    rows: tuple[ReportRow, ...]
    is_numbered: bool = False


@dataclass(frozen=True, slots=True)
class Report:
    """The content of one message."""

    subject: str
    tone: str  # crit, warn or over
    word: str
    place: str
    title: str
    lead: str
    url: str
    sections: tuple[Section, ...] = ()
    note: str = ""
    moment_url: str = ""  # shows the cluster when the incident began


def report(row: Incident, stage: AlertStage, first_at: datetime | None = None) -> Report:
    """Return the message about an incident in the active language. `first_at` is the time of the first message."""
    incident = records.incident_of(row)
    snapshot = snapshots.current(row.cluster_id)
    names = names_of(snapshot.state)
    is_over = stage is AlertStage.OVER
    risk = _risk(row, snapshot, _("Now") if is_over else _("Risk now"))
    steps = _steps(row, incident, names)
    if is_over:
        happened = _restarts_since(incident, snapshot, names, first_at, ZoneInfo(row.cluster.time_zone))
        sections = [happened, _acknowledgement(row), risk, steps]
    else:
        not_running = _not_running(incident, snapshot.state, names)
        sections = [
            not_running,
            _unknown(incident, snapshot.state, names),
            risk,
            steps,
            _others(row),
            _restarted(incident, names),
        ]
    lead = _lead(incident, snapshot.state, names, ZoneInfo(row.cluster.time_zone))
    failures = latest_failures(failed_nodes_of(row.cluster, incident))
    causes = causes_text([one for one in failures if one.diagnosis.cause is not NodeCause.NOT_KNOWN])
    is_critical = row.level == IncidentLevel.CRITICAL
    if is_over:
        tone, word = "over", _("Over")
    elif is_critical:
        tone, word = "crit", _("Critical")
    else:
        tone, word = "warn", _("Warning")
    return Report(
        subject=one_line(mark_simulated(subject(incident, is_over, names), row.cluster)),
        tone=tone,
        word=word,
        place=_("%(cluster)s, incident %(number)s") % {"cluster": marked_name(row.cluster), "number": row.pk},
        title=mark_simulated(incident_title(incident, names), row.cluster),
        lead=f"{lead} {causes}".rstrip(),
        url=incident_url(row),
        moment_url=settings.CONSOLE_URL + record_url(row.cluster.slug, row.began_at),
        sections=tuple(section for section in sections if section.rows),
        note="" if is_over else _("One more message follows when the incident is over."),
    )


def subject(incident: Value, is_over: bool, names: Names) -> str:
    """Return a subject that says enough on a telephone. It has no line breaks, whatever the names contain."""
    title = incident_title(incident, names)
    if is_over:
        title = _("Over: %(title)s") % {"title": title}
    if incident.workloads:
        outcome = _outcome_of_shutdown(incident) or _short_outcome(incident.workloads)
        title = f"{title}, {outcome}" if is_over else f"{title}: {outcome}"
    return one_line(title)


def _outcome_of_shutdown(incident: Value) -> str:
    """No restart is under way after a shutdown, so none is counted until a role runs."""
    if incident.rule != RuleCode.NOT_BACK and incident.summary.code != SHUT_DOWN_OUTSIDE:
        return ""
    if any(role.state not in (IncidentOutcome.WAITING, IncidentOutcome.FAILED) for role in incident.workloads):
        return ""
    count = len(incident.workloads)
    return ngettext("%(count)s role down", "%(count)s roles down", count) % {"count": count}


def _short_outcome(roles: Sequence[AffectedRole]) -> str:
    """Roles whose state is unknown may still be running."""
    count = len(roles)
    resumed = sum(role.is_resumed for role in roles)
    running = sum(role.state is IncidentOutcome.RESTARTED for role in roles)
    unknown = sum(role.state is IncidentOutcome.UNKNOWN for role in roles)
    rest = count - running - unknown
    if unknown == count:
        return ngettext("%(count)s role unknown", "%(count)s roles unknown", count) % {"count": count}
    if resumed == count:
        text = ngettext("%(count)s role resumed", "%(count)s roles resumed", count)
    elif running == count and not resumed:
        text = ngettext("%(count)s role restarted", "%(count)s roles restarted", count)
    elif resumed:
        text = _("%(running)s of %(count)s roles run again")
    elif rest:
        text = _("%(running)s of %(count)s roles restarted, %(rest)s not running")
    else:
        text = _("%(running)s of %(count)s roles restarted")
    if unknown:
        text += ", " + _("%(unknown)s unknown")
    return text % {"running": running, "count": count, "rest": rest, "unknown": unknown}


def mark_simulated(title: str, cluster: Cluster | None) -> str:
    """Mark the title if it is about a simulated cluster. The mark comes first, because phones cut off the end."""
    if cluster is None or not cluster.is_simulated:
        return title
    return _("[Simulated] %(title)s") % {"title": title}


def one_line(text: str) -> str:
    """Return the text as a subject: short, and without line breaks."""
    line = legible(" ".join(text.split()))
    return line if len(line) <= MAX_SUBJECT else f"{line[: MAX_SUBJECT - 1]}…"


def incident_url(row: Incident) -> str:
    """Return the URL of the incident's page."""
    return settings.CONSOLE_URL + reverse("incident", args=[row.cluster.slug, row.pk])


def _lead(incident: Value, state: State, names: Names, zone: ZoneInfo) -> str:
    """Return since when, what is wrong, and what happened to the roles."""
    figures = {"begin": _time(incident.began_at, zone)}
    times = _("Since %(begin)s.")
    if incident.ended_at and incident.lasted is not None:
        figures |= {"end": _time(incident.ended_at, zone), "lasted": duration(incident.lasted)}
        times = _("From %(begin)s to %(end)s (%(lasted)s).")
    is_in_title = (incident.ended_at and incident.is_observed) or incident.summary.code in IN_TITLE
    reason = "" if is_in_title else sentence(incident.summary, names)
    outcome = restarted_text(incident.roles), unsettled_text(incident.roles, state)
    if is_told_afterwards(incident):
        outcome = "", ""
    meanwhile = "".join(_time(part.at, zone) if part.at else part.text for part in gap_phrase(incident))
    return " ".join(filter(None, (times % figures, reason, meanwhile, *outcome)))


def _time(at: datetime, zone: ZoneInfo) -> str:
    local = at.astimezone(zone)
    return f"{date_format(local, 'j F, H:i')} {local:%Z}"


def _not_running(incident: Value, state: State, names: Names) -> Section:
    roles = [role for role in incident.workloads if role.state in NOT_SERVING]
    roles.sort(key=lambda role: BY_SEVERITY.index(role.state))
    title = ngettext("Not running: %(count)s role", "Not running: %(count)s roles", len(roles))
    return _role_section(title, roles, state, names)


def _unknown(incident: Value, state: State, names: Names) -> Section:
    roles = [role for role in incident.workloads if role.state is IncidentOutcome.UNKNOWN]
    title = ngettext("Unknown: %(count)s role", "Unknown: %(count)s roles", len(roles))
    return _role_section(title, roles, state, names)


def _role_section(title: str, roles: Sequence[AffectedRole], state: State, names: Names) -> Section:
    rows = [
        ReportRow(sentence(role.reason, names), role.name, mark.word, "crit" if mark.tone == "crit" else "warn")
        for role, mark in ((role, role_outcome(role, state)) for role in roles[:MAX_ROLES])
    ]
    return Section(title % {"count": len(roles)}, (*rows, *_more(len(roles))))


def _restarted(incident: Value, names: Names) -> Section:
    """Return the restarted roles by node."""
    by_node = defaultdict(list)
    for role in incident.workloads:
        if role.state is IncidentOutcome.RESTARTED:
            by_node[names.get(role.node, role.node)].append(role.name)
    count = sum(map(len, by_node.values()))
    rows = [
        ReportRow(", ".join(roles[:MAX_ROLES]) + (" …" if len(roles) > MAX_ROLES else ""), f"{node} ({len(roles)})")
        for node, roles in sorted(by_node.items())
    ]
    title = ngettext("Restarted: %(count)s role", "Restarted: %(count)s roles", count)
    if any(role.is_resumed for role in incident.workloads):
        title = ngettext("Running again: %(count)s role", "Running again: %(count)s roles", count)
    return Section(title % {"count": count}, tuple(rows))


def _restarts_since(
    incident: Value, snapshot: Snapshot, names: Names, first_at: datetime | None, zone: ZoneInfo
) -> Section:
    """Return the roles that started after the first message, in that order."""
    if first_at is None:
        return _restarted(incident, names)
    first = cluster_time(snapshot, first_at)
    later = [role for role in incident.workloads if role.state is IncidentOutcome.RESTARTED and role.since > first]
    later.sort(key=lambda role: role.since)
    rows = [ReportRow(_started(role, names), f"{role.since.astimezone(zone):%H:%M}") for role in later[:MAX_ROLES]]
    return Section(_("Since the first message"), (*rows, *_more(len(later))))


def _started(role: AffectedRole, names: Names) -> str:
    text = _("%(role)s resumed on %(node)s") if role.is_resumed else _("%(role)s started on %(node)s")
    return text % {"role": role.name, "node": names.get(role.node, role.node)}


def _more(count: int) -> Iterator[ReportRow]:
    if count > MAX_ROLES:
        yield ReportRow(_("and %(count)s more") % {"count": count - MAX_ROLES})


def _acknowledgement(row: Incident) -> Section:
    note = [ReportRow(row.note, row.acknowledged_by_name)] if row.acknowledged_at else []
    return Section(_("Acknowledged"), tuple(note))


def _risk(row: Incident, snapshot: Snapshot, title: str) -> Section:
    """Return which further losses the cluster can tolerate."""
    state = snapshot.state
    is_old = Source.objects.filter(cluster=row.cluster_id, name=MAIN, failing_since__isnull=False).exists()
    words = with_margin(quorum_words(state.cluster, None, old=is_old), row.cluster_id, state)
    texts = f"{words.sentence}.", words.margin.detail if words.margin else ""
    return Section(title, tuple(ReportRow(text) for text in texts if text))


def _others(row: Incident) -> Section:
    """Return the other incidents of a cluster without quorum, about which no messages are sent."""
    others = Incident.objects.filter(cluster=row.cluster_id, ended_at=None).exclude(pk=row.pk).select_related("cluster")
    is_lost = row.rule == RuleCode.QUORUM and row.level == IncidentLevel.CRITICAL
    rows = [ReportRow(incident_title(records.incident_of(other))) for other in others[:MAX_ROLES]] if is_lost else []
    return Section(_("Other open incidents"), tuple(rows))


def _steps(row: Incident, incident: Value, names: Names) -> Section:
    """Return what to do. The reasons why roles do not run are in another section."""
    steps = next_steps(row.cluster, incident, names)[:MAX_STEPS]
    rows = [ReportRow(f"{step.title}: {step.text}" if incident.ended_at else step.title) for step in steps]
    return Section(_("Next steps"), tuple(rows), is_numbered=True)


def summary(subjects: Sequence[tuple[str, str]], title: str, level: int) -> Report:
    """Return one message for several. `subjects` are their subjects and URLs."""
    is_critical = level == IncidentLevel.CRITICAL
    return Report(
        subject=one_line(title),
        tone="crit" if is_critical else "warn",
        word=_("Critical") if is_critical else _("Warning"),
        place=ngettext("%(count)s alert", "%(count)s alerts", len(subjects)) % {"count": len(subjects)},
        title=title,
        lead="",
        url=settings.CONSOLE_URL + reverse("alerts"),
        sections=(Section(_("Alerts"), tuple(ReportRow(url, text, is_link=True) for text, url in subjects)),),
    )
