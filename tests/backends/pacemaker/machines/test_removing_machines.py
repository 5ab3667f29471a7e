"""Removing a machine from the cluster and changing its settings: the forecast by the real scheduler, and refusals."""

from pathlib import Path

import pytest

from clustermgr.backends.pacemaker.acting.removals import constraints, ignores_option, refusal
from clustermgr.backends.pacemaker.backend import Pacemaker
from clustermgr.backends.pacemaker.libvirt.backend import Libvirt
from clustermgr.backends.pacemaker.libvirt.definitions import remove_commands
from clustermgr.backends.pacemaker.parsing.cib import read_cib
from clusters.contract.backend import Answer, Question
from clusters.domain.commands import Command, SetResource, SetRole
from clusters.domain.items import Role
from clusters.domain.keys import Key
from tests.backends.pacemaker.pacemaker_programs import (
    build_cib,
    dummy,
    meta,
    needs_pacemaker,
    read_view,
    run_program,
    scheduler_nodes,
)
from vms.domain.commands import RemoveMachine

MACHINE = 'class="ocf" provider="heartbeat" type="VirtualDomain"'
FILE = '<instance_attributes id="vm-params"><nvpair id="vm-c" name="config" value="/srv/vm.xml"/></instance_attributes>'
TWO = dummy("vm", FILE, MACHINE) + dummy("web")
CONSTRAINTS = (
    '<rsc_location id="wish" rsc="vm" node="node1" score="50"/><rsc_ticket id="t" rsc="vm" ticket="paris"/>'
    '<rsc_location id="set" node="node2" score="5"><resource_set id="s"><resource_ref id="vm"/></resource_set>'
    "</rsc_location>"
    '<rsc_colocation id="console-apart-vm--web" rsc="vm" with-rsc="web" score="-10000"/>'
)
RUNNING = (("vm", "node1"), ("web", "node2"))


async def ask(command: Command, cib: str, folder: Path) -> Answer:
    backend = Libvirt(Pacemaker(scheduler_nodes(cib, folder)))
    await backend.observe("")
    return await backend.ask(Question("forecast", command))


@needs_pacemaker
async def test_a_removed_machine_keeps_running_and_its_constraints_are_removed(tmp_path: Path) -> None:
    constraints_of_machine = CONSTRAINTS.replace('<rsc_ticket id="t" rsc="vm" ticket="paris"/>', "")
    answer = await ask(RemoveMachine("vm"), build_cib(TWO, constraints_of_machine, running=RUNNING), tmp_path)
    messages = [(message.code, dict(message.params)) for message in answer.messages]
    assert messages == [
        ("forecast-runs-outside-cluster", {"role": "vm", "node": "node1"}),
        ("forecast-constraints-removed", {"constraints": "wish, set, console-apart-vm--web"}),
    ]
    assert answer.state
    assert [role.id for role in answer.state.all(Role)] == ["web"]


@needs_pacemaker
async def test_a_removed_machine_that_is_off_stays_off(tmp_path: Path) -> None:
    off = TWO.replace(FILE, FILE + meta("vm", target_role="Stopped"))
    answer = await ask(RemoveMachine("vm"), build_cib(off), tmp_path)
    assert [message.code for message in answer.messages] == ["forecast-stays-off"]


def test_constraints_that_name_only_the_machine_are_removed_with_it() -> None:
    cib = read_cib(build_cib(TWO, CONSTRAINTS))
    assert constraints("vm", cib) == ("wish", "t", "set", "console-apart-vm--web")
    assert not refusal("vm", cib)


@pytest.mark.parametrize("constraint", [
    '<rsc_colocation id="tie" rsc="web" with-rsc="vm" score="INFINITY"/>',
    '<rsc_order id="tie" first="vm" then="web"/>',
    '<rsc_location id="tie" node="node3" score="-INFINITY"><resource_set id="s"><resource_ref id="vm"/>'
    '<resource_ref id="web"/></resource_set></rsc_location>',
])  # fmt: skip
def test_a_machine_with_constraints_to_other_roles_is_not_removed(constraint: str) -> None:
    reason = refusal("vm", read_cib(build_cib(TWO, constraint)))
    assert reason.code == "role-has-constraint"
    assert dict(reason.params) == {"role": "vm", "roles": "web", "constraint": "tie"}


@pytest.mark.parametrize("reference", [
    '<tags><tag id="mine"><obj_ref id="vm"/></tag></tags>',
    '<acls><acl_role id="r"><acl_permission id="mine" kind="read" reference="vm"/></acl_role></acls>',
])  # fmt: skip
def test_a_machine_that_a_tag_or_access_rule_names_is_not_removed(reference: str) -> None:
    reason = refusal("vm", read_cib(build_cib(TWO, defaults=reference)))
    assert (reason.code, dict(reason.params)["by"]) == ("role-is-referenced", "mine")


