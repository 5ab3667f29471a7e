"""Finds people and their groups in a directory. All functions raise DirectoryError."""

from dataclasses import dataclass
from datetime import datetime
from types import SimpleNamespace
from typing import Any
from uuid import UUID

from clustermgr.accounts.domain import directories
from clustermgr.accounts.domain.directories import SCHEMAS, DirectoryKind, Schema, escaped
from clustermgr.accounts.models import Directory
from clustermgr.accounts.services.directory.connection import Connection, Entry, directory_errors, library
from clustermgr.accounts.services.directory.problems import DirectoryError, DirectoryProblem


@dataclass(frozen=True, slots=True)
class Person:
    """An entry of the directory. Only `identifier` stays the same when the person is renamed or moved."""

    identifier: str
    distinguished_name: str
    name: str
    email: str
    is_disabled: bool


def by_name(connection: Connection, directory: Directory, typed: str, now: datetime) -> list[Person]:
    """Return all people who have this name, in any of its forms."""
    short_domain = _short_domain(connection, directory) if "\\" in typed else ""
    query = directories.name_filter(_schema(directory), typed, directories.domain_of(directory.base), short_domain)
    return _people(connection, directory, query, now) if query else []


def by_identifier(connection: Connection, directory: Directory, identifier: str, now: datetime) -> list[Person]:
    """Return the person with this identifier, if the person is still below the search base."""
    term = directories.identifier_term(DirectoryKind(directory.kind), identifier)
    return _people(connection, directory, f"(&{_schema(directory).people}{term})", now)


def groups_of(connection: Connection, directory: Directory, person: Person) -> dict[str, str]:
    """Return the identifiers of the person's groups by their distinguished names, also of groups in groups."""
    config = library("django_auth_ldap.config")
    schema = _schema(directory)
    base = directory.group_base or directory.base
    search = _GroupSearch(config.LDAPSearch(base, library().SCOPE_SUBTREE, schema.groups, [schema.identifier]))
    kinds = [config.NestedActiveDirectoryGroupType()]
    if directory.kind == DirectoryKind.LDAP:
        kinds = [config.NestedGroupOfNamesType(), config.NestedGroupOfUniqueNamesType(), config.PosixGroupType()]
    member = SimpleNamespace(dn=person.distinguished_name, attrs={"uid": [person.name]}, connection=connection.raw)
    with directory_errors(base):
        groups = [group for kind in kinds for group in kind.user_groups(member, search)]
    return {name: _identifier(directory, entry.get(schema.identifier, [b""])[0]) for name, entry in groups}


def groups_named(connection: Connection, directory: Directory, typed: str) -> list[str]:
    """Return the distinguished names of the groups with this name or GUID that can give access."""
    domains = (directories.domain_of(directory.base), _short_domain(connection, directory)) if "\\" in typed else ()
    query = directories.group_filter(DirectoryKind(directory.kind), typed, domains)
    return [name for name, _entry in connection.search(directory.group_base or directory.base, query, ("objectClass",))]


def is_primary_group(connection: Connection, directory: Directory, group: str) -> bool:
    """Whether the group is the primary group of somebody, who is then not listed as its member."""
    entry = connection.read(group, ("objectSid", "gidNumber"))
    if directory.kind == DirectoryKind.ACTIVE_DIRECTORY:
        terms = [f"(primaryGroupID={int.from_bytes(sid[-4:], 'little')})" for sid in entry.get("objectsid", ())]
    else:
        terms = [f"(gidNumber={escaped(number)})" for number in entry.get("gidnumber", ())]
    return any(connection.has_entry(directory.base, f"(&{_schema(directory).people}{term})") for term in terms)


@dataclass(frozen=True, slots=True)
class _GroupSearch:
    """Escapes "%" in names for django-auth-ldap, which would take it for a placeholder."""

    search: Any

    def search_with_additional_term_string(self, term: str) -> Any:
        return self.search.search_with_additional_term_string(term.replace("%", r"\25"))


def _schema(directory: Directory) -> Schema:
    return SCHEMAS[DirectoryKind(directory.kind)]


def _people(connection: Connection, directory: Directory, query: str, now: datetime) -> list[Person]:
    schema = _schema(directory)
    entries = connection.search(directory.base, query, (schema.identifier, schema.name, "mail", *schema.status))
    return [_person(directory, entry, now) for entry in entries]


def _person(directory: Directory, entry: Entry, now: datetime) -> Person:
    schema = _schema(directory)
    (distinguished_name, attributes) = entry
    status = ("userAccountControl",) if directory.kind == DirectoryKind.ACTIVE_DIRECTORY else ()
    for required in (schema.identifier, schema.name, *status):
        if not attributes.get(required.lower()):
            raise DirectoryError(DirectoryProblem.ATTRIBUTE_HIDDEN, required)
    if not (identifier := _identifier(directory, attributes[schema.identifier.lower()][0])):
        raise DirectoryError(DirectoryProblem.ATTRIBUTE_HIDDEN, schema.identifier)
    texts = {key: [value.decode(errors="replace") for value in values] for key, values in attributes.items()}
    try:
        is_disabled = directories.is_disabled(texts, now)
    except ValueError as error:
        raise DirectoryError(DirectoryProblem.ATTRIBUTE_HIDDEN, ", ".join(schema.status)) from error
    name = texts[schema.name.lower()][0]
    email = next(iter(texts.get("mail", ())), "")
    return Person(identifier, distinguished_name, name, email, is_disabled)


def _identifier(directory: Directory, value: str | bytes) -> str:
    """Return a GUID as administrators see it, or "". django-auth-ldap turns bytes into text if they are UTF-8."""
    data = value.encode() if isinstance(value, str) else value
    try:
        return str(UUID(bytes_le=data) if directory.kind == DirectoryKind.ACTIVE_DIRECTORY else UUID(data.decode()))
    except ValueError:
        return ""


def _short_domain(connection: Connection, directory: Directory) -> str:
    """Return the NetBIOS name of the domain. Other directories have none, so the first part of the domain is used."""
    if directory.kind != DirectoryKind.ACTIVE_DIRECTORY:
        return directories.domain_of(directory.base).partition(".")[0]
    root = connection.read("", ("configurationNamingContext", "defaultNamingContext"))
    if not {"configurationnamingcontext", "defaultnamingcontext"} <= root.keys():
        raise DirectoryError(DirectoryProblem.ATTRIBUTE_HIDDEN, "configurationNamingContext")
    partitions = f"CN=Partitions,{root['configurationnamingcontext'][0].decode()}"
    entries = connection.search(partitions, f"(nCName={escaped(root['defaultnamingcontext'][0])})", ("nETBIOSName",))
    return next((name.decode() for _name, entry in entries for name in entry.get("netbiosname", ())), "")
