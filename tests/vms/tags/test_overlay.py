"""Kept tags follow the UUID of a machine."""

from clusters.domain.items import Role
from clusters.domain.state import State
from vms.domain.items import VirtualMachine
from vms.services.tags.overlay import TagOverlay


def cluster(uuid, tags=()):
    return State.of([Role("web", "web", tags=tags), VirtualMachine("web", "web", "web", uuid, tags=tags)])


def tags_in(state):
    return {item.tags for item in state.values()}


def test_tags_return_with_their_machine_and_with_no_other():
    overlay = TagOverlay({"a1": ("shop",)}, cluster_has_tags=False)
    states = cluster("A1"), State(), cluster(""), cluster("b2", ("shop",)), cluster("a1")
    assert [tags_in(overlay.tagged(state)) for state in states] == [{("shop",)}, set(), {()}, {()}, {("shop",)}]


def test_a_new_machine_with_the_same_role_has_only_its_own_tags():
    overlay = TagOverlay({"a1": ()}, cluster_has_tags=True)
    assert [tags_in(overlay.tagged(cluster(uuid, ("own",)))) for uuid in ("a1", "b2")] == [{()}, {("own",)}]


def test_an_unchanged_state_stays_the_same_object():
    state = cluster("a1")
    overlay = TagOverlay({"a1": ("shop",)}, cluster_has_tags=False)
    assert overlay.tagged(state) is overlay.tagged(state)
    assert TagOverlay({}, cluster_has_tags=False).tagged(state) is state
