"""For each example in pipelines.json: what has to happen before it, and what the nodes report afterwards."""

from collections.abc import Callable
from dataclasses import dataclass, field

from tests.backends.windows.lab.example_calls import VOLUME, details, rows
from tests.winlab import ids
from vms.domain.items import StoredFile, VirtualMachine

GB = 2**30
ISO, DATA = f"{VOLUME}\\iso\\setup.iso", f"{VOLUME}\\web\\data.vhdx"


@dataclass
class Effect:
    is_there: Callable
    before: tuple = ()  # names of examples, lines of scenarios, functions of the lab, and seconds that pass
    names: dict = field(default_factory=dict)
    seconds: int = 120


def effect(is_there, *before, seconds=120, **names):
    return Effect(is_there, before, names, seconds)


def standard_type(lab):
    lab.commands.checkpoint_types["web1"] = "Standard"


def row(table, **values):
    return lambda lab: bool(rows(lab, table, **values))


def no_row(table, **values):
    return lambda lab: not rows(lab, table, **values)


def detail(machine, table, **values):
    return lambda lab: any(values.items() <= found.items() for found in details(lab, machine, table))


def of_resource(resource, table, **values):
    def is_there(lab):
        resources = [found["Id"] for found in rows(lab, "resources", Name=resource)]
        return any(next(iter(found.values())) in resources for found in rows(lab, table, **values))

    return is_there


def power(name, state):
    return detail(name, "machines", EnabledState=state)


def both(*checks):
    return lambda lab: all(check(lab) for check in checks)


def add_cau_role(lab):
    lab.view.has_cau_role = True


def has_file(path):
    return lambda lab: lab.engine.facts.find(StoredFile, path) is not None


def monitors(*services):
    return lambda lab: lab.engine.facts.find(VirtualMachine, "web1").monitored_services == services


def witness(resource):
    return row("quorum", Type=1, ResourceId=resource and ids.resource_id(resource))


def has_left(lab):
    return not lab.nodes["N2"].is_member


ON_N2 = row("groups", Name="web1", OwnerNode="N2", State=0)
N2_IS_UP, N2_IS_PAUSED = row("nodes", Name="N2", State=0), row("nodes", Name="N2", State=2)
SERVER, DISK, OFF = "File Server (FS)", "Cluster Disk 1", {"machine": "db1"}
PRINT = "create-role: generic service with client access"
# As the example for live migrations uses them: the second one, the excluded one, the first one.
NETWORKS = ("Cluster Network 2", "Cluster Network 1", "Cluster Network 3")

