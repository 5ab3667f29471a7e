"""Recognizes the operating system of a template, a disk or an installation medium by its name."""

import re

from clusters.domain.state import State
from clusters.domain.values.traits import Trait
from vms.domain.hardware import GuestSystem
from vms.domain.items import StoredFile

OTHERS = re.compile(
    r"linux|buntu|debian|fedora|centos|freebsd|openbsd|opensuse|(?<![a-z])(rhel|rocky|alma|sles?|alpine)(?![a-z])"
)
OF_MICROSOFT = re.compile(
    r"(x64|x86|amd64)fre(?!e[a-z])|(?<![a-z])(win[-_ ]?(server|srv|svr|pro|ent|7|8|10|11|20[0-9]{2})|ws20[0-9]{2})"
)
"""As in SERVER_EVAL_x64FRE_en-us.iso, Win11_24H2_English_x64.iso and SW_DVD9_Win_Server_STD_CORE_2022.ISO."""


def system_named(name: str) -> GuestSystem | None:
    name = name.lower()
    if "windows" in name:
        return GuestSystem.WINDOWS
    if OTHERS.search(name):
        return GuestSystem.OTHER
    return GuestSystem.WINDOWS if OF_MICROSOFT.search(name) else None


def system_in(file: StoredFile) -> GuestSystem | None:
    return system_named(f"{file.guest_os} {file.name}")


def likely_system(state: State, file: StoredFile | None) -> GuestSystem:
    """Return the system in the file, or else the one that is usual for this kind of cluster."""
    if file and (named := system_in(file)) is not None:
        return named
    if Trait.MACHINE_FILES in state.cluster.traits or (file and file.cloud_init):
        return GuestSystem.OTHER
    return GuestSystem.WINDOWS
