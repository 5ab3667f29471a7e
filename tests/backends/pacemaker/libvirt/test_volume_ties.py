"""Which constraints tie a machine to its volumes, and which of its files count."""

from datetime import UTC, datetime
from pathlib import Path
from xml.etree.ElementTree import SubElement, tostring

import pytest

from clustermgr.backends.pacemaker.forecasting.forecasting import plan_commands
from clustermgr.backends.pacemaker.forecasting.probed_history import replace_history
from clustermgr.backends.pacemaker.libvirt.offer_parsing import Image
from clustermgr.backends.pacemaker.libvirt.offers import Offers
from clustermgr.backends.pacemaker.libvirt.volume_constraints import MachineFiles, Ties, machine_files
from clustermgr.backends.pacemaker.libvirt.xml.domain_xml import read_domain
from clustermgr.backends.pacemaker.parsing.cib import read_cib
from clustermgr.backends.pacemaker.parsing.document import parse_xml
from clusters.domain.commands import PauseNode
from tests.backends.pacemaker.machines.file_cluster import CONFIG, domain, volume
from tests.backends.pacemaker.pacemaker_programs import SchedulerNode, build_cib, dummy, needs_pacemaker, read_view

RESOURCES = volume("first") + volume("first2") + dummy("web") + f'<clone id="daemons">{dummy("daemon")}</clone>'
ON_FIRST = MachineFiles(frozenset({CONFIG}))


def near(follower: str = "web", leader: str = "first-clone", score: str = "INFINITY") -> str:
    return f'<rsc_colocation id="{follower}-with" rsc="{follower}" with-rsc="{leader}" score="{score}"/>'


def order(first: str = "first-clone", then: str = "web", more: str = "") -> str:
    return f'<rsc_order id="{then}-after" first="{first}" then="{then}" {more}/>'


def order_of_sets(*sets: str) -> str:
    references = ("".join(f'<resource_ref id="{name}"/>' for name in names.split()) for names in sets)
    inner = "".join(f'<resource_set id="s{n}" sequential="false">{r}</resource_set>' for n, r in enumerate(references))
    return f'<rsc_order id="sets">{inner}</rsc_order>'


def near_in_sets(*sets: str) -> str:
    return order_of_sets(*sets).replace("rsc_order", "rsc_colocation").replace('"sets"', '"sets" score="INFINITY"')


def ties_in(constraints: str) -> Ties:
    return Ties(read_cib(build_cib(RESOURCES, constraints)))


@pytest.mark.parametrize(("constraints", "is_tied"), [
    ("", False),
    (near(), False),
    (order(), False),
    (near() + order(), True),
    (near() + order(more='kind="Optional"'), False),
    (near(score="100") + order(), False),
    (near("first-clone", "web") + order(), False),
    (near() + order("web", "first-clone"), False),
    (near() + order(more='symmetrical="false"'), False),
    (near() + order(more='kind="Serialize"'), False),
    (near() + order(more='first-action="stop"'), False),
    (near() + order_of_sets("first-clone daemons", "web"), True),
    (near() + order_of_sets("daemons", "first-clone web"), False),
    (near() + order_of_sets("first-clone", "daemons web"), True),
    (near() + order_of_sets("first-clone", "daemons", "web"), False),
    (near() + order_of_sets("daemons", "first-clone", "web").replace('id="s0"', 'id="s0" action="promote"'), True),
    (near_in_sets("daemons web", "first-clone") + order(), True),
    (near_in_sets("first-clone", "daemons web") + order(), False),
    (near_in_sets("first-clone web") + order(), False),
    (near(leader="daemons") + near("daemons") + order("daemons") + order(then="daemons"), True),
    (near() + order("daemons") + order(then="daemons"), False),
])  # fmt: skip
def test_constraints_of_an_administrator_count_if_they_have_the_same_effect(constraints: str, is_tied: bool) -> None:
    assert [tie.volume for tie in ties_in(constraints).missing("web", "web", ON_FIRST)] == (
        [] if is_tied else ["first"]
    )


def test_a_medium_needs_only_the_order_so_that_the_machine_runs_without_its_volume() -> None:
    files = MachineFiles(frozenset(), frozenset({"/srv/first/tools.iso"}))
    (tie,) = ties_in("").missing("web", "web", files)
    (constraint,) = tie.constraints()
    assert constraint.get("kind") == "Serialize"
    assert ties_in(tostring(constraint, encoding="unicode")).missing("web", "web", files) == []
    assert ties_in(order()).missing("web", "web", files) == []


def test_only_the_consoles_ties_to_unused_volumes_are_removed() -> None:
    own = "".join(
        f'<rsc_order id="console-after-{clone}--web" first="{clone}" then="web"/>'
        for clone in ("first-clone", "first2-clone")
    )
    (program,) = ties_in(own + near(leader="first2-clone")).removals("web", ON_FIRST)
    assert program[-1] == "//constraints/*[@id='console-after-first2-clone--web']"


def test_base_images_and_disks_of_the_present_run_are_needed() -> None:
    offers = Offers({}, lambda: datetime.now(UTC))
    offers.images = {"/a": Image("qcow2", 1, backing="/base"), "/base": Image("qcow2", 1, backing="/a")}
    files = machine_files(CONFIG, (read_domain(domain("/a")), read_domain(domain("/a", "/b", dvd="/iso"))), offers)
    assert (files.needed, files.opened - files.needed) == ({CONFIG, "/a", "/base", "/b"}, {"/iso"})


@needs_pacemaker
@pytest.mark.slow
async def test_a_drain_has_a_plan_while_a_tied_machine_on_another_node_is_blocked(tmp_path: Path) -> None:
    blocks = '<operations><op id="migration" name="migrate_to" interval="0" on-fail="block"/></operations>'
    constraints = "".join(near(name) + order(then=name) for name in ("web", "db"))
    top = parse_xml(build_cib(volume("first") + dummy("web") + dummy("db", blocks), constraints), "cib")
    for resource, nodes in {"first": ("1", "2", "3"), "web": ("2",), "db": ("1",)}.items():
        replace_history(top, resource, nodes)
    (history,) = top.findall("status/node_state[@id='1']//lrm_resource[@id='db']")
    failure = {
        "id": "db_last_failure_0", "operation": "migrate_to", "operation_key": "db_migrate_to_0", "call-id": "9",
        "rc-code": "1", "op-status": "0", "interval": "0", "transition-key": "2:1:0:x",
        "transition-magic": "0:1;2:1:0:x", "migrate_source": "node1", "migrate_target": "node3",
    }  # fmt: skip
    SubElement(history, "lrm_rsc_op", failure)
    cib = tostring(top, encoding="unicode")
    view = read_view(cib, tmp_path)
    _, plan = await plan_commands(cib, [PauseNode("2")], SchedulerNode("node1"), view, datetime.now(UTC))
    assert plan.stops == (("web", "node2"),)
