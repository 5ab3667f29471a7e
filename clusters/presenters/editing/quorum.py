"""The page "Configure quorum": all choices with their consequences, and what the entered settings would change."""

import json
from collections.abc import Iterator
from dataclasses import dataclass, replace

from django.utils.functional import Promise
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy
from django.utils.translation import ngettext

from clusters.domain import quorum
from clusters.domain.commands import SetWitness
from clusters.domain.commands.quorum import present_settings
from clusters.domain.editing.quorum_settings import (
    NEEDS_KEY,
    change_refusal,
    expected_votes,
    model_for,
    recommended_settings,
    witness_disks,
)
from clusters.domain.items import Disk
from clusters.domain.quorum import Ballot
from clusters.domain.state import State
from clusters.domain.states import QuorumModel, WitnessKind
from clusters.domain.values.traits import Trait
from clusters.domain.versions.windows_versions import windows_version
from clusters.presenters.editing.quorum_changes import Change, changes_between, notes_while_applied
from clusters.presenters.words import values
from clusters.presenters.words.names import names_of
from clusters.presenters.words.sentences import sentence

DISK_ONLY = "disk-only"
ALL = "all"
SELECTED = "selected"
"""Answers that are no type of witness: the disk alone decides, all nodes vote, the selected nodes vote."""

WITNESS_TEXTS = {
    "disk": lazy("A small disk that all nodes can reach. It also keeps a copy of the cluster configuration."),
    "share": lazy("A folder on a file server that does not belong to this cluster."),
    "cloud": lazy("A storage account in Azure. All nodes need access to it."),
    "none": lazy("Only the nodes have votes."),
    DISK_ONLY: lazy("The cluster stops when this one disk fails, even if all nodes are running."),
}
FIELDS = {"disk": "disk", "share": "share", "cloud": "account", DISK_ONLY: "only_disk", SELECTED: "voter"}
"""Choices that need a further answer, with the name of its field."""
WRONG_FIELDS = {
    "not-a-share": "share",
    "share-needed": "share",
    "not-an-account": "account",
    "account-needed": "account",
    "disk-needed": "disk",
    "no-voting-node": "voter",
}
"""The field that causes a refusal."""


@dataclass(frozen=True, slots=True)
class WitnessChoice:
    """One option with its consequence. `field` is the name of the field that belongs to it."""

    name: str  # of the question
    value: str
    label: str
    text: str
    consequence: str
    tone: str
    is_selected: bool
    is_present: bool
    field: str
    is_disabled: bool = False


@dataclass(frozen=True, slots=True)
class Voter:
    id: str
    name: str
    votes: bool


@dataclass(frozen=True, slots=True)
class QuorumPage:
    """The content of `clusters/quorum/settings.html` and `clusters/quorum/update.html`. `seen` contains the settings
    that the page shows as the present ones. `wrong` is the refusal, and `wrong_field` the field that causes it."""

    entered: SetWitness
    seen: str
    witnesses: tuple[WitnessChoice, ...]
    voting: tuple[WitnessChoice, ...]
    voters: tuple[Voter, ...]
    disks: tuple[Disk, ...]
    has_dynamic_quorum: bool
    version: str
    is_simulated: bool
    headline: str
    detail: str
    changes: tuple[Change, ...]
    notes: tuple[str, ...]
    wrong: str
    wrong_field: str

    @property
    def summary(self) -> str:
        """Return the changed settings in one line."""
        settings = (change for change in self.changes if change.is_setting and change.is_changed)
        return " · ".join(f"{change.label}: {change.now} → {change.after}" for change in settings)


def present_quorum(state: State, entered: SetWitness) -> QuorumPage:
    """Return the page with these settings entered."""
    now = present_settings(state)
    profile = windows_version(state.cluster)
    is_static = profile is not None and not profile.dynamic_quorum
    kinds = profile.witnesses if profile else (WitnessKind.NONE,)
    wrong = change_refusal(state, entered)
    has_figures = wrong.code not in ("disk-only-needs-disk", "no-voting-node")
    before = quorum.ballot_of(state)
    after = expected_votes(state, entered)
    headline, detail = _compare(before, after) if entered != now else (_("Nothing has been changed yet."), "")
    return QuorumPage(
        entered=entered,
        seen=fingerprint(now),
        witnesses=tuple(_witnesses(state, entered, now, kinds, is_static)),
        voting=tuple(_voting(state, entered, now, is_static)),
        voters=tuple(Voter(node.id, node.name, node.id in (entered.voters or ())) for node in state.nodes()),
        disks=witness_disks(state),
        has_dynamic_quorum=not is_static,
        version=profile.label if profile else "",
        is_simulated=Trait.SIMULATED in state.cluster.traits,
        headline=headline,
        detail=detail,
        # An impossible combination has no consequences.
        changes=tuple(changes_between(state, now, entered, before, after)) if has_figures else (),
        notes=tuple(notes_while_applied(state, now, entered)) if entered != now else (),
        wrong=sentence(wrong, names_of(state)),
        wrong_field=WRONG_FIELDS.get(wrong.code, ""),
    )


