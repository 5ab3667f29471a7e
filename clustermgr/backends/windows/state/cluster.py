"""The cluster as a whole: its version, properties, witness and votes."""

from collections.abc import Iterator
from datetime import datetime

from clustermgr.backends.windows.state.facts import Facts
from clustermgr.backends.windows.state.groups import CORE, DISK_TYPE, UPDATING, Group
from clustermgr.backends.windows.state.records import MAX_TEXT, Record, safe_text
from clustermgr.backends.windows.state.resources import state_of
from clusters.domain import quorum
from clusters.domain.editing.node_differences import hardware_hint
from clusters.domain.editing.quorum_settings import model_for
from clusters.domain.items import ClusterInfo, Node, Witness
from clusters.domain.messages import Message, say
from clusters.domain.state import State
from clusters.domain.states import QuorumModel, ResourceState, WitnessKind, WitnessState
from clusters.domain.values.item_copies import updated
from clusters.domain.values.node_states import IN_SERVICE
from clusters.domain.values.traits import Trait
from clusters.domain.versions.properties import PROPERTIES
from clusters.domain.versions.windows_versions import version_of_build, windows_version

WITNESS_KINDS = {
    DISK_TYPE: WitnessKind.DISK,
    "file share witness": WitnessKind.SHARE,
    "cloud witness": WitnessKind.CLOUD,
}
WITNESS_NAMES = {
    WitnessKind.DISK: "Disk witness", WitnessKind.SHARE: "File share witness", WitnessKind.CLOUD: "Cloud witness",
}  # fmt: skip
WITNESS_STATES = {
    ResourceState.ONLINE: WitnessState.ONLINE, ResourceState.FAILED: WitnessState.FAILED,
    ResourceState.OFFLINE: WitnessState.OFFLINE, ResourceState.UNKNOWN: WitnessState.UNKNOWN,
}  # fmt: skip
DISK_ONLY = 2
SITE = 1000  # other fault domains are racks, chassis and nodes
MAX_ADDRESS = 64
SHOWN_ELSEWHERE = frozenset({"Name", "Id", "FixQuorum"})
HOST_MIGRATIONS = "MaximumVirtualMachineMigrations"
MOVE_THRESHOLD = "MoveTypeThreshold"


def update_cluster(facts: Facts, core: Group | None, began: datetime) -> None:
    """Update the witness and the cluster's own item. `began` is the time of the read."""
    if "quorum" in facts.tables:
        _update_witness(facts, began)
    old = facts.draft.find(ClusterInfo, "self") or ClusterInfo("self", "")
    witness = facts.draft.find(Witness, "witness")
    nodes = facts.draft.all(Node)
    builds = {build for row in facts.nodes.values() if (build := row.number("BuildNumber"))}
    profile, unknown_version = version_of_build(min(builds, default=None))
    dynamic = facts.setting("DynamicQuorum").is_on("Value") is not False
    disk_only = facts.first("quorum").code("Type") == DISK_ONLY if "quorum" in facts.tables else _was_disk_only(old)
    info = ClusterInfo(
        "self", facts.setting("Name").text("Value") or old.name, profile,
        model_for(dynamic, witness.type if witness else WitnessKind.NONE, disk_only), dynamic,
        forced=bool(facts.setting("FixQuorum").is_on("Value")), traits=(Trait.WINDOWS,), hint=hardware_hint(nodes),
        current_host=facts.node_id(core.row.text("OwnerNode")) if core else "", address=_address(core) or old.address,
    )  # fmt: skip
    info = updated(info, properties=_properties(facts, info, dict(old.properties)))
    info = updated(info, read_only_properties=_read_only(facts, info), empty_sites=_empty_sites(facts, old, nodes))
    info = updated(info, remarks=tuple(filter(None, (unknown_version, *_remarks(facts, info, builds)))))
    facts.draft.put(_with_votes(info, nodes, witness))


def core_group(facts: Facts) -> Group | None:
    return next((group for group in facts.groups.by_id.values() if group.type == CORE), None)


def _was_disk_only(info: ClusterInfo) -> bool:
    return info.quorum_model is QuorumModel.DISK_ONLY


def _update_witness(facts: Facts, began: datetime) -> None:
    identity = facts.first("quorum").guid("ResourceId")
    old = facts.draft.find(Witness, "witness")
    holder = facts.groups.holder_of(identity)
    member = next((member for member in holder.members if member.id == identity), None) if holder else None
    if not identity:
        facts.draft.remove(Witness, "witness")
    elif member is None:
        facts.plans.add_unknown("resource", identity)
    else:
        kind = WITNESS_KINDS.get(member.type, WitnessKind.SHARE)
        name = member.parameters.text("Setting") or WITNESS_NAMES[kind]
        disk = identity if kind is WitnessKind.DISK else ""
        old = old if old and (old.name, old.type, old.disk) == (name, kind, disk) else None
        # While it moves with the core group, the witness is pending for a moment.
        state = WITNESS_STATES.get(state_of(member), old.state if old else WitnessState.UNKNOWN)
        vote = facts.setting("WitnessDynamicWeight").number_or("Value", old.vote if old else 1, 1)
        checked_at = old.checked_at if old and old.state is state else began
        facts.draft.put(Witness("witness", name, kind, state, vote, disk, checked_at))


