"""The connection of a cluster: hosts with their addresses and host keys, and the results of tests."""

import math
from collections.abc import Iterable, Mapping
from dataclasses import dataclass
from typing import Any

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy
from django.utils.translation import ngettext

from clusters.contract.access_checks import JUMP, AccessFinding, AccessVerdict
from clusters.contract.backend import MAIN_SOURCE
from clusters.contract.ssh import keys
from clusters.domain import codec
from clusters.domain.bookings import INACTIVE
from clusters.domain.items import Role
from clusters.domain.state import State
from clusters.domain.states import INTERNAL_ROLES
from clusters.domain.text.name_lists import listed
from clusters.domain.values.migration_transport import MigrationTransport
from clusters.models import Source
from clusters.presenters.words.sentences import sentence_with_original

CHECKS = {
    "check-reach": (lazy("Connection"), lazy("The machine responds.")),
    "check-host-key": (lazy("Host key"), lazy("The host key matches the confirmed key.")),
    "check-login": (lazy("Credentials"), lazy("The console can log in.")),
    "check-programs": (lazy("Programs and versions"), ""),
    "check-account": (lazy("Account"), ""),
    "check-name": (lazy("Name"), lazy("The name matches the name in the cluster.")),
    "check-rights": (lazy("Read permission"), lazy("The account can read the cluster.")),
    "check-members": (lazy("Nodes"), lazy("All nodes of the cluster are configured.")),
    "check-quorum": (lazy("Quorum"), lazy("The node belongs to the part of the cluster that has quorum.")),
    "check-libvirt": (lazy("Virtual machines"), ""),
    "check-migration": (lazy("Live migrations"), ""),
    "check-service": (lazy("Starting and stopping the Cluster service"), ""),
    "check-disks": (lazy("Disks of new virtual machines"), ""),
}
MARKS = {
    AccessVerdict.WELL: ("good", "good", lazy("Passed")),
    AccessVerdict.WARNING: ("warn", "warn", lazy("Warning")),
    AccessVerdict.FAILED: ("crit", "crit", lazy("Failed")),
    AccessVerdict.SKIPPED: ("off", "calm", lazy("Not tested")),
}


@dataclass(frozen=True, slots=True)
class HostRow:
    """One test with its result."""

    title: str
    shape: str
    tone: str
    word: str
    text: str


@dataclass(frozen=True, slots=True)
class Machine:
    """A host with the results of its tests."""

    name: str
    rows: tuple[HostRow, ...]


@dataclass(frozen=True, slots=True)
class Host:
    """A host with its host keys: the confirmed one and the one that it has now, or an error."""

    id: str
    name: str
    address: str
    confirmed: str
    received: str
    kind: str
    error: str

    @property
    def changed(self) -> bool:
        """Whether the host has another key than the confirmed one."""
        return bool(self.confirmed and self.received and self.confirmed != self.received)


def checked_machines(findings_by_name: Mapping[str, tuple[AccessFinding, ...]]) -> tuple[Machine, ...]:
    """Return the results of the tests by host, as `manage.py addcluster` prints them."""
    return tuple(Machine(host_name(name), tuple(map(_row, findings))) for name, findings in findings_by_name.items())


def hosts(
    options: Mapping[str, Any], received: Mapping[str, list[str]], errors: Mapping[str, Any], names: tuple[str, ...]
) -> tuple[Host, ...]:
    """Return the hosts with these names, the jump host first.

    `received` contains their current host keys, and `errors` why a key could not be read.
    """
    jump = options.get("jump") or {}
    options_by_name = {**({JUMP: jump} if jump else {}), **(options.get("nodes") or {})}
    return tuple(_host(name, options, received, errors) for name, options in options_by_name.items() if name in names)


def login_method(options: Mapping[str, Any], fingerprint: str) -> str:
    """Return how the console logs in to the nodes."""
    if options.get("agent"):
        return _("Keys of the SSH agent on the console's machine")
    if options.get("credential"):
        return _("Stored key, %(fingerprint)s") % {"fingerprint": fingerprint or "…"}
    if options.get("key_file"):
        return _("Key in the file %(file)s") % {"file": options["key_file"]}
    return _("Not needed")


