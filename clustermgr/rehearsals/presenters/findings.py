"""The findings of a report: what happens, why, what to change, and what happened when that was tried."""

from collections.abc import Collection, Iterator
from dataclasses import dataclass
from urllib.parse import urlencode

from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clustermgr.maintenance.presenters.validation.remedies import LABELS, RemedyButton
from clustermgr.rehearsals.domain.cases import RehearsalKind
from clustermgr.rehearsals.domain.comparison import by_key
from clustermgr.rehearsals.domain.results import (
    Cure,
    Finding,
    Obstacle,
    Outcome,
    RehearsalVerdict,
    Report,
    SuggestedChange,
)
from clustermgr.rehearsals.presenters.rows import Compared
from clustermgr.rehearsals.words.outcomes import condition, lost_word, outcome_mark, outcome_sentence
from clusters.domain.actions.registry import ACTIONS
from clusters.domain.keys import Key
from clusters.domain.text.name_lists import MAX_NAMES
from clusters.presenters.actions.links import action_url
from clusters.presenters.words.actions import action_label
from clusters.presenters.words.sentences import sentence
from clusters.presenters.words.states import StateMark
from clusters.presenters.words.values import memory

ACTION_OF = {SuggestedChange.MOVE_STORAGE: "move-storage", SuggestedChange.AUTO_START: "set-priority"}
PAGE_OF = {
    SuggestedChange.ADD_NODE: "nodes",
    SuggestedChange.ADD_MEMORY: "nodes",
    SuggestedChange.RELAX_RULES: "placement",
}


@dataclass(frozen=True, slots=True)
class ShownFinding:
    """Without a change that has helped, `change` and `tried` are empty."""

    mark: StateMark
    title: str
    why: str
    change: str
    tried: str
    button: RemedyButton | None
    is_new: bool
    is_done: bool  # the disks that its change names were moved after the run


def present_findings(compared: Compared, slug: str, done: Collection[tuple[str, str]] = ()) -> Iterator[ShownFinding]:
    """Yield the findings that are not accepted. Buttons lead to the cluster `slug`; with "", there are none."""
    rows = by_key(compared.report.outcomes)
    for finding in compared.report.findings:
        outcomes = [rows[case.key] for case in finding.cases]
        if all(map(compared.is_accepted, outcomes)):
            continue
        cure = finding.cure
        yield ShownFinding(
            _mark(finding, outcomes), _title(finding, outcomes[0]), _why(finding, compared),
            _change(cure, compared.report) if cure else "", _tried(cure) if cure else "",
            _button(finding, cure, slug) if cure and slug else None, any(map(compared.is_worse, outcomes)),
            _is_done(finding, done),
        )  # fmt: skip


def _is_done(finding: Finding, done: Collection[tuple[str, str]]) -> bool:
    cure = finding.cure
    if cure is None or cure.role is None:
        return False
    return (ACTION_OF[cure.change], cure.role.id) in done


def _mark(finding: Finding, outcomes: list[Outcome]) -> StateMark:
    if finding.count and any(outcome.verdict is not RehearsalVerdict.BLOCKED for outcome in outcomes):
        return StateMark("warn", "warn", lost_word(finding.count))
    return outcome_mark(outcomes[0])


def _title(finding: Finding, outcome: Outcome) -> str:
    count = finding.count
    if not count:
        return outcome_sentence(outcome).removesuffix(".")
    return {
        Obstacle.OWNERS: ngettext(
            "%(count)s role has too few possible owners", "%(count)s roles have too few possible owners", count
        ),
        Obstacle.MEMORY: ngettext(
            "Memory is missing for %(count)s role", "Memory is missing for %(count)s roles", count
        ),
        Obstacle.RULES: ngettext(
            "An affinity rule leaves no node for %(count)s role",
            "Affinity rules leave no node for %(count)s roles",
            count,
        ),
        Obstacle.NO_AUTO_START: ngettext(
            "%(count)s role does not start automatically", "%(count)s roles do not start automatically", count
        ),
        Obstacle.OTHER: ngettext("%(count)s role does not start again", "%(count)s roles do not start again", count),
        Obstacle.ONE_VOLUME: _("All machines of %(group)s are on %(volume)s"),
    }[finding.obstacle] % {"count": count, "group": finding.group, "volume": finding.cases[0].name}


