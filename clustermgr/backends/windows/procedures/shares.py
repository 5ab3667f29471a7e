"""Adds and removes the file shares of a file server. Only its owner node has them, and only while it is online."""

import re
from collections.abc import Callable

from clustermgr.backends.windows.acting.calls import NO_OUTPUT, Call, step
from clustermgr.backends.windows.acting.checks import Check, View, existing, read_on
from clustermgr.backends.windows.acting.endings import Failed
from clustermgr.backends.windows.acting.handlers import handles
from clustermgr.backends.windows.acting.run import Run
from clustermgr.backends.windows.procedures.goals import STORAGE, achieve, leaving, refuse, rows
from clustermgr.backends.windows.reads import Part, Read
from clustermgr.backends.windows.state.records import Record
from clusters.domain.commands import AddShare, RemoveShare
from clusters.domain.editing import share_changes
from clusters.domain.items import Disk, Role
from clusters.domain.messages import say
from clusters.domain.state import State

DRIVE = re.compile(r"[A-Za-z]:")


@handles(AddShare)
async def add_share(run: Run, command: AddShare) -> None:
    async def plan() -> tuple[str, str]:
        await run.read(STORAGE)
        view = await _checked(run, command)
        root = view.item(Disk, command.disk).path.rstrip("\\")
        if not DRIVE.fullmatch(root):
            raise Failed(say("windows-disk-without-letter", disk=command.disk))
        return share_changes.online_names(view.state, command.role)[0], root + share_changes.path_of(command)

    def is_shared(view: View) -> bool:
        """A share of another folder is somebody else's."""
        return any(row.lookup("Path") == path.casefold() for row in _rows(view, command))

    scope, path = await run.step("plan", plan)
    await run.send("folder", Call((step("New-WsfcFile", Path=path),), owner_of=command.role))
    with leaving(say("windows-folder-remains", path=path)):
        steps = step("New-SmbShare", Name=command.share, Path=path, ScopeName=scope), NO_OUTPUT
        await achieve(run, "share", Call(steps, owner_of=command.role), _of_shares(command.role, is_shared))


@handles(RemoveShare)
async def remove_share(run: Run, command: RemoveShare) -> None:
    async def plan() -> tuple[str, str]:
        if not (found := _rows(await _checked(run, command), command)):
            raise Failed(say("no-share-named", name=command.share))
        return found[0].raw("Name"), found[0].raw("ScopeName")

    def is_removed(view: View) -> bool:
        """A file server that is offline lists no shares at all."""
        is_listed = any(row.raw("ScopeName") == scope for row in _rows(view, command))
        return not is_listed and not share_changes.server_refusal(view.state, command.role)

    name, scope = await run.step("plan", plan)
    if re.search(r"[*?\[]", name + scope):  # the cmdlet would take it as a pattern
        raise Failed(say("share-name-invalid"))
    steps = step("Remove-SmbShare", Name=name, ScopeName=scope, Force=True, Confirm=False), NO_OUTPUT
    await achieve(run, "share", Call(steps, owner_of=command.role), _of_shares(command.role, is_removed))


async def _checked(run: Run, command: AddShare | RemoveShare) -> View:
    """Read the shares. Raises Failed if the command is not possible."""
    state = (await run.read(roles=(command.role,))).state
    existing(state, Role, command.role)
    refuse(share_changes.server_refusal(state, command.role))
    view = await run.read(_read_of_owner(state, command.role))
    rows(view, "shares")
    refuse(share_changes.refusal(view.state, command) or share_changes.server_refusal(view.state, command.role))
    return view


def _rows(view: View, command: AddShare | RemoveShare) -> list[Record]:
    """Return the shares of the role that have the name in the command."""
    scopes = {name.casefold() for name in share_changes.online_names(view.state, command.role)}
    of_role = (row for row in rows(view, "shares") if row.lookup("ScopeName") in scopes)
    return [row for row in of_role if row.text("Name").casefold() == command.share.casefold()]


def _of_shares(role: str, result: Callable[[View], bool]) -> Check[bool]:
    return Check(result, [role], lambda state: [_read_of_owner(state, role)])


def _read_of_owner(state: State, role: str) -> Read:
    return read_on(state, existing(state, Role, role).owner, Part.HOST)
