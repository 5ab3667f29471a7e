"""The cluster, its nodes, networks and disks, from recorded tables."""

import pytest

from clustermgr.backends.windows.reads import Part, Read
from clusters.domain.affinity import AffinityRule, RuleType, Strength
from clusters.domain.commands import SetCluster
from clusters.domain.items import Disk, GroupSet, Interface, Network, Node, Resource, Role, VolumeAccess, Witness
from clusters.domain.messages import say
from clusters.domain.states import AccessState, DiskState, DiskUse, DrainState, NetworkState, NodeState, RoleType
from clusters.domain.unclustered_disks import UnclusteredDisk
from clusters.domain.values.traits import Trait
from clusters.domain.versions.properties import can_be_set, refusal
from tests.backends.windows.recorded_replies import FILES, NOW, VOLUME, WEB_1, WEB_2, Observed, Recording, guid, small


def seen(recording):
    return Observed().take_snapshot(recording)


def test_the_cluster_has_its_version_votes_and_address():
    info = seen(small()).state.cluster
    assert (info.name, info.profile, info.traits, info.has_quorum) == ("C1", "2025", (Trait.WINDOWS,), True)
    assert (info.votes, info.votes_needed, info.votes_present, info.survives) == (3, 2, 2, 0)
    assert (info.current_host, info.address, info.remarks) == ("1", "10.0.0.100", ())


def test_properties_come_from_three_tables():
    properties = dict(Observed().take_everything().state.cluster.properties)
    assert properties["QuarantineDuration"] == "7200"
    assert (properties["MoveTypeThreshold"], properties["MaximumVirtualMachineMigrations"]) == ("2000", "2")
    assert properties["Description"] == ""


def test_only_properties_that_the_table_marks_can_be_set():
    state = Observed().take_everything().state
    names = ("QuarantineDuration", "Description", "MoveTypeThreshold", "MaximumVirtualMachineMigrations")
    assert [can_be_set(state.cluster, name) for name in names] == [True, False, False, False]
    command = SetCluster((("QuarantineDuration", "60"),))
    assert not refusal(state, command)
    state = seen(small().change("cluster", "QuarantineDuration", CanChange=False)).state
    assert not can_be_set(state.cluster, "QuarantineDuration")
    assert refusal(state, command) == say("windows-property-read-only", name="QuarantineDuration")


def test_sites_without_nodes_are_kept_until_their_table_is_read_again():
    recording = small().change("nodes", None, FaultDomain=["Site:AMSTERDAM"]).add("sites", Name="Rack 1", Type=2000)
    observed = seen(recording)
    assert observed.state.cluster.empty_sites == ("Utrecht",)
    restarted = Observed(observed.state).take_snapshot(recording.incomplete("sites"))
    assert restarted.state.cluster.empty_sites == ("Utrecht",)


def test_a_role_for_cluster_aware_updating_is_remarked_while_it_exists():
    observed = seen(small())
    observed.take_groups(small().add("groups", Id=guid("99"), Name="CAU", GroupType=117, OwnerNode="N1"), "CAU")
    assert observed.state.cluster.remarks == (say("windows-cluster-aware-updating"),)
    observed.take_groups(small(), "CAU")
    assert observed.state.cluster.remarks == ()


def test_an_interface_has_the_description_of_its_adapter_if_the_node_reports_it():
    state = seen(small()).state
    assert [state.find(Interface, guid(number)).adapter for number in ("41", "44")] == ["Ethernet Adapter", ""]


def test_a_resource_has_its_separate_monitor():
    recording = small().change("resources", None, SeparateMonitor=False)
    state = seen(recording.change("resources", guid("72"), SeparateMonitor=True)).state
    assert [resource.id for resource in state.all(Resource) if resource.separate_monitor] == [guid("72")]


def test_the_oldest_node_decides_the_version():
    info = seen(small().change("nodes", "N2", BuildNumber=20348)).state.cluster
    assert (info.profile, info.remarks) == ("2022", (say("windows-versions-differ", versions="2022, 2025"),))


def test_a_low_functional_level_is_remarked():
    info = seen(small().change("cluster", "ClusterFunctionalLevel", Value=11)).state.cluster
    assert info.remarks == (say("windows-functional-level", level=11, highest=12),)


def test_only_nodes_that_were_read_can_differ():
    observed = Observed().take_everything()
    assert not observed.state.cluster.hint
    observed.take(Part.HOST, Recording("machines-of-node").on("N2").change("computer", None, Model="R2"), node="N2")
    assert observed.state.cluster.hint == say("nodes-differ", kinds=2, hardware="Contoso R1, Contoso R2")


