"""Compares the present quorum settings with others, and says what happens while they are applied."""

from collections.abc import Iterable, Iterator
from dataclasses import dataclass

from django.utils.translation import gettext as _

from clusters.domain import quorum
from clusters.domain.commands import SetWitness
from clusters.domain.items import Disk
from clusters.domain.quorum import Ballot
from clusters.domain.state import State
from clusters.domain.states import QuorumModel, WitnessKind
from clusters.presenters.words import values


@dataclass(frozen=True, slots=True)
class Change:
    """A row of the comparison. `is_setting`: the user sets this value; the others follow from it."""

    label: str
    now: str
    after: str
    is_setting: bool = False

    @property
    def is_changed(self) -> bool:
        return self.now != self.after


def changes_between(
    state: State, now: SetWitness, entered: SetWitness, before: Ballot, after: Ballot
) -> Iterator[Change]:
    """Return each setting and each consequence, now and with the entered settings."""
    settings = (now, entered)
    ballots = (before, after)
    places = [_place(state, setting) for setting in settings]
    yield _change(_("Witness"), (witness_text(state, setting) for setting in settings), is_setting=True)
    yield _change(_("Voting nodes"), (_voters(state, setting) for setting in settings), is_setting=True)
    if now.dynamic or entered.dynamic:
        yield _change(
            _("Dynamic quorum"), (_("On") if setting.dynamic else _("Off") for setting in settings), is_setting=True
        )
    yield _change(_("Votes"), map(_votes, ballots))
    yield _change(_("Nodes that may fail at the same time"), (str(quorum.survives(ballot)) for ballot in ballots))
    yield _change(
        _("Nodes that may fail one after another"), (str(quorum.survives_in_turn(ballot)) for ballot in ballots)
    )
    yield _change(_("Nodes that may fail after the witness has failed"), map(_without_witness, ballots))
    for place in dict.fromkeys(filter(None, places)):
        used = (ballot if own == place else None for ballot, own in zip(ballots, places, strict=True))
        yield _change(_("If %(place)s fails") % {"place": place}, map(_effect, used))


def _change(label: str, texts: Iterable[str], *, is_setting: bool = False) -> Change:
    now, after = texts
    return Change(label, now, after, is_setting)


def notes_while_applied(state: State, now: SetWitness, entered: SetWitness) -> Iterator[str]:
    """Return what happens when the settings are applied."""
    yield _("All roles stay online.")
    names = {disk.id: disk.name for disk in state.all(Disk)}
    if now.disk and now.disk != entered.disk:
        yield _("%(disk)s becomes available storage. Its content is kept.") % {"disk": names.get(now.disk, now.disk)}
    if entered.disk and now.disk != entered.disk:
        name = names.get(entered.disk, entered.disk)
        yield _("%(disk)s becomes the witness. Roles can no longer use it.") % {"disk": name}


def _place(state: State, settings: SetWitness) -> str:
    """Return what the witness depends on: its disk, its file server or its storage account."""
    match settings.type:
        case WitnessKind.DISK:
            disk = state.find(Disk, settings.disk)
            return _("Disk %(name)s") % {"name": disk.name} if disk else ""
        case WitnessKind.SHARE:
            return settings.share.removeprefix("\\\\").partition("\\")[0] or _("The file server")
        case WitnessKind.CLOUD:
            return settings.account or _("The storage account")
    return ""


def witness_text(state: State, settings: SetWitness) -> str:
    """Return the type of the witness, and where it is."""
    place = _place(state, settings)
    if settings.type == WitnessKind.DISK and place:
        return place
    named = settings.share or settings.account
    kind = values.word(values.WITNESSES, settings.type)
    return f"{kind} {named}" if named else kind


def _voters(state: State, settings: SetWitness) -> str:
    if settings.disk_only:
        return _("None")
    return _("%(count)s of %(all)s") % {"count": len(settings.voters or ()), "all": len(state.nodes())}


def _votes(ballot: Ballot) -> str:
    result = quorum.decide(ballot, [voter.id for voter in ballot.voters if voter.up])
    return _("%(votes)s, %(needed)s needed") % {"votes": result.votes, "needed": result.needed}


def _without_witness(ballot: Ballot) -> str:
    if ballot.witness.kind is WitnessKind.NONE:
        return "–"
    count = quorum.survives_without_witness(ballot)
    return _("The cluster stops") if count is None else str(count)


def _effect(ballot: Ballot | None) -> str:
    """Return what happens when the place of the witness fails. Without a ballot, the witness is somewhere else."""
    if ballot is None:
        return _("No effect")
    stops = ballot.model is QuorumModel.DISK_ONLY or quorum.survives_without_witness(ballot) is None
    return _("The cluster stops") if stops else _("The cluster continues without a witness")
