"""The quorum settings of a cluster: the present ones, which others are possible, and what they would change."""

from collections.abc import Sequence
from dataclasses import replace
from ipaddress import IPv4Address, IPv6Address, ip_address

from clusters.domain import quorum
from clusters.domain.commands import CLUSTER, SetWitness
from clusters.domain.commands.quorum import is_account, is_share, present_settings
from clusters.domain.editing import disk_changes
from clusters.domain.editing.client_access import addresses_in_use, names_in_use
from clusters.domain.items import Disk, Node, Witness
from clusters.domain.limits import Refusals
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.quorum import Ballot, QuorumResult, WitnessVote
from clusters.domain.state import State
from clusters.domain.states import DiskState, DiskUse, QuorumModel, WitnessKind, WitnessState
from clusters.domain.values.traits import Trait
from clusters.domain.versions.features import not_in_version
from clusters.domain.versions.windows_versions import is_windows, windows_version

STATIC_MODELS = {WitnessKind.NONE: QuorumModel.NODE_MAJORITY, WitnessKind.DISK: QuorumModel.NODE_AND_DISK}
NEEDS_KEY = say("cloud-witness-needs-key")


def can_configure(state: State) -> bool:
    """Return whether the cluster has the quorum settings of Windows, and accepts changes to them."""
    return is_windows(state.cluster) and not Refusals(state).reason(SetWitness, CLUSTER)


def recommended_settings(state: State) -> SetWitness:
    """Return the settings that Windows recommends: all nodes vote, with a witness unless static votes are odd."""
    present = present_settings(state)
    nodes = tuple(node.id for node in state.nodes())
    profile = windows_version(state.cluster)
    dynamic = profile is None or profile.dynamic_quorum
    settings = replace(present, voters=nodes, dynamic=dynamic, disk_only=False)
    if not dynamic and len(nodes) % 2:
        return replace(settings, type=WitnessKind.NONE.value, disk="", share="", account="")
    disks = sorted(witness_disks(state), key=lambda disk: (disk.capacity_mb is None, disk.capacity_mb or 0, disk.id))
    if present.type != WitnessKind.NONE or not disks:
        return settings
    return replace(settings, type=WitnessKind.DISK.value, disk=disks[0].id)


def witness_disks(state: State) -> tuple[Disk, ...]:
    """Return the disks that can be the witness, with the present one."""
    return tuple(disk for disk in state.all(Disk) if not witness_disk(state, disk.id))


def model_for(dynamic: bool, kind: WitnessKind, disk_only: bool = False) -> QuorumModel:
    """Return the quorum model; static models name the witness."""
    if disk_only:
        return QuorumModel.DISK_ONLY
    return QuorumModel.MAJORITY if dynamic else STATIC_MODELS.get(kind, QuorumModel.NODE_AND_SHARE)


def votes_after(ballot: Ballot, command: SetWitness, *, online: bool = True) -> Ballot:
    """Return the votes after the command. `online` says whether its witness can be reached."""
    kind = WitnessKind(command.type)
    dynamic = ballot.dynamic if command.dynamic is None else command.dynamic
    voters = ballot.voters
    if command.voters is not None:
        voters = tuple(replace(voter, assigned=int(voter.id in command.voters)) for voter in voters)
    model = model_for(dynamic, kind, command.disk_only)
    witness = WitnessVote(kind, online)
    return quorum.adjust(replace(ballot, voters=voters, witness=witness, model=model, dynamic=dynamic))


def expected_votes(state: State, command: SetWitness) -> Ballot:
    """Return the votes after the command. A new witness is expected to work, the present one stays as it is."""
    witness = state.find(Witness, "witness")
    present = present_settings(state)
    is_kept = _place(command) == _place(present)
    online = witness is None or not is_kept or witness.state is WitnessState.ONLINE
    return votes_after(quorum.ballot_of(state), command, online=online)


def keeps_witness(state: State, command: SetWitness) -> bool:
    """Return whether the command names the present witness. Without a path or account, it means the present one."""
    present = present_settings(state)
    places = ((command.share, present.share), (command.account, present.account))
    is_same_place = all(wanted.casefold() in ("", known.casefold()) for wanted, known in places)
    return (command.type, command.disk) == (present.type, present.disk) and is_same_place


def needs_access_key(state: State, command: SetWitness) -> bool:
    """Return whether Windows would need the key of a storage account. Operations are stored, so they contain none."""
    is_cloud = command.type == WitnessKind.CLOUD and Trait.WINDOWS in state.cluster.traits
    return is_cloud and not keeps_witness(state, command)


