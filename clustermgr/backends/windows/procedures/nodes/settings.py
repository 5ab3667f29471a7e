"""Changes the vote and the site of a node."""

from clustermgr.backends.windows.acting.calls import NO_OUTPUT, Call, WsfcKind, pipeline, properties, step
from clustermgr.backends.windows.acting.checks import Check, View
from clustermgr.backends.windows.acting.handlers import handles
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.procedures.cluster_reads import COMPLETE, confirm, require
from clusters.domain.commands import SetNode, SetSite
from clusters.domain.editing.quorum_steps import vote_refusal
from clusters.domain.items import Node
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.state import State
from clusters.domain.versions.features import not_in_version

VOTE = "assigned_vote"


@handles(SetNode)
async def set_node(run: Run, command: SetNode) -> None:
    await require(run, lambda state: _refusal(state, command))
    run.original(Node, command.node)
    if VOTE in (values := dict(command.values)):
        vote = int(values[VOTE])
        await set_vote(run, command.node, vote)
        await confirm(run, lambda view: view.item(Node, command.node).assigned_vote == vote)


async def set_vote(run: Run, node: str, vote: int) -> None:
    await run.send(f"vote {node}", Call(properties(WsfcKind.NODE, node, NodeWeight=vote)))


def _refusal(state: State, command: SetNode) -> Message:
    for name, value in command.values:
        if name != VOTE:
            return say("no-such-property", name=name)
        if value not in ("0", "1"):
            return say("not-a-value", value=value)
    votes = (int(value) for value in dict(command.values).values())
    return next((vote_refusal(state, command.node, vote) for vote in votes), NOTHING)


@handles(SetSite)
async def set_site(run: Run, command: SetSite) -> None:
    await require(run, lambda state: not_in_version(state, command))
    wanted = command.site.strip()
    if run.original(Node, command.node).site.casefold() == wanted.casefold():
        return
    site = run.remember("site", lambda: _known_site(run.state, wanted))
    if wanted and not site:
        steps = step("New-ClusterFaultDomain", Name=wanted, FaultDomainType="Site"), NO_OUTPUT
        await run.send("create", Call(steps), Check(lambda view: bool(_known_site(view.state, wanted)), reads=COMPLETE))

    def is_there(view: View) -> bool:
        return view.item(Node, command.node).site.casefold() == wanted.casefold()

    await run.send(
        "assign", Call(pipeline(WsfcKind.NODE, command.node, "Set-ClusterFaultDomain", FaultDomain=site or wanted))
    )
    await confirm(run, is_there)


def _known_site(state: State, name: str) -> str:
    """Return the name as the cluster writes it, or "". Windows ignores the letter case."""
    sites = (*state.cluster.empty_sites, *(node.site for node in state.nodes()))
    return next((site for site in sites if site.casefold() == name.casefold()), "")
