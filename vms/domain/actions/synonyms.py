"""What other products call the actions and pages of virtual machines."""

from clusters.domain.text.synonyms import EVERYWHERE, FAILOVER_CLUSTER_MANAGER, PROXMOX, VSPHERE, Synonyms

SYNONYMS: Synonyms = {
    "live-migrate": {VSPHERE: ("vMotion", "migrate"), PROXMOX: ("migrate", "online migration")},
    "cancel-migration": {EVERYWHERE: ("cancel a migration", "abort a migration")},
    "quick-migrate": {VSPHERE: ("cold migration",)},
    "move-machine": {PROXMOX: ("offline migration",), EVERYWHERE: ("relocate",)},
    "move-storage": {
        VSPHERE: ("Storage vMotion", "change datastore"),
        PROXMOX: ("move disk", "move storage"),
        FAILOVER_CLUSTER_MANAGER: ("Virtual Machine Storage", "storage migration"),
    },
    "evacuate-volume": {VSPHERE: ("datastore maintenance mode",)},
    "create-checkpoint": {
        VSPHERE: ("snapshot", "take snapshot"),
        PROXMOX: ("snapshot", "take snapshot"),
        EVERYWHERE: ("checkpoint", "controlepunt", "restore point", "herstelpunt", "momentopname"),
    },
    "apply-checkpoint": {
        VSPHERE: ("revert to snapshot", "restore snapshot"),
        PROXMOX: ("rollback", "rollback snapshot"),
        EVERYWHERE: ("restore", "terugzetten", "momentopname terugzetten"),
    },
    "delete-checkpoint": {VSPHERE: ("delete snapshot",), PROXMOX: ("remove snapshot",)},
    "open-screen": {
        VSPHERE: ("console", "open console", "web console"),
        PROXMOX: ("console", "noVNC", "SPICE"),
        EVERYWHERE: ("screen", "VNC", "RDP", "remote", "scherm"),
    },
    "shut-down": {VSPHERE: ("shut down guest", "shut down guest OS"), PROXMOX: ("shutdown",)},
    "restart-machine": {VSPHERE: ("restart guest", "restart guest OS"), EVERYWHERE: ("reboot", "herstarten")},
    "turn-off": {VSPHERE: ("power off",), PROXMOX: ("stop",)},
    "save": {VSPHERE: ("suspend",), PROXMOX: ("hibernate",)},
    "reset-machine": {EVERYWHERE: ("hard reboot",)},
    "create-machine": {
        VSPHERE: ("deploy from template", "deploy OVF template"),
        PROXMOX: ("create VM",),
        EVERYWHERE: ("new VM", "add VM", "nieuwe VM"),
    },
    "clone-machine": {
        VSPHERE: ("clone to virtual machine",),
        PROXMOX: ("full clone",),
        EVERYWHERE: ("copy VM", "duplicate VM"),
    },
    "add-machine": {PROXMOX: ("add HA resource",), FAILOVER_CLUSTER_MANAGER: ("Configure Role: Virtual Machine",)},
    "delete-machine": {VSPHERE: ("delete from disk",), PROXMOX: ("destroy VM",), EVERYWHERE: ("delete VM",)},
    "configure-machine": {
        VSPHERE: ("edit settings", "VM startup and shutdown"),
        PROXMOX: ("hardware", "start at boot"),
        FAILOVER_CLUSTER_MANAGER: ("Automatic Start Action", "Automatic Stop Action"),
        EVERYWHERE: (
            "VM settings",
            "VM instellingen",
            "CPU",
            "RAM",
            "VLAN",
            "Secure Boot",
            "rename",
            "naam wijzigen",
            "properties",
            "eigenschappen",
        ),
    },
    "set-machine": {EVERYWHERE: ("CPU", "RAM", "vCPU", "resize")},
    "set-monitoring": {VSPHERE: ("VM monitoring",)},
    "capacity": {
        VSPHERE: ("admission control",),
        EVERYWHERE: (
            "capacity planning",
            "capaciteitsplanning",
            "n+1",
            "what if",
            "free memory",
            "forecast",
            "voorspelling",
        ),
    },
}
