"""What other products and users call the actions and pages of the console, so that the search finds them.

The names are those of actions (`clusters/domain/actions`) and pages (`clusters/presenters/search`). `vms` adds its own.
"""

from collections.abc import Mapping, Sequence

from clusters.domain.values.registries import Registry

FAILOVER_CLUSTER_MANAGER = "Failover Cluster Manager"
KUBERNETES = "Kubernetes"
PACEMAKER = "Pacemaker"
PROXMOX = "Proxmox VE"
VSPHERE = "VMware vSphere"
EVERYWHERE = ""
"""Instead of a product: words that no product owns."""

Synonyms = Mapping[str, Mapping[str, Sequence[str]]]
"""By name of the action or page, and by product."""

SYNONYMS: Registry[str, Mapping[str, Sequence[str]]] = Registry(
    {
        "pause-drain": {
            VSPHERE: ("maintenance mode", "enter maintenance mode", "evacuate host", "onderhoudsmodus"),
            PROXMOX: ("node maintenance",),
            KUBERNETES: ("cordon",),
            PACEMAKER: ("standby", "node standby"),
            EVERYWHERE: ("empty a node", "onderhoud", "knooppunt leegmaken"),
        },
        "pause": {KUBERNETES: ("cordon",)},
        "resume-fail-back": {
            VSPHERE: ("exit maintenance mode",),
            KUBERNETES: ("uncordon",),
            PACEMAKER: ("unstandby", "node unstandby"),
            EVERYWHERE: ("undo drain",),
        },
        "resume": {VSPHERE: ("exit maintenance mode",), KUBERNETES: ("uncordon",), PACEMAKER: ("unstandby",)},
        "restart-node": {VSPHERE: ("reboot host",), EVERYWHERE: ("reboot",)},
        "shut-down-node": {EVERYWHERE: ("power off node",)},
        "delete-copy": {EVERYWHERE: ("remove copy",)},
        "fence": {EVERYWHERE: ("stonith",)},
        "clean-up": {PACEMAKER: ("cleanup", "resource cleanup")},
        "evict": {
            VSPHERE: ("remove host",),
            PROXMOX: ("delnode",),
            EVERYWHERE: ("remove node", "remove a node", "knooppunt verwijderen"),
        },
        "add-node": {VSPHERE: ("add host",), PROXMOX: ("join cluster",), EVERYWHERE: ("add a node",)},
        "add": {EVERYWHERE: ("create cluster", "new cluster", "connect a cluster", "cluster maken", "nieuw cluster")},
        "add-disk": {VSPHERE: ("new datastore",), EVERYWHERE: ("new volume", "add a volume", "nieuw volume")},
        "cluster": {EVERYWHERE: ("usage", "performance", "utilization", "gebruik", "prestaties", "belasting")},
        "stop-cluster": {EVERYWHERE: ("shut down the whole cluster",)},
        "move-role": {PROXMOX: ("relocate",), EVERYWHERE: ("switch over", "switchover")},
        "set-priority": {VSPHERE: ("restart priority", "VM restart priority")},
        "set-preferred-owners": {
            PROXMOX: ("HA groups", "HA group", "node affinity"),
            VSPHERE: ("VM/Host rules", "host affinity"),
            PACEMAKER: ("location constraint",),
        },
        "set-anti-affinity": {VSPHERE: ("separate virtual machines",), PACEMAKER: ("colocation constraint",)},
        "set-witness": {
            PROXMOX: ("qdevice",),
            EVERYWHERE: ("quorum", "witness", "getuige", "votes", "stemmen", "split brain", "tiebreaker"),
        },
        "set-migration-networks": {VSPHERE: ("vMotion network",), PROXMOX: ("migration network",)},
        "set-balancer": {
            VSPHERE: ("DRS", "Distributed Resource Scheduler"),
            PROXMOX: ("CRS",),
            EVERYWHERE: ("balance nodes", "rebalance"),
        },
        "patching": {
            FAILOVER_CLUSTER_MANAGER: ("CAU", "Cluster-Aware Updating"),
            VSPHERE: ("Lifecycle Manager", "vLCM", "Update Manager"),
            EVERYWHERE: (
                "update nodes",
                "updates",
                "WSUS",
                "rolling update",
                "bijwerken",
                "patching",
                "patchen",
                "onderhoud",
                "patching schedule",
                "maintenance window",
            ),
        },
        "placement": {
            VSPHERE: ("affinity rules", "VM/Host rules", "VM overrides"),
            PROXMOX: ("HA rules", "HA groups"),
            PACEMAKER: ("constraints", "colocation", "ordering"),
            EVERYWHERE: ("anti-affinity", "boot order", "start order"),
        },
        "pools": {VSPHERE: ("vSAN",), EVERYWHERE: ("S2D", "Storage Spaces Direct", "physical disks", "storage jobs")},
        "download-logs": {
            FAILOVER_CLUSTER_MANAGER: ("Get-ClusterLog",),
            VSPHERE: ("export system logs",),
            PACEMAKER: ("crm_report",),
            EVERYWHERE: ("support bundle", "collect logs", "cluster logs", "clusterlogboeken"),
        },
        "validation": {EVERYWHERE: ("test cluster", "check cluster", "health check", "validation", "validatie")},
        "nodes": {VSPHERE: ("hosts", "ESXi hosts"), EVERYWHERE: ("servers", "board", "bord")},
        "roles": {PROXMOX: ("HA resources",), PACEMAKER: ("resources",), EVERYWHERE: ("VMs", "services")},
        "storage": {VSPHERE: ("datastores",), EVERYWHERE: ("disks", "volumes", "CSV", "LUN", "schijven")},
        "networks": {VSPHERE: ("port groups",), EVERYWHERE: ("subnets", "NIC", "VLAN")},
        "events": {EVERYWHERE: ("log", "event viewer", "events and history", "logboek", "gebeurtenissen en historie")},
        "operations": {VSPHERE: ("recent tasks",), PROXMOX: ("task log", "tasks"), EVERYWHERE: ("jobs", "taken")},
        "audit": {
            EVERYWHERE: ("who changed what", "who changed this", "wie heeft dit gewijzigd", "audit log", "history")
        },
        "changes-friday": {EVERYWHERE: ("changes since Friday", "weekend", "wijzigingen sinds vrijdag")},
        "changes-yesterday": {
            EVERYWHERE: (
                "changes",
                "compare two moments",
                "differences",
                "diff",
                "wijzigingen",
                "vergelijken",
                "verschillen",
            )
        },
        "rehearsals": {
            EVERYWHERE: (
                "what if",
                "rehearsal",
                "rehearse",
                "wat als",
                "oefening",
            )
        },
        "recordings": {EVERYWHERE: ("recorded rehearsals", "recording", "opgenomen oefeningen", "opname")},
        "configuration": {EVERYWHERE: ("cluster properties", "protected objects", "eigenschappen van het cluster")},
        "sessions": {EVERYWHERE: ("sign out", "log out", "afmelden", "uitloggen")},
        "copy": {EVERYWHERE: ("copy as a simulated cluster", "kopie maken")},
        "bulk-edit": {EVERYWHERE: ("bulk edit", "edit machines", "mass edit", "change many machines", "bulkbewerking")},
        "approvals": {EVERYWHERE: ("approval", "four eyes", "goedkeuring")},
        "break": {EVERYWHERE: ("simulate a failure", "chaos", "fault injection", "training")},
        "connection": {
            EVERYWHERE: (
                "SSH key",
                "credentials",
                "time zone",
                "disable cluster",
                "remove cluster",
                "tijdzone",
                "cluster verwijderen",
            )
        },
        "incidents": {EVERYWHERE: ("outages", "problems", "storingen")},
        "housekeeping": {EVERYWHERE: ("orphaned disks", "rightsizing", "reclaim")},
        "replication": {EVERYWHERE: ("disaster recovery", "recovery plan", "rpo", "uitwijk")},
        "handover": {EVERYWHERE: ("shift report", "overdracht")},
        "alerts": {
            VSPHERE: ("alarms",),
            EVERYWHERE: ("notifications", "e-mail", "Teams", "Slack", "webhook", "meldingen"),
        },
        "alert-receiver": {EVERYWHERE: ("add an address", "send alerts", "alarmen versturen")},
        "alert-quiet-hours": {EVERYWHERE: ("do not disturb", "niet storen")},
        "alert-silences": {
            EVERYWHERE: (
                "add a silence",
                "maintenance window",
                "mute",
                "downtime",
                "onderhoudsvenster",
                "onderdrukking toevoegen",
            )
        },
        "walls": {EVERYWHERE: ("dashboard", "TV", "kiosk", "NOC", "displays", "screens")},
        "administration": {EVERYWHERE: ("administration", "groups", "beheer")},
        "new-account": {
            EVERYWHERE: ("add a user", "add a colleague", "create a user", "new user", "gebruiker toevoegen")
        },
        "accounts": {
            EVERYWHERE: (
                "users",
                "account and groups",
                "disable a user",
                "delete a user",
                "reset a password",
                "gebruikers",
            ),
        },
        "access": {
            EVERYWHERE: (
                "permissions",
                "rights",
                "my rights",
                "RBAC",
                "console settings",
                "console-instellingen",
                "rechten",
                "machtigingen",
            )
        },
        "access-sign-in": {
            EVERYWHERE: (
                "sign-in",
                "aanmelden",
                "SSO",
                "single sign-on",
                "LDAP",
                "Active Directory",
                "OpenID",
                "OIDC",
                "eenmalige aanmelding",
                "Entra",
                "MFA",
            )
        },
        "view-as": {EVERYWHERE: ("impersonate", "effective permissions")},
        "tokens": {
            EVERYWHERE: ("API", "API key", "access token", "REST", "revoke a token", "API-sleutel", "token intrekken"),
        },
        "token-new": {EVERYWHERE: ("create an API token", "token maken")},
        "programs": {EVERYWHERE: ("programs", "programma's")},
        "factors": {EVERYWHERE: ("2FA", "MFA", "second factor", "passkey", "tweede factor", "tweestapsverificatie")},
        "documentation": {EVERYWHERE: ("help", "manual", "handleiding")},
        "password": {EVERYWHERE: ("wachtwoord",)},
    }
)
