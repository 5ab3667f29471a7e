"""A permanent SSH connection to one machine: its host key, the login, and the jump host.

The host key must equal the confirmed one, from the options or a known_hosts file. Private keys are read for the login
and not kept.
"""

import asyncio
import contextlib
import errno
import os
import re
from collections.abc import AsyncIterator, Sequence
from dataclasses import dataclass
from pathlib import Path

import asyncssh

from clusters.contract.access_checks import Secrets
from clusters.contract.backend import BackendError
from clusters.contract.ssh.errors import (
    AgentError,
    AuthenticationRefused,
    CredentialError,
    HostKeyChanged,
    HostKeyNotConfirmed,
    KeyFileError,
    KeyRefused,
    NotReached,
    TransportError,
    WrongHostKey,
)

CONNECT_TIMEOUT_SECONDS = 5.0
# A broken cable causes no error, so a lost connection is detected after three of these.
KEEPALIVE_INTERVAL_SECONDS = 2.0
KEEPALIVE_COUNT_MAX = 3
REFUSED_PAUSE_SECONDS = 60.0  # after a refused key or a wrong host key: repeated attempts can lock the account
AGENT_VARIABLE = "SSH_AUTH_SOCK"
NO_KNOWN_HOSTS = ((), (), ())  # asyncssh then asks `_HostKeyRecorder`; None would accept every key
# Requested in this order after the type of the confirmed key, so that a machine always shows the same one of its keys.
HOST_KEY_ALGORITHMS = (
    "ssh-ed25519", "ecdsa-sha2-nistp256", "ecdsa-sha2-nistp384", "ecdsa-sha2-nistp521", "rsa-sha2-512", "rsa-sha2-256",
)  # fmt: skip


async def no_secrets(name: str) -> str:
    """Raise LookupError. This is the default where no private keys are stored."""
    raise LookupError(name)


@dataclass(frozen=True, slots=True)
class Address:
    """Address of an SSH server, and the keys. The login uses `key_file`, `credential` or `agent`. The host key is
    `host_key` (a line of a known_hosts file without the name) or is in `known_hosts_file`."""

    host: str
    user: str
    key_file: Path | None = None
    known_hosts_file: Path | None = None
    port: int = 22
    credential: str = ""
    agent: bool = False
    host_key: str = ""


class _HostKeyRecorder(asyncssh.SSHClient):
    """Records the host key, and accepts only the confirmed one.

    asyncssh does not get that key: it would then ask only for its type, and not show a new key of another type.
    """

    def __init__(self, confirmed: asyncssh.SSHKey | None = None) -> None:
        self._confirmed = confirmed
        self.key: asyncssh.SSHKey | None = None

    def validate_host_public_key(self, host: str, addr: str, port: int, key: asyncssh.SSHKey) -> bool:
        self.key = key
        return self._confirmed is not None and key.public_data == self._confirmed.public_data


