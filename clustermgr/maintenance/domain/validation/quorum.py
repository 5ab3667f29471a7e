"""Tests of the quorum: votes and witness let the cluster survive the failure of nodes."""

from datetime import datetime

from clustermgr.maintenance.domain.validation.definition import (
    Category,
    Findings,
    ValidationTest,
    failed,
    full_nodes,
    on_real_windows,
    unknown,
    warning,
)
from clusters.domain import quorum
from clusters.domain.editing.quorum_settings import expected_votes, recommended_settings
from clusters.domain.items import Disk, Interface, Resource, Witness
from clusters.domain.messages import say
from clusters.domain.state import State
from clusters.domain.states import DiskUse, QuorumModel, WitnessKind, WitnessState
from clusters.domain.text.name_lists import listed
from clusters.domain.verdicts.votes import witness_server
from clusters.domain.versions.windows_versions import windows_version

LEAST_WITNESS_MB = 512
PARTITIONING_MB = 40  # Windows reports the size of the partition, which is less than that of the disk
UNREAD = say("windows-quorum-not-read")


def has_quorum(state: State, at: datetime) -> Findings:
    cluster = state.cluster
    if cluster.has_quorum is None:
        yield unknown(say("found-quorum-unknown"))
    elif not cluster.has_quorum:
        yield failed(say("found-no-quorum", present=cluster.votes_present, needed=cluster.votes_needed))
    elif cluster.forced:
        yield warning(say("found-forced-quorum"))


def fitting_witness(state: State, at: datetime) -> Findings:
    """Compare the witness with the number of nodes that vote."""
    cluster = state.cluster
    witness = _witness(state)
    voters = sum(bool(node.assigned_vote) for node in state.nodes())
    if UNREAD in state.cluster.remarks:
        yield unknown(UNREAD)
    elif cluster.quorum_model is QuorumModel.DISK_ONLY:
        yield failed(say("found-disk-only"))
    elif witness is None and voters % 2 == 0:
        yield warning(say("found-even-votes-without-witness", count=voters))
    elif witness is None and windows_version(cluster) and cluster.dynamic_quorum:
        yield warning(say("found-no-witness"))
    elif witness and not cluster.dynamic_quorum and windows_version(cluster) and voters % 2:
        yield warning(say("found-witness-makes-votes-even", count=voters))


def working_witness(state: State, at: datetime) -> Findings:
    """Find a witness that does not respond, or whose disk is too small."""
    witness = _witness(state)
    if witness is None:
        yield unknown(UNREAD if UNREAD in state.cluster.remarks else say("found-no-witness"))
        return
    if witness.state in (WitnessState.FAILED, WitnessState.OFFLINE):
        yield failed(say("found-witness-failed"))
    elif witness.state is WitnessState.UNKNOWN:
        yield unknown(say("found-witness-unknown"))
    disk = state.find(Disk, witness.disk) if witness.type is WitnessKind.DISK else None
    least_mb = LEAST_WITNESS_MB - (PARTITIONING_MB if on_real_windows(state) else 0)
    if disk and disk.capacity_mb and disk.capacity_mb < least_mb:
        yield warning(say("found-witness-disk-small", disk=disk.name, least_mb=LEAST_WITNESS_MB), (disk,))
    if disk and disk.use is DiskUse.SHARED_VOLUME:
        yield failed(say("found-witness-on-volume", disk=disk.name), (disk,))


def independent_witness(state: State, at: datetime) -> Findings:
    """Find a file share witness on a node or file server of the cluster itself."""
    names = (resource for resource in state.all(Resource) if resource.type == "network-name")
    own = {*(node.name for node in state.nodes()), *(resource.setting or resource.name for resource in names)}
    server = witness_server(state)
    if server in {name.casefold() for name in own} | {adapter.address for adapter in state.all(Interface)}:
        yield warning(say("found-witness-inside", server=server.upper()))


def all_vote(state: State, at: datetime) -> Findings:
    """Find nodes whose vote was removed, and votes that are not adjusted."""
    if found := [node for node in full_nodes(state) if not node.assigned_vote]:
        yield warning(say("found-nodes-without-vote", nodes=listed(found), count=len(found)), found)
    version = windows_version(state.cluster)
    if version and version.dynamic_quorum and not state.cluster.dynamic_quorum:
        yield warning(say("found-static-votes"))


def survives_failures(state: State, at: datetime) -> Findings:
    """Find out how many nodes may fail at the same moment, and how many with the recommended settings."""
    cluster = state.cluster
    if not cluster.has_quorum:
        yield unknown(say("found-quorum-unknown") if cluster.has_quorum is None else say("found-cluster-stopped"))
        return
    survives = cluster.survives
    if UNREAD in state.cluster.remarks:
        yield unknown(UNREAD)
    elif not survives:
        yield failed(say("found-no-failure-survived"))
    elif windows_version(cluster):
        possible = quorum.survives(expected_votes(state, recommended_settings(state)))
        if possible > survives:
            yield warning(say("found-fewer-failures-survived", count=survives, possible=possible))


def _witness(state: State) -> Witness | None:
    witness = state.find(Witness, "witness")
    return witness if witness and witness.type is not WitnessKind.NONE else None


TESTS = (
    ValidationTest("quorum", Category.QUORUM, has_quorum),
    ValidationTest("quorum-witness", Category.QUORUM, fitting_witness),
    ValidationTest("quorum-witness-state", Category.QUORUM, working_witness),
    ValidationTest(
        "quorum-witness-place", Category.QUORUM, independent_witness, lambda state: bool(witness_server(state))
    ),
    ValidationTest("quorum-votes", Category.QUORUM, all_vote),
    ValidationTest("quorum-failures", Category.QUORUM, survives_failures),
)
