"""The settings of a virtual machine as text, while some of them have not been read from its node."""

from django.utils.translation import gettext as _

from clusters.domain.items import Role
from clusters.domain.state import State
from clusters.domain.unread import has_unread_services
from clusters.presenters.words import values
from vms.domain.items import VirtualMachine
from vms.domain.settings import unknown_settings
from vms.domain.windows_settings import is_real_windows
from vms.presenters.machine_settings import SETTINGS


def known_settings(state: State, vm: VirtualMachine, role: Role) -> tuple[tuple[str, str], ...]:
    """Return the label and the value of each setting."""
    missing = dict.fromkeys(unknown_settings(vm), _("unknown"))
    if has_unread_services(state):
        missing["monitored_services"] = str(values.NOT_READ)
    return tuple(
        (str(setting.label), missing.get(setting.name) or setting.show(setting.read(vm, role)) or "–")
        for setting in SETTINGS
        if setting.name != "tags" or not is_real_windows(state)
    )
