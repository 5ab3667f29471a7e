"""Holds back steps that would stop a virtual machine without saying so (see `clusters.domain.requests.harm_gate`).

Pacemaker's scheduler says which machines and which storage a change stops. The hypervisors say which machines really
run, and which of them need that storage: Pacemaker does not know machines outside the cluster, nor those that it is
probing.
"""

import asyncio
from collections.abc import Awaitable, Callable, Collection, Container, Mapping, Sequence
from contextlib import suppress
from dataclasses import replace
from datetime import datetime

from clustermgr.backends.pacemaker.forecasting import (
    down_hypervisors,
    drafts,
    hand_back_checks,
    move_checks,
    side_effects,
)
from clustermgr.backends.pacemaker.forecasting.confirmations import Confirmations
from clustermgr.backends.pacemaker.forecasting.forecasting import (
    MOVE_CHECK_SECONDS,
    NO_PLAN,
    plan_commands,
    run_scheduler,
)
from clustermgr.backends.pacemaker.forecasting.scheduler import Plan
from clustermgr.backends.pacemaker.forecasting.side_effects import DRAINS, STOPS, SideEffects
from clustermgr.backends.pacemaker.hypervisor import Hypervisor, NoHypervisor
from clustermgr.backends.pacemaker.observing.queries import CIB
from clustermgr.backends.pacemaker.parsing.node_views import View, node_name
from clustermgr.backends.pacemaker.state.mounts import folders_of
from clustermgr.backends.pacemaker.state.moves import MoveConstraint
from clustermgr.backends.pacemaker.state.nodes import cluster_time
from clustermgr.backends.pacemaker.state.overrides import Argv
from clustermgr.backends.pacemaker.state.staying_roles import resources_to_stop, roles_on, staying_roles
from clusters.contract.backend import Unreachable
from clusters.contract.ssh.errors import TransportError
from clusters.contract.ssh.transport import Transport
from clusters.domain.commands import Command, PauseNode, ResumeNode
from clusters.domain.commands.proof import needs_proof
from clusters.domain.messages import NOTHING, Message, from_parameter, say, to_parameter
from clusters.domain.requests import harm_gate
from clusters.domain.requests.harm_gate import Proof
from clusters.domain.verdicts.handing_back import hands_back
from clusters.domain.verdicts.verdict import Limit

JOB_CHECK_SECONDS = 120.0  # no request waits for a job, and large clusters need that long
Question = Callable[[Transport], Awaitable[frozenset[str] | None]]


