"""The settings of a virtual machine as text, while some of them have not been read from its node."""

from django.utils.translation import gettext as _

from clusters.domain.items import Role
from vms.domain.items import VirtualMachine
from vms.domain.settings import unknown_settings
from vms.forms.settings import SETTINGS


def known_settings(vm: VirtualMachine, role: Role) -> tuple[tuple[str, str], ...]:
    """Return the label and the value of each setting."""
    unknown = unknown_settings(vm)
    return tuple(
        (str(setting.label), _("unknown") if setting.name in unknown else setting.show(setting.read(vm, role)) or "–")
        for setting in SETTINGS
    )
