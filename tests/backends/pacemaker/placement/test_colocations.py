"""Colocation constraints, compared with how Pacemaker itself reads them."""

from collections.abc import Iterator
from pathlib import Path

import pytest

from clustermgr.backends.pacemaker.parsing.cib import read_cib
from clustermgr.backends.pacemaker.parsing.constraints import constraints_of
from clustermgr.backends.pacemaker.parsing.document import parse_number, parse_xml
from clusters.domain.items import Role
from clusters.domain.messages import Message
from tests.backends.pacemaker.pacemaker_programs import (
    build_cib,
    cluster_state,
    dummy,
    meta,
    needs_pacemaker,
    run_program,
)

pytestmark = needs_pacemaker

NAMES = "abcdef"
SEPARATE = 'score="-INFINITY"'
UNORDERED = 'sequential="false"'
REFERENCE = '<obj_ref id="{}"/>'
Colocation = tuple[str, str, int, str, str]


def resource_set(names: str, facts: str = "") -> str:
    refs = "".join(f'<resource_ref id="{name}"/>' for name in names)
    return f'<resource_set id="of-{names}" {facts}>{refs}</resource_set>'


def colocation(inside: str = "", facts: str = 'score="INFINITY"') -> str:
    return f'<rsc_colocation id="tie" {facts}>{inside}</rsc_colocation>'


PROMOTABLE = "".join(
    f'<clone id="{name}">{meta(name, promotable="true")}<primitive id="in-{name}" class="ocf" provider="pacemaker" '
    'type="Stateful"/></clone>'
    for name in "xy"
)


def cib_with(constraint: str, stopped: str = "", running: str = "") -> str:
    resources = (dummy(name, meta(name, target_role="Stopped") if name == stopped else "") for name in NAMES)
    return build_cib("".join(resources) + PROMOTABLE, constraint, running=[(name, "node1") for name in running.split()])


def read_colocations(cib: str) -> set[Colocation]:
    found = constraints_of([*NAMES, "x", "y"], read_cib(cib).constraints.colocations)
    return {
        (constraint.follower, constraint.leader, constraint.score, constraint.follower_role, constraint.leader_role)
        for constraint in found
    }


def pacemaker_colocations(cib: str, folder: Path) -> Iterator[Colocation]:
    for name in (*NAMES, "x", "y"):
        argv = ("crm_resource", f"--resource={name}", "--constraints", "--output-as=xml")
        for constraint in parse_xml(run_program(cib, folder, *argv), "pacemaker-result").iter("rsc_colocation"):
            pair, roles = (
                (constraint.get("rsc", ""), constraint.get("with-rsc", "")),
                (constraint.get("rsc-role"), constraint.get("with-rsc-role")),
            )
            yield *pair, parse_number(constraint.get("score")) or 0, roles[0] or "", roles[1] or ""


@pytest.mark.thorough_variants
@pytest.mark.parametrize("constraint", [
    colocation(facts='rsc="a" with-rsc="b" score="INFINITY"'),
    colocation(facts='rsc="a" with-rsc="b"'),
    colocation(resource_set("abc")),
    colocation(resource_set("abc", 'ordering="listed"')),
    colocation(resource_set("abc", UNORDERED)),
    colocation(resource_set("abc"), SEPARATE),
    colocation(resource_set("abc", UNORDERED), SEPARATE),
    colocation(resource_set("ab") + resource_set("cd")),
    colocation(resource_set("ab") + resource_set("cd"), SEPARATE),
    colocation(resource_set("ab", UNORDERED) + resource_set("cd", UNORDERED)),
    colocation(resource_set("ab", UNORDERED) + resource_set("cd") + resource_set("ef", UNORDERED)),
    colocation(resource_set("ab") + resource_set("cd", UNORDERED) + resource_set("ef")),
    colocation(resource_set("ab", 'score="10"') + resource_set("cd", 'score="20"'), 'score="30"'),
    colocation(resource_set("ab", 'score="10"') + resource_set("cd", 'score="20"'), ""),
    colocation(facts='rsc="a" with-rsc="x" with-rsc-role="Promoted" score="INFINITY"'),
    colocation(facts='rsc="a" with-rsc="x" with-rsc-role="Unpromoted" score="-20"'),
    colocation(facts='rsc="a" with-rsc="x" with-rsc-role="Started" score="20"'),
    colocation(facts='rsc="x" rsc-role="Promoted" with-rsc="a" score="INFINITY"'),
    colocation(resource_set("xy", 'role="Promoted"') + resource_set("ab")),
    colocation(resource_set("ab") + resource_set("x", 'role="Promoted"')),
])  # fmt: skip
def test_each_form_of_colocation_is_read_as_pacemaker_reads_it(constraint: str, tmp_path: Path) -> None:
    cib = cib_with(constraint)
    assert read_colocations(cib) == set(pacemaker_colocations(cib, tmp_path))


TAGS = "".join(
    f'<tag id="{tag}">{"".join(map(REFERENCE.format, names))}</tag>' for tag, names in (("tag", "ab"), ("other", "ef"))
)


