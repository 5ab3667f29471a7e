"""The version since which an action is possible on a cluster. Older tokens do not get it there."""

from clusters.domain.actions.definition import Action
from clusters.domain.state import State
from clusters.domain.values.releases import Release
from clusters.domain.values.traits import Trait

LATER_ON_PACEMAKER = {"stop-cluster": Release.V1_7, "start-cluster": Release.V1_7}


def first_release(action: Action, state: State) -> Release:
    if action.name not in LATER_ON_PACEMAKER:
        return action.since
    traits = state.cluster.traits
    # A cluster that was not observed yet has no traits.
    is_pacemaker = Trait.WINDOWS not in traits and Trait.SIMULATED not in traits
    return LATER_ON_PACEMAKER[action.name] if is_pacemaker else action.since
