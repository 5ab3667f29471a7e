"""Chooses the processor of a new machine: one that all nodes can emulate, and that present operating systems accept."""

import asyncio
from xml.etree.ElementTree import Element, SubElement, tostring

from clustermgr.backends.pacemaker.libvirt import hosts
from clustermgr.backends.pacemaker.libvirt.managed_cluster import ManagedCluster
from clustermgr.backends.pacemaker.parsing.document import UnreadableOutput, parse_xml

BASELINE = (*hosts.VIRSH, "hypervisor-cpu-baseline", "--migratable", "/dev/stdin")
COMPARE = (*hosts.VIRSH, "hypervisor-cpu-compare", "--error", "/dev/stdin")
TOO_OLD = frozenset({
    "486", "pentium", "pentium2", "pentium3", "pentiumpro", "coreduo", "n270", "core2duo", "Conroe", "Penryn",
    "athlon", "phenom", "Opteron_G1", "Opteron_G2", "Opteron_G3", "qemu32", "kvm32", "qemu64", "kvm64", "cpu64-rhel5",
    "cpu64-rhel6",
})  # fmt: skip
"""Models that lack instructions of x86-64-v2. RHEL 9 and its relatives do not start on them."""
V2 = ("cx16", "lahf_lm", "popcnt", "pni", "sse4.1", "sse4.2", "ssse3")


def x86_64_v2() -> str:
    """Return the least processor that RHEL 9 accepts, as XML. Those of Intel and AMD can emulate it since 2011."""
    cpu = Element("cpu", {"mode": "custom", "match": "exact"})
    SubElement(cpu, "model", {"fallback": "allow"}).text = "qemu64"
    for name in V2:
        SubElement(cpu, "feature", {"policy": "require", "name": name})
    SubElement(cpu, "feature", {"policy": "disable", "name": "svm"})  # only AMD has it
    return tostring(cpu, encoding="unicode")


async def common_processor(cluster: ManagedCluster, accelerated: bool) -> str:
    """Return the best processor that all nodes can emulate, as XML. "" means libvirt's default, which runs everywhere.

    Without KVM, and where the nodes differ so much that libvirt finds only an old one, that is x86-64-v2.
    """
    baseline = await _baseline(cluster) if accelerated else ""
    if baseline and _model(baseline) not in TOO_OLD:
        return baseline
    least = x86_64_v2()
    nodes = cluster.transports.values()
    answers = await asyncio.gather(*(hosts.run(host, COMPARE, least) for host in nodes))
    return least if all(answer.code == 0 for answer in answers) else baseline


async def _baseline(cluster: ManagedCluster) -> str:
    argv = (*hosts.VIRSH, "domcapabilities")
    texts = await asyncio.gather(*(hosts.output_of(host, argv) for host in cluster.transports.values()))
    finished = await hosts.run(cluster.host(), BASELINE, "\n".join(texts))
    return finished.out if finished.code == 0 else ""


def _model(cpu: str) -> str:
    try:
        return parse_xml(cpu, "cpu").findtext("model", "").strip()
    except UnreadableOutput:
        return ""
