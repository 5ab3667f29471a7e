"""The traces of the months before a demo begins: the uptimes of nodes and machines, and forgotten disk files."""

from collections.abc import Callable
from dataclasses import replace

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.engine.readings import noise, seed
from clustermgr.backends.simulator.machines import files, offers
from clustermgr.backends.simulator.machines.readings import FORGOTTEN_UUID
from clustermgr.backends.simulator.nodes import system_log
from clusters.domain.items import Node
from vms.domain.items import FileType, StoredFile, VirtualMachine

MINUTE_MS = 60_000
DAY_MS = 86_400_000
PATCHED_MS = 23 * DAY_MS  # ago. The nodes restarted in turn, and their machines were live migrated
NODE_MS = 40 * MINUTE_MS
# The shortest and the longest uptime, in days. The machines of the samples are older than all of these.
FORGOTTEN_DAYS = (160, 180)
DESKTOP_DAYS = (0.1, 6)
LINUX_DAYS = (5, 140)
TEST_DAYS = (1, 75)
SERVER_DAYS = (3, 45)
UNUSED_GB = {
    ("AMS-CLUSTER01", "CSV-PROD-01"): (("APP-PROD-09_Data.vhdx", 240), ("intranet-2019.vhdx", 47)),
    ("AMS-CLUSTER01", "CSV-TEST-01"): (("SQL-TEST-02_restore.vhdx", 86),),
    ("RTD-CLUSTER01", "CSV01"): (("VM-0004_before-upgrade.vhdx", 127),),
    ("RTD-DR01", "CSV01"): (("restore-test.vhdx", 32),),
}
"""By cluster and volume. They fit into the used space that the disks of the machines leave."""


def with_past(build: Callable[[], Engine]) -> Engine:
    """Return a new cluster that looks as if it had been in use for months."""
    engine = build()
    for place, node in enumerate(engine.facts.all(Node)):
        system_log.add_earlier_boot(engine, node.id, engine.moment(place * NODE_MS - PATCHED_MS))
    for machine in engine.facts.all(VirtualMachine):
        if machine.started_at:
            engine.put(replace(machine, started_at=engine.moment(-_uptime_ms(engine, machine))))
    _replace_unused_files(engine)
    return engine


def _uptime_ms(engine: Engine, machine: VirtualMachine) -> int:
    shortest, longest = _uptime_days(machine)
    days = shortest + (longest - shortest) * noise(seed(engine.facts.cluster.name, machine.id), 8)
    return int(days * DAY_MS) // 1000 * 1000


def _uptime_days(machine: VirtualMachine) -> tuple[float, float]:
    if machine.uuid == FORGOTTEN_UUID:
        return FORGOTTEN_DAYS
    if not machine.guest_os.startswith("Windows"):
        return LINUX_DAYS
    if not machine.guest_os.startswith("Windows Server"):
        return DESKTOP_DAYS
    return TEST_DAYS if "test" in machine.tags else SERVER_DAYS


def _replace_unused_files(engine: Engine) -> None:
    for usual in [file for file in engine.facts.all(StoredFile) if file.type is FileType.DISK]:
        files.forget_file(engine, usual.id)
        for name, size_gb in UNUSED_GB.get((engine.facts.cluster.name, usual.volume), ()):
            path = f"{usual.id.removesuffix(usual.name)}{name}"
            engine.put(replace(usual, id=path, name=name, size_mb=size_gb * offers.GB))
