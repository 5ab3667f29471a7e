"""Debian's OpenLDAP server."""

import subprocess
from typing import Self

from tests.accounts.directories.server import BASE, PASSWORD, DirectoryServer, program

# bind_anon_dn: like Active Directory, accept a name with an empty password.
CONFIGURATION = """
include /etc/ldap/schema/core.schema
include /etc/ldap/schema/cosine.schema
include /etc/ldap/schema/nis.schema
include /etc/ldap/schema/inetorgperson.schema
modulepath /usr/lib/ldap
moduleload back_mdb
moduleload ppolicy
allow bind_anon_dn
TLSCertificateFile {folder}/certificate.pem
TLSCertificateKeyFile {folder}/key.pem
database mdb
dbnosync
suffix {base}
rootdn cn=admin,{base}
rootpw {password}
directory {folder}
overlay ppolicy
access to attrs=userPassword by anonymous auth by * none
access to * by dn.exact=cn=console,{base} read by * none
"""


class OpenLdap(DirectoryServer):
    """A directory with only a search account."""

    administrator, search_account, kind = f"cn=admin,{BASE}", f"cn=console,{BASE}", "ldap"

    def __enter__(self) -> Self:
        (self.folder / "slapd.conf").write_text(CONFIGURATION.format(folder=self.folder, base=BASE, password=PASSWORD))
        self.start()
        self.add(BASE, objectClass=["dcObject", "organization"], o="Example")
        self.add(self.search_account, objectClass="person", sn="console", userPassword=PASSWORD)
        return self

    def __exit__(self, *_: object) -> None:
        self.stop()

    def start(self) -> None:
        command = [program("slapd"), "-d", "stats", "-f", self.folder / "slapd.conf", "-h"]
        with (self.folder / "log").open("a") as log:
            self.process = subprocess.Popen([*command, f"{self.ldaps} {self.starttls}"], stdout=log, stderr=log)
        self._wait_until_ready()

    def add_person(self, name: str, common_name: str = "", password: str = PASSWORD) -> str:
        kinds, entry = ["inetOrgPerson", "shadowAccount"], f"cn={common_name or name},{BASE}"
        return self.add(entry, objectClass=kinds, uid=name, sn=name, mail=f"{name}@mail.example", userPassword=password)

    def add_group(self, name: str, *members: str) -> str:
        return self.add(f"cn={name},{BASE}", objectClass="groupOfNames", member=list(members))
