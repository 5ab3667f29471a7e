"""Reads the definitions of a host's machines from libvirt, many of them with one run of `virsh`."""

import re
import secrets
import shlex
from collections.abc import Sequence
from functools import lru_cache

from clustermgr.backends.pacemaker.libvirt.hosts import VIRSH_READ
from clustermgr.backends.pacemaker.libvirt.xml.domain_xml import Domain, read_domain
from clustermgr.backends.pacemaker.parsing.document import UnreadableOutput
from clusters.contract.ssh.transport import Transport, query

DEADLINE_SECONDS = 8.0
MAX_AT_ONCE = 128
# virsh splits a line of several commands itself. Any other name is read alone, as an argument of its own.
PLAIN_NAME = re.compile(r"\w[\w .+@:=,()-]{0,200}")


async def read_definition(host: Transport, name: str, *options: str) -> Domain | None:
    """Return the definition of one machine, or None if it is not readable. Raises TransportError."""
    finished = await host.run(query(*VIRSH_READ, "dumpxml", *options, "--domain", name), DEADLINE_SECONDS)
    return domain_in(finished.out) if finished.code == 0 else None


async def read_definitions(host: Transport, names: Sequence[str], *options: str) -> dict[str, Domain]:
    """Return by name the definitions that one run prints. The caller reads the others alone. Raises TransportError."""
    plain = [name for name in names if PLAIN_NAME.fullmatch(name)][:MAX_AT_ONCE]
    if len(plain) < 2:
        return {}
    mark = secrets.token_hex(16)  # the metadata of a machine can contain any text, also another definition
    commands = (f"{shlex.join(('dumpxml', *options, '--domain', name))}; echo {mark}" for name in plain)
    finished = await host.run(query(*VIRSH_READ, "; ".join(commands)), DEADLINE_SECONDS)
    texts = finished.out.split(mark)[:-1]
    domains = zip(plain, (domain_in(text.strip()) for text in texts), strict=False)
    return {name: domain for name, domain in domains if domain and domain.name == name}


@lru_cache(maxsize=2048)  # definitions are read again regularly, and seldom change
def domain_in(text: str) -> Domain | None:
    """Return the definition in a text, or None if it is none."""
    try:
        return read_domain(text)
    except UnreadableOutput:
        return None
