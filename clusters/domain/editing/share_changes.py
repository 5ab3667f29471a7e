"""Checks changes of the file shares of a file server, and returns the shares after them."""

import re

from clusters.domain.commands import AddShare, Command, RemoveShare
from clusters.domain.items import Disk, Resource, Role
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.state import State
from clusters.domain.states import ResourceState, RoleType
from clusters.domain.values.file_shares import FileShare
from clusters.domain.values.traits import Trait

NAME = re.compile(r'[^\\/\[\]:|<>+=;,?*"]{1,80}')
FOLDER = re.compile(r'\\?[^\\/:|<>?*"]+(\\[^\\/:|<>?*"]+)*')
MAX_FOLDER = 200


def refusal(state: State, command: Command) -> Message:
    """Return why the share cannot be added or removed, or NOTHING."""
    if not isinstance(command, AddShare | RemoveShare):
        return NOTHING
    role = state.find(Role, command.role)
    if role is None:
        return say("no-such-object")
    if role.type is not RoleType.FILE_SERVER:
        return say("not-for-this-role")
    names = {share.name.casefold() for share in role.shares}
    if isinstance(command, RemoveShare):
        return NOTHING if command.share.casefold() in names else say("no-share-named", name=command.share)
    if not NAME.fullmatch(command.share) or not command.share.isprintable() or command.share != command.share.strip():
        return say("share-name-invalid")
    if command.share.casefold() in names:
        return say("share-name-in-use", name=command.share)
    folder = _folder(command)
    if len(folder) > MAX_FOLDER or not FOLDER.fullmatch(folder) or {"..", "."} & set(folder.split("\\")):
        return say("folder-invalid")
    disks = {disk.id for disk in disks_of(state, role.id)}
    return NOTHING if command.disk in disks else say("share-needs-disk-of-role")


def server_refusal(state: State, role: str) -> Message:
    """Return that Windows needs the file server online to change its shares, or NOTHING."""
    if Trait.WINDOWS not in state.cluster.traits or online_names(state, role):
        return NOTHING
    return say("windows-file-server-offline")


def online_names(state: State, role: str) -> tuple[str, ...]:
    """Return the client access names of the role that are online."""
    names = (resource for resource in state.resources_of(role) if resource.type == "network-name")
    return tuple(name.setting or name.name for name in names if name.state is ResourceState.ONLINE)


def shares_after(role: Role, command: AddShare | RemoveShare) -> tuple[FileShare, ...]:
    """Return the shares of the role after the command, by name."""
    others = [share for share in role.shares if share.name.casefold() != command.share.casefold()]
    if isinstance(command, AddShare):
        others.append(FileShare(command.share, command.disk, path_of(command)))
    return tuple(sorted(others, key=lambda share: share.name.casefold()))


def path_of(command: AddShare) -> str:
    """Return the folder of a new share, from the root of its disk."""
    return "\\" + _folder(command).lstrip("\\")


def disks_of(state: State, role: str) -> tuple[Disk, ...]:
    """Return the disks of a role."""
    return tuple(disk for resource in state.resources_of(role) if (disk := state.find(Disk, resource.id)))


def server_name(resources: tuple[Resource, ...]) -> str:
    """Return the client access name in the address of the shares, or ""."""
    return next((resource.setting or resource.name for resource in resources if resource.type == "network-name"), "")


def _folder(command: AddShare) -> str:
    return command.folder.strip() or f"Shares\\{command.share}"
