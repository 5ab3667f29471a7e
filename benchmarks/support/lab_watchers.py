"""Measures consoles that watch the running lab, which needs the machine vm1 on node1. All versions watch together.

The first figures are what ten quiet minutes cost each node, from the log of its sshd with `LogLevel VERBOSE`. Then
something happens after each quiet minute, and each figure is the time until a console has stored it.

If node3 is off, each pause lasts until a console has returned to its quiet pace.
"""

import re
import subprocess
import time
from collections.abc import Iterator, Mapping, Sequence
from contextlib import ExitStack, contextmanager
from dataclasses import dataclass
from pathlib import Path

from benchmarks.support.quiet_consoles import FAILING_SOURCES, console, count
from benchmarks.support.server import Server
from tests.lab.lab_cluster import LAB_SCRIPT, Lab

QUIET_SECONDS = 60
QUIET_WITH_FAULT_SECONDS = 320
COUNTED_SECONDS = 600
COUNTED_WITH_FAULT_SECONDS = 120
SSHD_CONFIG = "/etc/ssh/sshd_config"
SSHD_LOG = "/var/log/lab-ssh.log"
VERBOSE = "LogLevel VERBOSE"
VM1 = "SELECT count(*) FROM clusters_role WHERE key = 'vm1' AND "
ON_NODE1 = "exec", "node1"
ON_NODE2 = "exec", "node2"
SETTLE = *ON_NODE2, "crm_resource", "--wait", "-T", "60"  # on a node that never fails


@dataclass(frozen=True)
class Event:
    """`cause` and `repair` are commands of the lab. A console has stored the event when `query` counts more."""

    name: str
    cause: Sequence[str]
    query: str
    repair: Sequence[str]


EVENTS = (
    Event(
        "migration by crm_resource",
        (*ON_NODE1, "crm_resource", "--move", "-r", "vm1", "-N", "node2"),
        f"{VM1} (status != 'running' OR owner != '1')",
        (*ON_NODE1, "crm_resource", "--move", "-r", "vm1", "-N", "node1"),
    ),
    Event(
        "crashed guest",
        (*ON_NODE1, "pkill", "-KILL", "qemu-system"),
        f"{VM1} status != 'running'",
        (*ON_NODE1, "crm_resource", "--cleanup", "-r", "vm1"),
    ),
    Event(
        "hanging libvirt",
        (*ON_NODE2, "pkill", "-STOP", "-x", "libvirtd"),
        FAILING_SOURCES,
        (*ON_NODE2, "pkill", "-CONT", "-x", "libvirtd"),
    ),
    Event(
        "power cut",
        ("power-off", "node1"),
        "SELECT count(*) FROM clusters_node WHERE state != 'up'",
        ("power-on", "node1"),
    ),
)


def measure_lab(checkouts: Mapping[str, Path], *, has_node_off: bool) -> dict[str, dict[str, float]]:
    lab = Lab(str(LAB_SCRIPT))
    options = {**lab.options(), "acts": False}
    quiet_s = QUIET_WITH_FAULT_SECONDS if has_node_off else QUIET_SECONDS
    with ExitStack() as stack:
        stack.enter_context(_verbose_sshd(lab))
        servers = {label: stack.enter_context(console(folder, 1, options)) for label, folder in checkouts.items()}
        if has_node_off:
            lab.run("power-off", "node3")
            stack.callback(lab.run, "power-on", "node3")
        time.sleep(quiet_s)
        figures = _costs(lab, servers, COUNTED_WITH_FAULT_SECONDS if has_node_off else COUNTED_SECONDS)
        for number, event in enumerate(EVENTS[1:] if has_node_off else EVENTS):
            time.sleep(quiet_s if number else 0)
            for label, seconds in _delays(lab, event, servers).items():
                figures[label][f"{event.name}, s"] = seconds
            if event is not EVENTS[-1] or not has_node_off:  # without quorum, Pacemaker does not settle
                lab.run(*SETTLE)
            lab.run(*event.repair)
            lab.run(*SETTLE)
    lab.run(*ON_NODE2, "crm_resource", "--clear", "-r", "vm1")
    return figures


@contextmanager
def _verbose_sshd(lab: Lab) -> Iterator[None]:
    def edit(script: str) -> None:
        lab.run(*ON_NODE2, "sed", "--in-place", script, SSHD_CONFIG)
        lab.run(*ON_NODE2, "systemctl", "restart", "ssh")

    edit(f"1i {VERBOSE}")
    try:
        yield
    finally:
        edit(f"/^{VERBOSE}$/d")


def _costs(lab: Lab, servers: Mapping[str, Server], seconds: int) -> dict[str, dict[str, float]]:
    """Return what each console causes on node2. The port of its connection tells its lines from the others."""
    known = len(lab.run(*ON_NODE2, "cat", SSHD_LOG))
    time.sleep(seconds)
    lines = lab.run(*ON_NODE2, "cat", SSHD_LOG)[known:].splitlines()
    address = lab.options()["nodes"]["node2"]["host"]
    connections = subprocess.check_output(
        ("ss", "--tcp", "--numeric", "--processes", "dst", address), text=True, timeout=30
    )
    figures = {}
    for label, server in servers.items():
        (port,) = re.findall(rf":(\d+) +{re.escape(address)}:22 .*pid={server.pid},", connections)
        own = [line for line in lines if f" port {port} " in line]
        figures[label] = {
            "sessions a minute on a node": sum("Starting session" in line for line in own) * 60 / seconds,
            "lines of its sshd a minute": len(own) * 60 / seconds,
        }
    return figures


def _delays(lab: Lab, event: Event, servers: Mapping[str, Server]) -> dict[str, float]:
    """Cause the event, and return after how many seconds each console has stored it."""
    before = {label: count(server, event.query) for label, server in servers.items()}
    found: dict[str, float] = {}

    def have_all() -> bool:
        for label, server in servers.items():
            if label not in found and count(server, event.query) > before[label]:
                found[label] = time.monotonic() - began
        return len(found) == len(servers)

    began = time.monotonic()
    lab.run(*event.cause)
    next(iter(servers.values())).wait_until(have_all, pause_seconds=0.05)
    return found
