"""What is down in a cluster: the first sentence of its headline."""

from collections.abc import Sequence

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clusters.domain.incidents.problems import is_down
from clusters.domain.items import Node, Role
from clusters.domain.placement.recovery import by_priority
from clusters.domain.state import State
from clusters.domain.states import NodeState
from clusters.presenters.lists.role_counts import RoleCounts

MAX_NAMES = 3


def down_roles(counts: RoleCounts) -> list[Role]:
    """Return the roles that should run and do not, the most important first."""
    return list(by_priority(filter(is_down, counts.with_issues.values())))


def down_sentence(roles: Sequence[Role], state: State) -> str:
    """Return the names of the roles that are down, or else those of the nodes; "" if there are none."""
    down: Sequence[Role | Node] = roles or [node for node in state.nodes() if node.state is NodeState.DOWN]
    return are_down([item.name for item in down])


def are_down(all_names: Sequence[str]) -> str:
    """Return the sentence that names the first of these, and counts the others; "" if there are none."""
    names = all_names[:MAX_NAMES]
    if more := len(all_names) - len(names):
        text = ngettext("%(names)s and %(count)s more are down.", "%(names)s and %(count)s more are down.", more)
        return text % {"names": ", ".join(names), "count": more}
    if len(names) > 1:
        return _("%(names)s and %(last)s are down.") % {"names": ", ".join(names[:-1]), "last": names[-1]}
    return _("%(name)s is down.") % {"name": names[0]} if names else ""
