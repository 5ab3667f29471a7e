"""The actions that the pages offer in a state: those of menus, and the next steps of incidents."""

from dataclasses import dataclass
from urllib.parse import urlsplit

from clusters.domain.actions import admission, registry
from clusters.domain.actions.definition import Action, ActionContext, Tier
from clusters.domain.commands import CLUSTER, Command
from clusters.domain.items import Disk, Node, Resource, Role, key_of
from clusters.domain.keys import Key
from clusters.domain.states import INTERNAL_ROLES, DrainState, RoleState
from clusters.presenters.actions.cures import TO_LEAVE, TO_START, possible_cures
from vms.domain.items import UnclusteredMachine, VirtualMachine

WEIGHTS = {
    "restart-node": 8, "stop-node": 6, "pause-drain": 6, "delete-machine": 6, "move-storage": 6, "start-node": 10,
    "start-cluster": 10, "start-role": 8, "resume": 6, "bring-disk-online": 20, "maintenance-off": 20, "share-disk": 20,
    "add-machine": 3, "shut-down-node": 3, "take-disk-offline": 2, "stop-cluster": 0.3, "evict": 0.3,
    "unshare-disk": 0.1, "remove-disk": 0.1,
}  # fmt: skip
"""Other actions have the weight 1. Those that end an outage are frequent, so that the cluster is mostly running."""


@dataclass(frozen=True)
class Offer:
    action: Action
    key: Key
    command: Command


def from_menus(state, random):
    """Return an action of any menu, or None. Those with a question that `_answers` cannot answer are left out."""
    roles = [role for role in state.all(Role) if role.type not in INTERNAL_ROLES]
    resources = [resource for role in roles for resource in state.resources_of(role.id)]
    items = sorted((*state.all(Node), *roles, *state.all(Disk), *resources), key=lambda item: (item.kind, item.name))
    keys = {}
    for key in (CLUSTER, *map(key_of, items)):
        for entry in registry.menu(state, [key], Tier.OPERATOR):
            keys.setdefault(entry.action.name, []).extend(entry.accepts)
    names = sorted(name for name in keys if keys[name])
    for name in random.choices(names, [WEIGHTS.get(name, 1) for name in names], k=20) if names else ():
        if offer := _offer(state, registry.ACTIONS[name], random.choice(keys[name]), random):
            return offer
    return None


def from_incidents(state, random):
    """Return a next step for a role that has failed, or that a drain could not move; or None."""
    stuck = {node.id for node in state.all(Node) if node.drain is DrainState.FAILED}
    steps = []
    for role in sorted(state.all(Role), key=lambda role: role.name):
        cures = TO_START if role.state is RoleState.FAILED else TO_LEAVE if role.owner in stuck else {}
        for cure in possible_cures(state, "lab", role.id, cures) if role.type not in INTERNAL_ROLES else ():
            name = next(part for part in urlsplit(cure.href).path.split("/") if part in cures)
            steps.append((registry.ACTIONS[name], key_of(role)))
    return _offer(state, *random.choice(steps), random) if steps else None


def is_admitted(state, command):
    return not admission.refusal(command, ActionContext(state))


def _offer(state, action, key, random):
    answers = _answers(state, key, random)
    if action.questions and not any(question.name in answers for question in action.questions):
        return None
    try:
        command = registry.command(action, key, answers)
    except ValueError:
        return None
    return Offer(action, key, command) if is_admitted(state, command) else None


def _answers(state, key, random):
    def one(items, field="id"):
        return getattr(random.choice(sorted(items, key=lambda item: item.name)), field) if items else ""

    machine = state.find(VirtualMachine, key.id) if key.kind != Resource.kind else None
    return {
        "target": one(state.all(Node)), "volume": one([disk for disk in state.all(Disk) if disk.path]),
        "config": one(state.all(UnclusteredMachine), "config"), "machine": f"new{random.randrange(4)}",
        "size_mb": "1024", "label": f"point{random.randrange(1000)}", "memory": "on",
        "checkpoint": one(machine.checkpoints if machine else ()), "with_later": "off",
    }  # fmt: skip
