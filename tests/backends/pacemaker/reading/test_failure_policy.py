"""What happens after failures: what the console shows, compared with Pacemaker's own programs."""

from pathlib import Path

import pytest

from clustermgr.backends.pacemaker.parsing.cib import read_cib
from clustermgr.backends.pacemaker.state.failure_policy import limits
from clusters.domain.items import Resource, Role
from clusters.domain.messages import Message
from tests.backends.pacemaker.pacemaker_programs import (
    build_cib,
    cluster_state,
    dummy,
    effective_value,
    meta,
    needs_pacemaker,
    pairs,
    run_program,
)
from tests.backends.pacemaker.recordings import state

pytestmark = needs_pacemaker

DEFAULTS = f"<rsc_defaults>{meta('rsc', failure_timeout=50, migration_threshold=5)}</rsc_defaults>"
RULED = (
    '<rsc_defaults><meta_attributes id="ruled"><rule id="r"><rsc_expression id="e" class="ocf"/></rule>'
    '<nvpair id="rt" name="migration-threshold" value="2"/></meta_attributes></rsc_defaults>'
)
TEMPLATE = (
    '<template id="mould" class="ocf" provider="pacemaker" type="Dummy">'
    f"{meta('mould', migration_threshold=7, failure_timeout=70)}</template>"
)


def codes(messages: tuple[Message, ...]) -> list[str]:
    """Return the code of each message, with its number if it has one."""
    facts = ((message.code, dict(message.params)) for message in messages)
    return [f"{code} {params.get('count') or params.get('seconds') or ''}".strip() for code, params in facts]


def shown_codes(role: str, cib: str, folder: Path) -> list[str]:
    found = cluster_state(cib, folder).find(Role, role)
    assert found
    return codes(found.failing)


@pytest.mark.slow_variants
@pytest.mark.parametrize(("inside", "options", "expected"), [
    ("", {}, ["fails-restarts-on-node", "fails-moves-at-start", "failures-never-expire"]),
    ("", {"start-failure-is-fatal": "false"},
        ["fails-restarts-on-node", "fails-start-counts", "failures-never-expire"]),
    (meta("a", migration_threshold=3), {}, ["fails-moves 3", "fails-moves-at-start", "failures-never-expire"]),
    (meta("a", migration_threshold=1), {}, ["fails-moves 1", "failures-never-expire"]),
    (meta("a", migration_threshold=0), {}, ["fails-never-moves", "failures-never-expire"]),
    (meta("a", migration_threshold="INFINITY", failure_timeout="2min"), {},
     ["fails-restarts-on-node", "fails-moves-at-start", "failures-expire 120"]),
    (meta("a", migration_threshold="few"), {}, ["fails-unknown", "failures-never-expire"]),
])  # fmt: skip
def test_the_consequences_of_failures_are_shown(
    inside: str, options: dict[str, str], expected: list[str], tmp_path: Path
) -> None:
    assert shown_codes("a", build_cib(dummy("a", inside), options=options), tmp_path) == expected


@pytest.mark.slow
def test_effective_settings_are_those_of_pacemaker(tmp_path: Path) -> None:
    group = f'<group id="g">{meta("g", migration_threshold=3)}<primitive id="b" template="mould"/>{dummy("c")}</group>'
    own = f'<primitive id="a" template="mould">{meta("a", migration_threshold=8)}</primitive>'
    scored = "".join(
        f'<meta_attributes id="d{score}" score="{score}">{pairs(f"d{score}", {"migration-threshold": score})}'
        "</meta_attributes>" for score in (1, 2)
    )  # fmt: skip
    referring = dummy("e", '<meta_attributes id-ref="a-meta"/>')
    cib = build_cib(TEMPLATE + own + group + dummy("d", scored) + referring + dummy("f"), defaults=DEFAULTS)
    parsed, names = (
        read_cib(cib),
        [(resource, name) for resource in "abcdef" for name in ("migration-threshold", "failure-timeout")],
    )
    assert [parsed.meta(*pair) for pair in names] == [effective_value(cib, tmp_path, *pair) for pair in names]
    assert [limits(resource, parsed).threshold for resource in "abcdef"] == [8, 7, 3, 2, 8, 5]


