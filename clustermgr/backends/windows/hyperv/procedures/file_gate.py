"""The gate before calls that delete, move or merge the file of a disk: no other machine may need it."""

import asyncio
from collections.abc import Collection, Iterable
from dataclasses import replace
from datetime import datetime
from functools import partial
from itertools import product

from clustermgr.backends.windows import clock
from clustermgr.backends.windows.acting.calls import Call, Gate, step
from clustermgr.backends.windows.acting.checks import existing
from clustermgr.backends.windows.acting.endings import Declined, Failed
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.hyperv.procedures.placed_machines import Placed, exact, last_seen, placed, user_of
from clustermgr.backends.windows.procedures.hypervisors import ask, has_tables, inventories, runs_machines
from clustermgr.backends.windows.reads import Part
from clustermgr.backends.windows.state.records import Record, safe_text
from clusters.domain.items import Disk, Role
from clusters.domain.messages import say
from clusters.domain.requests import harm_gate
from clusters.domain.state import State
from vms.domain.items import VirtualMachine
from vms.domain.windows import windows_paths as paths

IN_USE = "WsfcFileInUse"


class Needed(Failed):
    """Another machine needs a file."""


class Unproven(Failed):
    """The console cannot tell whether another machine needs a file."""


def file_gate(
    run: Run, files: Collection[str], own: VirtualMachine | None = None, *, parents_of_roles: bool = False
) -> Gate:
    """Return the gate for these files. `own` is the machine that may have them.

    Parents take a read for each machine. Those of roles can be left out before a deletion, because the node that
    deletes a file knows all roles and checks them itself.
    """
    return partial(_pass, run, files, own, parents_of_roles)


def merge_gate(run: Run, role: str) -> Gate:
    """Return the gate for deleting checkpoints of this machine.

    No table says which files belong to a checkpoint. But each of them continues a disk of the machine, so a machine
    that needs one of them needs that disk too. The parent of that disk does not change.
    """

    async def gate() -> datetime:
        machine = existing(run.state, VirtualMachine, role)
        if (rows := await _read_files(run, machine.owner, machine.uuid)) is None:
            raise Unproven(say("hyperv-disks-of-machine-unread", name=machine.name))
        chains = {exact(row, "Path"): paths.compared(exact(row, "ParentPath")) for row in rows}
        merged = {parent for path, parent in chains.items() if _is_of_checkpoint(path)}
        unchanged = set(chains.values()) - merged
        disks = [path for path in chains if not _is_of_checkpoint(path) and paths.compared(path) not in unchanged]
        disks += map(paths.without_checkpoint, _unlisted((disk.path for disk in machine.disks), rows))
        return await _pass(run, disks, machine, parents_of_roles=True)

    return gate


async def _pass(run: Run, files: Collection[str], own: VirtualMachine | None, parents_of_roles: bool) -> datetime:
    nodes = [node.id for node in run.state.nodes()]
    is_shared = any(is_in_share(run.state, path) for path in files)  # their permissions do not name the machines
    parents: dict[str, tuple[str, ...]] = {}

    def unread(machines: Iterable[Placed]) -> list[Placed]:
        """Return the machines about whose parents the gate needs an answer, and has none."""
        return [m for m in machines if (parents_of_roles or is_shared or not m.is_role) and m.uuid not in parents]

    asked, present, absent = await _read_others(run, nodes, own)
    on_shares = [machine for machine in present if any(map(paths.is_on_share, machine.disks))]
    wanted = dict.fromkeys(unread(present) + on_shares)
    if (wanted or unread(absent)) and len(asked) == len(nodes):
        await asyncio.gather(*(_read_parents(run, [m for m in wanted if m.node == node], parents) for node in nodes))
        roles = [machine.uuid for machine in unread(present + absent) if machine.is_role]
        if roles and not is_shared and await _permissions_prove_unused(run, files, own, roles):
            parents |= dict.fromkeys(roles, ())
        asked, present, absent = await _read_others(run, nodes, own)  # the first answers may be old by now
    _refuse_used(files, [replace(m, disks=(*m.disks, *parents.get(m.uuid, ()))) for m in present + absent])
    proofs = [harm_gate.Proof(node, frozenset(), at) for node, at in asked.items()]
    if closed := harm_gate.check(nodes, proofs, clock.now()):
        raise Unproven(say("hyperv-machines-unread", nodes=",".join(closed.unanswered)))
    if names := [machine.name for machine in unread(present + absent)]:
        raise Unproven(say("hyperv-disks-of-machine-unread", name=min(names)))
    return min(asked.values())


