"""What the nodes of a cluster do without quorum, by the option `no-quorum-policy`. Pure."""

from enum import StrEnum

from clustermgr.backends.pacemaker.parsing.cib import Cib
from clustermgr.backends.pacemaker.parsing.monitor import Monitor

OPTION = "no-quorum-policy"


class QuorumPolicy(StrEnum):
    """What happens to roles on nodes without quorum."""

    STOP = "stop"
    DEMOTE = "demote"  # promotable roles continue without a promoted instance, all others stop
    FENCE = "fence"  # the nodes are fenced
    FREEZE = "freeze"  # roles that are running continue, and no others start
    IGNORE = "ignore"  # the cluster continues as with quorum


CONTINUING = frozenset({QuorumPolicy.FREEZE, QuorumPolicy.IGNORE})
SYNONYMS = {"suicide": QuorumPolicy.FENCE}  # up to Pacemaker 2.1


def read_policy(monitor: Monitor, cib: Cib) -> QuorumPolicy:
    """Return the policy. That of `crm_mon` comes first, because Pacemaker replaces policies that are not possible."""
    value = (dict(monitor.options).get(OPTION) or cib.options.get(OPTION, "")).lower()
    policies = {**SYNONYMS, **{policy.value: policy for policy in QuorumPolicy}}
    return policies.get(value, QuorumPolicy.STOP)
