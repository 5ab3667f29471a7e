"""Which resources need which others, and which dependencies are refused."""

from dataclasses import replace

import pytest

from clusters.domain.commands import SetDependencies
from clusters.domain.editing.dependencies import (
    dependents,
    is_satisfied,
    needed_by,
    refusal,
    role_state_of,
    with_dependencies,
)
from clusters.domain.items import Resource
from clusters.domain.requests.undo import undo_command
from clusters.domain.states import ResourceState, RoleState
from tests.support.small_cluster import cluster

ONLINE = ResourceState.ONLINE
IP1, IP2 = (Resource(f"ip{number}", f"IP {number}", "fs", state=ONLINE) for number in (1, 2))
NAME = Resource("name", "FS", "fs", state=ONLINE, depends_on_any=("ip1", "ip2"))
SERVER = Resource("server", "Server", "fs", state=ONLINE, depends_on=("name",))
OTHER = Resource("other", "Other", "web")
ALL = (IP1, IP2, NAME, SERVER)
STATE = cluster(*ALL, OTHER)


def ids(resources):
    return [resource.id for resource in resources]


def test_one_of_several_alternative_dependencies_is_enough():
    assert is_satisfied(NAME, {"ip2"})
    assert not is_satisfied(NAME, set())
    both = replace(NAME, depends_on=("server",))
    assert not is_satisfied(both, {"ip2"})
    assert is_satisfied(both, {"ip2", "server"})


def test_only_resources_that_lose_their_last_provider_go_offline():
    assert dependents("ip1", ALL) == ()
    without = (IP1, replace(IP2, state=ResourceState.OFFLINE), NAME, SERVER)
    assert ids(dependents("ip1", without)) == ["name", "server"]
    assert ids(dependents("name", ALL)) == ["server"]


def test_a_role_has_not_failed_while_an_alternative_replaces_what_failed():
    failed = replace(IP1, state=ResourceState.FAILED)
    assert role_state_of((failed, IP2, NAME, SERVER)) is RoleState.PARTIAL
    offline = replace(NAME, state=ResourceState.OFFLINE)
    assert role_state_of((failed, IP2, offline, SERVER)) is RoleState.FAILED
    needed = replace(NAME, depends_on=("ip1",), depends_on_any=())
    assert role_state_of((failed, IP2, needed, SERVER)) is RoleState.FAILED
    assert role_state_of((IP1, IP2, NAME, replace(SERVER, state=ResourceState.FAILED))) is RoleState.FAILED


def test_alternatives_come_online_only_if_none_is():
    assert needed_by("server", ALL) == ("server", "name")
    offline = [replace(resource, state=ResourceState.OFFLINE) for resource in ALL]
    assert needed_by("server", offline) == ("server", "name", "ip1", "ip2")


@pytest.mark.parametrize(
    ("resource", "values", "code"),
    [
        ("server", {"depends_on": "name,ip1"}, ""),
        ("server", {"depends_on": ""}, ""),
        ("server", {"depends_on": "server"}, "dependency-on-itself"),
        ("ip1", {"depends_on_any": "server"}, "dependencies-in-a-circle"),
        ("server", {"depends_on": "name", "depends_on_any": "name"}, "dependency-chosen-twice"),
        ("server", {"depends_on": "other"}, "dependency-in-other-role"),
        ("server", {"depends_on": "<b>"}, "no-resource-named"),
        ("server", {"state": "online"}, "no-such-property"),
        ("nowhere", {}, "no-such-object"),
    ],
)
def test_impossible_dependencies_are_refused(resource, values, code):
    assert refusal(STATE, SetDependencies(resource, tuple(values.items()))).code == code


def test_a_change_does_not_stop_a_resource():
    state = cluster(IP1, replace(IP2, state=ResourceState.OFFLINE), SERVER)
    assert refusal(state, SetDependencies("server", (("depends_on", "ip2"),))).code == "dependency-not-online"
    assert not refusal(state, SetDependencies("server", (("depends_on", ""), ("depends_on_any", "ip1,ip2"))))


def test_a_change_can_be_undone():
    command = SetDependencies("name", (("depends_on", "ip1"), ("depends_on_any", "")))
    changed = with_dependencies(NAME, command)
    assert (changed.depends_on, changed.depends_on_any) == (("ip1",), ())
    undo = undo_command(command, STATE)
    assert isinstance(undo, SetDependencies)
    assert with_dependencies(changed, undo) == NAME
