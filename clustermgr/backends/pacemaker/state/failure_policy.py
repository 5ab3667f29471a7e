"""What Pacemaker does when a resource fails: restart, failover after a number of failures, expiry of failures. Pure.

There is no equivalent of FCM's failover threshold and period. Pacemaker counts failures on each node. By default there
is no limit, and failures do not expire.
"""

import re
from collections.abc import Iterable, Iterator
from dataclasses import dataclass

from clustermgr.backends.pacemaker.parsing.cib import Cib
from clustermgr.backends.pacemaker.parsing.document import parse_bool, parse_number, parse_seconds
from clustermgr.backends.pacemaker.parsing.monitor import FailCount, Unit
from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.state import failure_causes, fencing
from clusters.domain.messages import NOTHING, Message, say
from clusters.domain.values.scores import INFINITY

MIGRATION_THRESHOLD = "migration-threshold"
FAILURE_TIMEOUT = "failure-timeout"
START_FAILURE_IS_FATAL = "start-failure-is-fatal"
ON_FAIL_MESSAGES = {
    "ignore": say("fails-ignore"),
    "block": say("fails-block"),
    "demote": say("fails-demote"),
    "stop": say("fails-stop"),
    "standby": say("fails-standby"),
    "fence": say("fails-fence"),
}
"""Values of on-fail for monitors that replace the restart."""
STOP_WITHOUT_FENCING = ("block", "ignore", "restart")
"""Values of on-fail for stops that do not fence the node. Pacemaker accepts no others."""
MIGRATION_WITHOUT_RESTART = ("block", "ignore")
"""Values of on-fail for migrate_to that keep the virtual machine running on its node."""
BLOCK_PREFIX = "console-block-"
"""Begins the id of the default `on-fail=block` that a console sets during its live migrations."""
OLD_SCHEMA = re.compile(r"pacemaker-([0-2]\.\d+|3\.[0-3])")  # has no rules about operations


@dataclass(frozen=True, slots=True)
class Limits:
    """The limits of one resource. After `threshold` failures it has to leave the node: 0 means never, and INFINITY is
    only reached by a failed start. Failures expire after `failure_timeout_s`, 0 means never. A value is None if a rule
    may set it; `unknown` contains the names of these meta attributes."""

    threshold: int | None
    failure_timeout_s: int | None
    unknown: tuple[str, ...] = ()
    on_fail: str = ""


def limits(resource: str, cib: Cib) -> Limits:
    """Return the limits of a resource, or of all its instances."""
    threshold = _parse_threshold(cib.meta(resource, MIGRATION_THRESHOLD) or "INFINITY")
    failure_timeout = parse_seconds(cib.meta(resource, FAILURE_TIMEOUT) or "0")
    values = {MIGRATION_THRESHOLD: threshold, FAILURE_TIMEOUT: failure_timeout}
    unknown = tuple(name for name, value in values.items() if value is None or cib.is_by_rule(resource, name))
    threshold, failure_timeout = (None if name in unknown else value for name, value in values.items())
    return Limits(threshold, failure_timeout, unknown, on_fail(resource, "monitor", cib))


def of_resource(resource: str, view: View) -> tuple[Message, ...]:
    """Return messages about the reaction to failures of a resource."""
    identity = resource.partition(":")[0]
    messages = _limit_messages(limits(identity, view.cib), view)
    return (*messages, *_severe_failures([identity], view), *_failure_counts([identity], view))


def of_role(unit: Unit, view: View) -> tuple[Message, ...]:
    """Return the messages for a role: those of its resources if equal, else that they differ."""
    members = list(dict.fromkeys(member.id.partition(":")[0] for member in unit.members))
    found = {limits(member, view.cib) for member in members}
    if len(found) == 1:
        messages = list(_limit_messages(found.pop(), view))
    elif found:
        messages = [say("fails-by-resource")]
    else:
        messages = []
    return (*messages, *_severe_failures(members, view), *_failure_counts(members, view))


def unusable_nodes(unit: Unit, view: View) -> tuple[Message, ...]:
    """Return a message for each node that the role cannot use after too many failures, with the cause."""
    ids = {node.name: node.id for node in view.monitor.nodes}
    members = {member.id for member in unit.members}
    counts = view.monitor.fail_counts.items()
    nodes = {node for (node, resource), failed in counts if resource in members and _has_reached_threshold(failed)}
    failures = [failure for failure in view.monitor.failures if failure.resource in members]
    causes = {
        node: failure_causes.common_cause(failure for failure in failures if failure.node == node)
        for node in sorted(nodes & ids.keys())
    }
    return tuple(say("role-failed-there", role=unit.id, node=ids[node], cause=cause) for node, cause in causes.items())


