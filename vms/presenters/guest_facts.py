"""Facts that the guest of a machine reports: its name, its addresses, and its integration services."""

from collections.abc import Iterator

from django.utils.translation import gettext as _

from clusters.domain.items import ClusterInfo
from clusters.domain.values.legible import legible
from clusters.domain.values.traits import Trait
from clusters.domain.versions.windows_versions import is_windows
from clusters.presenters.lists.facts import Fact
from vms.domain.items import Heartbeat, Power, VirtualMachine


def guest_facts(info: ClusterInfo, vm: VirtualMachine) -> Iterator[Fact]:
    """Yield what the guest has reported."""
    # A simulated guest keeps the name that its machine was created with.
    if name := vm.id if Trait.SIMULATED in info.traits else vm.computer_name:
        yield Fact(_("Computer name"), legible(name))
    if vm.ip_addresses:
        yield Fact(_("IP addresses"), ", ".join(vm.ip_addresses), long=len(vm.ip_addresses) > 1)
    elif vm.power is Power.RUNNING:
        yield Fact(_("IP addresses"), _("not reported by the guest"))
    if is_windows(info) and vm.power is Power.RUNNING:
        yield Fact(_("Integration services"), _integration_state(vm), hint=_disabled_services(vm))
    if vm.integration_version:
        yield Fact(_("Integration services version"), legible(vm.integration_version))


def _integration_state(vm: VirtualMachine) -> str:
    """Return whether the running guest responds to its host."""
    services = [service for service in vm.integration_services if service.is_enabled]
    silent = [legible(service.name) for service in services if service.is_working is False]
    if vm.guest_shutdown is False and not any(service.is_working for service in services):
        return _("not installed")
    if vm.heartbeat in (Heartbeat.NO_CONTACT, Heartbeat.LOST):
        return _("not responding")
    if silent:
        return _("not responding: %(services)s") % {"services": ", ".join(silent)}
    return _("unknown") if vm.guest_shutdown is None else _("OK")


def _disabled_services(vm: VirtualMachine) -> str:
    disabled = [legible(service.name) for service in vm.integration_services if not service.is_enabled]
    text = _("disabled: %(services)s") % {"services": ", ".join(disabled)}
    return f"({text})" if disabled else ""
