"""What clients notice of a live migration, a quick migration and a move, for the dialog that offers all three."""

from collections.abc import Sequence

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy

from clusters.domain.keys import Key
from clusters.domain.state import State
from clusters.presenters.actions.move_kinds import Interruption, KindOfMove
from clusters.presenters.words.questions import choice_label
from vms.domain.items import OfflineAction, Power, VirtualMachine

SHORT, LONG = 16, 56
BY_OFFLINE_ACTION = {
    OfflineAction.SAVE: (lazy("Paused for a moment"), SHORT),
    OfflineAction.SHUT_DOWN: (lazy("Shutdown, then a new start"), LONG),
    OfflineAction.SHUT_DOWN_FORCED: (lazy("Forced shutdown, then a new start"), LONG),
    OfflineAction.TURN_OFF: (lazy("Power cut, then a new start"), LONG),
}
"""The gentlest is first."""
HARMFUL = (OfflineAction.SHUT_DOWN_FORCED, OfflineAction.TURN_OFF)


def _live_migration(state: State, keys: Sequence[Key]) -> Interruption:
    return Interruption(_("No interruption"), _("Copies the memory while the machine runs."), 0)


def _quick_migration(state: State, keys: Sequence[Key]) -> Interruption:
    headline, gap = BY_OFFLINE_ACTION[OfflineAction.SAVE]
    return Interruption(str(headline), _("Saves the memory to storage, and continues on the other node."), gap)


def _move(state: State, keys: Sequence[Key]) -> Interruption:
    """For several machines, the headline is that of the harshest offline action."""
    machines = [state.find(VirtualMachine, key.id) for key in keys]
    if None in machines:
        return Interruption(_("Interruption unknown"), _("The offline action has not been read."), LONG, True)
    used = {one.offline_action for one in machines if one and one.power not in (Power.OFF, Power.SAVED)}
    if not used:
        return Interruption(_("No interruption"), _("A machine that does not run only gets another node."), 0)
    actions = [action for action in BY_OFFLINE_ACTION if action in used]
    headline, gap = BY_OFFLINE_ACTION[actions[-1]]
    names = ", ".join(choice_label("action", str(action.value)) for action in actions)
    text = _("Uses the offline action: %(action)s.") % {"action": names}
    return Interruption(str(headline), text, gap, actions[-1] in HARMFUL)


OF_MACHINES = {
    "live-migrate": KindOfMove(_live_migration, frozenset({"offline-action-not-run", "connections-stay-open"})),
    "quick-migrate": KindOfMove(_quick_migration, frozenset({"offline-action-not-run", "saved-and-restored"})),
    "move-machine": KindOfMove(_move, frozenset({"offline-action-runs"}), frozenset({"loses-data-like-power-cut"})),
}
