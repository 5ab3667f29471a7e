"""Chooses the view to trust. Each node has its own view of the cluster, also an isolated one.

Only a view with quorum is trusted, or one whose nodes continue without it. Of several, the newest is used, and never
one that is older than an earlier view.
"""

from collections.abc import Iterable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from datetime import datetime

from clustermgr.backends.pacemaker.parsing.cib import Cib
from clustermgr.backends.pacemaker.parsing.document import parse_bool
from clustermgr.backends.pacemaker.parsing.drbd import read_mirrors
from clustermgr.backends.pacemaker.parsing.links import Links
from clustermgr.backends.pacemaker.parsing.locations import Location
from clustermgr.backends.pacemaker.parsing.monitor import MEMBERS, Monitor, ReportedNode, Unit
from clustermgr.backends.pacemaker.parsing.node_attributes import Attributes, health_scores, read_attributes
from clustermgr.backends.pacemaker.parsing.node_bans import Purpose
from clustermgr.backends.pacemaker.parsing.providers import StorageProviders
from clustermgr.backends.pacemaker.parsing.quorum_policy import CONTINUING, QuorumPolicy, read_policy
from clustermgr.backends.pacemaker.parsing.unreported_roles import add_unreported_roles
from clustermgr.backends.pacemaker.parsing.votes import QuorumDevice, Votes
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.pools.mirrors import Mirror

ConfigVersion = tuple[int, int]
SHUTDOWN_MARK = "console-shutdown"  # on the nodes of a cluster that a console shuts down; see `whole_cluster.hold`
WAIT_FOR_ALL = "WaitForAll"  # in the output of corosync-quorumtool


@dataclass(frozen=True, slots=True)
class View:
    """The cluster from the view of one node (by name)."""

    node: str
    monitor: Monitor
    cib: Cib
    votes: Votes | None = None
    links: Links | None = None
    addresses: Mapping[tuple[int, str], str] = field(default_factory=dict)  # configured, by ring and node id
    device: QuorumDevice | None = None  # the configured quorum device
    device_state: str = ""  # the state that the device's own program reports
    queried_at: float = 0.0  # the loop's time
    quorum_options: Mapping[str, str] = field(default_factory=dict)  # in corosync.conf
    attributes: Attributes = field(init=False, compare=False, repr=False)
    health: Mapping[str, int] = field(init=False, compare=False, repr=False)  # scores by node id
    mirrors: tuple[Mirror, ...] = field(init=False, compare=False, repr=False)
    providers: StorageProviders = field(init=False, compare=False, repr=False)
    # Nodes that cannot run a role, by role. `state.exclusions` keeps its results here.
    excluded: dict[str, frozenset[str]] = field(init=False, compare=False, repr=False, default_factory=dict)
    # Names of the nodes that accept roles and have no instance, by clone. `state.doubts` keeps its results here.
    without_instance: dict[str, tuple[str, ...]] = field(init=False, compare=False, repr=False, default_factory=dict)

    def __post_init__(self) -> None:
        """Add what crm_mon does not report: some roles, and which nodes a console keeps free. Drop constraints that
        have expired."""
        monitor = _with_closed_nodes(add_unreported_roles(self.monitor, self.cib), self.cib)
        object.__setattr__(self, "monitor", _without_standby_of_shutdown(monitor, self.cib))
        if (tied := self.cib.constraints.without_expired(self.monitor.reference_time)) is not self.cib.constraints:
            object.__setattr__(self, "cib", replace(self.cib, constraints=tied))
        object.__setattr__(self, "attributes", read_attributes(self.monitor, self.cib))
        object.__setattr__(self, "health", health_scores(self.attributes, self.cib))
        object.__setattr__(self, "mirrors", read_mirrors(self.monitor, self.cib, self.attributes))
        object.__setattr__(self, "providers", StorageProviders(self.cib))

    @property
    def quorate(self) -> bool | None:
        """Whether the view has quorum; None without a coordinator, which would update this value."""
        return None if self.monitor.with_quorum is None else self.monitor.with_quorum and self.cib.have_quorum

    @property
    def quorum_policy(self) -> QuorumPolicy:
        """What these nodes do without quorum."""
        return read_policy(self.monitor, self.cib)

    @property
    def is_in_service(self) -> bool:
        """Whether these nodes run roles: they have quorum, or their policy lets them continue without it."""
        return self.quorate is True or (self.quorate is False and self.quorum_policy in CONTINUING)

    def locations(self, names: Iterable[str]) -> list[Location]:
        """Return the constraints on these resources that have not expired."""
        locations = (location for name in names for location in self.cib.locations_of(name))
        return [location for location in locations if not location.has_expired(self.monitor.reference_time)]

    def unit_of(self, resource: str) -> Unit | None:
        """Return the role of a configured resource."""
        for _ in range(5):  # a primitive in a group in a clone; the limit ends circular references
            if unit := self.monitor.by_id.get(resource):
                return unit
            definition = self.cib.definitions.get(resource)
            resource = definition.parent if definition else ""
        return None

    def has_member(self, node: str) -> bool:
        """Return whether that node (by name) is a member in this view."""
        return any(member.name == node and member.online is True for member in self.monitor.nodes)


