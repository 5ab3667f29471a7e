"""A real KDC (MIT Kerberos) on loopback, in place of a domain controller.

Debian has it in the packages krb5-kdc and krb5-admin-server. All its files are in one folder.
"""

import os
import re
import shutil
import socket
import subprocess
from pathlib import Path
from typing import Self

from tests.winlab.server.addresses import Network

REALM = "CONTOSO.TEST"
PORT = 8888
SEARCH_PATH = os.pathsep.join((os.environ.get("PATH", ""), "/usr/sbin"))
PROGRAMS = {name: shutil.which(name, path=SEARCH_PATH) for name in ("kdb5_util", "kadmin.local", "krb5kdc")}
CONFIGURATION = """\
[libdefaults]
    default_realm = {realm}
    dns_lookup_kdc = false
    dns_lookup_realm = false
    dns_canonicalize_hostname = false
    rdns = false
[realms]
    {realm} = {{
        kdc = {address}:{port}
        database_name = {folder}/principals
        key_stash_file = {folder}/stash
    }}
[kdcdefaults]
    kdc_listen = {address}:{port}
    kdc_tcp_listen = {address}:{port}
[logging]
    default = FILE:{folder}/log
"""


class Kdc:
    """Clients and servers find it with the variables in `environment`."""

    def __init__(self, folder: Path) -> None:
        self._folder, self._network = folder, Network()
        self._address = self._network.new_address()
        path = folder / "krb5.conf"
        path.write_text(CONFIGURATION.format(realm=REALM, address=self._address, port=PORT, folder=folder))
        self.environment = {
            "KRB5_CONFIG": str(path),
            "KRB5_KDC_PROFILE": str(path),
            "KRB5_KTNAME": str(folder / "keytab"),
            "KRB5CCNAME": str(folder / "tickets"),
            "KRB5RCACHEDIR": str(folder),
        }
        self._run("kdb5_util", "create", "-s", "-P", "master")

    def __enter__(self) -> Self:
        command = [PROGRAMS["krb5kdc"], "-n"]
        self._process = subprocess.Popen(command, env=self.environment, stderr=subprocess.PIPE, text=True)
        with self._process.stderr as output:
            if not any("starting" in line for line in output):  # it says so after it has opened its ports
                self.stop()
                raise RuntimeError((self._folder / "log").read_text())
        socket.create_connection((self._address, PORT), timeout=30).close()
        return self

    def __exit__(self, *_: object) -> None:
        self.stop()
        self._network.close()

    def stop(self) -> None:
        self._process.kill()
        self._process.wait(timeout=30)

    def add_user(self, name: str, password: str, *options: str) -> None:
        """Add an account that must prove its password to the KDC, as in Active Directory."""
        self._run("kadmin.local", "addprinc", "+requires_preauth", *options, "-pw", password, name)

    def add_host(self, host: str) -> None:
        """Add the service of a node, and give its key to the servers of this process."""
        self._run("kadmin.local", "addprinc", "-randkey", f"host/{host}")
        self._run("kadmin.local", "ktadd", "-k", self.environment["KRB5_KTNAME"], f"host/{host}")

    def wrong_passwords(self, name: str) -> int:
        """Return the number that locks an account when it reaches the limit of the domain."""
        return int(re.findall(r"Failed password attempts: (\d+)", self._run("kadmin.local", "getprinc", name))[0])

    def _run(self, program: str, *arguments: str) -> str:
        command = [PROGRAMS[program], *arguments]
        return subprocess.check_output(command, env=self.environment, stderr=subprocess.STDOUT, text=True, timeout=60)
