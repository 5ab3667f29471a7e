"""The break panel: failures to simulate, current failures, and a diagram of the simulated cluster."""

from collections import Counter
from collections.abc import Sequence
from dataclasses import dataclass, replace
from datetime import datetime
from urllib.parse import urlencode

from django.utils.translation import gettext as _

from clusters.domain.actions import registry
from clusters.domain.actions.permits import Rights, operator_refusal
from clusters.domain.faults import FaultType
from clusters.domain.items import ActiveFault, Disk, Interface, Node, Resource, Role, VolumeAccess, Witness, key_of
from clusters.domain.keys import Key, dom_id
from clusters.domain.pools.items import PhysicalDisk
from clusters.domain.state import State
from clusters.domain.states import AccessState, DiskState, DiskUse, NetworkState, NodeState, RoleType
from clusters.models import Cluster, Ledger, LogEntry
from clusters.presenters.actions.links import action_url, forecast_url
from clusters.presenters.actions.menu import menu_item
from clusters.presenters.current_state import state_of
from clusters.presenters.lists.summary import shown_roles
from clusters.presenters.pages.starting_nodes import starting_nodes
from clusters.presenters.words import counts, events, states
from clusters.presenters.words.actions import action_hint, action_label
from clusters.presenters.words.names import names_of
from clusters.presenters.words.states import StateMark

SPEEDS = ("0", "1", "10", "100")
WIDTH = 104
BOX = 104
GAP = 15
PER_ROW = 6
MAX_LOG_ENTRIES = 40
MAX_TARGETS = 300


@dataclass(frozen=True, slots=True)
class FaultAction:
    """A failure that can be simulated."""

    dom_id: str
    label: str
    hint: str
    icon: str
    href: str
    reason: str


@dataclass(frozen=True, slots=True)
class FaultBlock:
    kind: str
    title: str
    actions: tuple[FaultAction, ...]


@dataclass(frozen=True, slots=True)
class CurrentFault:
    """A failure that is simulated now, with the URL that repairs it."""

    dom_id: str
    text: str
    icon: str
    since: datetime | None
    repair: str


@dataclass(frozen=True, slots=True)
class NodeFigure:
    """A node in the diagram."""

    id: str
    x: int
    y: int
    name: str
    href: str
    box_css: str
    mark: StateMark
    text_css: str
    roles: str
    vote: str
    trouble: str
    network_cut: bool
    storage_cut: bool

    @property
    def middle(self) -> int:
        return self.x + BOX // 2

    @property
    def text_x(self) -> int:
        return self.x + 11

    @property
    def word_x(self) -> int:
        return self.x + 27


@dataclass(frozen=True, slots=True)
class Diagram:
    """The coordinates of the diagram, and its description for screen readers."""

    width: int
    height: int
    lane_width: int
    storage_y: int
    witness_y: int
    nodes: tuple[NodeFigure, ...]
    volumes: str
    network: str
    witness: StateMark
    label: str


@dataclass(frozen=True, slots=True)
class LogLine:
    at: datetime
    mark: StateMark
    text: str


@dataclass(frozen=True, slots=True)
class Speed:
    value: str
    label: str
    href: str
    selected: bool


@dataclass(frozen=True, slots=True)
class BreakPanel:
    """The content of `clusters/faults/break.html` that does not depend on the selected object."""

    slug: str
    speeds: tuple[Speed, ...]
    random_events: bool
    switch_random_events: str
    repair_all: str
    faults: tuple[CurrentFault, ...]
    starting: tuple[str, ...]  # names of nodes
    diagram: Diagram
    log: tuple[LogLine, ...]
    at: datetime | None


def possible_faults(cluster: Cluster, kind: str, identity: str, rights: Rights) -> FaultBlock:
    """Return the failures that can be simulated for one object."""
    state = state_of(cluster)
    key = Key(kind, identity)
    entries = registry.break_panel(state, [key], rights)
    names = names_of(state)
    actions = []
    for entry in entries:
        if not entry.action.name.startswith(("break-", "change-outside")):
            continue
        item = menu_item(entry, [key], cluster.slug, names)
        hint = action_hint(item.name)
        # The strip tells readers once that they cannot use them.
        text = hint if operator_refusal(rights) else item.reason or hint
        actions.append(FaultAction(f"{item.dom_id}-{kind}", item.label, text, item.icon, item.href, item.reason))
    target = state.get(key)
    return FaultBlock(kind, target.name if target and kind != "cluster" else _("Cluster"), tuple(actions))


@dataclass(frozen=True, slots=True)
class TargetGroup:
    """Objects of one kind that can fail, by key and name."""

    label: str
    options: tuple[tuple[str, str], ...]
    more: int = 0  # objects that are not listed


