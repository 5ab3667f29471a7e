"""The risk and the effects of commands. Operations store only the command, and several actions may share its class."""

from collections import defaultdict
from collections.abc import Callable, Iterable, Iterator, Sequence
from dataclasses import replace
from functools import cached_property

from clusters.domain.actions import registry
from clusters.domain.actions.definition import Action, CommandEffect, Risk
from clusters.domain.actions.origins import action_of
from clusters.domain.commands import CLUSTER, Command, FenceNode, fields_in, target_in, values_in
from clusters.domain.editing.weakening import weakenings
from clusters.domain.impacts import of_nodes
from clusters.domain.impacts.overwrites import Overwrite, overwrites
from clusters.domain.items import Item, key_of
from clusters.domain.keys import Key
from clusters.domain.messages import Message
from clusters.domain.placement import apart
from clusters.domain.placement.data_losses import DataLoss, data_losses
from clusters.domain.state import State
from clusters.domain.values.impact import Impact, RoleInterruption, interruption_entries, of_entries, role_key
from clusters.domain.values.registries import ListRegistry
from clusters.domain.values.traits import Trait

NAMES = "names"
"""The parameter with the roles that an effect is about."""

WAYS_OF_STOPPING: ListRegistry[Callable[[Sequence[Command], State], Iterable[Item]]] = ListRegistry()
"""Functions that return the items whose way of stopping these commands change. `vms` adds the offline action."""

KEEP_THE_RUN = frozenset({"pause-vm", "reset-vm", "create-checkpoint"})
"""The names of the commands that interrupt a machine, while its process in the hypervisor continues."""


