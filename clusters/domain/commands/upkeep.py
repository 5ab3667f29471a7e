"""Commands for maintenance, patching, clean-up and fencing. Failover Cluster Manager does not have them."""

from datetime import datetime

from clusters.domain.commands.definition import OfCluster, OfNode, OfRole, Replay, as_command


@as_command("maintain-node", Replay.CONVERGE)
class MaintainNode(OfNode):
    """Turn maintenance mode of a node on or off. In it, the cluster does not start, stop or monitor roles there."""

    on: bool


@as_command("maintain-cluster", Replay.CONVERGE)
class MaintainCluster(OfCluster):
    """Turn maintenance mode of the whole cluster on or off."""

    on: bool


@as_command("manage-role", Replay.CONVERGE)
class ManageRole(OfRole):
    """Turn the management of a role on or off. Without it, the cluster does not react to failures of the role."""

    on: bool


@as_command("clean-up", Replay.CONVERGE)
class CleanUp(OfRole):
    """Delete the recorded failures of a role, and check its state again."""


@as_command("fence-node", Replay.ONCE)
class FenceNode(OfNode):
    """Cut the power of a node. Its roles start on other nodes."""


@as_command("confirm-node-off", Replay.ONCE)
class ConfirmNodeOff(OfNode):
    """Confirm that a lost node is off. The cluster then treats it as fenced, and starts its roles on other nodes."""


@as_command("patch-node", Replay.ONCE, scenario="patch-node <object>...", time_limit_h=12)
class PatchNode(OfNode):
    """Run the patch command of the cluster on a drained node. The command is a setting of the cluster, and may restart
    the node. A backend that follows the restarts waits `return_minutes` for each."""

    return_minutes: int = 15
    not_after: datetime | None = None  # cluster time; see `latest_start`

    # Time limit: on Windows, each of several rounds can take hours.
    # Once: a second command could run beside the first, or restart a node to which its roles have returned.
