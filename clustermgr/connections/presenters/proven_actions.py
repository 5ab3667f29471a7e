"""Says in menus which actions have passed or failed the action test of a cluster."""

from collections.abc import Sequence
from datetime import date
from zoneinfo import ZoneInfo

from django.utils.translation import gettext as _

from clustermgr.connections.domain.action_test import StepKind
from clustermgr.connections.domain.step_commands import COMMANDS
from clustermgr.connections.domain.step_results import command_proofs
from clustermgr.connections.services import action_tests
from clusters.domain.commands import CLUSTER
from clusters.domain.keys import Key
from clusters.domain.observing.identities import has_trait
from clusters.domain.state import State
from clusters.domain.values.traits import Trait
from clusters.models import Cluster
from clusters.presenters.actions.menu import CommandNote
from vms.domain.commands import CreateMachine, SetMachine, SetOfflineAction
from vms.domain.items import VirtualMachine

PROVES: dict[StepKind, type] = {
    **COMMANDS,
    StepKind.CREATE: CreateMachine,
    StepKind.SET_OFFLINE_ACTION: SetOfflineAction,
    StepKind.CHANGE: SetMachine,
}


def proof_notes(cluster: Cluster, state: State, keys: Sequence[Key]) -> dict[type, CommandNote]:
    """Return the latest clear result of each command. The test proves nothing for other roles than machines."""
    is_tested = (key == CLUSTER or state.find(VirtualMachine, key.id) for key in keys)
    if not keys or not has_trait(state, Trait.WINDOWS) or not all(is_tested):
        return {}
    return {
        PROVES[kind]: _note(kind, has_passed, row.requested_at.astimezone(ZoneInfo(cluster.time_zone)).date())
        for row in reversed(action_tests.recent(cluster))
        for kind, has_passed in command_proofs(action_tests.RUNS.read(row).results).items()
        if kind in PROVES
    }


def _note(kind: StepKind, has_passed: bool, day: date) -> CommandNote:
    return CommandNote(_("Test passed") if has_passed else _("Test failed"), _text(kind, has_passed) % {"date": day})


def _text(kind: StepKind, has_passed: bool) -> str:
    if not has_passed:
        return _("Failed the action test on %(date)s")
    if kind is StepKind.CHANGE:
        return _("Passed the action test on %(date)s, for memory and disk size")
    if kind is StepKind.MOVE:
        return _("Passed the action test on %(date)s, without a guest shutdown")
    return _("Passed the action test on %(date)s")