def _with_closed_nodes(monitor: Monitor, cib: Cib) -> Monitor:
    """Return the view with the purpose for which a console keeps roles away from nodes. A pause counts before others,
    because it lasts."""
    now = monitor.reference_time
    bans = [ban for ban in cib.node_bans if not (ban.until and now and ban.until <= now)]
    purposes = {ban.node: ban.purpose.value for ban in sorted(bans, key=lambda ban: ban.purpose is Purpose.PAUSE)}
    if all(node.closed_for == purposes.get(node.name, "") for node in monitor.nodes):
        return monitor
    nodes = tuple(replace(node, closed_for=purposes.get(node.name, "")) for node in monitor.nodes)
    return replace(monitor, nodes=nodes)


def _without_standby_of_shutdown(monitor: Monitor, cib: Cib) -> Monitor:
    """Return the view in which nodes are not paused only because a console shuts the cluster down."""
    held = set()
    for node in monitor.nodes:
        if node.standby and not node.standby_onfail and (node.id, SHUTDOWN_MARK) in cib.transient:
            own = cib.transient.get((node.id, "standby")) or cib.attributes.get((node.id, "standby"), "")
            if not parse_bool(own):
                held.add(node.id)
    if not held:
        return monitor
    return replace(
        monitor, nodes=tuple(replace(one, standby=False) if one.id in held else one for one in monitor.nodes)
    )


@dataclass(frozen=True, slots=True)
class ChosenView:
    """The chosen view, and whether it is trusted; if not, the reason."""

    view: View
    trusted: bool
    reason: Message = NOTHING
    estimated_time: datetime | None = field(default=None, compare=False)

    @property
    def time(self) -> datetime | None:
        """The cluster's time. Most versions of Pacemaker report it only without a time zone."""
        return self.view.monitor.at or self.estimated_time


def find_node(identity: str, view: View) -> ReportedNode | None:
    """Return the node with that id."""
    return next((node for node in view.monitor.nodes if node.id == identity), None)


def node_name(identity: str, view: View) -> str:
    """Return the name of a node. Programs do not accept its id."""
    node = find_node(identity, view)
    return node.name if node else identity


def choose_view(
    views: Sequence[View], newest: ConfigVersion, all_answered: bool, preferred: str = ""
) -> ChosenView | None:
    """Choose one of the views; None if there are none.

    `newest` is the version of the newest trusted configuration. If all nodes answered, an older configuration was
    restored on purpose and does not come from a node that was off. `preferred` is the node whose view is used if
    several are equal.
    """
    if not views:
        return None
    best = max(views, key=lambda view: (*_quorum_rank(view), view.cib.version, _stays(view), view.node == preferred))
    if best.quorate is None:
        undecided = [view for view in views if view.quorate is None]
        return ChosenView(best, False, say("no-coordinator-yet", nodes=_names(undecided)))
    if not best.is_in_service:
        return ChosenView(best, False, _why_stopped(best, views))
    # A part with quorum overrules others, which only continue without it.
    equals = [view for view in views if view.quorate is best.quorate and view.is_in_service]
    if rivals := [view for view in equals if view is not best and _exclude_each_other(best, view)]:
        names = _names([best, *rivals])
        reason = say("two-views-with-quorum", nodes=names) if best.quorate else say("parts-without-quorum", nodes=names)
        return ChosenView(best, False, reason)
    if best.cib.config_version() < newest and not all_answered:
        return ChosenView(best, False, say("view-older-than-seen", node=best.node))
    return ChosenView(best, True)


def waits_for_all(view: View) -> bool:
    """Return whether the nodes wait until all are online at the same time (`wait_for_all`, also set by `two_node`).

    This is the case after every loss of quorum, also after a power failure."""
    return view.quorate is False and view.votes is not None and WAIT_FOR_ALL in view.votes.flags


def _why_stopped(best: View, views: Sequence[View]) -> Message:
    """Return why nodes without quorum run no roles."""
    missing = sorted(node.name for node in best.monitor.nodes if node.type in MEMBERS and node.online is not True)
    if waits_for_all(best) and missing:
        return say("waits-for-all-nodes", nodes=_names(views), missing=", ".join(missing))
    if best.quorum_policy is QuorumPolicy.DEMOTE:
        return say("no-quorum-demotes", nodes=_names(views))
    if best.quorum_policy is QuorumPolicy.FENCE:
        return say("no-quorum-fences", nodes=_names(views))
    return say("no-view-with-quorum", nodes=_names(views))


def _quorum_rank(view: View) -> tuple[bool, bool]:
    """Return the sort key of a view: with quorum, unknown (a coordinator is being elected), without quorum."""
    return view.quorate is True, view.quorate is None


def _stays(view: View) -> bool:
    """Changes and forecasts run on the node of the chosen view, so its Pacemaker should not be about to stop."""
    if any(ban.node == view.node and ban.purpose is Purpose.STOP for ban in view.cib.node_bans):
        return False
    stopping = {node.name for node in view.monitor.nodes if node.shutdown}
    return view.node not in stopping


def _exclude_each_other(view: View, other: View) -> bool:
    return not view.has_member(other.node) and not other.has_member(view.node)


def _names(views: Sequence[View]) -> str:
    return ", ".join(sorted(view.node for view in views))
