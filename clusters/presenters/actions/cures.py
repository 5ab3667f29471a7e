"""What helps a role that does not run, or that could not leave its node: the actions that are possible now."""

from collections.abc import Iterable, Iterator, Mapping
from dataclasses import dataclass

from django.utils.functional import Promise
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as lazy

from clusters.domain.actions import registry
from clusters.domain.actions.definition import Tier
from clusters.domain.editing.dependencies import main_resources
from clusters.domain.incidents.paused_machines import is_paused_by_storage
from clusters.domain.items import Role, key_of
from clusters.domain.keys import Key
from clusters.domain.placement.data_losses import DataLoss
from clusters.domain.placement.role_needs import accepting_ids
from clusters.domain.state import State
from clusters.domain.states import ResourceState, RoleState
from clusters.domain.values.registries import Registry
from clusters.domain.values.role_statuses import WARNING, RoleStatus
from clusters.presenters.actions.links import action_title, action_url, properties_url
from clusters.presenters.words import values
from clusters.presenters.words.actions import action_label


@dataclass(frozen=True, slots=True)
class CureText:
    """What an action does here, and what it costs the users. `label` and `icon` replace those of the action.

    An action that is `immediate` starts without a dialog where its text is shown.
    """

    text: Promise
    label: Promise | None = None
    icon: str = ""
    cost: Promise | str = ""
    immediate: bool = False


@dataclass(frozen=True, slots=True)
class Cure:
    """An action with the URL of its dialog, which also accepts its request. `title` also names the object."""

    label: str
    title: str
    text: str
    cost: str
    icon: str
    href: str
    immediate: bool


Cures = Mapping[str, CureText]

CLEAN_UP = CureText(lazy("Makes the cluster forget the failures, so that it can start or move the role again."))
COUNTED_FAILURES = frozenset({"failed-times", "failed-until-cleanup"})

KEEP_DATA = CureText(lazy("Corrects the definition, so that the virtual machine keeps its data."))
TO_START: Cures = {
    "start-role": CureText(lazy("Starts the role on the best available node.")),
    "clean-up": CLEAN_UP,
}
"""For a role that does not run, the best first."""

TO_LEAVE: Registry[str, CureText] = Registry(
    {
        "clean-up": CLEAN_UP,
        "manage": CureText(lazy("Lets the cluster start, stop and move the role again.")),
        "move-role-best": CureText(
            lazy("Stops the role, and starts it on another node."),
            cost=lazy("The role is unavailable until it has started."),
        ),
    }
)
"""For a role that could not leave its node, the best first. `vms` adds those of virtual machines."""


def other_owners(state: State, slug: str, role: Role) -> Iterator[Cure]:
    """Yield the change of the possible owners, if no other node that accepts roles is among them."""
    action = registry.ACTIONS["set-possible-owners"]
    others = accepting_ids(state) - {role.owner}
    limited = (one for one in state.resources_of(role.id) if one.possible_owners is not None)
    keys = [key_of(one) for one in limited if others and others.isdisjoint(one.possible_owners or ())]
    if keys and registry.check_action(action, state, keys, Tier.OPERATOR).accepts:
        is_in_form = tuple(keys) == main_resources(state, [key_of(role)])
        form = f"{properties_url(slug, [key_of(role)])}&setting=possible_owners"
        yield Cure(
            label=action_label(action.name),
            title=action_title(action, role.name),
            text=gettext("Allows further nodes. Then drain the node again."),
            cost="",
            icon=action.icon,
            href=form if is_in_form else action_url(action, slug, keys),
            immediate=False,
        )


def possible_cures(state: State, slug: str, role: str, cures: Cures) -> Iterator[Cure]:
    """Yield those of these actions that are possible for the role now."""
    key = Key("role", role)
    item = state.find(Role, role)
    for name, words in cures.items():
        action = registry.ACTIONS[name]
        if item is None or not action.applies(state, key):
            continue
        if name == "clean-up" and not _has_failures(item, state):
            continue
        if registry.check_action(action, state, [key], Tier.OPERATOR).accepts:
            yield Cure(
                label=str(words.label or action_label(name)),
                title=action_title(action, item.name),
                text=str(words.text),
                cost=str(words.cost) % {"memory": values.exact_size(item.memory_mb)},
                icon=words.icon or action.icon,
                href=action_url(action, slug, [key]),
                immediate=words.immediate,
            )


def _has_failures(role: Role, state: State) -> bool:
    """Return whether the role is in trouble, and the cluster remembers a failure that a clean-up would remove."""
    if role.severity < WARNING or is_paused_by_storage(role):
        return False
    if role.state is RoleState.FAILED or role.status in (RoleStatus.FAILED, RoleStatus.MOVE_BLOCKED):
        return True
    if any(message.code in COUNTED_FAILURES for message in role.failing):
        return True
    return any(one.state is ResourceState.FAILED or one.restarts for one in state.resources_of(role.id))


def cures_for_data(state: State, slug: str, losses: Iterable[DataLoss]) -> Iterator[Cure]:
    """Yield the actions that prevent these losses."""
    for loss in losses:
        if loss.action:
            yield from possible_cures(state, slug, loss.role, {loss.action: KEEP_DATA})
