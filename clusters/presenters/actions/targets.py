"""The nodes that a role can move to, with their free memory after the move or the reason why not.

The dialog and the submenu of a move show the same nodes. If the cluster queues migrations, a node without a free slot
for live migrations can be selected, and its text says that the move will wait.
"""

from collections import Counter
from collections.abc import Mapping, Sequence
from dataclasses import dataclass, replace

from django.utils.translation import gettext as _
from django.utils.translation import ngettext

from clusters.domain.bookings import INACTIVE
from clusters.domain.items import Disk, Node, Role
from clusters.domain.keys import Key
from clusters.domain.messages import NOTHING, Message
from clusters.domain.placement import choice as placement
from clusters.domain.placement.apart import meetings
from clusters.domain.placement.capacity import Capacity
from clusters.domain.placement.migration_slots import Slots
from clusters.domain.placement.needs import ArrivalMethod
from clusters.domain.placement.spreading import spread_out
from clusters.domain.state import State
from clusters.domain.states import NodeState
from clusters.domain.verdicts.can_run import judged_ranking
from clusters.domain.verdicts.destinations import Destinations, JointMove
from clusters.presenters.lists.facts import Meter, percent
from clusters.presenters.lists.node_order import nodes_in_order
from clusters.presenters.words import states, values
from clusters.presenters.words.names import names_of
from clusters.presenters.words.sentences import sentence, with_remedy

MAX_MEETINGS = 3


@dataclass(frozen=True, slots=True)
class TargetOption:
    """One answer to choose. A refused one is shown with the reason."""

    value: str
    label: str
    hint: str = ""
    detail: str = ""  # at the end of the line
    selected: bool = False
    refused: bool = False
    meter: Meter | None = None
    warning: str = ""
    name: str = ""  # if the button of the dialog names the answer


def node_options(
    state: State, keys: Sequence[Key], optional: bool, uses_migration_slot: bool = False, *, spreads: bool = True
) -> tuple[TargetOption, ...]:
    """Return every node with its free memory after the move, or with the reason for its refusal.
    `uses_migration_slot` means that the move counts as a live migration on both nodes. Without `spreads`, the order
    is that in which the cluster itself would choose."""
    role = state.find(Role, keys[0].id) if keys[0].kind in ("role", "vm") and len(keys) == 1 else None
    best = (TargetOption("", _("Best possible node"), selected=True),) if optional or len(keys) > 1 else ()
    if role is None:
        disk = state.find(Disk, keys[0].id) if keys[0].kind == "disk" and len(keys) == 1 else None
        # A node is drained to other nodes. A disk moves away from its owner node, and so do the core resources.
        host = state.cluster.current_host if keys[0].kind == "cluster" else ""
        excluded = (keys[0].id, disk.owner if disk else "", host)
        up = [
            TargetOption(node.id, node.name, node_hint(node), refused=node.state != NodeState.UP or node.paused)
            for node in nodes_in_order(state)
            if node.id not in excluded
        ]
        return (*best, *up)
    way = ArrivalMethod.LIVE if uses_migration_slot and role.state not in INACTIVE else ArrivalMethod.STARTS
    capacity = Capacity(state)
    ranking = judged_ranking(state, role, {role.owner}, way, capacity)
    ranking = spread_out(ranking, role, capacity) if spreads else ranking
    names = names_of(state)
    nodes = {node.id: node for node in state.all(Node)}
    # A role that is not running only changes its owner, which needs no slot (P25).
    slots = Slots(state) if uses_migration_slot and role.state not in INACTIVE else None
    fits: list[TargetOption] = []
    refused: list[TargetOption] = []
    for candidate in ranking.candidates:
        taken = slots.wait_reason(role.owner, candidate.node) if slots else NOTHING
        if taken and slots and slots.refuses:
            refused.append(_refused(candidate.node, taken, names))
        else:
            first = not fits and not best
            is_known = candidate.is_certain and candidate.free_after_mb is not None
            if not is_known:
                verdict = _("Possible")
            elif first:
                verdict = _best(ranking)
            else:
                verdict = _("Fits")
            warning = _meeting(state, {role.id: candidate.node})
            hint = _hint(verdict, candidate, taken, names)
            option = TargetOption(candidate.node, nodes[candidate.node].name, hint, selected=first, warning=warning)
            fits.append(_with_memory(option, nodes[candidate.node], candidate.free_after_mb, role.known_memory_mb))
    # The current owner node is omitted.
    elsewhere = (refusal for refusal in ranking.refusals if refusal.node != role.owner)
    refused += [_refused(refusal.node, refusal.reason, names) for refusal in elsewhere]
    return (*best, *fits, *refused)


