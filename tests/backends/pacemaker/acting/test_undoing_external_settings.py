"""Settings that an administrator made in another place than the console would are undone as well. Pacemaker's own
programs run on a copy of the configuration."""

from pathlib import Path

import pytest

from clustermgr.backends.pacemaker.acting import commands
from clustermgr.backends.pacemaker.parsing.node_views import View
from clusters.domain.commands import Command, Failback, MaintainNode, ManageRole, ResumeNode
from clusters.domain.operations import Phase
from tests.backends.pacemaker.pacemaker_programs import (
    build_cib,
    dummy,
    effective_value,
    meta,
    needs_pacemaker,
    pairs,
    read_view,
    run_program,
)

pytestmark = needs_pacemaker

BY_DEFAULT = f"<rsc_defaults>{meta('rsc', is_managed='false')}</rsc_defaults>"
TEMPLATE = f'<template id="t" class="ocf" provider="pacemaker" type="Dummy">{meta("t", is_managed="false")}</template>'


def view_after(command: Command, cib: str, folder: Path) -> View:
    """Return the view after the programs of a command have run."""
    before = read_view(cib, folder)
    assert not commands.HANDLERS[type(command)].refusal(command.subject.id, before)
    for argv in commands.HANDLERS[type(command)].programs(command, before):
        run_program(cib, folder, *argv)
        cib = (folder / "cib.xml").read_text()
    return read_view(cib, folder)


def is_reached(command: Command, view: View) -> bool:
    return commands.HANDLERS[type(command)].task(command, view).phase is Phase.SUCCEEDED


@pytest.mark.slow_variants
@pytest.mark.parametrize(("role", "cib"), [
    ("a", build_cib(dummy("a", meta("a", is_managed="false")))),
    ("a", build_cib(dummy("a", meta("a", is_managed="No")))),
    ("a", build_cib(dummy("a"), defaults=BY_DEFAULT)),
    ("a", build_cib(f'{TEMPLATE}<primitive id="a" template="t"/>')),
    ("a", build_cib(dummy("a", meta("a", maintenance="true")))),
    ("g", build_cib(f'<group id="g">{dummy("a", meta("a", is_managed="false"))}{dummy("b")}</group>')),
])  # fmt: skip
def test_a_role_is_managed_again_wherever_that_was_disabled(role: str, cib: str, tmp_path: Path) -> None:
    view = view_after(ManageRole(role, True), cib, tmp_path)
    assert is_reached(ManageRole(role, True), view)
    assert all(member.managed for unit in view.monitor.units for member in unit.members)


def test_a_role_is_unmanaged_although_its_resources_say_otherwise(tmp_path: Path) -> None:
    clone = build_cib(f'<clone id="c">{dummy("a", meta("a", is_managed="true"))}</clone>', running=[("a", "node1")])
    assert is_reached(ManageRole("c", False), view_after(ManageRole("c", False), clone, tmp_path))


@pytest.mark.slow
@pytest.mark.parametrize(("command", "attribute"), [
    (ResumeNode("1", Failback.NONE), "standby"), (MaintainNode("1", False), "maintenance"),
])  # fmt: skip
def test_a_standby_until_the_next_restart_is_ended(command: Command, attribute: str, tmp_path: Path) -> None:
    transient = {"node1": f'<nvpair id="passing" name="{attribute}" value="true"/>'}
    cib = build_cib(dummy("a"), transient=transient)
    assert not is_reached(command, read_view(cib, tmp_path))
    assert is_reached(command, view_after(command, cib, tmp_path))


def test_a_standby_caused_by_a_failure_ends_with_a_clean_up(tmp_path: Path) -> None:
    cib = build_cib(dummy("a", '<operations><op id="m" name="monitor" interval="10s" on-fail="standby"/></operations>'),
                  running=[("a", "node1")])  # fmt: skip
    failed = (
        '<lrm_rsc_op id="a_last_failure_0" operation="monitor" operation_key="a_monitor_10000" interval="10000" '
        'rc-code="1" op-status="4" call-id="3" transition-key="3:1:0:x" transition-magic="4:1;3:1:0:x" '
        'crm_feature_set="3.16.1" last-rc-change="1700000000"/>'
    )
    view = read_view(cib.replace(
        "</lrm_resource>", f"{failed}</lrm_resource>", 1), tmp_path)  # fmt: skip
    assert commands.HANDLERS[ResumeNode].refusal("1", view).code == "node-standby-after-failure"


@pytest.mark.slow_variants
@pytest.mark.parametrize("scores", [("", ""), ('score="5"', 'score="5"'), ('score="1"', 'score="9"')])
def test_of_two_attribute_sets_the_effective_one_is_changed(scores: tuple[str, str], tmp_path: Path) -> None:
    sets = "".join(
        f'<meta_attributes id="s{place}" {score}>{pairs(f"s{place}", {"priority": place})}</meta_attributes>'
        for place, score in enumerate(scores, 1)
    )
    cib = build_cib(dummy("a", sets))
    assert read_view(cib, tmp_path).cib.meta("a", "priority") == effective_value(cib, tmp_path, "a", "priority") == "2"
