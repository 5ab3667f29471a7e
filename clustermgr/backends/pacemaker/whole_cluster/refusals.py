"""Why a whole cluster cannot be shut down, or a single node cannot be started. Pure."""

from collections.abc import Container

from clustermgr.backends.pacemaker.parsing.monitor import MEMBERS, Instance
from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.state.roles import is_virtual_machine
from clustermgr.backends.pacemaker.whole_cluster import hold
from clustermgr.backends.pacemaker.whole_cluster.outage import START_TOGETHER
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.placement import hypervisors


def shutdown_refusal(view: View, addressed: Container[str], without_hypervisor: Container[str]) -> Message:
    """Return what would keep running, or get a node fenced. `addressed` are names, `without_hypervisor` ids."""
    if roles := held_roles(view):
        return say("shutdown-leaves-roles", roles=", ".join(roles))
    for node in view.monitor.nodes:
        if node.unclean is True:
            return say("shutdown-waits-for-fencing", node=node.name)
    for node in hold.members(view):
        if node.name not in addressed:
            return say("node-address-missing", node=node.name)
    machines = (one for unit in view.monitor.units for one in unit.members if is_virtual_machine(one.agent))
    hosts = (node for machine in machines for node in machine.nodes if node in without_hypervisor)
    return next(map(hypervisors.departure_refusal, hosts), NOTHING)


def held_roles(view: View) -> list[str]:
    """Return the running roles that Pacemaker does not stop: unmanaged, in a maintenance mode, or blocked."""
    return sorted(unit.id for unit in view.monitor.units if any(map(_is_held, unit.members)))


def _is_held(member: Instance) -> bool:
    """A fencing device is no process, and ends with Pacemaker."""
    is_left_alone = member.managed is False or member.blocked is True
    return is_left_alone and bool(member.nodes) and not member.agent.startswith("stonith:")


def single_start_refusal(identity: str, view: View) -> Message:
    """Return that the node could bring the quorum while others are missing, which Pacemaker would then fence."""
    others = (node for node in view.monitor.nodes if node.type in MEMBERS and node.id != identity)
    return START_TOGETHER if not view.is_in_service and any(node.online is not True for node in others) else NOTHING
