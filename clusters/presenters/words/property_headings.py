"""The headings and labels in the form "Properties"."""

from collections.abc import Callable, Sequence
from dataclasses import dataclass

from django.utils.functional import Promise
from django.utils.translation import gettext_lazy as lazy

from clusters.domain.keys import Key
from clusters.domain.state import State
from clusters.domain.values.registries import Registry


@dataclass(frozen=True, slots=True)
class Heading:
    """Sections are sorted by `place`. The list of sections shows the values of the settings in `summarized`."""

    name: str
    title: Promise | str
    icon: str
    group: Promise | str = ""
    place: int = 0
    summarized: tuple[str, ...] = ()


CLUSTER = lazy("Cluster")
NAME = Heading("name", lazy("Name"), "file-text", CLUSTER)
OWNERS = Heading("owners", lazy("Owners"), "users", CLUSTER, 50, ("possible_owners",))
FAILOVER = Heading("failover", lazy("Priority and failover"), "adjustments", CLUSTER, 60, ("priority", "failback"))

HEADINGS: Registry[str, Heading] = Registry(
    {
        **dict.fromkeys(("rename-role", "rename-cluster"), NAME),
        **dict.fromkeys(("set-possible-owners", "set-preferred-owners"), OWNERS),
        **dict.fromkeys(("set-anti-affinity", "set-apart-always"), OWNERS),
        **dict.fromkeys(("set-priority", "set-failover", "set-failures"), FAILOVER),
        "set-vote": Heading("vote", lazy("Vote"), "adjustments"),
    }
)
"""By action. Any other action has a section with its own label. `vms` adds those of virtual machines."""

LABELS: dict[str, tuple[Promise, Promise | str]] = {
    "preferred_owners": (lazy("Preferred owners"), ""),
    "anti_affinity": (lazy("Keep apart from"), lazy("Anti-affinity names, separated by commas.")),
    "apart_always": (lazy("Always keep apart from"), lazy("Enforced anti-affinity names, separated by commas.")),
}
"""By question: the label and a hint, where the label in its own dialog is too long for this form."""

TIMES: Registry[str, Callable[[State, Sequence[Key], str, str], str]] = Registry()
"""By action: returns when the answer to a question takes effect on these objects, or "" for immediately."""
