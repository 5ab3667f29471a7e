"""Finds all message codes and event numbers in the source of the product, with the parameters given to each.

A code is a literal, a choice of literals, or comes from a table. Tables and patterns are listed here, so that a
new one is noticed. If places give different parameters to a code, only the common ones count."""

import ast
from collections.abc import Iterator
from dataclasses import dataclass
from importlib import import_module

from clustermgr.alerts.services.transport import UNCONFIRMED as UNCONFIRMED_ALERT
from clustermgr.backends.pacemaker.libvirt import hosts, obstacles
from clustermgr.backends.pacemaker.libvirt.acting.repairs.table import CORRECTIONS
from clustermgr.backends.pacemaker.observing import membership  # noqa: F401 (it defines transport errors)
from clustermgr.backends.pacemaker.state import nodes
from clustermgr.bulk.domain.lines import CONFLICT
from clusters.contract.ssh import errors
from clusters.domain import faults, states
from clusters.domain.incidents.incident import UNOBSERVED
from clusters.domain.placement.capacity import REFUSING_STATES
from clusters.domain.pools.mirrors import CopyState
from clusters.domain.requests.power_order import START_WAITS, STOP_WAITS
from clusters.domain.values.node_states import IN_SERVICE
from clusters.domain.versions import features as versions
from tests.support.source_code import PRODUCT, Module, calls, modules
from vms.domain import drift

PATTERNS: dict[str, tuple[str, ...]] = {
    "node-{node.state}": tuple(f"node-{state}" for state in states.NodeState if state not in IN_SERVICE),
    "fault-{fault.type}": tuple(f"fault-{fault}" for fault in faults.FaultType),
    "busy-{job.work}": tuple(
        f"busy-{work}" for work in ("creating", "cloning", "first-start", "moving-storage", "evacuating", "removing")
    ),
    "creation-{step}": ("creation-copy", "creation-define", "creation-add", "creation-start"),
    "creation-left-{left}": ("creation-left-nothing", "creation-left-disk", "creation-left-machine"),
    "repair-{code}": tuple(f"repair-{correction.code}" for correction in CORRECTIONS),
    "breaks-{definition.type}": tuple(f"breaks-{fault}" for fault in faults.FaultType),
}
"""Codes that contain a value, and all codes that can result."""

TABLES: dict[str, tuple[str, ...]] = {
    "clustermgr.bulk.domain.planning": (CONFLICT,),
    "clusters.domain.requests.power_order": (START_WAITS, STOP_WAITS),
    "clusters.domain.pools.mirrors": tuple(CopyState),
    "clusters.domain.versions.features": tuple(code for _feature, code in versions.FEATURES.values()),
    "clustermgr.backends.pacemaker.libvirt.checks.disk_check": (
        "check-disk-not-created", "check-disk-not-used", "check-disk-not-changed",
    ),
    "clustermgr.alerts.services.transport": (UNCONFIRMED_ALERT,),
    "clusters.domain.placement.capacity": tuple(code for code in REFUSING_STATES.values() if code),
    "clustermgr.backends.pacemaker.state.placement_reasons": (
        "why-role-follows", "why-together-in-role-must", "why-together-in-role", "why-followed", "why-apart-must",
        "why-apart", "why-together-must", "why-together",
    ),
    "clustermgr.backends.pacemaker.state.nodes": tuple(code for _test, _state, code in nodes.STATES if code),
    "clustermgr.backends.pacemaker.forecasting.move_checks": ("no-better-node", "would-not-be-placed-there"),
    "clusters.domain.incidents.unobserved": (UNOBSERVED,),
    "vms.words.lifecycle_sentences": (),  # shows the reason of another message
    "clusters.contract.ssh.errors": (),
    "clustermgr.backends.simulator.roles.failures": (),
    "clustermgr.backends.simulator.roles.status": ("creating", "cloning", "moving-storage"),
    "clustermgr.backends.pacemaker.libvirt.obstacles": tuple(obstacles.STATE_OPTIONS.values()),
    "clustermgr.backends.pacemaker.libvirt.hosts": (hosts.READ_ONLY,),
    "clustermgr.backends.pacemaker.libvirt.storage": (hosts.READ_ONLY,),
    "vms.domain.drift": (*drift.CODES.values(), "changed-setting"),
}  # fmt: skip
"""Codes that modules pass to `say` in a variable. Transport errors and outcomes are found where they are created."""

MIN_EVENT = 1000

KINDS: list[type[errors.TransportError]] = [errors.TransportError, *errors.TransportError.__subclasses__()]
ERROR_CODES = {kind.__name__: kind.code for kind in KINDS}


