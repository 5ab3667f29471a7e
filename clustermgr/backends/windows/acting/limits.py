"""What a Windows cluster cannot do, and why."""

from collections import defaultdict
from collections.abc import Iterable, Mapping

from clustermgr.backends.windows.acting.handlers import Handlers
from clustermgr.backends.windows.acting.refusals import NO_PROGRAMS
from clustermgr.backends.windows.rights import Rights
from clusters.domain.commands import AddResource, Command, CreateRole, CreateWindowsReport, StartNode
from clusters.domain.items import Limits
from clusters.domain.limits import ANY, Refusals, with_limits
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.state import State
from clusters.domain.versions.features import missing_feature, not_in_version
from clusters.domain.versions.windows_versions import windows_version

_SIMULATED = say("windows-only-simulated")
WITHOUT_PROCEDURE: Mapping[str, Message] = {
    "manage-role": say("windows-no-unmanaged-roles"),
    "clean-up": say("windows-no-clean-up"),
    "reset-monitored": say("windows-reset-in-guest"),
    "add-node": say("windows-no-new-nodes"),
    "maintain-node": say("windows-no-node-maintenance"),
    "maintain-cluster": say("windows-no-cluster-maintenance"),
    "fence-node": say("windows-no-fencing"),
    "confirm-node-off": say("windows-no-confirming-off"),
    "rename-cluster": say("windows-no-renaming"),
    "repair-disk": say("windows-no-disk-repair"),
    "change-outside": say("windows-change-in-hyper-v"),
    "inject-fault": say("windows-no-faults"),
    "clear-fault": say("windows-no-faults"),
    "set-clock": _SIMULATED,
    "set-life": _SIMULATED,
}
"""By the name of the command."""
OF_READERS: Mapping[Rights, Message] = {
    Rights.READER: say("windows-account-is-reader"),
    Rights.READ_ACCESS: say("windows-account-only-reads"),
}
PROGRAMS = frozenset({"generic-application", "generic-script"})


def limited(
    state: State,
    handlers: Handlers,
    commands: Iterable[type[Command]],
    rights: Rights = Rights.UNKNOWN,
    hops_refusal: Message = NOTHING,
    endpoint_refusal: Message = NOTHING,
) -> State:
    """Return the state with its limits. `commands` are all that the console has. `hops_refusal` says why a node cannot
    reach the others for the console, and `endpoint_refusal` which nodes have an outdated endpoint."""
    everything = OF_READERS.get(rights, endpoint_refusal)
    refused: defaultdict[str, list[tuple[str, Message]]] = defaultdict(list)
    for command in commands:
        if reason := _of_the_cluster(state, handlers, command):
            refused[ANY].append((command.name, reason))
        elif command is CreateWindowsReport and hops_refusal:
            refused[ANY].append((command.name, hops_refusal))
        elif not everything:
            for key, reason in handlers[command].object_limits(state):
                refused[str(key)].append((command.name, reason))
    if everything:
        refused[ANY].append((ANY, everything))
    return with_limits(state, (Limits(subject, refuses=tuple(reasons)) for subject, reasons in refused.items()))


def refusal(state: State, command: Command, rights: Rights) -> Message:
    """Return why the command is not sent to the cluster, or NOTHING. `state` has its limits."""
    if reason := Refusals(state).reason(type(command), command.subject) or not_in_version(state, command):
        return reason
    version = windows_version(state.cluster)
    # Quarantine came in the same version as the resiliency of storage.
    if isinstance(command, StartNode) and command.clear_quarantine and version and not version.storage_resiliency:
        return say("windows-no-quarantine", version=version.label)
    return NO_PROGRAMS if rights is Rights.OPERATOR and creates_program(command) else NOTHING


def creates_program(command: Command) -> bool:
    """Return whether the command creates a clustered application or script."""
    if isinstance(command, CreateRole):
        return command.role_type in PROGRAMS
    return isinstance(command, AddResource) and command.resource_type in PROGRAMS


def _of_the_cluster(state: State, handlers: Handlers, command: type[Command]) -> Message:
    if handler := handlers.get(command):
        return missing_feature(state, command) or handler.limit(state)
    return WITHOUT_PROCEDURE.get(command.name) or say("not-supported", command=command.name)