@pytest.mark.slow_variants
@pytest.mark.parametrize(("constraint", "pairs"), [
    (colocation(facts='rsc="tag" with-rsc="c" score="INFINITY"'), "ac bc"),
    (colocation(facts='rsc="c" with-rsc="tag" score="INFINITY"'), "ca cb"),
    (colocation(facts='rsc="tag" with-rsc="other" score="INFINITY"'), ""),
    (colocation('<resource_set id="s"><resource_ref id="c"/><resource_ref id="tag"/></resource_set>'), "ac ba"),
])  # fmt: skip
def test_a_constraint_on_a_tag_applies_to_its_resources(constraint: str, pairs: str, tmp_path: Path) -> None:
    """Compare with the scheduler, because crm_resource 2.1.5 reports constraints on tags incorrectly. The scheduler
    ignores a constraint on two tags."""

    def tagged(stopped: str = "") -> str:
        return cib_with(constraint, stopped).replace("</constraints>", f"</constraints><tags>{TAGS}</tags>")

    assert {follower + leader for follower, leader, *_ in read_colocations(tagged())} == set(pairs.split())
    for follower, leader in pairs.split():
        assert f"{follower}\t(ocf:pacemaker:Dummy):\t Stopped" in planned_state(tagged(leader), tmp_path)


def test_resources_of_a_tag_do_not_depend_on_each_other() -> None:
    tag = f'<tags><tag id="tag">{"".join(map(REFERENCE.format, "ab"))}</tag></tags>'
    order, ticket = '<rsc_order id="o" first="tag" then="c"/>', '<rsc_ticket id="t" rsc="tag" ticket="paris"/>'
    constraints = read_cib(cib_with(order + ticket).replace("</constraints>", f"</constraints>{tag}")).constraints
    assert [order.resources for order in constraints.orders["c"]] == [("a", "c"), ("b", "c")]
    assert constraints.tickets["a"][0].resources == ("a", "b")


def planned_state(cib: str, folder: Path) -> str:
    """Return the state of the resources after the changes that the scheduler plans."""
    file = folder / "planned.xml"
    file.write_text(cib)
    argv = ("crm_simulate", f"--xml-file={file}", "--simulate", "--output-as=text")
    return run_program(cib, folder, *argv).rpartition("Revised Cluster Status")[2]


def reasons_with_roles(messages: tuple[Message, ...]) -> list[str]:
    found = ((message.code, dict(message.params)) for message in messages)
    return [f"{code} {facts.get('roles') or facts.get('role')}" for code, facts in found if "role" in "".join(facts)]


def placement_reasons(role: str, cib: str, folder: Path) -> list[str]:
    found = cluster_state(cib, folder).find(Role, role)
    assert found
    return [reason for reason in reasons_with_roles(found.placement_reasons) if not reason.startswith("why-node")]


def test_in_a_resource_set_each_resource_follows_the_previous_one(tmp_path: Path) -> None:
    cib = cib_with(colocation(resource_set("abc")))
    assert [placement_reasons(name, cib, tmp_path) for name in "abc"] == [
        ["why-followed b"],
        ["why-partner-stopped a", "why-together-must a", "why-followed c"],
        ["why-partner-stopped b", "why-together-must b"],
    ]


def test_the_first_of_two_resource_sets_follows_the_second(tmp_path: Path) -> None:
    cib = cib_with(colocation(resource_set("ab", UNORDERED) + resource_set("cd", UNORDERED)))
    assert placement_reasons("a", cib, tmp_path)[-1] == "why-together-must c, d"
    assert placement_reasons("c", cib, tmp_path) == ["why-followed a, b"]


def test_a_colocation_with_a_promoted_instance_names_the_promotion(tmp_path: Path) -> None:
    cib = cib_with(colocation(facts='rsc="a" with-rsc="x" with-rsc-role="Master" score="INFINITY"'), running="in-x")
    assert placement_reasons("a", cib, tmp_path) == ["why-partner-not-in-role x", "why-together-in-role-must x"]
    assert placement_reasons("x", cib, tmp_path) == ["why-followed a"]


def test_a_colocation_of_a_promoted_instance_does_not_place_the_clone(tmp_path: Path) -> None:
    cib = cib_with(colocation(facts='rsc="x" rsc-role="Promoted" with-rsc="a" score="-INFINITY"'))
    assert placement_reasons("x", cib, tmp_path) == ["why-role-follows a"]
    assert placement_reasons("a", cib, tmp_path) == ["why-apart x"]


@pytest.mark.slow_variants
@pytest.mark.parametrize(
    "constraint", [colocation(resource_set("abc")), colocation(resource_set("ab", UNORDERED) + resource_set("cd"))]
)
def test_a_dependent_resource_stops_with_the_resource_that_it_follows(constraint: str, tmp_path: Path) -> None:
    pairs = read_colocations(cib_with(constraint))
    assert pairs
    for follower, leader, *_ in pairs:
        assert f"{follower}\t(ocf:pacemaker:Dummy):\t Stopped" in planned_state(
            cib_with(constraint, stopped=leader), tmp_path
        )
