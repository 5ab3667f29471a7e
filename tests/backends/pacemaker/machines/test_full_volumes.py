"""A machine that libvirt has paused because of its storage says so, and can be resumed."""

from contextlib import nullcontext

import pytest

from clustermgr.backends.pacemaker.libvirt.acting import power
from clustermgr.backends.pacemaker.libvirt.hosts import VIRSH, VIRSH_READ
from clusters.contract.backend import Refused
from clusters.contract.ssh.transport import Finished
from clusters.domain.actions import admission
from clusters.domain.actions.definition import ActionContext
from clusters.domain.incidents.conditions.problems import role_problems
from clusters.domain.incidents.paused_machines import PAUSED_BY_STORAGE
from clusters.domain.items import Role
from tests.backends.pacemaker.machines.test_libvirt import HEALTHY, cluster, machine_statistics
from vms.domain.commands import LiveMigrate, ResumeMachine, ShutDownMachine

FULL = machine_statistics("vm1", state=3, reason=5)
FAILED_POST_COPY = machine_statistics("vm2", state=3, reason=13)


async def test_only_a_storage_error_can_be_resumed_and_is_the_reason_of_the_incident():
    backend, _ = cluster("healthy", HEALTHY | {"node1": FULL, "node2": FAILED_POST_COPY})
    state = (await backend.observe("")).state
    commands = ResumeMachine("vm1"), ResumeMachine("vm2"), ShutDownMachine("vm1"), LiveMigrate("vm1", "2")
    codes = [admission.refusal(command, ActionContext(state)).code for command in commands]
    assert codes == ["", "not-paused", PAUSED_BY_STORAGE.code, PAUSED_BY_STORAGE.code]
    assert [problem.summary for problem in role_problems(state.find(Role, "vm1"), state)] == [PAUSED_BY_STORAGE]


@pytest.mark.parametrize(
    ("afterwards", "code"), [(HEALTHY["node1"], ""), (FULL, PAUSED_BY_STORAGE.code), ("", "guest-not-resumed")]
)
async def test_resuming_succeeds_only_if_the_guest_keeps_running(monkeypatch, afterwards, code):
    monkeypatch.setattr(power, "RETRY_WRITE_SECONDS", 0)
    backend, nodes = cluster("healthy", HEALTHY | {"node1": FULL})
    nodes["node1"].answers[*VIRSH_READ, "domstats", "--nowait", "--state", "vm1"] = Finished(0, afterwards, "")
    await backend.observe("")
    with pytest.raises(Refused, match=code) if code else nullcontext():
        await backend.submit("k", ResumeMachine("vm1"))


async def test_resuming_sets_the_clock_and_needs_no_guest_agent():
    backend, nodes = cluster("healthy", HEALTHY | {"node1": machine_statistics("vm1", state=3, reason=1)})
    set_clock = ("timeout", "4", *VIRSH, "domtime", "--domain", "vm1", "--now")
    await backend.observe("")
    nodes["node1"].answers[*VIRSH, "resume", "--domain", "vm1"] = Finished(0, "", "")
    nodes["node1"].default = Finished(124, "", "")
    await backend.submit("k", ResumeMachine("vm1"))
    assert set_clock in nodes["node1"].calls