def targets(state: State, node: str) -> tuple[TargetGroup, ...]:
    """Return the objects other than nodes that can fail. Guests of the selected node come first."""
    guests = guests_on(state, node)
    others = [role for role in shown_roles(state) if role.owner != node]
    services = [role.id for role in shown_roles(state) if role.type != RoleType.VIRTUAL_MACHINE]
    resources = [resource for resource in state.all(Resource) if resource.role in services]
    return (
        _group(_("Guests on %(node)s") % {"node": names_of(state).get(node, node)}, guests),
        _group(_("Other guests"), others),
        _group(_("Network connections"), state.all(Interface)),
        _group(_("Disks"), state.all(Disk)),
        _drives(state, node),
        _group(_("Resources"), resources),
    )


def _drives(state: State, node: str) -> TargetGroup:
    """Return the drives of pools. If there are too many, those of the selected node are among the listed ones."""
    drives = sorted(state.all(PhysicalDisk), key=lambda drive: (drive.node != node, drive.id))
    group = _group(_("Physical disks"), [_with_place(state, drive) for drive in drives[:MAX_TARGETS]])
    return replace(group, more=len(drives) - len(group.options))


def _with_place(state: State, drive: PhysicalDisk) -> PhysicalDisk:
    """Add node and serial number to the name, because Windows names drives after their model."""
    node = state.find(Node, drive.node)
    parts = (node.name if node and node.name not in drive.name else "", drive.name, drive.serial)
    return replace(drive, name=" · ".join(filter(None, parts)))


def _group(label: str, items: Sequence[Role | Interface | Disk | Resource | PhysicalDisk]) -> TargetGroup:
    options = sorted(((str(key_of(item)), item.name) for item in items), key=lambda option: option[1])
    return TargetGroup(label, tuple(options[:MAX_TARGETS]), max(0, len(options) - MAX_TARGETS))


def guests_on(state: State, node: str) -> list[Role]:
    """Return the roles of a node, virtual machines first."""
    roles = [role for role in shown_roles(state) if role.owner == node]
    return sorted(roles, key=lambda role: (role.type != RoleType.VIRTUAL_MACHINE, role.name))


def power_cut(cluster: Cluster, state: State, node: str) -> tuple[str, str]:
    """Return the name of the node and the URL of the forecast for its failure; both are empty if it is down."""
    item = state.find(Node, node)
    if item is None or item.state not in (NodeState.UP, NodeState.PAUSED):
        return "", ""
    return item.name, forecast_url(registry.ACTIONS["break-power"], cluster.slug, [key_of(item)])


def present_panel(cluster: Cluster) -> BreakPanel:
    """Return what the panel shows for every selected object."""
    state = state_of(cluster)
    faults = sorted(state.all(ActiveFault), key=lambda fault: fault.id)
    return BreakPanel(
        slug=cluster.slug,
        speeds=_speeds(cluster.slug, state.cluster.speed),
        random_events=state.cluster.alive,
        switch_random_events=_url(cluster.slug, "set-life"),
        repair_all=_url(cluster.slug, "heal-all"),
        faults=tuple(_current_fault(cluster, state, fault) for fault in faults),
        starting=tuple(starting_nodes(cluster, state)),
        diagram=draw_diagram(state),
        log=_log(cluster, state),
        at=Ledger.objects.filter(cluster=cluster).values_list("at", flat=True).first(),
    )


def _url(slug: str, name: str) -> str:
    return action_url(registry.ACTIONS[name], slug, [Key("cluster", "self")])


def _speeds(slug: str, current: float) -> tuple[Speed, ...]:
    labels = {"0": _("Pause"), "1": "1×", "10": "10×", "100": "100×"}
    return tuple(Speed(value, labels[value], _url(slug, "set-clock"), float(value) == current) for value in SPEEDS)


def _current_fault(cluster: Cluster, state: State, fault: ActiveFault) -> CurrentFault:
    action = registry.ACTIONS.get(f"break-{fault.type}")
    drive = state.find(PhysicalDisk, fault.target)
    item = _with_place(state, drive) if drive else state.find(Resource, fault.target)
    names = {**({item.id: item.name} if item else {}), **names_of(state)}
    target = ", ".join(names.get(part, part) for part in fault.target.split("@")) if fault.target else _("Cluster")
    key = Key("fault", fault.id)
    return CurrentFault(
        dom_id(key, "on"),
        f"{target}: {action_label(action.name).lower() if action else fault.type}",
        action.icon if action else "bolt",
        fault.since,
        action_url(registry.ACTIONS["heal"], cluster.slug, [key]),
    )


