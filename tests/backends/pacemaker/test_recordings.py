"""The expected state for every recording of the real cluster. Add new recordings here."""

import re

import pytest

from clusters.domain.items import Disk, Node, Resource, Role, VolumeAccess
from clusters.domain.placement.capacity import Capacity
from clusters.domain.placement.choice import best, rank
from clusters.domain.states import RoleState
from clusters.presenters.words.sentences import sentence
from tests.backends.pacemaker.recordings import NAMES, chosen_view, state, text

UP = "node1 up, node2 up, node3 up"
ORIGINAL_PLACEMENT = "vm1 running 1, vm2 running 2, vm3 running 3"

EXPECTED: dict[str, tuple[str, str, str]] = {
    "healthy": ("3/2/3 survives 1", UP, ORIGINAL_PLACEMENT),
    "vm-stopped": ("3/2/3 survives 1", UP, "vm1 off -, vm2 running 2, vm3 running 3"),
    "migrating": ("3/2/3 survives 1", UP, "vm1 running 1, vm2 live-migrating 2, vm3 running 3"),
    "migration-failed-blocked": (
        "3/2/3 survives 1", UP, "vm1 move-blocked 1 (migration-blocked), vm2 running 1, vm3 running 3"),
    "migration-failed-default": (
        "3/2/3 survives 1", UP, "vm1 running 1, vm2 running 1, vm3 running 3 (role-cannot-fail-over)"),
    "host-crashed-fenced": (
        "2/2/3 survives 0", "node1 up, node2 down (node-fenced), node3 up",
        "vm1 running 1, vm2 running 3, vm3 running 3"),
    "standby": (
        "3/2/3 survives 1", "node1 paused, node2 up, node3 up", "vm1 running 3, vm2 running 2, vm3 running 3"),
    "one-link-down": ("3/2/3 survives 1", UP, "vm1 running 3, vm2 running 2, vm3 running 3"),
    "partitioned-unclean-majority": (
        "2/2/3 survives 0", "node1 up, node2 up, node3 unknown (node-unclean)",
        "vm1 unknown 3 (owner-unclean), vm2 running 2, vm3 unknown 3 (owner-unclean)"),
    "partitioned-minority": (
        "1/2/3 survives 0",
        ("node1 unknown (no-view-with-quorum), node2 unknown (no-view-with-quorum), "
        "node3 isolated (no-view-with-quorum)"),
        ("vm1 unknown - (no-view-with-quorum), vm2 unknown 2 (no-view-with-quorum), "
        "vm3 unknown - (no-view-with-quorum)")),
    "partitioned-fenced": (
        "2/2/3 survives 0", "node1 down (node-fenced), node2 up, node3 up",
        "vm1 running 3, vm2 running 2, vm3 running 3"),
    "node-shutdown-clean": (
        "2/2/3 survives 0", "node1 up, node2 down (node-left), node3 up",
        "vm1 running 1, vm2 running 3, vm3 running 3"),
    "vm-failed-1": ("3/2/3 survives 1", UP, "vm1 running 3, vm2 running 2, vm3 running 3"),
    "vm-failed-2": ("3/2/3 survives 1", UP, "vm1 running 1 (role-cannot-fail-over), vm2 running 2, vm3 running 3"),
    "vm-start-failed-everywhere": (
        "3/2/3 survives 1", UP, "vm1 running 1, vm2 running 2, vm3 failed - (resource-failed-because)"),
    "groups-and-clones": ("3/2/3 survives 1", UP, ORIGINAL_PLACEMENT),
    "orphan-unmanaged-maintenance": (
        "3/2/3 survives 1", "node1 up, node2 up, node3 paused (node-maintenance)",
        "vm1 running 1, vm2 running 2, vm3 running 3 (resource-unmanaged)"),
    "rules-and-tickets": (
        "3/2/3 survives 1", UP,
        ("cache running 2, db running 1, far off - (resource-held-stopped), lone running 3, stopped off -, "
        "ticketed off - (resource-held-stopped), tired failed - (resource-failed-because), "
        "waiting off - (resource-held-stopped), web running 1")),
    "bundles-and-remotes": ("3/2/3 survives 1", f"far-away up, guest1 up, {UP}", "guest-vm running 2"),
    "clones-in-part": ("3/2/3 survives 1", UP, ""),
    "ways-unclean": (
        "2/2/3 survives 0",
        ("guest-lost unknown (node-path-uncertain), guest-unclean unknown (node-path-uncertain), guest-well up, "
        "node1 up, node2 unknown (node-unclean), node3 unknown (node-unclean-online), "
        "remote-lost unknown (node-path-uncertain), remote-unclean unknown (node-path-uncertain), remote-well up"),
        "vm-lost unknown 2 (owner-unclean), vm-unclean unknown 3 (owner-unclean), vm-well running 1"),
    "no-coordinator": (
        "3/2/3 survives 0", ", ".join(f"node{number} unknown (no-coordinator-yet)" for number in (1, 2, 3)),
        ", ".join(f"vm{number} unknown {number} (no-coordinator-yet)" for number in (1, 2, 3))),
    "move-under-way": ("3/2/3 survives 1", UP, f"big live-migrating 2 -> 1, {ORIGINAL_PLACEMENT}"),
    "move-hand-over-migrating": ("3/2/3 survives 1", UP, f"big live-migrating 2 -> 1, {ORIGINAL_PLACEMENT}"),
    "move-hand-over-stopping": ("3/2/3 survives 1", UP, f"big live-migrating 1, {ORIGINAL_PLACEMENT}"),
    "move-arrived": ("3/2/3 survives 1", UP, f"big running 1, {ORIGINAL_PLACEMENT}"),
}  # fmt: skip
"""Votes (present/needed/expected), nodes, and virtual machines with state, owner, target and (information)."""