def transports() -> dict[str, str]:
    """Return the choices for live migrations, by the value that is stored."""
    return {
        "": _("Automatic: like existing virtual machines, otherwise SSH"),
        MigrationTransport.SSH: _("SSH"),
        MigrationTransport.TLS: _("TLS, with certificates on every node"),
        MigrationTransport.TCP: _("TCP, without encryption and sign-in"),
    }


def update_interval(sources: Iterable[Source]) -> str:
    """Return how often the console reads the cluster, and whether the cluster also reports changes itself."""
    intervals = {source.name: source.every_s for source in sources if source.every_s}
    if MAIN_SOURCE not in intervals:
        return _("Not read yet")
    text = ngettext("every second", "every %(seconds)g seconds", math.ceil(intervals[MAIN_SOURCE])) % {
        "seconds": intervals[MAIN_SOURCE]
    }
    if any(source.pushed for source in sources):
        return _("%(often)s, and immediately when the cluster reports a change") % {"often": text}
    return text


def host_name(name: str) -> str:
    """Return the displayed name of a host."""
    return _("Jump host") if name == JUMP else name


def host_names(machines: Iterable[str]) -> str:
    """Return the displayed names of several hosts, separated by commas."""
    return ", ".join(host_name(name) for name in machines)


def unconfirmed_warning(machines: Iterable[str]) -> str:
    """Return the warning that the host keys of these hosts are not confirmed yet; "" if there are none."""
    if not (names := host_names(machines)):
        return ""
    return _(
        "Host key not confirmed yet: %(names)s. The console connects only to machines whose host key is confirmed "
        "on the Connection page."
    ) % {"names": names}


def running_roles(state: State) -> str:
    """Return what stops when a simulated cluster is destroyed: the number of running roles, and the first names."""
    running = sorted(
        (role for role in state.all(Role) if role.type not in INTERNAL_ROLES and role.state not in INACTIVE),
        key=lambda role: (-role.priority, role.name),
    )
    if not running:
        return ""
    text = ngettext(
        "%(count)s running role stops (%(names)s).", "%(count)s running roles stop (%(names)s).", len(running)
    )
    return text % {"count": len(running), "names": listed(running)}


def removal_refusal(count: int, enabled: bool) -> str:
    """Return why a cluster with this number of unfinished operations cannot be removed; "" if there are none."""
    disabled_text = ngettext(
        "%(count)s operation has not ended. Enable the cluster until it has ended.",
        "%(count)s operations have not ended. Enable the cluster until they have ended.",
        count,
    )
    enabled_text = ngettext(
        "%(count)s operation is in progress or has just ended. Wait until it has ended, or cancel it.",
        "%(count)s operations are in progress or have just ended. Wait until they have ended, or cancel them.",
        count,
    )
    if count:
        return (enabled_text if enabled else disabled_text) % {"count": count}
    return ""


def _row(finding: AccessFinding) -> HostRow:
    title, passed_text = CHECKS[finding.check]
    shape, tone, word = MARKS[finding.verdict]
    text = sentence_with_original(finding.message) or (
        str(passed_text) if finding.verdict is AccessVerdict.WELL else ""
    )
    return HostRow(str(title), shape, tone, str(word), text)


def _host(name: str, options: Mapping[str, Any], received: Mapping[str, list[str]], errors: Mapping[str, Any]) -> Host:
    _public, kind, fingerprint = received.get(name, ("", "", ""))
    host = str(options.get("host", ""))
    port = str(options.get("port", ""))
    return Host(
        id=name,
        name=host_name(name),
        address=f"{host}:{port}" if port else host,
        confirmed=_fingerprint(str(options.get("host_key") or "")),
        received=fingerprint,
        kind=kind,
        error=sentence_with_original(codec.decode(errors[name])) if name in errors else "",
    )


def _fingerprint(public: str) -> str:
    try:
        return keys.fingerprint(public) if public else ""
    except ValueError:
        return _("not readable")