ROLES = {
    "move-role": effect(ON_N2),
    "move-role: best node": effect(no_row("groups", Name="web1", OwnerNode="N1")),
    "start-role": effect(row("groups", Name="db1", State=0), group="db1"),
    "stop-role": effect(row("groups", Name="web1", State=1)),
    "set-role: properties": effect(row(
        "groups", Name="shop", Priority=3000, FailoverThreshold=2, FailoverPeriod=6, AutoFailbackType=1,
        FailbackWindowStart=1, FailbackWindowEnd=5, AntiAffinityClassNames=["web"],
    )),
    "set-role: default threshold, no anti-affinity": effect(
        row("groups", Name="shop", FailoverThreshold=2**32 - 1, AntiAffinityClassNames=None),
        "set-role: properties", group="shop",
    ),
    "set-role: preferred owners": effect(lambda lab: [one["Node"] for one in rows(lab, "preferred")] == ["N1", "N2"]),
    "set-role: no preferred owners": effect(no_row("preferred"), "set-role: preferred owners"),
    PRINT: effect(
        both(
            row("groups", Name="print", State=0, GroupType=108),
            row("resources", Name=DISK, OwnerGroup="print", State=2),
            of_resource("print", "dependencies", Expression="([IP print])"), row("parameters", Setting="Spooler"),
        ),
        group="print", resource=("IP print", "print", "print", "IP print", "Spooler", DISK),
    ),
    "create-role: file server: its own resource": effect(
        row("resources", Name="files", Type="File Server"), group="FS"
    ),
    "create-role: priority and owner": effect(row("groups", Name="FS", OwnerNode="N2", Priority=3000), group="FS"),
    "remove-role": effect(
        both(no_row("groups", Name="print"), row("resources", Name=DISK, OwnerGroup="Available Storage")),
        PRINT, group="print", resource=("Spooler", DISK),
    ),
    "add-resource: generic application": effect(
        of_resource("tool", "parameters", Setting="C:\\a.exe"), group="FS", resource="tool"
    ),
    "add-resource: generic script": effect(
        of_resource("tool", "parameters", Setting="C:\\a.vbs"), group="FS", resource="tool"
    ),
    "add-resource: client access point": effect(
        of_resource("IP print", "parameters", Setting="10.0.0.7"), group="FS",
        resource=("IP print", "print", "print", "IP print", "print"),
    ),
    "add-resource: disk": effect(
        row("resources", Name=DISK, OwnerGroup="print"), "set role FS name=print", resource=DISK
    ),
    "remove-resource": effect(no_row("resources", Name=SERVER), resource=SERVER),
    "remove-resource: disk": effect(
        row("resources", Name="Shares", OwnerGroup="Available Storage"), resource=(SERVER, "Shares")
    ),
    "set-resource: properties": effect(
        row("resources", Name=SERVER, RestartAction=2, RestartPeriod=900_000, RetryPeriodOnFailure=3_600_000),
        "set resource FS.server restart_action=0 restart_period_s=5 retry_period_s=none", resource=SERVER,
    ),
    "set-resource: possible owners": effect(row("dependencies", PossibleOwners=["N1", "N2"]), resource=SERVER),
    "set-dependencies": effect(
        of_resource(SERVER, "dependencies", Expression="([Shares]) and ([IP Address of FS])"),
        resource=(SERVER, "Shares", "IP Address of FS"),
    ),
    "set-dependencies: none": effect(of_resource(SERVER, "dependencies", Expression=None), resource=SERVER),
    "bring-online": effect(row("resources", Name=SERVER, State=2), "take-offline", resource=SERVER),
    "take-offline": effect(row("resources", Name=SERVER, State=3), resource=SERVER),
    "simulate-failure": effect(row("resources", Name=SERVER, State=4), resource=SERVER, seconds=0),
    "add-share": effect(row("shares", Name="plans", Path="S:\\Shares\\plans", ScopeName="FILES")),
    "remove-share": effect(no_row("shares"), "add-share"),
}  # fmt: skip

