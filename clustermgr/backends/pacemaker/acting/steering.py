"""The programs that bring a starting role to the node that the console has chosen, and keep it there. Pure."""

from collections.abc import Iterator
from datetime import datetime
from xml.etree.ElementTree import Element

from clustermgr.backends.pacemaker.parsing.node_bans import STEERING_PREFIX
from clustermgr.backends.pacemaker.parsing.node_views import View
from clustermgr.backends.pacemaker.state import emptying, overrides
from clustermgr.backends.pacemaker.state.constraint_programs import write_constraints
from clustermgr.backends.pacemaker.state.moves import lease_end
from clustermgr.backends.pacemaker.state.overrides import Argv
from clustermgr.backends.pacemaker.state.roles import is_virtual_machine

STICKINESS = "resource-stickiness"


def steer_start(key: str, role: str, node: str, view: View, now: datetime) -> Iterator[Argv]:
    """Return the programs that precede the start. The preference expires, and hinders no failover."""
    yield from keep_in_place(role, view)
    constraints = Element("constraints")
    constraints.extend(emptying.steering(key, {role: node}, view, lease_end(now)))
    yield write_constraints(constraints)


def is_steered(key: str, view: View) -> bool:
    """Return whether the operation got its node before a restart of the console."""
    return f"{STEERING_PREFIX}{key}" in overrides.labels(view.cib)


def keep_in_place(role: str, view: View) -> Iterator[Argv]:
    """Give the smallest stickiness to a machine that has none.

    Otherwise Pacemaker would move it to the node with the fewest resources as soon as the preference is gone.
    """
    for member in view.monitor.by_id[role].members:
        has_none = view.cib.meta(member.id, STICKINESS) in ("", "0") and not view.cib.is_by_rule(member.id, STICKINESS)
        if is_virtual_machine(member.agent) and has_none:
            yield (
                "crm_resource",
                f"--resource={member.id}",
                "--meta",
                f"--set-parameter={STICKINESS}",
                "--parameter-value=1",
            )
