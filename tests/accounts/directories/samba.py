"""A Samba domain controller. It uses fixed ports, so it runs in its own network namespace, which needs root."""

import os
import socket
import subprocess
import sys
from typing import Any, Self

import pytest

from tests.accounts.directories.server import BASE, PASSWORD, PATH, DirectoryServer, program
from tests.support.source_code import ROOT

SECURITY_GROUP, DISTRIBUTION_GROUP = "-2147483646", "2"
ENABLED, DISABLED = "512", "514"


class Samba(DirectoryServer):
    """The domain example.org. Its NetBIOS name is COMPANY, which cannot be guessed from that."""

    administrator, search_account, kind = "Administrator@example.org", "console@example.org", "active-directory"

    def __enter__(self) -> Self:
        samba, tool = program("samba"), program("samba-tool")
        if os.geteuid():
            pytest.skip("needs root")
        isolated = [
            "unshare",
            "--net",
            "--pid",
            "--fork",
            "--kill-child",
            "sh",
            "-c",
            'ip link set lo up; exec "$@"',
            "-",
        ]
        environment = os.environ | {"PATH": PATH}
        subprocess.run(
            [*isolated, tool, *self._provision()], check=True, capture_output=True, timeout=600, env=environment
        )
        with self._listen(self.ldaps) as ldaps, self._listen(self.starttls) as starttls:
            files = (ldaps.fileno(), starttls.fileno())
            relay = [sys.executable, ROOT / "tests/accounts/directories/relay.py", f"{files[0]}:636,{files[1]}:389"]
            server = [samba, "--foreground", "--debug-stdout", "--model=single", "-s", self.folder / "etc/smb.conf"]
            with (self.folder / "log").open("a") as log:
                command = [*isolated, *relay, *server]
                self.process = subprocess.Popen(command, pass_fds=files, stdout=log, stderr=log, env=environment)
        self._wait_until_ready()
        self.add_person("console")
        return self

    def __exit__(self, *_: object) -> None:
        self.stop()

    def add_person(self, name: str, common_name: str = "", password: str = PASSWORD) -> str:
        return self.add(
            f"cn={common_name or name},cn=Users,{BASE}",
            objectClass="user",
            sAMAccountName=name,
            userPrincipalName=f"{name}@mail.example",
            unicodePwd=f'"{password}"'.encode("utf-16-le"),
            userAccountControl=ENABLED,
        )

    def add_group(self, name: str, *members: str, kind: str = SECURITY_GROUP) -> str:
        return self.add(f"cn={name},cn=Users,{BASE}", objectClass="group", groupType=kind, member=list(members))

    def _provision(self) -> list[str]:
        options = {
            "server services": "ldap",
            "tls keyfile": self.folder / "key.pem",
            "tls certfile": self.folder / "certificate.pem",
            "tls cafile": self.folder / "ca.pem",
            "log file": self.folder / "samba.log",
            "pid directory": self.folder,
            "ncalrpc dir": self.folder / "calls",
        }
        domain = ["--realm=EXAMPLE.ORG", "--domain=COMPANY", "--host-name=dc1", f"--adminpass={PASSWORD}"]
        (self.folder / "etc").mkdir()
        (self.folder / "etc/smb.conf").touch()  # instead of that of the system
        files = [f"--targetdir={self.folder}", f"--configfile={self.folder}/etc/smb.conf"]
        return ["domain", "provision", *domain, *files, *(f"--option={key}={value}" for key, value in options.items())]

    def _listen(self, address: str) -> socket.socket:
        return socket.create_server(("127.0.0.1", int(address.rpartition(":")[2])))

    def _connect(self) -> Any:
        import ldap

        connection = ldap.initialize(self.ldaps)
        connection.set_option(ldap.OPT_REFERRALS, 0)
        connection.set_option(ldap.OPT_X_TLS_CACERTFILE, str(self.folder / "ca.pem"))
        connection.set_option(ldap.OPT_X_TLS_NEWCTX, 0)
        return connection
