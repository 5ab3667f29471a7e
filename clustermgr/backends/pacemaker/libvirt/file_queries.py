"""Reads many files, or their facts, on one host with few programs."""

import asyncio
from collections.abc import Awaitable, Callable, Collection, Sequence
from dataclasses import dataclass, field
from itertools import batched

from clustermgr.backends.pacemaker.libvirt import hosts
from clustermgr.backends.pacemaker.libvirt.xml.named_files import STAT, FileFacts, read_facts
from clustermgr.backends.pacemaker.parsing.document import UnreadableOutput
from clusters.contract.ssh.transport import Transport

FILES_AT_ONCE = 100
PROGRAMS_AT_ONCE = 4
READ = r"""
for file; do text=$(cat -- "$file" 2>&1); printf '%s\0%s\0' "$?" "$text"; done
"""


@dataclass(slots=True)
class Examined:
    """What a host reports of some paths. One that is neither `found` nor `missing` could not be examined.

    `real` is where the links in each path lead, as far as they exist.
    """

    real: dict[str, str] = field(default_factory=dict)
    found: dict[str, FileFacts] = field(default_factory=dict)
    missing: set[str] = field(default_factory=set)


async def examine(host: Transport, paths: Collection[str]) -> Examined:
    """Return the facts of files. Raises Refused, Unreachable or UnreadableOutput."""
    examined = Examined()
    for part in batched(sorted(paths), FILES_AT_ONCE, strict=False):
        argv = ("realpath", "--canonicalize-missing", "--zero", "--", *part)
        real = (await hosts.output_of(host, argv)).split("\0")[:-1]
        if len(real) != len(part):
            raise UnreadableOutput("realpath")
        examined.real |= zip(part, real, strict=True)
        finished = await hosts.run(host, (*STAT, *part))
        examined.found |= read_facts(finished.out, examined.real)
        failed = [path for path in part if path not in examined.found]
        errors = finished.err.splitlines()
        if len(failed) == len(errors):
            pairs = zip(failed, errors, strict=True)
            examined.missing |= {path for path, error in pairs if hosts.NO_SUCH_FILE.search(error)}
    return examined


async def read_texts(host: Transport, paths: Collection[str]) -> dict[str, str | None]:
    """Return the contents of files, and None for one that does not exist. One that cannot be read is left out.

    Raises Refused, Unreachable or UnreadableOutput.
    """
    texts: dict[str, str | None] = {}
    for part in batched(sorted(paths), FILES_AT_ONCE, strict=False):
        words = (await hosts.output_of(host, ("sh", "-c", READ, "read", *part))).split("\0")[:-1]
        if len(words) != 2 * len(part):
            raise UnreadableOutput("cat")
        for path, code, text in zip(part, words[::2], words[1::2], strict=True):
            if code == "0" or hosts.NO_SUCH_FILE.search(text):
                texts[path] = text if code == "0" else None
    return texts


async def for_each[T, R](values: Sequence[T], query: Callable[[T], Awaitable[R]]) -> list[R]:
    """Return the result of a query for each value. Only a few run together, because a host has few sessions."""
    results: list[R] = []
    for part in batched(values, PROGRAMS_AT_ONCE, strict=False):
        results += await asyncio.gather(*map(query, part))
    return results