async def _read_others(
    run: Run, nodes: Collection[str], own: VirtualMachine | None
) -> tuple[dict[str, datetime], list[Placed], list[Placed]]:
    """Return when each node was asked, the other machines on the nodes, and the roles that no Hyper-V has.

    The configuration of such a role is offline. Its disks are as they were last seen.
    """
    try:
        answers = await inventories(run, nodes)
    except Failed as failed:
        raise Unproven(failed.message) from failed
    # Running machines without a single disk are too unlikely to prove that a file is free.
    answers = {node: answer for node, answer in answers.items() if answer.drives or not runs_machines(run.state, node)}
    skipped = {own.uuid} if own else set()
    present = [m for node, a in answers.items() for m in placed(a.hardware, a.drives, node) if m.uuid not in skipped]
    skipped |= {machine.uuid for machine in present}
    absent = [machine for machine in last_seen(run.state) if machine.is_role and machine.uuid not in skipped]
    return {node: answer.asked_at for node, answer in answers.items()}, present, absent


def _refuse_used(files: Collection[str], others: Collection[Placed]) -> None:
    for path in files:
        if user := user_of(others, path):
            raise Needed(say("hyperv-file-used-by", file=safe_text(path), name=user.name))
    for path, machine in product(files, others):
        if alias := safe_text(machine.alias_of(path)):
            raise Unproven(say("hyperv-file-may-be-on-share", file=safe_text(path), name=machine.name, other=alias))


async def _permissions_prove_unused(
    run: Run, files: Collection[str], own: VirtualMachine | None, machines: list[str]
) -> bool:
    """Return whether a node finds none of these ids in the permissions of the disks. Raises Needed if it finds one."""
    disks = [path for path in files if not _is_of_checkpoint(path)]
    for path in disks:
        try:
            await run.query(Call((step("Get-WsfcFile", Unused=path, By=machines),), owner_of=own.id if own else ""))
        except Failed as failed:
            if isinstance(failed, Declined) and failed.error_id == IN_USE:
                raise Needed(say("hyperv-file-in-use", file=safe_text(path))) from failed
            return False
    return all(machines) and (bool(disks) or not files)


async def _read_parents(run: Run, machines: Collection[Placed], parents: dict[str, tuple[str, ...]]) -> None:
    """Add the files that the disks of these machines continue, for each machine that can be read completely."""
    for machine in machines:
        rows = await _read_files(run, machine.node, machine.uuid)
        if rows is not None and not _unlisted(machine.disks, rows):
            parents[machine.uuid] = tuple(filter(None, (exact(row, "ParentPath") for row in rows)))


async def _read_files(run: Run, node: str, machine: str) -> list[Record] | None:
    answer = await ask(run, node, Part.MACHINE_FILES, machine)
    return answer.records("files") if answer and has_tables(answer, "files") else None


def _unlisted(disks: Iterable[str], files: Iterable[Record]) -> list[str]:
    """Return the disks with checkpoints that this table lacks. Their parents are unknown."""
    listed = {paths.compared(paths.without_checkpoint(exact(row, "Path"))) for row in files}
    return [d for d in disks if _is_of_checkpoint(d) and paths.compared(paths.without_checkpoint(d)) not in listed]


def _is_of_checkpoint(path: str) -> bool:
    return paths.without_checkpoint(path) != path


def is_in_share(state: State, path: str) -> bool:
    """Return whether a file server of the cluster shares a folder that contains this file."""
    roots = {disk.id: disk.path.rstrip("\\") for disk in state.all(Disk)}
    folders = (roots.get(share.disk, "") + share.path for role in state.all(Role) for share in role.shares)
    return any(paths.is_in(path, folder) for folder in folders)
