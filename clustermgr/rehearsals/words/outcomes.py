"""The words for the ready-made rehearsals and their outcomes, on pages and in alerts."""

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clustermgr.rehearsals.domain.cases import Case, RehearsalKind
from clustermgr.rehearsals.domain.results import Outcome, RehearsalVerdict
from clusters.presenters.words.durations import duration
from clusters.presenters.words.states import StateMark


def heading(kind: RehearsalKind) -> str:
    return {
        RehearsalKind.NODE: _("One node fails"),
        RehearsalKind.WITNESS: _("The witness and one node fail: the worst case"),
        RehearsalKind.SITE: _("A site fails"),
        RehearsalKind.VOLUME: _("A volume fails"),
        RehearsalKind.PATCHING: _("All nodes are patched tonight"),
        RehearsalKind.REPLICAS: _("The primary servers are lost"),
        RehearsalKind.UNREPLICATED: _("The whole cluster is lost"),
    }[kind]


def row_name(outcome: Outcome) -> str:
    """Return what fails."""
    case = outcome.case
    if case.drill is RehearsalKind.WITNESS:
        return _("Witness and %(node)s") % {"node": case.name}
    if case.drill is RehearsalKind.REPLICAS:
        return _("All replicas in this cluster have to start")
    if case.drill is RehearsalKind.UNREPLICATED:
        return _("Machines without a replica")
    if case.drill is not RehearsalKind.PATCHING:
        return case.name
    has_ended = outcome.verdict in (RehearsalVerdict.SURVIVES, RehearsalVerdict.LOSES)
    return _("All nodes, in %(time)s") % {"time": duration(outcome.duration_s)} if has_ended else _("All nodes")


def condition(case: Case) -> str:
    """Return the first half of a sentence."""
    return {
        RehearsalKind.NODE: _("If %(name)s fails"),
        RehearsalKind.WITNESS: _("If the witness and %(name)s fail"),
        RehearsalKind.SITE: _("If site %(name)s fails"),
        RehearsalKind.VOLUME: _("If volume %(name)s fails"),
        RehearsalKind.PATCHING: _("If all nodes are patched"),
        RehearsalKind.REPLICAS: _("If all replicas in this cluster have to start"),
        RehearsalKind.UNREPLICATED: _("If the whole cluster is lost"),
    }[case.drill] % {"name": case.name}


def outcome_sentence(outcome: Outcome) -> str:
    """Return what happens in a rehearsal with a known result."""
    count = outcome.lost or outcome.restarted
    if outcome.verdict is RehearsalVerdict.STOPS:
        text = _("%(condition)s, the whole cluster stops.")
    elif outcome.verdict is RehearsalVerdict.BLOCKED:
        text = _("%(condition)s, the run does not reach its end.")
    elif outcome.lost_groups:
        count = outcome.lost_groups
        text = ngettext(
            "%(condition)s, %(count)s group loses all its machines.",
            "%(condition)s, %(count)s groups lose all their machines.",
            count,
        )
    elif outcome.lost:
        text = ngettext(
            "%(condition)s, %(count)s role stays offline.", "%(condition)s, %(count)s roles stay offline.", count
        )
    elif outcome.restarted:
        text = ngettext(
            "%(condition)s, %(count)s role restarts within %(time)s, and none is lost.",
            "%(condition)s, %(count)s roles restart within %(time)s, and none is lost.",
            count,
        )
    else:
        text = _("%(condition)s, all roles continue to run.")
    return text % {"condition": condition(outcome.case), "count": count, "time": duration(outcome.interruption_s)}


def lost_word(count: int) -> str:
    return ngettext("%(count)s lost", "%(count)s lost", count) % {"count": count}


def outcome_mark(outcome: Outcome) -> StateMark:
    return {
        RehearsalVerdict.SURVIVES: StateMark("running", "calm", _("Survives")),
        RehearsalVerdict.UNKNOWN: StateMark("unknown", "unk", _("No result")),
        RehearsalVerdict.LOSES: StateMark("warn", "warn", lost_word(outcome.lost)),
        RehearsalVerdict.BLOCKED: StateMark("warn", "warn", _("Blocked")),
        RehearsalVerdict.STOPS: StateMark("crit", "crit", _("Cluster stops")),
    }[outcome.verdict]
