"""Whether a resource should run: the console and Pacemaker agree."""

from datetime import UTC, datetime
from pathlib import Path

import pytest

from clustermgr.backends.pacemaker.acting import start_stop
from clustermgr.backends.pacemaker.forecasting import drafts, scheduler
from clustermgr.backends.pacemaker.state.roles import is_wanted
from clusters.domain.commands import StopRole
from tests.backends.pacemaker.pacemaker_programs import (
    build_cib,
    dummy,
    meta,
    needs_pacemaker,
    pairs,
    read_view,
    run_program,
)

pytestmark = needs_pacemaker
NOW = datetime(2026, 11, 22, 12, tzinfo=UTC)
EXPIRED = '<rule id="r" score="0"><date_expression id="d" operation="lt" end="2020-01-01 00:00:00Z"/></rule>'
GROUP = f'<group id="g">{{}}{dummy("a", meta("a", target_role="Started"))}{dummy("b")}</group>'
ALONE = f"{dummy('a', '{}')}{dummy('b', meta('b', target_role='Started'))}"


def under_a_rule(**values: str) -> str:
    return f'<meta_attributes id="m">{EXPIRED}{pairs("m", values)}</meta_attributes>'


def running_after(cib: str, folder: Path) -> dict[str, bool]:
    """Return which resources run after Pacemaker has applied the configuration."""
    (folder / "cib.xml").write_text(cib)
    plan = scheduler.read_plan(
        run_program(cib, folder, "crm_simulate", "--simulate", "--live-check", "--output-as=xml")
    )
    return {member.id: bool(member.nodes) for unit in plan.units for member in unit.members}


def test_the_target_role_of_a_resource_overrides_that_of_its_group(tmp_path: Path) -> None:
    cib = build_cib(GROUP.format(meta("g", target_role="Stopped")), running=[("a", "node1")])
    view = read_view(cib, tmp_path)
    (unit,) = view.monitor.units
    wanted = {member.id: is_wanted(unit, view.cib, member) for member in unit.members}
    assert wanted == running_after(cib, tmp_path) == {"a": True, "b": False}


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize(
    ("resources", "role", "stops"),
    [
        (GROUP.format(""), "g", {"a": False, "b": False}),
        (ALONE.format(""), "a", {"a": False, "b": True}),
        (ALONE.format(under_a_rule(priority="5")), "a", {"a": False, "b": True}),
        (ALONE.format(under_a_rule(**{"target-role": "Started"})), "a", {"a": True, "b": True}),
        (ALONE.format('<meta_attributes id-ref="b-meta"/>'), "a", {"a": False, "b": True}),
    ],
)
def test_the_forecast_of_a_stop_agrees_with_the_result(
    resources: str, role: str, stops: dict[str, bool], tmp_path: Path
) -> None:
    cib = build_cib(resources, running=[("a", "node1"), ("b", "node1")])
    view = read_view(cib, tmp_path)
    forecast = running_after(drafts.draft_commands(cib, [StopRole(role)], view, NOW).text, tmp_path)
    for argv in start_stop.stop(role, view):
        run_program(cib, tmp_path, *argv)
        cib = (tmp_path / "cib.xml").read_text()
    assert running_after(cib, tmp_path) == forecast == stops
