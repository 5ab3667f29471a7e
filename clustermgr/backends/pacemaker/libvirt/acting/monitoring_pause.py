"""Lets Pacemaker ignore a machine for a short time, in which libvirt stops or restarts it."""

import asyncio
import secrets
from contextlib import suppress
from dataclasses import replace
from datetime import datetime
from types import TracebackType

from clustermgr.backends.pacemaker.acting.move_results import find_unit
from clustermgr.backends.pacemaker.forecasting.hand_back_checks import second_start_refusal
from clustermgr.backends.pacemaker.libvirt.acting.jobs import PART, Job
from clustermgr.backends.pacemaker.libvirt.managed_cluster import ManagedCluster, new_expiry
from clustermgr.backends.pacemaker.libvirt.offline import definition_of
from clustermgr.backends.pacemaker.observing.queries import query_monitor
from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.state import overrides
from clustermgr.backends.pacemaker.supervision import left_roles
from clusters.contract.backend import Refused, Unreachable
from clusters.contract.ssh.errors import TransportError
from clusters.domain.commands import ManageRole
from clusters.domain.messages import NOTHING, Message, say, to_parameter
from clusters.domain.operations import Phase, Task

MAX_WAIT_SECONDS = 120.0
ATTEMPT = "console-attempt"


def has_pause(key: str, view: View) -> bool:
    """Return whether an earlier attempt of the job with this key has left a pause."""
    return any(part.startswith(f"{key}{PART}") for part in overrides.labels(view.cib).values())


def can_ignore_failures(role: str, view: View) -> bool:
    """Return whether `IgnoredFailures` has an effect. An attribute of the operation itself takes precedence, and the
    operations of a template also belong to other machines."""
    definition = definition_of(role, view)
    return definition is not None and bool(definition.monitor_ids) and "monitor" not in definition.on_fail


