"""Names and descriptions of the events of virtual machines."""

from django.utils.translation import gettext_lazy as lazy

FIELDS = {"vm": lazy("virtual machine"), "blackout_ms": lazy("blackout")}

LOGS = {"machines": lazy("Virtual machines")}
SOURCES = {"hypervisor": lazy("Hypervisor")}
CATEGORIES = {"machines": lazy("Virtual machines"), "migrations": lazy("Live migrations")}

EVENTS = {
    1250: (lazy("Application in VM critical"), lazy("An application or service in the guest of %(vm)s is critical.")),
    1255: (lazy("Protected network lost"), lazy("%(vm)s lost its protected network %(network)s.")),
    13002: (lazy("Virtual machine created"), lazy("%(vm)s was created.")),
    13003: (lazy("Virtual machine deleted"), lazy("%(vm)s was deleted.")),
    18500: (lazy("Virtual machine started"), lazy("%(vm)s was started.")),
    18502: (lazy("Virtual machine turned off"), lazy("%(vm)s was turned off.")),
    18504: (lazy("Virtual machine shut down"), lazy("%(vm)s was shut down by its node.")),
    18508: (lazy("Virtual machine shut down"), lazy("%(vm)s is off.")),
    18510: (lazy("Virtual machine saved"), lazy("%(vm)s was saved.")),
    18512: (lazy("Virtual machine reset"), lazy("%(vm)s was reset.")),
    18516: (lazy("Virtual machine paused"), lazy("%(vm)s was paused.")),
    18518: (lazy("Virtual machine resumed"), lazy("%(vm)s was resumed.")),
    18560: (lazy("Guest crashed"), lazy("The guest of %(vm)s crashed.")),
    18596: (lazy("Virtual machine restored"), lazy("%(vm)s was restored from its saved state.")),
    20413: (lazy("Live migration started"), lazy("The live migration of %(role)s to %(target)s has started.")),
    20415: (lazy("Blackout of a live migration"), lazy("%(vm)s was paused for %(blackout_ms)s.")),
    20417: (lazy("Long blackout"), lazy("%(vm)s was live migrated from %(source)s, but was paused for a long time.")),
    20418: (lazy("Live migration finished"), lazy("%(vm)s was live migrated from %(source)s.")),
    21500: (lazy("Live migration completed"), lazy("The live migration of %(name)s is complete.")),
    21501: (lazy("Live migration refused"), lazy("%(role)s was not live migrated: the limit of its node is reached.")),
    21502: (
        lazy("Live migration failed"),
        lazy("The live migration of %(role)s failed. The virtual machine is still on its node."),
    ),
    90003: (
        lazy("Machine runs on several hosts"),
        lazy("%(vm)s is running on several hosts at the same time: %(nodes)s. All of them write to the same disks."),
    ),
    90004: (
        lazy("Machine runs outside the cluster"),
        lazy("%(vm)s is running on %(nodes)s, where the cluster does not run it."),
    ),
}
