"""The members of a cluster, from the tables of one of its nodes."""

from clustermgr.backends.windows.tables import Row, Tables, rows_of
from clusters.contract.member_checks import Member, Membership
from clusters.domain.states import NodeState

STATES = {0: NodeState.UP, 1: NodeState.DOWN, 2: NodeState.PAUSED, 3: NodeState.JOINING}
FOR_CLIENTS = 3  # the role of a network
CORE_GROUP = 1
NO_ROLES = frozenset({CORE_GROUP, 2, 3, 4, 5})  # also available storage, temporary groups, volumes and pools


def membership(tables: Tables) -> Membership:
    """Return what the part Cluster of a snapshot says."""
    properties = {row.get("Name"): row.get("Value") for row in rows_of(tables, "cluster")}
    nodes = [row for row in rows_of(tables, "nodes") if row.get("Name")]
    addresses = _client_addresses(tables)
    members = [
        Member(str(row["Name"]), STATES.get(row.get("State", -1), NodeState.UNKNOWN), addresses.get(row["Name"], ""))
        for row in nodes
    ]
    own = computer_name(tables)
    return Membership(
        name=str(properties.get("Name") or ""),
        members=tuple(sorted(members, key=lambda member: member.name.casefold())),
        answered_by=next((member.name for member in members if is_same_computer(member.name, own)), own),
        id=str(properties.get("Id") or "").strip("{}").lower(),
        domain=str(properties.get("Domain") or ""),
        addresses=tuple(str(row["Setting"]).lower() for row in rows_of(tables, "parameters") if row.get("Setting")),
        build=min((row["BuildNumber"] for row in nodes if isinstance(row.get("BuildNumber"), int)), default=None),
        roles=sum(row.get("GroupType") not in NO_ROLES for row in rows_of(tables, "groups")),
    )


def computer_name(tables: Tables) -> str:
    """Return the name of the node that wrote the tables."""
    return next((str(row.get("Node") or "") for row in rows_of(tables, "begin")), "")


def is_same_computer(node: str, computer: str) -> bool:
    """Whether the node has this computer name, which Windows writes in capitals and cuts after 15 characters."""
    return computer.casefold() in (node.casefold(), node[:15].casefold())


def core_group(tables: Tables) -> Row:
    """Return the group that every cluster has. Its id tells clusters apart."""
    return next((row for row in rows_of(tables, "groups") if row.get("GroupType") == CORE_GROUP), {})


def _client_addresses(tables: Tables) -> dict[str, str]:
    networks = {row.get("Name") for row in rows_of(tables, "networks") if row.get("Role") == FOR_CLIENTS}
    interfaces = [row for row in rows_of(tables, "interfaces") if row.get("Network") in networks and row.get("Address")]
    return {str(row.get("Node")): str(row["Address"]) for row in reversed(interfaces)}