@pytest.mark.parametrize(
    ("state", "flags", "expected"),
    [(0, 0, "up"), (1, 0, "down"), (2, 0, "paused"), (3, None, "joining"), (1, 1, "isolated"), (1, 3, "quarantined"),
     (4294967295, 0, "unknown"), (None, 2147483648, "unknown")],
)  # fmt: skip
def test_the_state_of_a_node(state, flags, expected):
    assert seen(small().change("nodes", "N2", State=state, StatusInformation=flags)).find(Node, "2").state == expected


def test_a_paused_node_stays_paused_while_it_is_down():
    observed = seen(small())
    for restarted in (observed, Observed(observed.state)):
        restarted.take(Part.CLUSTER, small().change("nodes", "N2", State=1))
        assert (restarted.find(Node, "2").state, restarted.find(Node, "2").paused) == (NodeState.DOWN, True)


def test_the_hardware_of_a_node_is_unknown_until_it_is_read():
    nodes = Observed().take_everything().state.nodes()
    assert [(node.cpus, node.memory_mb, node.site) for node in nodes[:2]] == [
        (64, 524288, "Amsterdam"),
        (None, None, "Amsterdam"),
    ]


def test_used_memory_is_unknown_until_the_machines_are_read():
    observed = Observed()
    observed.take(Part.CLUSTER, small())
    assert [node.memory_used_mb for node in observed.state.nodes()] == [None, None, 0]
    observed.take(Part.MACHINES, small())
    assert [node.memory_used_mb for node in observed.state.nodes()] == [4096, 4608, 0]


def test_another_node_with_the_same_id_inherits_nothing():
    observed = Observed().take_everything()
    planned = observed.take(Part.CLUSTER, small().change("nodes", "N1", NodeInstanceID=guid("29")))
    assert observed.find(Node, "1").memory_mb is None
    assert Read(Part.HOST, "N1") in planned


def test_a_drain_counts_the_roles_that_the_node_had_at_its_beginning():
    observed = seen(small())
    draining = small().change("nodes", "N1", State=2, NodeDrainStatus=1).change("groups", "old", OwnerNode="N2")
    observed.take(Part.CLUSTER, draining)
    node = observed.find(Node, "1")
    assert (node.drain, node.drain_done, node.drain_total) == (DrainState.DRAINING, 1, 3)
    observed.take_groups(small().change("groups", "FILES", OwnerNode="N2"), "FILES")
    assert observed.find(Node, "1").drain_done == 2


def test_a_failed_drain_names_its_error():
    node = seen(small().change("nodes", "N3", State=2, StatusInformation=16)).find(Node, "3")
    assert node.information == say("windows-drain-error", error=5038)


def test_networks_have_their_subnet_and_their_order_for_migrations():
    networks = sorted(seen(small()).state.all(Network), key=lambda network: network.id)
    assert [(network.subnet, network.state, network.use, network.migration_rank) for network in networks] == [
        ("10.0.0.0/24", "up", "cluster-client", 1),
        ("10.0.1.0/24", "partitioned", "cluster", 2),
        ("10.0.2.0/24", "down", "none", 0),
    ]


def test_an_excluded_network_carries_no_migrations():
    excluded = small().change("migration", None, Order=None, Excluded=f"{{{guid('31').upper()}}}")
    assert [seen(excluded).find(Network, guid(number)).migration_rank for number in ("31", "32")] == [0, 1]


def test_a_network_without_ipv4_has_its_ipv6_subnet():
    recording = small().change("networks", guid("31"), Address="", AddressMask="", IPv6Addresses=["fd00::"])
    assert seen(recording).find(Network, guid("31")).subnet == "fd00::/64"


def test_names_are_found_without_regard_to_capitals_and_domain():
    recording = small().change("interfaces", guid("43"), Node="n3.Contoso.com", Network="CLUSTER NETWORK 1")
    interface = seen(recording).find(Interface, guid("43"))
    assert (interface.node, interface.network, interface.state) == ("3", guid("31"), NetworkState.UNREACHABLE)


def test_disks_have_their_use_and_size():
    disks = sorted(seen(small()).state.all(Disk), key=lambda disk: disk.name)
    assert [(disk.use, disk.state, disk.role, disk.capacity_mb, disk.used_mb) for disk in disks] == [
        ("csv", "redirected", "", 1048576, 943719),
        ("available", "offline", "", None, None),
        ("role", "online", FILES, 4096, 3072),
    ]


