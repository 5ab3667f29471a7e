"""Creates a random cluster and half an hour of commands, faults and repairs from a seed, as lines of a scenario.

A failure can therefore be read, shortened and kept as a scenario.
"""

from collections.abc import Callable
from dataclasses import dataclass, field
from random import Random

MINUTE_MS = 60_000
PROFILES = ("2008R2", "2012R2", "2016", "2019", "2022", "2025")
OFFLINE = ("save", "shut-down", "shut-down-forced", "turn-off")
HOUR_MS = 3_600_000


@dataclass
class RandomScenario:
    """Lines of a scenario: `setup` creates the cluster, `plan` changes it (each line at its time in ms), and `repairs`
    end all faults."""

    seed: int
    setup: list[str] = field(default_factory=list)
    plan: list[tuple[int, str]] = field(default_factory=list)
    nodes: list[str] = field(default_factory=list)
    volumes: list[str] = field(default_factory=list)
    machines: list[str] = field(default_factory=list)
    manual_start: list[str] = field(default_factory=list)  # machines that do not start automatically
    own_disks: list[str] = field(default_factory=list)
    files: list[str] = field(default_factory=list)
    guests: list[str] = field(default_factory=list)
    networks: list[str] = field(default_factory=list)
    witness: str = "none"
    profile: str = "2025"

    @property
    def roles(self) -> list[str]:
        """Return everything that can be started and stopped."""
        return [*self.machines, *self.files]

    @property
    def resources(self) -> list[str]:
        """Return every resource of every role."""
        of_machines = [f"{name}.{part}" for name in self.machines for part in ("vm", "config")]
        return [*of_machines, *(f"{name}.{part}" for name in self.files for part in ("ip", "name", "service"))]

    @property
    def disks(self) -> list[str]:
        """Return shared volumes, the disks of roles, the unused disk and the witness disk."""
        return [*self.volumes, *self.own_disks, "spare", *(["Q"] if self.witness == "disk" else [])]

    @property
    def repairs(self) -> list[str]:
        """Return lines that end all faults and start what should run. Disks come last, because they need quorum."""
        nodes = " ".join(self.nodes)
        volumes = [f"set disk {name} maintenance=off" for name in self.volumes]
        return ["life off", "heal", f"set node {nodes} vote=1", "start-cluster",
                f"start-node {nodes} clear-quarantine", f"resume {nodes} policy", *volumes]  # fmt: skip

    def text(self, until: int = HOUR_MS) -> str:
        """Return the scenario up to a moment."""
        lines, now = [*self.setup, "----", ""], 0
        for at, line in self.plan:
            if at <= until:
                lines += [f"run {at - now}ms", line]
                now = at
        return "\n".join(lines)


def create_scenario(seed: int) -> RandomScenario:
    """Return the scenario of a seed. It is always the same for the same seed."""
    chance = Random(seed)
    scenario = RandomScenario(seed)
    _cluster(scenario, chance)
    _storage(scenario, chance)
    _machines(scenario, chance)
    _services(scenario, chance)
    last = chance.randint(10, 30) * MINUTE_MS
    moments = sorted(chance.randrange(last) for _ in range(chance.randint(10, 60)))
    scenario.plan = [(at, line) for at in moments if (line := _random_line(scenario, chance))]
    return scenario


def _cluster(scenario: RandomScenario, chance: Random) -> None:
    scenario.profile = chance.choice(PROFILES)
    kinds = ("none", "disk", "disk", "share") + (("cloud",) if scenario.profile >= "2016" else ())
    scenario.witness = chance.choice(kinds)
    scenario.nodes = [f"N{number}" for number in range(1, chance.randint(2, 8) + 1)]
    options = [""]
    if scenario.profile > "2012":
        options += ["MoveTypeThreshold=0", "DrainOnShutdown=1", "ClusterEnforcedAntiAffinity=1"]
    extra = chance.choice(options)
    scenario.setup.append(
        f"cluster profile={scenario.profile} nodes={len(scenario.nodes)} witness={scenario.witness} memory=32g"
        f" seed={scenario.seed} jitter={chance.choice((0, 0.25))} {extra}".rstrip()
    )
    scenario.networks = ["lan", "heartbeat"][: chance.randint(1, 2)]
    scenario.setup += [f"network {name} use=cluster-client" for name in scenario.networks]


def _storage(scenario: RandomScenario, chance: Random) -> None:
    scenario.volumes = [f"vol{number}" for number in range(1, chance.randint(1, 3) + 1)]
    scenario.setup += [f"csv {name} on={chance.choice(scenario.nodes)}" for name in scenario.volumes]
    scenario.setup.append("disk spare")


