"""What the directory servers of tests have in common."""

import os
import shutil
import subprocess
import time
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from pathlib import Path
from typing import Any

import pytest
from cryptography.hazmat.primitives import serialization

from tests.support.free_ports import free_port
from tests.winlab.server import certificates

PASSWORD = "Right-password-1"
BASE = "dc=example,dc=org"
START_SECONDS = 300
PATH = f"{os.environ['PATH']}:/usr/sbin"


def program(name: str) -> str:
    """Return the path of a program. Skips the test without it, or without the extra `ldap`."""
    pytest.importorskip("django_auth_ldap", reason="needs clustermgr[ldap]")
    return shutil.which(name, path=PATH) or pytest.skip(f"needs the program {name}")


class DirectoryServer:
    """A server on two ports of 127.0.0.1, with a certificate of its own authority."""

    administrator = ""
    kind = ""
    search_account = ""

    def __init__(self, folder: Path, names: Sequence[str] = ("127.0.0.1",), valid_days: int = 365, shown=None) -> None:
        self.folder, self.authority = folder, certificates.authority()
        self.ldaps, self.starttls = f"ldaps://127.0.0.1:{free_port()}", f"ldap://127.0.0.1:{free_port()}"
        self.process: subprocess.Popen[bytes] | None = None
        own = shown or certificates.certificate(names, self.authority, valid_days)
        key = own.key.private_bytes(certificates.PEM, serialization.PrivateFormat.PKCS8, serialization.NoEncryption())
        (folder / "ca.pem").write_text(self.authority.pem)
        (folder / "certificate.pem").write_text(own.pem + own.chain)
        (folder / "key.pem").write_bytes(key)
        (folder / "key.pem").chmod(0o600)

    @property
    def fields(self) -> dict[str, str]:
        """What an administrator enters on the page."""
        return {
            "name": "Example",
            "kind": self.kind,
            "servers": self.ldaps,
            "ca_certificate": self.authority.pem,
            "search_account": self.search_account,
            "search_password": PASSWORD,
            "base": BASE,
            "outage_minutes": "60",
        }

    def stop(self) -> None:
        if self.process:
            self.process.kill()
            self.process.wait()
            self.process = None

    def add(self, name: str, **attributes: str | bytes | list[str]) -> str:
        with self.connection() as connection:
            connection.add_s(name, [(key, _values(value)) for key, value in attributes.items()])
        return name

    def change(self, name: str, **attributes: str | bytes | list[str]) -> None:
        import ldap

        with self.connection() as connection:
            connection.modify_s(name, [(ldap.MOD_REPLACE, key, _values(value)) for key, value in attributes.items()])

    def delete(self, name: str) -> None:
        with self.connection() as connection:
            connection.delete_s(name)

    def rename(self, name: str, first_part: str) -> str:
        with self.connection() as connection:
            connection.rename_s(name, first_part)
        return f"{first_part},{name.partition(',')[2]}"

    @contextmanager
    def connection(self) -> Iterator[Any]:
        """Connect as the administrator of the directory."""
        connection = self._connect()
        try:
            connection.simple_bind_s(self.administrator, PASSWORD)
            yield connection
        finally:
            connection.unbind_s()

    def _connect(self) -> Any:
        import ldap

        return ldap.initialize(self.starttls)

    def _wait_until_ready(self) -> None:
        import ldap

        until = time.monotonic() + START_SECONDS
        while True:
            try:
                with self.connection():
                    return
            except ldap.LDAPError:
                assert self.process
                assert self.process.poll() is None, (self.folder / "log").read_text()
                assert time.monotonic() < until, (self.folder / "log").read_text()
                time.sleep(0.05)


def _values(value: str | bytes | list[str]) -> list[bytes]:
    return [
        text.encode() if isinstance(text, str) else text for text in (value if isinstance(value, list) else [value])
    ]
