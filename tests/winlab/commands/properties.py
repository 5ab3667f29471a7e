"""Set-WsfcProperty and Set-ClusterParameter."""

from collections.abc import Callable
from dataclasses import replace
from typing import Any

from psrpcore.types import ErrorCategory

from clustermgr.backends.simulator.machines.lookup import MACHINE, machine_of
from clusters.domain import commands
from clusters.domain.commands import Command
from clusters.domain.editing import client_access
from clusters.domain.items import Network
from clusters.domain.messages import say
from tests.winlab import errors, ids, module
from tests.winlab.commands.call import Call, listed, refuse, translates
from tests.winlab.commands.refusals import SimulatorRefused, not_in_lab
from tests.winlab.commands.roles import resource_of_role
from tests.winlab.commands.settings import set_machine
from tests.winlab.server.output import Error
from tests.winlab.tables.cluster import NETWORK_ROLES
from tests.winlab.tables.columns import NONE
from tests.winlab.tables.groups import IS_ALIVE_MS, LOOKS_ALIVE_MS
from tests.winlab.win32 import text_of
from vms.domain.commands import SetOfflineAction
from vms.domain.items import OfflineAction

Setter = Callable[[Call, Any], Command | None]
NOT_SAVED = ("Unable to save property changes.", "Die Eigenschaftsänderungen können nicht gespeichert werden.")
COMMANDS = {
    "Group": commands.SetRole, "Resource": commands.SetResource, "Node": commands.SetNode,
    "Network": commands.SetNetwork,
}  # fmt: skip
USES = {number: use for use, number in NETWORK_ROLES.items()}
SETTINGS = {
    "ip-address": "Address", "network-name": "DnsName Name", "generic-service": "ServiceName",
    "generic-application": "CommandLine", "generic-script": "ScriptFilePath",
}  # fmt: skip
"""The parameters that are the `setting` of a resource."""
FOLLOW_FROM_ADDRESS = ("SubnetMask", "Network", "EnableDhcp")


@translates("Cluster Node Group Resource Network", "Set-WsfcProperty")
def set_properties(call: Call, values: dict[str, Any]) -> None:
    """Set what can be set, as the module does, and name the rest in the error."""
    kind, reasons = call.found.kind, {}
    for name in sorted(values.keys() - SETTERS[kind].keys()):
        text = f"The console does not change the property '{name}' of a {kind}."
        raise errors.of_module("WsfcPropertyRefused", text, name)
    if kind == "Resource":
        resource_of_role(call)
    for name, value in sorted(values.items()):
        if reason := _set(call, name, value):
            reasons[name] = reason
    if reasons:
        text = "; ".join(f"{name}: {reason}" for name, reason in reasons.items())
        raise Error(
            text, "WsfcPropertyNotSet", ErrorCategory.InvalidResult, target=[*reasons], cause="System.Exception"
        )


def _set(call: Call, name: str, value: Any) -> str:
    """Return why the property keeps its value, or ""."""
    german = call.lab.is_german
    if name in call.state.ignored:
        return "ignored"
    if name in call.state.refused:
        return f"{NOT_SAVED[german]} {text_of(call.state.refused[name], german)}"
    try:
        if command := SETTERS[call.found.kind][name](call, value):
            call.submit(command)
    except SimulatorRefused as refused:
        return f"{NOT_SAVED[german]} {text_of(refused.row(call.cmdlet).win32 or 87, german)}"
    except KeyError, TypeError, ValueError:
        return f"{NOT_SAVED[german]} {text_of(87, german)}"
    return ""


def _field(name: str, text: Callable[[Any], object] = int) -> Setter:
    return lambda call, value: COMMANDS[call.found.kind](call.item.id, ((name, str(text(value))),))


def _optional(value: Any) -> object:
    """These properties have no sign in PowerShell, although WMI shows -1 for some of them."""
    if int(value) < 0:
        raise ValueError(value)
    return "" if int(value) == NONE else int(value)


def _seconds(ms: Any) -> int:
    if int(ms) % 1000:
        raise not_in_lab(f"a time of {ms} ms, because the simulator stores whole seconds")
    return int(ms) // 1000


def _name(call: Call, name: str) -> Command:
    """Windows needs unique names. The simulator leaves that check to the console."""
    others = (item for item in call.facts.all(type(call.item)) if item.id != call.item.id)
    if not name or name.casefold() in {item.name.casefold() for item in others}:
        refuse(say("role-name-in-use", name=name), commands.CreateRole.name)
    return _field("name", str)(call, name)


def _is_alive(call: Call, ms: Any) -> None:
    call.put(replace(call.facts.resource(call.item.id), is_alive_ms=_optional(ms) or IS_ALIVE_MS))