def _machines(scenario: RandomScenario, chance: Random) -> None:
    free = dict.fromkeys(scenario.nodes, 30)
    for number in range(1, chance.randint(5, 40) + 1):
        memory = chance.choice((1, 1, 2, 2, 4, 8))
        fit = [node for node in scenario.nodes if free[node] >= memory]
        if fit:
            node = chance.choice(fit)
            free[node] -= memory
            scenario.machines.append(f"vm{number:02}")
            scenario.setup.append(_machine(scenario, chance, node, memory))


def _machine(scenario: RandomScenario, chance: Random, node: str, memory: int) -> str:
    name = scenario.machines[-1]
    words = [f"vm {name} on={node} memory={memory}g dirty={chance.choice((0, 10, 50, 400, 2000))}"]
    if chance.random() < 0.15:
        scenario.own_disks.append(f"{name}-disk")
        words.append(f"disk={name}-disk")
    else:
        words.append(f"csv={chance.choice(scenario.volumes)}")
    options: dict[str, Callable[[], str]] = {
        "priority": lambda: chance.choice(("high", "low", "none")),
        "preferred": lambda: ",".join(_some_nodes(scenario, chance)),
        "possible": lambda: ",".join(sorted({node, *_some_nodes(scenario, chance)})),
        "offline": lambda: chance.choice(OFFLINE),
        "apart": lambda: chance.choice(("web", "db")),
        "state": lambda: chance.choice(("off", "saved")),
        "services": lambda: "spooler",
        "protected": lambda: chance.choice(scenario.networks),
        "failback": lambda: "yes",
        "restart_action": lambda: chance.choice("012"),
        "failover_threshold": lambda: chance.choice("013"),
    }
    shares = {"priority": 0.5, "preferred": 0.3, "offline": 0.5, "failback": 0.3}
    for option, value in options.items():
        if chance.random() < shares.get(option, 0.08):
            words.append(f"{option}={value()}")
    scenario.manual_start += [name] if "priority=none" in words else []
    return " ".join(words)


def _some_nodes(scenario: RandomScenario, chance: Random) -> list[str]:
    return chance.sample(scenario.nodes, chance.randint(1, len(scenario.nodes)))


def _services(scenario: RandomScenario, chance: Random) -> None:
    for number in range(1, chance.randint(0, 2) + 1):
        name = f"files{number}"
        scenario.files.append(name)
        scenario.own_disks.append(f"{name}-disk")
        node = chance.choice(scenario.nodes)
        scenario.setup.append(f"role {name} on={node} type=file-server disk={name}-disk")
    if len(scenario.machines) >= 4 and chance.random() < 0.4:
        first, second, third, fourth = chance.sample(scenario.machines, 4)
        scenario.setup.append(f"set-of db members={first} delay=20")
        trigger = chance.choice(("delay", "online"))
        scenario.setup.append(f"set-of app members={second},{third} after=db trigger={trigger} delay=10")
        scenario.guests.append("sql")
        scenario.setup.append(f"guest-cluster sql nodes={third},{fourth}")


LineMaker = Callable[[RandomScenario, Random], str]


def _random_line(scenario: RandomScenario, chance: Random) -> str:
    line: str = chance.choices([maker for maker, _ in WEIGHTS], [weight for _, weight in WEIGHTS])[0](scenario, chance)
    return line


def _target(scenario: RandomScenario, chance: Random) -> str:
    return f" to={chance.choice(scenario.nodes)}" if chance.random() < 0.5 else ""


def _some_of(names: list[str], chance: Random) -> str:
    return " ".join(chance.sample(names, min(len(names), chance.choice((1, 1, 1, 2, 5)))))


def _migrate(scenario: RandomScenario, chance: Random) -> str:
    verb = chance.choice(("live-migrate", "live-migrate", "quick-migrate", "move"))
    return f"{verb} {_some_of(scenario.machines, chance)}{_target(scenario, chance)}"


def _power(scenario: RandomScenario, chance: Random) -> str:
    verb = chance.choice(("start", "start", "start", "stop", "save", "shut-down", "turn-off"))
    return (
        f"{verb} {_some_of(scenario.machines, chance)}{chance.choice(('', ' forced')) if verb == 'shut-down' else ''}"
    )


def _service(scenario: RandomScenario, chance: Random) -> str:
    verb = chance.choice(("start", "stop", "move"))
    return f"{verb} {chance.choice(scenario.files)}" if scenario.files else ""


def _resource(scenario: RandomScenario, chance: Random) -> str:
    verb = chance.choice(("bring-online", "bring-online", "take-offline", "simulate-failure"))
    return f"{verb} {chance.choice([*scenario.resources, *scenario.own_disks])}"


def _node(scenario: RandomScenario, chance: Random) -> str:
    node = chance.choice(scenario.nodes)
    return chance.choice((
        f"pause {node} drain", f"pause {node} drain", f"pause {node} drain{_target(scenario, chance)}", f"pause {node}",
        f"resume {node} failback", f"resume {node} policy", f"resume {node}", f"resume {node} failback",
        f"stop-node {node}", f"start-node {node}", f"start-node {node} clear-quarantine", f"start-node {node} force",
        f"start-node {node}", f"start-node {node} prevent",
        f"shut-down-node {node}", f"shut-down-node {node} restart", f"set node {node} vote={chance.choice('01')}",
    ))  # fmt: skip