@pytest.mark.slow_variants
@pytest.mark.parametrize("name", NAMES)
def test_each_recording_gives_the_expected_state(name: str) -> None:
    recorded = state(name)
    machines = sorted((role for role in recorded.all(Role) if role.type == "virtual-machine"), key=lambda role: role.id)
    votes = recorded.cluster
    assert EXPECTED[name] == (
        f"{votes.votes_present}/{votes.votes_needed}/{votes.votes} survives {votes.survives}",
        ", ".join(_node(node) for node in recorded.nodes()),
        ", ".join(_role(role) for role in machines),
    )


def _node(node: Node) -> str:
    return f"{node.name} {node.state}" + (f" ({node.information.code})" if node.information else "")


def _role(role: Role) -> str:
    target = f" -> {role.target}" if role.target else ""
    return f"{role.id} {role.status} {role.owner or '-'}{target}" + (
        f" ({role.information.code})" if role.information else ""
    )


@pytest.mark.slow
def test_only_a_view_with_quorum_is_trusted() -> None:
    assert [name for name in NAMES if not chosen_view(name).trusted] == ["no-coordinator", "partitioned-minority"]


def test_resources_of_a_group_depend_on_the_previous_one() -> None:
    recorded = state("groups-and-clones")
    web = [(resource.id, resource.depends_on, resource.state) for resource in recorded.resources_of("web")]
    assert web == [("web-ip", (), "online"), ("web-server", ("web-ip",), "online")]


def test_a_clone_is_a_role_with_a_resource_on_every_node() -> None:
    recorded = state("groups-and-clones")
    role = recorded.find(Role, "storage-clone")
    assert role
    assert (role.state, role.owner) == (RoleState.ONLINE, "")
    assert [resource.id for resource in recorded.resources_of("storage-clone")] == [
        "storage@1",
        "storage@2",
        "storage@3",
    ]


def test_a_disabled_role_differs_from_an_unmanaged_one() -> None:
    recorded = state("groups-and-clones")
    roles = {identity: recorded.find(Role, identity) for identity in ("disabled", "unmanaged", "maint")}
    assert {
        identity: (role.state, role.persistent_online, role.information.code)
        for identity, role in roles.items()
        if role
    } == {
        "disabled": ("offline", False, ""),
        "unmanaged": ("offline", True, "resource-unmanaged"),
        "maint": ("offline", True, "resource-unmanaged"),
    }


def test_an_orphaned_resource_is_a_warning() -> None:
    orphan = state("orphan-unmanaged-maintenance").find(Role, "gone")
    assert orphan
    assert (orphan.status, orphan.severity, orphan.information.code) == ("running", 2, "resource-orphaned")


