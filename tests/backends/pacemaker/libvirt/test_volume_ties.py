"""Which constraints tie a machine to its volumes, and which of its files count."""

from datetime import UTC, datetime
from xml.etree.ElementTree import tostring

import pytest

from clustermgr.backends.pacemaker.libvirt.offer_parsing import Image
from clustermgr.backends.pacemaker.libvirt.offers import Offers
from clustermgr.backends.pacemaker.libvirt.volume_constraints import MachineFiles, Ties, machine_files
from clustermgr.backends.pacemaker.libvirt.xml.domain_xml import read_domain
from clustermgr.backends.pacemaker.parsing.cib import read_cib
from tests.backends.pacemaker.machines.file_cluster import CONFIG, domain, volume
from tests.backends.pacemaker.pacemaker_programs import build_cib, dummy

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
