"""A clean-up first deletes the records of earlier migrations. With them, Pacemaker would restart the machine."""

from dataclasses import replace

import pytest

from clustermgr.backends.pacemaker.acting import maintenance, start_stop
from clusters.domain.commands import CleanUp, FenceNode
from tests.backends.pacemaker.pacemaker_programs import build_cib, meta, needs_pacemaker, read_view

pytestmark = needs_pacemaker

AGENT = 'class="ocf" provider="heartbeat" type="VirtualDomain"'
BLOCKS = '<operations><op id="web-leaves" name="migrate_to" interval="0" on-fail="block"/></operations>'
CLEAN_UP = ("crm_resource", "--cleanup", "--resource=web")


def record(name, task, call, code=0, way=""):
    nodes = f'migrate_source="node{way[0]}" migrate_target="node{way[1]}"' if way else ""
    return (
        f'<lrm_rsc_op id="web_{name}" operation="{task}" operation_key="web_{task}_0" call-id="{call}" op-status="0" '
        f'rc-code="{code}" interval="0" last-rc-change="{1000 + call}" transition-key="2:1:0:x" {nodes} '
        f'transition-magic="0:{code};2:1:0:x" crm_feature_set="3.16.1"/>'
    )


@pytest.fixture
def view(tmp_path):
    """The machine has come from node2 to node3, and could not return."""
    histories = {
        2: record("migrate_to_0", "migrate_to", 1, way="23") + record("last_0", "stop", 3),
        3: record("last_0", "migrate_from", 2, way="23") + record("last_failure_0", "migrate_to", 4, 1, way="32"),
    }
    cib = build_cib(f'<primitive id="web" {AGENT}>{meta("web", allow_migrate="true")}{BLOCKS}</primitive>')
    for node, history in histories.items():
        before, tag, rest = cib.partition(f'<lrm id="{node}"><lrm_resources><lrm_resource id="web" {AGENT}>')
        cib = f"{before}{tag}{history}{rest[rest.index('</lrm_resource>') :]}"
    return read_view(cib, tmp_path)


def test_the_target_of_the_failed_migration_forgets_its_own_earlier_one(view):
    assert view.monitor.by_id["web"].members[0].nodes == ("2", "3")
    expected = [
        ("crm_resource", "--refresh", "--resource=web", "--node=node1"),
        ("crm_resource", "--refresh", "--resource=web", "--node=node2"),
        CLEAN_UP,
    ]
    assert [*maintenance.clean_up(CleanUp("web"), view)] == [*start_stop.start("web", view)][:-1] == expected


def test_a_node_that_has_only_corosync_is_not_asked(view):
    """Pacemaker reports it as online and pending, and would wait for its answer in vain."""
    nodes = tuple(replace(node, pending=node.name == "node2") for node in view.monitor.nodes)
    view = replace(view, node="node2", monitor=replace(view.monitor, nodes=nodes))
    refresh, forget, clean_up = maintenance.clean_up(CleanUp("web"), view)
    assert refresh[-1] == "--node=node1"
    assert (forget[0], forget[-1], clean_up) == ("cibadmin", "//node_state[@id='2']//lrm_resource[@id='web']", CLEAN_UP)
    assert maintenance.other_node(FenceNode("1"), view) == "3"
