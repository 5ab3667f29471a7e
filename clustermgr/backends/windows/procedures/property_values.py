"""The settings of roles and resources as properties of Windows."""

from collections.abc import Callable, Mapping
from dataclasses import dataclass
from typing import Any

from clustermgr.backends.windows.acting.endings import Failed
from clustermgr.backends.windows.state.records import UNLIMITED
from clusters.domain.commands.role_settings import MAX_FAILOVER_PERIOD_H
from clusters.domain.commands.values import setting_text
from clusters.domain.items import Resource, Role
from clusters.domain.messages import say
from clusters.domain.text.name_lists import split_names
from clusters.domain.values.priorities import priority

MAX_PRIORITY = 4999
NO_VALUE = ("", "none", "-1")
FLAGS = {
    **dict.fromkeys(("on", "yes", "true", "1"), True),
    **dict.fromkeys(("off", "no", "false", "0"), False),
}


@dataclass(frozen=True, slots=True)
class Property:
    """`convert` returns the value for Windows from the text of a command. It raises ValueError or KeyError."""

    name: str
    convert: Callable[[str], Any]


def _number(most: int = UNLIMITED - 1, factor: int = 1, none: int | None = None) -> Callable[[str], int]:
    def convert(text: str) -> int:
        if none is not None and text.strip().lower() in NO_VALUE:
            return none
        if not 0 <= (number := int(text) * factor) <= most:
            raise ValueError(text)
        return number

    return convert


def _flag(text: str) -> bool:
    return FLAGS[text.strip().lower()]


def _name(text: str) -> str:
    if not text.strip():
        raise ValueError(text)
    return text


OF_ROLES = {
    "name": Property("Name", _name),
    "priority": Property("Priority", lambda text: _number(MAX_PRIORITY)(str(int(priority(text))))),
    "failover_threshold": Property("FailoverThreshold", _number(none=UNLIMITED)),
    "failover_period_h": Property("FailoverPeriod", _number(MAX_FAILOVER_PERIOD_H)),
    "failback": Property("AutoFailbackType", lambda text: int(_flag(text))),
    "failback_from_h": Property("FailbackWindowStart", _number(23, none=UNLIMITED)),
    "failback_to_h": Property("FailbackWindowEnd", _number(23, none=UNLIMITED)),
    "anti_affinity": Property("AntiAffinityClassNames", split_names),
}
OF_RESOURCES = {
    "name": Property("Name", _name),
    "restart_action": Property("RestartAction", _number(2)),
    "restart_threshold": Property("RestartThreshold", _number(UNLIMITED)),
    "restart_period_s": Property("RestartPeriod", _number(factor=1000)),
    "restart_delay_ms": Property("RestartDelay", _number()),
    "retry_period_s": Property("RetryPeriodOnFailure", _number(factor=1000, none=UNLIMITED)),
    "pending_timeout_s": Property("PendingTimeout", _number(factor=1000)),
    "looks_alive_ms": Property("LooksAlivePollInterval", _number()),
    "is_alive_ms": Property("IsAlivePollInterval", _number()),
    "separate_monitor": Property("SeparateMonitor", _flag),
}


def changed_properties(item: Role | Resource, values: Mapping[str, str]) -> dict[str, Any]:
    """Return the properties that these values change. Raises Failed for an unknown setting or an invalid value.

    A value that the item already shows is left out. Windows may have it more exactly, or take it from the type of the
    resource.
    """
    known = OF_ROLES if isinstance(item, Role) else OF_RESOURCES
    changed = {}
    for name, text in values.items():
        if name not in known:
            raise Failed(say("no-such-property", name=name))
        if text != setting_text(getattr(item, name)):
            try:
                changed[known[name].name] = known[name].convert(text)
            except KeyError, ValueError:
                raise Failed(say("not-a-value", value=text)) from None
    return changed
