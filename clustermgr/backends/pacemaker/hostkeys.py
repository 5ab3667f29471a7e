"""Reads the host keys of machines before the first login. Only a jump host must be confirmed already."""

import asyncio

from clustermgr.backends.pacemaker.options import jump, transports
from clusters.contract.access_checks import JUMP, HostKey, Options, Secrets
from clusters.contract.ssh.connection import Connection
from clusters.contract.ssh.errors import TransportError
from clusters.contract.ssh.transport import Ssh
from clusters.domain.messages import Message


async def host_keys(options: Options, secrets: Secrets) -> dict[str, HostKey | Message]:
    """Return host keys by node name, and by JUMP. Machines that cannot be reached yet are left out. Raises Refused."""
    keys_by_node: dict[str, HostKey | Message] = {}
    jump_host = jump(options, secrets)
    if jump_host:
        keys_by_node[JUMP] = await _read_host_key(jump_host)
        await jump_host.close()
        if not options["jump"].get("host_key"):
            return keys_by_node
    machines = [transport for transport in transports(options, secrets) if isinstance(transport, Ssh)]
    keys = await asyncio.gather(*(_read_host_key(machine) for machine in machines))
    for machine in machines:
        await machine.close()
    return {**keys_by_node, **{machine.node: key for machine, key in zip(machines, keys, strict=True)}}


async def _read_host_key(machine: Connection | Ssh) -> HostKey | Message:
    try:
        key = await machine.host_key()
    except TransportError as error:
        return error.message
    public = key.export_public_key().decode().strip()
    return HostKey(public, key.get_algorithm(), key.get_fingerprint())