class Assessment:
    """The commands of one request in one state. Their actions and effects are determined once, when first needed."""

    def __init__(self, commands: Iterable[Command], state: State) -> None:
        self.commands = tuple(commands)
        self.state = state

    @cached_property
    def actions(self) -> tuple[Action | None, ...]:
        """The action of each command."""
        return tuple(action_of(command, self.state) for command in self.commands)

    @cached_property
    def side_effects(self) -> tuple[CommandEffect, ...]:
        """What the commands do because of their content and the state."""
        return tuple(effect for _command, effect in self._effects_by_command)

    @cached_property
    def impact(self) -> Impact:
        """All that a person confirms with the request."""
        return of_entries((*self.impact_on_objects.entries(), *map(weakening_entry, self.weakenings)))

    @property
    def impact_on_objects(self) -> Impact:
        """The same without the weakenings of the cluster, which take long to find."""
        values = ((key, one.setting, one.present) for key, one in self.overwritten if one.present is not None)
        return of_entries((*self.harms.entries(), *values))

    @cached_property
    def harms(self) -> Impact:
        """The interruptions and the immediate side effects."""
        entries = list(interruption_entries(self.interruptions))
        for key, effect in self.effects_by_object:
            entries += [(key, name, int(effect.risk)) for name in effect.entry_names]
        return of_entries(entries)

    @cached_property
    def interruptions(self) -> list[RoleInterruption]:
        """With their causes. A role can have several."""
        found = list(self._interruptions())
        if len(self.commands) > 1:
            found += self._joint_interruptions()
        return found

    @property
    def effects_by_object(self) -> Iterator[tuple[str, CommandEffect]]:
        """The immediate side effects, each with the key of the object that it happens to."""
        for command, effect in self._effects_by_command:
            if not (effect.is_later or effect.is_answer):
                yield role_key(effect.role) if effect.role else str(command.subject), effect

    @property
    def overwritten(self) -> Iterator[tuple[str, Overwrite]]:
        """The settings that the commands change, each with the key of its object."""
        for command in self.commands:
            for overwrite in overwrites(command, self.state):
                yield str(command.subject), overwrite

    @cached_property
    def declared_risk(self) -> Risk:
        """The highest risk of their actions."""
        risks = map(_declared_risk, self.commands, self.actions, strict=False)
        return max(risks, default=Risk.HARMLESS)

    @property
    def risk(self) -> Risk:
        """The declared risk, or that of a side effect if it is higher. Dialogs, rights and approval decide by it."""
        return self._risk_with(self.side_effects)

    @property
    def immediate_risk(self) -> Risk:
        """The risk without what a stored setting makes other actions do later."""
        return self._risk_with(self._immediate())

    @property
    def effects(self) -> tuple[Message, ...]:
        """The effects of their content first, then those that their dialogs always name."""
        usual = (registry.consequences(action, self.state, keys) for action, keys in self._selections())
        return tuple(dict.fromkeys((*self.content_effects, *(effect for found in usual for effect in found))))

    @property
    def content_effects(self) -> tuple[Message, ...]:
        """The side effects, and what the cluster then survives less."""
        return (*joined_effects(self.side_effects), *self.weakenings)

    @property
    def immediate_effects(self) -> tuple[Message, ...]:
        """The same, without what a stored setting makes other actions do later."""
        return (*joined_effects(self._immediate()), *self.weakenings)

    @property
    def later_effects(self) -> tuple[Message, ...]:
        """Only what the stored settings make other actions do later."""
        return joined_effects(self._later())

    @property
    def destroying_effects(self) -> tuple[Message, ...]:
        """The side effects that cannot be undone."""
        return joined_effects(effect for effect in self.side_effects if effect.risk is Risk.DESTROYS)

    @property
    def meetings(self) -> tuple[Message, ...]:
        """The roles that belong apart, and that moves to a chosen node bring together."""
        moves = (command for command in self.commands if registry.spec_of(command).moves_role)
        return apart.meetings(self.state, {move.subject.id: target_in(move) for move in moves if target_in(move)})

    def effects_beyond(self, risk: int, immediate: int) -> tuple[Message, ...]:
        """Return the effects that exceed earlier values of `risk` and `immediate_risk`.

        Both count, so that a setting that destroys later does not cover an interruption now.
        """
        return joined_effects(
            effect for effect in self.side_effects if effect.risk > (risk if effect.is_later else immediate)
        )

    def refusals_together(self) -> list[Message]:
        """Return why the commands are not possible together, although each of them may be."""
        return [reason for action, keys in self._selections() if (reason := action.together(self.state, keys))]

    @cached_property
    def weakenings(self) -> tuple[Message, ...]:
        return tuple(weakenings(self.commands, self.state))

    @cached_property
    def data_losses(self) -> list[tuple[Command, DataLoss]]:
        """What the roles that each command stops would lack at their next start."""
        if Trait.MACHINE_FILES not in self.state.cluster.traits:
            return []
        return [(command, loss) for command in self.commands for loss in _data_losses(command, self.state)]

    @cached_property
    def _effects_by_command(self) -> list[tuple[Command, CommandEffect]]:
        effects = [(command, effect) for command in self.commands for effect in _side_effects(command, self.state)]
        for command, loss in self.data_losses:
            # The loss must be confirmed, but needs no further right: whoever may stop the role still may.
            risk = min(_declared_risk(command, action_of(command, self.state)), Risk.INTERRUPTS)
            effects.append((command, CommandEffect(max(risk, Risk.REVERSIBLE), loss.message, role=loss.role)))
        return effects

    def _interruptions(self) -> Iterator[RoleInterruption]:
        for command in self.commands:
            if find := registry.spec_of(command).interrupts:
                yield from find(command, self.state)
        for effect in self.side_effects:
            if effect.down:
                yield RoleInterruption(role_key(effect.role), effect.down, cause=effect.cause)

    def _joint_interruptions(self) -> Iterator[RoleInterruption]:
        """Yield what no command does alone. Otherwise a request would be refused because of its own first commands."""
        yield from of_nodes.lost_with_nodes(self.commands, self.state)
        if any(effect.down for effect in self.side_effects):
            changed = [(key_of(item), item) for find in WAYS_OF_STOPPING for item in find(self.commands, self.state)]
            yield from Assessment(self.commands, self.state.with_changes(changed))._interruptions()

    def _risk_with(self, effects: Iterable[CommandEffect]) -> Risk:
        return max((self.declared_risk, *(effect.risk for effect in effects)))

    def _immediate(self) -> Iterator[CommandEffect]:
        return (effect for effect in self.side_effects if not effect.is_later)

    def _later(self) -> Iterator[CommandEffect]:
        return (effect for effect in self.side_effects if effect.is_later)

    def _selections(self) -> Iterator[tuple[Action, list[Key]]]:
        keys = defaultdict[str, list[Key]](list)
        for command, action in zip(self.commands, self.actions, strict=True):
            if action and command.subject.kind in action.kinds and command.subject in self.state:
                keys[action.name].append(command.subject)
        return ((registry.ACTIONS[name], selected) for name, selected in keys.items())


