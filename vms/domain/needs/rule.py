"""The rule for each thing that a machine needs to start: a resource that it is tied to provides it, or the node has
reported the same thing as the machine's own node."""

from collections import Counter, defaultdict
from collections.abc import Collection, Iterator, Mapping
from dataclasses import dataclass
from typing import NamedTuple

from clusters.domain.messages import Message, say
from clusters.domain.placement.needs import Lack
from vms.domain.hardware import NeedKind, Shortfall, UnmetNeed

WRITTEN = frozenset({NeedKind.DISK, NeedKind.CONFIGURATION, NeedKind.FIRMWARE_SETTINGS})
"""A copy of these will not do."""
MIGRATED = frozenset({NeedKind.FIRMWARE_SETTINGS, NeedKind.TPM_KEYS, NeedKind.CURRENT_DISK})
"""A live migration takes these along. A machine also starts without them, but its guest then lacks data."""
CERTAIN = frozenset({Shortfall.MISSING, Shortfall.LOCAL, Shortfall.UNTIED})


class StartNeed(NamedTuple):
    """One file, device, network or other thing that a machine needs in order to start."""

    type: NeedKind
    name: str


class Sighting(NamedTuple):
    """What a node reports of a thing. Equal things have equal sightings."""

    identity: str
    is_local: bool = False  # it is on the node's own storage


ABSENT = Sighting("")
PRESENT = Sighting("present")


@dataclass(frozen=True, slots=True)
class Provision:
    """A resource of the cluster that provides a thing. `nodes` have the thing now."""

    resource: str
    is_tied: bool
    nodes: Collection[str] = ()


def unmet(
    need: StartNeed, provision: Provision | None, sightings: Mapping[str, Sighting | None], owner: str
) -> Iterator[UnmetNeed]:
    """Yield what nodes lack. `sightings` has all nodes, with None for those that have not reported it."""
    if provision:
        if not provision.is_tied and (nodes := sightings.keys() - provision.nodes):
            yield UnmetNeed(need.name, need.type, Shortfall.UNTIED, tuple(sorted(nodes)), provision.resource)
        return
    own = _own(sightings, owner)
    by_shortfall = defaultdict(list)
    for node, sighting in sorted(sightings.items()):
        if shortfall := _shortfall(need.type, sighting, own):
            by_shortfall[shortfall].append(node)
    for shortfall, lacking in by_shortfall.items():
        yield UnmetNeed(need.name, need.type, shortfall, tuple(lacking))


def _own(sightings: Mapping[str, Sighting | None], owner: str) -> Sighting | None:
    """Return the thing that the machine uses. Without its node's report, that is what most nodes have."""
    if sightings.get(owner) not in (None, ABSENT):
        return sightings[owner]
    counts = Counter(sighting for sighting in sightings.values() if sighting and sighting != ABSENT)
    usual = max(sorted(counts), key=counts.__getitem__, default=None)
    has_rivals = len(counts) > 1 or (owner in sightings and sightings[owner] is None)
    return None if usual and usual.is_local and has_rivals else usual


def _shortfall(kind: NeedKind, sighting: Sighting | None, own: Sighting | None) -> Shortfall | None:
    if own and sighting == own:
        return None
    if own and own.is_local and kind in WRITTEN:
        return Shortfall.LOCAL
    if sighting is None:
        return Shortfall.UNREAD
    return Shortfall.MISSING if sighting == ABSENT else Shortfall.DIFFERENT


def as_lack(need: UnmetNeed) -> Lack:
    """Only what prevents a start or a migration is certain. A connection may have been repaired since its test,
    and memory that the guest has not used is not copied."""
    is_vital = need.type not in (*MIGRATED, NeedKind.CONNECTION, NeedKind.MIGRATION_TIME)
    return Lack(frozenset(need.nodes), _message(need), is_vital and need.shortfall in CERTAIN)


def _message(need: UnmetNeed) -> Message:
    match need.type, need.shortfall:
        case NeedKind.CONNECTION, Shortfall.UNREAD:
            return say("migration-over-tls")
        case NeedKind.CONNECTION, _:
            return say("migration-test-failed", node=",".join(need.nodes), cause=need.detail)
        case NeedKind.HOST_UUID, _:
            return say("hosts-have-same-uuid", nodes=need.detail)
        case NeedKind.MIGRATION_TIME, _:
            return _of_timeout(need)
        case NeedKind.PARENTS, _:
            return say("parent-disks-unread", path=need.name)
        case NeedKind.CURRENT_DISK | NeedKind.NO_SNAPSHOTS, Shortfall.UNREAD:
            return say("present-run-unread", name=need.name)
        case NeedKind.NO_SNAPSHOTS, _:
            return say("snapshots-prevent-migration", name=need.name)
        case _, Shortfall.UNREAD:
            return say("need-unread", thing=need.type, path=need.name)
        case _, Shortfall.UNTIED:
            return say("need-not-tied", path=need.name, provider=need.detail)
    return _of_reported(need)


def _of_timeout(need: UnmetNeed) -> Message:
    allowed, _, needed = need.detail.partition("/")
    if need.shortfall is Shortfall.UNREAD:
        return say("migration-timeout-by-rule", name=need.name, allowed=allowed, needed=needed)
    return say("migration-timeout-too-short", name=need.name, allowed=allowed, needed=needed)


def _of_reported(need: UnmetNeed) -> Message:
    match need.type, need.shortfall:
        case NeedKind.FIRMWARE_SETTINGS, _:
            return say("firmware-settings-local", path=need.name)
        case NeedKind.TPM_KEYS, _:
            return say("tpm-keys-not-shared")
        case NeedKind.TPM_EMULATOR, _ if need.is_live_only:
            return say("tpm-emulator-too-old")
        case NeedKind.DISK, Shortfall.LOCAL:
            return say("disk-is-local", path=need.name)
        case _, Shortfall.LOCAL:
            return say("folder-is-local", path=need.name)
        case NeedKind.NETWORK | NeedKind.LINK, _:
            return say("switch-missing-there", switch=need.name)
        case _, Shortfall.MISSING:
            return say("need-missing-there", thing=need.type, path=need.name)
        case NeedKind.PROCESSOR_MODEL, _:
            return say("processor-model-in-doubt", model=need.name)
        case NeedKind.DEFINITION, _:
            return say("definition-differs", path=need.name)
    return say("file-may-be-local", path=need.name)