MACHINES = {
    "live-migrate": effect(ON_N2),
    "quick-migrate": effect(ON_N2),
    "cancel-migration": effect(no_row("jobs", JobState=4), "live-migrate web1 to=N2", seconds=0),
    "save-vm": effect(power("web1", 6), seconds=0),
    "shut-down-vm": effect(power("web1", 3)),
    "shut-down-vm: forced": effect(power("web1", 3)),
    "turn-off-vm": effect(power("web1", 3), seconds=0),
    "pause-vm": effect(power("web1", 9)),
    "resume-vm": effect(power("web1", 2), "pause-vm"),
    "reset-vm": effect(detail("web1", "machines", UpTime="0"), "start-role", seconds=0),
    "delete-saved-state": effect(power("web1", 3), "save-vm"),
    "set-offline-action": effect(row("parameters", OfflineAction=2)),
    "refresh-configuration": effect(
        row("hardware", Name="web1", MemoryStartup=2 * GB), "change-outside web1 memory_mb=2048",
        resource="Virtual Machine Configuration web1",
    ),
    "add-vm": effect(row("groups", Name="web1", GroupType=111, State=0), "remove-vm"),
    "remove-vm": effect(both(no_row("groups", Name="web1"), row("hardware", Name="web1", IsClustered=False))),
    "create-vm: empty disk": effect(
        both(
            row("groups", Name="web", State=0), row("adapters", MacAddress="0A5D5E000001"),
            detail("web", "machines", NumberOfProcessors=2, EnabledState=2), detail("web", "dvds", Path=ISO),
            detail("web", "files", Path=f"{VOLUME}\\web\\web.vhdx", Size=str(60 * GB)),
        ),
        group="web", machine="web", resource="Virtual Machine web",
    ),
    "create-vm: first steps with a template and a seed image": effect(
        both(has_file(f"{VOLUME}\\web\\web.vhdx"), has_file(f"{VOLUME}\\web\\seed.iso"))
    ),
    "remove-answer-file": effect(detail("web1", "dvds", Path=None), "set-vm: other DVD"),
    "clone-vm: folder": effect(has_file(f"{VOLUME}\\web\\console-incomplete-clone.iso")),
    "clone-vm: piece of a disk": effect(has_file(f"{VOLUME}\\web\\web.vhdx.part"), "clone-vm: folder"),
    "clone-vm: disk with parents": effect(has_file(f"{VOLUME}\\web\\web.vhdx"), "clone-vm: folder"),
    "discard-vm": effect(no_row("hardware", Name="web1"), "turn-off-vm", "remove-vm"),
    "delete-vm": effect(
        both(no_row("hardware", Name="web"), lambda lab: not has_file(f"{VOLUME}\\web\\web.vhdx")(lab)),
        "create-vm: empty disk", "stop web", "settle", group="web", machine="web",
    ),
    "create-checkpoint": effect(
        detail("web1", "checkpoints", Name="before update", SizeOfSystemFiles=GB + 65_536), standard_type
    ),
    "create-checkpoint: without memory": effect(detail("web1", "checkpoints", SizeOfSystemFiles=65_536)),
    "apply-checkpoint": effect(power("web1", 6), standard_type, "create-checkpoint", "turn-off-vm"),
    "delete-checkpoint": effect(lambda lab: len(rows(lab, "checkpoints")) == 1, *["create-checkpoint"] * 2),
    "delete-checkpoint: with later ones": effect(no_row("checkpoints"), *["create-checkpoint"] * 2),
    "rename-checkpoint": effect(row("checkpoints", Name="clean"), "create-checkpoint"),
    "move-storage": effect(row("hardware", Path=f"{VOLUME}\\web1"), "move-storage web1 to=CSV2", "settle", seconds=0),
    "move-storage: some disks": effect(
        both(row("drives", Path=f"{VOLUME[:-1]}2\\web1\\data.vhdx"), row("hardware", Path=f"{VOLUME}\\web1")),
        "set-vm: new disk",
    ),
    "move-storage: configuration and some disks": effect(row("hardware", Path=f"{VOLUME[:-1]}2\\web1")),
    "cancel-job": effect(row("jobs", JobState=8), "move-storage web1 to=CSV2", node="N1"),
}  # fmt: skip

SETTINGS = {
    "dynamic memory": effect(
        row("hardware", DynamicMemoryEnabled=True, MemoryStartup=2 * GB, MemoryMinimum=GB, MemoryMaximum=8 * GB), **OFF
    ),
    "static memory": effect(row("hardware", DynamicMemoryEnabled=False, MemoryStartup=4 * GB)),
    "processors": effect(detail("db1", "machines", NumberOfProcessors=4), **OFF),
    "notes": effect(detail("web1", "machines", Notes="owner: sales")),
    "new disk": effect(detail("web1", "files", Path=DATA, Size=str(100 * GB), FileSize="0")),
    "larger disk": effect(detail("web1", "files", Path=DATA, Size=str(200 * GB)), "set-vm: new disk"),
    "detached disk": effect(both(no_row("drives", Path=DATA), has_file(DATA)), "set-vm: new disk"),
    "new adapter": effect(lambda lab: len(details(lab, "web1", "adapters")) == 2),
    "new adapter with a fixed MAC address": effect(row("adapters", Name="backup", MacAddress="0A5D5E000002")),
    "no switch": effect(detail("web1", "adapters", SwitchName=None)),
    "switch": effect(detail("web1", "adapters", SwitchName="DMZ")),
    "removed adapter": effect(lambda lab: not details(lab, "web1", "adapters")),
    "new DVD drive": effect(detail("web1", "dvds", Path=ISO)),
    "other DVD": effect(detail("web1", "dvds", Path=ISO)),
    "no DVD": effect(detail("web1", "dvds", Path=None), "set-vm: other DVD"),
    "boot order": effect(lambda lab: len(details(lab, "db1", "boot")) == 3, **OFF),
    "protected network": effect(detail("web1", "adapters", ClusterMonitored=True)),
    "watch the heartbeat": effect(no_row("parameters", CheckHeartbeat=0), "set vm web1 heartbeat=off"),
    "react to critical applications": effect(
        no_row("resources", EmbeddedFailureAction=0), "set vm web1 monitor_applications=off"
    ),
    "monitored service": effect(monitors("Spooler")),
    "service no longer monitored": effect(monitors(), "set-vm: monitored service"),
    "name": effect(
        both(row("hardware", Name="shop"), row("resources", Name="Virtual Machine web1", OwnerGroup="shop"))
    ),
    "VLAN": effect(row("adapters", VlanMode=1, VlanId=20)),
    "no VLAN": effect(no_row("adapters", VlanMode=1), "set-vm: VLAN"),
    "fixed MAC address": effect(row("adapters", MacAddress="0A5D5E000001", DynamicMacAddressEnabled=False), **OFF),
    "automatic start and stop": effect(
        row("hardware", AutomaticStartAction=3, AutomaticStartDelay=30, AutomaticStopAction=4), **OFF
    ),
    "secure boot": effect(detail("db1", "options", SecureBoot=0, SecureBootTemplate="MicrosoftWindows"), **OFF),
    "no secure boot": effect(detail("db1", "options", SecureBoot=1), "set-vm: secure boot", **OFF),
    "TPM": effect(detail("db1", "options", TpmEnabled=True), **OFF),
    "no TPM": effect(detail("db1", "options", TpmEnabled=False), "set-vm: TPM", **OFF),
    "processor compatibility": effect(detail("db1", "options", CompatibilityForMigrationEnabled=True), **OFF),
    "integration service": effect(
        detail("web1", "services", Name="Shutdown", Enabled=True), "set-vm: no integration service"
    ),
    "no integration service": effect(detail("web1", "services", Name="Shutdown", Enabled=False)),
}