def _why(finding: Finding, compared: Compared) -> str:
    if not finding.count and finding.reason:
        return sentence(finding.reason, compared.names)
    case = finding.cases[0]
    roles = _names(finding)
    first = {
        Obstacle.QUORUM: _("Votes that are left: %(left)s of %(votes)s. That is not enough for quorum."),
        Obstacle.OWNERS: _("%(condition)s, no possible owner is left."),
        Obstacle.MEMORY: _("%(condition)s, the other nodes have too little free memory."),
        Obstacle.RULES: _("%(condition)s, an enforced rule forbids all other nodes."),
        Obstacle.NO_AUTO_START: _("The cluster does not restart roles with the priority No Auto Start: %(roles)s."),
        Obstacle.ONE_VOLUME: _("If this volume fails, these machines stop together: %(roles)s."),
        Obstacle.OTHER: _("%(condition)s, no other node takes over."),
    }[finding.obstacle] % {
        "condition": condition(case), "roles": roles, "left": finding.votes_left, "votes": finding.votes,
    }  # fmt: skip
    parts = [first, sentence(finding.reason, compared.names)]
    if finding.obstacle is Obstacle.QUORUM and case.drill is RehearsalKind.SITE and compared.report.has_disk_witness:
        parts.append(_("The disk witness counts as lost with the site."))
    if others := len({other.key for other in finding.cases}) - 1:
        text = ngettext(
            "%(count)s more rehearsal has this cause.", "%(count)s more rehearsals have this cause.", others
        )
        parts.append(text % {"count": others})
    if finding.obstacle in (Obstacle.OWNERS, Obstacle.MEMORY, Obstacle.RULES, Obstacle.OTHER):
        parts.append(_("Affected roles: %(roles)s.") % {"roles": roles})
    return " ".join(filter(None, parts))


def _names(finding: Finding) -> str:
    names = ", ".join(role.name for role in finding.roles[:MAX_NAMES])
    rest = finding.count - MAX_NAMES
    if rest <= 0:
        return names
    return _("%(names)s and %(count)s more") % {"names": names, "count": rest}


def _change(cure: Cure, report: Report) -> str:
    windows = _("Use a cloud witness, or a file share witness at a third site.")
    return {
        SuggestedChange.WITNESS: windows if report.is_windows else _("Add a quorum device at a third site."),
        SuggestedChange.VOTES: _("Give every node a vote."),
        SuggestedChange.ADD_NODE: ngettext(
            "Add %(count)s node that does not fail together with the others.",
            "Add %(count)s nodes that do not fail together with the others.",
            cure.nodes,
        ),
        SuggestedChange.ALLOW_OWNERS: _("Allow all nodes as possible owners of these roles."),
        SuggestedChange.ADD_MEMORY: _("Add %(memory)s of memory to each node."),
        SuggestedChange.RELAX_RULES: _("Make the rules of these roles preferred instead of enforced."),
        SuggestedChange.AUTO_START: _("Give these roles the priority Low or a higher one."),
        SuggestedChange.MOVE_STORAGE: _("Move the disks of %(role)s to %(volume)s."),
    }[cure.change] % {
        "count": cure.nodes, "memory": memory(cure.memory_mb),
        "role": cure.role.name if cure.role else "", "volume": cure.volume.name if cure.volume else "",
    }  # fmt: skip


def _tried(cure: Cure) -> str:
    if cure.role:
        return _("%(role)s continues to run.") % {"role": cure.role.name}
    if cure.after.verdict is RehearsalVerdict.SURVIVES:
        return outcome_sentence(cure.after)
    if cure.before.verdict is not RehearsalVerdict.LOSES:
        return " ".join((_("This cause is solved, but another one remains."), outcome_sentence(cure.after)))
    text = _("%(condition)s, fewer roles are lost: %(after)s instead of %(before)s.")
    return text % {"condition": condition(cure.after.case), "after": cure.after.lost, "before": cure.before.lost}


def _button(finding: Finding, cure: Cure, slug: str) -> RemedyButton:
    if cure.change in (SuggestedChange.WITNESS, SuggestedChange.VOTES):
        return RemedyButton(f"{action_label('set-witness')}…", reverse("quorum", args=[slug]))
    if page := PAGE_OF.get(cure.change):
        return RemedyButton(str(LABELS[page]), reverse(page, args=[slug]))
    roles = (cure.role,) if cure.role else finding.roles
    if action := ACTIONS.get(ACTION_OF.get(cure.change, "")):
        href = action_url(action, slug, [Key("role", role.id) for role in roles])
        return RemedyButton(f"{action_label(action.name)}…", href, opens_dialog=True)
    selected = urlencode([("sel", role.id) for role in roles])
    return RemedyButton(str(LABELS["roles"]), f"{reverse('roles', args=[slug])}?{selected}")
