"""What the documentation promises, written without the product's policy: plain tables and a list of permissions."""

from dataclasses import dataclass, field

USE = {"open-screen", "start-role", "shut-down", "restart-machine"}
OPERATE_MACHINES = USE | set(
    "save shut-down-forced stop-machine pause-machine resume-machine cancel-migration live-migrate live-migrate-best "
    "quick-migrate quick-migrate-best move-machine move-machine-best configure-machine set-offline-action set-machine "
    "set-monitoring refresh-configuration repair-machine reset-monitored create-checkpoint "
    "apply-checkpoint rename-checkpoint move-storage set-priority set-preferred-owners set-failover "
    "set-anti-affinity set-apart-always set-failures manage unmanage clean-up".split()
)
ON_MACHINES = OPERATE_MACHINES | set(
    "turn-off reset-machine delete-saved-state delete-machine bring-online take-offline set-possible-owners "
    "set-policies set-resource-failures acknowledge remove-machine delete-checkpoint".split()
)
ON_NODES = ON_MACHINES | set(
    "stop-role move-role move-role-best pause pause-drain resume resume-fail-back start-node stop-node shut-down-node "
    "restart-node node-maintenance-on node-maintenance-off".split()
)
POSSIBLE = {"tag": ON_MACHINES, "machine": ON_MACHINES, "node": ON_NODES, "cluster": ON_NODES}


@dataclass(frozen=True)
class Given:
    """A limited permission. `cluster` is "ams", "utr" or "all"."""

    limit: str
    value: str
    action_set: str
    actions: tuple[str, ...] = ()
    cluster: str = "ams"
    is_expired: bool = False
    by_group: bool = False


@dataclass
class World:
    """The cluster `ams`: the node of each role, the tags of each machine, and the role of each resource."""

    owners: dict[str, str]
    tags: dict[str, tuple[str, ...]]
    roles_of_resources: dict[str, str] = field(default_factory=dict)


@dataclass(frozen=True)
class Person:
    """`role` is "stranger", "reader", "operator" or "superuser"."""

    role: str
    given: tuple[Given, ...] = ()

    @property
    def valid(self):
        return [given for given in self.given if given.cluster != "utr" and not given.is_expired]

    @property
    def reads(self):
        return self.role != "stranger" or bool(self.valid)

    @property
    def operates(self):
        everything = any((given.limit, given.action_set) == ("cluster", "operate") for given in self.valid)
        return self.role in ("operator", "superuser") or everything

    def may(self, world, action, kind, identity):
        parts = ("shut-down", "start-role") if action == "restart-machine" else ()
        return self.operates or all(self._has(world, name, kind, identity) for name in (action, *parts))

    def _has(self, world, action, kind, identity):
        return any(_permits(given, world, action, kind, identity) for given in self.valid)


def _permits(given, world, action, kind, identity):
    role = {"role": identity, "vm": identity, "resource": world.roles_of_resources.get(identity)}.get(kind)
    chosen = {*given.actions, *(f"{name}-best" for name in given.actions)}
    actions = {"use": USE, "operate-machines": OPERATE_MACHINES, "operate": ON_NODES, "chosen": chosen}
    if action not in actions[given.action_set] or action not in POSSIBLE[given.limit]:
        return False
    if given.action_set in ("use", "operate-machines") and role not in world.tags:
        return False
    if given.limit == "cluster":
        return True
    if role is None or role == "core":
        return (given.limit, kind, identity) == ("node", "node", given.value)
    if given.limit == "tag":
        return given.value.lower() in [tag.lower() for tag in world.tags.get(role, ())]
    return given.value == (world.owners[role] if given.limit == "node" else role)