class MonitoringPause:
    """A context in which the resource is in maintenance. That is no lock: the machine cannot leave its node, which may
    shut down nevertheless. So callers check afterwards what became of the guest. If Pacemaker cannot safely manage
    the role again, it stays unmanaged, and the job gets a `failure`.

    A console that stops leaves the pause, because libvirt continues its work. The pause does not expire (see
    `supervision.left_roles`), but a program on the node can end it with `path_on`.
    """

    prefix = overrides.STOP_PREFIX
    part = "pause"

    def __init__(self, role: str, cluster: ManagedCluster, job: Job) -> None:
        self._role = role
        self._cluster = cluster
        self._job = job
        self._key = job.new_part_key(self.part)
        self._label = f"{self.prefix}{self._key}"
        self._attempt = secrets.token_hex(8)  # the next console uses the same label
        self._has_ended = False
        self._was_unmanaged = False
        self._errors: list[Message] = []

    def path_on(self, node: str) -> str:
        """Return the XPath by which a program on the role's node deletes the pause. It matches nothing if that could
        get the node fenced, or if another attempt has taken the pause over."""
        is_member = f"@uname='{node}' and @join='member' and @expected='member'"
        is_leaving = ".//nvpair[@name='shutdown' and @value!='0']"
        pause = f"meta_attributes[nvpair[@name='{ATTEMPT}' and @value='{self._attempt}']]"
        return f"/cib[status/node_state[{is_member} and not({is_leaving})]]/configuration/resources//{pause}"

    async def __aenter__(self) -> None:
        """Return when the setting applies. Raises Refused if it does not."""
        view = self._cluster.view()
        unit = find_unit(view, self._role)
        self._was_unmanaged = unit is not None and left_roles.stays_unmanaged(unit, view)
        until = await self._expiry()
        program = overrides.create([(self._label, [self._override(view)], until, None)], view.cib)
        # The operation stays open, because temporary settings of ended operations are deleted.
        await self._cluster.pacemaker.start_operation(self._key, (program,), self._task)
        try:
            async with asyncio.timeout(MAX_WAIT_SECONDS):
                while not self._has_begun():
                    await self._job.next_observation()
        except TimeoutError:
            await self._end()
            raise Refused(say("maintenance-has-not-begun", role=self._role)) from None

    async def __aexit__(
        self, kind: type[BaseException] | None, error: BaseException | None, trace: TracebackType | None
    ) -> None:
        if isinstance(error, Refused):
            self._errors.append(error.message)
        if not isinstance(error, asyncio.CancelledError):
            await self._end()

    async def _expiry(self) -> datetime | None:
        return None

    async def _end(self) -> None:
        try:
            programs = (*await self._before_end(), overrides.delete(self._label))
        finally:
            self._has_ended = True
        await self._cluster.pacemaker.start_operation(
            self._job.new_part_key("resume"), programs, lambda view: Task(Phase.SUCCEEDED)
        )

    async def _before_end(self) -> tuple[overrides.Argv, ...]:
        """Return the programs that keep the role unmanaged, if that is necessary."""
        view = await self._present_view()
        if reason := await self._hand_back_refusal(view):
            self._job.failure = say("role-left-unmanaged", role=self._role, why=to_parameter([*self._errors, reason]))
            return left_roles.unmanage(self._role, view)
        return ()

    async def _present_view(self) -> View:
        """The node that was read last may be the one on which Pacemaker has stopped."""
        with suppress(Unreachable, TransportError):
            view = self._cluster.view()
            return replace(view, monitor=await query_monitor(self._cluster.transports[view.node], MAX_WAIT_SECONDS))
        await self._job.next_observation()
        return self._cluster.view()

    async def _hand_back_refusal(self, view: View) -> Message:
        unit = find_unit(view, self._role)
        if unit is None or all(member.managed for member in unit.members):  # the node has ended the pause
            return NOTHING
        if owner := left_roles.leaving_owner(unit, view):
            return say("fenced-when-managed", node=owner.name)
        if left_roles.stays_unmanaged(unit, view):  # the supervisor has done that, and the node is back
            return NOTHING if self._was_unmanaged else say("owner-left-meanwhile")
        hypervisor = self._cluster.pacemaker.harm_checks.hypervisor
        return await second_start_refusal(ManageRole(self._role, on=True), view, self._cluster.transports, hypervisor)

    def _override(self, view: View) -> overrides.Override:
        unit = find_unit(view, self._role)
        owner = left_roles.leaving_owner(unit, view) if unit else None
        if owner and not view.cib.pauses(self._role):  # it would lose its volumes, instead of migrating
            raise Refused(say("node-shutting-down", node=owner.name))
        return overrides.Override(self._role, meta={"maintenance": "true", ATTEMPT: self._attempt})

    def _task(self, view: View) -> Task:
        return Task(Phase.SUCCEEDED if self._has_ended else Phase.RUNNING)

    def _has_begun(self) -> bool:
        """An observation that cannot be trusted must not end the waiting: nothing would delete the pause then."""
        with suppress(Unreachable):
            return self._is_paused(self._cluster.view())
        return False

    def _is_paused(self, view: View) -> bool:
        unit = find_unit(view, self._role)
        is_new = self._label in overrides.labels(view.cib)  # an older observation may show an earlier pause
        return is_new and unit is not None and all(member.managed is False for member in unit.members)


class IgnoredFailures(MonitoringPause):
    """A context in which Pacemaker does not restart a guest that ends. It still moves the machine, and fails it over.

    Not on-fail=stop: Pacemaker would then stop a guest that is still running, because of an old failure in its records
    or a monitor script that fails during the shutdown.
    """

    prefix = overrides.SHUTDOWN_PREFIX
    part = "shutdown"

    async def _expiry(self) -> datetime | None:
        return await new_expiry(self._cluster.pacemaker)

    async def _before_end(self) -> tuple[overrides.Argv, ...]:
        """The role has been managed all the time."""
        return ()

    def _override(self, view: View) -> overrides.Override:
        definition = definition_of(self._role, view)
        if definition is None:
            raise Refused(say("role-unknown", role=self._role))
        return overrides.Override(definition.id, monitor={"on-fail": "ignore"})

    def _is_paused(self, view: View) -> bool:
        return self._label in overrides.labels(view.cib)
