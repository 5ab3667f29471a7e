"""Where Pacemaker's own scheduler runs roles after the console has written their placement into the configuration."""

import os
import re
import subprocess
from collections.abc import Callable
from pathlib import Path

import pytest

from clustermgr.backends.pacemaker.acting.affinity_rules import rule_task, values_refusal
from clustermgr.backends.pacemaker.acting.commands import HANDLERS
from clustermgr.backends.pacemaker.acting.maintenance import site_task
from clustermgr.backends.pacemaker.acting.start_sets import values_refusal as against_set
from clustermgr.backends.pacemaker.state.affinity_rules import read_rules
from clustermgr.backends.pacemaker.state.start_sets import read_sets
from clusters.domain.affinity import AffinityRule, RuleType, Strength
from clusters.domain.commands import (
    AddAffinityRule,
    AddStartSet,
    ChangeStartSet,
    Command,
    RemoveAffinityRule,
    RemoveStartSet,
    SetAffinityRule,
    SetRole,
    SetSite,
)
from clusters.domain.items import GroupSet, Role
from clusters.domain.operations import Phase
from tests.backends.pacemaker.pacemaker_programs import (
    build_cib,
    cluster_state,
    dummy,
    meta,
    needs_pacemaker,
    pairs,
    read_view,
    run_program,
)

STICKY = '<rsc_defaults><meta_attributes id="d">{}</meta_attributes></rsc_defaults>'.format(
    '<nvpair id="d-s" name="resource-stickiness" value="100"/>'
)


def configure(cib: str, folder: Path, *commands: Command) -> str:
    """Return the CIB after Pacemaker's programs have written these settings."""
    for command in commands:
        for argv in HANDLERS[type(command)].programs(command, read_view(cib, folder)):
            file = folder / "cib.xml"
            file.write_text(cib)
            subprocess.run(argv, env={**os.environ, "CIB_file": str(file)}, check=True, timeout=30, capture_output=True)
            cib = file.read_text()
    return cib


def owners_after(cib: str, folder: Path, *lost: str) -> dict[str, str]:
    """Return the node of each role after the scheduler has reacted to the loss of these nodes."""
    injected = [f"--node-down={node}" for node in lost]
    plan = run_program(cib, folder, "crm_simulate", f"--xml-file={folder / 'cib.xml'}", "--simulate", *injected)
    revised = plan.partition("Revised Cluster Status")[2]
    return dict(re.findall(r"\* (\w+)\s.*Started (\w+)", revised))


@pytest.mark.slow_variants
@needs_pacemaker
@pytest.mark.parametrize(
    ("lost", "owner"), [((), "node1"), (("node1",), "node3"), (("node1", "node3"), "node2"), (("node2",), "node1")]
)
def test_the_order_of_preferred_owners_decides_after_a_failure(
    lost: tuple[str, ...], owner: str, tmp_path: Path
) -> None:
    cib = build_cib(dummy("web"), defaults=STICKY, running=[("web", "node1")], options={"no-quorum-policy": "ignore"})
    cib = configure(cib, tmp_path, SetRole("web", (("preferred_owners", "3,2"),)))
    assert owners_after(cib, tmp_path, *lost) == {"web": owner}


SITES = {
    node: f'<instance_attributes id="{node}-a">{pairs(node, {"site": site})}</instance_attributes>'
    for node, site in (("node1", "A"), ("node2", "A"), ("node3", "B"))
}


def rule(kind: str, members: str = "a,b", strength: str = "preferred") -> AddAffinityRule:
    return AddAffinityRule("Web, 1", (("rule_type", kind), ("members", members), ("strength", strength)))


@pytest.mark.thorough_variants
@needs_pacemaker
@pytest.mark.parametrize(
    ("command", "lost", "is_expected"),
    [
        (rule("same-node"), (), lambda a, b: a == b),
        (rule("different-nodes"), (), lambda a, b: a != b),
        (rule("different-nodes"), ("node2", "node3"), lambda a, b: a == b == "node1"),
        (rule("different-nodes", strength="enforced"), ("node2", "node3"), lambda a, b: {a, b} == {"", "node1"}),
        (rule("same-site"), (), lambda a, b: (a == "node3") is (b == "node3")),
        (rule("different-sites"), (), lambda a, b: (a == "node3") is not (b == "node3")),
        (rule("different-sites", strength="enforced"), ("node3",), lambda a, b: "" in (a, b) and a != b),
    ],
)
def test_affinity_rules_decide_where_roles_start(
    command: Command, lost: tuple[str, ...], is_expected: Callable[[str, str], bool], tmp_path: Path
) -> None:
    cib = build_cib(dummy("a") + dummy("b"), nodes=SITES, options={"no-quorum-policy": "ignore"})
    owners = owners_after(configure(cib, tmp_path, command), tmp_path, *lost)
    assert is_expected(owners.get("a", ""), owners.get("b", "")), owners


