"""Reads what keeps a person of Active Directory from signing in with a password, without trying one."""

from dataclasses import dataclass

from django.utils.translation import gettext as _

from clustermgr.accounts.domain.directories import DirectoryKind, escaped
from clustermgr.accounts.models import Directory
from clustermgr.accounts.services.directory.connection import Connection
from clustermgr.accounts.services.directory.searches import Person

COMPUTED = "msDS-User-Account-Control-Computed"
# Bits of that attribute.
LOCKED = 0x10
PASSWORD_EXPIRED = 0x800000
NEEDS_SMART_CARD = 0x40000  # a bit of userAccountControl
PROTECTED_USERS = (525).to_bytes(4, "little")  # the end of its SID; the name depends on the language of the domain
NESTED_MEMBER = "member:1.2.840.113556.1.4.1941:"


@dataclass(frozen=True, slots=True)
class Restrictions:
    """Texts for administrators. `obstacles` prevent every sign-in, `limits` only some."""

    obstacles: tuple[str, ...] = ()
    limits: tuple[str, ...] = ()


def of(connection: Connection, directory: Directory, person: Person) -> Restrictions:
    """Raises DirectoryError."""
    if directory.kind != DirectoryKind.ACTIVE_DIRECTORY:
        return Restrictions()
    names = ("objectSid", "userAccountControl", COMPUTED, "logonHours", "userWorkstations")
    entry = connection.read(person.distinguished_name, names)
    sid, control, computed, hours, computers = (entry.get(name.lower(), [b""])[0] for name in names)
    protected = _(
        "This person is a member of Protected Users. The domain refuses their password here, so they need OpenID "
        "Connect."
    )
    obstacles = {
        protected: sid and _is_protected(connection, person, sid),
        _("This account needs a smart card, so the person needs OpenID Connect."): int(control or 0) & NEEDS_SMART_CARD,
        _("This account is locked after wrong passwords."): int(computed or 0) & LOCKED,
        _("The password has expired, or the person must change it first."): int(computed or 0) & PASSWORD_EXPIRED,
    }
    limits = {
        _("This account has logon hours. Outside them, the person cannot sign in or confirm."): hours.strip(b"\xff"),
        _("This account may sign in only at certain computers. The domain controllers must be among them."): computers,
    }
    return Restrictions(*(tuple(text for text, applies in own.items() if applies) for own in (obstacles, limits)))


def _is_protected(connection: Connection, person: Person, sid: bytes) -> bool:
    """Search the whole domain, because the group is usually outside the search base for groups."""
    domain = connection.read("", ("defaultNamingContext",)).get("defaultnamingcontext", [b""])[0].decode()
    group = escaped(sid[:-4] + PROTECTED_USERS)
    member = escaped(person.distinguished_name)
    return connection.has_entry(domain, f"(&(objectSid={group})({NESTED_MEMBER}={member}))")