NODES = {
    "pause-node": effect(both(N2_IS_PAUSED, no_row("groups", OwnerNode="N2"), row("nodes", NodeDrainStatus=2))),
    "pause-node: to a target": effect(row("groups", Name="web2", OwnerNode="N3")),
    "pause-node: without drain": effect(both(N2_IS_PAUSED, row("groups", Name="web2", OwnerNode="N2"))),
    "resume-node": effect(both(row("groups", OwnerNode="N2"), row("nodes", NodeFailbackStatus=2)), "pause-node"),
    "resume-node: no failback": effect(both(N2_IS_UP, no_row("groups", Name="web2", OwnerNode="N2")), "pause-node"),
    "resume-node: by policy": effect(N2_IS_UP, "pause-node"),
    "start-node": effect(N2_IS_UP, "stop-node"),
    "start-node: force quorum": effect(
        lambda lab: lab.nodes["N2"].is_member and rows(lab, "cluster", Name="FixQuorum", Value=1), "stop-cluster"
    ),
    "start-node: prevent quorum": effect(N2_IS_UP, "stop-node"),
    "start-node: clear quarantine": effect(
        N2_IS_UP, "fail flap N2", 600, "heal", 300, "expect N2 state quarantined"
    ),
    "stop-node": effect(has_left, seconds=0),
    "shut-down-node": effect(lambda lab: not lab.nodes["N2"].is_powered),
    "shut-down-node: restart": effect(both(N2_IS_UP, lambda lab: lab.nodes["N2"].service_starts), seconds=900),
    "evict-node": effect(no_row("nodes", Name="N2")),
    "set-node": effect(row("nodes", Name="N2", NodeWeight=0)),
    "set-site": effect(both(row("sites", Name="Utrecht"), row("nodes", Name="N2", FaultDomain=["Site:Utrecht"]))),
    "set-site: none": effect(row("nodes", Name="N2", FaultDomain=None), "set-site"),
    "patch-node": effect(lambda lab: lab.nodes["N2"].service_starts, "pause-node", seconds=900),
    "patch-node: in a window": effect(lambda lab: not lab.nodes["N2"].updates.may_restart),
    "start-cluster": effect(N2_IS_UP, "stop-node", node="N2"),
    "stop-cluster": effect(has_left),
    "set-cluster": effect(row("cluster", Name="SameSubnetThreshold", Value=20), "set cluster SameSubnetThreshold=10"),
    "set-witness: none": effect(witness(None)),
    "set-witness: disk": effect(witness(DISK)),
    "set-witness: file share": effect(
        row("resources", Type="File Share Witness"), "remove-role FS", "settle"
    ),
    "set-witness: disk only": effect(row("quorum", Type=2, ResourceId=ids.resource_id(DISK))),
    "set-witness: cloud": effect(row("resources", Type="Cloud Witness")),
    "set-migration-networks": effect(
        row("migration", Order=";".join(map(ids.network_id, NETWORKS[::-2])), Excluded=ids.network_id(NETWORKS[1])),
        resource=NETWORKS,
    ),
    "start-updating": effect(lambda lab: lab.cau.started_at is not None, add_cau_role),
    "move-core": effect(row("groups", GroupType=1, OwnerNode="N2"), group="Cluster Group"),
}  # fmt: skip

