"""What the dialog of an action gives to its confirmation."""

from collections.abc import Callable, Iterator, Sequence
from dataclasses import dataclass
from urllib.parse import urlencode

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clusters.domain.actions import registry
from clusters.domain.actions.definition import Action, Risk
from clusters.domain.actions.permits import Rights
from clusters.domain.actions.registry import OfferedAction
from clusters.domain.commands import InjectFault, StartRole, target_in
from clusters.domain.items import Role
from clusters.domain.keys import Key
from clusters.domain.messages import Message, say, to_parameter
from clusters.domain.requests.dialog_commands import Announcement
from clusters.domain.state import State
from clusters.domain.text.name_lists import listed
from clusters.domain.values.impact import Impact
from clusters.domain.values.registries import Registry
from clusters.domain.verdicts.of_commands import verdict_on
from clusters.domain.verdicts.verdict import Limit, Reason
from clusters.presenters.actions.gentlest_moves import MOVES
from clusters.presenters.actions.links import action_url
from clusters.presenters.actions.move_kinds import kind_of
from clusters.presenters.confirmation.block import Confirmation
from clusters.presenters.confirmation.remarks import DISK_USERS
from clusters.presenters.confirmation.role_groups import LOSE_DATA
from clusters.presenters.confirmation.sources import Effect, Place, SettingChange, Sources
from clusters.presenters.forecasts.forecast import Foresight
from clusters.presenters.words.tones import Tone

OBSTACLES = ("will-wait-for-backup", "drain-may-miss-backups", "disk-has-further-files", *DISK_USERS)
MAX_SHUT_DOWN_FIRST = 50
"""The URL of their dialog has the id of each machine."""
TONES: dict[Risk, Tone] = {Risk.DESTROYS: "crit", Risk.INTERRUPTS: "warn"}
APPLIED_SETTINGS: Registry[str, Callable[[State, Key], Sequence[SettingChange]]] = Registry()
"""By action: the pending settings that it applies. `vms` adds those of a restart."""


@dataclass(frozen=True, slots=True)
class Offer:
    label: str
    href: str


def has_move_table(action: Action, keys: Sequence[Key]) -> bool:
    return action.sends.moves_role and (len(keys) > 1 or not action.questions)


def dialog_sources(
    entry: OfferedAction,
    state: State,
    keys: Sequence[Key],
    raised: Announcement,
    *,
    place: Place,
    held: Impact,
    foresight: Foresight,
) -> Sources:
    """`held` is the impact in the form. A dialog with the kinds of move has its effects beside its button."""
    action = entry.action
    commands = foresight.assessed.commands if foresight.assessed else ()
    find_settings = APPLIED_SETTINGS.get(action.name) if len(keys) == 1 and entry.accepts else None
    unsafe = _against_starts(entry, state)
    limits = {reason.limit for reason in unsafe}
    if raised.data_losses:
        limits.add(Limit.STORAGE)
    return Sources(
        state=state,
        place=place,
        impact=held,
        causes=raised.causes,
        selected=keys,
        refusals=dict(entry.refuses),
        targets={command.subject.id: target_in(command) for command in commands if action.sends.moves_role},
        effects=tuple(_effects(entry, state, raised, place, unsafe)) if entry.accepts and not kind_of(action) else (),
        foresight=foresight,
        settings=find_settings(state, keys[0]) if find_settings else (),
        is_simulated_fault=action.command is InjectFault,
        is_in_move=bool(kind_of(action)) or has_move_table(action, keys),
        command=action.command if entry.accepts else None,
        limits=sorted(limits),
    )


def usual_tone(risk: Risk, raised: Announcement) -> Tone:
    """The usual effects carry the risk of the action only if nothing else does."""
    if raised.effects or (raised.impact.interruptions() and risk < Risk.DESTROYS):
        return ""
    return TONES.get(risk, "")


def _effects(
    entry: OfferedAction, state: State, raised: Announcement, place: Place, unsafe: Sequence[Reason]
) -> Iterator[Effect]:
    action, keys = entry.action, entry.accepts
    risk = max(action.risk, raised.risk)
    usual = registry.consequences(action, state, keys)
    warnings = (
        *_start_warnings(unsafe, state, (*raised.effects, *usual)),
        *action.joint_effects(state, keys),
        *(effect for effect in usual if effect.code in OBSTACLES),
        *registry.failure_effects(action, state, keys),
    )
    yield from (Effect(effect, TONES.get(risk, "warn")) for effect in raised.effects)
    yield from (Effect(effect, "warn") for effect in warnings)
    tone = TONES.get(risk, "") if has_move_table(action, keys) else usual_tone(risk, raised)
    if place is Place.DRAIN:  # its answer always has the verdict
        tone = ""
    yield from (Effect(effect, tone, is_usual=True) for effect in usual if effect not in warnings)
    if action.name == "pause-drain":
        yield Effect(say("drain-leaves-the-rest"))


def _against_starts(entry: OfferedAction, state: State) -> Sequence[Reason]:
    """A start has no forecast, and Pacemaker carries it out even if no node has room."""
    if entry.action.command is not StartRole:
        return ()
    return verdict_on(state, [StartRole(key.id) for key in entry.accepts]).reasons


def _start_warnings(unsafe: Sequence[Reason], state: State, said: Sequence[Message]) -> Iterator[Message]:
    for reason in unsafe:
        if reason.message not in said:
            roles = listed([role for identity in reason.roles if (role := state.find(Role, identity))])
            yield say("about-objects", names=roles, why=to_parameter([reason.cause])) if roles else reason.cause


def shut_down_first(slug: str, state: State, rights: Rights, block: Confirmation) -> Offer | None:
    """Return the dialog that shuts down the machines which can lose data with their cluster, if their guests can."""
    action = registry.ACTIONS.get("shut-down")  # `vms` adds it
    if action is None or block.whole is None:
        return None
    keys = [Key("role", role.id) for role in block.whole.table.roles(*LOSE_DATA)]
    accepts = registry.check_action(action, state, keys, rights).accepts
    if not 0 < len(accepts) <= MAX_SHUT_DOWN_FIRST:
        return None
    if len(keys) == 1:
        label = _("Shut it down first…")
    else:
        label = ngettext("Shut down %(count)s machine first…", "Shut down %(count)s machines first…", len(accepts))
    return Offer(label % {"count": len(accepts)}, action_url(action, slug, accepts))


def live_migration_first(slug: str, state: State, rights: Rights, paused: Sequence[str], target: str) -> Offer | None:
    """Return the dialog for those of the roles that a drain would pause although they can be live migrated."""
    live = next((registry.ACTIONS[name] for name in MOVES if registry.ACTIONS[name].uses_migration_slot), None)
    keys = [Key("role", role) for role in paused]
    accepts = registry.check_action(live, state, keys, rights).accepts if live and keys else ()
    if live is None or not accepts:
        return None
    label = ngettext("Live migrate %(count)s machine first…", "Live migrate %(count)s machines first…", len(accepts))
    href = action_url(live, slug, accepts)
    return Offer(label % {"count": len(accepts)}, f"{href}&{urlencode({'target': target})}" if target else href)