def cib_with_option(value: str) -> str:
    """Return a CIB with this value of stop-orphan-resources; "": not set."""
    return build_cib(TWO, options={"stop-orphan-resources": value} if value else None, running=RUNNING)


RULED = cib_with_option("true").replace(
    '<cluster_property_set id="cib-bootstrap-options">',
    '<cluster_property_set id="cib-bootstrap-options"><rule id="r" score="INFINITY">'
    '<date_expression id="d" operation="gt" start="2000-01-01"/></rule>',
)


def plan_after_removal(cib: str, folder: Path) -> str:
    """Return the plan of the scheduler after the console has removed the machine."""
    maintained = "1" if ignores_option(read_view(cib, folder)) else ""
    *_, keep, _delete, _forget = remove_commands("vm", "op-1", maintained)
    file = folder / "cib.xml"
    remaining = cib.replace(dummy("vm", FILE, MACHINE), "")
    run_program(remaining, folder, *keep)
    return run_program(file.read_text(), folder, "crm_simulate", "--run", f"--xml-file={file}")


@pytest.mark.slow_variants
@needs_pacemaker
@pytest.mark.parametrize("cib", [*map(cib_with_option, ("", "false", "No", "true", "perhaps")), RULED])
async def test_removing_a_machine_does_not_stop_it_with_any_cluster_option(cib: str, tmp_path: Path) -> None:
    backend = Libvirt(Pacemaker(scheduler_nodes(cib, tmp_path)))
    await backend.observe("")
    assert not backend.refusal(RemoveMachine, Key("vm", "vm"))
    assert "Stop       vm " not in plan_after_removal(cib, tmp_path)


@pytest.mark.parametrize("maintained", ["", "1"])
def test_pacemaker_looks_again_soon_while_a_removal_has_a_node_in_maintenance(maintained: str) -> None:
    """The controller reads the interval only if it is added to a set that exists."""
    *protection, _delete, _forget = remove_commands("vm", "op-1", maintained)
    have_interval = ['name="cluster-recheck-interval" value="20s"' in program[-1] for program in protection]
    assert have_interval == ([False, True] if maintained else [False])


ONE_NODE = "".join(
    f'<rsc_location id="{role}{node}" rsc="{role}" node="{node}" score="-INFINITY"/>'
    for role in ("vm", "web") for node in ("node2", "node3")
)  # fmt: skip


@pytest.mark.slow_variants
@needs_pacemaker
@pytest.mark.parametrize(("setting", "attribute", "states"), [
    ("apart_always", "console_never_together", ["offline", "online"]),
    ("anti_affinity", "console_apart", ["online", "online"]),
])  # fmt: skip
async def test_the_forecast_shows_which_role_anti_affinity_would_stop(
    setting: str, attribute: str, states: list[str], tmp_path: Path
) -> None:
    both = dummy("vm", FILE, MACHINE) + dummy("web", meta("web", **{attribute: "dc"}))
    cib = build_cib(both, ONE_NODE, running=(("vm", "node1"), ("web", "node1")))
    answer = await ask(SetRole("vm", ((setting, "dc"),)), cib, tmp_path)
    assert answer.state
    assert sorted(role.state for role in answer.state.all(Role)) == states


@pytest.mark.slow_variants
@needs_pacemaker
@pytest.mark.parametrize(("owners", "owner"), [("2,3", "2"), ("1,2,3", "1")])
async def test_the_forecast_shows_moves_after_a_change_of_possible_owners(
    owners: str, owner: str, tmp_path: Path
) -> None:
    wish = "".join(
        f'<rsc_location id="{node}" rsc="web" node="{node}" score="{score}"/>'
        for node, score in (("node1", 9), ("node2", 5))
    )
    cib = build_cib(dummy("web"), wish, running=(("web", "node1"),))
    answer = await ask(SetResource("web", (("possible_owners", owners),)), cib, tmp_path)
    assert answer.state
    role = answer.state.find(Role, "web")
    assert role
    assert role.owner == owner


@needs_pacemaker
async def test_a_setting_that_would_be_refused_has_no_forecast(tmp_path: Path) -> None:
    constraint = '<rsc_colocation id="theirs" rsc="vm" with-rsc="web" score="-INFINITY"/>'
    answer = await ask(SetRole("vm", (("apart_always", ""),)), build_cib(TWO, constraint, running=RUNNING), tmp_path)
    assert answer.state is None
    assert [message.code for message in answer.messages] == ["colocation-of-others"]
