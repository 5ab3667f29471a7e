"""The gate before calls that delete, move or merge the file of a disk: no other machine may need it."""

import asyncio
from collections.abc import Collection
from dataclasses import replace
from datetime import UTC, datetime
from functools import partial

from clusters.backends.windows.acting.calls import Gate
from clusters.backends.windows.acting.endings import Failed
from clusters.backends.windows.acting.run import Run
from clusters.backends.windows.procedures.hypervisors import ask, has_tables, inventories
from clusters.backends.windows.reads import Part
from clusters.backends.windows.state.records import safe_text
from clusters.domain import harm_gate
from clusters.domain.messages import say
from vms.backends.hyperv.procedures.placed_machines import Placed, exact, last_seen, placed, user_of
from vms.domain.items import VirtualMachine


class Needed(Failed):
    """Another machine needs a file."""


class Unproven(Failed):
    """The console cannot tell whether another machine needs a file."""


def file_gate(run: Run, files: Collection[str], own: Collection[str] = (), *, parents_of_roles: bool = False) -> Gate:
    """Return the gate for these files. `own` are the ids of the machines that may have them.

    Parents take a read for each machine. Those of roles can be left out before a deletion, because the node that
    deletes a file knows all roles and checks them itself.
    """
    return partial(_pass, run, files, own, parents_of_roles)


async def _pass(run: Run, files: Collection[str], own: Collection[str], parents_of_roles: bool) -> datetime:
    nodes = [node.id for node in run.state.nodes()]
    parents: dict[str, tuple[str, ...]] = {}

    async def read_others() -> tuple[dict[str, datetime], list[Placed], list[Placed]]:
        """Return when each node was asked, the other machines, and those whose parents are still to be read."""
        try:
            answers = await inventories(run, nodes)
        except Failed as failed:
            raise Unproven(failed.message) from failed
        machines = [m for node, a in answers.items() for m in placed(a.hardware, a.drives, node) if m.uuid not in own]
        unread = [m for m in machines if (parents_of_roles or not m.is_role) and m.uuid not in parents]
        return {node: answer.asked_at for node, answer in answers.items()}, machines, unread

    asked, others, unread = await read_others()
    if unread and len(asked) == len(nodes):
        await asyncio.gather(*(_read_parents(run, [m for m in unread if m.node == node], parents) for node in nodes))
        asked, others, unread = await read_others()  # the first answers may be old by now
    # No Hyper-V has a role whose configuration is offline.
    present = {machine.uuid for machine in others}.union(own)
    absent = [machine for machine in last_seen(run.state) if machine.is_role and machine.uuid not in present]
    others = [replace(machine, disks=(*machine.disks, *parents.get(machine.uuid, ()))) for machine in others + absent]
    for path in files:
        if user := user_of(others, path):
            raise Needed(say("hyperv-file-used-by", file=safe_text(path), name=user.name))
    proofs = [harm_gate.Proof(node, frozenset(), at) for node, at in asked.items()]
    if closed := harm_gate.check(nodes, proofs, datetime.now(UTC)):
        raise Unproven(say("hyperv-machines-unread", nodes=",".join(closed.unanswered)))
    never_read = (m for m in run.state.all(VirtualMachine) if not m.is_hardware_known and m.uuid not in present)
    if names := [m.name for m in unread] + [m.name for m in never_read if parents_of_roles]:
        raise Unproven(say("hyperv-disks-of-machine-unread", name=min(names)))
    return min(asked.values())


async def _read_parents(run: Run, machines: Collection[Placed], parents: dict[str, tuple[str, ...]]) -> None:
    """Add the files that the disks of these machines continue, for each machine that can be read completely."""
    for machine in machines:
        answer = await ask(run, machine.node, Part.MACHINE_FILES, machine.uuid)
        if answer and has_tables(answer, "files"):
            parents[machine.uuid] = tuple(filter(None, (exact(row, "ParentPath") for row in answer.records("files"))))
