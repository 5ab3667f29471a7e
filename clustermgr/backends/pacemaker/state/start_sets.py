"""Reads the sets for start order from the constraints that the console has written for them. Pure.

Each role of a set has a constraint that has no effect and only records the set. The order itself is a constraint for
each pair of roles in successive sets.
"""

import re
from collections import defaultdict
from itertools import chain

from clustermgr.backends.pacemaker.parsing.cib import Cib
from clustermgr.backends.pacemaker.state.affinity_rules import decode_name, encode_name
from clusters.domain.items import GroupSet

MEMBER = "console-set"
ORDER = "console-start"
MEMBER_ID = re.compile(rf"{MEMBER}\.([A-Za-z0-9_]+)\.(\d+)")
ORDER_ID = re.compile(rf"{ORDER}\.([A-Za-z0-9_]+)\.([A-Za-z0-9_]+)\.\d+")


def member_id(group: str, number: int) -> str:
    return f"{MEMBER}.{encode_name(group)}.{number}"


def order_id(group: str, provider: str, number: int) -> str:
    return f"{ORDER}.{encode_name(group)}.{encode_name(provider)}.{number}"


def constraint_ids(cib: Cib) -> frozenset[str]:
    """Return the ids of all constraints for sets."""
    mentions = {mention.id for mention in chain.from_iterable(cib.constraints.references.values())}
    return frozenset(mention for mention in mentions if MEMBER_ID.fullmatch(mention) or ORDER_ID.fullmatch(mention))


def read_sets(cib: Cib) -> tuple[GroupSet, ...]:
    """Return all sets. The next one starts when all roles are online, without a delay."""
    members: defaultdict[str, dict[int, str]] = defaultdict(dict)
    providers: defaultdict[str, set[str]] = defaultdict(set)
    for role, mentions in cib.constraints.references.items():
        for mention in mentions:
            if match := MEMBER_ID.fullmatch(mention.id):
                members[decode_name(match[1])][int(match[2])] = role
            elif match := ORDER_ID.fullmatch(mention.id):
                providers[decode_name(match[1])].add(decode_name(match[2]))
    in_order = {name: tuple(roles[number] for number in sorted(roles)) for name, roles in sorted(members.items())}
    return tuple(
        GroupSet(name, name, roles, tuple(sorted(providers[name] & members.keys())), "online", 0)
        for name, roles in in_order.items()
    )
