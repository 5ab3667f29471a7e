"""A running machine is added and repaired without a stop. Pacemaker's own scheduler judges every change."""

import re
from pathlib import Path

import pytest

from clustermgr.backends.pacemaker.forecasting.scheduler import read_plan
from clustermgr.backends.pacemaker.libvirt.acting import jobs
from clustermgr.maintenance.domain.validation.machines import need_no_repair
from clusters.domain.commands import ManageRole
from clusters.domain.messages import say
from clusters.domain.operations import Phase
from tests.backends.pacemaker.machines.file_cluster import AGENT, CONFIG, FileCluster, domain, volume
from tests.backends.pacemaker.pacemaker_programs import NODES, build_cib, needs_pacemaker, run_program
from tests.backends.pacemaker.pacemaker_programs import meta as meta_of
from vms.domain.commands import AddMachine, RemoveMachine, RepairMachine
from vms.domain.items import VirtualMachine

pytestmark = needs_pacemaker

VOLUMES = ("first", "second", "media")
WEB = domain("/srv/first/web/web.qcow2", "/srv/second/data.qcow2", dvd="/srv/media/tools.iso")
TIES = {
    "console-with-first-clone--web", "console-after-first-clone--web", "console-with-second-clone--web",
    "console-after-second-clone--web", "console-before-media-clone--web",
}  # fmt: skip
BY_HAND = (
    f'<primitive id="web" {AGENT}><instance_attributes id="values"><nvpair id="file" name="config" value="{CONFIG}"/>'
    '<nvpair id="way" name="migration_transport" value="ssh"/></instance_attributes></primitive>'
)
STICKY = (
    '<rsc_defaults><meta_attributes id="defaults"><nvpair id="stay" name="resource-stickiness" value="100"/>'
    "</meta_attributes></rsc_defaults>"
)
WITHOUT_PACEMAKER = {"node3": 'in_ccm="true" crmd="offline" join="down" expected="down"'}
MIGRATED_AWAY = (
    f'<lrm_resource id="web" {AGENT}><lrm_rsc_op id="web_last_0" operation="migrate_to" call-id="9" rc-code="0" '
    'operation_key="web_migrate_to_0" op-status="0" interval="0" transition-key="2:1:0:x" crm_feature_set="3.16.1" '
    'transition-magic="0:0;2:1:0:x" migrate_source="node3" migrate_target="node1"/></lrm_resource>'
)
NOT_ON_NODE1 = '<rsc_location id="ban" rsc="second-clone" node="node1" score="-INFINITY"/>'
NOT_ON_NODE2 = NOT_ON_NODE1.replace("node1", "node2")
SIMULATE = ("crm_simulate", "--live-check", "--simulate", "--output-as=xml")
CHANGES = 5  # resource, definition of the host, ties, management, mark


def cluster_in(folder: Path, resource: str = "", ban: str = "", states: dict[str, str] | None = None) -> FileCluster:
    members = [node for node in NODES if node not in (states or {})]
    mounts = [(name, node) for name in VOLUMES for node in members if f'"{name}-clone" node="{node}"' not in ban]
    resources = "".join(map(volume, VOLUMES)) + resource
    options = {"stonith-enabled": "true"}
    fencing = '<primitive id="fence" class="stonith" type="fence_dummy"/>'
    running = [*mounts, ("web", "node1"), ("fence", "node1")]
    cib = build_cib(resources + fencing, ban, options, STICKY, running=running, states=states)
    # Without a digest of the parameters, the scheduler plans a restart, unless the record is of a recurring check.
    recurring = 'operation="monitor" \\1 interval="10000"'
    cib = re.sub('operation="start" (.*?) interval="0"', recurring, cib).replace("_start_0", "_monitor_10000")
    return FileCluster(cib, folder, WEB)


def leave_old_migration(cluster: FileCluster) -> None:
    """Let node3, where Pacemaker has stopped, keep its record of a live migration."""
    before, tag, rest = cluster.file.read_text().partition('<lrm id="3"><lrm_resources>')
    records = rest.partition("</lrm_resources>")
    cluster.file.write_text(f"{before}{tag}{MIGRATED_AWAY}{records[1]}{records[2]}")


def ties(cluster: FileCluster) -> set[str]:
    return {constraint.get("id", "") for constraint in cluster.find("configuration/constraints/*")} - {"ban"}


