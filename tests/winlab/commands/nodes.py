"""Cmdlets for nodes, sites, the cluster as a whole, and its quorum."""

from clustermgr.backends.simulator.engine.records import Service
from clusters.domain import commands
from clusters.domain.commands import Command, Failback
from clusters.domain.items import Disk
from clusters.domain.messages import say
from tests.winlab.commands.call import Call, named, refuse, translates
from tests.winlab.commands.refusals import not_in_lab, win32_error

FAILBACKS = {
    "NoFailback": Failback.NONE, "Immediate": Failback.IMMEDIATE, "Policy": Failback.POLICY,
    0: Failback.NONE, 1: Failback.IMMEDIATE, 2: Failback.POLICY,
}  # fmt: skip


@translates("Node", "Suspend-ClusterNode")
def pause(call: Call, drain: bool = False, target_node: str = "") -> Command:
    if call.item.paused and not drain:
        refuse(say("already-paused"), commands.PauseNode.name)
    return commands.PauseNode(call.item.id, drain, call.node_id(target_node))


@translates("Node", "Resume-ClusterNode")
def resume(call: Call, failback: str | int = "NoFailback") -> None:
    call.submit(commands.ResumeNode(call.item.id, FAILBACKS[failback]))
    failbacks = call.lab.view.failbacks
    (failbacks.discard if FAILBACKS[failback] is Failback.NONE else failbacks.add)(call.item.id)


@translates("", "Set-WsfcStorageMaintenance")
def set_storage_maintenance(call: Call, id: str, enabled: bool) -> Command:  # noqa: A002
    nodes = {str(number): node for node, number in call.lab.view.node_numbers.items()}
    if id not in nodes:
        refuse(say("no-such-node", node=id))
    return commands.SetStorageMaintenance(nodes[id], enabled)


@translates("", "Start-Service")
def start_service(call: Call, name: str) -> Command | None:
    _check_service(call, name)
    service = call.engine.services.get(call.node.id)
    has_booted_after_shutdown = service is Service.TRYING and call.engine.memo.get("stopped")
    return commands.StartNode(call.node.id) if service is Service.STOPPED or has_booted_after_shutdown else None


@translates("", "Stop-Service")
def stop_service(call: Call, name: str, force: bool = False) -> Command:
    _check_service(call, name)
    return commands.StopNode(call.node.id)


@translates("", "Start-ClusterNode")
def start(
    call: Call, force_quorum: bool = False, prevent_quorum: bool = False, clear_quarantine: bool = False
) -> Command:
    return commands.StartNode(call.node.id, force_quorum, prevent_quorum, clear_quarantine)


@translates("", "Stop-Computer", "Restart-Computer")
def shut_down(call: Call, force: bool = False) -> Command:
    return commands.ShutDownNode(call.node.id, restart=call.cmdlet == "Restart-Computer")


@translates("Node", "Remove-ClusterNode")
def evict(call: Call, force: bool) -> Command:
    return commands.EvictNode(call.item.id)


@translates("", "New-ClusterFaultDomain")
def add_site(call: Call, name: str, fault_domain_type: str) -> None:
    if fault_domain_type != "Site":
        raise not_in_lab(f"New-ClusterFaultDomain for the type {fault_domain_type}")
    if name.casefold() in _sites(call):
        raise win32_error(call.cmdlet, 5010, call.lab.is_german)
    call.lab.view.sites.add(name)


@translates("Node", "Set-ClusterFaultDomain")
def set_site(call: Call, fault_domain: str) -> Command:
    site = _sites(call).get(fault_domain.casefold())
    if site is None:
        raise win32_error(call.cmdlet, 87, call.lab.is_german)
    return commands.SetSite(call.item.id, site)


@translates("Cluster", "Stop-Cluster")
def stop_cluster(call: Call, force: bool) -> Command:
    return commands.StopCluster()


@translates("Cluster", "Set-ClusterQuorum")
def set_quorum(
    call: Call, no_witness: bool = False, disk_witness: str = "", disk_only: str = "", file_share_witness: str = "",
    cloud_witness: bool = False, account_name: str = "", access_key: str = "",
) -> Command:  # fmt: skip
    if name := disk_witness or disk_only:
        disk = named(call.facts.all(Disk), name, say("no-resource-named", name=name))
        return commands.SetWitness("disk", disk.id, disk_only=bool(disk_only))
    if file_share_witness:
        return commands.SetWitness("share", share=file_share_witness)
    if cloud_witness and account_name and access_key:
        return commands.SetWitness("cloud", account=account_name)
    if not no_witness:
        raise win32_error(call.cmdlet, 87, call.lab.is_german)
    return commands.SetWitness("none")


def _sites(call: Call) -> dict[str, str]:
    return {site.casefold(): site for site in ("", *call.lab.view.sites, *(node.site for node in call.facts.nodes()))}


def _check_service(call: Call, name: str) -> None:
    if str(name).lower() != "clussvc":
        raise not_in_lab(f"{call.cmdlet} for the service {name}")
