"""Changes the properties of the cluster."""

from clustermgr.backends.windows.acting.calls import Call, WsfcKind, properties
from clustermgr.backends.windows.acting.handlers import handles
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.procedures.cluster_reads import require, set_and_read
from clusters.domain.commands import SetCluster
from clusters.domain.editing.quorum_steps import dynamic_quorum_refusal
from clusters.domain.messages import NOTHING, Message
from clusters.domain.state import State
from clusters.domain.versions import properties as known
from clusters.domain.versions.features import not_in_version


@handles(SetCluster)
async def set_cluster(run: Run, command: SetCluster) -> None:
    cluster = await require(run, lambda state: _refusal(state, command))
    if values := {name: _value(name, text) for name, text in command.values}:
        await set_and_read(run, Call(properties(WsfcKind.CLUSTER, cluster, **values)))


def _refusal(state: State, command: SetCluster) -> Message:
    if reason := not_in_version(state, command) or known.refusal(state, command):
        return reason
    dynamic = dict(command.values).get("DynamicQuorum")
    return NOTHING if dynamic is None else dynamic_quorum_refusal(state, bool(_value("DynamicQuorum", dynamic)))


def _value(name: str, text: str) -> int | str:
    """Return the value with the type that Windows has for it. The id of a node is a number."""
    value = known.normalized(name, text)
    definition = known.PROPERTIES.get(name)
    is_number = definition is None or definition.kind in (known.PropertyKind.NUMBER, known.PropertyKind.NODE)
    return int(value) if is_number and value.isascii() and value.isdecimal() else value