def _separate_monitor(call: Call, on: bool) -> None:
    if on:
        raise not_in_lab("SeparateMonitor, because the simulator has no resource monitors")


def _embedded_failure(call: Call, action: int) -> None:
    if call.item.type != MACHINE or int(action) not in (0, 1, 2):
        raise not_in_lab(f"EmbeddedFailureAction {action} for a resource of the type {call.item.type}")
    set_machine(call, machine_of(call.engine, call.item.role), monitor_applications=int(action) == 2)


def _automatic_metric(call: Call, on: bool) -> Command:
    return _field("metric")(call, 0 if on else call.item.metric)


def _of_cluster(name: str) -> Setter:
    def setter(call: Call, value: Any) -> Command:
        if name == "LowerQuorumPriorityNodeId" and int(value):
            value = {number: node for node, number in call.lab.view.node_numbers.items()}[int(value)]
        return commands.SetCluster(((name, str(value)),))

    return setter


SETTERS: dict[str, dict[str, Setter]] = {
    "Cluster": {name: _of_cluster(name) for name in module.CHANGEABLE},
    "Node": {"NodeWeight": _field("assigned_vote")},
    "Group": {
        "AntiAffinityClassNames": _field("anti_affinity", lambda names: ",".join(listed(names))),
        "AutoFailbackType": _field("failback"),
        "FailbackWindowEnd": _field("failback_to_h", _optional),
        "FailbackWindowStart": _field("failback_from_h", _optional),
        "FailoverPeriod": _field("failover_period_h"),
        "FailoverThreshold": _field("failover_threshold", _optional),
        "Name": _name,
        "Priority": _field("priority"),
    },
    "Resource": {
        "EmbeddedFailureAction": _embedded_failure,
        "IsAlivePollInterval": _is_alive,
        "LooksAlivePollInterval": _field("looks_alive_ms", lambda ms: _optional(ms) or LOOKS_ALIVE_MS),
        "Name": _name,
        "PendingTimeout": _field("pending_timeout_s", _seconds),
        "RestartAction": _field("restart_action"),
        "RestartDelay": _field("restart_delay_ms"),
        "RestartPeriod": _field("restart_period_s", _seconds),
        "RestartThreshold": _field("restart_threshold"),
        "RetryPeriodOnFailure": _field("retry_period_s", lambda ms: _optional(ms) and _seconds(ms)),
        "SeparateMonitor": _separate_monitor,
    },
    "Network": {
        "AutoMetric": _automatic_metric,
        "Metric": _field("metric"),
        "Name": _name,
        "Role": _field("use", lambda number: USES[int(number)]),
    },
}


@translates("Resource", "Set-ClusterParameter")
def set_parameters(call: Call, multiple: dict[str, Any] | None = None, name: str = "", value: Any = None) -> None:
    kind = call.item.type
    for key, wanted in (multiple or {name: value}).items():
        if (kind, key) == (MACHINE, "OfflineAction") and wanted in set(OfflineAction):
            call.submit(SetOfflineAction(call.item.role, OfflineAction(wanted)))
        elif (kind, key) == (MACHINE, "CheckHeartbeat"):
            set_machine(call, machine_of(call.engine, call.item.role), monitor_heartbeat=bool(int(wanted)))
        elif key in SETTINGS.get(kind, "").split():
            _change_setting(call, str(wanted))
        elif kind != "ip-address" or key not in FOLLOW_FROM_ADDRESS:
            raise not_in_lab(f"the value {wanted!r} of {key} for a resource of the type {kind}")


def _change_setting(call: Call, setting: str) -> None:
    resource = call.facts.resource(call.item.id)
    checks = {"ip-address": client_access.address_refusal, "network-name": client_access.name_refusal}
    if resource.type in checks and setting.casefold() != (resource.setting or resource.name).casefold():
        refuse(checks[resource.type](call.facts, setting))
    call.put(replace(resource, setting=setting))


@translates("ResourceType", "Set-ClusterParameter")
def set_migration_networks(call: Call, multiple: dict[str, str]) -> Command:
    """Networks that neither list has follow the ordered ones, by their metric."""
    keys = ("MigrationNetworkOrder", "MigrationExcludeNetworks")
    if call.item.name != "Virtual Machine" or multiple.keys() != set(keys):
        raise not_in_lab(f"Set-ClusterParameter for a resource type, except with both {' and '.join(keys)}")
    order, excluded = ([ids.plain(part) for part in multiple[key].split(";")] for key in keys)
    by_metric = sorted(call.facts.all(Network), key=lambda network: network.metric)
    known = {ids.network_id(network.id): network.id for network in by_metric}
    ranked = dict.fromkeys(identity for identity in (*order, *known) if identity in known and identity not in excluded)
    return commands.SetMigrationNetworks(tuple(known[identity] for identity in ranked))