def test_a_setting_that_depends_on_a_rule_is_unknown(tmp_path: Path) -> None:
    shown = shown_codes("a", build_cib(dummy("a"), defaults=RULED), tmp_path)
    assert shown == ["fails-unknown", "failures-never-expire"]
    with_own_value = shown_codes("a", build_cib(dummy("a", meta("a", migration_threshold=4)), defaults=RULED), tmp_path)
    assert with_own_value[0] == "fails-moves 4"


@pytest.mark.slow
def test_a_group_shows_the_policy_that_its_resources_share(tmp_path: Path) -> None:
    inner = dummy("one") + dummy("two")
    same = build_cib(f'<group id="g">{meta("g", migration_threshold=2)}{inner}</group>')
    assert shown_codes("g", same, tmp_path)[0] == "fails-moves 2"
    differing = build_cib(f'<group id="g">{dummy("one", meta("one", migration_threshold=2))}{dummy("two")}</group>')
    assert shown_codes("g", differing, tmp_path) == ["fails-by-resource"]
    inside = cluster_state(differing, tmp_path).find(Resource, "two")
    assert inside
    assert codes(inside.failing)[0] == "fails-restarts-on-node"


@pytest.mark.slow_variants
@pytest.mark.parametrize("on_fail", ["ignore", "block", "stop", "standby", "fence", "restart"])
def test_the_consequence_of_a_failed_monitor_is_shown(on_fail: str, tmp_path: Path) -> None:
    watch = f'<operations><op id="m" name="monitor" interval="10s" on-fail="{on_fail}"/></operations>'
    shown = shown_codes("a", build_cib(dummy("a", watch)), tmp_path)
    assert (f"fails-{on_fail}" in shown) is (on_fail != "restart")


def cib_with_failed_start(threshold: object, count: object) -> str:
    """Return a CIB in which a resource failed to start on its preferred node."""
    counts = pairs("counts", {"fail-count-a#start_0": count, "last-failure-a#start_0": 1})
    return build_cib(
        dummy("a", meta("a", migration_threshold=threshold)),
        '<rsc_location id="wish" rsc="a" node="node1" score="100"/>',
        transient={"node1": counts},
    )


@pytest.mark.slow_variants
@pytest.mark.parametrize(("threshold", "count", "consequence", "leaves"), [
    ("INFINITY", "INFINITY", "fails-moves-at-start", True),
    ("0", "INFINITY", "fails-never-moves", False),
    ("3", "2", "fails-moves 3", False),
    ("3", "3", "fails-moves 3", True),
])  # fmt: skip
def test_the_scheduler_does_what_the_console_shows(
    threshold: str, count: str, consequence: str, leaves: bool, tmp_path: Path
) -> None:
    cib = cib_with_failed_start(threshold, count)
    assert consequence in shown_codes("a", cib, tmp_path)
    plan = run_program(cib, tmp_path, "crm_simulate", "--run", f"--xml-file={tmp_path / 'cib.xml'}")
    assert ("node1 )" not in plan.split("Transition Summary")[1].splitlines()[1]) is leaves


def test_counted_failures_are_shown() -> None:
    role = state("vm-failed-1").find(Role, "vm1")
    assert role
    assert "failed-times 1" in codes(role.failing)


def test_a_role_that_returns_to_its_preferred_node_says_so(tmp_path: Path) -> None:
    wish = '<rsc_location id="wish" rsc="a" node="node1" score="100"/>'
    movable, sticky = (build_cib(dummy("a", meta("a", resource_stickiness=score)), wish) for score in (0, 200))
    assert [found.failback for cib in (movable, sticky) if (found := cluster_state(cib, tmp_path).find(Role, "a"))] == [
        True,
        False,
    ]