def meta(cluster: FileCluster) -> dict[str | None, str | None]:
    return {pair.get("name"): pair.get("value") for pair in cluster.find(".//*[@id='web']/meta_attributes/nvpair")}


def assert_is_added(cluster: FileCluster) -> None:
    assert not cluster.planned
    assert ties(cluster) == TIES
    assert meta(cluster) == {"allow-migrate": "true", "target-role": "Started"}
    assert not cluster.defining_nodes


async def test_a_running_machine_is_tied_to_its_volumes_and_continues(tmp_path: Path) -> None:
    cluster = cluster_in(tmp_path)
    task = await cluster.do(AddMachine(CONFIG))
    assert (task.phase, task.message.code) == (Phase.SUCCEEDED, "")
    assert_is_added(cluster)
    assert cluster.changes == CHANGES


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize("is_added", [True, False], ids=["added", "repaired"])
async def test_a_node_that_shuts_down_unmounts_volumes_after_the_live_migration(tmp_path: Path, is_added: bool) -> None:
    """Earlier versions wrote optional orders, which Pacemaker ignores here."""
    optional = '<rsc_order id="console-after-first-clone--web" first="first-clone" then="web" kind="Optional"/>'
    migratable = BY_HAND.replace("</primitive>", f"{meta_of('web', allow_migrate='true')}</primitive>")
    cluster = cluster_in(tmp_path) if is_added else cluster_in(tmp_path, migratable, optional)
    assert (await cluster.do(AddMachine(CONFIG) if is_added else RepairMachine("web"))).phase is Phase.SUCCEEDED
    assert not cluster.planned
    shutdown = '<instance_attributes id="status-1"><nvpair id="end" name="shutdown" value="1"/></instance_attributes>'
    cib = re.sub(r'<instance_attributes id="status-1" ?/>', shutdown, cluster.file.read_text())
    steps = [step for step in read_plan(run_program(cib, tmp_path, *SIMULATE)).operations if step[0] != "fence"]
    assert steps[:3] == [("web", "migrate_to"), ("web", "migrate_from"), ("web", "stop")]
    assert {resource.partition(":")[0] for resource, task in steps[3:] if task == "stop"} == set(VOLUMES)


@pytest.mark.thorough
async def test_a_volume_that_is_mounted_on_another_node_does_not_restart_the_machine(tmp_path: Path) -> None:
    cluster = cluster_in(tmp_path, ban=NOT_ON_NODE2)
    await cluster.do(AddMachine(CONFIG))
    await cluster.answer("node1", ("cibadmin", "--delete", "--xpath", "//*[@id='ban']"), "")
    plan = read_plan(run_program(cluster.file.read_text(), tmp_path, *SIMULATE))
    assert [(resource.partition(":")[0], task) for resource, task in plan.operations] == [("second", "start")]


@pytest.mark.slow
@pytest.mark.parametrize("is_console_stopped", [pytest.param(False, marks=pytest.mark.thorough), True])
@pytest.mark.parametrize("change", range(1, CHANGES + 1))
@pytest.mark.thorough_variants
async def test_an_interruption_after_any_change_gives_the_same_result(
    tmp_path: Path, monkeypatch: pytest.MonkeyPatch, change: int, is_console_stopped: bool
) -> None:
    monkeypatch.setattr(jobs, "RETRY_SECONDS", 60 if is_console_stopped else 0)
    cluster = cluster_in(tmp_path)
    cluster.lost_answer = change
    if is_console_stopped:
        assert (await cluster.do(AddMachine(CONFIG), until_lost_answer=True)).phase is Phase.RUNNING
    task = await cluster.do(AddMachine(CONFIG))
    assert task.phase is Phase.SUCCEEDED, task
    assert_is_added(cluster)


@pytest.mark.thorough
async def test_a_machine_that_was_shut_down_during_an_interruption_stays_off(tmp_path: Path) -> None:
    cluster = cluster_in(tmp_path)
    cluster.lost_answer = 1
    await cluster.do(AddMachine(CONFIG), until_lost_answer=True)
    cluster.host = ""
    await cluster.answer("node1", ("crm_resource", "--refresh"), "")
    assert (await cluster.do(AddMachine(CONFIG))).phase is Phase.SUCCEEDED
    assert (meta(cluster)["target-role"], cluster.planned) == ("Stopped", set())


