"""The properties of a cluster in the form "Properties": in groups, each with its meaning."""

from collections.abc import Iterator

from django.utils.translation import gettext as _

from clusters.domain.actions import registry
from clusters.domain.actions.cluster import BALANCER, has_balancer
from clusters.domain.actions.cluster_properties import PREFIX, with_questions
from clusters.domain.actions.definition import Action
from clusters.domain.commands import CLUSTER
from clusters.domain.items import ClusterInfo
from clusters.domain.state import State
from clusters.domain.versions.properties import can_be_set, has_effect
from clusters.presenters.words.cluster_properties.groups import GROUPS, OTHERS, PropertyGroup


def property_actions(state: State) -> Iterator[tuple[PropertyGroup, Action]]:
    """Yield each group that the cluster has properties of, with the action that changes them."""
    # These have settings of their own, with words instead of numbers.
    own = BALANCER.values() if has_balancer(state, CLUSTER) else ()
    names = [name for name, _value in state.cluster.properties if can_be_set(state.cluster, name) and name not in own]
    described = {name for group in GROUPS for name in group.meanings}
    for group in (*GROUPS, OTHERS):
        members = [name for name in group.meanings if name in names]
        if group is OTHERS:
            members += [name for name in names if name not in {*described, *OTHERS.meanings}]
        if members:
            yield group, with_questions(registry.ACTIONS["set-cluster"], members)


def label_and_hint(info: ClusterInfo, group: PropertyGroup, question: str) -> tuple[str, str]:
    """Return the name of the property, and what it means."""
    name = question.removeprefix(PREFIX)
    texts = [str(group.meanings.get(name, "")), "" if has_effect(info, name) else _("Not simulated, no effect.")]
    return name, " ".join(filter(None, texts))
