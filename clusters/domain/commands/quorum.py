"""The command for quorum settings, and the one that would set the present ones."""

import re

from clusters.domain.commands.definition import Command, OfCluster, Replay, as_command
from clusters.domain.items import Witness
from clusters.domain.state import State
from clusters.domain.states import QuorumModel, WitnessKind
from clusters.domain.values.traits import Trait

_ACCOUNT = re.compile(r"[a-z0-9]{3,24}")


@as_command("set-witness", Replay.CONVERGE)
class SetWitness(OfCluster):
    """Change the quorum settings, as `Set-ClusterQuorum` does. `disk` is the disk of a disk witness, and cannot be a
    shared volume (Q15). `share` is the path of a file share, `account` the storage account of a cloud witness."""

    type: str
    disk: str = ""
    share: str = ""
    account: str = ""
    voters: tuple[str, ...] | None = None  # nodes that may vote; None: unchanged
    dynamic: bool | None = None  # whether the cluster adjusts the votes; None: unchanged
    disk_only: bool = False  # the disk witness alone decides, and no node has a vote

    def undo(self, before: State) -> Command | None:
        """Return the present settings. Windows would need the access key to get a cloud witness back."""
        present = present_settings(before)
        loses_key = present.type == WitnessKind.CLOUD != self.type and Trait.WINDOWS in before.cluster.traits
        return None if loses_key else present


def present_settings(state: State) -> SetWitness:
    """Return the command that would set what is set now."""
    witness = state.find(Witness, "witness")
    cluster = state.cluster
    kind, name = (witness.type, witness.name) if witness else (WitnessKind.NONE, "")
    return SetWitness(
        kind.value,
        witness.disk if witness else "",
        name if kind is WitnessKind.SHARE and is_share(name) else "",
        name if kind is WitnessKind.CLOUD and is_account(name) else "",
        tuple(node.id for node in state.nodes() if node.assigned_vote),
        cluster.dynamic_quorum,
        cluster.quorum_model is QuorumModel.DISK_ONLY,
    )


def is_share(path: str) -> bool:
    """Return whether the text is a path such as \\\\server\\share."""
    server, _, share = path.removeprefix("\\\\").partition("\\")
    return path.startswith("\\\\") and bool(server and share)


def is_account(name: str) -> bool:
    """Return whether the text can be the name of a storage account in Azure."""
    return bool(_ACCOUNT.fullmatch(name))