@pytest.mark.slow
@needs_pacemaker
def test_a_rule_is_read_as_it_was_written_and_can_be_changed_and_removed(tmp_path: Path) -> None:
    cib = build_cib("".join(map(dummy, "abc")))
    added = configure(cib, tmp_path, rule("different-nodes", "c,a,b", "enforced"))
    view = read_view(added, tmp_path)
    assert read_rules(view.cib) == (
        AffinityRule("Web, 1", "Web, 1", RuleType.DIFFERENT_NODES, Strength.ENFORCED, ("c", "a", "b")),
    )
    assert rule_task(rule("different-nodes", "c,a,b", "enforced"), view).phase is Phase.SUCCEEDED
    assert not cluster_state(added, tmp_path).find(Role, "a").apart_always  # type: ignore[union-attr]
    change = SetAffinityRule("Web, 1", (("members", "a,b"), ("strength", "preferred")))
    changed = configure(added, tmp_path, change)
    (found,) = read_rules(read_view(changed, tmp_path).cib)
    assert (found.members, found.strength) == (("a", "b"), Strength.PREFERRED)
    assert read_rules(read_view(configure(changed, tmp_path, RemoveAffinityRule("Web, 1")), tmp_path).cib) == ()


@needs_pacemaker
def test_pacemaker_cannot_force_roles_to_stay_together(tmp_path: Path) -> None:
    view = read_view(build_cib(dummy("a") + dummy("b")), tmp_path)
    assert values_refusal(rule("same-node", strength="enforced"), view).code == "pacemaker-together-is-preferred"


def start_set(name: str, members: str, after: str = "", **values: str) -> AddStartSet:
    given = {"members": members, "providers": after, "trigger": "online", "startup_delay_s": "0", **values}
    return AddStartSet(name, tuple(given.items()))


def starts(cib: str, folder: Path) -> list[str]:
    """Return the roles in the order in which the scheduler starts them."""
    (folder / "cib.xml").write_text(cib)
    plan = run_program(cib, folder, "crm_simulate", f"--xml-file={folder / 'cib.xml'}", "--simulate")
    return re.findall(r"Resource action: (\w+)\s+start on", plan)


@pytest.mark.thorough_variants
@pytest.mark.slow
@needs_pacemaker
@pytest.mark.parametrize(("state", "order"), [("Started", "db db ap we"), ("Stopped", "db ap we")])
def test_sets_start_one_after_another(state: str, order: str, tmp_path: Path) -> None:
    """A stopped role does not prevent the start of later ones."""
    database = dummy("db1", meta("db1", target_role=state))
    chain = start_set("Web", "web", "Apps"), start_set("Apps", "app", "Databases"), start_set("Databases", "db*")
    cib = build_cib(database + "".join(map(dummy, ("app", "db2", "web"))))
    cib = configure(cib, tmp_path, *reversed(chain))
    assert " ".join(name[:2] for name in starts(cib, tmp_path)) == order


@pytest.mark.slow
@needs_pacemaker
def test_a_set_is_read_as_it_was_written_and_can_be_changed_and_removed(tmp_path: Path) -> None:
    cib = build_cib("".join(map(dummy, ("app", "db1", "db2"))))
    cib = configure(cib, tmp_path, start_set("Data bases", "db2,db1"), start_set("Apps", "app", "Data bases"))
    databases = GroupSet("Data bases", "Data bases", ("db2", "db1"), (), "online", 0)
    assert read_sets(read_view(cib, tmp_path).cib) == (
        GroupSet("Apps", "Apps", ("app",), ("Data bases",), "online", 0),
        databases,
    )
    cib = configure(cib, tmp_path, ChangeStartSet("Apps", (("providers", ""),)))
    assert starts(cib, tmp_path)[0] == "app"
    cib = configure(cib, tmp_path, RemoveStartSet("Apps"))
    assert read_sets(read_view(cib, tmp_path).cib) == (databases,)
    assert "console-start" not in cib


@needs_pacemaker
def test_pacemaker_has_no_delay_between_sets(tmp_path: Path) -> None:
    view = read_view(build_cib(dummy("a")), tmp_path)
    for refused in (start_set("A", "a", startup_delay_s="20"), start_set("A", "a", trigger="delay")):
        assert against_set(refused, view).code == "pacemaker-has-no-start-delay"
    assert not against_set(start_set("A", "a"), view)


@pytest.mark.thorough_variants
@pytest.mark.slow
@needs_pacemaker
@pytest.mark.parametrize("site", ["Utrecht 2", "Köln"])
def test_the_site_of_a_node_is_an_attribute(site: str, tmp_path: Path) -> None:
    cib = configure(build_cib(dummy("a")), tmp_path, SetSite("2", site))
    assert [node.site for node in cluster_state(cib, tmp_path).nodes()] == ["", site, ""]
    assert site_task(SetSite("2", site), read_view(cib, tmp_path)).phase is Phase.SUCCEEDED
    cib = configure(cib, tmp_path, SetSite("2", ""))
    assert not any(node.site for node in cluster_state(cib, tmp_path).nodes())