def draw_diagram(state: State) -> Diagram:
    """Return the diagram of the nodes and their connections to networks and volumes."""
    nodes = state.nodes()
    rows = max(1, -(-len(nodes) // PER_ROW))
    # Always as wide as six nodes, because the texts of the network and the storage need the space.
    width = 40 + PER_ROW * (BOX + GAP)
    left = 27 + max(0, PER_ROW - len(nodes)) * (BOX + GAP) // 2
    storage_y = 104 + rows * 175 + 30
    facts = _NodeFacts(state)
    figures = tuple(
        _figure(facts, node, left + place % PER_ROW * (BOX + GAP), 104 + place // PER_ROW * 175)
        for place, node in enumerate(nodes)
    )
    witness = state.find(Witness, "witness")
    volumes = [disk for disk in state.all(Disk) if disk.use == DiskUse.SHARED_VOLUME]
    direct = sum(figure.storage_cut is False for figure in figures)
    properties = dict(state.cluster.properties)
    heartbeat = _("heartbeat every %(ms)s ms, node down after %(missed)s missed heartbeats") % {
        "ms": properties.get("SameSubnetDelay", "1000"),
        "missed": properties.get("SameSubnetThreshold", "20"),
    }
    return Diagram(
        width=width,
        height=storage_y + 104,
        lane_width=width - 40,
        storage_y=storage_y,
        witness_y=storage_y + 62,
        nodes=figures,
        volumes=_("%(volumes)s, direct access from %(nodes)s")
        % {"volumes": counts.count_text("volumes", len(volumes)), "nodes": counts.count_text("nodes", direct)}
        if volumes
        else counts.count_text("storage", len(state.all(Disk))),
        network=heartbeat,
        witness=_witness(witness),
        label=_label(figures),
    )


REDIRECTED = (AccessState.BLOCK_REDIRECTED, AccessState.FILE_SYSTEM_REDIRECTED, AccessState.UNAVAILABLE)
BOX_CLASSES = {"crit": "bad", "warn": "bad", "work": "working", "unk": "bad"}
TEXT_CLASSES = {"crit": "color-crit", "warn": "color-warn", "work": "color-work", "unk": "color-warn"}
"""CSS classes of a node's box and text, by the tone of its state."""


class _NodeFacts:
    """Facts about all nodes, collected once."""

    def __init__(self, state: State) -> None:
        self.roles = Counter(role.owner for role in shown_roles(state))
        self.disconnected = {link.node for link in state.all(Interface) if link.state != NetworkState.UP}
        # A node that is down has no access at all, even if the cluster last reported redirected access.
        down = {node.id for node in state.nodes() if node.state == NodeState.DOWN}
        # Without access to a volume that a user has taken offline, nothing is wrong with the node.
        offline = {disk.id for disk in state.all(Disk) if disk.state == DiskState.OFFLINE}
        accesses = (
            access for access in state.all(VolumeAccess) if access.state in REDIRECTED and access.disk not in offline
        )
        self.redirected = {access.node for access in accesses} - down
        self.without_power = {fault.target for fault in state.all(ActiveFault) if fault.type == FaultType.POWER}
        pulled = {fault.target for fault in state.all(ActiveFault) if fault.type == FaultType.DRIVE}
        self.without_drive = {drive.node for drive in state.all(PhysicalDisk) if drive.id in pulled}

    def trouble(self, node: str) -> str:
        if node in self.without_power:
            return _("no power")
        if node in self.redirected:
            return _("redirected")
        return _("drive pulled") if node in self.without_drive else ""


def _figure(facts: _NodeFacts, node: Node, x: int, y: int) -> NodeFigure:
    mark = states.node_mark(node)
    return NodeFigure(
        id=node.id,
        x=x,
        y=y,
        name=node.name,
        href=f"?{urlencode({'sel': node.id})}",
        box_css=BOX_CLASSES.get(mark.tone, ""),
        mark=mark,
        text_css=TEXT_CLASSES.get(mark.tone, "color-calm"),
        roles=counts.count_text("roles", facts.roles[node.id]),
        vote=_("vote %(vote)s") % {"vote": node.current_vote},
        trouble=facts.trouble(node.id),
        network_cut=node.id in facts.disconnected or node.state in (NodeState.DOWN, NodeState.ISOLATED),
        storage_cut=node.id in facts.redirected or node.state == NodeState.DOWN,
    )


def _witness(witness: Witness | None) -> StateMark:
    if witness is None or witness.type == "none":
        return StateMark("off", "calm", _("No witness"))
    shape, tone = ("running", "calm") if witness.state == "online" else ("crit", "crit")
    figures = {"state": states.mark(states.DISK, witness.state).word.lower(), "vote": witness.vote}
    return StateMark(shape, tone, _("Witness %(state)s, vote %(vote)s") % figures)


def _label(figures: tuple[NodeFigure, ...]) -> str:
    problems = ((figure.name, figure.mark.word if figure.box_css else figure.trouble) for figure in figures)
    bad = [f"{name} {problem}" for name, problem in problems if problem]
    if not bad:
        return _("Simulated cluster: everything works.")
    return _("Simulated cluster: %(bad)s. Everything else works.") % {"bad": ", ".join(bad)}


def _log(cluster: Cluster, state: State) -> tuple[LogLine, ...]:
    names = names_of(state)
    entries = LogEntry.objects.filter(cluster=cluster).order_by("-at", "-id")[:MAX_LOG_ENTRIES]
    return tuple(
        LogLine(entry.at, states.mark(states.LEVEL, entry.level), events.event_text(entry, names)) for entry in entries
    )
