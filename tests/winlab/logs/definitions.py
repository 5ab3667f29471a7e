"""The events that the lab writes, as Windows defines them: their log, the names of their data, and their text.

A text is the first sentence of that of Windows, or shorter. `{1}` is the first value.
"""

from dataclasses import dataclass

SYSTEM, OPERATIONAL = "System", "Microsoft-Windows-FailoverClustering/Operational"
AVAILABILITY, VMMS = "Microsoft-Windows-Hyper-V-High-Availability-Admin", "Microsoft-Windows-Hyper-V-VMMS-Admin"
PROVIDERS = {
    SYSTEM: "Microsoft-Windows-FailoverClustering",
    OPERATIONAL: "Microsoft-Windows-FailoverClustering",
    AVAILABILITY: "Microsoft-Windows-Hyper-V-High-Availability",
    VMMS: "Microsoft-Windows-Hyper-V-VMMS",
}


@dataclass(frozen=True)
class Definition:
    log: str
    category: str | None
    names: tuple[str, ...]
    texts: tuple[str, str]  # English and German


def _events(log: str, category: str | None, events: dict[int, tuple[str, str, str]]) -> dict[int, Definition]:
    return {code: Definition(log, category, tuple(names.split()), (a, b)) for code, (names, a, b) in events.items()}


RESOURCE, MOVE = "ResourceName ResourceGroup", "ResourceGroup SourceNode DestinationNode"
INTERFACE, VOLUME = "InterfaceName NodeName NetworkName", "VolumeName ResourceName"

