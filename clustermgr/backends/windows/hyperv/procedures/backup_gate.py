"""The gate before calls that change the checkpoints or files of a machine: no backup or replica may need them."""

from datetime import datetime

from clustermgr.backends.windows import clock
from clustermgr.backends.windows.acting.calls import Gate
from clustermgr.backends.windows.acting.checks import existing
from clustermgr.backends.windows.acting.endings import Failed
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.hyperv.procedures.file_gate import Unproven
from clustermgr.backends.windows.procedures.hypervisors import ask, has_tables
from clustermgr.backends.windows.reads import Part
from clusters.domain.commands import Command
from clusters.domain.messages import say
from clusters.domain.placement import backups
from vms.domain.actions import checkpoint_rules
from vms.domain.items import VirtualMachine


class BackupRuns(Failed):
    """The machine is being backed up."""


def backup_gate(run: Run, role: str, command: Command | None = None, after: Gate | None = None) -> Gate:
    """Return the gate for this machine. It also checks the checkpoints of `command`. A slower gate is passed before."""

    async def gate() -> datetime:
        proven_at = await after() if after else clock.now()
        if not await read_backup(run, role):
            await run.read(roles=(role,))  # it may have moved
            if not await read_backup(run, role):
                raise Unproven(say("machine-read-incomplete"))
        if reason := backups.refusal(backups.of_role(run.state, role)):
            raise BackupRuns(reason)
        if command and (reason := checkpoint_rules.refusal(run.state, command)):
            raise Failed(reason)
        return proven_at

    return gate


async def read_backup(run: Run, role: str) -> bool:
    """Read the status and the checkpoints of the machine, and return whether its node has reported both."""
    machine = existing(run.state, VirtualMachine, role)
    answer = await ask(run, machine.owner, Part.MACHINE, machine.uuid)
    if answer is None or not has_tables(answer, "hardware", "checkpoints"):
        return False
    return any(row.guid("Name") == machine.uuid for row in answer.records("machines"))