def weakening_entry(weakening: Message) -> tuple[str, str, int]:
    """Return its entry in an impact. Roles that a single failure strands are the worse case of a smaller margin."""
    if weakening.code == "weaker-roles-stranded":
        return str(CLUSTER), "weaker-margin", 2
    return str(CLUSTER), weakening.code, 1


def risk_of(command: Command, state: State) -> Risk:
    """Return the risk of a single command."""
    return Assessment([command], state).risk


def highest_risk(command: Command) -> Risk:
    """Return a risk that no command of this class exceeds."""
    spec = registry.spec_of(command)
    return Risk.DESTROYS if spec.own_effects or any(spec.side_effects.values()) else _risk_of_class(command)


def _side_effects(command: Command, state: State) -> Iterator[CommandEffect]:
    """The effect of a setting counts only if the command changes the setting."""
    named = {*fields_in(command), *dict(values_in(command))}
    spec = registry.spec_of(command)
    finders = (find for name, find in spec.side_effects.items() if name in named)
    for find in dict.fromkeys((spec.own_effects, *finders)):
        if find:
            yield from find(command, state)


def _data_losses(command: Command, state: State) -> list[DataLoss]:
    """Finding the roles that a node interrupts takes long, and most clusters have no data to lose."""
    if command.name in KEEP_THE_RUN or (command.subject.kind not in ("role", "resource") and not data_losses(state)):
        return []
    stopped = [effect.role for effect in _side_effects(command, state) if effect.down]
    if find := registry.spec_of(command).interrupts:
        stopped += [interruption.role for interruption in find(command, state)]  # "" stands for all roles
    losses = dict.fromkeys(loss for role in stopped for loss in data_losses(state, role))
    return [loss for loss in losses if loss.in_failure or not isinstance(command, FenceNode)]


def _declared_risk(command: Command, action: Action | None) -> Risk:
    """If the command changes the settings of several actions, the highest risk counts."""
    if action:
        return action.risk
    changed = dict(values_in(command)).keys()
    actions = registry.actions_sending(command.name)
    risks = [sender.risk for sender in actions if changed & {question.name for question in sender.questions}]
    return max(risks, default=_risk_of_class(command))


def _risk_of_class(command: Command) -> Risk:
    """Patching a node has no action."""
    return max((action.risk for action in registry.actions_sending(command.name)), default=Risk.INTERRUPTS)


def joined_effects(effects: Iterable[CommandEffect]) -> tuple[Message, ...]:
    """Return the messages, the worst first. Those that differ only in their roles become one."""
    names = defaultdict[Message, set[str]](set)
    for effect in sorted(effects, key=lambda effect: -effect.risk):
        params = dict(effect.message.params)
        name = params.pop(NAMES, "")
        names[Message(effect.message.code, tuple(params.items()))].add(name)
    return tuple(_with_names(message, ", ".join(sorted(found))) for message, found in names.items())


def _with_names(message: Message, names: str) -> Message:
    return replace(message, params=tuple(sorted((*message.params, (NAMES, names))))) if names else message