class HarmChecks:
    """Each method returns why a step must not be taken, or NOTHING. `now` is wall time."""

    def __init__(self, transports: Mapping[str, Transport], now: Callable[[], datetime]) -> None:
        self.hypervisor: Hypervisor = NoHypervisor()
        self.confirmations = Confirmations()
        self.leaving: dict[str, frozenset[str]] = {}  # the machines that the last checked setting moves, by its key
        self._transports = transports
        self._now = now

    async def command_refusal(
        self,
        command: Command,
        view: View,
        at: datetime,
        may_restart: bool = True,
        *,
        key: str = "",
        also: Sequence[Command] = (),
    ) -> Message:
        """Check a command. The dialog of a drain lists the machines that restart, unless `may_restart` is False. That
        of a stop lists all that stops with it. A forecast that was confirmed for `key` limits both."""
        draining = PauseNode(command.node) if isinstance(command, DRAINS) else None
        leaving = roles_on(draining.node, view) if draining else []
        if draining and (reason := _mirror_stop_refusal(draining.node, view)):
            return reason
        if draining and not leaving:
            return NOTHING
        must_run = [] if _accepts_stops(command) else leaving
        if hands_back(command) and (reason := await self._hand_back_refusal(command, view)):
            return reason
        transport = self._transports[view.node]
        targets = self.hypervisor.drain_targets([command])
        down = self.hypervisor.down_nodes()
        effects = None
        with suppress(*NO_PLAN):
            async with asyncio.timeout(MOVE_CHECK_SECONDS):
                cib = (await transport.run(CIB, MOVE_CHECK_SECONDS)).out
                steered = drafts.steered(targets, view)
                _, plan = await plan_commands(cib, [draining or command, *steered, *also], transport, view, at)
                if reason := move_checks.drain_refusal(must_run, plan, view):
                    return _with_offer(reason, command)
                if reason := down_hypervisors.plan_refusal(plan, down, view):
                    return reason
                effects = side_effects.of_plan(plan, view)  # all of them count if the next plan does not come
                effects = await self._new_effects(effects, cib, view, at)
        if effects is None:
            if draining:
                reason = down_hypervisors.unplanned_drain_refusal(leaving, targets, down, view)
                return reason or _with_offer(move_checks.unplanned_drain_refusal(must_run, view), command)
            worst = side_effects.without_plan(command, view)
            machines = await self._running(worst.off)
            return say("may-stop-machines", machines=machines) if machines else await self._refusal(worst)
        if key and isinstance(command, side_effects.SETTINGS):
            self.leaving = {key: effects.leaving}
        expected = _announced(command, effects, view, may_restart)
        if machines := await self._running(self.confirmations.unconfirmed(key, expected)):
            return say("more-than-confirmed", why=to_parameter([say("not-in-forecast", machines=machines)]))
        return await self._refusal(effects.without(expected))

    async def programs_refusal(self, programs: Sequence[Argv], view: View) -> Message:
        """Check a step of a job that must stop nothing. Only a plan proves that. Raises Unreachable."""
        transport = self._transports[view.node]
        at = cluster_time(view.monitor, self._now())
        try:
            cib = (await transport.run(CIB, JOB_CHECK_SECONDS)).out
            draft = await asyncio.to_thread(drafts.draft_programs, cib, programs, view, at)
            plan = await run_scheduler(draft, transport, view, JOB_CHECK_SECONDS)
            effects = await self._new_effects(side_effects.of_plan(plan, view), cib, view, at)
        except TransportError as error:
            raise Unreachable(error.message) from error
        except NO_PLAN:
            return say("stops-not-checked", node=view.node)
        if effects.off:
            return say("would-stop-machines", machines=", ".join(sorted(effects.off)))
        if effects.restarted:
            return say("would-restart-machines", machines=", ".join(sorted(effects.restarted)))
        return await self._refusal(effects)

    async def moves_refusal(
        self,
        planned: Sequence[MoveConstraint],
        ended: Container[str],
        view: View,
        at: datetime,
        unshown: Container[str] = (),
    ) -> dict[str, Message]:
        """Return the moves that Pacemaker would not carry out, or only by stopping other machines, by operation key.

        All are checked together. If some are refused, the others are checked again, because they may depend on them.
        """
        down = self.hypervisor.down_nodes()
        refused = {move.key: why for move in planned if (why := down_hypervisors.move_refusal(move, down, view))}
        transport = self._transports[view.node]
        effects = None
        with suppress(*NO_PLAN):
            async with asyncio.timeout(MOVE_CHECK_SECONDS):
                cib = (await transport.run(CIB, MOVE_CHECK_SECONDS)).out if planned else ""
                while remaining := [move for move in planned if move.key not in refused]:
                    draft = await asyncio.to_thread(drafts.draft_moves, cib, remaining, ended, view, at)
                    plan = await run_scheduler(draft, transport, view, MOVE_CHECK_SECONDS)
                    if refusals := move_checks.refusals(remaining, plan, view):
                        refused |= refusals
                        continue
                    effects = _effects_of_moves(remaining, plan, view)  # all count if the next plan does not come
                    effects = await self._new_effects(effects, cib, view, at)
                    break
                else:
                    return refused
        if effects is None:
            return move_checks.refusals_without_plan(planned, unshown) | refused
        reason = down_hypervisors.plan_refusal(plan, down, view) or await self._refusal(effects)
        return refused | {move.key: reason for move in remaining if reason}

    async def failbacks_refusal(
        self, command: ResumeNode, planned: Sequence[MoveConstraint], ended: Container[str], view: View, at: datetime
    ) -> dict[str, Message]:
        """Return why roles must not return to the node that is being resumed, by role.

        Moves that do harm together are halved until the harmful ones are found. The others were checked together.
        """
        accepted: list[MoveConstraint] = []
        down = self.hypervisor.down_nodes()
        refused = {move.role: why for move in planned if (why := down_hypervisors.move_refusal(move, down, view))}
        possible = [move for move in planned if move.role not in refused]
        groups = [possible] if possible else []
        has_plan = False
        with suppress(*NO_PLAN):
            async with asyncio.timeout(MOVE_CHECK_SECONDS):
                cib = (await self._transports[view.node].run(CIB, MOVE_CHECK_SECONDS)).out if planned else ""
                while groups:
                    group = groups.pop()
                    moves = [*group, *accepted]
                    draft = await asyncio.to_thread(drafts.draft_moves, cib, moves, ended, view, at, [command])
                    plan = await run_scheduler(draft, self._transports[view.node], view, MOVE_CHECK_SECONDS)
                    has_plan = True
                    if not (reason := await self._return_refusal(moves, plan, cib, view, at)):
                        accepted += group
                    elif half := len(group) // 2:
                        groups += [group[half:], group[:half]]
                    else:
                        refused[group[0].role] = reason
        if not has_plan and not side_effects.can_displace(view):
            return refused
        return {
            move.role: refused.get(move.role, say("failback-not-checked")) for move in planned if move not in accepted
        }

    async def _return_refusal(
        self, moves: Sequence[MoveConstraint], plan: Plan, cib: str, view: View, at: datetime
    ) -> Message:
        # The reasons are those after the resume, so the pause is not among them.
        bans = tuple(ban for ban in view.cib.node_bans if ban.node != moves[0].node)
        resumed = replace(view, monitor=replace(view.monitor, nodes=plan.nodes), cib=replace(view.cib, node_bans=bans))
        if refusals := move_checks.refusals(moves, plan, resumed):
            return next(iter(refusals.values()))
        if reason := down_hypervisors.plan_refusal(plan, self.hypervisor.down_nodes(), view):
            return reason
        return await self._refusal(await self._new_effects(_effects_of_moves(moves, plan, view), cib, view, at))

    async def emptied_node_refusal(self, node: str, view: View) -> Message:
        """Check the last step of a drain: standby, or the stop of the Cluster service of a node (by id)."""
        if reason := _mirror_stop_refusal(node, view):
            return reason
        name = node_name(node, view)
        if name in side_effects.guest_nodes(view) and name not in self._transports:
            return NOTHING  # it has no hypervisor to ask
        staying = staying_roles(node, view)
        folders = folders_of(resources_to_stop(node, view), view.cib)

        async def harmed(transport: Transport) -> frozenset[str] | None:
            running = await self.hypervisor.running(transport)
            if not running:
                return running
            roles = running.intersection(view.monitor.by_id) - staying
            others = await self.hypervisor.using(transport, folders, roles) if folders else frozenset[str]()
            return None if others is None else roles | others

        return harm_gate.stop_refusal(name, await self._proof(name, harmed), self._now()) or NOTHING

    async def restart_refusal(self, node: str, view: View) -> Message:
        """Check a step that may restart a node (by id), and so stops all that runs there."""
        if reason := _mirror_stop_refusal(node, view):
            return reason
        name = node_name(node, view)
        return harm_gate.stop_refusal(name, await self._proof(name, self.hypervisor.running), self._now()) or NOTHING

    async def shutdown_refusal(self, view: View) -> Message:
        """Check a shutdown of the cluster, which takes the volumes from machines that Pacemaker does not stop."""
        online = (node for node in view.monitor.nodes if node.online is True and node.name in self._transports)
        folders = {node.name: folders_of(resources_to_stop(node.id, view), view.cib) for node in online}
        stopping = frozenset(unit.id for unit in view.monitor.units if unit.nodes)
        unmounted = {node: frozenset(own) for node, own in folders.items() if own}
        return await self._refusal(SideEffects(unmounted=unmounted, leaving=stopping))

    async def _new_effects(self, effects: SideEffects, cib: str, view: View, at: datetime) -> SideEffects:
        """Return the effects that Pacemaker has not planned anyway. That takes a second plan."""
        if not effects:
            return effects
        _, unchanged = await plan_commands(cib, [], self._transports[view.node], view, at)
        return effects.without(side_effects.of_plan(unchanged, view))

    async def _refusal(self, effects: SideEffects) -> Message:
        """Return which running machines these effects would harm."""
        if reason := await self._fencing_refusal(effects.fenced):
            return reason
        if reason := await self._unclean_nodes_refusal(effects.fenced_unclean):
            return reason
        if machines := await self._running(effects.off):
            return say("would-stop-machines", machines=machines)
        if machines := await self._running(effects.restarted):
            return say("would-restart-machines", machines=machines)
        questions = {node: self._using(folders, effects.leaving) for node, folders in effects.unmounted.items()}
        proofs = await asyncio.gather(*(self._proof(node, question) for node, question in questions.items()))
        closed = harm_gate.check(questions, proofs, self._now())
        if closed and closed.machines:
            return say("would-remove-storage", machines=", ".join(closed.machines))
        return say("no-proof-of-unused-storage", nodes=", ".join(closed.unanswered)) if closed else NOTHING

    async def _fencing_refusal(self, nodes: Collection[str]) -> Message:
        """Pacemaker fences a node that has left with unmanaged resources, as soon as it manages one of them again."""
        proofs = await asyncio.gather(*(self._proof(node, self.hypervisor.running) for node in nodes))
        closed = harm_gate.check(nodes, proofs, self._now())
        if closed is None:
            return NOTHING
        if closed.machines:
            return say("would-fence-machines", nodes=", ".join(sorted(nodes)), machines=", ".join(closed.machines))
        return say("would-fence-unread-node", nodes=", ".join(closed.unanswered))

    async def _hand_back_refusal(self, command: Command, view: View) -> Message:
        twice, crashed = await asyncio.gather(
            hand_back_checks.second_start_refusal(command, view, self._transports, self.hypervisor),
            hand_back_checks.crashed_nodes(command, view, self._transports),
        )
        return twice or await self._unclean_nodes_refusal(crashed)

    async def _unclean_nodes_refusal(self, nodes: Collection[str]) -> Message:
        """The fencing of a lost node waits while nothing is managed. One that does not answer has to be fenced."""
        for proof in await asyncio.gather(*(self._proof(node, self.hypervisor.running) for node in sorted(nodes))):
            if proof.machines:
                return say("would-fence-unclean-node", node=proof.node, machines=", ".join(sorted(proof.machines)))
        return NOTHING

    async def _running(self, machines: Mapping[str, str]) -> str:
        """Return the names of those of the machines that run, or whose node (the value) does not answer."""

        async def among_them(transport: Transport) -> frozenset[str] | None:
            running = await self.hypervisor.running(transport)
            return None if running is None else running.intersection(machines)

        nodes = {*machines.values()}
        proofs = await asyncio.gather(*(self._proof(node, among_them) for node in nodes))
        closed = harm_gate.check(nodes, proofs, self._now())
        if closed is None:
            return ""
        uncertain = (role for role, node in machines.items() if node in closed.unanswered)
        return ", ".join(sorted({*closed.machines, *uncertain}))

    def _using(self, folders: Collection[str], ignored: Collection[str]) -> Question:
        return lambda transport: self.hypervisor.using(transport, folders, ignored)

    async def _proof(self, node: str, question: Question) -> Proof:
        asked_at = self._now()
        transport = self._transports.get(node)
        return Proof(node, await question(transport) if transport else None, asked_at)


