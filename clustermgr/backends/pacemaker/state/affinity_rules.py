"""Reads affinity rules from the colocation constraints that the console has written for them. Pure.

Pacemaker has no rules with a name. So the ids of the constraints contain the rule: its type, strength and name.
"""

import re
from collections.abc import Iterator
from itertools import chain

from clustermgr.backends.pacemaker.parsing.cib import Cib
from clusters.domain.affinity import AffinityRule, RuleType, Strength

SITE = "site"
"""The attribute of a node that contains its site."""
PREFIX = "console-rule"
PATTERN = re.compile(rf"{PREFIX}\.({'|'.join(RuleType)})\.({'|'.join(Strength)})\.([A-Za-z0-9_]+)\.\d+")


def constraint_id(rule: AffinityRule, number: int) -> str:
    """Return the id of one constraint of the rule."""
    return f"{PREFIX}.{rule.rule_type}.{rule.strength}.{encode_name(rule.id)}.{number}"


def constraint_ids(rule: str, cib: Cib) -> tuple[str, ...]:
    """Return the ids of all constraints of the rule with that name."""
    return tuple(identity for identity, match, _members in _constraints(cib) if decode_name(match[3]) == rule)


def read_rules(cib: Cib) -> tuple[AffinityRule, ...]:
    """Return all rules."""
    members: dict[str, dict[str, None]] = {}
    settings: dict[str, tuple[str, str]] = {}
    for _identity, match, resources in sorted(_constraints(cib), key=lambda constraint: _number(constraint[0])):
        name = decode_name(match[3])
        settings[name] = match[1], match[2]
        members.setdefault(name, {}).update(dict.fromkeys(resources))
    return tuple(
        AffinityRule(name, name, RuleType(rule_type), Strength(strength), tuple(members[name]))
        for name, (rule_type, strength) in sorted(settings.items())
    )


def _constraints(cib: Cib) -> Iterator[tuple[str, re.Match[str], tuple[str, ...]]]:
    """Return each constraint of a rule: its id, the parts of the id, and its resources, leader first."""
    mentions = {mention.id: mention for mention in chain.from_iterable(cib.constraints.references.values())}
    for mention in mentions.values():
        if match := PATTERN.fullmatch(mention.id):
            yield mention.id, match, tuple(reversed(mention.resources))


def _number(identity: str) -> int:
    return int(identity.rpartition(".")[2])


def encode_name(name: str) -> str:
    """Return the name with letters that are allowed in ids."""
    return "".join(letter if letter.isascii() and letter.isalnum() else f"_{ord(letter):x}_" for letter in name)


def decode_name(text: str) -> str:
    return re.sub(r"_([0-9a-f]+)_", lambda found: chr(int(found[1], 16)), text)
