"""The labels of the properties of a Windows cluster, and their values in words."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass

from django.utils.functional import Promise
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy as lazy
from django.utils.translation import ngettext

from clusters.domain.versions.properties import PROPERTIES
from clusters.presenters.words import values
from clusters.presenters.words.durations import duration
from clusters.presenters.words.questions import choice_label

Word = Callable[[int], str]
"""Returns "" for a number that has no word."""


@dataclass(frozen=True, slots=True)
class PropertyText:
    """`interval` is the property with the time between the heartbeats that this one counts."""

    label: Promise
    word: Word | None = None
    interval: str = ""


def _one_of(words: Mapping[int, Promise]) -> Word:
    return lambda number: str(words.get(number, ""))


def _balancer(question: str, known: range) -> Word:
    return lambda number: choice_label(question, str(number)) if number in known else ""


def _from_priority(number: int) -> str:
    if number > 3000:
        return _("No role")
    if number > 2000:
        return _("High priority")
    if number > 1000:
        return _("Medium priority and higher")
    return _("Low priority and higher") if number else _("Every priority")


def _failures(count: int) -> str:
    text = ngettext("%(count)s failure in an hour", "%(count)s failures in an hour", count)
    return text % {"count": count} if count else ""


SWITCH = _one_of({0: lazy("Off"), 1: lazy("On")})
HANG_ACTIONS = {
    0: lazy("Do nothing"),
    1: lazy("Log an event"),
    2: lazy("Stop the service"),
    3: lazy("Restart the node"),
}
TEXTS = {
    "DrainOnShutdown": PropertyText(lazy("Drain a node before it shuts down"), SWITCH),
    "MoveTypeThreshold": PropertyText(lazy("A drain live migrates"), _from_priority),
    "MaximumParallelMigrations": PropertyText(lazy("Live migrations at once, for each node")),
    "MaximumVirtualMachineMigrations": PropertyText(lazy("Live migrations at once, limit of the host")),
    "SetSMBBandwidthLimit": PropertyText(lazy("Limit live migrations over SMB"), SWITCH),
    "SMBBandwidthLimitFactor": PropertyText(
        lazy("Their share of the bandwidth"), lambda factor: values.percentage(factor / 100)
    ),
    "DynamicQuorum": PropertyText(lazy("Adjust the votes when nodes leave or join"), SWITCH),
    "WitnessDynamicWeight": PropertyText(lazy("The witness has a vote now"), _one_of({0: lazy("No"), 1: lazy("Yes")})),
    "LowerQuorumPriorityNodeId": PropertyText(lazy("Node that loses its vote first"), _one_of({0: lazy("None")})),
    "ResiliencyLevel": PropertyText(
        lazy("Isolate a node that stops responding"), _one_of({1: lazy("Only for a known reason"), 2: lazy("Always")})
    ),
    "ResiliencyDefaultPeriod": PropertyText(lazy("Roles keep running on an isolated node for")),
    "QuarantineThreshold": PropertyText(lazy("Quarantine a node after"), _failures),
    "QuarantineDuration": PropertyText(lazy("A quarantine lasts")),
    "HangRecoveryAction": PropertyText(lazy("If the Cluster service hangs"), _one_of(HANG_ACTIONS)),
    "AutoBalancerMode": PropertyText(lazy("Balance virtual machines"), _balancer("balancer_mode", range(3))),
    "AutoBalancerLevel": PropertyText(lazy("Aggressiveness of balancing"), _balancer("balancer_level", range(1, 4))),
    "ClusterGroupWaitDelay": PropertyText(lazy("Roles wait for their preferred owner for")),
    "ClusterEnforcedAntiAffinity": PropertyText(lazy("Enforce anti-affinity"), SWITCH),
    "MinimumNeverPreemptPriority": PropertyText(lazy("Never taken offline for other roles"), _from_priority),
    "MinimumPreemptorPriority": PropertyText(lazy("May take other roles offline"), _from_priority),
    "PreferredSite": PropertyText(lazy("Preferred site")),
    "AutoAssignNodeSite": PropertyText(lazy("Take sites from Active Directory"), SWITCH),
    "SameSubnetDelay": PropertyText(lazy("Interval in a subnet")),
    "SameSubnetThreshold": PropertyText(lazy("A node in the same subnet is down after"), interval="SameSubnetDelay"),
    "CrossSubnetDelay": PropertyText(lazy("Interval between subnets")),
    "CrossSubnetThreshold": PropertyText(lazy("A node in another subnet is down after"), interval="CrossSubnetDelay"),
    "CrossSiteDelay": PropertyText(lazy("Interval between sites")),
    "CrossSiteThreshold": PropertyText(lazy("A node in another site is down after"), interval="CrossSiteDelay"),
    "SharedVolumesRoot": PropertyText(lazy("Folder of the Cluster Shared Volumes")),
    "BlockCacheSize": PropertyText(lazy("Read cache of each node")),
    "CsvBalancer": PropertyText(lazy("Distribute the volumes over the nodes"), SWITCH),
    "RootMemoryReserved": PropertyText(lazy("Memory that each node keeps for itself")),
    "ClusterLogSize": PropertyText(lazy("Size of the cluster log")),
    "ClusterLogLevel": PropertyText(
        lazy("Detail of the cluster log"), lambda level: _("%(level)s of 5") % {"level": level}
    ),
    "ClusterFunctionalLevel": PropertyText(lazy("Functional level")),
}
"""In the order of the page."""
NOT_SET = 2**32 - 1
"""Windows reports this where its own default applies. It is no amount."""


def value_text(name: str, value: str, properties: Mapping[str, str]) -> str:
    """Return the value of a labelled property in words; "" if it has none."""
    if not (value.isascii() and value.isdecimal()) or int(value) >= NOT_SET:
        return ""
    number, text = int(value), TEXTS[name]
    if text.word:
        return text.word(number)
    if text.interval:
        missed = _("%(count)s missed") % {"count": number}
        interval = properties.get(text.interval, "")
        return f"{duration(number * int(interval) / 1000)} ({missed})" if interval.isdecimal() else missed
    unit = PROPERTIES[name].unit
    if unit == "mb":
        return _("%(figure)s MB") % {"figure": number} if not number or number % 1024 else values.memory(number)
    return duration(number / 1000 if unit == "ms" else number) if unit else ""