def _with_votes(info: ClusterInfo, nodes: tuple[Node, ...], witness: Witness | None) -> ClusterInfo:
    ballot = quorum.ballot_of(State.of((info, *nodes, *filter(None, (witness,)))))
    members = {node.id for node in nodes if node.state in IN_SERVICE}
    ballot = updated(ballot, voters=tuple(updated(voter, up=voter.id in members) for voter in ballot.voters))
    result = quorum.decide(ballot, members)
    survives = quorum.survives(ballot) if result.quorum else 0
    return updated(
        info, votes=result.votes, votes_needed=result.needed, votes_present=result.present, survives=survives
    )


def _address(core: Group | None) -> str:
    """Return the cluster's address that is online. A cluster in several subnets has one in each."""
    members = (*core.of_type("ip address"), *core.of_type("ipv6 address")) if core else ()
    online = (member for member in members if state_of(member) is ResourceState.ONLINE)
    return next((member.parameters.text("Setting", MAX_ADDRESS) for member in online), "")


def _properties(facts: Facts, info: ClusterInfo, old: dict[str, str]) -> tuple[tuple[str, str], ...]:
    """Return the properties: first those that a simulated cluster of this version has, in the same order."""
    values = {name: _value(row) for row in facts.rows("cluster") if (name := row.text("Name"))}
    values[MOVE_THRESHOLD] = old.get(MOVE_THRESHOLD, "")
    if "migration" in facts.tables:
        values[MOVE_THRESHOLD] = str(facts.first("migration").number_or(MOVE_THRESHOLD, 2000))
    values[HOST_MIGRATIONS] = _host_migrations(facts, old.get(HOST_MIGRATIONS, ""))
    version = windows_version(info)
    order = dict.fromkeys((*dict(version.properties if version else ()), *PROPERTIES, *sorted(values)))
    hidden = SHOWN_ELSEWHERE | {name for name in (MOVE_THRESHOLD, HOST_MIGRATIONS) if not values[name]}
    return tuple((name, values[name]) for name in order if name in values and name not in hidden)


def _read_only(facts: Facts, info: ClusterInfo) -> tuple[str, ...]:
    """Return the properties that cannot be set. These include the two that come from other tables."""
    return tuple(name for name, _text in info.properties if not facts.setting(name).is_on("CanChange"))


def _empty_sites(facts: Facts, old: ClusterInfo, nodes: tuple[Node, ...]) -> tuple[str, ...]:
    names = {row.text("Name") for row in facts.rows("sites") if row.code("Type") == SITE}
    used = {"", *(node.site.casefold() for node in nodes)}
    sites = names if "sites" in facts.tables else set(old.empty_sites)
    return tuple(sorted(name for name in sites if name.casefold() not in used))


def _value(row: Record) -> str:
    value = row.raw("Value")
    if isinstance(value, int | float):
        return str(int(value) if isinstance(value, bool) else value)[:MAX_TEXT]
    return safe_text(", ".join(row.texts("Value")))


def _host_migrations(facts: Facts, old: str) -> str:
    """Return the lowest limit of the nodes. The former one stays until all nodes in service have been read."""
    tables = [facts.of_host(node, "host") for node in facts.nodes if facts.is_in_service(node)]
    limits = [limit for rows in tables for row in rows or () if (limit := row.number(HOST_MIGRATIONS)) is not None]
    return str(min(limits)) if limits and not (old and None in tables) else old


def _remarks(facts: Facts, info: ClusterInfo, builds: set[int]) -> Iterator[Message]:
    version = windows_version(info)
    usual = dict(version.properties if version else ()).get("ClusterFunctionalLevel", "0")
    level = facts.setting("ClusterFunctionalLevel").number("Value")
    if len(builds) > 1:
        names = (version_of_build(build)[0] for build in sorted(builds))
        yield say("windows-versions-differ", versions=", ".join(names))
    elif builds and level is not None and level < int(usual):
        yield say("windows-functional-level", level=level, highest=usual)
    if builds and (missing := [row.text("Name") for row in facts.nodes.values() if not row.number("BuildNumber")]):
        yield say("windows-node-version-missing", nodes=", ".join(sorted(missing)))
    if "quorum" not in facts.tables and facts.draft.find(Witness, "witness") is None:
        yield say("windows-quorum-not-read")
    if any(group.type == UPDATING for group in facts.groups.by_id.values()):
        yield say("windows-cluster-aware-updating")
