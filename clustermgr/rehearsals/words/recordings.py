"""The sentences about recorded rehearsals."""

from django.utils.functional import Promise
from django.utils.translation import gettext as _
from django.utils.translation import ngettext
from django.utils.translation import ngettext_lazy as counted

from clustermgr.rehearsals.domain.recordings.effects import Effect
from clustermgr.rehearsals.domain.recordings.evaluation import Tally, Written
from clustermgr.rehearsals.domain.recordings.repetition import Change, Difference
from clusters.domain.forecast import RoleEffect

COUNTED_CHANGES: dict[Change, Promise] = {
    Change.NO_RESTART: counted(
        "%(count)s role would no longer continue on another node.",
        "%(count)s roles would no longer continue on another node.",
        "count",
    ),
    Change.NOW_STOPS: counted("%(count)s more role would stop.", "%(count)s more roles would stop.", "count"),
    Change.NO_START: counted(
        "%(count)s role would no longer start.", "%(count)s roles would no longer start.", "count"
    ),
    Change.NOW_FAILS: counted("%(count)s operation would now fail.", "%(count)s operations would now fail.", "count"),
    Change.MISSING: counted(
        "%(count)s object no longer exists. Its operations were skipped.",
        "%(count)s objects no longer exist. Their operations were skipped.",
        "count",
    ),
    Change.NOW_RUNS: counted(
        "%(count)s role would now be running afterwards.", "%(count)s roles would now be running afterwards.", "count"
    ),
    Change.NOW_SUCCEEDS: counted(
        "%(count)s operation would no longer fail.", "%(count)s operations would no longer fail.", "count"
    ),
    Change.OTHER_NODE: counted(
        "%(count)s role would run on a different node.", "%(count)s roles would run on different nodes.", "count"
    ),
    Change.NOW_MOVES: counted("%(count)s more role would move.", "%(count)s more roles would move.", "count"),
    Change.NO_MOVE: counted(
        "%(count)s role would no longer be affected.", "%(count)s roles would no longer be affected.", "count"
    ),
}


def difference_text(difference: Difference) -> str:
    """Return how a step ends differently."""
    if difference.change is Change.LOSES_QUORUM:
        return _("The cluster would now lose quorum.")
    if difference.change is Change.KEEPS_QUORUM:
        return _("The cluster would now keep quorum.")
    return str(COUNTED_CHANGES[difference.change] % {"count": difference.count})


def tally_lines(tally: Tally) -> tuple[str, ...]:
    """Return the effects of a step, worst first."""
    counts = (
        (tally.stops, ngettext("%(count)s role stops", "%(count)s roles stop", tally.stops)),
        (tally.moves, ngettext("%(count)s role moves", "%(count)s roles move", tally.moves)),
        (tally.starts, ngettext("%(count)s role starts", "%(count)s roles start", tally.starts)),
    )
    lines = [_("The cluster loses quorum")] if tally.loses_quorum else []
    lines += [text % {"count": count} for count, text in counts if count]
    return tuple(lines) or (_("No role stops, moves or starts"),)


def effect_text(effect: Effect | None) -> str:
    """Return what one role does."""
    if effect is None:
        return _("no change")
    if effect.kind is RoleEffect.STOPS:
        return _("stops")
    text = _("moves to %(node)s") if effect.kind is RoleEffect.MOVES else _("starts on %(node)s")
    return text % {"node": effect.node}


def written_lines(written: Written) -> tuple[str, ...]:
    """Return what the scenario lacks of a step."""
    left_out = ngettext(
        "Scenarios cannot express %(count)s operation of this step. The file has a comment in its place.",
        "Scenarios cannot express %(count)s operations of this step. The file has comments in their place.",
        written.left_out,
    )
    other = ngettext(
        "%(count)s result is different in the scenario, so the file does not expect it.",
        "%(count)s results are different in the scenario, so the file does not expect them.",
        written.other_results,
    )
    counts = ((written.left_out, left_out), (written.other_results, other))
    return tuple(text % {"count": count} for count, text in counts if count)
