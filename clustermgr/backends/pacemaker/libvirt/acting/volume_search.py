"""Searches a shared volume at any depth for the files that can name others: definitions and disk images."""

import re
from dataclasses import dataclass

from clustermgr.backends.pacemaker.libvirt import hosts
from clustermgr.backends.pacemaker.libvirt.offer_parsing import DEFINITION_ENDING, IMAGE_ENDINGS, SKIP_SYSTEM_FOLDERS
from clusters.contract.backend import Unreachable
from clusters.contract.ssh.transport import Finished, Transport
from clusters.domain.messages import Message, say, to_parameter

SEARCH_SECONDS = 20.0  # the harm gate accepts no answer that is older than 30 seconds
# grep ends with 1 if none of the files describes a machine, and with 2 if it could not read one.
WITH_MACHINE = """
grep --files-with-matches --null --extended-regexp '<domain([[:space:]>]|$)' -- "$@" || [ $? = 1 ]
"""
WANTED = (
    "-regextype", "posix-extended", *SKIP_SYSTEM_FOLDERS,
    "-type", "f", "-iregex", f".*({'|'.join(map(re.escape, IMAGE_ENDINGS))})", "-print0", "-o",
    "-iname", f"*{DEFINITION_ENDING}", "-xtype", "f", "-exec", "sh", "-c", WITH_MACHINE, "search", "{}", "+",
)  # fmt: skip
DENIED = re.compile(r"\S*(?:find|grep): '?(.*?)'?: Permission denied")
MAX_REASON = 300


@dataclass(frozen=True, slots=True)
class VolumeFiles:
    """What a search has found. `gaps` say where it could not look."""

    definitions: tuple[str, ...] = ()
    images: tuple[str, ...] = ()
    gaps: tuple[Message, ...] = ()


async def search_volume(host: Transport, volume: str, folder: str) -> VolumeFiles:
    try:
        finished = await hosts.run(host, ("find", f"{folder.rstrip('/')}/", *WANTED), deadline_s=SEARCH_SECONDS)
    except Unreachable as error:
        return VolumeFiles(gaps=(say("volume-search-unanswered", disk=volume, why=to_parameter([error.message])),))
    paths = finished.out.split("\0")[:-1]
    return VolumeFiles(
        tuple(path for path in paths if path.lower().endswith(DEFINITION_ENDING)),
        tuple(path for path in paths if path.lower().endswith(IMAGE_ENDINGS)),
        _gaps(finished, volume),
    )


def _gaps(finished: Finished, volume: str) -> tuple[Message, ...]:
    """Return why the search is incomplete. A file that was deleted during the search leaves no gap."""
    if finished.code == 0:
        return ()
    errors = finished.err.splitlines() if finished.code == 1 else []
    return tuple(
        say("path-unreadable", path=denied[1])
        if (denied := DENIED.fullmatch(error))
        else say("volume-search-failed", disk=volume, reason=error[:MAX_REASON])
        for error in errors or [f"find: rc {finished.code}"]
        if not hosts.NO_SUCH_FILE.search(error)
    )
