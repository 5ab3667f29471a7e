"""Parts of a definition that depend on the host. The answers follow libvirt's "Domain XML format"."""

from dataclasses import replace

import pytest

from clustermgr.backends.pacemaker.libvirt.offer_parsing import levels_to_list, read_capabilities
from clustermgr.backends.pacemaker.libvirt.xml.hardware import read_hardware
from clustermgr.backends.pacemaker.parsing.document import parse_xml
from clusters.domain.editing.node_differences import hardware_hint
from clusters.domain.placement.needs import ArrivalMethod
from clusters.domain.verdicts.can_run import can_run
from tests.clusters.domain.verdicts.small_cluster import GB, MACHINE, PACEMAKER, WEB, cluster, node, offer

INTEL = "Intel Icelake-Server"
PASSTHROUGH = "<cpu mode='host-passthrough'/>"
PINNED = "<cputune><vcpupin vcpu='0' cpuset='12'/></cputune>"
TPM = "<tpm><backend type='emulator'/></tpm>"


def answers(top="", devices="", there=None, has_tpm=False):
    """Return those for a live migration and a start on N2."""
    hardware = read_hardware(parse_xml(f"<domain>{top}<devices>{devices}</devices></domain>", "domain"))
    nodes = (
        node("N1", processor=INTEL),
        node("N2", **{"processor": INTEL} | (there or {})),
        offer("N2", has_tpm=has_tpm),
    )
    state = cluster(PACEMAKER, *nodes, replace(MACHINE, host_parts=hardware.host_parts))
    return " ".join(can_run(state, WEB, "N2", way).answer for way in (ArrivalMethod.LIVE, ArrivalMethod.STARTS))


@pytest.mark.parametrize(
    ("case", "expected"),
    [
        ({"devices": "<graphics type='vnc' listen='127.0.0.1'/><serial type='pty'/><rng/>"}, "yes yes"),
        ({"devices": "<hostdev mode='subsystem' type='pci'/>"}, "no unknown"),
        ({"devices": "<interface type='hostdev'/>"}, "no unknown"),
        ({"devices": "<interface type='hostdev'><teaming type='transient'/></interface>"}, "unknown unknown"),
        ({"devices": "<hostdev mode='subsystem' type='usb'/>"}, "unknown unknown"),
        ({"devices": "<hostdev type='pci'><teaming type='transient'/></hostdev>"}, "unknown unknown"),
        ({"devices": "<disk><transient/></disk>"}, "no yes"),
        ({"devices": "<shmem role='peer'/>"}, "no unknown"),
        ({"devices": "<serial type='dev'/>"}, "unknown unknown"),
        ({"devices": "<console type='pipe'/>"}, "unknown unknown"),
        ({"devices": "<channel type='unix'><source mode='connect'/></channel>"}, "unknown unknown"),
        ({"devices": "<channel type='unix'><source mode='bind'/></channel>"}, "yes yes"),
        ({"devices": "<interface type='server'/>"}, "unknown unknown"),
        ({"devices": "<graphics type='vnc'><listen address='192.0.2.1'/></graphics>"}, "unknown unknown"),
        ({"devices": "<invented-later/>"}, "unknown unknown"),
        ({"top": "<invented-later/>"}, "unknown unknown"),
        ({"devices": TPM}, "yes unknown"),
        ({"devices": "<smartcard mode='host'/>"}, "unknown unknown"),
        ({"devices": "<smartcard mode='host-certificates'/>"}, "unknown unknown"),
        ({"devices": "<smartcard mode='passthrough' type='spicevmc'/>"}, "yes yes"),
        ({"devices": TPM, "has_tpm": True}, "yes yes"),
        ({"top": PASSTHROUGH}, "yes yes"),
        ({"top": PASSTHROUGH, "there": {"processor": "AMD EPYC"}}, "no yes"),
        ({"top": PASSTHROUGH, "there": {"processor": "Intel Haswell"}}, "unknown yes"),
        ({"top": PASSTHROUGH, "there": {"processor": ""}}, "unknown yes"),
        ({"top": "<cpu mode='custom'/>", "there": {"processor": "Intel Haswell"}}, "yes yes"),
        ({"top": PINNED}, "yes yes"),
        ({"top": PINNED, "there": {"cpus": 8}}, "unknown unknown"),
    ],
)
def test_only_known_parts_get_a_yes(case, expected):
    assert answers(**case) == expected


def test_the_processor_of_a_node_is_read():
    cpu = "<cpu><model>EPYC</model><vendor>AMD</vendor></cpu>"
    assert read_capabilities(f"<capabilities><host>{cpu}</host></capabilities>", "").processor == "AMD EPYC"


def test_nodes_differ_by_their_processor_but_not_by_a_little_memory():
    assert not hardware_hint([node("N1"), node("N2", memory_mb=64 * GB - 100)])
    assert hardware_hint([node("N1", hardware=INTEL), node("N2", hardware="AMD EPYC")]).code == "nodes-differ"


def test_a_volume_is_listed_as_deep_as_its_machines_are():
    assert levels_to_list("/srv/a", ["/srv/ab/1/2/3/x.qcow2", "/srv/a/x.qcow2"]) == 2
    assert levels_to_list("/srv/a/", ["/srv/a/guests/web/x.qcow2"]) == 3
