"""Small clusters in situations that administrators have reported."""

from dataclasses import replace
from pathlib import Path

import pytest

from clustermgr.backends.pacemaker.acting import maintenance
from clustermgr.backends.pacemaker.acting.targets import forbidden_nodes
from clustermgr.backends.pacemaker.parsing.cib import read_cib
from clustermgr.backends.pacemaker.state.fencing import lacks_device
from clusters.domain.items import Node, Resource, Role
from clusters.domain.states import RoleState
from clusters.presenters.words.sentences import sentence
from tests.backends.pacemaker import example_clusters
from tests.backends.pacemaker.pacemaker_programs import build_cib, dummy, needs_pacemaker, read_view


@pytest.mark.parametrize(("name", "roles", "score"), [
    ("tag-in-constraint", ("web", "db"), "200"), ("template-in-constraint", ("a", "b"), "300"),
])  # fmt: skip
def test_a_constraint_on_a_tag_or_template_applies_to_its_resources(
    name: str, roles: tuple[str, str], score: str
) -> None:
    state, view = example_clusters.state(name), example_clusters.view(name)
    for unit in (unit for unit in view.monitor.units if unit.id in roles):
        role, resource = state.find(Role, unit.id), state.find(Resource, unit.id)
        assert role
        assert resource
        assert (role.preferred_owners, resource.possible_owners) == (("1",), ("1", "2"))
        assert forbidden_nodes(unit, (), view) == {"node3"}
        scores = {message.code: dict(message.params) for message in role.placement_reasons}
        assert (scores["why-never"]["node"], scores["why-prefers"]["score"]) == ("node3", score)


@pytest.mark.parametrize(("name", "role"), [("group-left-running", "shop"), ("machine-left-running", "web")])
def test_a_role_left_running_in_maintenance_is_unknown_and_names_its_last_node(name: str, role: str) -> None:
    found, node = example_clusters.role(name, role), example_clusters.state(name).find(Node, "1")
    assert (found.state, found.owner, found.information.code) == (RoleState.UNKNOWN, "1", "owner-left-running")
    assert sentence(found.information, {"1": "node1"}).startswith("Last seen on node1.")
    assert node
    assert node.information.code == "node-left"


def test_without_a_fencing_device_roles_say_why_they_do_not_start() -> None:
    state = example_clusters.state("no-fencing-device")
    messages = [state.cluster.hint, *(role.information for role in state.all(Role))]
    assert {message.code for message in messages} == {"no-fencing-device"}
    assert all(role.placement_reasons[0].code == "no-fencing-device" for role in state.all(Role))


@pytest.mark.slow_variants
@needs_pacemaker
@pytest.mark.parametrize(("options", "missing"), [
    ({}, True), ({"stonith-enabled": "off"}, False), ({"have-watchdog": "true"}, False),
    ({"have-watchdog": "false", "stonith-watchdog-timeout": "10s"}, True),
])  # fmt: skip
def test_a_watchdog_can_replace_the_fencing_device(options: dict[str, str], missing: bool, tmp_path: Path) -> None:
    cib = build_cib(dummy("web"), options={"stonith-enabled": "true", **options})
    assert lacks_device(read_view(cib, tmp_path)) is missing


@pytest.mark.slow_variants
@pytest.mark.parametrize("value", ["no", "No", "off", "OFF", "0", "false", "n"])
@pytest.mark.parametrize("name", ["stonith-enabled", "fencing-enabled"])
def test_fencing_is_refused_for_every_spelling_of_disabled(name: str, value: str) -> None:
    cib = example_clusters.text("fencing-off-spelled-no.cib.xml")
    assert 'name="stonith-enabled" value="no"' in cib
    cib = cib.replace('name="stonith-enabled" value="no"', f'name="{name}" value="{value}"')
    view = example_clusters.view("fencing-off-spelled-no")
    # Without the options from crm_mon, the configuration decides.
    view = replace(view, cib=read_cib(cib), monitor=replace(view.monitor, options=()))
    assert maintenance.fencing_refusal("3", view).code == "fencing-disabled"


def test_a_stopped_role_is_offline_without_startup_probes() -> None:
    role = example_clusters.role("no-startup-probes", "spare")
    assert (role.state, role.persistent_online, role.placement_reasons[0].code) == (
        RoleState.OFFLINE, False, "why-stopped-by-administrator"
    )  # fmt: skip


def test_a_resource_that_was_never_probed_says_so() -> None:
    cib = example_clusters.text("no-startup-probes.cib.xml").replace(
        'name="enable-startup-probes" value="false"', 'name="x"'
    )
    view = replace(example_clusters.view("no-startup-probes"), cib=read_cib(cib))
    role = example_clusters.state_of(view).find(Role, "spare")
    assert role
    assert role.information.code == "resource-not-probed"
