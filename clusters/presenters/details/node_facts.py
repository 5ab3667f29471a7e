"""Texts about a node: its roles, hardware, and connections to volumes and networks."""

from collections.abc import Iterator

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clusters.domain.items import Interface, Node, VolumeAccess
from clusters.domain.placement.failover_load import failover_loads
from clusters.domain.state import State
from clusters.domain.states import REDIRECTED_BY_DESIGN, AccessState, NetworkState, RoleState
from clusters.presenters.lists.facts import Fact
from clusters.presenters.lists.summary import shown_roles
from clusters.presenters.words import values
from clusters.presenters.words.names import Names
from clusters.presenters.words.states import StateMark


def role_counts(state: State, node: str) -> str:
    """Return how many roles the node has, and how many of them are online."""
    roles = [role for role in shown_roles(state) if role.owner == node]
    online = sum(role.state is RoleState.ONLINE for role in roles)
    if online == len(roles):
        return str(len(roles))
    return _("%(count)s, %(online)s of them online") % {"count": len(roles), "online": online}


def failover_facts(state: State, node: Node, names: Names) -> Iterator[Fact]:
    """Yield the memory in use after the failure of the other node whose roles need the most; nothing if none of them
    would come here."""
    if (load := failover_loads(state.nodes()).get(node.id)) and (memory := node.memory):
        label = _("If another node fails")
        used_mb = memory.used_mb + load.memory_mb
        source = {"amount": values.memory(load.memory_mb), "node": names.get(load.source, load.source)}
        if used_mb > memory.all_mb:
            mark = StateMark("warn", "warn", _("Not enough memory"))
            yield Fact(label, mark=mark, hint=_("for %(amount)s from %(node)s") % source)
        else:
            text = values.memory_in_use(used_mb, node.memory_mb)
            yield Fact(label, text, hint=_("with %(amount)s from %(node)s") % source)


def vote_text(node: Node) -> str:
    """Return whether the node has a vote, and whether the cluster counts it at present."""
    if not node.assigned_vote:
        return _("none")
    return _("1, counted") if node.current_vote else _("1, not counted at present")


def hardware_text(node: Node) -> str:
    """Return model, processors and memory, as far as they are known."""
    processors = ngettext("%(count)s processor", "%(count)s processors", node.cpus or 0) % {"count": node.cpus}
    memory = values.memory(node.memory_mb)
    return ", ".join(filter(None, (node.hardware, processors if node.cpus else "", memory if node.memory_mb else "")))


def connection_facts(state: State, node: str) -> Iterator[Fact]:
    """Yield how many volumes and networks the node reaches, if the cluster reports that."""
    paths = [access for access in state.all(VolumeAccess) if access.node == node]
    if paths:
        direct = sum(path.state is AccessState.DIRECT or path.reason in REDIRECTED_BY_DESIGN for path in paths)
        counts = {"count": direct, "all": len(paths)}
        yield Fact(_("Storage"), _("direct path to %(count)s of %(all)s volumes") % counts)
    links = [interface.state for interface in state.all(Interface) if interface.node == node]
    if links:
        counts = {"count": links.count(NetworkState.UP), "all": len(links)}
        yield Fact(_("Networks"), _("%(count)s of %(all)s up") % counts)
