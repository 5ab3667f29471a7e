"""Tabs of virtual machines: the machine, and services in the guest."""

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy
from django.utils.translation import ngettext

from clusters.domain.items import Role
from clusters.domain.states import RoleType
from clusters.domain.unread import has_unread_services
from clusters.domain.versions.windows_versions import windows_version
from clusters.presenters.details.details import SERVICES_TAB, TabSpec, TabSubject, register_tabs
from clusters.presenters.details.summary.parts import TEMPLATE, Summary
from clusters.presenters.details.tables import TABLE
from clusters.presenters.lists.definition import Cell
from clusters.presenters.lists.facts import FactTable, TableRow
from clusters.presenters.words import states
from clusters.presenters.words.sentences import sentence
from vms.domain.items import SERVICES_UNREAD, GuestService, Heartbeat, Power, VirtualMachine
from vms.presenters.summary import present_summary


def machine(subject: TabSubject) -> VirtualMachine | None:
    """Return the virtual machine of the role."""
    return subject.state.find(VirtualMachine, subject.id)


def is_machine(subject: TabSubject) -> bool:
    return (
        isinstance(subject.item, Role)
        and subject.item.type == RoleType.VIRTUAL_MACHINE
        and machine(subject) is not None
    )


def machine_summary(subject: TabSubject) -> Summary:
    """Return the summary of a virtual machine."""
    vm = machine(subject)
    assert vm is not None
    return present_summary(subject, vm)


# Services clustered inside guests


def guests(subject: TabSubject) -> FactTable:
    """Return the services of the guest clusters that this machine belongs to, and its monitored services."""
    rows = []
    for service in _services(subject):
        restarts = service.restarts
        failovers = service.failovers
        restarted = ngettext("%(count)s restart", "%(count)s restarts", restarts) % {"count": restarts}
        failed_over = ngettext("%(count)s failover", "%(count)s failovers", failovers) % {"count": failovers}
        cells = (
            Cell(service.name, "name"),
            Cell(mark=states.mark(states.RESOURCE, service.state)),
            Cell(service.guest_cluster),
            Cell(_name(subject, service.owner)),
            Cell(", ".join(_name(subject, node) for node in service.nodes)),
            Cell(f"{restarted}, {failed_over}"),
            Cell(sentence(service.information, subject.names), "info"),
        )
        rows.append(TableRow(cells))
    if vm := machine(subject):
        is_critical = vm.heartbeat == Heartbeat.APPLICATION_CRITICAL
        mark = states.mark(states.RESOURCE, "failed" if is_critical else "online")
        further = (Cell(mark=mark), Cell(_("monitored by the cluster")), *[Cell()] * 4)
        rows += [TableRow((Cell(name, "name"), *further)) for name in vm.monitored_services]
    heads = (_("Name"), _("Status"), _("Guest cluster"), _("Runs on"), _("Nodes"), _("So far"), _("Information"))
    empty = _("The guest has reported no monitored services so far.")
    if vm and SERVICES_UNREAD in vm.remarks:
        empty = sentence(SERVICES_UNREAD)
    return FactTable(_("Services inside"), heads, tuple(rows), empty)


def _services(subject: TabSubject) -> list[GuestService]:
    services = (service for service in subject.state.all(GuestService) if subject.id in service.nodes)
    return sorted(services, key=lambda service: service.name)


def has_guests(subject: TabSubject) -> bool:
    vm = machine(subject)
    if vm is None:
        return False
    version = windows_version(subject.state.cluster) if has_unread_services(subject.state) else None
    can_be_asked = version is not None and version.application_monitoring and vm.power is Power.RUNNING
    return can_be_asked or bool(vm.monitored_services or _services(subject))


def _name(subject: TabSubject, role: str) -> str:
    found = subject.state.find(Role, role)
    return found.name if found else role


SUMMARY = TabSpec("summary", lazy("Summary"), TEMPLATE, machine_summary, is_machine, has_state=True)
TABS = (
    register_tabs("role", SUMMARY, before="summary"),
    register_tabs("role", TabSpec(SERVICES_TAB, lazy("Services inside"), TABLE, guests, has_guests), before="history"),
)