def joint_options(move: JointMove) -> tuple[TargetOption, ...]:
    """Return the same lines for several roles. Nodes that take all without a warning come first, by free memory."""
    names = names_of(move.state)
    ranked = []
    for node in nodes_in_order(move.state):
        if reason := move.capacity.node_refusals[node.id]:
            ranked.append(((True, len(move.roles), True, 0), _refused(node.id, reason, names)))
            continue
        found = move.to_node(node.id)
        arriving = [role for role in move.roles if role.id in found.nodes and role.state not in INACTIVE]
        needed_mb = sum(role.known_memory_mb for role in arriving)
        free_mb = move.capacity.free_mb(node) - needed_mb
        option = _joint_option(move, node, found, names)
        is_known = node.id not in move.capacity.unknown_memory and all(role.memory_mb is not None for role in arriving)
        if is_known and not option.refused:
            option = _with_memory(option, node, free_mb, needed_mb)
        ranked.append(((option.refused, len(found.refusals), bool(option.warning), -free_mb), option))
    ranked.sort(key=lambda pair: pair[0])
    best = TargetOption("", _("Best possible node"), _("Chosen for each, as listed below"), selected=True)
    return (best, *(option for _rank, option in ranked))


def _joint_option(move: JointMove, node: Node, found: Destinations, names: dict[str, str]) -> TargetOption:
    reason = next(iter(found.refusals.values()), NOTHING)
    here = _already_here(move.roles, node)
    if not found.nodes:
        return TargetOption(node.id, node.name, sentence(reason, names) or here, refused=True)
    meeting = _meeting(move.state, found.nodes)
    crowding = "" if meeting else _largest_class(move, node, found)
    hints = [crowding or here, sentence(found.doubt, names)]
    warnings = [meeting]
    if reason:
        count = len(found.nodes)
        text = ngettext("%(some)s of %(all)s fits. %(why)s", "%(some)s of %(all)s fit. %(why)s", count)
        warnings.insert(0, text % {"some": count, "all": count + len(found.refusals), "why": sentence(reason, names)})
    else:
        hints.insert(0, _("Possible") if found.doubt else _("Fits"))
    return TargetOption(node.id, node.name, " · ".join(filter(None, hints)), warning=" ".join(filter(None, warnings)))


def _largest_class(move: JointMove, node: Node, found: Destinations) -> str:
    """A class with more roles than there are nodes gets no warning, but its roles should still be spread."""
    arriving = (role for role in move.roles if role.id in found.nodes and role.state not in INACTIVE)
    counts = Counter(name for role in arriving for name in role.anti_affinity)
    for name in counts:
        counts[name] += move.capacity.bookings.classes[node.id, name]
    for name, count in counts.most_common(1):
        if count > 1:
            return _("%(some)s of %(group)s would run here") % {"some": count, "group": name}
    return ""


def _already_here(roles: Sequence[Role], node: Node) -> str:
    here = [role.name for role in roles if role.owner == node.id]
    if len(here) > 1:
        return _("%(some)s of the %(all)s are already here") % {"some": len(here), "all": len(roles)}
    return _("%(name)s is already here") % {"name": here[0]} if here else ""


def _meeting(state: State, moved: Mapping[str, str]) -> str:
    """Return the roles that would share the node although they belong apart, or ""."""
    # Two rules can be about the same roles.
    texts = dict.fromkeys(_("%(roles)s should run apart") % dict(one.params) for one in meetings(state, moved))
    return " · ".join(list(texts)[:MAX_MEETINGS])


def _refused(node: str, reason: Message, names: dict[str, str]) -> TargetOption:
    return TargetOption(node, names.get(node, node), sentence(reason, names), _("refused"), refused=True)


def _best(ranking: placement.Ranking) -> str:
    """Return why the first node is the best one."""
    first, *others = ranking.candidates
    most = first.free_after_mb or 0
    free = [other.free_after_mb for other in others]
    has_most = bool(others) and not first.notes and all(amount is not None and amount < most for amount in free)
    return _("Best: most free memory after the move") if has_most else _("Best")


def _hint(verdict: str, candidate: placement.NodeCandidate, taken: Message, names: dict[str, str]) -> str:
    """Return whether the role fits on the node, whether it has to wait, and further notes."""
    fit = _("%(fits)s, but must wait: %(why)s") % {"fits": verdict, "why": sentence(taken, names)} if taken else verdict
    return " · ".join([fit, *(with_remedy(note, names) for note in candidate.notes)])


def _with_memory(option: TargetOption, node: Node, free_after_mb: int | None, needed: int) -> TargetOption:
    if free_after_mb is None or node.memory_mb is None:
        return option
    used = node.memory_for_machines_mb - free_after_mb
    used_percent = percent(used, node.memory_mb)
    added_percent = percent(needed, node.memory_mb)
    figures = {"percent": used_percent, "free": values.memory(free_after_mb)}
    text = _("%(percent)s %%, %(free)s free") % figures
    meter = Meter(node.name, text, max(0, used_percent - added_percent), added_percent)
    return replace(option, detail=text, meter=meter)


def node_hint(node: Node) -> str:
    """Return the state of the node, where memory does not matter."""
    return states.node_mark(node).word
