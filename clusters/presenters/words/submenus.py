"""The labels of submenus."""

from django.utils.functional import Promise
from django.utils.translation import gettext_lazy as lazy
from django.utils.translation import pgettext_lazy

SUBMENUS: dict[str, Promise] = {
    "add": pgettext_lazy("submenu", "Add"),
    "power": lazy("Power"),
    "shared-volume": lazy("Cluster Shared Volumes"),
    "moves": lazy("Move"),
    "checkpoints": lazy("Checkpoints and clones"),
    "replication": lazy("Replication"),
    "maintenance": lazy("Maintenance"),
    "properties": lazy("Properties"),
    "reports": lazy("Events and reports"),
    "pacemaker": lazy("Pacemaker"),
    "remove": lazy("Remove"),
}