def test_a_fencing_device_is_a_core_resource() -> None:
    fencing = state("healthy").find(Role, "fence-lab")
    assert fencing
    assert fencing.type == "core"


def test_a_cloned_file_system_is_a_shared_volume() -> None:
    recorded = state("groups-and-clones", monitor=_file_system, cib=_file_system)
    disk = recorded.find(Disk, "storage")
    assert disk
    assert (disk.use, disk.state, disk.path, disk.file_system) == ("csv", "online", "/srv/vm", "gfs2")
    access = sorted((access.id, str(access.state)) for access in recorded.all(VolumeAccess))
    assert access == [("storage@1", "direct"), ("storage@2", "direct"), ("storage@3", "direct")]


def _file_system(recording: str) -> str:
    params = (
        '<instance_attributes id="a"><nvpair id="b" name="directory" value="/srv/vm"/>'
        '<nvpair id="c" name="fstype" value="gfs2"/></instance_attributes>'
    )
    plain = '<primitive id="storage" class="ocf" provider="heartbeat" type="Dummy"/>'
    return recording.replace('agent="ocf:heartbeat:Dummy"', 'agent="ocf:heartbeat:Filesystem"').replace(
        plain, f'<primitive id="storage" class="ocf" provider="heartbeat" type="Filesystem">{params}</primitive>'
    )


def test_a_node_where_a_role_has_failed_is_excluded_until_a_clean_up() -> None:
    recorded = state("migration-failed-default")
    role = recorded.find(Role, "vm3")
    assert role
    assert role.severity == 2
    refusals = {refusal.node: refusal.reason.code for refusal in rank(recorded, "vm3").refusals}
    assert refusals == {dict(message.params)["node"]: "role-failed-there" for message in role.failed_nodes}
    assert best(role, Capacity(recorded), {role.owner}) not in refusals


def test_preferred_owners_and_failover_thresholds_are_read() -> None:
    recorded = state("healthy")
    role, resource = recorded.find(Role, "vm2"), recorded.find(Resource, "vm2")
    assert role
    assert resource
    assert (role.preferred_owners, role.failover_threshold, resource.is_alive_ms) == (("2",), 2, 10_000)


def test_an_older_failure_is_not_the_reason_of_a_stopped_role() -> None:
    def with_stopped_vm1(recording: str) -> str:
        head, tail = recording.split('<resource id="vm1"')
        facts, rest = tail.split("</resource>", 1)
        facts = re.sub("<node [^>]*/>", "", facts).replace('"Started" active="true"', '"Stopped" active="false"')
        return f'{head}<resource id="vm1"{facts}</resource>{rest}'

    assert 'op_key="vm1_monitor_10000"' in text("vm-failed-2.crm_mon.xml")
    role = state("vm-failed-2", with_stopped_vm1).find(Role, "vm1")
    assert role
    assert (role.state, role.information.code) == (RoleState.OFFLINE, "resource-held-stopped")


def test_a_node_without_a_version_is_not_taken_for_an_unfinished_update() -> None:
    mixed = text("healthy.crm_mon.xml").replace('mixed_version="false"', 'mixed_version="true"')

    def remark_codes(recording: str) -> list[str]:
        return [remark.code for remark in state("healthy", lambda _: recording).cluster.remarks]

    without_version = re.sub(r'(<node name="node3"[^>]*) feature_set="[^"]*"', r"\1", mixed)
    assert "node-version-unknown" in remark_codes(without_version)
    other = re.sub(r'(<node name="node3"[^>]*) feature_set="[^"]*"', r'\1 feature_set="3.1.0"', mixed)
    assert "cluster-versions-differ" in remark_codes(other)


def test_failed_fencing_is_shown_at_the_node_with_what_to_do() -> None:
    node = state("partitioned-unclean-majority").find(Node, "3")
    assert node
    (remark,) = [remark for remark in node.remarks if remark.code == "node-fencing-failed"]
    failed = text("partitioned-unclean-majority.crm_mon.xml").count('status="failed"')
    assert int(dict(remark.params)["count"]) == failed
    pattern = r"failed \d+ times?, most recently at 2026-11-22 .* UTC. Check .* device: fence-lab"
    assert re.search(pattern, sentence(remark))
