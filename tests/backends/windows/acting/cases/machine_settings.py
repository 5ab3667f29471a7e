from dataclasses import replace

from clusters.domain.items import Disk, Role
from tests.backends.windows.acting.case import Case
from tests.backends.windows.lab.example_calls import VOLUME, example_lab
from tests.winlab import ids
from vms.domain.commands import SetMachine
from vms.domain.hardware import BootDevice, NetworkAdapter, NewDisk, SecureBoot, VirtualDisk
from vms.domain.items import FileType, OfflineAction, Power, StartAction, StopAction, StoredFile, VirtualMachine

RUNS, OFF = "web1", "db1"
ISO, SPARE = f"{VOLUME}\\iso\\setup.iso", f"{VOLUME}\\old\\spare.vhdx"
DATA = {"disks": (VirtualDisk("disk-1", "system", "CSV1", 1024), VirtualDisk("disk-2", "data", "CSV1", 1024))}


def lab_with(name=RUNS, version="2025", has_dvd_drive=True, **fields):
    def lab():
        found = example_lab(version)
        found.engine.put(replace(found.engine.facts.find(VirtualMachine, name), **fields))
        found.engine.put(StoredFile(SPARE, "spare.vhdx", FileType.DISK, "CSV1", 512))
        found.view.without_dvd_drive.update(() if has_dvd_drive else [name])
        found.publish()
        return found

    return lab


def machine_of(console, name):
    """Return the machine that had this name at first."""
    return console.state.find(VirtualMachine, ids.group_id(name))


def case(title, changes, holds, name=RUNS, was=None, shown=None, **more):
    """`changes` gets the console's machine, and returns fields of the command. `holds` gets either machine."""
    return Case(
        f"settings: {title}",
        command=lambda console: SetMachine(console.id(Role, name), **changes(machine_of(console, name), console)),
        effect=lambda facts: holds(facts.find(VirtualMachine, name)),
        shown=lambda console: (shown or holds)(machine_of(console, name)),
        lab=lab_with(name, **was or {}),
        **more,
    )


def values(title, texts, expected, name=RUNS, was=None):
    def holds(machine):
        return {field: getattr(machine, field) for field in expected} == expected

    return case(title, lambda *_: {"values": tuple(texts.items())}, holds, name, was)


def shows_shutdown_service(machine):
    """Only a guest that runs shows whether the service works. After a failover, it is still starting."""
    is_enabled = any(service.name == "Shutdown" and service.is_enabled for service in machine.integration_services)
    return is_enabled and (machine.guest_shutdown is True or machine.power is not Power.RUNNING)


def adapters(machine):
    return [(adapter.switch, adapter.vlan) for adapter in machine.adapters]


def disks(machine):
    return [(disk.name, disk.size_mb) for disk in machine.disks]


def macs(machine):
    return [adapter.mac.replace(":", "").upper() for adapter in machine.adapters]


def first_adapter(field, value):
    return lambda machine, _: {field: ((machine.adapters[0].id, value),)}


DYNAMIC = {"memory_mb": 2048, "memory_min_mb": 1024, "memory_max_mb": 8192}
AUTOMATIC = {"start_action": StartAction.ALWAYS, "start_delay_s": 30, "stop_action": StopAction.SHUT_DOWN}
MONITORING = {"monitor_heartbeat": False, "monitor_applications": False, "offline_action": OfflineAction.SHUT_DOWN}
BOOT = (BootDevice.NETWORK, BootDevice.DISK, BootDevice.DVD)

