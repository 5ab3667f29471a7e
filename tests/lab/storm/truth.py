"""What is true on the nodes, according to libvirt and the file system. The console is not asked."""

import re
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass

from tests.lab.cluster.plan import HOSTS, VOLUME
from tests.lab.lab_cluster import Lab

# libvirt notes in the log of a machine why its QEMU ended. After a live migration, or a failed one, the guest lives on.
REPORT = (
    "systemctl is-active pacemaker; virsh list --name | sed -n 's/^./runs &/p'; cd /var/log/libvirt/qemu || exit 0; "
    "grep -H 'shutting down, reason=' -- *.log | grep -vE 'reason=(migrated|failed)' | sed 's/^/ended /'"
)


@dataclass(frozen=True)
class Truth:
    """The nodes that run each machine, how often its guest has ended, the files on the volumes, and the nodes on
    which Pacemaker is running."""

    nodes: dict[str, tuple[str, ...]]
    ends: Counter[str]
    files: frozenset[str]
    members: tuple[str, ...]

    def machines_on(self, node: str) -> list[str]:
        return sorted(name for name, nodes in self.nodes.items() if node in nodes)

    def stopped_since(self, before: Truth) -> set[str]:
        """Return the machines that ran before, and whose guest has ended, also if it has started again."""
        return {name for name in before.nodes if name not in self.nodes or self.ends[name] > before.ends[name]}


def read_truth(lab: Lab, volumes: tuple[str, ...]) -> Truth:
    """Ask all nodes. Files are named from their volume on, such as `first/web/web.qcow2`."""
    listing = f"; cd {VOLUME} && find {' '.join(volumes)} -type f | sed 's/^/file /'"
    with ThreadPoolExecutor() as threads:
        reports = threads.map(lambda node: lab.run("exec", node, "sh", "-c", f"({REPORT}){listing}"), HOSTS)
    nodes, ends, files, members = {}, Counter(), set(), []
    for node, report in zip(HOSTS, reports, strict=True):
        for name in re.findall(r"^runs (.+)$", report, re.MULTILINE):
            nodes[name] = (*nodes.get(name, ()), node)
        ends.update(re.findall(r"^ended (.+?)\.log:", report, re.MULTILINE))
        files.update(re.findall(r"^file (.+)$", report, re.MULTILINE))
        members += [node] if report.startswith("active") else []
    return Truth(nodes, ends, frozenset(files), tuple(members))


def first_member(lab: Lab) -> str:
    """Return a node on which Pacemaker is running."""
    query = ("systemctl", "is-active", "pacemaker")
    return next(node for node in HOSTS if lab.run("exec", node, *query, exit_codes=(0, 3)).startswith("active"))
