"""Small clusters in which several limits meet: votes, paths, memory, owners and rules. A seed gives one of them."""

from dataclasses import replace
from random import Random

from clusters.domain.affinity import AffinityRule, RuleType, Strength
from clusters.domain.items import Resource, Role
from clusters.domain.placement.role_needs import NO_PATH
from clusters.domain.states import AccessState, RoleState
from tests.clusters.domain.verdicts.small_cluster import (
    GB,
    PACEMAKER,
    WEB,
    WINDOWS,
    WITNESS,
    access,
    cluster,
    node,
    offer,
)

NODES = ("N1", "N2", "N3", "N4")
KINDS = (
    WINDOWS,
    replace(WINDOWS, dynamic_quorum=False),
    replace(WINDOWS, properties=(("ClusterEnforcedAntiAffinity", "1"),)),
    replace(PACEMAKER, votes=4, votes_present=4, votes_needed=1),
    replace(PACEMAKER, votes=4, votes_present=4, votes_needed=2),
)
RULES = (RuleType.SAME_NODE, RuleType.DIFFERENT_NODES)


def mixed_cluster(seed):
    chance = Random(seed)
    sites = chance.choice((("",), ("",), ("a", "b")))
    nodes = [node(name, memory_mb=chance.choice((32, 64, 64)) * GB, site=chance.choice(sites)) for name in NODES]
    roles = list(_roles(chance, nodes))
    items = [chance.choice(KINDS), offer("N4"), access("N4"), *nodes, *roles]
    for _ in range(chance.randint(0, 3)):
        items += chance.choice(_limits(chance, nodes, roles))
    return cluster(*items)


def _roles(chance, nodes):
    """The sizes are multiples of each other, so that a role often fits exactly."""
    free_gb = {host.id: host.memory_mb // GB for host in nodes}
    for name in ("web", *(f"r{number}" for number in range(chance.randint(1, 7)))):
        owner = "N1" if name == "web" else chance.choice(NODES)
        size = min(chance.choice((0, 8, 8, 16, 24, 32)), free_gb[owner])
        free_gb[owner] -= size
        yield replace(WEB, id=name, name=name, owner=owner, memory_mb=size * GB)


def _limits(chance, nodes, roles):
    member, pair = chance.choice(nodes), chance.sample(roles, 2)
    host = member.id
    role, members = pair[0], tuple(other.id for other in pair)
    owners = tuple(sorted({role.owner, *chance.sample(NODES, chance.randint(1, 2))}))
    return [
        [replace(member, memory_mb=None)],
        [replace(member, paused=True)],
        [access(host, reason=NO_PATH)],
        [access(name, reason=NO_PATH) for name in chance.sample(NODES, 2)],
        [access(host, state=AccessState.PAUSED)],
        [offer(host, switches=())],
        [replace(member, cpus=0)],
        [replace(WITNESS, name=f"\\\\{host}\\witness", vote=1)],
        [replace(role, memory_mb=None)],
        [replace(role, preferred_owners=(host,))],
        [replace(role, target=host)],
        [replace(role, priority=chance.choice((1000, 3000)))],
        [replace(other, anti_affinity=("a",)) for other in pair],
        [replace(other, apart_always=("b",)) for other in pair],
        [AffinityRule("rule", "rule", chance.choice(RULES), chance.choice(list(Strength)), members)],
        [Resource(f"of-{role.id}", "part", role.id, possible_owners=owners)],
        [Resource(f"of-{role.id}", "part", role.id, locked=True)],
        [Role("clone", "clone", state=RoleState.ONLINE), Resource("clone", "clone", "clone", possible_owners=owners)],
    ]