def refusal(state: State, command: SetWitness) -> Message:
    """Return why the cluster cannot have these settings now, or NOTHING."""
    if state.cluster.has_quorum is False:
        return say("no-quorum")
    if reason := invalid(state, command):
        return reason
    votes = expected_votes(state, command)
    return lost_quorum(quorum.decide(votes, [voter.id for voter in votes.voters if voter.up]))


def change_refusal(state: State, entered: SetWitness) -> Message:
    """Return why the cluster cannot change to these settings now, or NOTHING. A new witness needs its place."""
    now = present_settings(state)
    if entered == now:
        return NOTHING
    # The present witness may have been set without its path.
    if entered.type != now.type and not needs_access_key(state, entered):
        needed = {
            "disk": (entered.disk, say("disk-needed")),
            "share": (entered.share, say("share-needed")),
            "cloud": (entered.account, say("account-needed")),
        }
        answer, reason = needed.get(entered.type, ("-", NOTHING))
        if not answer:
            return reason
    return refusal(state, entered)


def lost_quorum(result: QuorumResult) -> Message:
    """Return that the cluster would stop, with the votes, or NOTHING if it keeps its quorum."""
    if result.quorum:
        return NOTHING
    return say("quorum-would-be-lost", present=result.present, votes=result.votes, needed=result.needed)


def invalid(state: State, command: SetWitness) -> Message:
    """Return why the cluster can never have these settings, whatever the votes are, or NOTHING."""
    return not_in_version(state, command) or _witness_refusal(state, command) or _voters_refusal(state, command.voters)


def _witness_refusal(state: State, command: SetWitness) -> Message:
    kind = WitnessKind(command.type)
    if command.disk_only and kind is not WitnessKind.DISK:
        return say("disk-only-needs-disk")
    if kind is WitnessKind.DISK:
        return witness_disk(state, command.disk)
    if kind is WitnessKind.SHARE and command.share and not is_share(command.share):
        return say("not-a-share", path=command.share)
    if kind is WitnessKind.SHARE and _is_own_server(state, command.share):
        return say("share-on-cluster", path=command.share)
    if needs_access_key(state, command):
        return NEEDS_KEY
    if kind is WitnessKind.CLOUD and command.account and not is_account(command.account):
        return say("not-an-account", name=command.account)
    return NOTHING


def _is_own_server(state: State, share: str) -> bool:
    """Return whether the share is on a node or role of the cluster itself, which may fail together with it."""
    server = share.removeprefix("\\\\").partition("\\")[0].strip().casefold().removesuffix(".")
    if address := _address(server):
        return address.is_loopback or address.is_unspecified or address in map(_address, addresses_in_use(state))
    name = server.partition(".")[0]
    return bool(name) and name in {"localhost", state.cluster.name.casefold(), *names_in_use(state)}


def _address(server: str) -> IPv4Address | IPv6Address | None:
    """Return None for a name. In a path, Windows writes 2001:db8::1 as 2001-db8--1.ipv6-literal.net."""
    if server.endswith(".ipv6-literal.net"):
        server = server.partition(".")[0].partition("s")[0].replace("-", ":")  # the zone follows the "s"
    try:
        return ip_address(server.strip("[]").partition("%")[0])
    except ValueError:
        return None


def _voters_refusal(state: State, voters: Sequence[str] | None) -> Message:
    if voters is None:
        return NOTHING
    if not voters:
        return say("no-voting-node")
    return NOTHING if all(state.find(Node, node) for node in voters) else say("no-such-object")


def witness_disk(state: State, disk: str) -> Message:
    """Return why a disk cannot be the witness (Q15), or NOTHING."""
    witness = state.find(Disk, disk)
    if witness is None:
        return say("no-such-object")
    if witness.use is DiskUse.AVAILABLE:
        is_online = witness.state is DiskState.ONLINE
        return disk_changes.files_refusal(state, witness) if is_online else say("disk-not-online", disk=witness.name)
    reasons = {
        DiskUse.SHARED_VOLUME: say("csv-cannot-be-witness", disk=witness.name),
        DiskUse.ROLE: say("disk-belongs-to-role", role=witness.role),
        DiskUse.WITNESS: NOTHING,
    }
    return reasons[witness.use]


def _place(command: SetWitness) -> tuple[str, str, str, str]:
    return command.type, command.disk, command.share, command.account