def test_the_groups_of_shared_volumes_are_no_roles():
    state = seen(small()).state
    assert (state.find(Role, guid("03")), state.find(Resource, VOLUME)) == (None, None)
    assert state.find(Resource, guid("66")).role == FILES


def test_a_shared_volume_needs_no_row_of_its_group():
    assert seen(small().remove("groups", guid("03"))).find(Disk, VOLUME).use is DiskUse.SHARED_VOLUME


def test_each_node_has_its_access_to_a_volume():
    accesses = (seen(small()).find(VolumeAccess, f"{VOLUME}@{node}") for node in "123")
    assert [(access.state, access.reason) for access in accesses] == [
        ("direct", ""),
        ("block-redirected", "NoDiskConnectivity"),
        ("unavailable", "NodeDown"),
    ]


def test_a_paused_volume_is_read_again_until_the_pause_has_ended():
    observed = seen(small())
    assert observed.take(Part.STORAGE, small().change("access", None, StateInfo=1))[Read(Part.STORAGE)] == 2
    assert Read(Part.STORAGE) not in observed.take(Part.STORAGE, small())


def test_redirection_because_of_refs_is_normal():
    observed = seen(
        small().change("access", None, StateInfo=3, FileSystemRedirectedIOReason=32, BlockRedirectedIOReason=0)
    )
    assert observed.find(VolumeAccess, f"{VOLUME}@1").reason == "FileSystemReFs"
    assert observed.find(Disk, VOLUME).state is DiskState.ONLINE
    assert observed.find(VolumeAccess, f"{VOLUME}@2").state is AccessState.FILE_SYSTEM_REDIRECTED


@pytest.mark.parametrize(("state", "other_reason"), [(4, 8), (3, 1)], ids=["storage tiers", "a user's request"])
def test_another_reason_does_not_hide_a_lost_disk(state, other_reason):
    reasons = {"FileSystemRedirectedIOReason": other_reason, "BlockRedirectedIOReason": 1}
    tables = small().change("access", None, StateInfo=state, **reasons)
    assert seen(tables).find(VolumeAccess, f"{VOLUME}@2").reason == "NoDiskConnectivity"


def test_a_disk_that_cannot_be_read_keeps_its_size():
    observed = seen(small())
    observed.take(Part.STORAGE, small().change("disks", guid("66"), Size=None, TotalSize=None, FreeSpace=None))
    assert observed.find(Disk, guid("66")).used_mb == 3072


def test_a_disk_outside_the_cluster_names_the_nodes_that_cannot_reach_it():
    disk = seen(small().change("available", None, ConnectedNodes=["n1"])).find(UnclusteredDisk, guid("67"))
    assert (disk.number, disk.capacity_mb, disk.unreachable_from) == (7, 1048576, ("2",))


def test_the_witness_keeps_the_time_at_which_its_state_was_found():
    observed = seen(small())
    observed.take(Part.CLUSTER, small().later(60))
    assert observed.find(Witness, "witness") == Witness("witness", "\\\\fs\\witness", "share", "failed", 1, "", NOW)
    observed.take_groups(small().later(90).change("resources", guid("63"), State=2), "Cluster Group")
    assert (observed.find(Witness, "witness").checked_at - NOW).total_seconds() == 90
    assert observed.state.cluster.votes_present == 3


def test_sets_and_rules_refer_to_the_ids_of_roles():
    observed = seen(small())
    assert observed.find(GroupSet, "Web") == GroupSet("Web", "Web", (WEB_1, WEB_2), ("Databases",), "online", 60, 1)
    rule = AffinityRule("web apart", "web apart", RuleType.DIFFERENT_NODES, Strength.ENFORCED, (WEB_1, WEB_2))
    assert observed.state.all(AffinityRule) == (rule,)
    assert not seen(small().change("rules", None, Enabled=0)).state.all(AffinityRule)


def test_a_german_cluster_differs_only_in_names():
    english, german = seen(small()).state, seen(Recording("snapshot-german")).state
    assert english.keys() == german.keys()
    assert english.cluster == german.cluster
    assert german.find(Role, guid("01")).type is RoleType.CORE
    assert [item.state for item in english.all(VolumeAccess)] == [item.state for item in german.all(VolumeAccess)]


def test_an_empty_cluster_has_no_witness_and_no_disks():
    state = seen(Recording("snapshot-empty")).state
    assert (len(state.nodes()), state.all(Witness), state.all(Disk)) == (1, (), ())
