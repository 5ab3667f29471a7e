"""Reads lists of roles as users type them: names in any letter case, with * for any text."""

import re
from fnmatch import fnmatchcase

from clusters.domain.items import Role
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.state import State
from clusters.domain.states import INTERNAL_ROLES


def parts(text: str) -> tuple[str, ...]:
    """Return the names of a list with commas, semicolons or line breaks."""
    return tuple(dict.fromkeys(part.strip() for part in re.split(r"[,;\n]", text) if part.strip()))


def find_roles(state: State, text: str) -> tuple[str, ...]:
    """Return the ids of the listed roles. Names without a role are left out."""
    return tuple(dict.fromkeys(role for part in parts(text) for role in _matching(state, part)))


def unknown_role(state: State, text: str) -> Message:
    """Return the first name that no role has, or NOTHING."""
    return next((say("no-role-named", name=part) for part in parts(text) if not _matching(state, part)), NOTHING)


def _matching(state: State, name: str) -> list[str]:
    if state.find(Role, name):
        return [name]
    wanted = name.casefold()
    roles = [role for role in state.all(Role) if role.type not in INTERNAL_ROLES]
    if "*" in wanted:
        pattern = wanted.replace("[", "[[]").replace("?", "[?]")
        return sorted(role.id for role in roles if fnmatchcase(role.name.casefold(), pattern))
    named = [role.id for role in roles if wanted in (role.name.casefold(), role.id.casefold())]
    if named:
        return named[:1]
    managed = [role.id for role in roles if managed_machine(role.name).casefold() == wanted]
    return managed if wanted and len(managed) == 1 else []


def managed_machine(role_name: str) -> str:
    """Return "web01" for the role that Virtual Machine Manager names "SCVMM web01 Resources", otherwise "".

    No other role is found by the name of its machine. Hyper-V allows that name twice, so a repeated deletion would
    reach the second machine.
    """
    prefix, _space, rest = role_name.partition(" ")
    return rest.rpartition(" ")[0] if prefix == "SCVMM" else ""