def failing_move(task: str, on_fail: str, fencing: bool = True, defaults: str = "") -> str:
    """Return a CIB in which a machine has to move to another node: live for `migrate_to`, otherwise with a stop."""
    live = str(task == "migrate_to").lower()
    attribute = f' on-fail="{on_fail}"' if on_fail else ""
    inside = f'<operations><op id="o" name="{task}" interval="0"{attribute}/></operations>'
    machine = dummy(
        "vm", meta("vm", allow_migrate=live) + inside, 'class="ocf" provider="heartbeat" type="VirtualDomain"'
    )
    return build_cib(
        machine + dummy("device", kind='class="stonith" type="fence_dummy"'),
        '<rsc_location id="wish" rsc="vm" node="node2" score="INFINITY"/>',
        options={"stonith-enabled": str(fencing).lower()},
        defaults=f'<op_defaults>{meta("op", on_fail=defaults)}</op_defaults>' if defaults else "",
        running=(("vm", "node1"), ("device", "node3")),
    )  # fmt: skip


def after_failure(task: str, cib: str, folder: Path) -> str:
    """Return the plan of the scheduler after this operation has failed."""
    file, result_file = folder / "cib.xml", folder / "then.xml"
    failure = (f"--op-fail=vm_{task}_0@node1=1", f"--save-output={result_file}")
    run_program(cib, folder, "crm_simulate", "--simulate", f"--xml-file={file}", *failure)
    return run_program(result_file.read_text(), folder, "crm_simulate", "--run", f"--xml-file={file}")


@pytest.mark.thorough_variants
@pytest.mark.parametrize(("on_fail", "fencing", "defaults"), [
    ("", True, ""), ("fence", True, ""), ("standby", True, ""), ("stop", True, ""), ("demote", True, ""),
    ("block", True, ""), ("ignore", True, ""), ("restart", True, ""),
    ("", True, "block"), ("fence", True, "block"), ("", False, ""), ("fence", False, ""),
])  # fmt: skip
def test_a_warning_says_when_a_failed_stop_fences_the_node(
    on_fail: str, fencing: bool, defaults: str, tmp_path: Path
) -> None:
    cib = failing_move("stop", on_fail, fencing, defaults)
    fences = "Fence (reboot) node1" in after_failure("stop", cib, tmp_path)
    assert ("stop-fails-fences" in shown_codes("vm", cib, tmp_path)) is fences


@pytest.mark.thorough_variants
@pytest.mark.slow
@pytest.mark.parametrize(("on_fail", "defaults", "reaction"), [
    ("", "", "Recover"), ("restart", "", "Recover"), ("stop", "", "Stop"),
    ("ignore", "", "Migrate"), ("block", "", ""), ("", "block", ""),
])  # fmt: skip
def test_a_warning_says_when_a_failed_live_migration_restarts_the_guest(
    on_fail: str, defaults: str, reaction: str, tmp_path: Path
) -> None:
    # With a newer schema, the console's temporary block replaces the defaults.
    cib = failing_move("migrate_to", on_fail, True, defaults).replace("pacemaker-3.9", "pacemaker-3.3")
    plan = after_failure("migrate_to", cib, tmp_path).split("Transition Summary")[1]
    assert next((line.split()[1] for line in plan.splitlines() if " vm " in line), "") == reaction
    assert ("migration-fails-reboots" in shown_codes("vm", cib, tmp_path)) is (reaction in ("Recover", "Stop"))


def test_fencing_devices_show_no_such_warning(tmp_path: Path) -> None:
    assert not {"stop-fails-fences", "migration-fails-reboots"} & set(
        shown_codes("device", failing_move("stop", ""), tmp_path)
    )


def test_a_resource_shows_the_warnings_of_its_role(tmp_path: Path) -> None:
    inside = cluster_state(failing_move("stop", ""), tmp_path).find(Resource, "vm")
    assert inside
    assert "stop-fails-fences" in codes(inside.failing)


@pytest.mark.parametrize(("on_fail", "is_warned"), [("", False), ("restart", True)])
def test_only_a_setting_of_the_machine_overrides_the_temporary_block(on_fail, is_warned, tmp_path) -> None:
    (role, *_) = cluster_state(failing_move("migrate_to", on_fail, fencing=False), tmp_path).all(Role)
    assert ("migration-fails-reboots" in {message.code for message in role.failing}) is is_warned
