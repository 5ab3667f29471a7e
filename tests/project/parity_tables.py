"""Writes the tables of what each kind of cluster can do into docs/reference/parity.md, from the code of the backends.

Run `make generate`.
"""

import re
from collections import defaultdict
from collections.abc import Iterable
from dataclasses import replace

from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.libvirt.acting.configuring import IN_CLUSTER, IN_DEFINITION
from clustermgr.backends.pacemaker.libvirt.backend import Libvirt
from clustermgr.backends.pacemaker.state.nodes import TRAITS
from clustermgr.backends.simulator.machines import VIRTUAL_MACHINES
from clustermgr.server.backend_table.real import WINDOWS_HANDLERS
from clusters.domain.actions.definition import Action, ActionContext, Group
from clusters.domain.actions.registry import ACTIONS
from clusters.domain.commands import RestartOfRole
from clusters.domain.items import key_of
from clusters.domain.keys import Key
from clusters.domain.state import State
from clusters.domain.states import WitnessKind
from clusters.domain.values.traits import Trait
from clusters.domain.versions.profiles import PROFILES
from clusters.presenters.words.actions import action_label
from tests.support import sample_cluster
from tests.support.source_code import ROOT
from vms.domain.commands import SetMachine

PAGE = ROOT / "docs/reference/parity.md"
OBJECTS = ("role", "resource", "node", "disk", "network", "cluster", "rule", "set")
ACTIONS_PER_ROW = 6
REFUSED_BY_TRAITS = ("pause-always-drains", "only-normal-start")
UNTIL_OBSERVED = ("not-observed-yet", "agent-lacks-support")
"""What the backend of Pacemaker answers to commands that it supports, while it has not seen a cluster."""
VERSION_ROWS = {
    "nodes": lambda version: version.max_nodes,
    "running machines per node": lambda version: version.max_vms_per_node,
    "running machines per cluster": lambda version: version.max_vms,
    "live migrations per node": lambda version: version.max_live_migrations,
    "seconds until a node is lost": lambda version: version.heartbeat_threshold * version.heartbeat_delay_ms // 1000,
    "dynamic votes": lambda version: version.dynamic_quorum,
    "drain": lambda version: version.drain,
    "priorities": lambda version: version.priorities,
    "monitored services": lambda version: version.application_monitoring,
    "protected networks": lambda version: version.protected_network,
    "generation 2": lambda version: version.generation_2,
    "while running: enlarge disks": lambda version: version.live_disk_size,
    "while running: move storage": lambda version: version.live_storage,
    "while running: widen dynamic memory": lambda version: version.live_memory_limits,
    "while running: change static memory, and adapters of generation 2": lambda version: version.live_hardware,
    "isolation, quarantine, storage resiliency": lambda version: version.storage_resiliency,
    "cloud witness": lambda version: WitnessKind.CLOUD in version.witnesses,
    "start order, sites": lambda version: version.start_sets,
    "affinity rules": lambda version: version.affinity_rules,
}


def with_tables(text: str) -> str:
    """Return the page with current tables."""
    text = re.sub(r"^\| object .*\n(\|.*\n)*", _actions_table(), text, flags=re.MULTILINE)
    return re.sub(r"^\| version .*\n(\|.*\n)*", _versions_table(), text, flags=re.MULTILINE)


def abilities() -> dict[str, tuple[bool, ...]]:
    """Return for each action of the menus whether simulated, Windows and Pacemaker clusters can carry it out."""
    newest = list(PROFILES.values())[-1]
    windows = {"profile": newest.name, "properties": newest.properties}
    states = (
        _sample(traits=(Trait.SIMULATED,), **windows),
        _sample(traits=(Trait.WINDOWS,), **windows),
        _sample(traits=TRAITS, profile="", properties=()),
    )
    pacemaker = Libvirt(Pacemaker(()))
    return {
        action.name: tuple(map(all, zip(_handled(action, pacemaker), _offered(action, states), strict=True)))
        for action in ACTIONS.values()
        if action.group is not Group.BREAK
    }


def _sample(**info) -> State:
    state = State.of(sample_cluster.items())
    return state.with_changes([(key_of(state.cluster), replace(state.cluster, **info))])


def _handled(action: Action, pacemaker: Libvirt) -> tuple[bool, ...]:
    command = action.command
    if issubclass(command, RestartOfRole):  # the console sends a stop and a start
        command = command.stops_with
    on_pacemaker = pacemaker.refusal(command, Key("role", "")).code in ("", *UNTIL_OBSERVED)
    if command is SetMachine and action.questions:
        on_pacemaker &= any(question.name in (*IN_DEFINITION, *IN_CLUSTER) for question in action.questions)
    return command in VIRTUAL_MACHINES.commands, command in WINDOWS_HANDLERS, on_pacemaker


def _offered(action: Action, states: Iterable[State]) -> list[bool]:
    offered = [
        any(
            action.applies(state, key) and action.check(ActionContext(state), key).code not in REFUSED_BY_TRAITS
            for kind in action.kinds
            for key in state.kinds.get(kind, ())
        )
        for state in states
    ]
    # If the sample has no object for the action, the backends decide alone.
    return offered if any(offered) else [True] * len(offered)


def _actions_table() -> str:
    groups = defaultdict(set)
    for name, able in abilities().items():
        if not name.endswith("-best"):
            kind = next(kind for kind in OBJECTS if kind in ACTIONS[name].kinds)
            groups[kind, able].add(f"*{action_label(name)}*")
    rows = [
        (kind, "; ".join(sorted(groups[kind, able])[start : start + ACTIONS_PER_ROW]), *able)
        for kind, able in sorted(groups, key=lambda group: (-OBJECTS.index(group[0]), group[1]), reverse=True)
        for start in range(0, len(groups[kind, able]), ACTIONS_PER_ROW)
    ]
    return _table(("object", "actions", "simulated", "Windows", "Pacemaker"), rows)


def _versions_table() -> str:
    header = ("version", *(version.label.removeprefix("Windows Server ") for version in PROFILES.values()))
    return _table(header, [(label, *map(value, PROFILES.values())) for label, value in VERSION_ROWS.items()])


def _table(header: tuple, rows: list[tuple]) -> str:
    lines = [f"| {' | '.join(map(_cell, row))} |\n" for row in (header, *rows)]
    return "".join([lines[0], "|---" * len(header) + "|\n", *lines[1:]])


def _cell(value: object) -> str:
    if isinstance(value, bool):
        return "yes" if value else "no"
    return f"{value:,}" if isinstance(value, int) else str(value)


def write() -> None:
    """Bring the page up to date."""
    PAGE.write_text(with_tables(PAGE.read_text(encoding="utf-8")), encoding="utf-8")
