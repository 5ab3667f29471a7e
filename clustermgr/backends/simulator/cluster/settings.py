"""Changes the properties of roles, resources and the cluster: parses and checks the text, and applies the value."""

from collections.abc import Callable, Mapping
from typing import Any

from clustermgr.backends.simulator.engine.engine import Engine
from clustermgr.backends.simulator.engine.handlers import handles
from clustermgr.backends.simulator.nodes import failback, membership
from clustermgr.backends.simulator.quorum import votes
from clustermgr.backends.simulator.roles import placing
from clusters.domain.commands import SetCluster, SetResource, SetRole
from clusters.domain.items import Resource, Role
from clusters.domain.log import Cause, ChangeReason
from clusters.domain.messages import NOTHING, say
from clusters.domain.values.priorities import priority
from clusters.domain.versions import properties
from clusters.domain.versions.profiles import number
from clusters.domain.versions.properties import normalized, only_in_scenarios

MAX_PERIOD_SECONDS = 1000 * 365 * 86_400


def names(text: str) -> tuple[str, ...]:
    """Return the names in a comma-separated list."""
    return tuple(part.strip() for part in text.split(",") if part.strip())


def flag(text: str) -> bool:
    """Return whether the text means on. Raises ValueError."""
    if text.lower() not in ("on", "off", "yes", "no", "true", "false", "1", "0"):
        raise ValueError(text)
    return text.lower() in ("on", "yes", "true", "1")


def optional_number(text: str) -> int | None:
    """Return a number, or None."""
    return None if text.strip().lower() in ("", "none", "-1") else int(text)


def hour(text: str) -> int | None:
    """Return an hour of the day, or None. Raises ValueError."""
    value = optional_number(text)
    if value is not None and not 0 <= value <= 23:
        raise ValueError(text)
    return value


def period(unit_s: int) -> Callable[[str], int]:
    """Return a reader for a number of such units. It raises ValueError for a period that no calendar can hold."""

    def read(text: str) -> int:
        if abs(int(text)) * unit_s > MAX_PERIOD_SECONDS:
            raise ValueError(text)
        return int(text)

    return read


def owners(text: str) -> tuple[str, ...] | None:
    """Return the possible owners; None means all nodes."""
    return None if text.strip().lower() == "all" else names(text)


ROLE: Mapping[str, Callable[[str], Any]] = {
    "name": str, "priority": priority, "preferred_owners": names, "failover_threshold": optional_number,
    "failover_period_h": period(3600), "failback": flag, "failback_from_h": hour, "failback_to_h": hour,
    "anti_affinity": names,
}  # fmt: skip
RESOURCE: Mapping[str, Callable[[str], Any]] = {
    "name": str, "possible_owners": owners, "restart_action": int, "restart_threshold": int,
    "restart_period_s": period(1), "restart_delay_ms": int, "retry_period_s": optional_number,
    "pending_timeout_s": int, "looks_alive_ms": int, "locked": flag,
}  # fmt: skip


@handles(SetRole)
def set_role(engine: Engine, key: str, command: SetRole) -> None:
    """Change properties of a role, and apply them immediately."""
    _set(engine, key, engine.facts.find(Role, command.role), command.values, ROLE)
    failback.policy_changed(engine, command.role)


@handles(SetResource)
def set_resource(engine: Engine, key: str, command: SetResource) -> None:
    """Change properties of a resource."""
    _set(engine, key, engine.facts.find(Resource, command.resource), command.values, RESOURCE)


@handles(SetCluster)
def set_cluster(engine: Engine, key: str, command: SetCluster) -> None:
    """Change cluster properties by their names in FCM."""
    present = dict(engine.facts.cluster.properties)
    # The console has already refused values that only scenarios may set.
    checked = SetCluster(tuple(pair for pair in command.values if not only_in_scenarios(*pair)))
    if refused := properties.refusal(engine.facts, checked):
        engine.finish(key, refused)
        return
    changed = tuple((present | {name: normalized(name, text) for name, text in command.values}).items())
    info = engine.facts.cluster
    after = votes.votes_with(engine, dynamic=bool(number(changed, "DynamicQuorum", 0)))
    # Static votes also count nodes that are down, so this change may cost a cluster its majority.
    if info.has_quorum and after.dynamic is not info.dynamic_quorum and (refused := votes.refusal(engine, after)):
        engine.finish(key, refused)
        return
    with engine.caused_by(ChangeReason(Cause.USER, NOTHING, key)):
        engine.change(info, properties=changed, dynamic_quorum=after.dynamic, quorum_model=after.model)
        if info.has_quorum:
            votes.adjust(engine)
    engine.finish(key)
    membership.check_heartbeats(engine)
    # Another limit or rule may allow waiting roles to start.
    placing.reconsider(engine)


def _set(
    engine: Engine,
    key: str,
    item: Role | Resource | None,
    values: tuple[tuple[str, str], ...],
    readers: Mapping[str, Callable[[str], Any]],
) -> None:
    if item is None:
        engine.finish(key, say("no-such-object"))
        return
    try:
        checked = {name: readers[name](value) for name, value in values}
    except KeyError as missing:
        engine.finish(key, say("no-such-property", name=missing.args[0]))
    except ValueError as wrong:
        engine.finish(key, say("not-a-value", value=wrong))
    else:
        with engine.caused_by(ChangeReason(Cause.USER, NOTHING, key)):
            engine.change(item, **checked)
        engine.finish(key)
        placing.reconsider(engine)