@dataclass(frozen=True)
class MessageUse:
    """A code, the names of its parameters, and its place."""

    code: str
    params: frozenset[str]
    place: str


def messages() -> Iterator[MessageUse]:
    """Return every message code of the product."""
    for module in modules(*PRODUCT):
        found = list(calls(module))
        with_reason = {part for name, call in found if name == "leaving" for part in ast.walk(call)}  # it adds `why`
        for name, call in found:
            if name == "say":
                params = _params(module, call) | ({"why"} if call in with_reason else set())
                yield from (MessageUse(code, params, module.at(call)) for code in _codes(module, call.args[0]))
            elif name in ERROR_CODES:
                yield MessageUse(
                    ERROR_CODES[name],
                    frozenset({"node"} | {word.arg for word in call.keywords if word.arg}),
                    module.at(call),
                )
            elif name.endswith(".after") or name == "Outcome":
                yield from _codes_without_parameters(module, name, call)


def _codes(module: Module, code: ast.expr) -> tuple[str, ...]:
    """Return all codes that the expression can result in."""
    match code:
        case ast.Constant(value=str(text)):
            return (text,)
        case ast.IfExp(body=body, orelse=orelse):
            return (*_codes(module, body), *_codes(module, orelse))
        case ast.JoinedStr():
            return PATTERNS[ast.unparse(code)[2:-1]]
        case ast.Name(id=name) if module.name not in TABLES:
            return (getattr(import_module(module.name), name),)
        case _:
            return TABLES[module.name]


def _params(module: Module, call: ast.Call) -> frozenset[str]:
    """Return the names of all parameters, including those in unpacked dictionaries."""
    names = {word.arg for word in call.keywords if word.arg}
    for word in call.keywords:
        if word.arg is None and isinstance(word.value, ast.Name):
            names |= _keys(_last_dictionary(module, word.value.id, call.lineno))
        elif word.arg is None:
            names |= _keys(word.value)
    return frozenset(names)


def _last_dictionary(module: Module, name: str, line: int) -> ast.expr | None:
    """Return the last dictionary that is assigned to this name before the line."""
    dictionaries = [
        value for value in _assigned_values(module, name) if isinstance(value, ast.Dict) and value.lineno < line
    ]
    return dictionaries[-1] if dictionaries else None


def _keys(expression: ast.expr | None) -> set[str]:
    """Return the keys of all dictionaries in an expression."""
    found = [node for node in ast.walk(expression) if isinstance(node, ast.Dict)] if expression else []
    keys = [key.value for node in found for key in node.keys if isinstance(key, ast.Constant)]
    return {key for key in keys if isinstance(key, str)}


def _codes_without_parameters(module: Module, name: str, call: ast.Call) -> Iterator[MessageUse]:
    """Return codes without parameters: delayed failures in the simulator store only the code."""
    if name == "Outcome":
        inner = [part for part in ast.walk(call) if isinstance(part, ast.Call) and ast.unparse(part.func) == "say"]
        yield from (
            MessageUse(code, frozenset(), module.at(part)) for part in inner for code in _codes(module, part.args[0])
        )
    elif any(isinstance(part, ast.Constant) and part.value == "resource-failed" for part in call.args[2:3]):
        yield from (
            MessageUse(str(part.value), frozenset(), module.at(call))
            for part in call.args[4:]
            if isinstance(part, ast.Constant)
        )


def events() -> Iterator[tuple[int, frozenset[str], str]]:
    """Return each event number that the simulated cluster logs, with the names of its parameters and its place."""
    for module in modules(*PRODUCT):
        for name, call in calls(module):
            if name == "engine.log":
                params = frozenset(word.arg for word in call.keywords if word.arg)
                yield from ((code, params, module.at(call)) for code in _numbers(module, call.args[0]))


def _numbers(module: Module, code: ast.expr, visited: frozenset[str] = frozenset()) -> set[int]:
    """Return all event numbers that the expression can result in, including the values of names in its module."""
    if isinstance(code, ast.IfExp):
        return _numbers(module, code.body, visited) | _numbers(module, code.orelse, visited)
    found: set[int] = set()
    for part in ast.walk(code):
        if isinstance(part, ast.Constant) and isinstance(part.value, int) and part.value > MIN_EVENT:
            found.add(part.value)
        elif isinstance(part, ast.Name) and part.id not in visited:
            for value in _assigned_values(module, part.id):
                found |= _numbers(module, value, visited | {part.id})
    return found


def _assigned_values(module: Module, name: str) -> Iterator[ast.expr]:
    """Return all values that a module assigns to a name."""
    for node in ast.walk(module.tree):
        if isinstance(node, ast.Assign) and any(
            isinstance(target, ast.Name) and target.id == name for target in node.targets
        ):
            yield node.value