class Connection:
    """A shared connection, opened at the first use and again after a loss. `name` is the name of the machine in errors.
    Connections through a jump host share its connection with `share` and `close`."""

    def __init__(
        self, name: str, address: Address, jump_host: Connection | None = None, secrets: Secrets = no_secrets
    ) -> None:
        self.name = name
        self.address = address
        self._jump_host = jump_host.share() if jump_host else None
        self._secrets = secrets
        self._connection: asyncssh.SSHClientConnection | None = None
        self._connecting = asyncio.Lock()
        self._refusal: tuple[float, TransportError] | None = None
        self._users = 0

    def share(self) -> Connection:
        """Return this connection for one more user, which has to close it."""
        self._users += 1
        return self

    async def close(self) -> None:
        """Release the connection. The last user closes it."""
        self._users = max(0, self._users - 1)
        if self._users:
            return
        connection = self._connection
        self._connection = None
        if connection:
            connection.abort()
            with contextlib.suppress(TimeoutError):
                async with asyncio.timeout(CONNECT_TIMEOUT_SECONDS):
                    await connection.wait_closed()
        if self._jump_host:
            await self._jump_host.close()

    async def open(self) -> asyncssh.SSHClientConnection:
        """Return the open connection. Raises TransportError."""
        async with self._connecting:
            if self._connection is None or self._connection.is_closed():
                self._connection = None
                self._connection = await self._connect()
            return self._connection

    async def host_key(self) -> asyncssh.SSHKey:
        """Return the key that the machine shows now, without a login. Raises TransportError."""
        tunnel = await self._jump_host.open() if self._jump_host else ()
        recorder = _HostKeyRecorder()
        async with self._translated_errors(recorder):
            with contextlib.suppress(asyncssh.HostKeyNotVerifiable):
                async with asyncio.timeout(CONNECT_TIMEOUT_SECONDS):
                    await self._open_connection(recorder, tunnel, client_keys=None, known_hosts=NO_KNOWN_HOSTS)
            if recorder.key is None:
                raise NotReached(self.name, reason="no host key")
            return recorder.key

    async def _connect(self) -> asyncssh.SSHClientConnection:
        now = asyncio.get_running_loop().time()
        if self._refusal and now < self._refusal[0]:
            raise self._refusal[1]
        tunnel = await self._jump_host.open() if self._jump_host else ()
        confirmed = _public_key(self.name, self.address.host_key) if self.address.host_key else None
        recorder = _HostKeyRecorder(confirmed)
        try:
            known_hosts = NO_KNOWN_HOSTS if confirmed else self._known_hosts_file()
            async with self._login() as keys, self._translated_errors(recorder):
                return await self._open_connection(recorder, tunnel, client_keys=keys, known_hosts=known_hosts)
        except (WrongHostKey, HostKeyChanged, AuthenticationRefused, KeyRefused) as refusal:
            self._refusal = (now + REFUSED_PAUSE_SECONDS, refusal)
            raise

    async def _open_connection(
        self,
        recorder: _HostKeyRecorder,
        tunnel: asyncssh.SSHClientConnection | tuple[()],
        client_keys: object,
        known_hosts: object,
    ) -> asyncssh.SSHClientConnection:
        address = self.address
        return await asyncssh.connect(
            address.host,
            address.port,
            tunnel=tunnel,
            client_factory=lambda: recorder,
            username=address.user,
            known_hosts=known_hosts,
            server_host_key_algs=() if isinstance(known_hosts, str) else self._host_key_algorithms(),
            client_keys=client_keys,
            preferred_auth=["publickey"],
            agent_path=None,
            config=None,
            connect_timeout=CONNECT_TIMEOUT_SECONDS,
            login_timeout=CONNECT_TIMEOUT_SECONDS,
            keepalive_interval=KEEPALIVE_INTERVAL_SECONDS,
            keepalive_count_max=KEEPALIVE_COUNT_MAX,
        )

    # host key

    def _known_hosts_file(self) -> str:
        """Return the file with the confirmed host keys. Raises TransportError."""
        address = self.address
        if address.known_hosts_file is None:
            raise HostKeyNotConfirmed(self.name)
        self._require_readable(address.known_hosts_file)
        return str(address.known_hosts_file)

    def _host_key_algorithms(self) -> list[str]:
        confirmed = self.address.host_key.partition(" ")[0]
        is_rsa = confirmed == "ssh-rsa"
        preferred = [name for name in HOST_KEY_ALGORITHMS if name == confirmed or (is_rsa and "rsa" in name)]
        return [*preferred, *(name for name in HOST_KEY_ALGORITHMS if name not in preferred)]

    # login

    @contextlib.asynccontextmanager
    async def _login(self) -> AsyncIterator[Sequence[object]]:
        """Provide the keys for the login. Raises TransportError."""
        address = self.address
        if address.agent:
            async with self._agent_keys() as keys:
                yield keys
        elif address.credential:
            yield [await self._stored_key(address.credential)]
        elif address.key_file:
            self._require_readable(address.key_file)
            yield [str(address.key_file)]
        else:
            raise CredentialError(self.name)

    async def _stored_key(self, name: str) -> asyncssh.SSHKey:
        try:
            return asyncssh.import_private_key(await self._secrets(name))
        except BackendError as error:
            translated = CredentialError(self.name)
            translated.message = error.message
            raise translated from error
        except (asyncssh.KeyImportError, LookupError) as error:
            raise CredentialError(self.name) from error

    @contextlib.asynccontextmanager
    async def _agent_keys(self) -> AsyncIterator[Sequence[object]]:
        path = os.environ.get(AGENT_VARIABLE, "")
        try:
            async with asyncio.timeout(CONNECT_TIMEOUT_SECONDS):
                agent = await asyncssh.connect_agent(path)
                keys = await agent.get_keys()
        except (OSError, ValueError, TimeoutError, asyncssh.Error) as error:
            raise AgentError(self.name) from error
        try:
            if not keys:
                raise AgentError(self.name)
            yield keys
        finally:
            agent.close()

    def _require_readable(self, file: Path) -> None:
        if not os.access(file, os.R_OK):
            raise KeyFileError(self.name, file=file)

    @contextlib.asynccontextmanager
    async def _translated_errors(self, recorder: _HostKeyRecorder) -> AsyncIterator[None]:
        """Turn errors of asyncssh and the system into TransportError."""
        address = self.address
        try:
            yield
        except asyncssh.HostKeyNotVerifiable as error:
            if address.host_key and recorder.key:
                old = _public_key(self.name, address.host_key).get_fingerprint()
                new = recorder.key.get_fingerprint()
                raise HostKeyChanged(self.name, old=old, new=new) from error
            raise WrongHostKey(self.name, file=address.known_hosts_file) from error
        except asyncssh.KeyExchangeFailed as error:
            if address.known_hosts_file and not address.host_key and "host key" in error.reason:
                raise WrongHostKey(self.name, file=address.known_hosts_file) from error  # it has another type
            raise NotReached(self.name, reason=error_text(error)) from error
        except asyncssh.PermissionDenied as error:
            if address.key_file and not (address.agent or address.credential):
                raise AuthenticationRefused(self.name, user=address.user, file=address.key_file) from error
            raise KeyRefused(self.name, user=address.user) from error
        except (asyncssh.KeyImportError, asyncssh.KeyEncryptionError) as error:
            raise KeyFileError(self.name, file=address.key_file) from error
        except (asyncssh.Error, OSError, TimeoutError) as error:
            raise NotReached(self.name, reason=error_text(error)) from error


def error_text(error: Exception) -> str:
    """Return the text of an error, or its type if there is none; of system errors without their number."""
    if isinstance(error, OSError) and error.errno:
        return os.strerror(error.errno) if error.errno > 0 else error.strerror or str(error)
    # For a name with several addresses, asyncio joins the texts of all attempts.
    if isinstance(error, OSError) and (numbers := re.findall(r"\[Errno (\d+)\]", str(error))):
        return ", ".join(dict.fromkeys(os.strerror(int(number)) for number in numbers))
    if isinstance(error, TimeoutError) and not str(error):
        return os.strerror(errno.ETIMEDOUT)
    return str(error) or type(error).__name__


def _public_key(name: str, text: str) -> asyncssh.SSHKey:
    try:
        return asyncssh.import_public_key(text)
    except asyncssh.KeyImportError as error:
        raise HostKeyNotConfirmed(name) from error
