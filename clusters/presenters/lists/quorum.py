"""Texts about the quorum: how many more nodes can fail, and the state of the witness."""

from dataclasses import dataclass, replace

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clusters.domain.items import ClusterInfo, Witness
from clusters.domain.state import State
from clusters.domain.states import WitnessState
from clusters.domain.values.role_statuses import CRITICAL, NORMAL, UNKNOWN, WARNING
from clusters.incidents.margins import margin_now
from clusters.presenters.lists.margins import MarginWords, margin_words
from clusters.presenters.words import values


@dataclass(frozen=True, slots=True)
class QuorumWords:
    """Texts about the quorum. `severity` is NORMAL, WARNING, UNKNOWN or CRITICAL."""

    sentence: str
    severity: int
    witness: str
    witness_severity: int
    votes: str
    margin: MarginWords | None = None  # of a cluster that runs normally


def quorum_words(
    info: ClusterInfo | None, witness: Witness | None, old: bool = False, without_quorum: bool = False
) -> QuorumWords:
    """Return the texts about the quorum.

    `old` means that the cluster does not respond, and `without_quorum` that only nodes without quorum respond.
    """
    never_responded = info is None and witness is None
    if without_quorum and info and info.has_quorum is False:
        text = _("Quorum lost: %(present)s of %(votes)s votes") % {"present": info.votes_present, "votes": info.votes}
        return replace(quorum_words(info, witness, old), sentence=text, severity=CRITICAL)
    if old:
        info = None
        witness = replace(witness, state=WitnessState.UNKNOWN) if witness else None
    sentence, severity = _sentence(info)
    witness_text, witness_severity = ("", NORMAL) if never_responded else _witness(witness)
    votes = ""
    if info and info.votes:
        text = ngettext("%(votes)s vote, %(needed)s needed", "%(votes)s votes, %(needed)s needed", info.votes)
        votes = text % {"votes": info.votes, "needed": info.votes_needed}
    return QuorumWords(sentence, severity, witness_text, witness_severity, votes)


def with_margin(words: QuorumWords, cluster_id: int | None, state: State) -> QuorumWords:
    """Return the texts with what the cluster can lose by all limits, unless the votes are the problem."""
    if words.severity:
        return words
    found = margin_words(margin_now(cluster_id, state), state)
    return replace(words, sentence=found.sentence, severity=found.severity, margin=found)


def _sentence(info: ClusterInfo | None) -> tuple[str, int]:
    if info is None or info.has_quorum is None:
        return _("Quorum unknown"), UNKNOWN
    if not info.has_quorum:
        return _("No quorum: the cluster has stopped"), CRITICAL
    if info.is_frozen:
        return _("No quorum: stopped roles do not start"), CRITICAL
    if info.forced:
        return _("Forced quorum: only this part of the cluster is running"), WARNING
    if info.survives <= 0:
        return _("The next node failure stops the cluster"), WARNING
    text = ngettext(
        "The quorum survives %(count)s more failure", "The quorum survives %(count)s more failures", info.survives
    )
    return text % {"count": info.survives}, NORMAL


def _witness(witness: Witness | None) -> tuple[str, int]:
    if witness is None or witness.type == "none":
        return _("No witness"), NORMAL
    kind = values.word(values.WITNESSES, witness.type)
    if witness.state == "online":
        return _("Witness OK"), NORMAL
    if witness.state == "unknown":
        return _("%(witness)s unknown") % {"witness": kind}, UNKNOWN
    if witness.state == "failed":
        return _("%(witness)s failed") % {"witness": kind}, WARNING
    return _("%(witness)s offline") % {"witness": kind}, WARNING