@pytest.mark.thorough
async def test_the_records_of_a_node_without_pacemaker_do_not_restart_the_machine(tmp_path: Path) -> None:
    cluster = cluster_in(tmp_path, states=WITHOUT_PACEMAKER)
    leave_old_migration(cluster)
    assert (await cluster.do(AddMachine(CONFIG))).phase is Phase.SUCCEEDED
    assert_is_added(cluster)


@pytest.mark.slow
async def test_a_removal_leaves_no_records_on_a_node_without_pacemaker(tmp_path: Path) -> None:
    cluster = cluster_in(tmp_path, BY_HAND, states=WITHOUT_PACEMAKER)
    assert (await cluster.do(RemoveMachine("web"))).phase is Phase.SUCCEEDED
    assert not cluster.find(".//lrm_resource[@id='web']")


@pytest.mark.slow
async def test_a_machine_on_a_node_without_pacemaker_is_not_started_a_second_time(tmp_path: Path) -> None:
    cluster = cluster_in(tmp_path, states=WITHOUT_PACEMAKER)
    cluster.host = "node3"
    assert (await cluster.do(AddMachine(CONFIG))).message == say("host-without-pacemaker", machine="web", node="node3")
    assert cluster.changes == 0


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize("why", ["would-stop-machines", "stops-not-checked"])
async def test_a_machine_stays_unmanaged_without_proof_that_it_continues(tmp_path: Path, why: str) -> None:
    bans = (f'<rsc_location id="ban-{node}" rsc-pattern="^web" node="{node}" score="-INFINITY"/>' for node in NODES)
    cluster = cluster_in(tmp_path, ban="".join(bans))
    cluster.has_scheduler = why != "stops-not-checked"
    task = await cluster.do(AddMachine(CONFIG))
    assert (task.phase, task.message.code) == (Phase.FAILED, "added-unmanaged")
    assert why in dict(task.message.params)["why"]
    assert (meta(cluster)["is-managed"], cluster.planned) == ("false", set())
    assert not cluster.find(".//date_expression")


def unmanaged(folder: Path, states: dict[str, str] | None = None) -> FileCluster:
    resource = BY_HAND.replace("</primitive>", f"{meta_of('web', is_managed='false')}</primitive>")
    return cluster_in(folder, resource, states=states)


@pytest.mark.slow
async def test_a_machine_is_not_managed_while_old_records_would_restart_it(tmp_path: Path) -> None:
    cluster = unmanaged(tmp_path, WITHOUT_PACEMAKER)
    leave_old_migration(cluster)
    task = await cluster.do(ManageRole("web", on=True))
    assert (task.phase, cluster.changes) == (Phase.FAILED, 0), cluster.planned


@pytest.mark.slow
async def test_a_machine_that_pacemaker_has_not_found_is_not_managed(tmp_path: Path) -> None:
    cluster = unmanaged(tmp_path)
    cluster.host = ""
    await cluster.answer("node1", ("crm_resource", "--refresh"), "")
    cluster.host = "node2"
    task = await cluster.do(ManageRole("web", on=True))
    assert (task.phase, cluster.planned) == (Phase.FAILED, set())


@pytest.mark.thorough
async def test_a_resource_that_was_made_by_hand_has_a_warning_until_it_is_repaired(tmp_path: Path) -> None:
    cluster = cluster_in(tmp_path, BY_HAND)
    seen = await cluster.observe()
    (before,) = seen.state.all(VirtualMachine)
    finding, _without_live_migration = need_no_repair(seen.state, seen.at)
    assert finding.message == say("found-untied-machines", roles="web", count=1)
    assert before.warnings == (say("not-tied-to-volumes", volumes="first, media, second"),)
    assert before.repairs == ("volume-ties", "live-migration")
    assert (await cluster.do(RepairMachine("web"))).message == say("repaired", what="volume-ties,live-migration")
    (after,) = (await cluster.observe()).state.all(VirtualMachine)
    assert (ties(cluster), cluster.planned, after.warnings, after.repairs) == (TIES, set(), (), ())


@pytest.mark.slow
async def test_a_repair_is_refused_if_the_cluster_has_not_mounted_a_volume_on_the_node(tmp_path: Path) -> None:
    cluster = cluster_in(tmp_path, BY_HAND, NOT_ON_NODE1)
    task = await cluster.do(RepairMachine("web"))
    assert (task.phase, task.message.code, cluster.changes) == (Phase.FAILED, "not-tied", 0)