CASES = [
    values("dynamic memory", {name: str(size) for name, size in DYNAMIC.items()}, DYNAMIC, OFF),
    values("more dynamic memory", {"memory_max_mb": "16384"}, DYNAMIC | {"memory_max_mb": 16384}, was=DYNAMIC),
    values("static memory", {"memory_mb": "4096"}, {"memory_mb": 4096}),
    values("no dynamic memory", {"memory_max_mb": "0"}, {"memory_min_mb": 0, "memory_max_mb": 0}, OFF, DYNAMIC),
    values(
        "processors", {"cpus": "4", "processor_compatibility": "on"}, {"cpus": 4, "processor_compatibility": True}, OFF
    ),
    values("notes", {"notes": "owner: 'sales'\n$(x) ü"}, {"notes": "owner: 'sales'\n$(x) ü"}),
    values("no notes", {"notes": ""}, {"notes": ""}, was={"notes": "old"}),
    values("DVD", {"dvd": ISO}, {"dvd": ISO}),
    values("new DVD drive", {"dvd": ISO}, {"dvd": ISO}, was={"has_dvd_drive": False}),
    values("no DVD", {"dvd": ""}, {"dvd": ""}, was={"dvd": ISO}),
    values("boot order", {"boot_order": "network,disk"}, {"boot_order": BOOT}, OFF),
    values("monitoring", {name: str(int(value)) for name, value in MONITORING.items()}, MONITORING),
    values("automatic start and stop", {name: str(value) for name, value in AUTOMATIC.items()}, AUTOMATIC, OFF),
    values("secure boot", {"secure_boot": "uefi-authority"}, {"secure_boot": SecureBoot.UEFI_AUTHORITY}, OFF),
    values(
        "secure boot in 2012 R2", {"secure_boot": "windows"}, {"secure_boot": SecureBoot.WINDOWS}, OFF,
        {"version": "2012R2"},
    ),
    values(
        "no secure boot", {"secure_boot": "off"}, {"secure_boot": SecureBoot.OFF}, OFF,
        {"secure_boot": SecureBoot.WINDOWS},
    ),
    values("TPM", {"has_tpm": "on"}, {"has_tpm": True}, OFF),
    values("no TPM", {"has_tpm": "off"}, {"has_tpm": False}, OFF, {"has_tpm": True}),
    case(
        "shutdown service",
        lambda *_: {"values": (("guest_shutdown", "on"),)},
        lambda machine: machine.guest_shutdown is True,
        was={"guest_shutdown": False},
        shown=shows_shutdown_service,
    ),
    case(
        "no integration service",
        lambda *_: {"integration_services": (("Shutdown", "off"),)},
        lambda machine: machine.guest_shutdown is False,
    ),
    case(
        "protected network",
        lambda *_: {"values": (("protected_network", "LAN"),)},
        lambda machine: machine.protected_network,
        shown=lambda machine: machine.protected_network == "LAN",
    ),
    case(
        "monitored services",
        lambda *_: {"monitored": (("Spooler", "on"), ("DNS", "off"))},
        lambda machine: machine.monitored_services == ("W32Time", "Spooler"),
        was={"monitored_services": ("DNS", "W32Time")},
    ),
    Case(
        "settings: name and priority",
        command=lambda console: SetMachine(console.id(Role, RUNS), (("name", "shop [1]"), ("priority", "3000"))),
        effect=lambda facts: (facts.find(VirtualMachine, RUNS).name, facts.role(RUNS).priority) == ("shop [1]", 3000),
        shown=lambda console: (
            machine_of(console, RUNS).name == "shop [1]" and console.find(Role, "shop [1]").priority == 3000
        ),
        lab=example_lab,
    ),
    case(
        "new disk",
        lambda _, console: {"new_disks": (NewDisk("logs", 2048, console.id(Disk, "CSV2")),)},
        lambda machine: [(disk.path, disk.size_mb) for disk in machine.disks[1:]] == [
            ("C:\\ClusterStorage\\Volume2\\web1\\logs.vhdx", 2048)
        ],
        is_typical=True,
    ),
    case(
        "existing disk",
        lambda *_: {"new_disks": (NewDisk("spare.vhdx", path=SPARE),)},
        lambda machine: disks(machine)[1:] == [("spare", 512)],
    ),
    case(
        "larger disk",
        lambda machine, _: {"sizes_mb": ((machine.disks[1].id, "4096"),)},
        lambda machine: disks(machine) == [("system", 1024), ("data", 4096)],
        was=DATA,
    ),
    case(
        "replaced disk",
        lambda machine, _: {"detached_disks": (machine.disks[1].id,), "new_disks": (NewDisk("logs", 2048),)},
        lambda machine: disks(machine) == [("system", 1024), ("logs", 2048)],
        was=DATA,
    ),
    case(
        "new adapter with a VLAN",
        lambda *_: {"new_adapters": (NetworkAdapter("backup", "DMZ", vlan=20),)},
        lambda machine: adapters(machine) == [("LAN", 0), ("DMZ", 20)],
    ),
    case(
        "replaced adapter",
        lambda vm, _: {"new_adapters": (NetworkAdapter("b", "DMZ"),), "removed_adapters": (vm.adapters[0].id,)},
        lambda machine: adapters(machine) == [("DMZ", 0)],
    ),
    case(
        "new adapter with a MAC address",
        lambda *_: {"new_adapters": (NetworkAdapter("backup", "DMZ", "0a:5d:5e:00:00:02"),)},
        lambda machine: macs(machine)[1:] == ["0A5D5E000002"],
    ),
    case("switch", first_adapter("switches", "DMZ"), lambda machine: adapters(machine) == [("DMZ", 0)]),
    case("no switch", first_adapter("switches", ""), lambda machine: adapters(machine) == [("", 0)]),
    case(
        "no VLAN", first_adapter("vlans", "0"), lambda machine: adapters(machine) == [("LAN", 0)],
        was={"adapters": (NetworkAdapter("a", "LAN", vlan=7),)},
    ),
    case("MAC address", first_adapter("macs", "0a-5d-5e-00-00-01"), lambda vm: macs(vm) == ["0A5D5E000001"], OFF),
]  # fmt: skip
