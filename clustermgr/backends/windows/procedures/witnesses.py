"""Changes the quorum settings: the witness, the nodes that vote, and dynamic quorum."""

from functools import partial

from clustermgr.backends.windows.acting.calls import Call, WsfcKind, pipeline, properties
from clustermgr.backends.windows.acting.checks import Check, View
from clustermgr.backends.windows.acting.endings import Failed
from clustermgr.backends.windows.acting.handlers import handles
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.procedures.cluster_reads import COMPLETE, confirm, require
from clustermgr.backends.windows.procedures.nodes.settings import set_vote
from clusters.domain.commands import SetWitness
from clusters.domain.editing import quorum_steps
from clusters.domain.editing.quorum_steps import DYNAMIC, WITNESS
from clusters.domain.items import Disk
from clusters.domain.messages import say, to_parameter
from clusters.domain.states import WitnessKind

WITNESS_SECONDS = 300.0  # the cmdlet waits until the new witness is online


@handles(SetWitness)
async def set_witness(run: Run, command: SetWitness) -> None:
    cluster = await require(run, lambda state: quorum_steps.refusal(state, command))
    for place, name in enumerate(run.remember("steps", lambda: quorum_steps.in_safe_order(run.state, command))):
        try:
            await _carry_out(run, cluster, command, name)
        except Failed as failed:
            if not place:
                raise
            await run.read(*COMPLETE)
            raise Failed(say("windows-quorum-partly-changed", why=to_parameter([failed.message]))) from failed
    await confirm(run, lambda view: not quorum_steps.needed(view.state, command))


async def _carry_out(run: Run, cluster: str, command: SetWitness, name: str) -> None:
    if name == WITNESS:
        steps = pipeline(WsfcKind.CLUSTER, cluster, "Set-ClusterQuorum", **_witness(run, command))
        await run.send(
            name, Call(steps, limit_s=WITNESS_SECONDS), Check(partial(_has_witness, command), reads=COMPLETE)
        )
    elif name == DYNAMIC:
        await run.send(name, Call(properties(WsfcKind.CLUSTER, cluster, DynamicQuorum=int(bool(command.dynamic)))))
    else:
        await set_vote(run, name, int(name in (command.voters or ())))


def _has_witness(command: SetWitness, view: View) -> bool:
    return WITNESS not in quorum_steps.needed(view.state, command)


def _witness(run: Run, command: SetWitness) -> dict[str, object]:
    """Return the parameter for the witness. The checks refuse a new cloud witness, which needs a key."""
    if command.type == WitnessKind.DISK:
        return {"DiskOnly" if command.disk_only else "DiskWitness": run.original(Disk, command.disk).name}
    return {"FileShareWitness": command.share} if command.type == WitnessKind.SHARE else {"NoWitness": True}