def _whole_cluster(scenario: RandomScenario, chance: Random) -> str:
    rare: tuple[str, ...] = ("stop-cluster", f"evict {chance.choice(scenario.nodes)}") if chance.random() < 0.4 else ()
    return chance.choice((
        "start-cluster", "life on", "life off", "clock 10", f"set cluster SameSubnetThreshold={chance.choice('59')}",
        f"set cluster DynamicQuorum={chance.choice('01')}", *rare,
    ))  # fmt: skip


def _witness(scenario: RandomScenario, chance: Random) -> str:
    return chance.choice(("set witness none", "set witness share", "set witness cloud", "set witness disk=spare"))


def _disk(scenario: RandomScenario, chance: Random) -> str:
    disk = chance.choice(scenario.disks)
    what = chance.choice(("maintenance=on", "maintenance=off", "redirected=on", "redirected=off", "maintenance=off"))
    return chance.choice((f"move-disk {disk}{_target(scenario, chance)}", f"set disk {disk} {what}"))


def _policy(scenario: RandomScenario, chance: Random) -> str:
    role, machine = chance.choice(scenario.roles), chance.choice(scenario.machines)
    priority = "none" if role in scenario.manual_start else chance.choice(("high", "medium", "low"))
    return chance.choice((
        f"set role {role} priority={priority}",
        f"set role {role} preferred_owners={','.join(chance.sample(scenario.nodes, 2))} failback=yes",
        f"set resource {chance.choice(scenario.resources)} restart_threshold={chance.choice('013')}",
        f"set vm {machine} offline={chance.choice(OFFLINE)}", f"set vm {machine} memory={chance.choice('124')}g",
        f"change-outside {machine} cpus=8", f"change-outside {machine} switch=blue", f"refresh {machine}",
        f"reset-monitored {machine}",
    ))  # fmt: skip


def _cancel(scenario: RandomScenario, chance: Random) -> str:
    if chance.random() < 0.5:
        return f"cancel-migration {chance.choice(scenario.machines)}"
    return f"cancel {chance.choice([*scenario.machines, *scenario.nodes])}"


def _break_node(scenario: RandomScenario, chance: Random) -> str:
    node, network = chance.choice(scenario.nodes), chance.choice(scenario.networks)
    side = ",".join(sorted(chance.sample(scenario.nodes, chance.randint(1, len(scenario.nodes) - 1))))
    return chance.choice((
        f"fail power {_some_of(scenario.nodes, chance)}", f"fail power {node}", f"fail isolate {node}",
        f"fail link {node}@{network}", f"fail partition side={side}", f"fail flap {node} seconds=20",
        "fail slow-network mbit=200", "fail witness",
    ))  # fmt: skip


def _break_storage(scenario: RandomScenario, chance: Random) -> str:
    disk, node = chance.choice(scenario.disks), chance.choice(scenario.nodes)
    return chance.choice((f"fail storage-path {disk}@{node}", f"fail storage-path {node}", f"fail volume {disk}"))


def _break_guest(scenario: RandomScenario, chance: Random) -> str:
    vm, resource = chance.choice(scenario.machines), chance.choice(scenario.resources)
    return chance.choice((
        f"fail guest-hang {vm}", f"fail guest-crash {vm}", f"fail guest-crash {vm}", f"fail guest-deaf {vm}",
        f"fail guest-service {chance.choice([vm, *scenario.guests])}", f"fail guest-slow {vm} seconds=90",
        f"fail migration-fails {vm} percent={chance.choice((0, 40, 95))}", f"fail resource-fails {resource}",
        f"fail start-fails {resource} node={chance.choice(scenario.nodes)}", f"fail start-fails {resource}",
        f"fail backup {vm} minutes=1", f"fail backup {vm} minutes=10", f"fail backup-leftover {vm}",
    ))  # fmt: skip


def _end_fault(scenario: RandomScenario, chance: Random) -> str:
    kinds = ("power", "power", "isolate", "partition", "storage-path", "volume", "flap", "guest-deaf", "start-fails")
    return chance.choice(("heal", "heal", f"heal {chance.choice(kinds)}"))


WEIGHTS: tuple[tuple[LineMaker, int], ...] = (
    (_migrate, 18), (_power, 12), (_service, 2), (_resource, 5), (_node, 14), (_whole_cluster, 3), (_witness, 1),
    (_disk, 3), (_policy, 5), (_cancel, 5), (_break_node, 10), (_break_storage, 5), (_break_guest, 8), (_end_fault, 10),
)  # fmt: skip
