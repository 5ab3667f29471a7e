"""How a live migration, a quick migration and a move work, for the dialog that offers all three."""

from collections.abc import Sequence

from django.utils.translation import gettext as _

from clusters.domain.keys import Key
from clusters.domain.state import State
from clusters.domain.values.impact import Down
from clusters.presenters.actions.move_kinds import KindOfMove
from clusters.presenters.words import values
from clusters.presenters.words.questions import choice_label
from vms.domain.items import VirtualMachine
from vms.domain.offline import LOCKED_GUEST

ABOUT_ONE_GUEST = frozenset({
    "offline-action-turns-off", "loses-data-like-power-cut", "loses-unsaved-work", "waits-for-processes",
    LOCKED_GUEST.code,
})  # fmt: skip


def _live_migration(state: State, keys: Sequence[Key]) -> str:
    return _("Copies the memory while they run.") if len(keys) > 1 else _("Copies the memory while the machine runs.")


def _quick_migration(state: State, keys: Sequence[Key]) -> str:
    return _("Saves the memory to storage.")


def _move(state: State, keys: Sequence[Key]) -> str:
    if len(keys) > 1:
        return _("Uses the offline action of each.")
    machine = state.find(VirtualMachine, keys[0].id)
    if machine is None or not machine.is_offline_action_known:
        return _("The offline action has not been read.")
    return _("Uses the offline action: %(action)s.") % {"action": _offline_action(state, keys[0].id)}


def _offline_action(state: State, role: str) -> str:
    machine = state.find(VirtualMachine, role)
    if machine is None or not machine.is_offline_action_known:
        return str(values.NOT_READ)
    return choice_label("action", str(machine.offline_action.value))


OF_MACHINES = {
    "live-migrate": KindOfMove(
        _live_migration,
        said=frozenset({"offline-action-not-run", "connections-stay-open"}),
        said_by_table=frozenset({"keeps-running"}),
    ),
    "quick-migrate": KindOfMove(_quick_migration, said=frozenset({"offline-action-not-run", "saved-and-restored"})),
    "move-machine": KindOfMove(
        _move,
        said=frozenset({"offline-action-runs"}),
        said_by_risk=frozenset({"loses-data-like-power-cut"}),
        said_by_table=ABOUT_ONE_GUEST,
        setting=_offline_action,
        notes={Down.SHUT_DOWN: LOCKED_GUEST},
    ),
}