def fingerprint(settings: SetWitness) -> str:
    """Return the settings as text, to recognize that another user has changed them."""
    shown = (settings.type, settings.disk, settings.share, settings.account, settings.voters, settings.dynamic)
    return json.dumps([*shown, settings.disk_only])


def _witnesses(
    state: State, entered: SetWitness, now: SetWitness, kinds: tuple[WitnessKind, ...], is_static: bool
) -> Iterator[WitnessChoice]:
    """Return the types of witnesses; for versions with static votes, their four quorum models."""
    chosen, present = (DISK_ONLY if is_static and witness.disk_only else witness.type for witness in (entered, now))
    options = [*map(str, kinds), DISK_ONLY] if is_static else [*map(str, kinds[1:]), str(kinds[0])]
    for value in options:
        kind = WitnessKind.DISK if value == DISK_ONLY else WitnessKind(value)
        option = replace(entered, type=kind.value, disk_only=value == DISK_ONLY)
        label = values.word(values.WITNESSES, value)
        if is_static:
            label = values.word(values.QUORUM_MODELS, model_for(False, kind, value == DISK_ONLY))
        choice = _choice("witness", value, label, WITNESS_TEXTS[value], (chosen, present), _consequence(state, option))
        yield _without_key(choice) if kind is WitnessKind.CLOUD and Trait.WINDOWS in state.cluster.traits else choice


def _without_key(cloud: WitnessChoice) -> WitnessChoice:
    """A real cluster can keep its cloud witness, but cannot get another one from the console."""
    return replace(cloud, text=sentence(NEEDS_KEY), field="", is_disabled=not cloud.is_present)


VOTING: dict[str, tuple[Promise, Promise]] = {
    ALL: (lazy("All nodes"), lazy("Recommended.")),
    SELECTED: (lazy("Selected nodes"), lazy("For nodes at a second site that must not decide.")),
    DISK_ONLY: (lazy("No nodes, disk witness only"), WITNESS_TEXTS[DISK_ONLY]),
}


def _voting(state: State, entered: SetWitness, now: SetWitness, is_static: bool) -> Iterator[WitnessChoice]:
    """Return who may vote. Static versions have disk only among their models."""
    nodes = tuple(node.id for node in state.nodes())
    chosen, present = (_who_votes(settings, nodes, is_static) for settings in (entered, now))
    options = {
        ALL: replace(entered, voters=nodes, disk_only=False),
        SELECTED: replace(entered, disk_only=False),
        DISK_ONLY: replace(entered, type="disk", disk_only=True),
    }
    for value, (label, text) in VOTING.items():
        if value != DISK_ONLY or not is_static:
            # The consequence of a selection is only known after nodes have been selected.
            consequence = _consequence(state, options[value]) if value != SELECTED or chosen == SELECTED else ("", "")
            yield _choice("voting", value, str(label), text, (chosen, present), consequence)


def _who_votes(settings: SetWitness, nodes: tuple[str, ...], is_static: bool) -> str:
    if settings.disk_only and not is_static:
        return DISK_ONLY
    return ALL if settings.voters == nodes else SELECTED


def _choice(
    name: str, value: str, label: str, text: Promise, selected: tuple[str, str], consequence: tuple[str, str]
) -> WitnessChoice:
    chosen, present = selected
    field = FIELDS.get(value, "") if (name, value) != ("voting", DISK_ONLY) else ""
    return WitnessChoice(name, value, label, str(text), *consequence, chosen == value, present == value, field)


def _consequence(state: State, option: SetWitness) -> tuple[str, str]:
    """Return how many nodes may fail with these settings, and the tone of the text."""
    votes = expected_votes(state, option)
    if not quorum.decide(votes, [voter.id for voter in votes.voters if voter.up]).quorum:
        return _("stops the cluster now"), "crit"
    count = quorum.survives(votes)
    if votes.model is QuorumModel.DISK_ONLY:
        text = ngettext(
            "keeps quorum if %(count)s node fails, but not if the disk fails",
            "keeps quorum if %(count)s nodes fail, but not if the disk fails",
            count,
        )
        return text % {"count": count}, "crit"
    if not count:
        return _("the next node failure stops the cluster"), "warn"
    text = ngettext(
        "keeps quorum if %(count)s node fails", "keeps quorum if %(count)s nodes fail at the same time", count
    ) % {"count": count}
    return text, "" if count >= quorum.survives(expected_votes(state, recommended_settings(state))) else "warn"


def _compare(before: Ballot, after: Ballot) -> tuple[str, str]:
    """Return whether the cluster would survive more or fewer failures than now, and what else changes."""
    now = quorum.survives(before)
    then = quorum.survives(after)
    if then < now:
        text = _("The quorum survives fewer node failures than now: %(after)s instead of %(now)s at the same time.")
    elif then > now:
        text = _("The quorum survives more node failures than now: %(after)s instead of %(now)s at the same time.")
    else:
        text = _("The quorum survives as many node failures as now.")
    text %= {"now": now, "after": then}
    # The dependence on one disk matters more than the number of nodes.
    if after.model is QuorumModel.DISK_ONLY:
        return str(WITNESS_TEXTS[DISK_ONLY]), text
    if before.model is QuorumModel.DISK_ONLY:
        return _("The cluster no longer stops when only the witness disk fails."), text
    return text, ""