def failover_refusal(refusals: Iterable[Message]) -> Message:
    """Return that a running role cannot fail over to the nodes where it failed, or NOTHING. `refusals` are the reasons
    of all nodes."""
    failed = [dict(refusal.params) for refusal in refusals if refusal.code == "role-failed-there"]
    if not failed:
        return NOTHING
    cause = next((refusal["cause"] for refusal in failed if refusal["cause"]), "")
    return say("role-cannot-fail-over", nodes=", ".join(refusal["node"] for refusal in failed), cause=cause)


def nodes_with_too_many_failures(unit: Unit, view: View) -> Iterator[tuple[str, Message]]:
    """Return the names of the nodes that the role cannot use, each with the number of failures."""
    members = {member.id for member in unit.members if member.failure_ignored is not True}
    for (node, resource), failed in view.monitor.fail_counts.items():
        if resource in members and _has_reached_threshold(failed):
            count = parse_number(failed.count) or 0
            yield node, say("why-node-failed", node=node, count=count if count < INFINITY else "INFINITY")


def _has_reached_threshold(failed: FailCount) -> bool:
    """Return whether the failures have reached the threshold. With 0, the role stays after any number of failures."""
    threshold = parse_number(failed.threshold)
    return threshold != 0 and (parse_number(failed.count) or 0) >= (threshold or INFINITY)


def on_fail(resource: str, task: str, cib: Cib) -> str:
    """Return the configured reaction to a failure of that operation; "" for Pacemaker's default."""
    definition = cib.definitions.get(resource)
    default = "" if "on-fail" in cib.op_defaults_by_rule else cib.op_defaults.get("on-fail", "")
    return (definition.on_fail.get(task, "") if definition else "") or default


def can_be_blocked(resource: str, cib: Cib) -> bool:
    """Return whether the console's default for live migrations would apply to the resource."""
    definition = cib.definitions.get(resource)
    has_own_setting = definition is not None and "migrate_to" in definition.on_fail
    return not has_own_setting and not OLD_SCHEMA.fullmatch(cib.schema)


def on_failed_migration(resource: str, view: View) -> str:
    """Return the reaction to a live migration that fails now."""
    now = view.monitor.at  # not all versions report it; a console that observes also renews
    ends = [end for identity, end in view.cib.expiries.items() if identity.startswith(BLOCK_PREFIX)]
    if any(now is None or now < end for end in ends) and can_be_blocked(resource, view.cib):
        return "block"
    return on_fail(resource, "migrate_to", view.cib)


def _limit_messages(limits: Limits, view: View) -> Iterator[Message]:
    yield from (say("fails-unknown", name=name) for name in limits.unknown)
    if limits.on_fail in ON_FAIL_MESSAGES:
        yield ON_FAIL_MESSAGES[limits.on_fail]
    if limits.threshold == 0:
        yield say("fails-never-moves")
    elif limits.threshold is not None:
        start_failure_is_fatal = parse_bool(view.cib.options.get(START_FAILURE_IS_FATAL, "true")) is not False
        yield from _failover_messages(limits.threshold, start_failure_is_fatal)
    if limits.failure_timeout_s:
        yield say("failures-expire", seconds=limits.failure_timeout_s)
    elif limits.failure_timeout_s == 0:
        yield say("failures-never-expire")


def _failover_messages(threshold: int, start_failure_is_fatal: bool) -> Iterator[Message]:
    yield say("fails-restarts-on-node") if threshold >= INFINITY else say("fails-moves", count=threshold)
    if threshold > 1:
        yield say("fails-moves-at-start" if start_failure_is_fatal else "fails-start-counts")


def _severe_failures(resources: Iterable[str], view: View) -> Iterator[Message]:
    """Return messages about failures with wider effects: of stops (fencing) and live migrations (restart)."""
    cib = view.cib
    definitions = filter(None, map(cib.definitions.get, resources))
    ids = [definition.id for definition in definitions if not definition.agent.startswith("stonith:")]
    if fencing.is_enabled(view) and any(on_fail(name, "stop", cib) not in STOP_WITHOUT_FENCING for name in ids):
        yield say("stop-fails-fences")
    live = [name for name in ids if parse_bool(cib.meta(name, "allow-migrate").lower())]
    unprotected = [name for name in live if not can_be_blocked(name, cib)]
    if any(on_fail(name, "migrate_to", cib) not in MIGRATION_WITHOUT_RESTART for name in unprotected):
        yield say("migration-fails-reboots")


def _failure_counts(members: Iterable[str], view: View) -> Iterator[Message]:
    """Return messages with the number of failures, by resource and node."""
    for (node, resource), failed in sorted(view.monitor.fail_counts.items()):
        count = parse_number(failed.count)
        if resource.partition(":")[0] in members and count:
            if count >= INFINITY:
                yield say("failed-until-cleanup", resource=resource, node=node)
            else:
                yield say("failed-times", resource=resource, node=node, count=count)


def _parse_threshold(text: str) -> int | None:
    """Return a threshold, or None if it is negative, which is undefined."""
    threshold = parse_number(text)
    return None if threshold is None or threshold < 0 else min(threshold, INFINITY)