def _effects_of_moves(moves: Sequence[MoveConstraint], plan: Plan, view: View) -> SideEffects:
    """Return the effects of their plan. The moved roles themselves may restart."""
    effects = side_effects.of_plan(plan, view)
    moved = {move.role for move in moves}
    return replace(effects, restarted={role: node for role, node in effects.restarted.items() if role not in moved})


def _accepts_stops(command: Command) -> bool:
    """Return whether a drain may stop the roles that no other node can run."""
    return isinstance(command, DRAINS) and Limit.OWNERS in command.accept and not command.needs_proof


def _with_offer(refusal: Message, command: Command) -> Message:
    """Return the refusal of a drain with the limit that lifts it."""
    if not refusal or needs_proof(command):
        return refusal
    params = dict(refusal.params)
    why = [*from_parameter(params["why"]), say("request-again-to-accept", accept=Limit.OWNERS)]
    return say("drain-would-stop", roles=params["roles"], why=to_parameter(why), accept=Limit.OWNERS)


def _announced(command: Command, effects: SideEffects, view: View, may_restart: bool) -> SideEffects:
    """Return the effects that the dialog of the command lists."""
    if isinstance(command, STOPS):
        return SideEffects(off=effects.off, restarted=effects.restarted)
    if isinstance(command, DRAINS) and may_restart:
        accepted = {unit.id for unit in roles_on(command.node, view) if _accepts_stops(command)}
        off = {role: node for role, node in effects.off.items() if role in accepted}
        return SideEffects(off=off, restarted=effects.restarted)
    return SideEffects()


def _mirror_stop_refusal(node: str, view: View) -> Message:
    """Return that other nodes still need the copy of this one (by id). The scheduler would promote them anyway."""
    shared = (mirror for mirror in view.mirrors if len(mirror.copies) > 1)
    return next(filter(None, (mirror.departure_refusal(node) for mirror in shared)), NOTHING)
