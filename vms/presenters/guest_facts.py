"""Facts that the guest of a machine reports: its name, its addresses, and its integration services."""

from collections.abc import Iterator

from django.utils.translation import gettext as _

from clusters.domain.items import ClusterInfo
from clusters.domain.values.legible import legible
from clusters.domain.values.traits import Trait
from clusters.domain.versions.windows_versions import is_windows
from clusters.presenters.lists.facts import Fact
from vms.domain.items import Heartbeat, Power, VirtualMachine


def guest_facts(info: ClusterInfo, vm: VirtualMachine, role_name: str) -> Iterator[Fact]:
    """Yield what the guest has reported, without what the first block of the summary says or implies."""
    # A simulated guest keeps the name that its machine was created with.
    name = vm.id if Trait.SIMULATED in info.traits else vm.computer_name
    if name and name.casefold() != role_name.casefold():
        yield Fact(_("Computer name"), legible(name))
    if others := vm.ip_addresses[1:]:
        yield Fact(_("Other addresses"), ", ".join(others))
    if is_windows(info) and vm.power is Power.RUNNING:
        state, disabled = _integration_state(vm), _disabled_services(vm)
        if state or disabled:
            yield Fact(_("Integration services"), state or _("OK"), hint=disabled)
    if vm.integration_version:
        yield Fact(_("Integration services version"), legible(vm.integration_version))


def _integration_state(vm: VirtualMachine) -> str:
    """Return why the running guest does not respond to its host, or ""."""
    services = [service for service in vm.integration_services if service.is_enabled]
    silent = [legible(service.name) for service in services if service.is_working is False]
    if vm.guest_shutdown is False and not any(service.is_working for service in services):
        return _("not installed")
    if vm.heartbeat in (Heartbeat.NO_CONTACT, Heartbeat.LOST):
        return _("not responding")
    if silent:
        return _("not responding: %(services)s") % {"services": ", ".join(silent)}
    return _("unknown") if vm.guest_shutdown is None else ""


def _disabled_services(vm: VirtualMachine) -> str:
    disabled = [legible(service.name) for service in vm.integration_services if not service.is_enabled]
    text = _("disabled: %(services)s") % {"services": ", ".join(disabled)}
    return f"({text})" if disabled else ""