# fmt: off
EVENTS = _events(SYSTEM, "Node Mgr", {
    1011: ("NodeName", "Cluster node {1} has been evicted from the failover cluster.",
           "Der Clusterknoten {1} wurde aus dem Failovercluster entfernt."),
    1135: ("NodeName", "Cluster node '{1}' was removed from the active failover cluster membership.",
           "Der Clusterknoten '{1}' wurde aus der aktiven Failovercluster-Mitgliedschaft entfernt."),
    1672: ("NodeName NumberOfFailures QuarantineEnd", "Cluster node '{1}' has been quarantined.",
           "Der Clusterknoten '{1}' wurde unter Quarantäne gestellt."),
    1673: ("NodeName", "Cluster node '{1}' has entered the isolated state.", "Der Clusterknoten '{1}' ist isoliert."),
    1677: ("NodeName", "Node drain failed on Cluster node {1}.", "Fehler beim Ausgleichen des Clusterknotens {1}."),
    1681: ("NodeName VmNames", "Virtual machines on node '{1}' have entered an unmonitored state.",
           "Die virtuellen Computer auf dem Knoten '{1}' werden nicht überwacht."),
}) | _events(OPERATIONAL, "Node Mgr", {
    1061: ("ClusterName", "The Cluster service successfully formed the failover cluster '{1}'.",
           "Der Clusterdienst hat den Failovercluster '{1}' gebildet."),
    1062: ("ClusterName", "This node has successfully joined the failover cluster '{1}'.",
           "Dieser Knoten ist dem Failovercluster '{1}' beigetreten."),
    1063: ("", "The Cluster service was successfully stopped.", "Der Clusterdienst wurde beendet."),
    1680: ("NodeName", "Cluster node '{1}' has exited the isolated state.",
           "Der Clusterknoten '{1}' ist nicht mehr isoliert."),
    1682: ("NodeName VmNames", "The virtual machines of node '{1}' are monitored again.",
           "Die virtuellen Computer des Knotens '{1}' werden wieder überwacht."),
}) | _events(SYSTEM, "Quorum Manager", {
    1177: ("", "The Cluster service is shutting down because quorum was lost.",
           "Der Clusterdienst wird heruntergefahren, da das Quorum verloren ging."),
    1558: ("", "The cluster service detected a problem with the witness resource.",
           "Der Clusterdienst hat ein Problem mit der Zeugenressource erkannt."),
    1562: ("ResourceName ShareName", "File share witness resource '{1}' failed a periodic health check on '{2}'.",
           "Fehler bei der Integritätsprüfung der Zeugenressource '{1}' für '{2}'."),
    1658: ("ResourceName NodeName", "Cloud witness resource could not reach Microsoft Azure storage services.",
           "Die Cloudzeugenressource konnte die Microsoft Azure-Speicherdienste nicht erreichen."),
    5396: ("", "The Cluster service on this node is shutting down because other cluster nodes have quorum.",
           "Der Clusterdienst auf diesem Knoten wird heruntergefahren, da andere Knoten das Quorum besitzen."),
}) | _events(SYSTEM, "Resource Control Manager", {
    1069: (f"{RESOURCE} ResTypeDll", "Cluster resource '{1}' of type '{3}' in clustered role '{2}' failed.",
           "Fehler in der Clusterressource '{1}' des Typs '{3}' in der Clusterrolle '{2}'."),
    1137: ("ResourceGroup ErrorCode", "Move of cluster role '{1}' for drain could not be completed.",
           "Die Clusterrolle '{1}' konnte beim Ausgleichen nicht verschoben werden."),
    1155: ("ResourceGroup", "The pending move for the role '{1}' did not complete.",
           "Die ausstehende Verschiebung der Rolle '{1}' wurde nicht abgeschlossen."),
    1205: ("ResourceGroup", "The Cluster service failed to bring clustered role '{1}' completely online or offline.",
           "Die Clusterrolle '{1}' konnte nicht vollständig online oder offline geschaltet werden."),
    1230: ("ResourceName ResourceType DllName", "The cluster resource '{1}' exceeded its time-out threshold.",
           "Die Clusterressource '{1}' hat ihr Zeitlimit überschritten."),
    1250: (RESOURCE, "Cluster resource '{1}' in clustered role '{2}' has received a critical state notification.",
           "Die Clusterressource '{1}' in der Clusterrolle '{2}' meldet einen kritischen Zustand."),
    1251: ("PreemptorGroup ResourceGroup", "Clustered role '{2}' was preempted by the clustered role '{1}'.",
           "Die Clusterrolle '{2}' wurde von der Clusterrolle '{1}' verdrängt."),
    1254: ("ResourceGroup", "Clustered role '{1}' has exceeded its failover threshold.",
           "Die Clusterrolle '{1}' hat ihren Failoverschwellenwert überschritten."),
    1255: (RESOURCE, "Cluster resource '{1}' in clustered role '{2}' has received a critical state notification.",
           "Die Clusterressource '{1}' in der Clusterrolle '{2}' meldet einen kritischen Zustand."),
}) | _events(OPERATIONAL, "Resource Control Manager", {
    1153: (MOVE, "The Cluster service is attempting to fail over the clustered role '{1}' from node '{2}' to '{3}'.",
           "Der Clusterdienst versucht ein Failover der Clusterrolle '{1}' von Knoten '{2}' auf '{3}'."),
    1154: (MOVE, "The Cluster service is attempting to fail back the clustered role '{1}' from node '{2}' to '{3}'.",
           "Der Clusterdienst versucht ein Failback der Clusterrolle '{1}' von Knoten '{2}' auf '{3}'."),
    1201: ("ResourceGroup", "The Cluster service successfully brought the clustered role '{1}' online.",
           "Der Clusterdienst hat die Clusterrolle '{1}' online geschaltet."),
    1204: ("ResourceGroup", "The Cluster service successfully brought the clustered role '{1}' offline.",
           "Der Clusterdienst hat die Clusterrolle '{1}' offline geschaltet."),
    1641: (MOVE, "Clustered role '{1}' is moving from cluster node '{2}' to cluster node '{3}'.",
           "Die Clusterrolle '{1}' wird vom Clusterknoten '{2}' auf den Clusterknoten '{3}' verschoben."),
    1808: ("NodeName VmNames DestinationNode", "The cluster load balancer moves {2} from {1} to {3}.",
           "Der Clusterlastenausgleich verschiebt {2} von {1} auf {3}."),
}) | _events(SYSTEM, "Network Manager", {
    1126: (INTERFACE, "Cluster network interface '{1}' for cluster node '{2}' on network '{3}' is unreachable.",
           "Die Schnittstelle '{1}' des Clusterknotens '{2}' im Netzwerk '{3}' ist nicht erreichbar."),
    1127: (INTERFACE, "Cluster network interface '{1}' for cluster node '{2}' on network '{3}' failed.",
           "Fehler bei der Schnittstelle '{1}' des Clusterknotens '{2}' im Netzwerk '{3}'."),
    1129: ("NetworkName", "Cluster network '{1}' is partitioned.", "Das Clusternetzwerk '{1}' ist partitioniert."),
    1130: ("NetworkName", "Cluster network '{1}' is down.", "Das Clusternetzwerk '{1}' ist ausgefallen."),
}) | _events(OPERATIONAL, "Network Manager", {
    1125: (INTERFACE, "Cluster network interface '{1}' for cluster node '{2}' on network '{3}' is operational (up).",
           "Die Schnittstelle '{1}' des Clusterknotens '{2}' im Netzwerk '{3}' ist betriebsbereit."),
    1128: ("NetworkName", "Cluster network '{1}' is operational (up).",
           "Das Clusternetzwerk '{1}' ist betriebsbereit."),
}) | _events(SYSTEM, "Cluster Shared Volume", {
    5120: (f"{VOLUME} ErrorCode", "Cluster Shared Volume '{1}' ('{2}') has entered a paused state because of '{3}'.",
           "Das freigegebene Clustervolume '{1}' ('{2}') wurde aufgrund von '{3}' angehalten."),
    5121: (VOLUME, "Cluster Shared Volume '{1}' ('{2}') is no longer directly accessible from this cluster node.",
           "Auf das freigegebene Clustervolume '{1}' ('{2}') kann nicht mehr direkt zugegriffen werden."),
    5136: (VOLUME, "Cluster Shared Volume '{1}' ('{2}') redirected access was turned on.",
           "Der umgeleitete Zugriff auf das freigegebene Clustervolume '{1}' ('{2}') wurde aktiviert."),
    5142: (f"{VOLUME} ErrorCode", "Cluster Shared Volume '{1}' ('{2}') is no longer accessible from this cluster node.",
           "Auf das freigegebene Clustervolume '{1}' ('{2}') kann nicht mehr zugegriffen werden."),
}) | _events(OPERATIONAL, "Cluster Shared Volume", {
    5122: (VOLUME, "Cluster Shared Volume '{1}' ('{2}') has now resumed normal operation.",
           "Das freigegebene Clustervolume '{1}' ('{2}') arbeitet wieder normal."),
}) | _events(AVAILABILITY, None, {
    21501: (f"{RESOURCE} Parameter1", "{3}", "{3}"),
    21502: (f"{RESOURCE} Parameter1", "{3}", "{3}"),
}) | _events(VMMS, None, {
    13002: ("VmName VmId", "A new virtual machine '{1}' was created. (Virtual machine ID {2})",
            "Der virtuelle Computer '{1}' wurde erstellt. (ID des virtuellen Computers: {2})"),
    13003: ("VmName VmId", "The virtual machine '{1}' was deleted. (Virtual machine ID {2})",
            "Der virtuelle Computer '{1}' wurde gelöscht. (ID des virtuellen Computers: {2})"),
    20413: ("VmName VmId DestinationNode", "The live migration of virtual machine '{1}' to '{3}' was initiated.",
            "Die Livemigration des virtuellen Computers '{1}' auf '{3}' wurde gestartet."),
    20415: ("VmName VmId Seconds", "The live migration of virtual machine '{1}' had a blackout time of {3} seconds.",
            "Die Livemigration des virtuellen Computers '{1}' hatte eine Ausfallzeit von {3} Sekunden."),
    20417: ("VmName VmId Seconds", "The live migration of '{1}' had an unexpectedly long blackout time of {3} seconds.",
            "Die Livemigration von '{1}' hatte eine unerwartet lange Ausfallzeit von {3} Sekunden."),
    20418: ("VmName VmId SourceNode", "The live migration of virtual machine '{1}' from '{3}' was completed.",
            "Die Livemigration des virtuellen Computers '{1}' von '{3}' wurde abgeschlossen."),
})
# fmt: on