STORAGE = {
    "move-disk: shared volume": effect(row("volumes", Name="CSV1", OwnerNode="N2"), resource="CSV1"),
    "move-disk: other disk": effect(row("resources", Name=DISK, OwnerNode="N2"), group="Available Storage"),
    "set-disk: maintenance on, volume": effect(row("volumes", Name="CSV2", MaintenanceMode=True), resource="CSV2"),
    "set-disk: maintenance off, volume": effect(
        no_row("volumes", MaintenanceMode=True), "set-disk: maintenance on, volume", resource="CSV2"
    ),
    "set-disk: maintenance on, disk": effect(lambda lab: lab.engine.memo.get(f"maintenance:{DISK}"), resource=DISK),
    "set-disk: maintenance off, disk": effect(
        lambda lab: f"maintenance:{DISK}" not in lab.engine.memo, "set-disk: maintenance on, disk", resource=DISK
    ),
    "set-disk: redirected on": effect(row("volumes", Name="CSV1", RedirectedAccess=True), resource="CSV1"),
    "set-disk: shared on": effect(row("volumes", Name=DISK), resource=DISK),
    "set-disk: shared off": effect(no_row("volumes", Name="CSV2"), resource="CSV2"),
    "bring-disk-online": effect(row("resources", Name=DISK, State=2), "take-disk-offline", resource=DISK),
    "take-disk-offline": effect(row("resources", Name=DISK, State=3), resource=DISK),
    "bring-disk-online: shared volume": effect(
        row("resources", Name="CSV2", State=2), "take-disk-offline: shared volume", resource="CSV2"
    ),
    "take-disk-offline: shared volume": effect(row("resources", Name="CSV2", State=3), resource="CSV2"),
    "add-disk": effect(lambda lab: len(rows(lab, "resources", OwnerGroup="Available Storage")) == 2),
    "remove-disk": effect(no_row("resources", Name=DISK), resource=DISK),
    "assign-disk": effect(row("resources", Name=DISK, OwnerGroup="print"), "set role FS name=print", resource=DISK),
    "set-network": effect(row("networks", Name="backup", Role=3, Metric=1000, AutoMetric=False), resource=NETWORKS[0]),
    "set-network: metric set by the cluster": effect(
        no_row("networks", AutoMetric=False), "set-network", resource="backup"
    ),
}

RULES = {
    "add-affinity-rule": effect(row("rules", Name="web apart", RuleType=4, Groups=["web1", "web2"])),
    "add-affinity-rule: preferred": effect(row("rules", SoftAntiAffinity=1), "add-affinity-rule"),
    "set-affinity-rule": effect(
        row("rules", RuleType=2, Groups=["web2", "db1"], SoftAntiAffinity=1), "add-affinity-rule"
    ),
    "remove-affinity-rule": effect(no_row("rules"), "add-affinity-rule"),
    "add-start-set": effect(row("sets", GroupNames=["db1"], ProviderNames=["domain"], StartupDelayTrigger=2)),
    "change-start-set": effect(row("sets", GroupNames=None, ProviderNames=None, StartupDelay=0), "add-start-set"),
    "change-start-set: more members": effect(
        row("sets", GroupNames=["web1"], ProviderNames=["domain"], StartupDelayTrigger=1),
        "add-start-set",
        "change-start-set",
    ),
    "remove-start-set": effect(no_row("sets", Name="databases"), "add-start-set"),
}

EFFECTS = ROLES | MACHINES | {f"set-vm: {name}": value for name, value in SETTINGS.items()} | NODES | STORAGE | RULES
