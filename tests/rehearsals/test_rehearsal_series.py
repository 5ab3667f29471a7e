"""The ready-made rehearsals in the simulator: what is lost, why, and which changes are proposed."""

from dataclasses import replace
from datetime import UTC, datetime

import pytest

from clustermgr.backends.simulator.machines import samples
from clustermgr.backends.simulator.machines.rehearsals import MACHINES
from clustermgr.backends.simulator.rehearsals import series
from clustermgr.rehearsals.domain.comparison import by_key
from clustermgr.rehearsals.domain.results import Obstacle, RehearsalVerdict, SuggestedChange
from clusters.domain import codec
from clusters.domain.affinity import AffinityRule, Strength
from clusters.domain.items import Disk, Node, Resource, Role, key_of
from clusters.domain.states import Priority, RoleState

AT = datetime(2026, 12, 1, tzinfo=UTC)


def cluster(nodes=3, machines=6):
    return samples.sized(AT, "T", "2022", nodes, machines).state()


def changed(state, items):
    return state.with_changes([(key_of(item), item) for item in items])


def pinned(state, role="VM-0001"):
    owner = state.find(Role, role).owner
    return changed(state, (replace(resource, possible_owners=(owner,)) for resource in state.resources_of(role)))


def run(state, **limits):
    return series.run_all(state, AT, UTC, MACHINES, lambda percent: None, **limits)


def only(report, obstacle):
    [finding] = [finding for finding in report.findings if finding.obstacle is obstacle]
    return finding


def test_healthy_cluster_survives_nodes_and_patching():
    state, percents = cluster(), []
    report = series.run_all(state, AT, UTC, MACHINES, percents.append)
    rows = by_key(report.outcomes)
    for node in state.nodes():
        outcome = rows[f"node:{node.id}"]
        assert (outcome.verdict, outcome.restarted) == (RehearsalVerdict.SURVIVES, 2)
        assert 10 < outcome.interruption_s < 120
    assert rows["patching:"].verdict is RehearsalVerdict.SURVIVES
    assert rows["patching:"].duration_s > 3 * 240
    assert sum(outcome.lost for outcome in report.outcomes if outcome.is_expected) == 6
    assert report.findings == ()
    assert percents == sorted(percents)
    assert codec.decode(codec.encode(report)) == report


@pytest.mark.slow
def test_role_with_one_possible_owner_is_lost_and_blocks_patching():
    state = pinned(cluster())
    report = run(state)
    rows, finding = by_key(report.outcomes), only(report, Obstacle.OWNERS)
    assert rows[f"node:{state.find(Role, 'VM-0001').owner}"].lost == 1
    assert rows["patching:"].verdict is RehearsalVerdict.BLOCKED
    assert [role.name for role in finding.roles] == ["VM-0001"]
    assert (finding.cure.change, finding.cure.after.verdict) == (
        SuggestedChange.ALLOW_OWNERS,
        RehearsalVerdict.SURVIVES,
    )
    assert all(resource.possible_owners for resource in state.all(Resource) if resource.role == "VM-0001")


@pytest.mark.slow
def test_proposed_memory_is_enough_for_all_rehearsals():
    def with_memory(memory_mb):
        return changed(
            cluster(), (replace(node, memory_mb=memory_mb + node.host_memory_mb) for node in cluster().all(Node))
        )

    cure = only(run(with_memory(16_384)), Obstacle.MEMORY).cure
    assert (cure.change, cure.before.lost, cure.after.lost) == (SuggestedChange.ADD_MEMORY, 2, 0)
    assert Obstacle.MEMORY not in {finding.obstacle for finding in run(with_memory(16_384 + cure.memory_mb)).findings}


@pytest.mark.slow
def test_change_that_does_not_help_is_not_proposed():
    """With all owners allowed, the role still finds no memory."""
    state = pinned(cluster())
    state = changed(state, (replace(node, memory_mb=16_384) for node in state.all(Node)))
    assert only(run(state), Obstacle.OWNERS).cure is None


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    ("obstacle", "change"),
    [(Obstacle.RULES, SuggestedChange.RELAX_RULES), (Obstacle.NO_AUTO_START, SuggestedChange.AUTO_START)],
)
def test_settings_that_keep_a_role_offline_are_found(obstacle, change):
    state = cluster()
    rule = AffinityRule("Apart", "Apart", strength=Strength.ENFORCED, members=("VM-0001", "VM-0002", "VM-0003"))
    role = replace(state.find(Role, "VM-0001"), priority=Priority.NO_AUTO_START)
    cure = only(run(changed(state, [rule if obstacle is Obstacle.RULES else role])), obstacle).cure
    assert (cure.change, cure.before.lost, cure.after.lost) == (change, int(obstacle is Obstacle.RULES), 0)
    assert cure.after.restarted == cure.before.restarted + 1


@pytest.mark.slow
def test_site_with_the_disk_witness_stops_the_cluster_until_the_witness_is_elsewhere():
    state = samples.amsterdam(AT).state()
    sites = (replace(node, site="East" if number < 3 else "West") for number, node in enumerate(state.nodes()))
    report = run(changed(state, sites))
    finding = only(report, Obstacle.QUORUM)
    assert by_key(report.outcomes)["site:East"].verdict is RehearsalVerdict.STOPS
    assert (finding.votes_left, finding.votes) == (3, 7)
    assert (finding.cure.change, finding.cure.after.verdict) == (SuggestedChange.WITNESS, RehearsalVerdict.SURVIVES)
    controllers = next(finding for finding in report.findings if finding.group == "DC-PROD")
    assert (controllers.cure.role.name, controllers.cure.before.lost, controllers.cure.after.lost) == (
        "DC-PROD-02",
        12,
        11,
    )


def test_two_nodes_need_two_more_to_lose_the_witness_and_a_node():
    report = run(samples.utrecht(AT).state())
    cure = only(report, Obstacle.QUORUM).cure
    assert (cure.change, cure.nodes) == (SuggestedChange.ADD_NODE, 2)
    assert by_key(report.outcomes)["patching:"].reason.code == "drain-not-in-version"


@pytest.mark.slow
def test_disks_are_not_moved_to_a_full_volume():
    state = samples.amsterdam(AT).state()
    report = run(changed(state, (replace(disk, used_mb=disk.capacity_mb) for disk in state.all(Disk))))
    assert [finding.cure for finding in report.findings] == [None] * 5


def test_unknown_memory_gives_no_result_where_it_decides():
    state = cluster()
    report = run(changed(state, [replace(node, memory_mb=None) for node in state.nodes()[1:]]))
    outcomes = by_key(report.outcomes)
    assert outcomes[f"node:{state.nodes()[0].id}"].verdict is outcomes["patching:"].verdict is RehearsalVerdict.UNKNOWN
    assert RehearsalVerdict.SURVIVES in {outcome.verdict for outcome in report.outcomes}


def test_rehearsals_without_time_have_no_result():
    assert {outcome.reason.code for outcome in run(cluster(), max_seconds=0).outcomes} == {"drill-takes-too-long"}


@pytest.mark.slow_variants
@pytest.mark.parametrize("has_node", [False, True])
def test_large_machine_that_is_off_does_not_block_patching(has_node):
    state = cluster() if has_node else pinned(cluster())
    role = replace(state.find(Role, "VM-0001"), state=RoleState.OFFLINE, status="off", persistent_online=False)
    role = replace(role, memory_mb=10**8, owner=role.owner if has_node else "")
    assert by_key(run(changed(state, [role])).outcomes)["patching:"].verdict is RehearsalVerdict.SURVIVES
